/**
 * Terms made by a generator: who handed in what, on which platform, in which group, and what that
 * comes to by a few lines of arithmetic that know nothing of the kit.
 */
import * as fc from 'fast-check';
import type {PlatformName} from '../../../../harness/grade/intake/submission';
import type {JournalLine, Member} from '../../../../harness/gradebook/journal/journal';
import type {Student} from '../../../../harness/grade/model/grade';
import {foundLab, foundLine, madeRun} from '../grading/made-grades';

type Platform = 'folder' | 'canvas' | 'moodle' | 'gradescope';

/** A lab as one instructor or assistant grades it. */
export interface MadeLab {
  readonly lab: number;
  readonly platform: Platform;
  /** Numbers of students, group by group; who is in none handed in nothing. */
  readonly groups: readonly (readonly number[])[];
  /** Points by group, in the first grading and in the regrade. */
  readonly points: readonly number[];
  readonly regraded: readonly number[] | undefined;
  readonly hasRoster: boolean;
  /** Which folder of results it is graded into; 0 is the term's own. */
  readonly folder: number;
}

export interface MadeTerm {
  readonly students: readonly Required<Pick<Student, 'id' | 'name' | 'email' | 'canvasId'>>[];
  readonly labs: readonly MadeLab[];
  /** In which order the folders are merged, some of them twice. */
  readonly merges: readonly number[];
}

const LABS = [1, 3, 5, 7];
const FOLDERS = 3;
const NAMES = ['Ada Lovelace', 'Ben Moog', 'Cleo Ash', 'Wei Wang', 'Zoë Ö. Lee'];

/** @param options `namesakes`: two students may have one name; `groups`: they may work together. */
export function madeTerm(
  {namesakes, groups}: {readonly namesakes: boolean; readonly groups: boolean},
): fc.Arbitrary<MadeTerm> {
  const name = (n: number): fc.Arbitrary<string> =>
    (namesakes ? fc.constantFrom(...NAMES.slice(0, 3)) : fc.constant(NAMES[n]!));
  return fc.integer({min: 2, max: NAMES.length}).chain(count => fc.record({
    students: fc.tuple(...Array.from({length: count}, (_, n) => name(n).map(own => ({
      id: `u${n + 1}`, name: own, email: `student${n + 1}@school.example`, canvasId: `${4100 + n}`,
    })))),
    labs: fc.tuple(...LABS.map(lab => madeLab(lab, count, groups))),
    merges: fc.shuffledSubarray([1, 2, 1, 2], {minLength: 4}),
  }));
}

function madeLab(lab: number, count: number, hasGroups: boolean): fc.Arbitrary<MadeLab> {
  const points = fc.array(fc.integer({min: 1, max: 10}), {minLength: count, maxLength: count});
  return fc.record({
    lab: fc.constant(lab), points,
    platform: fc.constantFrom<Platform>('folder', 'canvas', 'moodle', 'gradescope'),
    groups: fc.array(fc.integer({min: -1, max: hasGroups ? 1 : count}), {
      minLength: count, maxLength: count,
    }).map(drawn => (hasGroups ? [0, 1].map(group => numbersOf(drawn, one => one === group))
      : drawn.map((one, n) => (one < 0 ? [] : [n])))),
    regraded: fc.option(points, {nil: undefined}), hasRoster: fc.boolean(),
    folder: fc.integer({min: 0, max: FOLDERS - 1}),
  }).map(made => ({
    // Canvas calls a group by one member, for all assignments: no later list can tell them apart.
    ...made, hasRoster: made.hasRoster || hasGroups && made.platform === 'canvas',
  }));
}

function numbersOf(
  drawn: readonly number[], isIn: (one: number) => boolean,
): readonly number[] {
  return drawn.flatMap((one, n) => (isIn(one) ? [n] : []));
}

/** A student's final points in a lab; undefined if they handed in nothing. */
export function pointsOf(
  {groups, points, regraded = points}: MadeLab, n: number,
): number | undefined {
  return regraded[groups.findIndex(members => members.includes(n))];
}

/** Totals by number of the student; undefined if they never handed in anything. */
export function totalsOf({students, labs}: MadeTerm): readonly (number | undefined)[] {
  return students.map((_, n) => {
    const points = labs.flatMap(lab => pointsOf(lab, n) ?? []);
    return points.length === 0 ? undefined : points.reduce((sum, one) => sum + one);
  });
}

/** The platform's name for the download of a group, or of a student. */
function downloadOf(
  {students}: MadeTerm, {lab, platform}: MadeLab, members: readonly number[],
): Pick<Member, 'name' | 'platformName'> {
  const [first = 0] = members;
  const student = students[first]!;
  const number = `${100 * lab + (first * 7 + lab) % 10}`;
  if (platform === 'moodle') {
    const platformName: PlatformName =
      {platform, name: student.name, number, isForAssignment: true};
    return {name: `${student.name}_${number}_assignsubmission_file`, platformName};
  }
  if (platform === 'canvas') {
    // 'Zoë Ö. Lee' is 'leezoëö' there.
    const squashed = student.name.replace(/^(.*) (\S+)$/, '$2$1').replace(/[ .]/g, '')
      .toLowerCase();
    return {
      name: `${squashed}_${student.canvasId}`,
      platformName: {platform, name: squashed, number: student.canvasId},
    };
  }
  if (platform === 'gradescope') {
    return {name: `submission_${number}`, platformName: {platform, number}};
  }
  return {name: members.length > 1 ? `team-${first}-${lab}` : `folder-${first}`};
}

/** A roster of the whole class for one lab; who handed in comes first. */
export function rosterFor(term: MadeTerm, made: MadeLab): readonly Member[] {
  const studentOf = (n: number): Student => {
    const {canvasId: _number, ...student} = term.students[n]!;
    return student;
  };
  const groups = made.groups.filter(members => members.length > 0);
  const absent = term.students.flatMap((_, n) => (groups.flat().includes(n) ? [] : [n]));
  return [
    ...groups.map(members => ({
      ...downloadOf(term, made, members), student: studentOf(members[0]!),
      students: members.map(studentOf),
    })),
    ...absent.map(n => (
      {name: term.students[n]!.id, student: studentOf(n), handedInNothing: true as const})),
  ];
}

/** The lines that grading a lab writes into its folder's journal. */
export function linesOf(term: MadeTerm, made: MadeLab): readonly JournalLine[] {
  const {lab, hasRoster, regraded} = made;
  const roster = rosterFor(term, made);
  const there = roster.filter(({handedInNothing}) => handedInNothing !== true);
  const members: readonly Member[] = hasRoster ? roster : there.map(({name, platformName}) =>
    ({name, ...platformName === undefined ? {} : {platformName}}));
  const graded = (points: readonly number[], month: number): readonly JournalLine[] => {
    const at = `2026-${month}-${10 + lab}T08:00:00.000Z`;
    const kitDigest = `code of ${month}`;
    return [
      {...madeRun([], {labs: [lab], at, kitDigest}), members},
      ...members.slice(0, there.length).map(({name, platformName, students = []}, n) => {
        const group = made.groups.filter(one => one.length > 0)[n]!;
        return foundLine(name, [foundLab(lab, points[made.groups.indexOf(group)]!)], {
          at: at.replace('08:00', `08:${10 + n}`), kitDigest, files: {[lab]: 'written'},
          stated: {
            ...students.length === 0 ? {} : {students},
            ...platformName === undefined ? {} : {platformName},
          },
        });
      }),
    ];
  };
  return [...graded(made.points, 10), ...regraded === undefined ? [] : graded(regraded, 11)];
}
