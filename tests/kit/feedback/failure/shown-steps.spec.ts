/**
 * The last steps of a failure show its causes, in few lines and with short names.
 *
 * Read next: harness/feedback/failure/causal-steps.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {userFolder} from '../../../../harness/host/folders.js';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {clientNames} from '../../../../harness/feedback/failure/client-names';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {FailureWriter} from '../../../../harness/feedback/failure/render-failure';
import {shortReplay, tokenIn} from '../../../../harness/runner/replay/token-file';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {readToken, replayCommandFor} from '../../../../harness/scenario/token';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {Trace} from '../../../../harness/world/trace';
import {allMutants, layOver} from '../../mutants/lay-over';
import {mutantsOf} from '../../mutants/mutants-of';

/** The room for steps in a usual report. */
const STEPS = 10;

const SHOWN = [
  [3, 'first-entry-only', 'the request behind a false yes', /S2 ← S1 AppendE[^]*S2 → S1 .*success/],
  [5, 'counts-old-votes', 'the late vote', /\(sent t=\d+ms\) .*granted, term=1\nS1 role/],
  [6, 'K6-believes-itself', 'the read and its answer', /read at (S\d)\n[^]*\1 read returned/],
  [6, 'heartbeats-to-one', 'heartbeats in one line', /\(\d+ like this to S\d\) AppendEntries t/],
  [7, 'a-E3-vote-not-saved', 'the vote and the crash', /votedFor none → S2[^]*S1 crashes/],
  [7, 'c-K16-refused-means-not-done', 'the request, by C1', /KvRequest #2 .* \(C1\)$/m],
  [7, 'c-K1-no-duplicate-detection', 'both applies',
    /applied index \d+ (append.*)\n[^]*applied index \d+ \1/, 'unreliable'],
  [9, 'P-waits-long', 'the lost request and the wait', /cut off\) Prepare[^]*begins to wait/],
  [10, 'C-any-late-result-frees', 'both tasks and the copy', /do map 3\n[^]*\(again[^]*do map 28/],
  [12, 'W-forgets-its-vote', 'both votes and the crash',
    /S3 ← S1 .*RequestVote[^]*S3 crashes[^]*S3 ← S2 .*RequestVote/, 'forgotten-vote'],
  [12, 'counts-old-answers', 'the late answer', /S1 ← S2 \(again, sent .*\) Stored term=1/],
  [12, 'clears-its-vote', 'the change between both votes', /votedFor S\d → none/],
] as const;

const OWN_RAFTS = mutantsOf(12, 'own-raft/raft.ts', {
  'counts-old-answers': {
    mistake: 'An answer counts whatever its term is.', caughtBy: ['late-answers'], says: /applied/,
    edits: [[') this.dispatch(from', " || message.type === 'Stored') this.dispatch(from"]],
  },
  'clears-its-vote': {
    mistake: 'Hearing the leader clears the vote.', says: /both/,
    caughtBy: ['search-elections-three'],
    edits: [['followLeader(): void {', 'followLeader(): void { this.durable.votedFor = null;']],
  },
});

describe('the last steps', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const [lab, id, what, pattern, scenario] of SHOWN) {
    it(`of ${id} show ${what}, whatever the failure's words are`, async () => {
      const mutants = [...OWN_RAFTS, ...allMutants()];
      const mutant = mutants.find(known => known.lab === lab && known.id === id)!;
      const definition = registry.find(findLab(String(lab)), scenario ?? mutant.caughtBy[0]!);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
      const {trace, parts} = shown.failure!;
      const facts = (parts.facts ?? []).map(fact => ({...fact, what: ''}));
      const wordless = {trace, parts: {...parts, facts, claim: '', hint: ''}};

      const steps = stepsThatMatter({trace, parts}, STEPS);

      const text = steps.map(({who, brief}) => `${who} ${brief}`).join('\n');
      expect(text, text).to.match(pattern);
      expect(steps).to.have.length.at.most(STEPS);
      expect(stepsThatMatter(wordless, STEPS)).to.deep.equal(steps);
      expect(stepsThatMatter(wordless, 3 * STEPS)).to.include.deep.members(steps);
    });
  }
});

describe('the steps in a tight room', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('keep the answer and the request of the claim, and mark each gap', async () => {
    const [mutant] = mutantsOf(7, 'kv-client.ts', {
      'forgets-who-answered': {
        mistake: 'Stays with the server that it asked last.', says: /asked S2 first/,
        caughtBy: ['stays-with-the-late'], edits: [['      this.asked = from;\n', '']],
      },
    });
    const test = registry.find(findLab('7'), 'stays-with-the-late');
    const result = await resultOf(test, {subject: layOver(mutant!), host, explain: false});
    const writer = new FailureWriter(result, result.shown.failure!, {...PLAIN, plain: false});
    const whole = writer.lastSteps(8).slice(1);
    const [heading, ...short] = writer.lastSteps(3);

    expect(short.join('\n')).to.match(/S1 answers C1[^]*C1 → S2 +KvRequest #2/);
    expect(heading).to.include('⋮ marks a gap');
    expect(whole.join()).to.not.include('⋮');
    const texts = (rows: readonly string[]) => rows.map(row => row.slice(2).replace(/ +/g, ' '));
    const positions = texts(short).map(text => texts(whole).indexOf(text));
    const gaps = positions.map((position, row) => position !== (positions[row - 1] ?? -1) + 1);
    expect(short.map(row => row.includes('⋮'))).to.deep.equal(gaps).and.to.include(true);
  });
});

describe('names of clients', () => {
  it('tell lives apart, and leave short ids and shared ones as they are', () => {
    const trace = new Trace(Infinity);
    const sent = [
      ['C1', 'first-long-id'], ['C1', 'second-long-id'], ['C2', 'ann'], ['C3', 'shared-long-id'],
      ['C4', 'shared-long-id'], ['S1', 'id-in-an-answer'],
    ] as const;
    for (const [box, clientId] of sent) {
      const effect = {kind: 'send', to: 'S1', message: JSON.stringify({clientId})} as const;
      trace.add({atMs: 0, kind: 'effect', box, effect, position: 0});
    }
    expect([...clientNames(trace.steps)])
      .to.deep.equal([['"first-long-id"', '"C1"'], ['"second-long-id"', '"C1-life2"']]);
  });
});

describe('a replay command', () => {
  const LONG = `7-random-lost-s1-short1-01_zz${'.1a'.repeat(400)}_0-v0.2.0`;

  it('fits on a line, and brings back the run of a long token', () => {
    const word = shortReplay(LONG, '7-a-long-token-s1')!;
    expect(`     Replay  ${replayCommandFor(word)}`).to.have.length.at.most(100);
    expect(tokenIn(word)).to.deep.equal(readToken(LONG)).and.to.include({seed: 1});
    expect(tokenIn(LONG)).to.deep.equal(readToken(LONG));
    fs.rmSync(path.join(userFolder, word));
    expect(() => tokenIn(word)).to.throw(WrongUse, 'there is no file traces/7-a-long-token-s1');
  });

  it('holds a short token itself', () => {
    const token = '7-random-lost-s1-short1-01_0_0-v0.2.0';
    expect(shortReplay(token, 'unused')).to.equal(token);
  });
});
