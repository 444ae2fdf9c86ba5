/** A roster that would bring back an earlier owner or excuse stops the grading. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

describe('a roster\'s owner or excuse that is given again', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse();
    trial.handIn('class/work', 8);
    trial.handIn('class/s104', 6);
  });

  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  function give(line: string, more = {}) {
    const roster = trial.write('roster.csv', `file,id,excused\n${line}\ns104,s104,\n`);
    return trial.grade(1, 'class', {roster, anyway: false, ...more});
  }

  const refuse = (line: string) => give(line).then(() => '', String);

  it('stops at an earlier owner, and takes her with --anyway', async () => {
    await give('work,s100,');
    await give('work,s101,');
    await printedBy(() => compactCourse(trial.open()));
    const journal = trial.read('results/journal.jsonl');
    expect(await refuse('work,s100,')).to.include('--anyway')
      .and.include('work from Ben Moog (s101) back to Ada Lovelace (s100)');
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    await give('work,s100,', {anyway: true});
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
    expect(await refuse('work,s100,')).to.equal('');
  });

  it('knows an earlier owner under her new id', async () => {
    await give('work,s100,');
    await give('work,s100,\nwork,s101,');
    const students = trial.read('students.csv').replace('s100', 'x100');
    fs.writeFileSync(path.join(trial.folder, 'students.csv'), students);
    expect(await refuse('work,x100,')).to.include('earlier owners');
  });

  it('takes an owner who was undone, or whom the name had in another lab', async () => {
    await give('work,s100,');
    await give('work,s101,');
    await printedBy(() => undoInCourse(trial.open()));
    expect(await refuse('work,s101,')).to.equal('');
    expect(await give('work,s100,', {labs: '2', anyway: true})).not.to.include('bring back');
  });

  it('undoes no correction that its clone did not have yet', async () => {
    await give('work,s100,');
    const [home, clone] = [trial.folder, trial.at('clone')];
    fs.cpSync(home, clone, {recursive: true});
    const roster = trial.write('new.csv', 'file,id,excused\nwork,s101,\ns104,s104,1\n');
    await trial.grade(1, 'class', {roster});
    await trial.grade(1, 'class/work', {at: '2020-11-10 06:00'});
    const corrected = trial.gradebook();
    expect(corrected).to.include({s101: '8,,,8', s104: 'EX,,,EX'});
    trial.folder = clone;
    await give('work,s100,');
    trial.folder = home;
    expect(await printedBy(() => mergeIntoCourse(trial.open(), [clone])))
      .to.include('the roster gives work to Ada')
      .and.include('lab 1 counts, and the roster says no');
    await printedBy(() => compactCourse(trial.open()));
    expect(trial.gradebook()).to.deep.equal(corrected);
    expect(await refuse('work,s100,')).to.include('earlier owners').and.include('earlier excuses');
  });

  it('stops at an earlier excuse, and at an earlier empty cell', async () => {
    await give('work,s100,');
    await give('work,s100,2');
    expect(await refuse('work,s100,')).to.include('(s100) from lab 2 back to no excuse');
    await give('work,s100,3 2');
    await printedBy(() => compactCourse(trial.open()));
    expect(await refuse('work,s100,2')).to.include('from labs 2 3 back to lab 2');
    expect(await refuse('work,s100,2 3')).to.equal('');
  });
});
