/**
 * A corrected roster, brought into the results without a new run: names, groups, excused labs and
 * times of hand-ins.
 *
 * Promises: writes the lines that a run with this roster would write for unchanged files. A line of
 * the roster counts for one assignment: the labs that were named, or else the newest one that has
 * a submission of its name.
 * Read next: upkeep/merge.ts; people/rosters/roster.ts.
 */
import {definedFields} from '../../host/json';
import {WrongUse} from '../../system/wrong-use';
import type {Submission} from '../../grade/intake/submission';
import {makeDueDateLister, notesOnYears, refuseDistantTimes} from '../inputs/lists/yearless-times';
import type {HandIn} from '../journal/hand-ins';
import type {JournalLine, Member, PeopleLine, SeenLine} from '../journal/journal';
import {classListsIn} from '../journal/telling-runs';
import {listGivenTimes} from '../journal/old-times';
import {CourseClock} from '../model/course-clock';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {refuseContradictions} from '../people/contradictions';
import {restoreSubmission} from '../people/rosters/member-lines';
import {isSameStudent, withRoster} from '../people/rosters/roster';
import type {Listed} from '../people/rosters/roster';
import {knownDueDates} from '../points/class-grades';
import {dueDateAlone} from '../points/grade-alone';
import {computedOnce} from '../../system/computed-once';
import type {Merged} from '../upkeep/merge';
import {statedOf} from './attempt-record';
import {isNews} from './known';

/** @param named the labs that the roster is for. @throws ListMistake, WrongUse */
export function linesOfRoster(
  roster: string, {handIns, run, people}: Pick<Merged, 'handIns' | 'run' | 'people'>,
  named?: readonly number[], tell?: (note: string) => void,
): readonly JournalLine[] {
  const at = new Date().toISOString();
  const {submissions, absent, elsewhere, yearless} =
    readForStored(roster, {handIns, run, people}, named);
  for (const note of notesOnYears(yearless)) tell?.(note);
  const classList = classListsIn(handIns.runs).at(-1)?.members ?? [];
  refuseContradictions({submissions, absent, elsewhere}, classList, 'students.csv');
  const owned = new Map<string, Owned[]>();
  for (const {handIn, sighting: {students}} of people.sightings.parts) {
    owned.set(handIn.submission, [...owned.get(handIn.submission) ?? [], {handIn, students}]);
  }
  const lines = submissions.map(submission => {
    const all = owned.get(submission.name) ?? [];
    return {submission, all, labs: named ?? all.at(-1)?.handIn.assignment ?? []};
  });
  if (named === undefined) refuseEarlierRoster(roster, lines);
  const list: PeopleLine = {
    kind: 'people', schema: 4, at, isCorrection: true,
    members: [
      ...lines.filter(({submission}) => submission.student !== undefined)
        .map(line => correctedMember(line, named === undefined)),
      ...[...absent, ...elsewhere].map(one => ({...one, handedInNothing: true, labs: []})),
    ],
  };
  return [list, ...lines.flatMap(line => datedAnew(line, at))];
}

/** @throws ListMistake */
function readForStored(
  roster: string, {handIns, run, people}: Pick<Merged, 'handIns' | 'run' | 'people'>,
  named: readonly number[] | undefined,
): Listed {
  const {policy} = run;
  const stored = handIns.submissions
    .map(name => restoreSubmission(name, handIns.of(name).at(-1)?.stated.platformName));
  const labs = named ??
    [...new Set(stored.flatMap(({name}) => handIns.of(name).at(-1)?.assignment ?? []))];
  const listed =
    withRoster(stored, roster, CourseClock.of(policy), makeDueDateLister(policy, labs));
  const dueRules = computedOnce(() => knownDueDates(handIns, run, people));
  refuseDistantTimes(listed.yearless, {submissions: listed.submissions, labs}, (submission, lab) =>
    dueDateAlone(submission, lab, {labs: [], policy, dueFor: dueRules()(submission)}),
  ({name}, lab) => listGivenTimes(handIns.of(name), lab));
  return listed;
}

