/** The parts of a written page agree with each other, and with the class's page. */
import {expect} from 'chai';
import {MISSING_FILE} from '../../../../harness/scenario/errors/fault-watch';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {textOf} from './html/made-pages';
import {foundLab, foundScenario} from '../grading/made-grades';
import {TrialCourse} from '../trials/trial-course';
import {ADJUSTMENT, COMMENT, onLine, TrialPage} from '../trials/trial-page';

describe('the words of the written pages', () => {
  let trial: TrialCourse;
  const read = (name: string): string => textOf(trial.read(`results/${name}.html`));

  before(async () => {
    trial = new TrialCourse({late: undefined});
    trial.handIn('lab1/s100', 0, {version: '\nconst a = 1;'});
    trial.handIn('lab1/s101', 6, {day: 14});
    await trial.gradeWithZeros(1, 'lab1');
    trial.write('lab2/anon_k1_7001_framing.ts', '// 0');
    const scenarios = [foundScenario({
      verdict: 'failed', cause: 'fault', rule: MISSING_FILE,
      reason: 'The file skeleton/bytes.ts is missing — framing.ts imports it.',
    })];
    trial.judge = ({digest}) =>
      ({labs: [foundLab(2, 0, {scenarios, checksum: checksumOf(digest)})]});
    await trial.grade(2, 'lab2');
    const page = new TrialPage(trial);
    page.add('Ada', onLine(2), 'Name this.');
    page.add('Ada', onLine(2), 'Then\n\tuse(it);');
    page.add('Ada', COMMENT, {value: 'Sorts', points: '-2'});
    page.set('Dan', ADJUSTMENT, {value: '1', reason: 'Oral check'});
    trial.reports = ['html'];
    await page.writeReports();
  });
  after(() => trial.remove());

  it('link once to a line with two comments, and keep the indent of pasted code', () => {
    expect(read('feedback/s100')).to.match(/2 comments in the code: log\.ts:2 (?!,)/);
    expect(trial.read('results/feedback/s100.html')).to.include('Then\n  use(it);');
  });

  it('have a row for a lab that stops at 0', () => {
    expect(read('feedback/s100')).to.include('Lab 1 cannot go below 0 +2');
  });

  it('do not deny the points that staff gave for missing work', () => {
    const {file} = new TrialPage(trial).open('Dan').student!;
    expect(read(`feedback/${file}`)).to.include('so 0 points from the tests: lab 1')
      .and.not.include('is graded yet');
  });

  it('do not call work "not late" that its page dates after the deadline', () => {
    expect(read('report/submissions/s101')).to.match(/Due 10 November.* 24 November/);
    expect(read('report/lab-1')).to.match(/Ben Moog.{0,30} 6 6 may be late/)
      .and.match(/Ada Lovelace.{0,30} 0 0 not late/);
  });

  it('call a missing file the same on an anonymous card and on the class page', () => {
    const title = 'The code needs a file that is missing';
    expect(read('report/lab-2')).to.include(title);
    expect(read('report/submissions/anon_k1')).to.include(title).and.not.include('does not load');
  });
});
