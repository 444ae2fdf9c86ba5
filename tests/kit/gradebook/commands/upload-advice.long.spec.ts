/** One list decides the last line, the status and the class page. `course confirm` shortens it. */
import {expect} from 'chai';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findOutranked} from '../../../../harness/gradebook/commands/items/course-notes';
import {courseHistory} from '../../../../harness/gradebook/commands/course/course-status';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {findGuessItems} from '../../../../harness/gradebook/commands/items/guess-items';
import {adviseInCourse} from '../../../../harness/gradebook/commands/upload-advice';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {describeItem} from '../../../../harness/gradebook/reports/items/wording';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {fullStatus} from '../trials/status-text';
import {handedInOn, printedBy, SAYING_YES, TrialCourse} from '../trials/trial-course';

const UPLOAD = /\. Upload \S*canvas\.csv/;
const ONE_DOUBT = /1 item can still change a grade \([a-z-]+\)\. Check course status before you/;

describe('the advice to upload', () => {
  const doubt = {kind: 'download', text: 'A doubt', about: [], labs: [1]} as const;

  it('counts only the items that can change a grade in that file', () => {
    const items = [doubt, {...doubt, labs: [2], isHarmless: true as const}];
    const advise = (labs: readonly number[]): string =>
      adviseInCourse(items, {shown: 'sheet.csv', labs}, 'results');
    expect(advise([2])).to.equal('Upload sheet.csv');
    expect(advise([1, 2])).to.match(ONE_DOUBT).and.match(/\(download\).* upload sheet\.csv$/);
  });

  it('counts them even if there is nothing to upload', () => {
    expect(adviseInCourse([doubt], undefined, 'results')).to.equal(
      '1 item can still change a grade (download). Check course status. See results/totals.csv');
  });

  it('names the first kinds, each once', () => {
    const kinds = ['draft', 'draft', 'no-zero', 'left', 'unmarked'] as const;
    expect(adviseInCourse(kinds.map(kind => ({...doubt, kind})), undefined, 'results'))
      .to.include('5 items can still change a grade (draft, no-zero, left and others).');
  });
});

describe('a doubt in a course', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}});
  });
  afterEach(() => trial.remove());

  const status = (): string => fullStatus(trial.open());
  const listCodes = (): readonly string[] =>
    [...new Set(status().match(/(?<=\[|course confirm )[0-9a-f]{6}\b/g))];
  const confirm = (codes: readonly string[]): Promise<string> =>
    printedBy(() => confirmItems(trial.open(), codes));

  function gradeLatePair(): Promise<string> {
    for (const name of ['lovelaceada_LATE_4100', 'moogben_LATE_4101']) {
      trial.write(`one/${name}_9001_log.ts`, '// 8\n');
    }
    trial.write('one/ashcleo_4102_9002_log.ts', '// 7\n');
    return trial.grade(1, 'one', SAYING_YES);
  }

  it('is in the last line, the status and the page, until it is confirmed', async () => {
    trial.reports = ['html'];
    expect(await gradeLatePair()).to.match(ONE_DOUBT);
    expect(status()).to.match(/marks these late.*Ada Lovelace \(s100\).*Ben Moog \(s101\)/);
    const codes = listCodes();
    expect(trial.read('results/report/index.html')).to.include(`course status ${codes[0]}`)
      .and.not.include('course confirm');
    const gradebook = trial.gradebook();

    expect(await confirm(codes)).to.match(UPLOAD);
    expect(status()).to.not.include('marks these late');
    expect(trial.read('results/report/index.html')).to.not.include('marks these late');
    expect(trial.gradebook()).to.deep.equal(gradebook);
    expect(courseHistory(trial.open()).at(-1)).to.include(`Confirmed ${codes[0]}`);

    expect(await printedBy(() => undoInCourse(trial.open()))).to.match(ONE_DOUBT);
  });

  it('returns when somebody else is late', async () => {
    await gradeLatePair();
    await confirm(listCodes());
    trial.write('one/roedan_LATE_4103_9003_log.ts', '// 6\n');
    expect(await trial.grade(1, 'one')).to.match(ONE_DOUBT);
  });

  it('stays if one of the codes is unknown', async () => {
    await gradeLatePair();
    const history = courseHistory(trial.open());
    expect(() => confirmItems(trial.open(), [...listCodes(), 'ffffff']))
      .to.throw(WrongUse, 'no open item has the code "ffffff"');
    expect(courseHistory(trial.open())).to.deep.equal(history);
  });

  it('is confirmed for all members of a group at once, even with its brackets', async () => {
    trial.handIn('one/s100+s101', 8);
    await trial.grade(1, 'one', {at: '2019-11-10 10:00'});
    const request = {student: 's100', part: '1', points: '0', reason: 'Well done.'};
    await printedBy(() => adjustPoints(trial.open(), request));
    expect(status()).to.include('over half a year');
    const codes = listCodes().map(code => `[${code}]`);
    expect(await confirm(codes)).to.match(UPLOAD);
    expect(status()).to.not.include('over half a year');
  });

  it('has no code, and does not name course confirm, in results without a course', async () => {
    trial.handIn('early/s100', 6);
    await trial.grade(1, 'early', {at: '2019-11-10 10:00'});
    trial.handIn('late/s100', 8);
    await trial.grade(1, 'late', {at: handedInOn(5)});
    const inCourse = currentGrades(trial.open());
    const runs = inCourse.journal!.runs.filter(({isClassList}) => !isClassList);
    const [text, plainText] = [inCourse, {...inCourse, journal: {...inCourse.journal!, runs}}]
      .map(grades => [...findGuessItems(grades), ...findOutranked(grades)])
      .map(items => items.map(describeItem).join('\n'));
    expect(text!.match(/\[[0-9a-f]{6}\]/g)).to.have.length(2);
    expect(plainText).to.include('over half a year').and.include('An earlier submission counts');
    expect(plainText).not.to.match(/course confirm|\[[0-9a-f]{6}\]/);
  });

  it('is raised by a partner who may be missing', async () => {
    trial.write('one/otters_4100_90001_log.ts', '// 8\n');
    expect(await trial.gradeWithZeros(1, 'one', {at: handedInOn(0)})).to.match(ONE_DOUBT);
    expect(listCodes()).to.have.length(1);
    expect(await confirm(listCodes())).to.match(UPLOAD);
  });

  it('is raised by a line of a list that matches nobody, but not by a list to come', async () => {
    trial.edit({quiz: {points: 10, file: 'exam.csv'}, gradebook: {columns: {total: 'Raft'}}});
    trial.handIn('one/s100', 8);
    expect(await trial.gradeWithZeros(1, 'one')).to.match(UPLOAD);
    trial.write('course/exam.csv', 'name,right,questions\nAda Lovelance,8,10\n');
    // The other item names the students who have no line.
    expect(await trial.grade(1, 'one')).to.include('2 items can still change a grade (exam-list)');
    expect(await confirm(listCodes())).to.match(UPLOAD);
  });
});
