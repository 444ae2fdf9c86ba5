/** A command depends neither on the order of a merge, nor on files that git ignores. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {clearReports} from '../../../../harness/gradebook/reports/reports';
import {fullStatus} from '../trials/status-text';
import {emailOf, NAMES, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

type Work = () => Promise<unknown>;

const JOURNAL = 'results/journal.jsonl';
const EDITED = 'was edited after the newest change';

describe('a course in two clones', () => {
  let trial: TrialCourse;

  const report = (labs?: string): Promise<string> =>
    printedBy(() => reportCourse(trial.open(), {labs}));
  const adjust = (): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(), {student: emailOf(0), part: '1', points: '-1', reason: 'style'}));
  const undo = (number?: number): Promise<string> =>
    printedBy(() => undoInCourse(trial.open(), number)).catch(String);
  const edit = (): void => trial.edit({late: {penaltyPerDay: 0.25}});
  const editAndReport = (): Promise<string> => {
    edit();
    return report();
  };

  /** Ben's work is missing, which leaves an item to confirm. */
  function grade(lab: number): Promise<string> {
    const folder = `lab${lab}/${NAMES[0]}_${lab}00_assignsubmission_file`;
    trial.handIn(folder, 8, {version: `lab ${lab}`});
    return trial.grade(lab, `lab${lab}`);
  }

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    const lines = [0, 1].map(student => `${NAMES[student]},${emailOf(student)}`);
    trial.write('course/students.csv', ['name,email', ...lines].join('\n'));
    await grade(1);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** Does two pieces of work apart. Returns what `last` prints after a merge in each order. */
  async function mergeBothWays(
    earlier: Work, later: Work, last: () => Promise<string>,
  ): Promise<readonly string[]> {
    const shared = trial.read(JOURNAL);
    const settings = trial.read('course.json');
    const added: string[] = [];
    let merged = settings;
    for (const work of [earlier, later]) {
      trial.write(`course/${JOURNAL}`, shared);
      trial.write('course/course.json', settings);
      await work();
      added.push(trial.read(JOURNAL).slice(shared.length));
      if (trial.read('course.json') !== settings) merged = trial.read('course.json');
    }
    trial.write('course/course.json', merged);
    const printed: string[] = [];
    for (const order of [added, added.toReversed()]) {
      trial.write(`course/${JOURNAL}`, shared + order.join(''));
      printed.push(await last());
    }
    return printed;
  }

  it('counts a list once that both have given, until both changes are undone', async () => {
    const student = trial.write('list.csv', `email,points,reason\n${emailOf(0)},-1,no demo`);
    const giveList = (): Promise<string> =>
      printedBy(() => adjustPoints(trial.open(), {student, part: '1'}));
    const countAdjustments = (): number =>
      currentGrades(trial.open()).grades.flatMap(({adjustments = []}) => adjustments).length;
    const counts = await mergeBothWays(giveList, giveList, async () => {
      const merged = countAdjustments();
      await undo();
      const undone = countAdjustments();
      await undo();
      return [merged, undone, countAdjustments()].join();
    });
    expect(counts).to.deep.equal(['1,1,0', '1,1,0']);
  });

  it('undoes a change that came after a colleague\'s edit', async () => {
    for (const printed of await mergeBothWays(editAndReport, adjust, undo)) {
      expect(printed).to.include('Undid change');
    }
  });

  it('asks for the number of a change that came before a colleague\'s edit', async () => {
    for (const printed of await mergeBothWays(adjust, editAndReport, undo)) {
      expect(printed).to.include(EDITED);
    }
  });

  it('undoes a change whose own command has recorded an edit', async () => {
    edit();
    await adjust();
    expect(await undo()).to.include('Undid change');
    trial.edit({late: {penaltyPerDay: 0.5}});
    await grade(2);
    expect(await undo()).to.include('Undid change');
  });

  it('still tells an earlier edit from a later one after compact', async () => {
    edit();
    await adjust();
    await printedBy(() => compactCourse(trial.open()));
    trial.edit({late: {penaltyPerDay: 0.5}});
    expect(await undo()).to.include(EDITED);
    edit();
    expect(await undo()).to.include('Undid change');
  });

  it('undoes the later of two gradings of the same files', async () => {
    for (const printed of await mergeBothWays(() => grade(2), () => grade(2), undo)) {
      expect(printed).to.include('Undid change');
    }
  });

  it('writes the zip of the lab that was graded last', async () => {
    const reportZip = (): Promise<string> => report().then(readZip);
    for (const names of await mergeBothWays(() => grade(2), () => grade(3), reportZip)) {
      expect(names).to.include('_300_');
    }
  });

  it('confirms with the zip of a grading that came after a colleague\'s report', async () => {
    await grade(2);
    const confirmZip = (): Promise<string> => confirm().then(readZip);
    for (const names of await mergeBothWays(() => report('1'), () => grade(3), confirmZip)) {
      expect(names).to.include('_300_');
    }
  });

  describe('after a report of an earlier lab', () => {
    beforeEach(async () => {
      await grade(2);
      await report('1');
    });

    function confirmInFreshClone(): Promise<string> {
      clearReports(trial.at('course/results'));
      fs.rmSync(trial.at('course/results/.answers.json'));
      return confirm();
    }

    it('confirms with that lab\'s zip', async () => {
      await confirmInFreshClone();
      expect(readZip()).to.include('_100_');
    });

    it('confirms with the newest lab\'s zip once another command has written that', async () => {
      await adjust();
      await confirmInFreshClone();
      expect(readZip()).to.include('_200_');
    });
  });

  function confirm(): Promise<string> {
    const [code] = /(?<=course confirm )[0-9a-f]{6}/.exec(fullStatus(trial.open()))!;
    return printedBy(() => confirmItems(trial.open(), [code]));
  }

  function readZip(): string {
    return Object.keys(unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')))).join();
  }
});
