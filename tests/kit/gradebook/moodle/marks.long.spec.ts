/** An upload goes by the assignment's own grade, and gets past a busy site. */
import {expect} from 'chai';
import type {ServerResponse} from 'node:http';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {statusLines} from '../../../../harness/gradebook/commands/course/course-status';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {Connection} from '../../../../harness/gradebook/moodle/connection';
import {Site} from '../../../../harness/gradebook/moodle/site';
import {progress} from '../../../../harness/system/progress';
import {printedBy} from '../trials/trial-course';
import {ConnectedCourse, failureOf} from './connected-course';
import {MarkedMoodle, USERS} from './marked-moodle';

const {ada, eva, ola} = USERS;

describe('an upload to Moodle', () => {
  let moodle: MarkedMoodle;
  let trial: ConnectedCourse;
  let pauses: sinon.SinonStub;
  const listPoints = () => Object.values(moodle.cells).map(({points}) => points);
  const listMarkItems = () => findAllItems(trial.open(), currentGrades(trial.open()))
    .filter(({kind}) => kind === 'marks-stay');
  const adjust = (name: string, points: string) => printedBy(() =>
    adjustPoints(trial.open(), {student: `${name}@uni.example`, part: '1', points, reason: 'x'}));
  const failSaves = (fail: (response: ServerResponse) => unknown, {arrives = false} = {}) => {
    moodle.intercept = (request, response) => {
      if (!request.key.startsWith(`mod_assign_save_grade assignmentid=1 userid=${eva} `)) {
        return false;
      }
      moodle.intercept = undefined;
      void Promise.resolve(arrives && moodle.answer(request)).then(() => fail(response));
      return true;
    };
  };

  beforeEach(async () => {
    moodle = new MarkedMoodle();
    await moodle.start();
    trial = new ConnectedCourse(moodle.address);
    trial.write('course/students.csv', 'name,email\nAda Lovelace,ada@uni.example\n' +
      'Eva Novak,eva@uni.example\nOla Berg,ola@uni.example\n');
    for (const name of Object.keys(USERS)) {
      trial.handIn(`lab1/${name}@uni.example`, 6, {version: name});
    }
    await trial.grade(1, 'lab1', {at: '2020-10-16 12:00'});
    pauses = sinon.stub(Connection.prototype, 'pause').resolves();
  });
  afterEach(() => {
    sinon.restore();
    moodle.stop();
    trial.remove();
  });

  it('refuses a user report that hides grades, and names the setting', async () => {
    moodle.hidesGrades = true;
    moodle.mark(eva, 7);
    expect(await failureOf(trial.upload(1))).to.match(/^WrongUse: .*"Show grades"/);
    expect(moodle.listSaves()).to.deep.equal([]);
  });

  it('corrects its own grade although the gradebook adds an offset', async () => {
    moodle.offset = -0.5;
    expect(await trial.upload(1)).to.match(/other points for 3 grades.*"Offset"/);
    await adjust('eva', '-2');
    expect(await trial.upload(1)).to.include('6 -> 4').and.match(/back: 1 of 1.*\nexit 0/);
    expect(listPoints()).to.deep.equal([6, 4, 6]);
  });

  for (const [release, isLocking] of [
    ['4.5.17 (Build: 1)', false], ['5.2.3+', false], ['5.2.4', true], ['5.10', true],
    [undefined, true],
  ] as const) {
    it(`${isLocking ? 'leaves' : 'corrects'} a released grade in release ${release}`, async () => {
      Object.assign(moodle, {release, hasWorkflow: true});
      await trial.upload(1);
      moodle.cells[ada]!.state = 'released';
      moodle.cells[eva]!.state = 'readyforrelease';
      const {page} = moodle.cells[ada]!;
      for (const name of Object.keys(USERS)) await adjust(name, '+1');
      const printed = await trial.upload(1);
      expect(listPoints()).to.deep.equal(isLocking ? [6, 6, 7] : [7, 7, 7]);
      if (!isLocking) return;
      expect(moodle.cells[ada]!.page).to.equal(page);
      expect(printed).to.match(/ada.*is "Released": set it to "In review"/)
        .and.match(/eva.*"Ready for release"/).and.match(/exit 1$/);
      moodle.mark(ada, 7);
      expect(await trial.upload(1)).to.match(/ada.*7, with a new page/).and.include('back: 1 of 1');
    });
  }

  it('lists a tutor\'s mark with the command that takes it over, and sends the rest', async () => {
    await adjust('eva', '-7');
    moodle.mark(eva, 6.5);
    const command = 'course adjust "eva@uni.example" 1 +7.5 "marked in Moodle"';
    expect(await trial.upload(1, {dryRun: true})).to.include(command);
    expect(listMarkItems()).to.deep.equal([]);
    await trial.upload(1);
    await adjust('ola', '+1');
    await trial.upload(1);
    expect(listPoints()).to.deep.equal([6, 6.5, 7]);
    expect(statusLines(trial.open(), 'marks-stay').join('\n'))
      .to.include('withholds nothing').and.include('6.5 in Moodle, 0 here').and.include(command);
    await adjust('eva', '+7.5');
    expect(listMarkItems()).to.deep.equal([]);
    expect(await trial.upload(1)).to.include('6.5, with a new page').and.match(/exit 0$/);
    await adjust('eva', '+1');
    expect(listMarkItems()).to.deep.equal([]);
  });

  it('names a partner without an id or an e-mail so that the command finds her', async () => {
    trial.remove();
    trial = new ConnectedCourse(moodle.address);
    trial.write('course/students.csv', 'name,Moodle id\nAda Lovelace,1\nEva Novak,2\n');
    trial.write('course/teams.csv', 'name,team\nAda Lovelace,otters\nEva Novak,otters\n');
    trial.edit({teams: {'1-2': 'teams.csv'}});
    trial.handIn('lab1/otters', 6);
    await trial.grade(1, 'lab1', {at: '2020-10-16 12:00'});
    moodle.mark(eva, 4);
    const [, student, points] = /course adjust "(.*)" 1 (\S+)/.exec(await trial.upload(1))!;
    await printedBy(() =>
      adjustPoints(trial.open(), {student: student!, part: '1', points, reason: 'x'}));
    expect(await trial.upload(1)).to.match(/4, with a new page[^]*exit 0$/);
    expect(listPoints()).to.deep.equal([6, 4, undefined]);
  });

  it('ends that item when the mark is cleared, confirmed or forgotten', async () => {
    moodle.mark(ada, 3);
    moodle.mark(eva, 4);
    moodle.cells[ola]!.override = 5;
    await trial.upload(1);
    const {about} = listMarkItems()[0]!;
    expect(about).to.have.length(3);
    await printedBy(() => confirmItems(trial.open(), [about[1]!.code!]));
    moodle.mark(ada, -1);
    await trial.upload(1);
    expect(listPoints()).to.deep.equal([6, 4, undefined]);
    expect(listMarkItems()[0]!.about.map(({detail}) => detail).join()).to.match(/^5 in[^+]* -1 /);
    await printedBy(() => forgetInCourse(trial.open(), 'ola@uni.example'));
    expect(listMarkItems()).to.deep.equal([]);
    expect(trial.read('results/journal.jsonl')).to.not.include('"user":3');
  });

  it('gets through a site that fails each kind of read once, and shows its progress', async () => {
    const show = sinon.spy(progress, 'show');
    const failed = new Set<string>();
    const statuses = [429, 502, 503, 504, undefined];
    moodle.intercept = ({key}, response) => {
      if (key.includes('save_grade') || failed.has(key)) return false;
      const status = statuses[failed.add(key).size % statuses.length];
      return Boolean(status === undefined ? response.destroy() : response.writeHead(status).end());
    };
    expect(await trial.upload(1)).to.match(/back: 3 of 3.*\nexit 0/);
    expect(moodle.listSaves()).to.have.length(3);
    expect(show.args.flat()).to.include('Sending: 3 of 3');
  });

  const DATED =
    {'date': 'Fri, 16 Oct 2020 12:00:00 GMT', 'retry-after': 'Fri, 16 Oct 2020 12:01:10 GMT'};
  for (const [headers, seconds] of [
    [{}, [0, 1, 4, 15, 40]], [{'retry-after': '7'}, [7, 7, 7, 7, 7]], [DATED, [70, 70]],
    [{'retry-after': '3600'}, []],
  ] as const) {
    it(`gives up after pauses of [${seconds.join(', ')}] seconds`, async () => {
      moodle.intercept = (_request, response) => Boolean(response.writeHead(429, headers).end());
      expect(await failureOf(trial.upload(1))).to.match(/^WrongUse: .*429.*limits the number/);
      expect(pauses.args.flat()).to.deep.equal(seconds);
      expect(moodle.requests).to.have.length(seconds.length + 1);
    });
  }

  it('begins no request during a pause', async () => {
    pauses.restore();
    const clock = sinon.useFakeTimers({toFake: ['setTimeout']});
    const fetched = sinon.stub(globalThis, 'fetch').resolves(new Response());
    const connection = new Connection(`${moodle.root}/`, String);
    const both = [connection.pause(7), connection.post(moodle.root, new URLSearchParams())];
    await clock.tickAsync(6_999);
    expect(fetched.callCount).to.equal(0);
    await clock.tickAsync(1);
    await Promise.all(both);
    expect(fetched.callCount).to.equal(1);
  });

  it('saves again after status 429', async () => {
    failSaves(response => response.writeHead(429, {'retry-after': '2'}).end());
    expect(await trial.upload(1)).to.match(/back: 3 of 3.*\nexit 0/);
    expect(pauses.args).to.deep.equal([[2]]);
  });

  it('keeps a mark that a tutor sets during that pause', async () => {
    failSaves(response => {
      moodle.mark(eva, 9);
      response.writeHead(429).end();
    });
    expect(await trial.upload(1)).to.match(/eva.*somebody has just saved/);
    expect(listPoints()).to.deep.equal([6, 9, 6]);
  });

  it('keeps a mark that a tutor sets while another request\'s pause holds the save', async () => {
    pauses.restore();
    const markInPause = (connection: Connection) => {
      const clock = sinon.useFakeTimers({toFake: ['setTimeout']});
      void connection.pause(7);
      clock.restore();
      setImmediate(() => {
        moodle.mark(eva, 9);
        clock.tick(7_000);
      });
    };
    const call = sinon.stub(Site.prototype, 'call');
    let lookCount = 0;
    call.callsFake(async function (this: Site, name, fields) {
      const answer = await call.wrappedMethod.call(this, name, fields);
      const isLook = name === 'mod_assign_get_submission_status' && fields?.['userid'] === eva;
      if (isLook && ++lookCount === 2) markInPause(this.connection);
      return answer;
    });
    const printed = await trial.upload(1);
    expect(listPoints()).to.deep.equal([6, 9, 6]);
    expect(printed).to.match(/eva.*somebody has just saved/);
  });

  it('stops if the answer to a save asks for a pause of an hour', async () => {
    failSaves(response => response.writeHead(503, {'retry-after': '3600'}).end());
    expect(await failureOf(trial.upload(1))).to.match(/^WrongUse: .*again in 3600 seconds/);
    expect(pauses.args).to.deep.equal([]);
    await trial.upload(1);
    expect(listPoints()).to.deep.equal([6, 6, 6]);
  });

  for (const hasWorkflow of [false, true]) {
    const grade = hasWorkflow ? 'an unreleased grade' : 'a grade';
    it(`finds ${grade} that has arrived without an answer, and saves it once`, async () => {
      moodle.hasWorkflow = hasWorkflow;
      failSaves(response => response.destroy(), {arrives: true});
      expect(await trial.upload(1)).to.match(/back: 3 of 3.*\nexit 0/);
      expect(moodle.listSaves()).to.have.length(3);
    });

    it(`leaves ${grade} that a gateway has lost to the next run`, async () => {
      moodle.hasWorkflow = hasWorkflow;
      failSaves(response => response.writeHead(504).end());
      expect(await trial.upload(1)).to.match(/eva.*The save got no answer/).and.match(/exit 1$/);
      expect(listPoints()).to.deep.equal([6, undefined, 6]);
      expect(await trial.upload(1)).to.match(/back: 1 of 1.*\nexit 0/);
    });
  }
});
