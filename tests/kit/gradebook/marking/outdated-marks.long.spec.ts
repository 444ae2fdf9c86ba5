/** A mark remembers its submission, and is listed once other work counts. */
import {expect} from 'chai';
import sinon from 'sinon';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {
  CourseJournal, currentGrades,
} from '../../../../harness/gradebook/course-folder/course-journal';
import {newAct} from '../../../../harness/gradebook/journal/acts';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {findOutdatedMarks} from '../../../../harness/gradebook/marking/outdated-marks';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {expectClonesToMerge} from '../trials/course-clones';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {
  gradeOfStudent, makeGradedTrial, REASON, refusalOf, REVIEW, TrialSheet,
} from '../trials/trial-sheet';

describe('a mark', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  let minute: number;
  const journal = (): string => journalFile(trial.open().resultsFolder);
  const status = (): string => fullStatus(trial.open());
  const listed = (): readonly string[] => findOutdatedMarks(currentGrades(trial.open()))
    .map(({student, kind, column, points}) => {
      const name = kind === 'adjustment' && points === undefined ? 'reason' : kind;
      return `${student.person.student!.id} ${column === undefined ? name : `column:${column}`}`;
    });
  const labels = (id: string): readonly (string | undefined)[] =>
    gradeOfStudent(trial, id).comments!.map(({writtenOn}) => writtenOn);
  const adjust = (student: string, points?: string, part = '1'): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason: 'By hand.'}));
  const gradeAgain = (name: string, lab = 1): Promise<string> =>
    trial.grade(lab, `lab1/${name}`, {at: `2020-11-10 11:${minute++}`});
  const resubmit = (name: string, points = 10): Promise<string> => {
    trial.handIn(`lab1/${name}`, points, {version: String(minute)});
    return gradeAgain(name);
  };
  const newSheet = (): Promise<TrialSheet> => TrialSheet.write(trial);
  const undo = (): Promise<string> => printedBy(() => undoInCourse(trial.open()));

  beforeEach(async () => {
    minute = 10;
    clock = tickOnEachLook();
    trial = await makeGradedTrial();
    await trial.confirmMissing();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('still counts after a resubmission, and is listed until a new sheet confirms it', async () => {
    const old = (await newSheet()).set('s101', {adjustment: '3', [REASON]: 'A stray bracket.'});
    await old.give();
    expect(await resubmit('s101')).to.include('13 of 10').and.not.include('Upload');
    expect(trial.gradebook()['s101']).to.equal('13,,,13');
    await old.give();
    compactJournal(journal());
    expect(status()).to.match(/given on another submission \(withholds lab 1\).*Ben Moog \(s101\)/);

    await newSheet();
    const fresh = await newSheet();
    expect(fresh.row('s101')['to settle']).to.equal('adjustment was given on another submission');
    expect(await fresh.give()).to.include('Nothing is new');
    expect(await fresh.keep('s101').give()).to.include('Kept: ').and.include('Upload');
    expect(await fresh.give()).to.include('Nothing is new');
    await undo();
    expect(listed()).to.deep.equal(['s101 adjustment']);
  });

  it('keeps its reason as a confirmed comment when a new sheet removes its points', async () => {
    await (await newSheet()).set('s101', {adjustment: '3', [REASON]: 'A stray bracket.'}).give();
    await adjust('cleo', '+1');
    const old = (await newSheet()).copyTo('old.csv');
    await resubmit('s101');
    await resubmit('s102');
    const fresh = (await newSheet()).set('s101', {adjustment: ''}).set('s102', {adjustment: '0'});
    await fresh.give();
    expect(listed()).to.deep.equal([]);
    expect(labels('s101')).to.deep.equal([undefined]);
    expect(await fresh.give()).to.include('Nothing is new');

    await undo();
    await old.set('s101', {adjustment: ''}).give();
    expect(listed()).to.deep.equal(['s101 reason', 's102 adjustment']);
  });

  it('belongs to the submission of its sheet, also if there was none', async () => {
    const sheet = await newSheet();
    await resubmit('s101');
    await resubmit('s104');
    await sheet.set('s101', {[REASON]: 'Slow.'}).set('s104', {[REVIEW]: '0'}).give();
    expect(listed()).to.deep.equal(['s101 reason', 's104 column:review']);
    await (await TrialSheet.write(trial, {}, 2)).give();
    expect(listed()).to.have.length(2);

    const fresh = await newSheet();
    await resubmit('s101');
    await fresh.keep('s101').set('s104', {[REVIEW]: '4'}).give();
    expect(listed()).to.deep.equal(['s101 reason']);
  });

  it('is not listed after a regrade, or a submission that leaves its lab alone', async () => {
    await adjust('ben', '+1');
    await adjust('ben', '+1', '3');
    await adjust('cleo', '+2');
    trial.write('lab1/s101/replication.ts', '// 6 with lab 3\n');
    await gradeAgain('s101', 3);
    await trial.confirmMissing();
    expect(await gradeAgain('s101')).to.include('Upload');
    trial.corrections[1] = 1;
    expect(await trial.regrade()).to.include('Upload');
    compactJournal(journal());
    expect(listed()).to.deep.equal([]);
  });

  it('is listed if another lab\'s file has changed the results', async () => {
    await adjust('ben', '+1');
    trial.write('lab1/s101/framing.ts', '// 8\n');
    await gradeAgain('s101');
    expect(trial.gradebook()['s101']).to.equal('9,,,9');
    expect(listed()).to.deep.equal(['s101 adjustment']);
  });

  it('follows the submission that counts through undo and withdrawal', async () => {
    const withdraw = (): Promise<string> =>
      printedBy(() => withdrawHandIn(trial.open(), {student: 'ben', lab: '1'}));
    await adjust('ben', '0');
    await resubmit('s101');
    expect(await undo()).to.include('Upload');
    await resubmit('s101');
    expect(await withdraw()).to.include('Upload');
    expect(await withdraw()).to.include('before you upload');
    expect(labels('s101')).to.deep.equal(['a submission that does not count']);
  });

  it('is settled for one member of a group by course adjust, but not by a list', async () => {
    await resubmit('s103+s104', 2);
    const list = trial.write('points.csv', 'id,points,reason\ns103,1,Oral.\ns104,1,Oral.\n');
    await adjust(list);
    await resubmit('s103+s104', 5);
    await adjust(list);
    expect(await adjust('dan', '-1')).to.include('settles it');
    expect(listed()).to.deep.equal(['s104 adjustment']);
  });

  it('is listed if another clone has graded the resubmission', async () => {
    await expectClonesToMerge(trial, () => resubmit('s101'), () => adjust('ben', '+1'));
    expect(listed()).to.deep.equal(['s101 adjustment']);
  });

  it('can be confirmed although it is more than a sheet may give', async () => {
    await adjust('ben', '+6');
    await adjust('ben', '+7');
    await resubmit('s101');
    expect(await (await newSheet()).keep('s101').give()).to.include('Upload');
  });

  it('is shown with its submission and its lab on the pages', async () => {
    trial.edit({columns: {one: {points: 5, lab: 1}, two: {points: 5, lab: 2}, all: {points: 5}}});
    for (const column of ['one', 'two', 'all']) await adjust('ben', '4', column);
    await (await newSheet()).set('s101', {comment: 'log.ts:1 Off by one.\nUntidy.'}).give();
    await resubmit('s101');
    trial.reports = ['csv', 'html'];
    await adjust('ben', '0');
    const earlier = 'an earlier submission';
    expect(listed()).to.deep.equal(['s101 column:one', 's101 comment', 's101 comment']);
    expect(labels('s101')).to.deep.equal([earlier, earlier, undefined]);
    expect(trial.read('results/feedback/s101.html'))
      .to.include(`on ${earlier}`).and.include('one: 4 of 5. all: 4 of 5.');
    expect(trial.read('results/report/index.html')).to.include('given on another submission');
    expect(trial.read('results/grades.csv')).to.include(`Lab 1, on ${earlier}: Untidy.`);
    expect(summaryOf(gradeOfStudent(trial, 's101'), {showsTotal: true})).to.include(earlier);

    trial.reports = [];
    await (await newSheet()).keep('s101').give();
    expect(labels('s101')).to.deep.equal([earlier, undefined, undefined]);
  });

  it('replaces one from a machine whose clock was ahead', async () => {
    await adjust('ben', '2', 'review');
    clock.setSystemTime(clock.now - 3_600_000);
    await adjust('ben', '4', 'review');
    expect(trial.gradebook()['s101']).to.equal('6,,,10');
  });

  it('is refused in a list that splits it at a decimal comma', async () => {
    const list = trial.write('points.csv', 'id,points\ns100,3,5\n');
    expect(await refusalOf(adjust(list, undefined, 'review'))).to.include('If you mean 3.5');
  });

  describe('above the maximum', () => {
    const adjustInOldKit = (id: string, points: number): void => {
      const entries = [{who: {student: {id}, submission: id}, lab: 1, points, reason: 'Oral.'}];
      new CourseJournal(trial.open()).record({...newAct({type: 'adjust', entries}), schema: 5});
    };

    it('is the only kind of older mark that is listed, unless it was a bonus', async () => {
      for (const [id, points, result] of [
        ['s100', 1, 9], ['s101', 4.5, 10], ['s102', 2, 10], ['s103', 5, 10],
      ] as const) {
        adjustInOldKit(id, points);
        await resubmit(id, result);
      }
      trial.corrections[2] = 1;
      await trial.regrade();
      compactJournal(journal());
      await adjust(trial.write('points.csv', 'id,points,reason\ns101,1,Survey.\n'));
      expect(listed()).to.deep.equal(['s101 adjustment', 's103 adjustment']);
      expect(await (await newSheet()).keep('s101', 's103').give()).to.include('Upload');
    });

    it('is listed if a regrade has given the same points again', async () => {
      trial.corrections[1] = 3;
      await trial.regrade();
      adjustInOldKit('s100', 3);
      await adjust('cleo', '+3');
      Object.assign(trial.corrections, {1: 0, 2: 5});
      expect(await trial.regrade()).to.include('above its maximum').and.not.include('Upload');
      expect(listed()).to.deep.equal(['s100 adjustment', 's102 adjustment']);
    });

    it('is listed if a regrade came between writing its sheet and giving it back', async () => {
      trial.corrections[1] = 3;
      await trial.regrade();
      const sheet = await newSheet();
      Object.assign(trial.corrections, {1: 0, 2: 5});
      await trial.regrade();
      await sheet.set('s102', {adjustment: '3', [REASON]: 'Our test was wrong.'}).give();
      expect(listed()).to.deep.equal(['s102 adjustment']);
      const fresh = (await newSheet()).set('s100', {adjustment: '4', [REASON]: 'A bonus.'});
      expect(await fresh.keep('s102').give()).to.include('Upload');
    });
  });
});
