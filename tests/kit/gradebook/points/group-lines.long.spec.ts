/** A line of an exam or a hunt names a group whose members change. */
import {expect} from 'chai';
import sinon from 'sinon';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {CourseJournal} from '../../../../harness/gradebook/course-folder/course-journal';
import {EXTRAS, gradedExtras} from '../../../../harness/grade/model/extras';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {storeWithFormerRules} from '../trials/former-rules';
import {fullStatus} from '../trials/status-text';
import {
  emailOf, handedInOn, NAMES, printedBy, tickOnEachLook, TrialCourse,
} from '../trials/trial-course';

for (const {kind, file} of EXTRAS) {
  describe(`a group's line in ${file}`, () => {
    let trial: TrialCourse;
    beforeEach(() => {
      tickOnEachLook();
      trial = new TrialCourse({formats: [], [kind]: {points: 4}});
    });
    afterEach(() => {
      sinon.restore();
      trial.remove();
    });

    const status = (): string => fullStatus(trial.open());
    const list = (...lines: readonly string[]): string =>
      trial.write(`course/${file}`, ['submission,right,questions', ...lines].join('\n'));

    function points(grades = new CourseJournal(trial.open()).currentGrades()): string {
      return ['s100', 's101', 's102']
        .map(id => pointsByStudent(grades).find(({who}) => who.student?.id === id)!)
        .map(({grade}) => gradedExtras(grade).find(extra => extra.kind === kind)?.points)
        .join();
    }

    async function handIn(lab: number, name: string, ids = [name], day = 0): Promise<void> {
      trial.handIn(`${lab}-${name}/${name}`, 8, {version: `${lab} ${name}`});
      const lines = ['file,id', ...ids.map(id => `${name},${id}`)];
      const roster = trial.write('roster.csv', lines.join('\n'));
      await trial.grade(lab, `${lab}-${name}`, {roster, at: handedInOn(day)});
    }

    async function splitPair(day = 0): Promise<void> {
      await handIn(1, 'pair', ['s100', 's101']);
      await handIn(2, 's100', ['s100'], day);
    }

    for (const day of [0, 3]) {
      it(`stays with a member who hands in alone, ${day} days late`, async () => {
        list('pair,3,4');
        await splitPair(day);
        expect(points()).to.equal('3,3,0');
        expect(status()).not.to.match(/split|lines to correct/);
      });
    }

    it('follows a corrected roster', async () => {
      list('pair,3,4');
      await splitPair();
      await handIn(1, 'pair', ['s100', 's102']);
      expect(points()).to.equal('3,0,3');
      expect(status()).not.to.include('different members');
    });

    it('is listed while its name stands for different members', async () => {
      list('pair,3,4');
      await handIn(1, 'pair', ['s100', 's101']);
      await handIn(2, 'pair', ['s101', 's102']);
      expect(points()).to.equal('3,3,3');
      expect(status()).to.include('pair has had different members');
      list('pair / s100,3,4', 'pair / s101,3,4');
      expect(points()).to.equal('3,3,0');
      expect(status()).not.to.include('lines to correct');
    });

    it('loses to a member\'s own line, before and after she leaves', async () => {
      list('pair,3,4', 's100,1,4');
      await handIn(1, 'pair', ['s100', 's101']);
      expect(points()).to.equal('1,3,0');
      await handIn(2, 's100');
      expect(points()).to.equal('1,3,0');
      expect(status()).not.to.match(/lines to correct|column decided/);
    });

    it('is not a line with a member\'s id, e-mail or name', async () => {
      await handIn(1, 'pair', ['s100', 's101']);
      const words = {id: 's101', email: emailOf(1), name: NAMES[1], submission: 's101'};
      for (const [title, word] of Object.entries(words)) {
        trial.write(`course/${file}`, `${title},right,questions\n${word},3,4`);
        expect(points(), title).to.equal('0,3,0');
        expect(status()).not.to.match(/lines to correct|column decided/);
      }
    });

    it('is told from a member\'s by its column, and listed until it is confirmed', async () => {
      await handIn(1, 's101', ['s100', 's101']);
      list('s101,3,4');
      expect(points()).to.equal('3,3,0');
      expect(status()).to.match(/column decided.* s101: read as the submission/);
      trial.write(`course/${file}`, 'id,right,questions\ns101,3,4');
      expect(points()).to.equal('0,3,0');
      const [, code] = /column decided.* s101: read as the st.*confirm (\w+)/.exec(status())!;
      await printedBy(() => confirmItems(trial.open(), [code!]));
      expect(status()).not.to.include('column decided');
    });

    it('leaves a member\'s extension, hold, override and excuse to the whole group', async () => {
      list('s100,1,4', 's101,3,4');
      const override = {points: 7, why: 'appeal'};
      const s100 = {labs: {1: {extraDays: 2}}, held: 'ask', override, excused: [2]};
      trial.edit({students: {s100}});
      await handIn(1, 'pair', ['s100', 's101'], 2);
      await handIn(2, 'pair', ['s100', 's101']);
      const {grade} = pointsByStudent(new CourseJournal(trial.open()).currentGrades())
        .find(({who}) => who.student?.id === 's101')!;
      expect(grade).to.deep.include({late: [], held: 'ask', total: 7, excused: [2]});
    });

    it('is not missed by former partners who each have a result', async () => {
      await splitPair(3);
      for (const group of ['', 'pair / ']) {
        list(`${group}s100,1,4`, `${group}s101,3,4`);
        expect(points()).to.equal('1,3,0');
        expect(status()).not.to.match(/split|lines to correct/);
      }
    });

    it('leaves a partner her own result if the group was named after a student', async () => {
      list('s101,3,4', 's100,1,4');
      await handIn(1, 's101', ['s100', 's101']);
      await handIn(2, 's100');
      expect(points()).to.equal('1,3,0');
    });

    it('reads an older kit\'s list again, to tell a student from a group of her name', async () => {
      trial.write(`course/${file}`, 'id,right,questions\ns101,3,4');
      await handIn(1, 's101', ['s100', 's101']);
      storeWithFormerRules(trial, 1);
      const journal = trial.read('results/journal.jsonl');
      expect(journal).to.include(',"isPersonal":true');
      trial.write('course/results/journal.jsonl', journal.replaceAll(',"isPersonal":true', ''));
      expect(points(new CourseJournal(trial.open()).recordedGrades())).to.equal('0,3,0');
    });

    it('reaches both in the recorded policy of an older kit', async () => {
      list('pair,3,4');
      await splitPair();
      storeWithFormerRules(trial, 1);
      expect(points(new CourseJournal(trial.open()).recordedGrades())).to.equal('3,3,0');
    });
  });
}