interface Owned {
  readonly handIn: HandIn;
  readonly students: readonly Student[];
}

interface RosterLine {
  readonly submission: Submission;
  /** All hand-ins under the submission's name, in the order of time. */
  readonly all: readonly Owned[];
  readonly labs: readonly number[];
}

/** A corrected spelling, and a first name for an unknown submission, also reach its other labs. */
function correctedMember({submission, all, labs}: RosterLine, reachesOthers: boolean): Member {
  const {name, student, students, excused} = submission;
  const others = all.filter(one => reachesOthers &&
    (one.students.length === 0 || areSamePeople(one.students, studentsOf(submission))));
  return {
    name, labs: [...new Set([...labs, ...others.flatMap(({handIn}) => handIn.assignment)])],
    ...definedFields({student, students, excused}),
  };
}

/** A roster that fits an earlier assignment better than the newest must say which one it is for. */
function refuseEarlierRoster(roster: string, lines: readonly RosterLine[]): void {
  const leads = new Map<number, number>();
  for (const {submission, all, labs} of lines) {
    const fit = (one: Owned | undefined): number => (one === undefined ? 0
      : Number(areSamePeople(one.students, studentsOf(submission))) + Number(
        submission.submittedAt !== undefined &&
        submission.submittedAt === one.handIn.stated.submittedAt));
    for (const lab of new Set(all.flatMap(({handIn}) => handIn.assignment))) {
      if (labs.includes(lab)) continue;
      const earlier = all.findLast(({handIn}) => handIn.assignment.includes(lab));
      leads.set(lab, (leads.get(lab) ?? 0) + fit(earlier) - fit(all.at(-1)));
    }
  }
  const [lab] = [...leads].find(([, lead]) => lead > 0) ?? [];
  if (lab === undefined) return;
  throw new WrongUse(`${roster} fits lab ${lab} better than the lab that was graded last: say ` +
    'with --lab which lab it corrects');
}

function areSamePeople(some: readonly Student[], others: readonly Student[]): boolean {
  return some.length > 0 && some.length === others.length && some.every(one =>
    others.some(other => isSameStudent(one, other)));
}

/** A refused hand-in may be the newest. Its time must not pass to the one before it. */
function findNewest(all: readonly Owned[], lab: number): Owned | undefined {
  return all.findLast(({handIn: {refused, isDated, assignment, asked}}) =>
    (refused !== undefined && isDated ? assignment : asked).includes(lab));
}

/** The newest hand-in of each lab, with the times that the roster gives. */
function datedAnew({submission, all, labs}: RosterLine, at: string): readonly SeenLine[] {
  const {students: _students, submittedAt, ...times} = statedOf(submission);
  const ofSingleLabs = Object.keys(times.submittedAtByLab ?? {}).map(Number);
  const datedLabs = new Set([...submittedAt === undefined ? [] : labs, ...ofSingleLabs]);
  const labsByNewest = Map.groupBy(datedLabs, lab => findNewest(all, lab));
  return all.flatMap(owned => {
    const {handIn} = owned;
    const own = labsByNewest.get(owned);
    if (own === undefined) return [];
    const isNamed = own.some(lab => labs.includes(lab));
    const students = isNamed && submission.student !== undefined
      ? studentsOf(submission) : owned.students;
    const {digest, labFiles, refused} = handIn;
    const {repeatsOwners: _ofEarlierRoster, ...before} = handIn.stated;
    const stated = {
      ...before, ...times, ...students.length === 0 ? {} : {students},
      ...isNamed && submittedAt !== undefined ? {submittedAt} : {},
    };
    const about = {stated, digest, labFiles, ...definedFields({refused})};
    if (!isNews([handIn], own, about)) return [];
    return [{
      kind: 'seen', schema: handIn.schema ?? 4, at, submission: submission.name, labs: own,
      ...about,
    }];
  });
}
