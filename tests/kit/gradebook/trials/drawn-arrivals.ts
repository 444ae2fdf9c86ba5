/**
 * Draws the uploads of a class, and brings them into a course by different routes.
 *
 * A semester has three rounds: lab 1, its resubmissions, and lab 2. Every route brings all uploads
 * of a round before the next, because most platforms keep only a student's last one.
 * Read next: platform-downloads.ts; laws/any-route.long.spec.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {runGrading} from '../../../../harness/gradebook/commands/grade/grade';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import type {Taken} from '../../../../harness/grade/intake/submission';
import {settledPoints} from '../../../../harness/grade/model/grade';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {listSubmissions} from '../../../../harness/gradebook/reports/items/item';
import {isNote} from '../../../../harness/gradebook/reports/items/withholding';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {foundLab} from '../grading/made-grades';
import {CLASS, DUE, FILE_BY_LAB, writeClassList, writeUploads} from './platform-downloads';
import type {Platform, Upload} from './platform-downloads';
import {fakePool, printedBy, TrialCourse} from './trial-course';

export interface Semester {
  /** If so, the first two students are a declared team. */
  readonly hasTeam: boolean;
  /** Each round has at most one upload of a student, and the oldest is first. */
  readonly rounds: readonly (readonly Upload[])[];
}

interface Grading {
  readonly uploads: readonly Upload[];
  /** The default is the lab of the uploads. */
  readonly labs?: string;
  /** The grading is killed once it has recorded this many submissions. */
  readonly killedAfter?: number;
  /** If so, the grading lacks --file-times, and `course report` gets it afterwards. */
  readonly isDatedLater?: boolean;
}

/** Cuts a round into gradings. @param earlier has the lab's uploads of earlier rounds. */
export type Route = (round: readonly Upload[], earlier: readonly Upload[]) => readonly Grading[];

export const inOneDownload: Route = (round, earlier) => [{uploads: [...earlier, ...round]}];

export const inGrowingDownloads: Route = (round, earlier) =>
  round.map((_, last) => ({uploads: [...earlier, ...round.slice(0, last + 1)]}));

export const oneAtATime: Route = (round, earlier) =>
  round.map(upload => ({uploads: [...earlier.filter(({who}) => who === upload.who), upload]}));

export const withKill: Route = (round, earlier) => inOneDownload(round, earlier)
  .flatMap(grading => [{...grading, killedAfter: 1}, grading]);

export const withFileTimesLater: Route = (round, earlier) =>
  inOneDownload(round, earlier).map(grading => ({...grading, isDatedLater: true}));

/** @param mayBeLate is false for a round that has resubmissions after it. */
function drawRound(lab: number, firstHour: number, {mayBeLate = true} = {}) {
  const work = fc.record({
    points: fc.constantFrom(2, 6, 9), isWrong: fc.constantFrom(false, false, false, true),
    isLate: fc.constantFrom(false, false, mayBeLate),
  });
  return fc.tuple(
    fc.shuffledSubarray([...CLASS.keys()], {minLength: 3}),
    fc.array(work, {minLength: CLASS.length, maxLength: CLASS.length}),
  ).map(([students, works]) => students.map((who, position): Upload => {
    const {isLate, ...drawn} = works[position]!;
    return {...drawn, who, lab, hour: position + (isLate ? 5 * lab : firstHour)};
  }).sort((a, b) => a.hour - b.hour));
}

export const semesters: fc.Arbitrary<Semester> = fc.record({
  hasTeam: fc.constantFrom(true, true, false),
  rounds: fc.tuple(drawRound(1, -60, {mayBeLate: false}), drawRound(1, -40), drawRound(2, -20)),
});

class Killed extends Error {}

function judge({texts, digest}: Taken, labs: readonly number[]) {
  const points = (lab: number) =>
    Number(String(texts.get(FILE_BY_LAB[lab]!) ?? '// 0').split(' ')[1]);
  return {
    files: [...texts.keys()],
    labs: labs.map(lab => foundLab(lab, points(lab), {checksum: checksumOf(digest)})),
  };
}

export class PlatformCourse extends TrialCourse {
  private downloadCount = 0;

  constructor(private readonly platform: Platform, {hasTeam = false} = {}) {
    const terms = {points: 10, due: DUE};
    super({timeZone: 'UTC', labs: {1: terms, 2: terms}});
    writeClassList(this);
    if (!hasTeam) return;
    this.write('course/pairs.csv', `id,team\n${CLASS[0].id},otters\n${CLASS[1].id},otters\n`);
    this.edit({teams: {'1-2': 'pairs.csv'}});
  }

