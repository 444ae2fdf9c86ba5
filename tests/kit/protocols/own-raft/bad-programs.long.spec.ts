/** A program that breaks the protocol, or does not repeat, is told so in one line. */
import {expect} from 'chai';
import path from 'node:path';
import sinon from 'sinon';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';
import {patienceFor} from '../../../../harness/scenario/programs/home-host';
import {LinePipe} from '../../../../harness/scenario/programs/line-pipe';
import type {Patience} from '../../../../harness/scenario/programs/line-pipe';
import {readObject} from '../../../../harness/scenario/programs/wire';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import type {FailureReport} from '../../../../harness/scenario/outcome';
import {eventually} from '../../waiting';
import {ENDLESS_PATIENCE, resultsOn, scenariosNamed} from './programs';

const SILENCE_MS = 1_500;

const odd = (mistake: string): string =>
  `"${process.execPath}" "${path.join(__dirname, 'fixtures/odd-program.js')}" "${mistake}"`;

/** One server lives twice, and its timer rings in each life. Then the test fails, or ends. */
function twoLives(isFailing: boolean): ScenarioDefinition {
  return {
    ...scenariosNamed('alone')[0]!,
    body: async ({cluster}) => {
      await cluster.runFor(10);
      cluster.crash('S1');
      await cluster.restart('S1');
      await cluster.runFor(10);
      if (isFailing) cluster.checkNoLeader();
    },
  };
}

async function failureOf(mistake: string, isFailing = false): Promise<FailureReport | undefined> {
  const runWith = (limits: Patience) => resultsOn(odd(mistake), [twoLives(isFailing)], limits);
  const isSilent = ['hangs', 'no line end'].includes(mistake);
  const [result] = await (isSilent
    ? withTimePassingInSilence(() => runWith({...ENDLESS_PATIENCE, answerMs: SILENCE_MS}))
    : runWith(ENDLESS_PATIENCE));
  return result!.shown.failure;
}

/** The clock stands still until a program writes to standard error that it has fallen silent. */
async function withTimePassingInSilence<Result>(run: () => Promise<Result>): Promise<Result> {
  const clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
  const ask = sinon.spy(LinePipe.prototype, 'ask');
  const isSilent = (pipe: LinePipe): boolean => pipe.hasWrittenErrors && pipe.death === undefined;
  let isOver = false;
  const running = run().finally(() => { isOver = true; });
  const passingTime = eventually('the run ends', () => {
    if (ask.thisValues.some(isSilent)) clock.tick(SILENCE_MS);
    return isOver;
  });
  const [result] = await Promise.all([running, passingTime]).finally(() => sinon.restore());
  return result;
}

async function refusalOf(command: string): Promise<string> {
  return resultsOn(command, []).then(() => 'it started', (error: Error) => error.message);
}

describe('a bad program', () => {
  for (const [mistake, claim] of [
    ['prints', /^The program printed "debug: here" — .*standard error\.$/],
    ['prints only', /^The program printed "debug: here" — standard output is for answers/],
    ['hangs',
      /^The program took too long: it did not answer the timer of S1 within 1.5 s — .* flush/],
    ['no line end', /its answer must end with a newline\.$/],
    ['exits', /^The program ended with exit code 3 before it answered the timer of S1/],
    ['floods', /^The program printed more than 16 MB without a newline/],
    ['floods errors', /^The program wrote more than 4 MB to standard error while it handled/],
    ['no state', /an answer has the fields effects and state/],
    ['unknown effect', /the type of an effect is one of send, append/],
    ['bad effect', /apply has "index", a whole number, and "command"\.$/],
    ['nests', /^The program printed too much — the line is nested/],
    ['throws', /^S1 threw KeyError: 'term' \(raft\.py:7\)/],
  ] as const) {
    it(`gets one clear line: ${mistake}`, async () => {
      expect((await failureOf(mistake))?.parts.claim).to.match(claim);
    });
  }

  it('has its last error output in the failure, and a new process for the next test', async () => {
    const results = await resultsOn(odd('exits'), [twoLives(false), twoLives(false)]);
    for (const {shown: {failure}} of results) {
      expect(failure?.parts.facts).to.deep.equal([{who: 'stderr', what: 'out of luck'}]);
      expect(failure?.trace.length, 'it has booted').to.be.above(0);
    }
  });

  it('is refused before any test if it is missing, or speaks another version', async () => {
    expect(await refusalOf('no-such-raft')).to.match(/there is no "no-such-raft" here/);
    expect(await refusalOf(odd('version'))).to.match(/this kit speaks version 1/);
  });
});

describe('a program', () => {
  for (const mistake of ['clock', 'chance', 'shares']) {
    it(`does not repeat, and is shown the first effect that differs: ${mistake}`, async () => {
      const {claim = '', facts = []} = (await failureOf(mistake))?.parts ?? {};
      expect(claim).to.match(/^The program is not deterministic: S1 answered its input number 2/);
      expect(facts[1]?.what).to.match(/^append /);
      expect(facts[1]?.what).to.not.equal(facts[2]?.what);
    });
  }

  it('may write anything to standard error, which goes into the trace', async () => {
    const failure = await failureOf('logs', true);
    expect(failure?.parts.rule).to.equal('leadership-ends-in-time');
    const logs = failure?.trace.steps.filter(step => step.kind === 'effect' &&
      step.effect.kind === 'log' && step.effect.line.startsWith('real time'));
    expect(logs?.map(({atMs}) => atMs)).to.deep.equal([5, 15]);
  });

  it('may write CRLF, a byte order mark, and null for no effects', async () => {
    expect(await failureOf('windows')).to.equal(undefined);
  });
});

describe('a number in an answer', () => {
  const sending = (number: string) => () => readObject(`{"effects":[{"id":${number}}]}`);

  it('is refused if it would come back changed', () => {
    for (const number of ['9007199254740993', '-1152921504606846976', '1e400']) {
      expect(sending(number)).to.throw(`answered with the number ${number} —`);
    }
  });

  it('may be exact, a long fraction, text, or only shown', () => {
    for (const number of ['9007199254740991', '0.30000000000000004', '"\\" 9007199254740993"']) {
      expect(sending(number)).to.not.throw();
    }
    expect(() => readObject('{"state":{"hash":9007199254740993}}')).to.not.throw();
  });
});

describe('the command of a program', () => {
  it('has a build\'s time and message if it compiles first', async () => {
    const patience = patienceFor({words: ['go', 'run', '.']});
    expect(patience.startMs).to.be.above(patienceFor({words: ['./raft']}).startMs);
    const silent = `"${process.execPath}" -e "process.stdin.resume()"`;
    expect(await resultsOn(silent, [], {...patience, startMs: 1}).catch(String))
      .to.include('its build may not have finished');
  });

  it('keeps quoted spaces and the backslashes of Windows', () => {
    expect(splitCommand(String.raw`'C:\Program Files\py.exe'  -3 "a b".py`, '--program'))
      .to.deep.equal([String.raw`C:\Program Files\py.exe`, '-3', 'a b.py']);
  });

  it('is refused if it is empty, has an open quote, or needs a shell', () => {
    expect(() => splitCommand(' ', '--program')).to.throw(/takes a command/);
    expect(() => splitCommand('py "a', '--program')).to.throw(/never closed/);
    expect(() => splitCommand('make && ./raft', '--program')).to.throw(/without a shell/);
  });
});
