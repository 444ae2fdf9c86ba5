/** A course still knows what it has given to gradebooks, also from an older kit's own files. */
import {expect} from 'chai';
import fs from 'node:fs';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {findAskedLabs, readGivenLines} from '../../../../harness/gradebook/journal/given';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {fullStatusLines} from '../../gradebook/trials/status-text';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

for (const name of ['6626916c', 'given-1', 'given-2']) {
  describe(`the course of ${name} that has advised lab 1`, () => {
    let trial: TrialCourse;

    beforeEach(async () => {
      trial = new TrialCourse();
      await unpack(fixture(name, 'gradebooks.tar.br'), trial.folder);
    });
    afterEach(() => trial.remove());

    it('leaves lab 1 out of the file for lab 2', async () => {
      for (const id of ['s1', 's2']) trial.handIn(`lab2/${id}`, 5);
      expect(await trial.grade(2, 'lab2')).to.include('(without the unchanged lab 1)');
    });

    it('knows the labs of its last report, if its journal has them', () => {
      expect(findAskedLabs(readGivenLines(trial.at('course/results/journal.jsonl')), []))
        .to.deep.equal(name === 'given-2' ? [1] : undefined);
    });

    it('takes back a 0 by its journal alone, once it has written reports', async () => {
      const journal = trial.read('results/journal.jsonl');
      fullStatusLines(trial.open());
      expect(trial.read('results/journal.jsonl')).to.equal(journal);
      await printedBy(() =>
        extendDueDate(trial.open(), {student: 's3', lab: '1', time: '2099-01-01'}));
      for (const file of ['memory.bin', '.answers.json']) {
        fs.rmSync(trial.at(`course/results/${file}`), {force: true});
      }
      await printedBy(() => reportCourse(trial.open()));
      expect(trial.read('results/canvas.csv')).to.match(/Max Orr.*,A,\r?$/m);
      expect(trial.read('results/moodle.csv')).to.match(/Max Orr,-,/);
    });
  });
}
