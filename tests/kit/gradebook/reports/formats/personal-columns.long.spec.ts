/** A mark in a column without a lab, such as a midterm, is one student's own. */
import {expect} from 'chai';
import sinon from 'sinon';
import {fullStatus} from '../../trials/status-text';
import {tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {COMMENT, expectSaved, makeEdit, REVIEW_MARK, TrialPage} from '../../trials/trial-page';
import {makeGradedTrial} from '../../trials/trial-sheet';

describe('a save on a pair\'s page', () => {
  let trial: TrialCourse;
  let page: TrialPage;
  const status = (): string => fullStatus(trial.open());

  beforeEach(async () => {
    tickOnEachLook();
    trial = await makeGradedTrial();
    page = new TrialPage(trial);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('keeps a mark in a column of no lab from the partner, also for the whole group', async () => {
    trial.handIn('pair/s103+s104', 7);
    await trial.grade(1, 'pair');
    for (const mark of ['3', '4']) {
      const edit = {...makeEdit(page.open('Dan'), REVIEW_MARK, mark), isForGroup: true};
      expect(expectSaved(page.send(edit)).notes).to.deep.equal([]);
      expect(['Dan', 'Eve'].map(name => page.read(name, REVIEW_MARK))).to.deep.equal([mark, '']);
    }
    trial.handIn('pair/s103+s104', 9);
    await trial.grade(1, 'pair', {at: '2020-11-10 11:30'});
    const {settling} = page.open('Dan').doubts[0]!.rows[0]!.choices[0]!;
    const kept = expectSaved(page.send({...settling, id: 'keep-the-mark', isForGroup: true}));
    expect(kept.notes).to.deep.equal([]);
  });

  it('leaves a later partner lacking no mark in a column of no lab', async () => {
    trial.handIn('pair/otters', 7);
    await trial.grade(1, 'pair', {roster: trial.write('1.csv', 'file,id\notters,s103')});
    expectSaved(page.set('Dan', REVIEW_MARK, '3'));
    expectSaved(page.set('Dan', COMMENT, 'Well done.'));
    const roster = trial.write('2.csv', 'file,id\notters,s103\notters,s104');
    await trial.grade(1, 'pair', {roster});
    expect(status()).to.match(/their group has.* Eve Stone \(s104\): comment "Well done." \[/);
  });
});
