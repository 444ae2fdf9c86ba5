/** A list that is given again never beats a newer decision, and never counts twice unasked. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, withAnswers,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {printedBy, tickOnEachLook} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {
  gradeOfStudent, makeGradedTrial, REASON, readReviews, TrialSheet,
} from '../trials/trial-sheet';

describe('a list of points that is given again', () => {
  let trial: TrialCourse;

  beforeEach(async () => {
    tickOnEachLook();
    trial = await makeGradedTrial();
  });

  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  const writeList = (lines: string) => trial.write('list.csv', `id,points,reason\n${lines}\n`);
  const give = (lines: string, more = {}) =>
    printedBy(() => adjustPoints(trial.open(), {student: writeList(lines), part: '1', ...more}));
  const giveMarks = (lines: string) => give(lines, {part: 'review'});
  const refuse = (lines: string, more = {}) => give(lines, more).then(() => '', String);
  const type = (student: string, part: string, points: string, reason = 'appeal') =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason}));
  const listPoints = (id = 's100') =>
    (gradeOfStudent(trial, id).adjustments ?? []).map(({points}) => points);
  const countDisputes = () => currentGrades(trial.open()).entries.disputes().length;

  async function editInSheet(cells: Record<string, string>) {
    await (await TrialSheet.write(trial)).set('s100', cells).give();
  }

  async function runNamedCommand(printed: string) {
    const [, student, part, points, reason] =
      /: course adjust (\S+) (\S+) (\S+) "?([^"\n]*)/.exec(printed)!;
    await type(student!, part!, points!, reason);
  }

  async function workInTwoClones(here: () => Promise<unknown>, there: () => Promise<unknown>) {
    const [home, clone] = [trial.folder, trial.at('clone')];
    fs.cpSync(home, clone, {recursive: true});
    await here();
    trial.folder = clone;
    await there();
    trial.folder = home;
    await printedBy(() => mergeIntoCourse(trial.open(), [clone]));
  }

  function replaceIn(name: string, old: string | RegExp, text: string) {
    fs.writeFileSync(path.join(trial.folder, name), trial.read(name).replaceAll(old, text));
  }

  it('keeps an appeal in a column, and names the command that forces the line', async () => {
    await giveMarks('s100,2,paper exam');
    await type('s100', 'review', '4');
    await printedBy(() => compactCourse(trial.open()));
    const printed = await giveMarks('s100,2,paper exam\ns101,3,make-up exam');
    expect(readReviews(trial)).to.deep.equal({s100: 4, s101: 3});
    expect(printed).to.include('Ada Lovelace (s100) has 4, and the list says 2');
    await runNamedCommand(printed);
    expect(await giveMarks('s100,2,paper exam')).to.include('Nothing is new in list.csv');
    expect(readReviews(trial)).to.deep.equal({s100: 2, s101: 3});
  });

  it('knows a mark that was only a sum, and forgets one that was undone', async () => {
    await giveMarks('s100,2,');
    await type('s100', 'review', '+1');
    await type('s100', 'review', '5');
    expect(await giveMarks('s100,3,')).to.include('has 5, and the list says 3');
    await giveMarks('s100,4,');
    await printedBy(() => undoInCourse(trial.open()));
    await giveMarks('s100,4,');
    expect(readReviews(trial)).to.deep.equal({s100: 4});
  });

  it('records nothing until staff say what each changed line means', async () => {
    await give('s100,-1,demo\ns101,+1,bonus');
    await type('s100', '1', '-0.5');
    const lines = 's100,-2,demo\ns101,-2,demo\ns102,-1,demo';
    expect(await refuse(lines)).to.match(/--replace .*s100\) -2.* --add .*s101\) -2/);
    expect(await refuse(lines, {add: true})).to.include('s100').and.not.include('s101');
    expect(await refuse(lines, {replace: true})).to.include('s101').and.not.include('s100');
    expect(listPoints('s102')).to.deep.equal([]);
    await give(lines, {add: true, replace: true});
    expect(['s100', 's101', 's102'].map(listPoints)).to.deep.equal([[-0.5, -2], [1, -2], [-1]]);
    await printedBy(() => undoInCourse(trial.open()));
    expect(listPoints()).to.deep.equal([-1, -0.5]);
  });

  it('adds to typed points unasked, and takes no option for them', async () => {
    await type('s100', '1', '+1');
    await give('s100,-2,demo');
    expect(listPoints()).to.deep.equal([1, -2]);
    expect(await refuse('', {student: 's100', points: '+1', reason: 'x', replace: true}))
      .to.include('are for a CSV file');
  });

  it('skips the line that was corrected, whatever the options', async () => {
    await give('s100,-1,demo');
    await give('s100,-2,demo', {replace: true});
    const printed = await give('s100,-1,demo', {add: true, replace: true});
    expect(listPoints()).to.deep.equal([-2]);
    await runNamedCommand(printed);
    expect(listPoints()).to.deep.equal([-2, 1]);
    expect(await give('s100,-1,demo')).not.to.include('changed since');
  });

  it('takes a 0 with the same reason as a correction', async () => {
    await give('s100,-1,demo');
    expect(await refuse('s100,0,demo')).to.include('--replace');
    await give('s100,0,demo', {replace: true});
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
    expect(await give('s100,0,demo')).to.include('Nothing is new');
  });

  it('names a 0 whose reason has got points since', async () => {
    await give('s100,0,demo');
    await give('s100,-2,demo');
    const printed = await give('s100,0,demo', {replace: true});
    expect(printed).to.include('has -2').and.include('course adjust s100 1 +2 demo');
    await runNamedCommand(printed);
    expect(await give('s100,0,demo')).not.to.include('changed since');
  });

  it('refuses a bonus that has lost its plus signs, but no mark that was set before', async () => {
    for (const lines of ['s100,3,exam\ns101,2,', 's100,+1,bonus\ns101,+2,']) await giveMarks(lines);
    expect(await refuse('s100,1,bonus\ns102,1,bonus', {part: 'review'}))
      .to.match(/lost its plus signs.*s100\) \+1/);
    await giveMarks('s101,2,');
    expect(readReviews(trial)).to.deep.equal({s100: 4, s101: 4});
  });

  it('forces only the line\'s own points, if more than the line was replaced', async () => {
    for (const line of ['s100,1,exam', 's100,+1,bonus']) await giveMarks(line);
    await type('s100', 'review', '4');
    expect(await giveMarks('s100,+1,bonus')).to.include('course adjust s100 review +1 bonus');
    await give('s100,-1,demo');
    await give('s100,-2,style', {add: true});
    await editInSheet({adjustment: '-0.5', [REASON]: 'appeal'});
    expect(await give('s100,-1,demo')).to.include('course adjust s100 1 -1 demo');
  });

  it('forces the difference once, if a sheet has replaced only that line', async () => {
    await give('s100,-1,demo');
    await editInSheet({adjustment: '-3', [REASON]: 'no demo at all'});
    await runNamedCommand(await give('s100,-1,demo'));
    expect(listPoints()).to.deep.equal([-3, 2]);
    expect(await give('s100,-1,demo')).not.to.include('changed since');
  });

  it('corrects no line whose reason typed points have', async () => {
    await type('s100', '1', '-1', 'demo');
    await give('s100,-1,demo\ns101,-1,demo');
    await type('s101', '1', '+0.5', 'demo');
    const lines = 's100,-2,demo\ns101,-2,demo';
    expect(await refuse(lines, {add: true, replace: true}))
      .to.match(/type the difference.*s100\) -2.*s101\) -2/);
    await type('s100', '1', '-1', 'demo');
    await type('s101', '1', '-1.5', 'demo');
    expect(await give(lines)).to.include('Nothing is new');
  });

  it('brings back nothing that a sheet has lifted', async () => {
    await give('s100,-1,demo');
    await editInSheet({adjustment: '', [REASON]: ''});
    expect(await give('s100,-1,demo')).to.include('course adjust s100 1 -1 demo');
    expect(listPoints()).to.deep.equal([]);
  });

  it('brings back no comment that a sheet has removed', async () => {
    await give('s100,0,Tidy up.');
    await editInSheet({comment: ''});
    expect(await give('s100,0,Tidy up.')).to.include('no longer has this comment')
      .and.include('Nothing is new');
  });

  it('still knows a line whose reason a sheet has edited', async () => {
    await give('s100,-1,demo');
    await editInSheet({[REASON]: 'missed the demo'});
    expect(await give('s100,-1,demo')).not.to.include('changed since');
    expect(await refuse('s100,-2,demo', {add: true, replace: true})).to.include('edited since');
    expect(listPoints()).to.deep.equal([-1]);
  });

  it('asks for each student in a terminal, which can correct a spelling', async () => {
    await give('s100,+1,presentaton\ns101,+1,week 1\ns102,-1,demo');
    const student = writeList('s100,+1,presentation\ns101,+1,week 2\ns102,-2,demo');
    const answerWith = (...answers: string[]) =>
      withAnswers(trial.open(), {student, part: '1'}, () => Promise.resolve(answers.shift()));
    expect(await answerWith('r').catch(String)).to.include('nothing was recorded');
    const request = await answerWith('', 'r', 'Add', 's');
    await printedBy(() => adjustPoints(trial.open(), request));
    expect(['s100', 's101', 's102'].map(listPoints)).to.deep.equal([[1], [1, 1], [-1]]);
    await give('s100,+1,presentaton');
    expect(gradeOfStudent(trial, 's100').adjustments)
      .to.deep.equal([{lab: 1, points: 1, reason: 'presentation'}]);
  });

  it('recognizes a line that an older kit stored, also under a new id', async () => {
    await give('s100,-1,demo');
    replaceIn('results/journal.jsonl', /,"isFromList":true/g, '');
    replaceIn('students.csv', 's100', 'x100');
    await give('x100,-2,demo', {replace: true});
    expect(listPoints('x100')).to.deep.equal([-2]);
  });

  it('makes a dispute of two clones\' different corrections', async () => {
    await give('s100,-1,demo\ns101,-1,demo');
    await workInTwoClones(() => give('s100,-2,demo\ns101,-3,demo', {replace: true}),
      () => give('s100,-0.5,demo\ns101,-3,demo', {replace: true}));
    expect([listPoints(), listPoints('s101'), countDisputes()]).to.deep.equal([[-0.5], [-3], 1]);
    await type('s100', '1', '+1');
    await give('s100,-4,demo', {replace: true});
    expect([listPoints(), countDisputes()]).to.deep.equal([[1, -4], 1]);
    await (await TrialSheet.write(trial)).keep().give();
    expect([listPoints(), countDisputes()]).to.deep.equal([[-3], 0]);
  });

  it('makes a dispute of a correction and another clone\'s sheet', async () => {
    await give('s100,-1,demo');
    await workInTwoClones(() => editInSheet({adjustment: '-3'}),
      () => give('s100,-2,demo', {replace: true}));
    expect([listPoints(), countDisputes()]).to.deep.equal([[-2], 1]);
  });

  it('counts a line once if only one clone had the line that it corrects', async () => {
    await workInTwoClones(() => give('s100,-2,demo'), async () => {
      await give('s100,-1,demo');
      await give('s100,-2,demo', {replace: true});
    });
    expect(listPoints()).to.deep.equal([-2]);
  });
});
