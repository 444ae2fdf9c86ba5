/** A direct test's failure names the right call, and gives only a reason that fits. */
import {expect} from 'chai';
import {CaseFailed, CaseRun} from '../../../../harness/guests/direct/case-run';
import type {CaseStory} from '../../../../harness/guests/direct/case-story';
import {directCase, serverTest} from '../../../../harness/guests/direct/direct-test';
import type {DirectHead} from '../../../../harness/guests/direct/direct-test';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {FIRST_LINES, renderFailure} from '../../../../harness/feedback/failure/render-failure';
import {
  failureOfFault, failureOfMismatch,
} from '../../../../harness/scenario/errors/direct-failures';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {failed} from '../report/trace-builder';

type Body = (run: CaseRun) => void | Promise<void>;

const HEAD: DirectHead = {step: 1, name: 'any', title: 'a rule', calls: 'log.discardThrough'};
const THROWN: FailureParts = {
  kind: 'contract', rule: 'survives-every-input', why: {source: '§2', text: 'Servers crash.'},
  claim: 'Your code threw Error: no — a server must not throw, whatever it receives.',
};
const log = {
  append: (_command: unknown): number => 1,
  termAt: (_index: number): number => 0,
  entryAt: (_index: number): never => {
    throw new Error('no');
  },
};

async function failureOf(body: Body, why?: DirectHead['why']): Promise<FailureParts> {
  let story: CaseStory | undefined;
  const test = directCase({...HEAD, ...why !== undefined && {why}}, body);
  try {
    await body(new CaseRun(told => {
      story = structuredClone(told);
    }));
  } catch (error) {
    const found = {test, file: '1-log/direct/log', source: '§7', story};
    const {parts} = error instanceof CaseFailed ? failureOfMismatch(error.mismatch, found)
      : failureOfFault(THROWN, found);
    expect(parts.claim).to.match(FIRST_LINES.contract);
    return parts;
  }
  throw new Error('the case has passed');
}

/** Runs `body` after a call, and then fails. */
function afterAppend(body: Body): Body {
  return async run => {
    run.call(log, 'append', 'a');
    await body(run);
    run.expect('lastIndex', 0, 1);
  };
}

describe('the headline of a direct test', () => {
  const long = Array.from({length: 20}, (_, term) => ({term}));
  const HEADLINES: readonly (readonly [claim: string, call: string | undefined, Body])[] = [
    ['After append(\'a\'), lastIndex is 0 — it must be 1.', 'append', () => undefined],
    [
      'After append(\'a\'), termAt(1) is 0 — it must be 9.', 'append',
      run => run.expect('result', run.read(log, 'termAt', 1), 9),
    ],
    ['After append(…), lastIndex', 'append', run => void run.call(log, 'append', long)],
    ['After append(\'a\') and a wait of 1 ms, ', 'append', run => run.wait(1)],
    ['After append(\'a\') and the events that followed, ', 'append', run => run.note('S2 is cut')],
    ['After start(), ', 'start', run => run.act('S1 boots: start()', () => undefined)],
    ['After receive(…), ', 'receive', run => run.act('A arrives', () => undefined, 'receive')],
    ['After the step "the sync ends", ', undefined, run => run.act('the sync ends', () => {})],
    [
      'After append(\'a\'), sent[15].term is 15 — it must be 0.', 'append',
      run => run.expect('sent', long, long.with(15, {term: 0})),
    ],
    [
      'After append(\'a\'), the length of the list is 20 — it must be 19.', 'append',
      run => run.expect('the list', long, long.slice(0, -1)),
    ],
    [
      'After append(\'a\'), lastIndex is 0 — it must be 1. In this test, T is 9 ms and max is 2.',
      'append',
      run => {
        run.noteSettings({T: '9 ms'});
        run.noteSettings({max: 2});
      },
    ],
    [
      'During entryAt(1), your code threw Error: no — it must not throw.', 'entryAt',
      run => run.read(log, 'entryAt', 1),
    ],
    ['After append(\'a\'), your code threw', 'append', () => log.entryAt(1)],
  ];

  for (const [claim, call, body] of HEADLINES) {
    it(`can be: ${claim}`, async () => {
      const parts = await failureOf(afterAppend(body));
      expect(parts.claim.slice(0, claim.length)).to.equal(claim);
      expect(parts.call).to.equal(call);
      expect(parts.functions).to.eql([HEAD.calls]);
    });
  }

  it('gives no setting of an earlier step', async () => {
    const {claim} = await failureOf(run => {
      run.noteSettings({T: '9 ms'});
      return afterAppend(() => undefined)(run);
    });
    expect(claim).to.equal('After append(\'a\'), lastIndex is 0 — it must be 1.');
  });
});

