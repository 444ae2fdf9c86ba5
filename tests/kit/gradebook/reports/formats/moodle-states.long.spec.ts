/** Moodle takes a correction in any zone, and no grade gets lost or uses up an attempt unasked. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {MoodleCourse, readColumn, readReal, useGradedLab1} from '../../moodle/real-moodle';
import {listCodes} from '../../trials/status-codes';
import {fullStatusLines} from '../../trials/status-text';
import {printedBy, tickOnEachLook} from '../../trials/trial-course';

const NOW = '2027-01-06';
const REOPENED = 'lab1-worksheet-3-reopened.csv';
const LEFT_OUT = 'a grade would use up a reopened attempt';

describe('the states of a row in Moodle\'s worksheet', () => {
  let trial: MoodleCourse;
  let clock: sinon.SinonFakeTimers;

  beforeEach(() => {
    clock = tickOnEachLook(NOW);
    trial = new MoodleCourse();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function adjust(login: string, points: string): Promise<string> {
    const request = {student: `${login}@uni.example`, part: '1', points, reason: 'oral check'};
    return printedBy(() => adjustPoints(trial.open(), request));
  }

  function report(text: string): Promise<string> {
    const moodle = trial.write('fresh.csv', text);
    return printedBy(() => reportCourse(trial.open(), {labs: '1', moodle}));
  }

  function confirm(name: string, points: number): Promise<string> {
    const status = trial.readStatus();
    expect(status).to.match(new RegExp(`${name} \\S+ ${points} points`));
    const [, code] = new RegExp(`course confirm (\\w+) for lab 1: ${name}`).exec(status) ?? [];
    return printedBy(() => confirmItems(trial.open(), [code!]));
  }

  it('gives a correction the offset of the teacher\'s zone', async () => {
    trial.edit({timeZone: 'America/New_York'});
    await trial.gradeReal(1, 'new-york.zip', 'new-york-worksheet-1.csv');
    await adjust('ada', '+2');
    await trial.reportReal(1, 'new-york-worksheet-2-graded.csv');
    expect(readColumn(trial.read('results/moodle-worksheet.csv'), 'Last modified (grade)'))
      .to.include({ada: '2027-01-05T12:58:00-05:00'});
  });

  describe('a reopened attempt', () => {
    const copyGradedLab1 = useGradedLab1(NOW);
    beforeEach(async () => {
      copyGradedLab1(trial, clock);
      await trial.reportReal(1, REOPENED);
    });

    it('is left out until staff confirm its points, and again after an undo', async () => {
      expect(trial.readUpload()).to.include({ada: '8'}).and.not.to.have.property('max');
      expect(trial.readStatus()).to.include(`${LEFT_OUT}. - Max Berger (max@uni.example): 8`);

      expect(await confirm('Max Berger', 8))
        .to.include('run: course report 1 --moodle fresh.csv').and.not.to.include('Upload ');
      expect(await trial.reportReal(1, REOPENED)).not.to.include(LEFT_OUT);
      expect(trial.readUpload()).to.include({max: '8'});

      await printedBy(() => undoInCourse(trial.open()));
      await trial.reportReal(1, REOPENED);
      expect(trial.readUpload()).not.to.have.property('max');
    });

    it('withholds no upload, and the advice counts it', async () => {
      const others = fullStatusLines(trial.open()).filter(line => !line.includes(LEFT_OUT));
      const codes = listCodes(others.join('\n'));
      expect(await printedBy(() => confirmItems(trial.open(), codes)))
        .to.match(/Upload \S*moodle-worksheet\.csv \(without 1 reopened row\)/);
      expect(trial.readStatus()).to.include(`${LEFT_OUT}. - Max Berger (max@uni.example): 8`);
      await confirm('Max Berger', 8);
      expect(await trial.reportReal(1, REOPENED)).to.match(/Upload \S*worksheet\.csv(?! \()/);
    });

    it('needs a new confirmation for other points, or for the next attempt', async () => {
      await confirm('Max Berger', 8);
      expect(await report(readReal(REOPENED).replace('6:49 PM",-', '7:30 PM",-')))
        .to.include('8 for Max Berger [');
      await adjust('max', '-1');
      expect(await trial.reportReal(1, REOPENED)).to.include('7 for Max Berger [');
      expect(trial.readUpload()).not.to.have.property('max');
    });

    it('needs no item if it has the points already', async () => {
      const graded = readReal(REOPENED).replace(/(Reopened.*?PM",,),/, '$18.00,');
      expect(await report(graded)).not.to.include(LEFT_OUT);
      expect(trial.readUpload()).not.to.have.property('max');
    });
  });

  it('writes only the confirmed row if Moodle has reopened the whole class', async () => {
    await trial.gradeReal(1, 'attempts.zip', 'attempts-worksheet-1.csv');
    await adjust('ada', '+1');
    expect(await trial.reportReal(1, 'attempts-worksheet-2.csv'))
      .to.include('(without 8 reopened rows)');
    expect(trial.readUpload()).to.deep.equal({});
    await confirm('Ada Lindqvist', 6.6);
    await trial.reportReal(1, 'attempts-worksheet-2.csv');
    expect(trial.readUpload()).to.deep.equal({ada: '6.6'});
  });

  it('gives a reopened student no 0 with that of a student who has no row', async () => {
    await trial.gradeReal(1, 'reopened.zip', 'reopened-worksheet.csv');
    const [, code] =
      /no row with [^-]*e-mail[^-]*- Sam .*?confirm (\w+)/.exec(trial.readStatus()) ?? [];
    await printedBy(() => confirmItems(trial.open(), [code!]));
    expect(trial.readStatus()).to.match(/no 0 yet[^-]*- Max Berger[^:]*earlier attempt[^:]*--at/)
      .and.not.to.include('has no row');

    trial.handIn('earlier/max@uni.example', 10);
    await trial.grade(1, 'earlier', {at: '2026-10-16 12:00'});
    expect(await trial.reportReal(1, 'reopened-worksheet.csv'))
      .to.include('8 for Max Berger [').and.not.to.include('no 0 yet');
  });

  it('asks for the release under marking workflow, until all grades are released', async () => {
    expect(await trial.gradeReal(1, 'workflow-small.zip', 'workflow-small-worksheet-1.csv'))
      .to.include('until you release them in Moodle');
    const graded = readReal('workflow-small-worksheet-2-graded.csv');
    await report(graded.replace(/"Not marked"/, 'Released'));
    expect(trial.readStatus()).to.match(/\[workflow][^(]*\(lab 1; withholds nothing\)/);
    expect(await report(graded.replaceAll('"Not marked"', 'Released'))).not.to.include('workflow');
    expect(trial.readStatus()).not.to.include('workflow');
  });
});
