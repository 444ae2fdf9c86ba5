/** All reports agree on who is graded, refused or missing in a lab, and a preview foretells it. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import * as fc from 'fast-check';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import type {Grade} from '../../../../harness/grade/model/grade';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {filesBelow} from '../../compatibility/archive';
import {IS_FULL_SIZE} from '../../full-size';
import {textOf} from './html/made-pages';
import {fullStatusLines} from '../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {ALL_REPORTS} from '../trials/trial-shortcuts';

const UPLOADS = ['code', 'damaged', 'none'] as const;
/** The class has a fifth student, who never hands in. */
const TEAMS = ['s100', 's101', 's102+s103'];

interface Download {
  readonly lab: number;
  /** Each team has one. */
  readonly uploads: readonly (typeof UPLOADS)[number][];
}

const anyDownload: fc.Arbitrary<Download> = fc.record({
  lab: fc.constantFrom(1, 2),
  uploads: fc.array(fc.constantFrom(...UPLOADS), {minLength: 3, maxLength: 3})
    .filter(uploads => uploads.some(upload => upload !== 'none')),
});

/** One team is refused twice for one reason, and then no upload of lab 2 can be read. */
const REFUSED_AGAIN: Download[] = [
  {lab: 1, uploads: ['code', 'damaged', 'code']},
  {lab: 2, uploads: ['damaged', 'damaged', 'damaged']},
  {lab: 1, uploads: ['code', 'code', 'damaged']},
];

function uploadsOfTeam(term: readonly Download[], lab: number, team: number): readonly string[] {
  return term.filter(download => download.lab === lab).map(({uploads}) => uploads[team]!)
    .filter(upload => upload !== 'none');
}

/** Staff confirm no 0 in these terms, so missing work is not graded yet. */
function expectedCounts(term: readonly Download[], lab: number): readonly [string, number][] {
  const counts = {graded: 0, refused: 0, 'not graded yet': 1};
  for (const [team, name] of TEAMS.entries()) {
    const uploads = uploadsOfTeam(term, lab, team);
    const size = name.split('+').length;
    if (uploads.includes('code')) counts.graded += size;
    else if (uploads.includes('damaged')) counts.refused += size;
    else counts['not graded yet'] += size;
  }
  return Object.entries(counts).filter(([state, count]) => count > 0 || state === 'graded');
}

function expectCounts(trial: TrialCourse, term: readonly Download[], printed: string): void {
  const {lab} = term.at(-1)!;
  const counts = expectedCounts(term, lab);
  const words = counts.map(([state, count]) => `${count} ${state}`).join(', ');
  expect(printed).to.include(`Lab ${lab}: ${words}.`);
  const page = textOf(trial.read('results/report/index.html'));
  expect(page).to.include('of 5 students passed');
  expect(page.includes(`Students: ${words}.`), words).to.equal(words !== '5 graded');
  const lines = fullStatusLines(trial.open()).map(line => line.split(/ {2,}/));
  const [titles, ...rows] = lines.slice(lines.findIndex(cells => cells.includes('graded')));
  const row = rows.find(([name]) => name!.startsWith(`${lab} `))!;
  for (const [state, count] of counts) {
    expect(row[titles!.indexOf(state)], state).to.equal(String(count));
  }
}

function expectRefusals(trial: TrialCourse, term: readonly Download[]): void {
  const rows = parse<Record<string, string>>(trial.read('results/grades.csv'), {columns: true});
  for (const [team, name] of TEAMS.entries()) {
    const labs = [1, 2].filter(lab => uploadsOfTeam(term, lab, team).at(-1) === 'damaged');
    const row = rows.find(cells => name.startsWith(cells['student id']!))!;
    const page = textOf(trial.read(`results/feedback/${row['feedback page']}`));
    for (const text of [page, row['refusals'] ?? '']) {
      const places = text.match(/Refused in labs? [\d, ]+/g) ?? [];
      expect(places.join().match(/\d/g) ?? [], text).to.deep.equal(labs.map(String));
    }
    expect(page).to.not.include('not in the total');
    const grade = filesBelow(trial.folder).filter(file => /^results.[^/\\]+\.json$/.test(file))
      .map(file => JSON.parse(trial.read(file)) as Grade)
      .find(({submission}) => submission === row['submission'])!;
    expect(grade.refusals?.map(({lab}) => lab) ?? []).to.deep.equal(labs);
  }
}

