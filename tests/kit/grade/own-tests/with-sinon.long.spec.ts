/**
 * sinon in students' own tests: its spies, its stubs and its clock do the same wherever they run.
 */
import {expect} from 'chai';
import {bySize} from '../../full-size';
import {BROKEN, CORRECT, HEAD, Submission, verdictOf} from './both-ways';

const SINON = `import sinon from 'sinon';\n${HEAD}`;

const USES_ALL = `${SINON}
const wait = (ms: number) => new Promise(resolve => setTimeout(resolve, ms));

describe('sinon', () => {
  afterEach(() => sinon.restore());

  it('spies on a function', () => {
    const log = new RaftLog();
    const spy = sinon.spy();
    for (const term of [1, 1, 2]) log.append({term, command: null});
    log.entriesFrom(2).forEach(({term}) => spy(term));
    sinon.assert.calledTwice(spy);
    expect(spy.args).to.deep.equal([[1], [2]]);
  });
  it('spies on a log, and stubs one', () => {
    const log = new RaftLog();
    const append = sinon.spy(log, 'append');
    log.append({term: 1, command: 'a'});
    expect(append.returnValues).to.deep.equal([1]);
    sinon.stub(log, 'termAt').returns(9);
    expect(log.termAt(1)).to.equal(9);
    sinon.restore();
    expect(log.termAt(1)).to.equal(1);
  });
  it('stubs chance', () => {
    sinon.stub(Math, 'random').returns(0.5);
    expect(Math.random()).to.equal(0.5);
  });
  it('silences the whole console', () => {
    const silent = sinon.stub(console);
    console.log('a');
    sinon.assert.calledOnce(silent.log);
  });
  it('has a sandbox that starts with a clock', () => {
    const sandbox = sinon.createSandbox({useFakeTimers: true});
    try {
      setTimeout(() => 0, 5).close();
      expect(sandbox.clock.countTimers()).to.equal(0);
    } finally {
      sandbox.restore();
    }
  });
  it('has a clock', async () => {
    await wait(40);
    const before = Date.now();
    const clock = sinon.useFakeTimers(1_000);
    const rung = sinon.spy();
    setTimeout(rung, 50, 'x');
    const stopped = setInterval(rung, 10);
    clearInterval(stopped);
    clock.tick(49);
    sinon.assert.notCalled(rung);
    clock.tick(1);
    sinon.assert.calledOnceWithExactly(rung, 'x');
    expect([Date.now(), new Date().getTime(), performance.now()]).to.deep.equal([1_050, 1_050, 50]);
    expect(new Date(5) instanceof Date).to.equal(true);
    await Promise.all([wait(5), clock.tickAsync(5)]);
    clock.restore();
    await wait(10);
    expect(Date.now() - before).to.be.within(10, 1_000);
  });
});
`;

const FORGETS = `${SINON}
it('forgets to restore the clock', () => {
  sinon.useFakeTimers();
  setTimeout(() => { throw new Error('nobody lets time pass'); }, 5);
});
it('finds it as it was left', async () => {
  expect(Date.now()).to.equal(0);
  await Promise.resolve();
  expect(() => sinon.useFakeTimers()).to.throw(/fake timers twice/);
});
`;

describe('students\' tests with sinon', () => {
  for (const [what, text, usualLogs] of [
    ['may use its spies, stubs and clock', USES_ALL, 1],
    ['may forget to restore its clock: each run has one of its own', FORGETS, 2],
  ] as const) {
    it(what, async () => {
      const among = [...CORRECT.slice(0, 2), ...BROKEN.slice(0, 1)]
        .slice(0, bySize({usual: usualLogs, full: Infinity}));
      const submission = new Submission(text);
      const home = (await submission.atHome(among)).map(run => verdictOf(run, true));
      const graded = (await submission.graded(among)).map(run => verdictOf(run, true));
      submission.dispose();

      const count = text.match(/^ *it\(/gm)?.length;
      expect(home).to.deep.equal(among.map(() => `${count} passed, 0 failed`));
      expect(graded).to.deep.equal(home);
    });
  }
});
