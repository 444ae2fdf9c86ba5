/** A print is never lost: each kind of test, each ending, and each way to print. */
import {expect} from 'chai';
import sinon from 'sinon';
import {checkEffects} from '../../../../harness/host/process/effect-shape';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {output} from '../../../../harness/feedback/report/output';
import {sparedBy} from '../../../../harness/runner/replay/token-run';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import type {ScenarioResult, Verdict} from '../../../../harness/scenario/outcome';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {PrintingCode, findTest, printedBlock, reportOf, runPrinting} from './printing-code';
import type {Insertion} from './printing-code';

type Place = Omit<Insertion, 'code'>;

const ENCODE: Place = {file: 'framing.ts', after: 'function encodeFrame('};
const VOTE: Place = {file: 'election.ts', after: 'function handleRequestVote('};
const PEEK = 'console.log("peek");';

const KINDS: readonly (readonly [kind: string, lab: string, test: string, Place, who: string])[] = [
  ['the warm-up', 'warm-up', 'two-leaders',
    {file: 'warm-up/vote.ts', after: 'function onVoteForMe('}, 'ms  S\\d'],
  ['an object of lab 0', '0', 'first-road',
    {file: 'states/traffic-light.ts', after: 'function nextState('}, 'ms  the object'],
  ['an object of lab 1', '1', 'append', {file: 'log.ts', after: '  append('}, 'ms  the object'],
  ['an object of lab 2', '2', 'encode-1', ENCODE, 'ms  the object'],
  ['a row of a table', '5', 'up-to-date-1', VOTE, 'ms  S\\d'],
  ['a random world', '5', 'random-three', VOTE, 'ms  S\\d'],
  ['a search of every schedule', '8', 'every-schedule',
    {file: 'global-snapshots/snapshots.ts', after: 'function receiveMarker('}, 'search  S\\d'],
  ['a timer of lab 6', '6', 'timer-1',
    {file: 'timing.ts', after: '  start('}, 'ms  S\\d'],
  ['a restart of lab 7', '7', 'restored-4',
    {file: 'persistence.ts', after: '  restore('}, 'ms  S\\d'],
  ['lab 12', '12', 'alone', {file: 'own-raft/raft.ts', after: 'function createServer('}, 'ms  S1'],
  ['a student\'s graded tests', '1', 'own-tests',
    {file: 'tests/log.test.ts', after: 'function logOf('}, 'ms  Your test file'],
];

const ENDINGS: readonly (readonly [ending: string, code: string, Verdict])[] = [
  ['passes', '', 'passed'],
  ['gives a wrong answer', 'return undefined;', 'failed'],
  ['throws', 'throw new Error("no");', 'failed'],
  ['meets a todo', 'require("#raft").todo(1, "it");', 'not written'],
  ['never ends', 'for (;;);', 'failed'],
];

const WAYS: readonly (readonly [code: string, shown: string])[] = [
  ...['log', 'info', 'warn', 'error', 'debug', 'trace', 'dirxml', 'group', 'groupCollapsed']
    .map(method => [`console.${method}("by", "${method}")`, `by ${method}`] as const),
  ['console.table([{a: 1}], ["a"])', '[ { a: 1 } ]'],
  ['console.dir([[[[[[7]]]]]], {depth: null})', '7'],
  ['console.dir({a: {b: 1}}, {depth: 0})', '{ a: [Object] }'],
  ['console.assert(false, "oh")', 'Assertion failed oh'],
  ['console.count("calls"); console.count("calls")', 'calls: 2'],
  ['console.time("t"); console.timeLog("t", "half")', 't: 0ms half'],
  ['console.time(); console.timeEnd()', 'default: 0ms'],
  ['globalThis.console.log("%d votes", 2)', '2 votes'],
  ['void Promise.resolve().then(() => console.log("later"))', 'later'],
  ['server.log("by the server")', 'by the server'],
  ['console.log("a\\u001b[2J\\rb")', 'a\\u001b[2J\\u000db'],
  ['console.log("x".repeat(2005))', 'x... (5 more characters)'],
];

const code = new PrintingCode();
const filesByName = new Map<string, string>();

function testKinds(): void {
  for (const [kind, lab, name, place, who] of KINDS) {
    for (const [ending, rest, verdict] of ENDINGS) {
      // Lab 12 has no '#raft'.
      const last = lab === '12' ? rest.replace('#raft', '#own-raft') : rest;
      const subject = code.add({...place, code: PEEK + last});
      it(`of ${kind}, if the code ${ending}`, async () => {
        const result = await runPrinting(findTest(lab, name), subject());

        expect(result.verdict).to.equal(verdict);
        expect(printedBlock(result)).to.match(new RegExp(`${who}  peek\n`));
      });
    }
  }
}

