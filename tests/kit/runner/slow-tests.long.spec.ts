/** Wasteful code and huge files get an answer, and the kit's own tests never see the notice. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {runCommand} from '../../../harness/cli/run';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compile} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {describeSlowTest, findSlowestPlace} from '../../../harness/feedback/report/slow-notice';
import {storyIn} from '../../../harness/runner/replay/story-file';
import {tokenIn} from '../../../harness/runner/replay/token-file';
import {findNamed} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import type {WatchedTest} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {checkTypes} from '../../../harness/scenario/errors/type-check';
import {readNamedFile} from '../../../harness/system/named-file';
import {skipBecause} from '../skip';
import {copyOf, edit, flotilla, program} from '../cli/run-flotilla';

const native = require('../../../harness/system/native-compiler.js') as
  typeof import('../../../harness/system/native-compiler.js');

function useCopy(): (name?: string) => string {
  let mine: ReturnType<typeof copyOf>;
  before(() => { mine = copyOf('reference'); });
  after(() => mine.clean());
  return (name = '') => path.join(mine.path, name);
}

/** Runs a command, presses Ctrl-C at its first notice, and returns its stderr. */
async function stopAtNotice(words: readonly string[], subject: string): Promise<string> {
  const child = spawn(process.execPath, [program, ...words, '--subject', subject], {
    stdio: ['ignore', 'ignore', 'pipe'], env: {...process.env, FLOTILLA_SLOW_NOTICE: 'on'},
  });
  let said = '';
  child.stderr.on('data', text => {
    said += String(text);
    if (said.includes('Ctrl-C')) child.kill('SIGINT');
  });
  await once(child, 'close');
  expect(child.signalCode, said).to.equal('SIGINT');
  return said;
}

describe('the notice about a slow test', () => {
  const at = useCopy();
  let place: string;
  before(() => {
    // A copy that replaces the array would be counted, and the long request left out.
    const copying = 'this.entries.push(this.entries.concat(entry).reverse().slice()[0]!)';
    edit(at(), 'log.ts', 'this.entries.push(entry)', `\n${copying}`);
    const line = fs.readFileSync(at('log.ts'), 'utf8').split('\n').indexOf(`${copying};`) + 1;
    place = `mine/log.ts:${line}`;
  });

  it('is off in the kit\'s own tests', () => {
    expect(process.env['FLOTILLA_SLOW_NOTICE']).to.equal('off');
  });

  it('names the line that copies a log for each entry, and Ctrl-C ends the run', async () => {
    const said = await stopAtNotice(['test', 'log', '--id', 'direct-long-request'], at());
    expect(said).to.include('It tries a request with 150000 entries.');
    expect(said).to.include(place);
  });

  it('names that line in a student\'s own unit test too', async () => {
    fs.writeFileSync(at('large.test.ts'), `import {RaftLog} from '#solution/log';
      const entries = new Array(10_000).fill({term: 1, command: 0});
      it('fills logs', () => {
        for (let turn = 0; turn < 1_000; turn++) new RaftLog().appendEntries(0, 0, entries);
      });`);
    const said = await stopAtNotice(['test', at('large.test.ts')], at());
    expect(said).to.include('is still running: fills logs\n  Much of the time');
    expect(said).to.include(place);
  });

  it('names two lines that share the time, and none if the time goes elsewhere', () => {
    const places = Object.entries({'a.ts:10': 60, 'a.ts:9': 30, 'a.ts:8': 1})
      .map(([place, time]) => ({functionName: 'add', place, time, isExact: true}));
    expect(findSlowestPlace(places, 100)?.place).to.equal('a.ts:9 and a.ts:10');
    expect(findSlowestPlace(places, 1_000)).to.equal(undefined);
    expect(findSlowestPlace([], 0)).to.equal(undefined);
  });

  it('gives a direct test\'s size, or else its number of cases', async () => {
    const show = sinon.spy((test: WatchedTest) => test.work);
    const usualWatch = registry.testWatch;
    const options = {subject: findSubject('reference'), host: new InProcessHost({})};
    const tests = registry.homeScenariosOf(findNamed('replication'))
      .filter(({name}) => ['direct-request', 'direct-leader-commit'].includes(name));
    registry.testWatch = {show, end: () => undefined};
    try {
      for (const test of tests) await resultOf(test, options);
    } finally {
      registry.testWatch = usualWatch;
      await options.host.close();
    }
    expect(show.returnValues.join()).to.match(/logs with up to 30000 entries,+\d+ cases?$/);
  });

  it('guesses no cause if the time goes into the number of events', () => {
    const slowest = {functionName: 'ask', place: 'a.ts:9', time: 1, isExact: true};
    const notice = (inputCount: number): string =>
      describeSlowTest({title: 'asks', runCount: 1, work: '1 case', inputCount, slowest}).join();
    expect(notice(3)).to.include('Does that code copy').and.to.not.include('events');
    expect(notice(20_000)).to.include('20,000 events').and.to.not.include('Does that code');
  });

  it('counts the runs and events of a test that names no size', () => {
    expect(describeSlowTest({title: 'agrees', runCount: 20, inputCount: 4_000}).at(-1))
      .to.equal('It asks for 20 runs. So far, your code has been given about 4,000 events.');
  });
});

