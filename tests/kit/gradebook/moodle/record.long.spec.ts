/** A fetch takes Moodle's facts as they are: numbers, dates, states and attempts. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {statusLines} from '../../../../harness/gradebook/commands/course/course-status';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {findAbsentees} from '../../../../harness/gradebook/commands/items/missing-work';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import {findCells} from '../../../../harness/gradebook/moodle/cells';
import {flotilla} from '../../cli/run-flotilla';
import {printedBy, tickOnEachLook} from '../trials/trial-course';
import type {ConnectedCourse} from './connected-course';
import {SoloMoodle, work} from './solo-moodle';

describe('a fetch from Moodle', () => {
  let moodle: SoloMoodle;
  let users: SoloMoodle['users'];
  let trial: ConnectedCourse;
  let clock: sinon.SinonFakeTimers;
  beforeEach(async () => {
    clock = tickOnEachLook('2020-11-01');
    moodle = new SoloMoodle();
    ({users} = moodle);
    await moodle.start();
    trial = moodle.makeCourse();
  });
  afterEach(() => {
    sinon.restore();
    moodle.stop();
    trial.remove();
  });

  const grades = () => currentGrades(trial.open());
  const items = () => findAllItems(trial.open(), grades());
  const texts = () => items().map(({text, remedy}) => `${text}. ${remedy}`).join('\n');
  const points = () => Object.fromEntries(grades().grades
    .map(grade => [grade.student!.email!.split('@')[0], gradebookPoints(grade, 1)]));

  it('keeps a student and her mark when her name and e-mail change', async () => {
    await trial.fetch(1);
    const mark = {student: 'ada@uni.example', part: '1', points: '+2', reason: 'oral check'};
    await printedBy(() => adjustPoints(trial.open(), mark));
    Object.assign(users.ada, {fullname: 'Ada King', email: 'king@uni.example'});
    const {fullname: name, email = ''} = users.ada;
    const inMoodle = {userId: 11, number: 111, name, email, id: '', submission: undefined};
    expect(findCells([{...inMoodle, extensionSeconds: 0}], grades(), 1).cells[0])
      .to.include({points: 10, mayBeNamesake: false});
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 10, ben: 8, cleo: 8, dan: 8});
    trial.write('course/students.csv',
      trial.read('students.csv').replace('Lovelace,ada@', 'King,king@'));
    await trial.fetch(1);
    expect(points()).to.deep.equal({king: 10, ben: 8, cleo: 8, dan: 8});
    expect(texts()).to.equal('');
  });

  it('leaves out a forgotten student, also under a new e-mail', async () => {
    await trial.fetch(1);
    await printedBy(() => forgetInCourse(trial.open(), 'ada@uni.example'));
    users.ada.email = 'new@uni.example';
    await trial.fetch(1);
    expect(trial.read('results/journal.jsonl')).to.not.match(/Lovelace|new@|"moodleId":"11"/);
  });

  for (const [what, name, email] of [
    ['name', 'Ada Lovelace', undefined], ['e-mail', 'Ben Lovelace', 'ada@uni.example'],
  ] as const) {
    it(`keeps two accounts with one ${what} apart by their numbers`, async () => {
      Object.assign(users.ben, {fullname: name, email, attempts: [work(3, '15 13:00')]});
      users.ada.email = email;
      const lines = Object.values(users).map(({fullname, id}) => `${fullname},${id}\n`);
      trial.write('course/students.csv', `name,Moodle id\n${lines.join('')}`);
      await trial.fetch(1);
      const cells =
        grades().grades.map(one => `${one.student!.moodleId} ${gradebookPoints(one, 1)}`);
      expect(cells).to.have.members(['11 8', '12 3', '13 8', '14 8']);
      // Only moodle.csv needs an e-mail.
      expect(items().filter(({file}) => file === undefined)).to.deep.equal([]);
    });
  }

  it('says that a class list with only ID numbers needs e-mails', async () => {
    trial.write('course/students.csv', 'name,id\nAda Lovelace,26001\nBen Moog,26002\n');
    expect(await trial.fetch(1)).to.include('add their e-mails');
    expect(texts()).to.not.match(/worksheet|--moodle/);
  });

  it('counts an override that most students have', async () => {
    for (const user of Object.values(users)) user.attempts = [work(8, '18 12:00')];
    for (const user of [users.ben, users.cleo, users.dan]) user.override = '19 23:59';
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 6, ben: 8, cleo: 8, dan: 8});
    expect(texts()).to.equal('');
  });

  it('counts the override of a group that the login is in', async () => {
    for (const user of Object.values(users)) user.attempts = [work(8, '18 12:00')];
    moodle.loginOverride = users.ada.override = users.ben.override = '19 23:59';
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 8, ben: 8, cleo: 6, dan: 6});
    expect(texts()).to.equal('');
  });

  it('keeps the course\'s date if the login has an override of its own', async () => {
    moodle.due = '13 23:59';
    moodle.loginOverride = '25 23:59';
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 8, ben: 8, cleo: 8, dan: 8});
    expect(texts()).to.match(/lab 1 is due .*13.* for most students, but the course's date/);
  });

  it('advises no download, worksheet or --at', async () => {
    trial.write('course/students.csv', trial.read('students.csv').replace(/Dan.*\n/, ''));
    users.ada.attempts = [work(3, '15 12:00'), work(8, '25 12:00')];
    const printed = await trial.fetch(1);
    const kinds = items().map(({kind}) => kind);
    expect(kinds).to.include.members(['unknown-sender', 'other-attempt']);
    expect([printed, texts(), ...kinds.flatMap(kind => statusLines(trial.open(), kind))].join('\n'))
      .to.not.match(/worksheet|DOWNLOAD|--moodle|--at/);
  });

  it('counts an earlier override or none, and extensions on top, until they go', async () => {
    trial.reports = ['html', 'json'];
    Object.assign(users.ada, {override: '13 23:59'});
    Object.assign(users.ben, {override: '', attempts: [work(8, '25 12:00')]});
    Object.assign(users.cleo, {override: '13 23:59', extension: '14 23:59'});
    Object.assign(users.dan, {override: '', attempts: []});
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 6, ben: 8, cleo: 7, dan: undefined});
    expect(texts()).to.equal('');
    await printedBy(() => extendDueDate(trial.open(), {student: 'ada', lab: '1', time: '1d'}));
    expect(points()).to.include({ada: 7});
    for (const user of Object.values(users)) user.override = undefined;
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 8, ben: 0, cleo: 8, dan: 0});
  });

  it('keeps its dates when a worksheet without them comes later', async () => {
    Object.assign(users.ada, {extension: '19 23:59', attempts: [work(8, '18 12:00')]});
    await trial.fetch(1);
    const worksheet = trial.write('worksheet.csv', 'Identifier,Full name,Email address,Status,' +
      'Grade,Maximum Grade,Due date,Last modified (submission)\nParticipant 111,Ada Lovelace,' +
      'ada@uni.example,Submitted for grading,,10,"16 October 2020, 11:59 PM",' +
      '"18 October 2020, 12:00 PM"');
    await printedBy(() => reportCourse(trial.open(), {moodle: worksheet, labs: '1'}));
    expect(grades().acts.at(-1)!.type).to.equal('worksheet');
    expect(points()).to.include({ada: 8});
  });

  it('counts the best attempt, by her own date, and takes each one whole', async () => {
    users.ada.attempts.push(work(3, '19 12:00'));
    users.ben.attempts.push(work(8, '19 12:00'));
    users.cleo.attempts = [
      {at: '14 12:00', files: {'log.ts': '// 2', 'framing.ts': '// 2'}}, work(5, '15 12:00'),
    ];
    Object.assign(users.dan,
      {override: '10 23:59', attempts: [work(7, '09 12:00'), work(6, '15 12:00')]});
    await trial.fetch(1);
    await trial.fetch(1);
    expect(points()).to.deep.equal({ada: 8, ben: 8, cleo: 5, dan: 7});
    expect(texts()).to.equal('');
    expect(trial.read('results/journal.jsonl')).to.not.include('framing.ts');
  });

  it('refuses a submission without a file, and gives it no 0', async () => {
    users.ben.attempts = [{at: '15 12:00', files: {}}];
    await trial.fetch(1);
    expect(points()).to.include({ben: undefined});
    expect(texts()).to.match(/Ben Moog.*has no file/).and.to.not.match(/suspended|newer/);
  });

  it('offers no 0 to a student whom Moodle has hidden since an earlier fetch', async () => {
    users.cleo.attempts = users.dan.attempts = [];
    clock.setSystemTime(Date.parse('2020-10-16'));
    await trial.fetch(1);
    clock.setSystemTime(Date.parse('2020-11-01'));
    users.dan.isSuspended = true;
    await trial.fetch(1);
    expect(points()).to.include({cleo: 0, dan: undefined});
    expect(findAbsentees(1, grades())).to.equal(undefined);
    expect(texts()).to.match(/Dan Roe .*suspended/).and.to.not.include('worksheet');
  });

  it('keeps the course\'s date, and lists Moodle\'s other one', async () => {
    moodle.due = '19 23:59';
    users.ada.attempts = [work(8, '18 12:00')];
    await trial.fetch(1);
    expect(points()).to.include({ada: 6});
    expect(texts()).to.include('the course\'s date counts').and.to.not.match(/worksheet|profile/);
  });

  it('has times that no change of the course\'s zone puts in doubt', async () => {
    users.ada.attempts = [work(8, '17 01:00')];
    await trial.fetch(1);
    trial.edit({timeZone: 'Europe/London'});
    expect(items().map(({kind}) => kind)).to.not.include('odd-time');
  });

  describe('of a lab without a due date', () => {
    beforeEach(() => {
      trial.edit({labs: {1: {points: 10}}});
      users.ada.attempts = [work(8, '18 12:00')];
      users.dan.attempts = [];
    });

    it('prints Moodle\'s date, takes it, and follows it', async () => {
      expect(await trial.fetch(1)).to.match(/In Moodle it is due .*23:59.*That date counts/);
      expect(points()).to.deep.equal({ada: 6, ben: 8, cleo: 8, dan: 0});
      expect(texts()).to.equal('');
      moodle.due = '17 23:59';
      await trial.fetch(1);
      expect(points()).to.include({ada: 7});
      await printedBy(() => undoInCourse(trial.open()));
      await printedBy(() => compactCourse(trial.open()));
      expect(points()).to.include({ada: 6});
      await printedBy(() => extendDueDate(trial.open(), {student: 'ada', lab: '1', time: '2d'}));
      expect(points()).to.include({ada: 8});
    });

    it('asks first if nobody handed in before that date, and again if it moves', async () => {
      moodle.due = '13 23:59';
      users.cleo.override = '14 23:59';
      await trial.fetch(1);
      expect(points()).to.deep.equal({ada: 8, ben: 8, cleo: 8, dan: undefined});
      expect(items()).to.have.length(1);
      expect(texts()).to.include('nobody handed in before it');
      await printedBy(() => confirmItems(trial.open(), [items()[0]!.code!]));
      expect(points()).to.deep.equal({ada: 3, ben: 6, cleo: 7, dan: 0});
      expect(texts()).to.equal('');
      moodle.due = '12 23:59';
      await trial.fetch(1);
      expect(texts()).to.include('nobody handed in before it');
    });

    it('shows Moodle\'s date in the status, and says that a release lacks it', async () => {
      await trial.fetch(1);
      expect(statusLines(trial.open()).join('\n')).to.match(/^ *1 log .*23:59/m);
      const {out} = flotilla(['course', 'release', '1', '--no-proof', '--course', trial.folder]);
      expect(out).to.include('no due date or late rule in the copy: lab 1');
    });

    it('lets no override of the login vouch for last year\'s date', async () => {
      moodle.due = '01 23:59';
      moodle.loginOverride = '19 23:59';
      for (const override of [undefined, moodle.loginOverride]) {
        users.ada.override = override;
        await trial.fetch(1);
        expect(points()).to.deep.equal({ada: 8, ben: 8, cleo: 8, dan: undefined});
        expect(texts()).to.include('nobody handed in before it');
      }
    });

    it('counts overrides where the assignment has no date either', async () => {
      moodle.due = '';
      users.ada.override = '17 23:59';
      await trial.fetch(1);
      expect(points()).to.deep.equal({ada: 7, ben: 8, cleo: 8, dan: undefined});
    });
  });
});
