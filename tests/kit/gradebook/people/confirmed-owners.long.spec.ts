/** Confirming a match stores whose the upload is. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {courseHistory} from '../../../../harness/gradebook/commands/course/course-status';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {ADA, KIM, NAMESAKE, NamesakeCourse} from './namesake-course';
import {printedBy, tickOnEachLook} from '../trials/trial-course';

const JOURNAL = 'results/journal.jsonl';
const MATCHED = 'Matched by name alone';
const DISPUTED = 'Two clones have confirmed different students';

for (const [platform, folderOf] of Object.entries({
  'Moodle': (name: string, number: number) => `${name}_50${number}_assignsubmission_file`,
  'no platform': (name: string) => name,
})) {
  describe(`a confirmed match with ${platform}`, () => {
    let trial: NamesakeCourse;
    beforeEach(async () => {
      tickOnEachLook();
      trial = new NamesakeCourse();
      trial.listClass(KIM, ADA);
      trial.handIn(`lab1/${folderOf('Kim Lee', 1)}`, 8);
      trial.handIn(`lab1/${folderOf('Ada Roe', 2)}`, 6);
      await trial.grade(1, 'lab1');
    });
    afterEach(() => {
      sinon.restore();
      trial.remove();
    });

    const findCode = (): string =>
      /by name alone.*?course confirm (\w{6})/.exec(trial.readStatus())![1]!;
    const confirm = (): Promise<string> =>
      printedBy(() => confirmItems(trial.open(), [findCode()]));

    it('stays hers after a namesake, a new id and compact, until an undo', async () => {
      await confirm();
      expect(courseHistory(trial.open()).at(-1)).to.include(
        '"matched by a guess" in lab 1 for').and.include('Kim Lee (s1)');
      trial.listClass(NAMESAKE, KIM.replace('s1', 's9'), ADA);
      await trial.report();
      await printedBy(() => compactCourse(trial.open()));
      expect(trial.listTotals('s9', 's3')).to.deep.equal([8, 0]);
      expect(trial.readStatus()).not.to.include(MATCHED);
      await printedBy(() => undoInCourse(trial.open(), 2));
      expect(trial.readStatus()).to.include(MATCHED);
    });

    it('settles no other lab', async () => {
      await confirm();
      trial.handIn(`lab2/${folderOf('Kim Lee', 1)}`, 5);
      await trial.grade(2, 'lab2');
      await confirm();
      expect(currentGrades(trial.open()).acts.at(-1)).to.nested.include({'items.length': 1})
        .and.nested.include({'items[0].lab': 2});
    });

    it('is corrected by a roster', async () => {
      await confirm();
      trial.listClass(KIM, ADA, NAMESAKE);
      const roster = trial.write('roster.csv', `file,id\n${folderOf('Kim Lee', 1)},s3\n`);
      await trial.grade(1, 'lab1', {roster});
      expect(trial.listTotals('s1', 's3')).to.deep.equal([0, 8]);
    });

    it('is not made by a code in a reason', async () => {
      const request = {student: 's1', part: '1', points: '0', reason: `checked ${findCode()}`};
      await printedBy(() => adjustPoints(trial.open(), request));
      await trial.report();
      expect(trial.readStatus()).to.include(MATCHED);
      expect(trial.read(JOURNAL)).not.to.include('"type":"confirm"');
    });

    it('leaves the journal with a forgotten student, and stays for the others', async () => {
      await confirm();
      await printedBy(() => forgetInCourse(trial.open(), 's2'));
      expect(trial.read(JOURNAL)).not.to.match(/Ada|ada@/);
      trial.listClass(KIM, NAMESAKE);
      expect(trial.listTotals('s1')).to.deep.equal([8]);
    });

    it('waits in either order if another clone has confirmed a namesake', async () => {
      trial.write(`course/${JOURNAL}`, '');
      trial.listClass(ADA);
      await trial.grade(1, 'lab1');
      const common = trial.read(JOURNAL);
      trial.listClass(KIM, ADA);
      await confirm();
      const ours = trial.read(JOURNAL).slice(common.length);
      trial.write(`course/${JOURNAL}`, common);
      trial.listClass(NAMESAKE, ADA);
      await confirm();
      const theirs = trial.read(JOURNAL).slice(common.length);
      expect(trial.listTotals('s3')).to.deep.equal([8]);
      trial.listClass(KIM, ADA, NAMESAKE);
      for (const merged of [theirs + ours, ours + theirs]) {
        trial.write(`course/${JOURNAL}`, common + merged);
        expect(trial.listTotals('s1', 's2', 's3')).to.deep.equal([0, 6, 0]);
        expect(trial.readStatus()).to.include(DISPUTED);
      }
      await printedBy(() => undoInCourse(trial.open(), 3));
      expect(trial.listTotals('s1', 's2', 's3')).to.deep.equal([8, 6, 0]);
    });
  });
}