async function runTerm(trial: TrialCourse, term: readonly Download[]): Promise<void> {
  const files = () => filesBelow(trial.folder).map(name => [name, trial.read(name)]);
  for (const [step, {lab, uploads}] of term.entries()) {
    const download = `download${step}`;
    for (const [team, upload] of uploads.entries()) {
      if (upload === 'code') trial.handIn(`${download}/${TEAMS[team]}`, 3 + step + team);
      if (upload === 'damaged') trial.write(`${download}/${TEAMS[team]}.zip`, 'no zip');
    }
    const at = `2020-11-0${step + 1} 12:00`;
    const before = files();
    const preview = await trial.grade(lab, download, {at, dryRun: true});
    expect(files()).to.deep.equal(before);
    const printed = await trial.grade(lab, download, {at});
    for (const [team, upload] of uploads.entries()) {
      if (upload !== 'code') continue;
      const id = TEAMS[team]!.split('+')[0]!;
      const points = trial.gradebook()[id]!.split(',')[lab - 1];
      expect(preview).to.match(new RegExp(`${id}\\)  lab ${lab}: \\w+ -> ${points}\n`));
    }
    const soFar = term.slice(0, step + 1);
    for (const text of [preview, printed]) expectCounts(trial, soFar, text);
    expectRefusals(trial, soFar);
  }
  // This rewrites the journal.
  await printedBy(() => forgetInCourse(trial.open(), 's104'));
  expectRefusals(trial, term);
}

describe('the states of a lab', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('add up to the class, and are the same in the preview and in all reports', async () => {
    const anyTerm = fc.array(anyDownload, {minLength: 2, maxLength: 4});
    await fc.assert(fc.property(anyTerm, async term => {
      const trial = new TrialCourse();
      trial.reports = ALL_REPORTS;
      await runTerm(trial, term).finally(() => trial.remove());
    }), {seed: 1, numRuns: IS_FULL_SIZE ? 40 : 4, examples: [[REFUSED_AGAIN]], endOnFailure: true});
  });
});

describe('a course with one graded lab', () => {
  let trial: TrialCourse;
  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse();
    trial.reports = ALL_REPORTS;
    trial.handIn('lab1/s100', 10);
    trial.handIn('lab1/s101', 7);
    await trial.grade(1, 'lab1');
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('says that no points would move only if the preview has tried everybody', async () => {
    const dryRun = true;
    expect(await trial.grade(1, 'lab1', {dryRun})).to.include('Nobody\'s points would move');
    trial.corrections[3] = 1;
    const partialPreviews = [
      await trial.grade(1, 'lab1', {dryRun, only: ['s100']}),
      await trial.grade(1, 'lab1', {dryRun, shard: '1/2'}),
      await trial.regrade({dryRun, labs: '2'}),
      await trial.regrade({dryRun, student: 'ada'}),
    ];
    for (const preview of partialPreviews) {
      expect(preview).to.include('the effect is unknown').and.not.match(/Nobody|up to date/);
    }
    expect(await trial.regrade({dryRun})).to.include('Nobody\'s points would move');
  });

  it('counts the hand-ins that a run has left out as not graded yet', async () => {
    for (const student of ['s100', 's101', 's102']) trial.handIn(`lab2/${student}`, 6);
    const counts = '1 graded, 2 not graded yet, 2 handed in nothing';
    await trial.gradeWithZeros(2, 'lab2', {only: ['s100']});
    expect(await trial.grade(2, 'lab2', {only: ['s100']})).to.include(counts);
    expect(trial.read('results/report/index.html')).to.include(counts);
  });

  it('records a refusal for the next lab, although its reason is the same', async () => {
    trial.write('mail/s102.zip', 'no zip');
    for (const lab of [1, 2]) expect(await trial.grade(lab, 'mail')).to.include('1 refused');
  });

  it('previews the files on a machine that cannot grade', async () => {
    const request = {labs: '1', download: trial.at('lab1'), dryRun: true, fileTimes: true};
    const grader = () => Promise.reject(new WrongUse('no sandbox'));
    expect(await printedBy(() => gradeCourse(trial.open(), request, grader)))
      .to.include('log.ts').and.include('The points are unknown: no sandbox');
  });

  it('regrades one student, whether or not the tests have changed', async () => {
    expect(await trial.regrade({student: 'ben'})).to.include('Grading 1 kept submission again');
    trial.corrections[1] = 2;
    await trial.regrade({student: 'ben'});
    expect(trial.gradebook()).to.include({s100: '10,,,10', s101: '5,,,5'});
    expect(await trial.regrade({student: 'eve'}).catch(String)).to.include('no graded submission');
  });

  it('asks for a look at a bonus only if it was entered twice', async () => {
    const lookAfterBonus = async (reason: string): Promise<string> => {
      const bonus = {student: 'ada', part: '1', points: '+1', reason};
      await printedBy(() => adjustPoints(trial.open(), bonus));
      return fullStatusLines(trial.open()).join() + trial.read('results/report/index.html');
    };
    expect(await lookAfterBonus('a talk')).to.not.include('entered twice');
    expect(await lookAfterBonus('a proof')).to.not.include('entered twice');
    expect(await lookAfterBonus('a talk')).to.include('13 of 10 points in lab 1: an adjustment');
  });
});
