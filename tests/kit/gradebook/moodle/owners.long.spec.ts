/** A submission keeps its owners when Moodle's groups change, and a joiner gets no 0 unasked. */
import {expect} from 'chai';
import sinon from 'sinon';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {withFetchedDownload} from '../../../../harness/gradebook/commands/course/course-fetch';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import {listAssignments} from '../../../../harness/gradebook/moodle/assignment';
import {findCells, makeNewsSearch} from '../../../../harness/gradebook/moodle/cells';
import {listParticipants} from '../../../../harness/gradebook/moodle/participants';
import {connect} from '../../../../harness/gradebook/moodle/site';
import {isNote} from '../../../../harness/gradebook/reports/items/withholding';
import {
  gradeWithFake, printedBy, SAYING_YES, tickOnEachLook,
} from '../trials/trial-course';
import {ChangingMoodle, secondsOf} from './changing-moodle';
import {ConnectedCourse} from './connected-course';
import {TOKEN} from './recorded-moodle';

const CLASS = ['ada', 'ben', 'cleo', 'dan']
  .map(login => `${login}@uni.example,${login} test\n`).join('');
const AS_HANDED_IN = {ada: 8, ben: 8, cleo: 3, dan: 3};
const FOLDERS = ['Pair 1_1_assignsubmission_file', 'Pair 2_2_assignsubmission_file'];

const withoutFacts = (key: string, value: unknown) => (key === 'fetched' ? undefined : value);

