/** A spreadsheet changes the ids in a course's list. Nobody loses anything, or the run stops. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {testCases} from '../../../full-size';
import {ID_CHANGES} from './id-changes';
import {fullStatus} from '../../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

const SAMPLE = ['lost zeros', 'commas for thousands', 'digits cut off'];
const ROUNDED = '2.026E+06';

const quoted = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;

describe('an id that a spreadsheet has changed', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({gradebook: {}, columns: {design: {points: 10}}});
  });

  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function save(file: string, ...rows: readonly (readonly string[])[]): string {
    return trial.write(file, rows.map(cells => `${cells.map(quoted).join()}\n`).join(''));
  }

  const listClass = (...ids: readonly string[]): string =>
    save('course/students.csv', ['id'], ...ids.map(id => [id]));
  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
  const adjustByList = (...rows: readonly (readonly string[])[]): Promise<string> =>
    printedBy(() =>
      adjustPoints(trial.open(), {student: save('marks.csv', ...rows), part: 'design'}));
  const totals = (): readonly unknown[] =>
    currentGrades(trial.open()).grades.map(({student, total}) => [student?.id, total]);
  const failureOf = (command: Promise<string>): Promise<string> =>
    command.then(() => 'it did not stop', (error: Error) => `${error.name}: ${error.message}`);

  /** This makes 17 points: two late labs with extensions, 3 by hand, and 4 in the quiz. */
  async function giveEverything(id: string, folder = id): Promise<void> {
    for (const lab of [1, 2]) {
      trial.handIn(`lab${lab}/${folder}`, 5, {day: 2, version: `lab ${lab}`});
      await trial.grade(lab, `lab${lab}`);
    }
    await printedBy(() => extendDueDate(trial.open(), {student: id, lab: '1', time: '2d'}));
    await adjustByList(['id', 'points'], [id, '3']);
    save('course/quiz.csv', ['id', 'right', 'questions'], [id, '1', '1']);
    const students = {[id]: {labs: {2: {extraDays: 2}}}};
    trial.edit({students, quiz: {points: 4, file: 'quiz.csv'}});
    await report();
  }

  const usual = ID_CHANGES.filter(([change]) => SAMPLE.includes(change));
  testCases({usual, full: ID_CHANGES}, ([change, id, saved]) => {
    describe(`by ${change}`, () => {
      it('keeps everything, and the original, if the class list is saved later', async () => {
        listClass(id);
        await giveEverything(id);
        listClass(saved);
        expect(await report()).to.include('Nobody\'s points moved').and.not.include('the class:');
        expect(totals()).to.deep.equal([[id, 17]]);
      });

      it('is found from the start, and keeps everything when the list is repaired', async () => {
        listClass(saved);
        await giveEverything(id);
        listClass(id);
        expect(await report()).to.include('Nobody\'s points moved').and.not.include('the class:');
        expect(totals()).to.deep.equal([[id, 17]]);
      });

      it('names the student in commands, lists of points and the policy', async () => {
        listClass(id);
        await giveEverything(saved, id);
        expect(totals()).to.deep.equal([[id, 17]]);
      });

      it('names the student and their folder in a roster, and their row in Canvas', async () => {
        listClass(id);
        save('course/book.csv', ['Student', 'ID', 'SIS User ID', 'Section', 'Lab 1 (91)'],
          ['Roe, Ann', '4,101', saved, 'A', '']);
        trial.edit({gradebook: {file: 'book.csv'}});
        trial.handIn(`lab1/${id}`, 5, {day: 2});
        const roster =
          save('roster.csv', ['file', 'id', 'submitted_at'], [saved, saved, handedInOn(0)]);
        await trial.grade(1, 'lab1', {roster});
        expect(totals()).to.deep.equal([[id, 5]]);
        const [, row] = parse(trial.read('results/canvas.csv'));
        expect(row).to.deep.equal(['Roe, Ann', '4101', id, 'A', '5']);
      });
    });
  });

  it('is shown in the status while the class list has it', async () => {
    listClass('0041001');
    await report();
    listClass('41001');
    expect(fullStatus(trial.open())).to.match(/spreadsheet.* 0041001: now 41001/);
  });

  it('keeps everything in a class list that has only logins', async () => {
    save('course/students.csv', ['Username'], ['0041001']);
    await giveEverything('0041001');
    save('course/students.csv', ['Username'], ['41001']);
    expect(currentGrades(trial.open()).grades.map(({total}) => total)).to.deep.equal([17]);
  });

  it('gives way to the class list if that names it as a former id', async () => {
    listClass('0041001');
    await giveEverything('0041001');
    save('course/students.csv', ['id', 'former id'], ['41001', '0041001']);
    expect(totals()).to.deep.equal([['41001', 17]]);
  });

  it('brings no forgotten student back', async () => {
    save('course/students.csv', ['id', 'name'], ['0041001', 'Ann Roe'], ['0041002', 'Ben Poe']);
    await adjustByList(['id', 'points'], ['0041001', '3']);
    const saved = [['id', 'name'], ['41001', 'Ann Roe'], ['41002', 'Ben Poe']];
    save('course/students.csv', ...saved);
    await report();
    await printedBy(() => forgetInCourse(trial.open(), 'Ann Roe'));
    expect(trial.read('results/journal.jsonl')).to.not.match(/41001|Ann Roe/);
    save('course/students.csv', ...saved.map(cells => cells.map(cell => cell.replace(/^4/, '04'))));
    expect(totals()).to.deep.equal([['0041002', 0]]);
  });

  it('stops any list that has nothing else but a rounded number', async () => {
    const stops = /^WrongUse: .*\.csv:2: a spreadsheet has rounded an id to 2\.026E\+06: /;
    listClass('2026001');
    trial.handIn('lab1/2026001', 5);
    const roster = save('roster.csv', ['file', 'id'], ['2026001', ROUNDED]);
    expect(await failureOf(trial.grade(1, 'lab1', {roster}))).to.match(stops);
    expect(await failureOf(adjustByList(['id', 'points'], [ROUNDED, '3']))).to.match(stops);
    listClass(ROUNDED);
    expect(await failureOf(report())).to.match(stops);
    save('course/quiz.csv', ['id', 'right', 'questions'], [ROUNDED, '1', '1']);
    trial.edit({quiz: {points: 4, file: 'quiz.csv'}});
    expect(await failureOf(report())).to.match(/quiz\.csv:2: a spreadsheet has rounded/);
  });

  it('gives way to the e-mail in a list of points, if it is rounded', async () => {
    save('course/students.csv', ['id', 'email'], ['2026001', 'ann@uni.example']);
    await adjustByList(['id', 'email', 'points'], [ROUNDED, 'ann@uni.example', '3']);
    expect(totals()).to.deep.equal([['2026001', 3]]);
  });

  for (const [long, short] of [['007', '7'], ['1234567890123456', '1234567890123450']] as const) {
    describe(`beside a similar id: ${long} and ${short}`, () => {
      beforeEach(async () => {
        save('course/students.csv', ['id', 'name'], [long, 'Ann Roe'], [short, 'Ben Roe']);
        trial.handIn(`lab1/${long}`, 5);
        trial.handIn(`lab1/${short}`, 8);
        await trial.grade(1, 'lab1');
      });

      it('stays another student, also after one of them has left', async () => {
        await adjustByList(['id', 'points'], [long, '1'], [short, '2']);
        trial.edit({students: {[short]: {override: {points: 20, why: 'oral exam'}}}});
        expect(totals()).to.have.deep.members([[long, 6], [short, 20]]);
        listClass(long);
        expect(totals()).to.deep.equal([[long, 6]]);
      });

      it('gets the quiz points of its own line, if that has the name', async () => {
        save('course/quiz.csv', ['id', 'name', 'right', 'questions'],
          [short, 'Ann Roe', '2', '2'], [short, 'Ben Roe', '1', '2']);
        trial.edit({quiz: {points: 4, file: 'quiz.csv'}});
        expect(totals()).to.have.deep.members([[long, 9], [short, 10]]);
      });

      it('stays another student in a worksheet that makes them equal', async () => {
        listClass();
        trial.handIn('lab2/Cem Li_501_assignsubmission_file', 3);
        trial.handIn('lab2/Dai Li_502_assignsubmission_file', 4);
        const moodle = save('sheet.csv',
          ['Identifier', 'Full name', 'Email address', 'ID number', 'Grade'],
          ['Participant 501', 'Cem Li', 'cem@uni.example', `9${short}`, ''],
          ['Participant 502', 'Dai Li', 'dai@uni.example', `9${short}`, '']);
        await trial.grade(2, 'lab2', {moodle});
        expect(totals()).to.deep.equal([[undefined, 3], [undefined, 4]]);
      });

      it('stops a class list, a roster and a list of points that make them equal', async () => {
        const stops = /^WrongUse: .*If a spreadsheet has dropped zeros or digits/;
        const both = [[short, 'Ann Roe'], [short, 'Ben Roe']];
        for (const titles of [['id', 'name', 'file', 'email'], ['file', 'name']]) {
          const roster = save('roster.csv', titles,
            ...both.map((cells, n) =>
              [...cells, `f${n}`, `roe${n}@uni.example`].slice(0, titles.length)));
          expect(await failureOf(trial.grade(1, 'lab1', {roster})), titles[0]).to.match(stops);
        }
        expect(await failureOf(adjustByList(['id', 'name', 'points'], [short, 'Ann Roe', '1'])))
          .to.match(stops);
        save('course/students.csv', ['id', 'name'], ...both);
        expect(await failureOf(report())).to.match(stops);
        save('course/students.csv', ['SIS User ID', 'Student', 'ID', 'Section'],
          ...both.map((cells, n) => [...cells, `410${n}`, 'A']));
        expect(await failureOf(report()), 'Canvas').to.match(stops);
        listClass(short, short);
        expect(await failureOf(report()), 'without names').to.match(stops);
      });
    });
  }
});
