/** Moodle's worksheet says who has handed in nothing, and staff decide who gets a 0. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import sinon from 'sinon';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {dueOn, printedBy, SAYING_YES, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {absentClass, lastLine, upTo} from './absent-class';

const SUBMITTED = 'Submitted for grading -  - ';
const NOTHING = 'No submission - Assignment is overdue by: 9 days -  - ';
const REOPENED = 'Reopened - 9 days late -  - ';

describe('missing work', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  const {listClass, grade, readCell, listZeros, findItems, extend} = absentClass(() => trial);

  beforeEach(() => {
    clock = tickOnEachLook(dueOn(5));
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    listClass(12);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  describe('in Moodle\'s worksheet', () => {
    beforeEach(() => listClass(4));

    /** A student whose status is undefined has no row. */
    function writeWorksheet(statuses: readonly (string | undefined)[]): string {
      const lines = statuses.flatMap((status, n) => {
        if (status === undefined) return [];
        const day = status === REOPENED ? 'Saturday, 14' : 'Tuesday, 10';
        const time = status.startsWith('No ') ? '-' : `${day} November 2020, 11:00 AM`;
        const who = `First${n} Last${n},u${n}@school.example`;
        return `Participant 7${n},${who},"${status}",,10,"${time}"`;
      });
      const header =
        'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)';
      return trial.write('worksheet.csv', [header, ...lines].join('\n'));
    }

    function report(statuses: readonly (string | undefined)[]): Promise<string> {
      const moodle = writeWorksheet(statuses);
      return printedBy(() => reportCourse(trial.open(), {labs: '1', moodle}));
    }

    it('asks about "No submission" alone, and gives each other state an item', async () => {
      listClass(7);
      const moodle = writeWorksheet(
        [SUBMITTED, NOTHING, REOPENED, 'Keine Abgabe', SUBMITTED, undefined, SUBMITTED]);
      await grade([0, 6], {moodle, ...SAYING_YES});
      const rows = parse<Record<string, string>>(
        trial.read('results/moodle-worksheet.csv'), {columns: true, bom: true});
      expect(rows.map(row => `${row['Identifier']}: ${row['Grade']}`))
        .to.deep.equal(['Participant 70: 8', 'Participant 71: 0', 'Participant 76: 8']);
      const items = findItems();
      expect(items.map(({about}) => about.length)).to.deep.equal([1, 1, 1, 1]);
      expect(items.map(({text}) => text).join()).to.match(/"Reopened", [^:]*reopened[^:]*: First2 /)
        .and.to.include('"Keine Abgabe" for: First3')
        .and.to.include('"Submitted for grading" for: First4')
        .and.to.match(/no row [^:]*: First5/);
      expect(findItems('newer submission')).to.deep.equal([]);
    });

    it('advises a fresh worksheet once a confirmation has given a 0', async () => {
      const statuses = [SUBMITTED, NOTHING, NOTHING, REOPENED];
      await grade([0], {moodle: writeWorksheet(statuses)});
      expect(lastLine(await trial.confirmMissing()))
        .to.include('Nobody else\'s points moved. ').and.to.include('download a fresh worksheet');
      expect(fs.existsSync(trial.at('course/results/moodle-worksheet.csv'))).to.equal(false);
      expect(lastLine(await report(statuses))).to.match(/Upload \S+ \(without 1 reopened row\)/);
      await printedBy(() => confirmItems(trial.open(), [findItems('0 for First3')[0]!.code!]));
      expect(lastLine(await report(statuses))).to.include('Upload ').and.not.include('reopened');
    });

    it('keeps graded work and zeros, whatever a later worksheet says', async () => {
      await grade([0, 1], {moodle: writeWorksheet([SUBMITTED, SUBMITTED, NOTHING, NOTHING])});
      await trial.confirmMissing();
      await report([REOPENED, undefined, undefined, REOPENED]);
      expect(upTo(4).map(readCell)).to.deep.equal([8, 8, 0, 0]);
      expect(findItems('newer submission')).to.deep.equal([]);
      expect(findItems('has reopened').map(({text}) => text))
        .to.deep.equal(['These have 0 in lab 1, but Moodle has reopened their attempt: u3']);
      expect(findItems('has reopened')[0]!.kind, 'she has her 0').to.equal('not-graded');
    });

    it('gives no 0 for "overdue", which knows nothing of an extension in the kit', async () => {
      const statuses = [SUBMITTED, SUBMITTED, SUBMITTED, NOTHING];
      await extend(3);
      await grade(upTo(3), {moodle: writeWorksheet(statuses)});
      clock.setSystemTime(Date.parse(dueOn(9)));
      expect(lastLine(await report(statuses))).to.not.include('Upload ');
      await grade(upTo(3), {moodle: writeWorksheet(statuses)});
      expect(readCell(3)).to.equal(undefined);
      expect(findItems()[0]!.text).to.include('no sign of any work by: First3');
    });

    it('takes no folder called Moodle for a fetch', async () => {
      trial.handIn('Moodle/u0', 8);
      await trial.grade(1, 'Moodle', {moodle: writeWorksheet([SUBMITTED, NOTHING])});
      expect(readCell(1)).to.equal(undefined);
    });

    it('gives no 0 to a student whose extension it cannot read', async () => {
      const extended = 'No submission - Extension granted until: 20 Brumaire, 11:00 -  - ';
      const moodle = writeWorksheet([SUBMITTED, SUBMITTED, NOTHING, extended]);
      await grade([0, 1], {moodle, ...SAYING_YES});
      expect(listZeros()).to.deep.equal(['u2']);
      expect(findItems()[0]!.text).to.match(/cannot read[^:]*: First3/);
    });

    it('tells of a reopened attempt unless the confirmed item has named it', async () => {
      await grade([0], {moodle: writeWorksheet([SUBMITTED, REOPENED, NOTHING])});
      await trial.confirmMissing();
      await report([SUBMITTED, REOPENED, NOTHING, REOPENED]);
      expect(findItems('has reopened').map(({text}) => text))
        .to.deep.equal(['These have 0 in lab 1, but Moodle has reopened their attempt: u3']);
    });

    it('gives no 0 to the declared partner of a student whose attempt is reopened', async () => {
      trial.write('course/pairs.csv', 'id,team\nu1,a\nu2,a\n');
      trial.edit({teams: {'1-3': 'pairs.csv'}});
      listClass(5);
      const moodle = writeWorksheet([SUBMITTED, REOPENED, NOTHING, NOTHING, SUBMITTED]);
      await grade([0, 4], {moodle, ...SAYING_YES});
      expect(listZeros()).to.deep.equal(['u3']);
    });
  });
});
