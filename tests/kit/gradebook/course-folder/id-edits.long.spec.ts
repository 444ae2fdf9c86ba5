/** An instructor edits the ids in `students.csv`. Each student keeps their acts, or it stops. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {casesToTest} from '../../full-size';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const STUDENTS = [
  {name: 'Ann Roe', email: 'ann@uni.example', login: 'aroe'},
  {name: 'Ben Poe', email: 'ben@uni.example', login: 'bpoe'},
] as const;

type Column = keyof typeof STUDENTS[number];
type Ids = readonly [ann: string, ben: string];

const COLUMN_SETS: readonly (readonly Column[])[] =
  [['name'], ['email'], ['login'], ['name', 'email'], ['name', 'login']];

const EDITS: Readonly<Record<string, readonly [before: Ids, after: Ids]>> = {
  'a corrected id': [['s1', 's2'], ['s9', 's2']],
  'an id that became a date': [['3-12', 's2'], ['12-Mar', 's2']],
  'new ids for everybody': [['s1', 's2'], ['701', '702']],
  'an id that is filled in': [['', 's2'], ['s1', 's2']],
  'an id that is deleted': [['s1', 's2'], ['', 's2']],
  'swapped ids': [['s1', 's2'], ['s2', 's1']],
  'ids that slipped by a line': [['s1', 's2'], ['s2', 's3']],
};

const CASES = COLUMN_SETS.flatMap(columns =>
  Object.entries(EDITS).map(([edit, [before, after]]) => ({columns, edit, before, after})));
/** Every third case has each edit and each set of columns at least once. */
const SAMPLE = CASES.filter((_, index) => index % 3 === 0);

describe('an edit of the ids in the class list', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({gradebook: {}});
  });

  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function listClass(columns: readonly Column[], ids: Ids, formerIds?: Ids): void {
    const lines = STUDENTS.map((student, index) =>
      [ids[index], ...columns.map(column => student[column]), formerIds?.[index]].join());
    trial.write('course/students.csv', [['id', ...columns, 'former id'], ...lines].join('\n'));
  }

  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));

  /** Ann has 5 + 1 points with her extension, and Ben has 8. */
  async function gradeAndAct(column: Column): Promise<void> {
    const [ann, ben] = [STUDENTS[0][column], STUDENTS[1][column]];
    trial.handIn(`lab1/${ann}`, 5, {day: 2});
    trial.handIn(`lab1/${ben}`, 8);
    await trial.grade(1, 'lab1');
    await printedBy(() => extendDueDate(trial.open(), {student: ann, lab: '1', time: '2d'}));
    await printedBy(() =>
      adjustPoints(trial.open(), {student: ann, part: '1', points: '+1', reason: 'oral'}));
  }

  function totalsBy(column: Column): object {
    return Object.fromEntries(currentGrades(trial.open()).grades.map(({student = {}, total}) =>
      [column === 'login' ? student.logins?.[0] : student[column], total]));
  }

  for (const {columns, edit, before, after} of casesToTest({usual: SAMPLE, full: CASES})) {
    const column = columns.at(-1)!;
    it(`loses nothing by ${edit}, in a list with ${columns.join(' and ')}`, async () => {
      listClass(columns, before);
      await gradeAndAct(column);
      const journal = trial.read('results/journal.jsonl');

      listClass(columns, after);
      let said = await report().catch((error: Error) => `${error.name}: ${error.message}`);
      if (said.startsWith('WrongUse')) {
        expect(columns, said).to.have.length(1);
        expect(said).to.include(`write ${before[0]} into a column "former id"`);
        expect(trial.read('results/journal.jsonl')).to.equal(journal);
        listClass(columns, after, before);
        said = await report();
      }
      expect(totalsBy(column))
        .to.deep.equal({[STUDENTS[0][column]]: 6, [STUDENTS[1][column]]: 8});
      expect(said).to.include('Nobody\'s points moved');
    });
  }

  it('keeps a rule that the policy has under the former id', async () => {
    listClass(['login'], ['s1', 's2']);
    trial.handIn('lab1/aroe+bpoe', 5, {day: 2});
    trial.edit({students: {s1: {labs: {1: {extraDays: 2}}}, s2: {held: 'talk to Ben'}}});
    await trial.grade(1, 'lab1');
    listClass(['login'], ['s8', 's9']);
    expect(currentGrades(trial.open()).grades.map(({total, held}) => [total, held]))
      .to.deep.equal([[5, 'talk to Ben'], [5, 'talk to Ben']]);
  });

  it('keeps the quiz points that a member of a group has under the former id', async () => {
    listClass(['login'], ['s1', 's2']);
    trial.handIn('lab1/aroe+bpoe', 5);
    trial.write('course/quiz.csv', 'submission,right,questions\naroe+bpoe / s1,1,1\n');
    trial.edit({quiz: {points: 4, file: 'quiz.csv'}});
    await trial.grade(1, 'lab1');
    listClass(['login'], ['s8', 's9']);
    expect(totalsBy('login')).to.deep.equal({aroe: 9, bpoe: 5});
  });

  it('gives a namesake nothing, and lists the student whose points are left', async () => {
    trial.write('course/students.csv', 'id,name\ns1,Kim Lee\ns2,Ben Poe\n');
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's1', part: '1', points: '+1', reason: 'oral'}));
    trial.write('course/students.csv', 'id,name\ns2,Ben Poe\n');
    await report();
    trial.write('course/students.csv', 'id,name\ns2,Ben Poe\ns3,Kim Lee\n');
    await report();
    expect(totalsBy('name')).to.deep.equal({'Ben Poe': 0, 'Kim Lee': 0});
    expect(fullStatus(trial.open())).to.match(/Taken off .*: Kim Lee \(s1\)/);
  });
});
