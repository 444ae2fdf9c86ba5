/** A roster that is given again never brings back a time that staff have changed since. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {findOldTimeItems} from '../../../../harness/gradebook/commands/items/old-time-items';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {gradeOfStudent} from '../trials/trial-sheet';

const [PUNCTUAL, ONE_DAY, TWO_DAYS] = ['2020-11-10 06:00', '2020-11-11 06:00', '2020-11-12 06:00'];

describe('a roster\'s time that is given again', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse();
    trial.handIn('class/s100', 8);
    trial.handIn('class/s101', 6);
  });

  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  function give(time: string, {column = 'submitted_at', labs = '1', download = 'class'} = {}) {
    const lines = [`file,${column}`, `s100,${time}`, `s101,${PUNCTUAL}`, `s102,${ONE_DAY}`];
    return trial.grade(1, download, {labs, roster: trial.write('roster.csv', lines.join('\n'))});
  }

  const appeal = (at = PUNCTUAL) => trial.grade(1, 'class/s100', {at});
  const findPenalty = (lab = 1) =>
    gradeOfStudent(trial, 's100').late.find(late => late.lab === lab)?.points ?? 0;
  const listItems = () => findOldTimeItems(currentGrades(trial.open()));

  for (const column of ['submitted_at', 'submitted_at_1']) {
    it(`keeps an appeal against ${column}, until --at forces the old time`, async () => {
      await give(TWO_DAYS, {column});
      await appeal();
      trial.handIn('class/s102', 9);
      expect(await give(TWO_DAYS, {column})).to.match(/were skipped.*s100 \(lab 1, 10 Nov/);
      await printedBy(() => compactCourse(trial.open()));
      expect(trial.gradebook()).to.include({s100: '8,,,8', s102: '8,,,8'});
      await appeal(TWO_DAYS);
      expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
    });
  }

  it('keeps an appeal by a second roster, takes a new time, and can be confirmed', async () => {
    for (const time of [TWO_DAYS, PUNCTUAL, TWO_DAYS]) await give(time);
    expect(findPenalty()).to.equal(0);
    await printedBy(() => confirmItems(trial.open(), [listItems()[0]!.codedItems![0]!.code]));
    await give(TWO_DAYS);
    expect(listItems()).to.deep.equal([]);
    await give(ONE_DAY);
    expect(findPenalty()).to.equal(1);
  });

  it('is no new time without its seconds, but is one if it has moved by a second', async () => {
    await give(`${TWO_DAYS}:23`);
    await appeal();
    await give('12.11.2020 06:00');
    expect([findPenalty(), listItems().length]).to.deep.equal([0, 1]);
    await give(`${TWO_DAYS}:24`);
    expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
  });

  describe('for a submission that is not named by the id', () => {
    beforeEach(() => trial.handIn('named/work', 8));

    const giveNamed = (time: string) => trial.grade(1, 'named',
      {roster: trial.write('roster.csv', `file,id,submitted_at\nwork,s100,${time}`)});

    it('is forced by --at, until a roster has a new time', async () => {
      for (const time of [TWO_DAYS, PUNCTUAL, TWO_DAYS]) await giveNamed(time);
      await appeal(TWO_DAYS);
      expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
      await giveNamed(ONE_DAY);
      expect(findPenalty()).to.equal(1);
      await appeal(TWO_DAYS);
      expect(findPenalty()).to.equal(2);
    });

    it('lets an appeal be corrected, also after a regrade and compact', async () => {
      await giveNamed(TWO_DAYS);
      await appeal();
      await giveNamed(TWO_DAYS);
      await appeal(ONE_DAY);
      expect(findPenalty()).to.equal(1);
      await giveNamed('2020-11-13 06:00');
      trial.corrections[1] = 1;
      await trial.regrade();
      await printedBy(() => compactCourse(trial.open()));
      expect(findPenalty()).to.equal(3);
    });

    it('lets an appeal in another roster be corrected', async () => {
      await giveNamed(TWO_DAYS);
      await give(PUNCTUAL);
      await giveNamed(TWO_DAYS);
      await give(ONE_DAY);
      expect(findPenalty()).to.equal(1);
    });

    it('keeps and forces a time, if a platform has dated the attempt', async () => {
      const name = '41-7 - Ada Lovelace - Nov 13, 2020 600 AM';
      trial.handIn(`dated/${name}`, 8);
      const roster = trial.write('dated.csv', `file,id,submitted_at\n"${name}",s100,${ONE_DAY}`);
      await trial.grade(1, 'dated', {roster});
      expect([findPenalty(), trial.read('results/journal.jsonl').includes('attemptAt')])
        .to.deep.equal([1, true]);
      await appeal(TWO_DAYS);
      await trial.grade(1, 'dated', {roster});
      expect([findPenalty(), listItems().length]).to.deep.equal([2, 1]);
      await appeal(ONE_DAY);
      expect([findPenalty(), listItems()]).to.deep.equal([1, []]);
    });

    it('keeps an appeal against a roster whose time never counted', async () => {
      await appeal(ONE_DAY);
      await giveNamed(TWO_DAYS);
      await appeal();
      await giveNamed(TWO_DAYS);
      expect([findPenalty(), listItems().length]).to.deep.equal([0, 1]);
    });

    it('does not make work late that came by mail before', async () => {
      await appeal();
      await giveNamed(TWO_DAYS);
      expect(findPenalty()).to.equal(0);
    });
  });

  it('replaces a stopgap --at for the whole class', async () => {
    await trial.grade(1, 'class', {at: PUNCTUAL});
    await give(TWO_DAYS);
    expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
  });

  it('keeps the appeal of one lab, if the roster dates two', async () => {
    await give(PUNCTUAL, {labs: '1-2'});
    await appeal(TWO_DAYS);
    await give(PUNCTUAL, {labs: '1-2'});
    expect([findPenalty(1), findPenalty(2)]).to.deep.equal([2, 0]);
  });

  it('keeps an appeal against a column that comes with the next lab', async () => {
    const column = 'submitted_at_1';
    await give(TWO_DAYS, {column});
    await appeal();
    trial.handIn('next/s100', 8);
    trial.write('next/s100/framing.ts', '// 8 with lab 2\n');
    await give(TWO_DAYS, {column, labs: '2', download: 'next'});
    expect(findPenalty()).to.equal(0);
    await appeal(ONE_DAY);
    expect([findPenalty(), listItems()]).to.deep.equal([1, []]);
  });

  it('is no new time in another zone', async () => {
    await give(TWO_DAYS);
    await appeal();
    trial.edit({timeZone: 'Europe/London'});
    await give(TWO_DAYS);
    expect([findPenalty(), listItems().length]).to.deep.equal([0, 1]);
  });

  it('counts if its earlier grading was undone', async () => {
    await give(PUNCTUAL);
    await give(TWO_DAYS);
    await printedBy(() => undoInCourse(trial.open()));
    await give(TWO_DAYS);
    expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
  });

  it('stays skipped and listed after a regrade', async () => {
    await give(TWO_DAYS);
    await appeal();
    await give(TWO_DAYS);
    trial.corrections[1] = 1;
    await trial.regrade();
    expect([trial.gradebook()['s100'], listItems().length]).to.deep.equal(['7,,,7', 1]);
  });

  it('is skipped if a clone got it before it had the appeal', async () => {
    await give(TWO_DAYS);
    const [home, clone] = [trial.folder, trial.at('clone')];
    fs.cpSync(home, clone, {recursive: true});
    await appeal();
    trial.folder = clone;
    await give(TWO_DAYS);
    await printedBy(() => mergeIntoCourse(trial.open(), [home]));
    expect([findPenalty(), listItems().length]).to.deep.equal([0, 1]);
  });

  it('still counts if an older kit has stored it', async () => {
    await give(TWO_DAYS);
    await appeal();
    await give(TWO_DAYS);
    const journal = trial.read('results/journal.jsonl').replaceAll(/,"timeFrom":"\w+"/g, '');
    fs.writeFileSync(path.join(trial.folder, 'results/journal.jsonl'), journal);
    expect([findPenalty(), listItems()]).to.deep.equal([2, []]);
    await appeal();
    await give(TWO_DAYS);
    expect(findPenalty()).to.equal(0);
  });
});
