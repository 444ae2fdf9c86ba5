/**
 * The last steps of a failure show what its claim speaks of, in few lines and with short names.
 *
 * Read next: harness/report/deciding-steps.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {userFolder} from '../../../harness/host/folders.js';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {clientNames} from '../../../harness/report/client-names';
import {stepsThatMatter} from '../../../harness/report/last-steps';
import {shortReplay, tokenIn} from '../../../harness/runner/token-file';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {readToken, replayCommandFor} from '../../../harness/scenario/token';
import {WrongUse} from '../../../harness/system/wrong-use';
import {Trace} from '../../../harness/world/trace';
import {allMutants, layOver} from '../mutants/lay-over';

/** The room for steps in a run that has several failures. */
const STEPS = 5;

const SHOWN: readonly (readonly [lab: number, mutant: string, what: string, line: RegExp])[] = [
  [6, 'K6-believes-itself', 'the read and its answer', /read at (S\d)\n[^]*\1 read returned/],
  [6, 'heartbeats-to-one', 'all heartbeats in one line', /^S\d → S\d \d+ heartbeats since/m],
  [7, 'c-takes-the-disk-for-the-state', 'a snapshot long before', /snapshot up to index \d+/],
  [7, 'c-K16-refused-means-not-done', 'the request, by C1', /KvRequest #2 .* \(C1\)$/m],
];

describe('the last steps', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const [lab, id, what, line] of SHOWN) {
    it(`of ${id} show ${what}`, async () => {
      const mutant = allMutants().find(one => one.lab === lab && one.id === id)!;
      const definition = registry.find(findLab(String(lab)), mutant.caughtBy[0]!);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
      const steps = stepsThatMatter(shown.failure!, lab, STEPS);
      expect(steps.map(({who, brief}) => `${who} ${brief}`).join('\n')).to.match(line);
    });
  }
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
