/** Extra points get a look once the lab's own points have risen, whatever has raised them. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {
  CourseJournal, currentGrades,
} from '../../../../harness/gradebook/course-folder/course-journal';
import {newAct} from '../../../../harness/gradebook/journal/acts';
import {expectClonesToMerge} from '../trials/course-clones';
import {dueOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {ADJUSTMENT, expectSaved, makeEdit, TrialPage} from '../trials/trial-page';
import {REASON, TrialSheet} from '../trials/trial-sheet';

describe('an adjustment whose lab has risen', () => {
  let trial: TrialCourse;
  const findItems = () => findAllItems(trial.open(), currentGrades(trial.open()))
    .filter(({kind}) => kind === 'refunded-twice');
  const listed = () => findItems().map(({about}) => about.map(({detail}) => detail).join('; '));
  const adjust = (student: string, points?: string, part = '1') =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason: 'Our mistake.'}));
  const extend = (student: string, time = '3d') =>
    printedBy(() => extendDueDate(trial.open(), {student, lab: '1', time}));

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse();
    for (const id of ['s100', 's101']) trial.handIn(`lab1/${id}`, 6, {day: 2, version: id});
    trial.handIn('lab1/s102', 6);
    await trial.gradeWithZeros(1, 'lab1');
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('withholds the upload below the maximum too, until a new sheet keeps it', async () => {
    await adjust('ada', '+2');
    await adjust('ben', '-1');
    expect(await extend('ben')).to.include('Upload');
    expect(await extend('ada')).not.to.include('Upload');
    expect(listed()).to.deep.equal(['+2, which makes 8 of 10']);
    const sheet = await TrialSheet.write(trial);
    expect(sheet.row('s100')['to settle']).to.include('when the lab had fewer points');
    expect(await sheet.keep('s100').give()).to.include('Upload');
  });

  it('shares a code with its command, which holds until the lab rises again', async () => {
    await adjust(trial.write('all.csv', 'id,points,reason\ns100,1,a\ns101,1,a\ns102,1,a\n'));
    trial.edit({labs: {1: {points: 10, due: dueOn(1)}}});
    expect(listed()).to.deep.equal(['+1, which makes 6 of 10; +1, which makes 6 of 10']);
    expect(await printedBy(() => confirmItems(trial.open(), [findItems()[0]!.code!])))
      .to.include('Upload');
    expect((await TrialSheet.write(trial)).row('s100')['to settle'] ?? '').to.equal('');
    await extend('ben');
    expect(listed()).to.deep.equal(['+1, which makes 7 of 10']);
  });

  it('is listed if its sheet was written before the extension', async () => {
    const sheet = await TrialSheet.write(trial);
    await extend('ada');
    const refund = {adjustment: '2', [REASON]: 'Not late.'};
    await sheet.set('s100', refund).set('s101', refund).give();
    expect(listed()).to.deep.equal(['+2, which makes 8 of 10']);
  });

  it('is listed if its page was opened before the extension', async () => {
    const page = new TrialPage(trial);
    const refunds = ['Ada', 'Ben']
      .map(name => makeEdit(page.open(name), ADJUSTMENT, {value: '2', reason: 'Not late.'}));
    await extend('ada');
    for (const refund of refunds) expectSaved(page.send(refund));
    expect(listed()).to.deep.equal(['+2, which makes 8 of 10']);
    expectSaved(page.settle('Ada', 'Keep'));
    expect(listed()).to.deep.equal([]);
  });

  it('is listed if another clone has entered the extension', async () => {
    await expectClonesToMerge(trial, () => extend('ada'), () => adjust('ada', '+2'));
    expect(listed()).to.have.length(1);
  });

  it('is not listed if it was taken back, or came before the first grading', async () => {
    await adjust('ada', '+2');
    await adjust('ada', '-2');
    await extend('ada');
    await adjust('cleo', '+1', '2');
    await trial.grade(2, 'lab1');
    expect(listed()).to.deep.equal([]);
  });

  it('is settled by a confirmation of the former item on refunds', async () => {
    await adjust('ada', '+2');
    await extend('ada');
    const {who} = findItems()[0]!.codedItems![0]!.confirms[0]!;
    const items = [{kind: 'refunded twice', lab: 1, who, facts: '0123456789abcdef'}];
    new CourseJournal(trial.open()).record({...newAct({type: 'confirm', items}), schema: 12});
    expect(listed()).to.deep.equal([]);
  });
});
