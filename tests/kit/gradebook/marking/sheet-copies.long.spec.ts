/** The kit asks where a sheet could be a correction or a colleague's copy. */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import {fullStatus, fullStatusLines} from '../trials/status-text';
import {printedBy} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {
  gradeOfStudent, makeGradedTrial, readReviews, REASON, refusalOf, REVIEW, TrialSheet,
} from '../trials/trial-sheet';

describe('a sheet that lacks values which it has given', () => {
  let trial: TrialCourse;
  let sheet: TrialSheet;
  let blank: TrialSheet;
  const MARKS = {s100: 5, s101: 3, s104: 0};

  beforeEach(async () => {
    trial = await makeGradedTrial();
    sheet = await TrialSheet.write(trial);
    blank = sheet.copyTo('blank.csv');
    for (const [id, points] of Object.entries(MARKS)) sheet.set(id, {[REVIEW]: String(points)});
    await sheet.set('mistake', {comment: 'Count from 1.'}).give();
  });
  afterEach(() => trial.remove());

  it('asks, and records nothing, if two copies agree in a cell', async () => {
    const journal = trial.read('results/journal.jsonl');
    blank.set('s102', {[REVIEW]: '2'}).set('s104', {[REVIEW]: '0'});
    expect(await refusalOf(sheet.give(blank.text())))
      .to.match(/^.*"Count from 1.".*\(s100\): 5.*\(s101\): 3.*--copy.*--correction$/);
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    expect(await refusalOf(TrialSheet.write(trial))).to.include('run course mark on it first');

    await sheet.giveAs({copy: true});
    expect(await sheet.giveAs({copy: true})).to.include('Nothing is new');
    expect(await sheet.give()).to.include('Nothing is new');
    expect(readReviews(trial)).to.deep.equal({...MARKS, s102: 2});
  });

  it('asks even if only one row was emptied', async () => {
    expect(await refusalOf(sheet.set('mistake', {comment: ''}).give())).to.include('lacks 1 value');
    expect(await sheet.correct()).to.match(/Taken back.*Count from/);
    expect(gradeOfStudent(trial, 's100').comments).to.equal(undefined);
  });

  for (const [id, value, after] of [
    ['s101', '', {s104: 0}],
    ['s101', '4', {s101: 4, s104: 0}],
    ['s102', '5', {s101: 3, s102: 5, s104: 0}],
  ] as const) {
    it(`needs --correction if a row was emptied, and ${id} was set to "${value}"`, async () => {
      await blank.set('s103', {[REVIEW]: '1'}).give();
      sheet.set('s100', {[REVIEW]: ''}).set(id, {[REVIEW]: value});
      expect(await refusalOf(sheet.give())).to.include('--correction').and.not.include('s103');
      await sheet.giveAs({correction: true});
      expect(await sheet.giveAs({correction: true})).to.include('Nothing is new');
      expect(readReviews(trial)).to.deep.equal({...after, s103: 1});
    });
  }

  it('asks if it fits two copies from its path equally', async () => {
    fs.writeFileSync(sheet.file, blank.set('s102', {[REVIEW]: '2'}).text());
    await sheet.giveAs({copy: true});
    blank.set('s102', {[REVIEW]: ''});
    expect(await refusalOf(sheet.give(blank.text()))).to.include('lacks 1 value');
  });

  it('lists the values that stay after it was renamed, and can remove them', async () => {
    const renamed = sheet.copyTo('final.csv').set('s100', {[REVIEW]: ''});
    expect(await renamed.set('s102', {[REVIEW]: '1'}).give())
      .to.include('Code review for Ada Lovelace (s100): 5').and.include('--remove-missing')
      .and.include('If they are a colleague\'s, there is nothing to do');
    expect(readReviews(trial)).to.deep.equal({...MARKS, s102: 1});
    expect(await refusalOf(renamed.giveAs({removeMissing: true, copy: true})))
      .to.include('only one of');
    await renamed.giveAs({removeMissing: true});
    await sheet.give();
    expect(readReviews(trial)).to.deep.equal({s101: 3, s102: 1, s104: 0});
  });

  it('asks before it empties a value that it gave in place of the written one', async () => {
    const fresh = await TrialSheet.write(trial);
    await fresh.set('s100', {[REVIEW]: '2'}).give();
    expect(await refusalOf(fresh.set('s100', {[REVIEW]: ''}).give())).to.include('(s100): 2');
    await fresh.correct();
    expect(readReviews(trial)).to.deep.equal({s101: 3, s104: 0});
  });

  it('asks nothing about a new sheet, and lists what that takes back', async () => {
    const fresh = await TrialSheet.write(trial);
    for (const id of Object.keys(MARKS)) fresh.set(id, {[REVIEW]: ''});
    expect(await fresh.set('mistake', {comment: ''}).set('s102', {[REVIEW]: '1'}).give())
      .to.match(/Taken back.*Count from 1.*\(s100\): 5.*\(s101\): 3/);
    expect(readReviews(trial)).to.deep.equal({s102: 1});
  });

  it('opens a dispute if it brings back a value that was corrected', async () => {
    await sheet.set('s100', {[REVIEW]: '2'}).give();
    await blank.set('s100', {[REVIEW]: '5'}).set('s102', {[REVIEW]: '1'}).give();
    expect(fullStatus(trial.open())).to.match(/Two people.*is 5 by .* and not 2 by/);
  });

  it('lists a corrected value that stays, however the other file grows', async () => {
    await trial.confirmMissing();
    const other = sheet.copyTo('kim.csv');
    await sheet.set('s100', {[REVIEW]: '2'}).give();
    expect(await other.set('s102', {[REVIEW]: '1'}).give()).to.match(/: 1 cell.*you upload/);
    expect(await other.give()).to.include('Nothing is new');
    for (const id of Object.keys(MARKS)) other.set(id, {comment: 'Tidy.'});
    await other.set('s103', {[REVIEW]: '1'}).give();
    expect(readReviews(trial)).to.include({s100: 2});
    expect(fullStatus(trial.open())).to.match(/Two people.*is 2 by .* and not 5 by/);
    expect(await (await TrialSheet.write(trial)).keep().give()).to.include('Upload');
  });

  it('never counts a value that it has refused, however the file grows', async () => {
    const other = sheet.copyTo('kim.csv');
    await sheet.set('s100', {[REVIEW]: '2'}).give();
    expect(await other.give()).to.include('was given before').and.include('Nothing is new');
    expect(fullStatusLines(trial.open()).join()).not.to.include('Two people');
    for (const id of ['s100', 's101', 's102', 's103', 's104']) other.set(id, {comment: 'Tidy.'});
    await other.set('s102', {[REVIEW]: '1'}).give();
    expect(readReviews(trial)).to.deep.equal({...MARKS, s100: 2, s102: 1});
  });

  it('never counts a value that it has only repeated, once that is corrected', async () => {
    const other = sheet.copyTo('kim.csv');
    expect(await other.give()).to.include('Nothing is new');
    await sheet.set('s100', {[REVIEW]: '2'}).give();
    for (const id of ['s100', 's101', 's102', 's103', 's104']) other.set(id, {comment: 'Tidy.'});
    await other.give();
    expect(readReviews(trial)).to.deep.equal({...MARKS, s100: 2});
  });

  it('gives the values that it has only repeated, once their change is undone', async () => {
    const other = sheet.copyTo('kim.csv');
    const {number} = historyIn(trial.at('course/results/journal.jsonl')).at(-1)!;
    await other.give();
    await printedBy(() => undoInCourse(trial.open(), number));
    expect(readReviews(trial)).to.deep.equal({});
    await other.give();
    expect(readReviews(trial)).to.deep.equal(MARKS);
  });

  it('asks nothing if an adjustment was emptied, and refilled with its old reason', async () => {
    await sheet.set('s100', {adjustment: '1', [REASON]: 'Oral.'}).give();
    const fresh = await TrialSheet.write(trial);
    await fresh.set('s100', {adjustment: '', [REASON]: ''}).give();
    fresh.set('s100', {adjustment: '2', [REASON]: 'Oral.'}).set('s102', {[REVIEW]: '1'});
    expect(await fresh.give()).not.to.include('Taken back');
    expect(gradeOfStudent(trial, 's100').adjustments![0]).to.include({points: 2, reason: 'Oral.'});
  });

  it('lists an old value that course adjust has corrected', async () => {
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's100', part: 'review', points: '2', reason: 'Oral.'}));
    expect(await sheet.copyTo('kim.csv').set('s102', {[REVIEW]: '1'}).give())
      .to.match(/is 2 \("Oral."\) by .* and not 5 \("Oral."\) by/);
  });

  it('can be corrected once it was given under its new name', async () => {
    const renamed = sheet.copyTo('final.csv').set('s102', {[REVIEW]: '1'});
    expect(await renamed.give()).not.to.include('Two people');
    await renamed.set('s100', {[REVIEW]: ''}).correct();
    expect(readReviews(trial)).to.deep.equal({s101: 3, s102: 1, s104: 0});
  });

  it('remembers --copy for a file that mostly agrees with the earlier one', async () => {
    await sheet.set('s100', {[REVIEW]: ''}).set('s102', {[REVIEW]: '1'}).save()
      .giveAs({copy: true});
    expect(await sheet.give()).to.include('Nothing is new');
  });

  it('keeps the first copy\'s mark if the second one empties its own', async () => {
    await sheet.set('s100', {[REVIEW]: ''}).set('s102', {[REVIEW]: '1'}).save()
      .giveAs({copy: true});
    expect(await refusalOf(sheet.set('s102', {[REVIEW]: ''}).give())).to.include('(s102): 1');
    await sheet.giveAs({correction: true});
    expect(readReviews(trial)).to.deep.equal(MARKS);
  });

  it('obeys --copy if the file has an older value, and no empty cell', async () => {
    await sheet.set('s100', {[REVIEW]: '2'}).give();
    await sheet.set('s100', {[REVIEW]: '5'}).set('s102', {[REVIEW]: '1'}).save()
      .giveAs({copy: true});
    expect(await sheet.give()).to.include('Nothing is new');
    expect(readReviews(trial)).to.deep.equal({...MARKS, s100: 2, s102: 1});
  });

  it('asks before it replaces a comment, but not before it adds to one', async () => {
    await sheet.set('mistake', {comment: 'Count from 1. See Figure 2.'}).give();
    expect(await refusalOf(sheet.set('mistake', {comment: 'See the paper.'}).give()))
      .to.match(/Count from 1.*--copy/);
    expect(await sheet.correct()).to.match(/Replaced.*Count from 1/);
  });
});