describe('the alarm for a slow test', () => {
  const at = useCopy();

  it('sees a long input that follows many quick ones', async () => {
    fs.writeFileSync(at('listener.js'), `exports.ringAlarm = ({data, hasLongInputs}) =>
      Atomics.store(data, 0, hasLongInputs ? 1 : -1);`);
    const data = new Int32Array(new SharedArrayBuffer(4));
    const watchdog = Watchdog.start(Infinity)!;
    watchdog.waitForThread();
    watchdog.setAlarm({afterMs: 1_000, usesRealTime: false, modules: [at('listener.js')], data});
    // The pause lets the thread read the alarm before the inputs begin.
    Atomics.wait(data, 0, 0, 200);
    for (let input = 0; input < 10_000; input++) watchdog.progress(1);
    let answer = 0;
    for (let turn = 0; answer === 0 && turn < 1e10; turn++) answer = Atomics.load(data, 0);
    await watchdog.stop();
    expect(answer).to.equal(1);
  });
});

describe('a source file that is nested too deeply', () => {
  const at = useCopy();
  afterEach(() => sinon.restore());

  it('is refused once, spares its neighbours, and ends the type check', async function refuse() {
    if (native.nativeCompiler() === undefined) skipBecause(this, 'needs the native compiler');
    fs.writeFileSync(at('deep.ts'), `export const list = ${'['.repeat(100_000)};`);
    fs.writeFileSync(at('sound.ts'), `export const answer = 42; // ${at()}`);
    const compiler = sinon.stub(native, 'compileNatively').callThrough();
    // A compiler that has run out of time returns no file.
    compiler.onFirstCall().returns(new Map());

    expect(compile(at('sound.ts'))).to.include('42');
    expect(() => compile(at('deep.ts'))).to.throw('nested too deeply');
    expect(compiler.firstCall.args[1]).to.include({withinMs: 5_000});
    expect(compiler.args.filter(([sources]) => sources.has(at('deep.ts')))).to.have.length(1);

    const clock = sinon.useFakeTimers({toFake: ['setInterval', 'clearInterval']});
    const checking = checkTypes({name: 'mine', folder: at()}, ['deep.ts']).catch(String);
    clock.tick(5_000);
    expect(await checking).to.include('mine/deep.ts is nested too deeply');
  });
});

describe('a type check that takes too long', () => {
  afterEach(() => sinon.restore());

  it('is ended, and the code is not blamed for a busy machine', async () => {
    const clock = sinon.useFakeTimers({toFake: ['setInterval', 'clearInterval']});
    const checking = checkTypes(findSubject('reference'), ['log.ts']).catch(String);
    clock.tick(600_000);
    expect(await checking).to.match(/took over \d+ s\. If this computer was busy, test again/);
  });
});

describe('a file that is named on the command line', () => {
  const at = useCopy();
  const BYTES_MAX = 16 * 2 ** 20;
  const REFUSAL = 'is too large: this command reads at most 16 MiB';
  const makeFile = (name: string, byteCount = BYTES_MAX + 1): string => {
    fs.writeFileSync(at(name), '');
    fs.truncateSync(at(name), byteCount);
    return at(name);
  };

  it('is read up to 16 MiB, and refused beyond that', async () => {
    expect(readNamedFile(makeFile('full.top', BYTES_MAX)).length).to.equal(BYTES_MAX);
    expect(() => storyIn(makeFile('huge.story'))).to.throw(REFUSAL);
    expect(() => tokenIn(makeFile('huge.replay'))).to.throw(REFUSAL);
    expect(await runCommand(makeFile('huge.ts'), {}).catch(String)).to.include(REFUSAL);
  });

  it('is not called missing by hunt', () => {
    expect(flotilla(['hunt', 'election', makeFile('caught.ts')]).err).to.include(REFUSAL);
  });

  it('is refused by test too, in one line', () => {
    const {code, err} = flotilla(['test', makeFile('huge.test.ts')]);
    expect(code).to.equal(2);
    expect(err).to.match(new RegExp(`^flotilla: .*huge.test.ts ${REFUSAL}\n$`));
  });
});
