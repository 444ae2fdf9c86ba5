/** A mark by hand settles a submission that the tests could not judge, and no other one. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {statusLines} from '../../../../../harness/gradebook/commands/course/course-status';
import {UNREADABLE} from '../../../../../harness/scenario/errors/fault-watch';
import {fullStatus} from '../../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {TrialSheet} from '../../trials/trial-sheet';

describe('a submission that the tests could not judge', () => {
  const BROKEN = `breaks ${UNREADABLE}`;
  let trial: TrialCourse;
  const status = (): string => fullStatus(trial.open());
  const page = (): string => trial.read('results/report/all.html');
  const adjust = (student: string, points?: string, reason?: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: '1', points, reason}));
  const mark = async (id: string, cells: Record<string, string>): Promise<string> =>
    (await TrialSheet.write(trial)).set(id, cells).give();

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse();
    trial.handIn('lab1/s100', 0, {version: BROKEN});
    trial.handIn('lab1/s101', 10);
    await trial.grade(1, 'lab1');
  });
  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  it('leaves the list with a mark, and returns with a resubmission', async () => {
    trial.reports = ['html'];
    expect(status()).to.include('does not load');
    await mark('s100', {adjustment: '8'});
    expect(status()).not.to.include('does not load');
    expect(page()).to.include('load in lab 1, marked by hand')
      .and.not.include('judged: does not load');

    trial.handIn('again/s100', 0, {version: `${BROKEN}\n// another try`});
    await trial.grade(1, 'again', {at: '2020-11-10 11:30'});
    expect(status()).to.include('does not load');
    expect(page()).to.include('judged: does not load');
    await (await TrialSheet.write(trial)).keep('s100').give();
    expect(status()).not.to.include('does not load');
  });

  it('needs a mark of its own student and lab that still stands', async () => {
    await trial.grade(2, 'lab1');
    await adjust(trial.write('all.csv', 'id,points,reason\ns100,1,bonus\ns101,1,bonus\n'));
    expect(status()).to.include('does not load in labs 1, 2');
    await adjust('ada', '0', 'Mind the bracket.');
    expect(status()).to.include('does not load in lab 2.');
    await mark('s100', {comment: ''});
    expect(status()).to.include('does not load in labs 1, 2');
  });

  it('is settled by a mark in a column of its lab, but not in one of no lab', async () => {
    trial.edit({columns: {midterm: {points: 10}, style: {points: 2, lab: 1}}});
    await mark('s100', {'midterm (of 10)': '7'});
    expect(status()).to.include('does not load');
    await mark('s100', {'style (of 2)': '1'});
    expect(status()).not.to.include('does not load');
  });

  it('is repaired without a late penalty, in the way that status says', async () => {
    trial.edit({late: {penaltyPerDay: 0.1}});
    await trial.grade(1, 'lab1', {at: '2020-11-10 11:00'});
    expect(statusLines(trial.open(), 'not-judged').join(' ').replace(/\s+/g, ' '))
      .to.match(/does not load.* a time just after the original's: .* --at TIME/);
    trial.handIn('repaired/s100', 10, {day: 3});
    await trial.grade(1, 'repaired', {at: '2020-11-10 11:01'});
    expect(trial.gradebook().s100).to.match(/^10,/);
    expect(status()).not.to.include('does not load').and.not.include('time of an earlier');
  });

  it('is settled in the same way if it was refused', async () => {
    const handInDamaged = (at: string): Promise<string> => {
      trial.write('damaged/s102.zip', `no archive at ${at}`);
      return trial.grade(1, 'damaged', {at});
    };
    await handInDamaged('2020-11-10 11:00');
    expect(status()).to.include('refused (withholds lab 1)');
    await adjust('cleo', '+7', 'sent by mail');
    await handInDamaged('2020-11-10 11:00');
    expect(status()).not.to.include('refused (withholds lab 1)');
    await handInDamaged('2020-11-10 11:30');
    expect(status()).to.include('refused (withholds lab 1)');
  });

  it('withholds no other lab than its own', async () => {
    await adjust('ada', '+5', 'One bracket.');
    await trial.confirmMissing();
    trial.write('damaged/s102.zip', 'no archive');
    await trial.grade(2, 'damaged');
    expect(status()).to.include('refused (withholds lab 2)').and.match(/^Lab 1: ready/m);
  });
});