function testWays(): void {
  const subject = code.add({...VOTE, code: WAYS.map(([way]) => `${way};`).join('\n')});
  let block = '';
  before(async () => {
    block = printedBlock(await runPrinting(findTest('5', 'up-to-date-1'), subject()));
  });
  for (const [way, shown] of WAYS) {
    it(`by ${way}`, () => {
      expect(block).to.include(shown);
    });
  }

  const atLoad = code.add({
    file: 'log.ts',
    code: 'console.log("top"); new class { constructor() { console.log("new"); } };',
  });
  it('at the top level and in a constructor', async () => {
    expect(printedBlock(await runPrinting(findTest('1', 'empty'), atLoad())))
      .to.equal('Your code printed:\n  t=0ms  the object  top\n  t=0ms  the object  new\n');
  });

  const twoLines = code.add({...ENCODE, code: 'console.log("one\\ntwo");'});
  it('of several lines', async () => {
    expect(printedBlock(await runPrinting(findTest('2', 'encode-1'), twoLines())))
      .to.include('  t=0ms  the object  one\n                     two\n');
  });
}

function testCutInputs(): void {
  const alone = findTest('12', 'alone');
  const withBody = (body: ScenarioDefinition['body']): ScenarioDefinition => ({...alone, body});
  const subject = code.add({
    file: 'own-raft/raft.ts', after: 'function createServer(',
    code: 'setTimeout(() => { environment.send("S9", 1); console.log("after"); }, 5);',
  });
  const crashing = code.add({
    file: 'own-raft/raft.ts', after: 'function createServer(',
    code: 'setTimeout(() => { environment.append(1); console.log("after"); }, 5);',
  });

  it('after the effect that broke a rule', async () => {
    const result = await runPrinting(withBody(({cluster}) => cluster.runFor(9)), subject());
    expect(result.shown.failure?.parts.rule).to.equal('sends-to-known-servers');
    expect(printedBlock(result)).to.match(/t=\dms {2}S1 {2}after\n/);
  });

  it('after a crash, with a mark', async () => {
    const result = await runPrinting(withBody(async ({world}) => {
      world.crashAfter('S1', ({kind}) => kind === 'append');
      await world.run(9);
    }), crashing());
    expect(printedBlock(result)).to.include('S1  (after the crash, so this never happened) after');
  });
}

function printing(count: number): string {
  return `for (let n = 1; n <= ${count}; n++) console.log(n);`;
}

function run(subject: () => Subject): Promise<ScenarioResult> {
  return runPrinting(findTest('1', 'empty'), subject());
}

