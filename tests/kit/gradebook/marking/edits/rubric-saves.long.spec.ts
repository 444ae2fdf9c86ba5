/** A comment with points is an item of the rubric, which all students of a lab share. */
import {expect} from 'chai';
import sinon from 'sinon';
import {tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {COMMENT, expectSaved, makeEdit, onLine, TrialPage} from '../../trials/trial-page';
import {makeGradedTrial} from '../../trials/trial-sheet';
import {expectConflict, savedMarks, VAGUE} from './saved-marks';

describe('a save on a page', () => {
  let trial: TrialCourse;
  let page: TrialPage;
  const {status, comments, unmarked, markApart} = savedMarks(() => trial, () => page);
  const points = (): readonly unknown[] => ['Ada', 'Ben'].map(name => page.open(name).points);

  beforeEach(async () => {
    tickOnEachLook();
    trial = await makeGradedTrial();
    page = new TrialPage(trial);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('makes a comment with points an item, which counts once and changes for all', () => {
    const [ada, ben] = points() as [number, number];
    page.add('Ada', onLine(1), VAGUE.value);
    expectSaved(page.set('Ada', onLine(1), VAGUE));
    expectSaved(page.add('Ada', onLine(2), VAGUE));
    expectSaved(page.tick('Ben', VAGUE.value));
    expect(comments('s100')).to.deep.equal(['1|Vague name', '2|Vague name']);
    expect(page.describe().rubric.map(({studentCount}) => studentCount)).to.deep.equal([2]);
    expect(points()).to.deep.equal([ada - 1, ben - 1]);
    expect(unmarked()).to.deep.equal(['Cleo']);

    const stale = page.makeTick('Cleo', VAGUE.value);
    expectSaved(page.editItem(VAGUE.value, {value: 'Unclear', points: '−0,5'}));
    expect(page.send(stale).outcome).to.equal('refused');
    expectSaved(page.tick('Ada', 'Unclear'));
    expect(points()).to.deep.equal([ada, ben - 0.5]);
    markApart(...['-2', '-3'].map(typed => () =>
      page.editItem('Unclear', {value: 'Unclear', points: typed})));
    expectSaved(page.settle('rubric', 'Keep this', '-2'));
    expect(points()).to.deep.equal([ada, ben - 2]);
    expectSaved(page.editItem('Unclear', {value: ''}));
    expect(points()).to.deep.equal([ada, ben]);
  });

  it('asks again if an item has more students than its button said', () => {
    page.add('Ada', COMMENT, VAGUE);
    const removal = makeEdit(page.open('rubric'), page.findItem(VAGUE.value).address, '');
    page.tick('Ben', VAGUE.value);
    const {text, theirs} = expectConflict(page.send(removal), 'colleague', VAGUE.value);
    expect(text).to.include('2 students');
    expectSaved(page.send({...removal, seen: theirs.seen}));
  });

  it('settles a bonus item that now takes the lab above its maximum', () => {
    trial.edit({labs: {1: {points: 20}}});
    page.add('Ada', COMMENT, {value: 'Oral', points: '3'});
    trial.edit({labs: {1: {points: 10}}});
    expect(status()).to.include('above its maximum');
    expect(expectSaved(page.settle('Ada', 'Keep')).marks).to.deep.include({points: 11, doubts: []});
    expect(status()).not.to.include('above its maximum');
  });

  it('counts a bonus item once that two clones have each made and given', () => {
    const give = (): unknown => page.add('Cleo', COMMENT, {value: 'Oral', points: '1'});
    markApart(give, give);
    expect(page.open('Cleo')).to.deep.include({points: 11, doubts: []});
    expect(status()).not.to.include('entered twice');
  });
});
