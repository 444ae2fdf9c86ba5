/** A regrade names each comment on a mistake that loses readers. */
import {expect} from 'chai';
import type {TrialCourse} from '../../trials/trial-course';
import {TrialSheet, gradeOfStudent, makeGradedTrial} from '../../trials/trial-sheet';

const COMMENT = 'The comment on 1/only-a-conflict-cuts ("Count from 1.")';

describe('a regrade, after a comment on a mistake', () => {
  let trial: TrialCourse;
  beforeEach(async () => {
    trial = await makeGradedTrial();
    const sheet = await TrialSheet.write(trial);
    await sheet.set('mistake', {comment: 'Count from 1.'}).give();
  });
  afterEach(() => trial.remove());

  it('names the students who lose it, and so does its dry run', async () => {
    // Ada now passes every test, and Ben still has the mistake.
    trial.corrections[1] = -2;
    expect(await trial.regrade({dryRun: true}))
      .to.include(`${COMMENT} would no longer reach 1 student:`);
    expect(gradeOfStudent(trial, 's100').comments).to.have.length(1);
    expect(await trial.regrade()).to.include(`${COMMENT} no longer reaches 1 student:`)
      .and.match(/Ada Lovelace.*, now with no mistake in lab 1/);
  });

  it('does not mention it if everybody keeps it', async () => {
    trial.corrections[1] = 1;
    expect(await trial.regrade()).to.include('Graded again').and.not.include(COMMENT);
  });
});