function testFloods(): void {
  const thousand = code.add({file: 'log.ts', code: printing(1000)});
  const tooMany = code.add({file: 'log.ts', code: printing(25_000)});
  const endless = code.add({file: 'log.ts', code: 'for (;;) console.log("again");'});
  const syncing = code.add({
    file: 'own-raft/raft.ts', after: 'function createServer(',
    code: 'for (;;) try { environment.sync(); } catch { continue; }',
  });

  it('shows both ends, counts the rest, and writes all to a file', async () => {
    const lines = printedBlock(await run(thousand)).trimEnd().split('\n');

    expect(lines).to.have.length(63);
    expect(lines.slice(30, 33)).to.deep.equal(
      ['  t=0ms  the object  30', '  ... 940 more lines ...', '  t=0ms  the object  971']);
    expect(lines.at(-1)).to.equal('All prints are in traces/1-empty-prints.txt');
    expect(filesByName.get('1-empty-prints.txt')!.trimEnd().split('\n')).to.have.length(1000);
  });

  it('fails no test, and says what one step does not keep', async () => {
    const result = await run(tooMany);

    expect(result.verdict).to.equal('passed');
    expect(printedBlock(result)).to.include('the object  25000\n');
    expect(filesByName.get('1-empty-prints.txt')).to.include('(4970 more lines of this step');
  });

  it('does not hide an endless loop', async () => {
    const result = await run(endless);

    expect(result.shown.failure?.parts.claim).to.include('Your code does not end');
    expect(printedBlock(result)).to.include('the object  again');
  });

  it('is unlike a flood of other effects, which stops a server that catches errors', async () => {
    const {shown} = await runPrinting(findTest('12', 'alone'), syncing());

    expect(shown.failure?.parts.claim)
      .to.match(/^S1 answered one input with more than 20000 effects \(reference.own-raft/);
  });

  it('passes from a box in another process, beside the most effects', () => {
    const effects = [{kind: 'log', line: ''}, {kind: 'sync'}]
      .flatMap(effect => Array.from({length: 20_050}, () => effect));
    expect(checkEffects(JSON.stringify([effects]), 1)[0]).to.have.length(40_100);
    const prints = Array.from({length: 20_101}, () => effects[0]);
    expect(() => checkEffects(JSON.stringify([prints]), 1)).to.throw('more than');
  });
}

function testSeeds(): void {
  const inEverySeed = code.add({...VOTE, code: printing(31)});
  const onceInEverySeed = code.add({file: 'election.ts', code: PEEK});

  it('shows all seeds if they print little', async () => {
    const result = await runPrinting(findTest('5', 'up-to-date-1'), onceInEverySeed(), [1, 2]);

    expect(printedBlock(result))
      .to.match(/^Your code printed with seed 1:\n.* peek\n[^]*with seed 2:\n.* peek\n/)
      .and.not.include('traces/');
  });

  it('otherwise shows one seed, and writes all seeds to the file', async () => {
    const result = await runPrinting(findTest('5', 'random-three'), inEverySeed(), [4, 9]);

    expect(printedBlock(result)).to.match(/^Your code printed with seed 4:[^]*prints of 2 seeds/);
    expect(filesByName.get('5-random-three-prints.txt')).to.match(/^Seed 4\n[^]*\nSeed 9\n/);
  });
}

function testLargerRuns(): void {
  const subject = code.add({...ENCODE, code: `${PEEK} if (typeof message === 'string') throw 1;`});
  const runAll = async (): Promise<ScenarioResult[]> => {
    const results = [];
    for (const name of ['encode-1', 'encode-2', 'encode-3', 'encode-4', 'encode-5', 'encode-6']) {
      results.push(await runPrinting(findTest('2', name), subject()));
    }
    return results;
  };

  it('has one line, with the command of a failing test that printed', async () => {
    const results = await runAll();
    const failed = results.find(({verdict}) => verdict === 'failed')!;
    const report = reportOf(results, {commandFor: ({name}) => `run ${name}`});

    expect(failed).to.not.equal(results[0]);
    expect(report.match(/^Your code printed.*/gm))
      .to.deep.equal([`Your code printed in 6 tests. To see one: run ${failed.name}`]);
  });

  it('offers the replay if a test has no command of its own', async () => {
    expect(reportOf(await runAll(), {testedSubject: {name: 'a', folder: 'a', named: 'mine'}}))
      .to.match(/To see one: npx flotilla replay 2-encode-\d-s1-v\S+ --subject mine\n/);
  });
}

function testNoOtherChange(): void {
  const everywhere = code.add({...VOTE, code: 'console.log(1); console.log(2); console.log(3);'});

  it('moves no crash of a random world', async () => {
    const test = findTest('5', 'random-three');
    const costs = ({shown}: ScenarioResult): unknown => [shown.messages, shown.bytes];
    for (const seed of [1, 2, 3, 4]) {
      const silent = await runPrinting(test, findSubject('reference'), [seed]);
      expect(costs(await runPrinting(test, everywhere(), [seed]))).to.deep.equal(costs(silent));
    }
  });

  it('moves it as it used to for the token of an earlier version', async () => {
    const test = findTest('5', 'random-three');
    const messagesWith = async (version: string): Promise<number> => {
      const token = {lab: 5, name: test.name, seed: 2, off: [], version};
      const host = new InProcessHost();
      const {outcome} =
        await runSeed(test, {subject: everywhere(), host, seed: 2, ...sparedBy(token, test)});
      await host.close();
      return outcome.messages;
    };

    // Version 0.4.0 printed the first number for this code.
    expect([await messagesWith('0.4.0'), await messagesWith('0.5.0')]).to.deep.equal([86, 81]);
  });

  it('is in no result that did not ask for it, such as the grader\'s', async () => {
    const host = new InProcessHost();
    const result = await resultOf(findTest('5', 'up-to-date-1'), {subject: everywhere(), host});
    await host.close();
    expect(result).to.include({verdict: 'passed'}).and.not.have.property('prints');
  });

  it('is not a line of the given half of a server', async () => {
    const lines: string[] = [];
    const result = await runPrinting({
      ...findTest('5', 'random-three'),
      body: async ({world}) => {
        world.observe({effect: (_box, effect) => effect.kind === 'log' && lines.push(effect.line)});
        world.deliver('S2', 'S1', '{"type":"Gossip"}');
        await world.run(world.nowMs);
      },
    }, findSubject('reference'));

    expect(lines.join()).to.include('Gossip');
    expect(result).to.not.have.property('prints');
  });
}

describe('prints', () => {
  let keepTrace: sinon.SinonStub;
  before(() => {
    code.write();
    keepTrace = sinon.stub(output, 'keepTrace').callsFake((name, text) => {
      filesByName.set(name, text);
      return `traces/${name}`;
    });
  });
  after(() => {
    keepTrace.restore();
    code.remove();
  });

  describe('a run of one test shows the prints', testKinds);
  describe('it shows a print', () => {
    testWays();
    testCutInputs();
  });
  describe('a flood of prints', testFloods);
  describe('a test with several seeds', testSeeds);
  describe('a larger run', testLargerRuns);
  describe('a print', testNoOtherChange);
});
