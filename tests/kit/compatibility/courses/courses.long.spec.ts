/**
 * A stored course folder, and results that a course takes over, open with the totals that they had.
 *
 * Read next: the makers in make/, which say who handed in what.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import path from 'node:path';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {findOutdatedMarks} from '../../../../harness/gradebook/marking/outdated-marks';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {markFromSheet} from '../../../../harness/gradebook/commands/course/course-mark';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {studentsOf} from '../../../../harness/grade/model/grade';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import {expectClonesToMerge} from '../../gradebook/trials/course-clones';
import {fullStatus} from '../../gradebook/trials/status-text';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {ALL_REPORTS} from '../../gradebook/trials/trial-shortcuts';
import {filesBelow, unpack} from '../archive';
import {fixture, unpacked} from '../fixtures';

function totalsById({grades}: ClassGrades): Readonly<Record<string, number>> {
  return Object.fromEntries(grades.flatMap(grade =>
    studentsOf(grade).map(({id}) => [id, grade.total])));
}

describe('a course folder with a journal of schema 4', () => {
  const stored = unpacked('schema-4', 'course');

  it('writes the gradebook that it had, and can still undo an act', async () => {
    const course = openCourse({course: stored.folder});
    const gradebook = path.join(course.resultsFolder, 'canvas.csv');
    // Earlier kits also wrote rows and columns without points.
    const marks = (): readonly string[] => parse<Record<string, string>>(
      fs.readFileSync(gradebook), {columns: true}).slice(1).flatMap(row => Object.entries(row)
      .slice(5).filter(([, mark]) => mark !== '').map(cell => `${row['ID']} ${cell.join(' ')}`));
    const before = marks();
    fs.rmSync(gradebook);
    await printedBy(() => reportCourse(course));
    expect(marks()).to.deep.equal(before).and.have.length(8);
    expect(totalsById(currentGrades(course))).to.include({s100: 10, s101: 5, s102: 7, s103: 7});
    expect(historyIn(journalFile(course.resultsFolder))
      .map(({act, isUndone}) => (isUndone ? `undone ${act.type}` : act.type)))
      .to.deep.equal(['grade', 'adjust', 'extend', 'undone adjust', 'undo']);

    await printedBy(() => undoInCourse(course));
    expect(totalsById(currentGrades(course))).to.include({s100: 10, s101: 4});
  });
});

describe('a course folder with a journal of schema 5', () => {
  const stored = unpacked('schema-5', 'course');

  it('has its totals and authors, and regrades from its own files', async () => {
    const trial = new TrialCourse();
    trial.reports = ALL_REPORTS;
    trial.folder = stored.folder;
    const totals = () => totalsById(currentGrades(trial.open()));
    try {
      expect(totals()).to.deep.equal({s100: 10, s101: 4, s102: 6, s103: 6});
      const acts = historyIn(journalFile(trial.open().resultsFolder)).map(({act}) => act);
      expect(acts.map(({type}) => type)).to.include.members(['forget', 'regrade', 'undo']);
      expect([...new Set(acts.map(({by}) => by))]).to.deep.equal(['Grace Hopper']);
      trial.corrections[1] = 2;
      await trial.regrade();
      expect(totals()).to.deep.equal({s100: 9, s101: 3, s102: 5, s103: 5});
    } finally {
      trial.remove();
    }
  });
});

describe('a course whose journal has schema 6', () => {
  const stored = unpacked('schema-6', 'course');

  it('keeps a hand-in withdrawn, one student forgotten and another readmitted', async () => {
    const trial = new TrialCourse();
    trial.reports = ALL_REPORTS;
    trial.folder = stored.folder;
    try {
      expect(totalsById(currentGrades(trial.open()))).to.deep.equal({s100: 9, s101: 4, s103: 6});
      for (const name of ['s102', 'cleo-ash', 's104']) trial.handIn(`lab2/${name}`, 5);
      expect(await trial.grade(2, 'lab2')).to.include('left out: cleo-ash, s102. ');
    } finally {
      trial.remove();
    }
  });
});

describe('a course whose journal has schema 7', () => {
  const stored = unpacked('schema-7', 'course');

  it('keeps its marks, comments and failures, and takes back its marking sheet', async () => {
    const course = openCourse({course: stored.folder});
    const grades = currentGrades(course);
    expect(totalsById(grades)).to.deep.equal({s100: 9, s101: 8, s103: 5.5});
    const ben = grades.whole(grades.grades.find(({student}) => student?.id === 's101')!);
    expect(ben.comments).to.deep.equal([
      {lab: 1, text: 'log.ts:1 Say more.', place: {file: 'log.ts', line: 1}},
      {lab: 1, text: 'Cut only at a conflict.', mistake: '1/only-a-conflict-cuts'},
    ]);
    expect(ben.labs[0]!.scenarios.at(-1)!.text).to.equal('Its text.');

    const sheet = path.join(stored.folder, 'marking/lab-1.csv');
    expect(await printedBy(() => markFromSheet(course, sheet))).to.include(': 1 cell.');
    expect(totalsById(currentGrades(course))).to.deep.equal({s100: 9, s101: 8, s103: 8.5});
  });
});

describe('a course whose journal has schema 8', () => {
  const stored = unpacked('schema-8', 'course');
  const grades = () => currentGrades(openCourse({course: stored.folder}));

  it('charges for the late work in an earlier lab\'s file', () => {
    expect(totalsById(grades())).to.deep.equal({s100: 9, s101: 11, s103: 12.5});
  });

  it('knows which marks were given on an earlier submission', () => {
    const values = findOutdatedMarks(grades()).map(({points, text}) => String(points ?? text));
    expect(values).to.have.members(['4', 'log.ts:1 Say more.']);
  });
});

describe('a course whose journal has schema 9', () => {
  const stored = unpacked('schema-9', 'course');

  it('has its totals, and the warning about a download', () => {
    const course = openCourse({course: stored.folder});
    expect(totalsById(currentGrades(course))).to.deep.equal({s100: 14.5, s101: 12.5, s103: 15.5});
    expect(fullStatus(course)).to.include('stray.ts');
  });

  it('knows the attempt that an earlier due date needs', () => {
    const course = openCourse({course: stored.folder});
    const policy = {...course.policy, labs: {2: {due: '2020-11-08T12:00:00+01:00'}}};
    expect(fullStatus({...course, policy})).to.match(/\[not-graded\].*s100.*course grade 2 lab2/);
  });

  it('has its comments, its rubric and its dispute', () => {
    const course = openCourse({course: stored.folder});
    const ada = currentGrades(course).grades.find(({student}) => student?.id === 's100')!;
    expect(ada.comments).to.deep.equal([
      {lab: 2, text: 'Check the length.', points: -0.5, place: {file: 'framing.ts', line: 1}},
      {lab: 2, text: 'Clear names.'},
      {lab: 2, text: 'Good tests.'},
    ]);
    expect(fullStatus(course)).to.match(/Dan Roe \(s103\): .* is 1 by .* and not 2 by/);
  });

  it('takes back its marking sheet', async () => {
    const course = openCourse({course: stored.folder});
    const sheet = path.join(stored.folder, 'marking/lab-1.csv');
    expect(await printedBy(() => markFromSheet(course, sheet))).to.include(': 1 cell.');
    expect(totalsById(currentGrades(course))).to.deep.equal({s100: 14.5, s101: 12.5, s103: 18.5});
  });
});

describe('a course of 94adf01a', () => {
  let trial: TrialCourse;
  const totals = () => totalsById(currentGrades(trial.open()));

  beforeEach(async () => {
    trial = new TrialCourse();
    trial.reports = ALL_REPORTS;
    fs.rmSync(trial.folder, {recursive: true});
    await unpack(fixture('94adf01a', 'course.tar.br'), trial.root);
  });
  afterEach(() => trial.remove());

  it('opens with the points and the maximums that it had', async () => {
    const cells = () => parse<Record<string, string>>(trial.read('results/grades.csv'),
      {columns: true, bom: true})
      .map(row => [row['student id'], row['lab 1 log (of 8)'], row['total'], row['points most']]);
    const before = cells();
    expect(await printedBy(() => reportCourse(trial.open()))).to.include('Nobody\'s points moved');
    expect(cells()).to.deep.equal(before);
    expect(totals()).to.deep.equal({s1: 9, s2: 0, s3: 0});
  });

  it('previews the upgrade from a download, and says what it has not tried', async () => {
    // Every command renews the launcher in .flotilla/.
    trial.open();
    const files = () => filesBelow(trial.folder).map(name => [name, trial.read(name)]);
    const before = files();
    trial.corrections[1] = 1;
    expect(await trial.regrade({dryRun: true}))
      .to.include('the effect is unknown').and.not.include('Nobody');
    expect(await trial.grade(1, 'lab1', {dryRun: true}))
      .to.include('(s1)  lab 1: 9 -> 8').and.include('the effect is unknown: 1 submission');
    expect(files()).to.deep.equal(before);
  });

  it('names the downloads that it needs, and regrades once it has them', async () => {
    const refused = await trial.regrade();
    expect(refused).to.include('needs lab1 once more').and.include('needs s2 once more');
    expect(totals()).to.deep.equal({s1: 9, s2: 0, s3: 0});

    expect(await trial.grade(1, 'mail/s2')).to.include('needs lab1').and.not.include('needs s2');
    expect(await trial.grade(1, 'lab1')).to.not.include('needs');
    expect(totals()).to.deep.equal({s1: 9, s2: 8, s3: 0});

    trial.corrections[1] = 1;
    await trial.regrade();
    expect(totals()).to.deep.equal({s1: 8, s2: 7, s3: 0});
  });

  it('merges in git without a conflict, although it tracked its reports', async () => {
    await expectClonesToMerge(trial, async () => {
      await trial.grade(1, 'lab1');
    }, async () => {
      await trial.grade(1, 'mail/s2');
    });
    expect(totals()).to.deep.equal({s1: 9, s2: 8, s3: 0});
  });
});

describe('results that f6ca0da4 graded with a roster', () => {
  const stored = unpacked('f6ca0da4', 'roster');
  const TOTALS = {s100: 6, s101: 0};

  it('open with the totals that they had', () => {
    const rows: readonly Record<string, string>[] =
      parse(fs.readFileSync(path.join(stored.folder, 'grades.csv')), {columns: true, bom: true});
    expect(Object.fromEntries(rows.map(row => [row['student id'], Number(row['total'])])))
      .to.deep.equal(TOTALS);
    expect(totalsById(classGradesIn(journalFile(stored.folder)))).to.deep.equal(TOTALS);
  });

  it('keep their totals when a course takes them over', async () => {
    const course = path.join(stored.folder, 'course');
    expect(await printedBy(() => makeCourse(course, {from: stored.folder})))
      .to.include('2 students').and.include('Nobody\'s points moved');
    expect(totalsById(currentGrades(openCourse({course})))).to.deep.equal(TOTALS);
    expect(openCourse({course}).policy.safety).to.equal(undefined);
  });
});
