/** An item withholds the labs, the files and the students that it can change, and no others. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {findUploadFiles} from '../../../../../harness/gradebook/commands/upload-files';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import type {GradePart} from '../../../../../harness/gradebook/reports/formats/report-maker';
import {
  findWithheld, withJoinedLabs,
} from '../../../../../harness/gradebook/reports/items/changed-students';
import type {Item, ItemLabs} from '../../../../../harness/gradebook/reports/items/item';
import {listDoubts} from '../../../../../harness/gradebook/reports/items/withholding';
import {ownReports} from '../../../../../harness/gradebook/reports/writing/report-files';
import {dueOn, handedInOn, printedBy, TrialCourse} from '../../trials/trial-course';

function itemOf(kind: Item['kind'], labs: ItemLabs, ...names: readonly string[]): Item {
  return {kind, labs, text: kind, about: names.map(submission => ({submission, labs}))};
}

describe('the items that withhold an upload', () => {
  const ofLab2 = itemOf('download', [2]);
  const ofColumn = itemOf('unmarked', []);
  const ofCanvas: Item = {...itemOf('other-scale', [1]), file: 'canvas.csv'};
  const ofCourse = itemOf('record', 'all');
  const all = [ofLab2, ofColumn, ofCanvas, ofCourse, itemOf('held', 'all')];

  const CASES = {
    'a file with the total': [{files: ['canvas.csv']}, [ofLab2, ofColumn, ofCanvas, ofCourse]],
    'another file with the total': [{files: ['moodle.csv']}, [ofLab2, ofColumn, ofCourse]],
    'the worksheet of lab 1': [{labs: [1], files: ['moodle-worksheet.csv']}, [ofCourse]],
    'a file with an own column': [{labs: [1], hasOwnColumn: true, files: []}, [ofColumn, ofCourse]],
    'any file of lab 1': [{labs: [1]}, [ofCanvas, ofCourse]],
  } as const;

  for (const [name, [scope, doubts]] of Object.entries(CASES)) {
    it(`are found for ${name}`, () => expect(listDoubts(all, scope)).to.deep.equal(doubts));
  }

  it('include an item about a column that is also about another lab', () => {
    const about = [{submission: 'ada', labs: [2]}, {submission: 'ben', labs: []}];
    const ofBoth = {...itemOf('above-maximum', [2]), about};
    expect(listDoubts([ofBoth], {labs: [1], hasOwnColumn: true})).to.deep.equal([ofBoth]);
    expect(listDoubts([ofBoth], {labs: [1]})).to.deep.equal([]);
  });
});

describe('the reach of an item', () => {
  let trial: TrialCourse;
  afterEach(() => trial.remove());

  function findNames() {
    const {grades} = currentGrades(trial.open());
    return new Map(grades.map(grade => [grade.student?.id ?? grade.submission, grade.submission]));
  }

  function ofStudents(kind: Item['kind'], labs: ItemLabs, ...ids: readonly string[]): Item {
    return itemOf(kind, labs, ...ids.map(id => findNames().get(id)!));
  }

  function listWaiting(item: Item, lab: number) {
    const {ofLab, itemsByGrade} = findWithheld([item], currentGrades(trial.open()), lab);
    if (ofLab.length > 0) return 'the lab';
    return [...itemsByGrade.keys()].map(({student}) => student!.id).sort().join();
  }

  function withholdsFiles(item: Item, lab: number): boolean {
    const items = withJoinedLabs([item], currentGrades(trial.open()));
    return listDoubts(items, {labs: [lab]}).length > 0;
  }

  it('is her team of that lab, unless its kind or its subject may be anybody', async () => {
    trial = new TrialCourse();
    for (const name of ['one/s100+s101', 'one/s102', 'one/homework', 'two/s100+s102', 'two/s101']) {
      trial.handIn(name, 8, {version: name});
    }
    await trial.grade(1, 'one', {at: handedInOn(0)});
    await trial.grade(2, 'two', {at: handedInOn(0)});
    const ofAda = ofStudents('not-judged', [1], 's100');
    expect([1, 2].map(lab => listWaiting(ofAda, lab))).to.deep.equal(['s100,s101', '']);
    expect(listWaiting(ofStudents('not-judged', [2], 's100'), 2)).to.equal('s100,s102');
    expect(listWaiting(ofStudents('unmarked', [], 's100'), 1)).to.equal('');
    expect(listWaiting({...ofAda, file: 'moodle.csv'}, 1)).to.equal('');
    expect([
      ofStudents('guessed-owner', [1], 's100'), ofStudents('not-judged', [1], 'homework'),
      itemOf('not-judged', [1]), {...ofAda, about: [...ofAda.about, {name: 'a.zip', labs: [1]}]},
    ].map(item => listWaiting(item, 1))).to.deep.equal(Array(4).fill('the lab'));
  });

  /** Ada is a day late in both labs, and Ben is on time. */
  async function gradeLateTerm(settings: object): Promise<void> {
    trial = new TrialCourse(settings);
    for (const lab of [1, 2]) {
      trial.handIn(`early${lab}/s101`, 8, {version: `${lab}`});
      await trial.grade(lab, `early${lab}/s101`, {at: handedInOn(0)});
      trial.handIn(`late${lab}/s100`, 8, {version: `late ${lab}`});
      await trial.grade(lab, `late${lab}/s100`, {at: handedInOn(1)});
    }
  }

  it('includes the lab that her free day moves to', async () => {
    await gradeLateTerm({late: {penaltyPerDay: 0.1, daysFree: 1}});
    const [ofAda, ofBen] = ['s100', 's101'].map(id => ofStudents('odd-time', [1], id));
    expect([listWaiting(ofAda!, 2), withholdsFiles(ofAda!, 2)]).to.deep.equal(['s100', true]);
    expect([listWaiting(ofBen!, 2), withholdsFiles(ofBen!, 2)]).to.deep.equal(['', false]);
    expect(listWaiting(itemOf('download', [1]), 2)).to.equal('s100');
    expect(withholdsFiles(ofStudents('unmarked', [], 's100'), 2)).to.equal(false);

    expect(trial.gradebook()['s100']).to.equal('8,7,,15');
    await printedBy(() => extendDueDate(trial.open(), {student: 's100', lab: '1', time: dueOn(1)}));
    expect(trial.gradebook()['s100']).to.equal('8,8,,16');
  });

  for (const [rule, settings, waiting] of [
    ['a type penalty', {typeErrors: {each: 1, most: 2}}, 's100'],
    ['excused days', {students: {s100: {excusedDays: 1}}}, 's100'],
    ['a plain late penalty', {}, ''],
  ] as const) {
    it(`${waiting === '' ? 'leaves out' : 'includes'} an earlier lab under ${rule}`, async () => {
      await gradeLateTerm(settings);
      expect(listWaiting(ofStudents('odd-time', [2], 's100'), 1)).to.equal(waiting);
    });
  }

  it('includes a worksheet of the total or an exam, although one lab is graded', async () => {
    trial = new TrialCourse({gradebook: undefined});
    trial.handIn('one/s100', 8);
    await trial.grade(1, 'one', {at: handedInOn(0)});
    const course = trial.open();
    const outFolder = path.join(trial.folder, 'plain');
    fs.mkdirSync(outFolder);
    ownReports(outFolder).write('moodle-worksheet.csv', '');
    const countDoubts = (part: GradePart): number => {
      const results = {outFolder, outShown: 'plain', files: {moodle: {text: '', ...part}}};
      const upload = findUploadFiles(results, currentGrades(course));
      return listDoubts([itemOf('exam-list', [])], upload).length;
    };
    expect([countDoubts({lab: 1}), countDoubts({}), countDoubts({extra: 'quiz'})])
      .to.deep.equal([0, 1, 1]);
  });

  it('is only the files that hold a half-marked midterm', async () => {
    trial = new TrialCourse({columns: {midterm: {points: 20}}, gradebook: undefined});
    for (const id of ['s100', 's101']) trial.handIn(`one/${id}`, 8, {version: id});
    await trial.gradeWithZeros(1, 'one', {at: handedInOn(0)});
    const mark = {student: 's100', part: 'midterm', points: '15'};
    expect(await printedBy(() => adjustPoints(trial.open(), mark))).to.match(/Upload \S*canvas/);

    for (const columns of [{total: 'Raft'}, {midterm: 'Raft'}]) {
      trial.edit({gradebook: {columns}});
      expect(await printedBy(() => reportCourse(trial.open()))).to.include('can still change');
    }
  });
});
