/** A lab's team decides its due date, and a missed lab's 0 is a move only if somebody moved it. */
import {expect} from 'chai';
import sinon from 'sinon';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {fullStatus} from '../trials/status-text';
import {emailOf, handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const IN_FEBRUARY = '2021-02-01T12:00:00+01:00';

describe('a lab that a declared team has not handed in', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  let firstGrading: string;

  /** Ada and Ben share lab 1. In lab 2 she is with Cleo, he is with Dan, and only Eve hands in. */
  beforeEach(async () => {
    clock = tickOnEachLook();
    trial = new TrialCourse({teams: {1: 'first.csv', 2: 'second.csv'}});
    trial.write('course/first.csv', 'id,team\ns100,Red\ns101,Red\ns102,Blue\ns103,Blue\n');
    trial.write('course/second.csv', 'id,team\ns100,Red\ns102,Red\ns101,Blue\ns103,Blue\n');
    for (const folder of ['lab1/s100', 'lab1/s102', 'lab2/s104']) trial.handIn(folder, 8);
    await trial.grade(1, 'lab1', {at: handedInOn(0)});
    firstGrading = await trial.grade(2, 'lab2', {at: handedInOn(0)});
    await trial.confirmMissing();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  const status = (): string => fullStatus(trial.open());
  const listZeros = (): readonly string[] => Object.entries(trial.gradebook())
    .flatMap(([id, cells]) => (cells.split(',')[1] === '0' ? id : [])).sort();

  function edit(settings: object): Promise<string> {
    trial.edit(settings);
    return printedBy(() => reportCourse(trial.open()));
  }

  it('is due with the tutor group of a member', async () => {
    const list = trial.read('students.csv');
    trial.write('course/students.csv', list.replace(`${emailOf(0)},Raft`, `${emailOf(0)},Friday`));
    await edit({sections: {Friday: {labs: {2: {due: IN_FEBRUARY}}}}});
    expect(listZeros()).to.deep.equal(['s101', 's103']);
  });

  it('has no move in its first grading, or when a date passes', async () => {
    expect(listZeros()).to.have.length(4);
    expect(firstGrading).to.not.include('->');
    await edit({students: {s100: {labs: {2: {due: IN_FEBRUARY}}}}});
    clock.setSystemTime(Date.parse('2021-03-01'));
    expect(status()).to.not.include('your edits');
    expect(await edit({})).to.not.include('->');
    expect(listZeros()).to.deep.equal(['s101', 's103']);
    await trial.confirmMissing();
    expect(listZeros()).to.have.length(4);
  });

  for (const entry of [{labs: {2: {due: IN_FEBRUARY}}}, {excused: [2], alone: true}]) {
    it(`has a move when the entry ${JSON.stringify(entry)} comes or goes`, async () => {
      expect(await edit({students: {s100: entry}})).to.include('(s100)  lab 2: 0 -> none');
      expect(await edit({students: {}})).to.include('(s100)  lab 2: none -> 0');
    });
  }

  it('has its members listed for excused days under a name that others had before', async () => {
    await edit({students: {Red: {excusedDays: 2}}});
    expect(status()).to.match(/members have changed.*\(s101\): the excused days of Red/);
  });
});