describe('the reason of a direct test', () => {
  async function reasonOf(body: Body, why?: DirectHead['why']): Promise<string | undefined> {
    return (await failureOf(afterAppend(body), why)).why?.text;
  }

  it('is the one that is closest to the expectation', async () => {
    const inStretch = (why?: string): Body => run =>
      run.because('stretch', () => run.expect('result', {term: 1}, {term: 2}, why));
    expect(await reasonOf(inStretch('own'), {result: 'head'})).to.equal('own');
    expect(await reasonOf(inStretch(), {result: 'head'})).to.equal('stretch');
    expect(await reasonOf(run => run.expect('result', {term: 1}, {term: 2}), {result: 'head'}))
      .to.equal('head');
  });

  it('is none if it may be about another expectation', async () => {
    expect(await reasonOf(() => undefined, 'the whole test')).to.equal(undefined);
    expect(await reasonOf(() => undefined, {result: 'head'})).to.equal(undefined);
    expect(await reasonOf(run => run.because('over', () => run.settle(0)))).to.equal(undefined);
  });

  it('may be a plain string if a serverTest expects just one thing', () => {
    const head = {...HEAD, why: 'one'};
    const votes = {state: {}, changes: {votedFor: 'S2'}};
    expect(serverTest(head, [votes, {state: {}}]).why).to.eql({votedFor: 'one'});
    expect(serverTest(head, [{state: {}, returns: {term: 1}}]).why).to.eql({'result.term': 'one'});
    expect(serverTest(head, [{...votes, resetsTimer: true}]).why).to.equal('one');
  });

  it('is shown as the purpose of the test if it is about the whole test', async () => {
    const {facts} = await failureOf(afterAppend(() => undefined), 'the whole test');
    expect(facts!.at(-1)).to.eql({who: 'Purpose', what: 'the whole test'});
  });

  it('is not that of the rule if the set-up has failed', async () => {
    const parts = await failureOf(run => run.because('the rule', () =>
      run.setUp('an entry', () => afterAppend(() => run.settle(0))(run))), {lastIndex: 'head'});
    expect(parts.claim).to.match(/^The test stopped in its set-up: after append\('a'\), last/);
    expect(parts.facts!.at(-1)!.what).to.match(/^The test needs an entry\./);
    expect(parts.why).to.equal(undefined);
  });

  it('does not speak of a set-up that is over', async () => {
    const parts = await failureOf(afterAppend(run => run.setUp('an entry', () => run.settle(0))));
    expect(JSON.stringify(parts)).to.not.match(/set-up/i);
  });
});

describe('a long failure of a direct test', () => {
  const words = (word: string, count: number): string => `${word} `.repeat(count).trim();

  for (const linesAtMost of [undefined, 20, 5]) {
    it(`keeps Call, Expected and Got whole in ${linesAtMost ?? 'the usual'} lines`, async () => {
      const parts = await failureOf(run => {
        run.given(words('state', 300));
        for (let n = 0; n < 12; n++) run.call(log, 'append', words('earlier', 30));
        run.call(log, 'append', words('call', 70));
        run.expect('result', words('got', 90), words('wanted', 50));
      });
      const text = renderFailure(failed(parts), {...PLAIN, ...linesAtMost && {linesAtMost}});
      const counts = ['call', 'got', 'wanted'].map(word =>
        text.join(' ').match(new RegExp(`\\b${word}\\b`, 'g'))?.length);
      expect(counts).to.eql([70, 90, 50]);
      expect(text.join('\n')).to.match(/Before +12 earlier calls\n/);
      expect(text).to.have.length.at.most(38);
    });
  }
});