  /** Returns what the command has printed. */
  async give(grading: Grading): Promise<string> {
    const {uploads, labs = String(uploads[0]!.lab), killedAfter = Infinity} = grading;
    const folder = `download-${this.downloadCount}`;
    const options = await writeUploads(this, this.platform, folder, uploads);
    this.downloadCount++;
    const fileTimes = grading.isDatedLater !== true;
    const request = {...options, labs, download: this.at(folder), anyway: true, fileTimes};
    const pool = fakePool({}, judge);
    let recorded = 0;
    const run: typeof pool.run = (tasks, orders, onAnswer) => pool.run(tasks, orders, (...told) => {
      onAnswer(...told);
      if (told[1].kind === 'graded' && ++recorded >= killedAfter) throw new Killed();
    });
    const sandbox = {tier: 1, name: 'fake', isSecure: true} as const;
    const grader = {sandbox, pool: {...pool, run}};
    return printedBy(() => gradeCourse(this.open(), request, setup =>
      runGrading({...setup, run: {...setup.run, kitDigest: 'code 1', grader}})).catch(error => {
      if (!(error instanceof Killed)) throw error;
    }));
  }
}

export interface Outcome {
  /** Each line has a person's id, her points by lab, and her total. */
  readonly people: readonly string[];
  readonly items: readonly string[];
  /** Each entry has a lab, and somebody's points in it. */
  readonly cells: readonly string[];
}

export async function follow(
  platform: Platform, semester: Semester, route: Route,
): Promise<Outcome> {
  const trial = new PlatformCourse(platform, semester);
  try {
    for (const [position, round] of semester.rounds.entries()) {
      const earlier = semester.rounds.slice(0, position).flat()
        .filter(({lab}) => lab === round[0]!.lab);
      for (const grading of route(round, earlier)) {
        await trial.give(grading);
        const request = {labs: String(round[0]!.lab), fileTimes: true};
        if (grading.isDatedLater) await printedBy(() => reportCourse(trial.open(), request));
      }
    }
    await trial.confirmMissing();
    return describeOutcome(trial);
  } finally {
    trial.remove();
  }
}

function describeOutcome(trial: TrialCourse): Outcome {
  const course = trial.open();
  const grades = currentGrades(course);
  const students = pointsByStudent(grades);
  const people = students.map(({who, grade, total}) => {
    const labs = grade.labs.map(({lab, points}) => `${points} in lab ${lab}`);
    return `${who.student?.id ?? 'a stranger'} has ${[...labs, total].join(', ')}`;
  });
  const items = findAllItems(course, grades)
    .map(item => {
      const {text, labs} = item;
      const named = students.filter(({grade}) => listSubmissions(item).includes(grade.submission));
      const ids = named.map(({who}) => who.student?.id ?? 'a stranger').sort();
      const [kind] = text.split(/[(:]/);
      return `${kind}: ${ids.join()}; labs ${String(labs)}; harmless: ${isNote(item)}`;
    });
  const cells = students.flatMap(({grade}) =>
    grade.labs.map(({lab}) => `${lab}: ${settledPoints(grade, lab)}`));
  return {people: people.sort(), items: items.sort(), cells: cells.sort()};
}

export function expectEqualOutcomes(actual: Outcome, expected: Outcome, route: string): void {
  const listOnly = (outcome: Outcome, other: Outcome) => Object.values(outcome).flat()
    .filter(line => !Object.values(other).flat().includes(line)).join('\n');
  const difference = `${route} gives\n${listOnly(actual, expected)}\nin place of\n` +
    `${listOnly(expected, actual)}\n`;
  expect(actual, difference).to.deep.equal(expected);
}

/** Two routes would also agree if both had lost a student, so a model gives everybody's points. */
export function expectModelCells({cells}: Outcome, platform: Platform, semester: Semester): void {
  const hasTeam = semester.hasTeam && !platform.hidesNames;
  const uploads = semester.rounds.flat().map((upload, position, all) => {
    const kept = all.slice(0, position).findLast(({who, lab, isWrong}) =>
      who === upload.who && lab === upload.lab && !isWrong);
    const keepsFile = upload.isWrong && kept !== undefined && platform.attempts === 'add up';
    return keepsFile ? {...kept, hour: upload.hour} : upload;
  });
  const expected = [1, 2].flatMap(lab => CLASS.flatMap((_, student) => {
    const own = uploads.filter(({who, lab: ofUpload}) =>
      ofUpload === lab && (who === student || hasTeam && Math.max(who, student) < 2));
    const right = own.filter(({isWrong}) => !isWrong);
    const punctual = right.findLast(({hour}) => hour < 0)?.points ?? 0;
    const late = right.filter(({hour}) => hour > 0).map(({points}) => points - 1);
    return own.length === 0 ? [] : `${lab}: ${Math.max(punctual, ...late)}`;
  }));
  expect(cells.join(', '), 'the points in one download').to.equal(expected.sort().join(', '));
}