describe('a class that changes in Moodle', () => {
  let moodle: ChangingMoodle;
  let trial: ConnectedCourse;
  let clock: sinon.SinonFakeTimers;
  const fetch = (more = {}) => printedBy(() =>
    withFetchedDownload(trial.open(), {labs: '1', token: TOKEN, anyway: true, ...more},
      request => gradeCourse(trial.open(), request, setup => gradeWithFake(setup))));
  const readPoints = () => Object.fromEntries(currentGrades(trial.open()).grades
    .map(grade => [grade.student!.email!.split('@')[0], gradebookPoints(grade, 1)]));
  const listItems = () =>
    findAllItems(trial.open(), currentGrades(trial.open())).filter(item => !isNote(item));
  const listTexts = () => listItems().map(({text}) => text);
  const confirm = () => printedBy(() => confirmItems(trial.open(), [listItems()[0]!.code!]));
  const addLine = (line: string) =>
    trial.write('course/students.csv', `${trial.read('students.csv')}${line}\n`);

  beforeEach(async () => {
    moodle = new ChangingMoodle();
    await moodle.start();
    clock = tickOnEachLook();
    trial = new ConnectedCourse(moodle.address);
    trial.write('course/students.csv', `email,name\n${CLASS}`);
    moodle.handIn(1, 8, '15 12:00:07');
    moodle.handIn(2, 3, '16 09:30:41');
  });
  afterEach(() => {
    sinon.restore();
    moodle.stop();
    trial.remove();
  });

  it('keeps the owners after a swap, with one item until staff confirm it', async () => {
    await fetch();
    expect(listTexts()).to.deep.equal([]);
    moodle.swap('ben', 'dan');
    moodle.groupNames[1] = 'Otters';
    expect(await fetch()).to.match(/counts for ada.* and ben.*its group now has ada.* and dan/);
    expect(readPoints()).to.deep.equal(AS_HANDED_IN);
    expect(listItems().map(({kind}) => kind)).to.deep.equal(['team-differs']);
    await confirm();
    await printedBy(() => compactCourse(trial.open()));
    await fetch();
    expect([readPoints(), listTexts()]).to.deep.equal([AS_HANDED_IN, []]);
  });

  it('gives a new version to the new members, so a trial fetch freezes nothing', async () => {
    await fetch();
    moodle.swap('ben', 'dan');
    moodle.handIn(1, 9, '16 18:00:02');
    moodle.handIn(2, 4, '16 19:00:03');
    await fetch();
    expect(readPoints()).to.deep.equal({ada: 9, dan: 9, ben: 4, cleo: 4});
    // Ben's earlier work with Ada is still his, and earns more.
    expect(listTexts()).to.have.length(1);
    expect(listTexts()[0]).to.match(/Pair 1\S+ earns 8 .* Pair 2\S+ earns 4/);
  });

  it('keeps a former member\'s points if the new members save the same files again', async () => {
    const expectPoints = () => {
      expect(readPoints()).to.deep.equal({...AS_HANDED_IN, dan: 8});
      expect(listItems().map(({kind}) => kind)).to.not.include('outdated');
    };
    await fetch();
    moodle.swap('ben', 'dan');
    moodle.handIn(1, 8, '16 18:00:02');
    await fetch();
    expectPoints();
    await trial.regrade({force: true});
    await printedBy(() => compactCourse(trial.open()));
    expectPoints();
  });

  it('takes the owners from a fetch that saw the version but did not grade it', async () => {
    await fetch({only: [FOLDERS[0]]});
    moodle.swap('ben', 'dan');
    await fetch();
    expect(readPoints()).to.deep.equal(AS_HANDED_IN);
  });

  it('gives nobody the due date or the lateness of her new group', async () => {
    moodle.handIn(1, 8, '18 12:00:07');
    moodle.handIn(2, 4, '17 09:30:41');
    moodle.user('ada').dueSeconds = moodle.user('ben').dueSeconds = secondsOf('19 12:00');
    await fetch();
    moodle.swap('ben', 'dan');
    moodle.user('dan').dueSeconds = secondsOf('19 12:00');
    delete moodle.user('ben').dueSeconds;
    await fetch();
    await confirm();
    expect([readPoints(), listTexts()]).to.deep.equal([AS_HANDED_IN, []]);
  });

  it('notices a swap before the first fetch, which a roster corrects for good', async () => {
    moodle.swap('ben', 'dan');
    await fetch();
    expect(listTexts().join()).to.match(/dan.* may have joined its group after it was handed in/);
    const lines = ['ada', 'ben', 'cleo', 'dan']
      .map((login, place) => `${FOLDERS[place >> 1]},${login}@uni.example\n`);
    await fetch({roster: trial.write('roster.csv', `file,email\n${lines.join('')}`)});
    expect([readPoints(), listTexts()]).to.deep.equal([AS_HANDED_IN, []]);
    await fetch();
    expect([readPoints(), listTexts()]).to.deep.equal([AS_HANDED_IN, []]);
  });

  it('gives no 0 to a student who left for a group without work before any fetch', async () => {
    moodle.user('ben').group = 3;
    await fetch(SAYING_YES);
    expect(readPoints()).to.deep.equal({...AS_HANDED_IN, ben: undefined});
    expect(listTexts().join()).to.match(/may have handed in with another group.*ben.*--roster/);
    const lines = ['ada', 'ben'].map(login => `${FOLDERS[0]},${login}@uni.example\n`);
    await fetch({roster: trial.write('roster.csv', `file,email\n${lines.join('')}`)});
    expect([readPoints(), listTexts()]).to.deep.equal([AS_HANDED_IN, []]);
  });

  it('compares no times of own rows if there is a submit button', async () => {
    moodle.assignment.submissiondrafts = 1;
    moodle.user('ben').savedSeconds = secondsOf('14 12:00');
    await fetch();
    expect(listTexts()).to.deep.equal([]);
  });

  it('names a forgotten partner, who keeps her 0 until a roster says otherwise', async () => {
    Object.assign(moodle.user('ben'), {group: 3, savedSeconds: undefined});
    await fetch();
    moodle.user('ben').group = 1;
    await fetch();
    expect(listTexts()).to.have.length(1);
    expect(listTexts()[0]).to.match(/its group now has ada.* and ben/);
    await confirm();
    expect([readPoints(), listTexts()]).to.deep.equal([{...AS_HANDED_IN, ben: 0}, []]);
  });

  it('keeps the owners when a download with a worksheet follows', async () => {
    await fetch();
    trial.write(`zip/${FOLDERS[0]}/log.ts`, '// 8\n');
    trial.write(`zip/${FOLDERS[1]}/log.ts`, '// 3\n');
    const rows = [['ada', 1], ['dan', 1], ['ben', 2], ['cleo', 2]].map(([login, group], place) =>
      `Participant ${place},${login} test,${login}@uni.example,Pair ${group},,` +
      (group === 1 ? '2020-10-15 14:00' : '2020-10-16 11:30'));
    const titles = 'Identifier,Full name,Email address,Group,Grade,Last modified (submission)';
    await trial.grade(1, 'zip', {moodle: trial.write('sheet.csv', [titles, ...rows].join('\n'))});
    expect(readPoints()).to.deep.equal(AS_HANDED_IN);
  });

  it('moves nothing by the fetches of an earlier kit, until a fetch lists its moves', async () => {
    await fetch();
    moodle.swap('ben', 'dan');
    await fetch();
    const stored = trial.read('results/journal.jsonl').split('\n').map(line =>
      (line.startsWith('{"kind":"act"') ? JSON.stringify(JSON.parse(line), withoutFacts) : line));
    trial.write('course/results/journal.jsonl', stored.join('\n'));
    expect([readPoints(), listTexts()]).to.deep.equal([{ada: 8, dan: 8, ben: 3, cleo: 3}, []]);
    expect(await fetch()).to.match(/ben.* lab 1: 3 -> 8/).and.match(/dan.* lab 1: 8 -> 3/);
    expect(readPoints()).to.deep.equal(AS_HANDED_IN);
    expect(listItems().map(({kind}) => kind)).to.deep.equal(['team-differs']);
  });

  it('takes her new group\'s work for no newer submission in an upload', async () => {
    await fetch();
    moodle.swap('ben', 'dan');
    const grades = currentGrades(trial.open());
    const assignment = (await listAssignments(connect(moodle.address, TOKEN)))[0]!;
    const listNews = async () => {
      const {cells} = findCells(await listParticipants(assignment), grades, 1);
      return Promise.all(cells.map(makeNewsSearch(assignment, grades, 1)));
    };
    expect((await listNews()).filter(Boolean)).to.deep.equal([]);
    moodle.handIn(2, 9, '16 10:00:01');
    expect((await listNews()).filter(Boolean)).to.have.length(2);
  });

  it('gives a joiner\'s line, and leaves her 0 or excuse to staff', async () => {
    clock.setSystemTime(Date.parse('2020-10-16T12:00Z'));
    await fetch();
    clock.setSystemTime(Date.parse('2020-11-01'));
    // This fetch repeats the first, but only it shows who was in the class at the deadline.
    await fetch();
    moodle.enrol('eve', 3);
    const list = trial.read('students.csv');
    expect(await fetch()).to.match(/add these lines to it:\n *eve@uni.example,Eve Test\n/);
    expect([trial.read('students.csv'), listTexts()]).to.deep.equal([list, []]);
    addLine('eve@uni.example,Eve Test');
    expect(await fetch(SAYING_YES)).to.not.include('students.csv lacks');
    expect(readPoints()).to.deep.equal({...AS_HANDED_IN, eve: undefined});
    expect(listTexts().join()).to.match(/may have joined late.*Eve.*a 0, an excuse/);
    await confirm();
    expect(readPoints()).to.include({eve: 0});
  });

  it('derives the owners again after the first fetch is undone', async () => {
    await fetch();
    await printedBy(() => undoInCourse(trial.open()));
    moodle.swap('ben', 'dan');
    await fetch();
    expect(readPoints()).to.deep.equal({ada: 8, dan: 8, ben: 3, cleo: 3});
  });
});
