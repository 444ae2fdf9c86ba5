/**
 * Tokens of short runs bring back the same few acts and faults, and the same failure.
 *
 * The commit in the fixture's folder printed them first. A kit of another version need only fail.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {Sparing, kindsOff, readSpared} from '../../../harness/scenario/reruns/sparing';
import {readToken, replaysExactly} from '../../../harness/scenario/token';
import {layOver} from '../mutants/lay-over';
import type {Edit} from '../mutants/mutant';
import {fixture} from './fixtures';

interface ShortRun {
  readonly token: string;
  readonly file: string;
  readonly edits: readonly Edit[];
  readonly virtualMs: number;
  readonly messages: number;
}

const RUNS = JSON.parse(fs.readFileSync(fixture('cb2d76a', 'tokens.json'), 'utf8')) as ShortRun[];

describe('tokens of short runs', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const {token: text, file, edits, ...kept} of RUNS) {
    it(`bring it back: ${text}`, async () => {
      const {lab, name, seed, version, spared: code = ''} = readToken(text)!;
      const definition = registry.find(findLab(String(lab)), name);
      const spared = readSpared(code)!;
      const subject = layOver({
        id: `short-${seed}`, lab, file, edits, mistake: '', caughtBy: [], says: /./,
      });
      const {outcome} = await runSeed(definition, {
        subject, host, seed, off: kindsOff(definition, spared), sparing: new Sparing(spared),
      });
      expect(outcome.verdict).to.equal('failed');
      if (!replaysExactly({version, lab, name})) return;
      expect({virtualMs: outcome.virtualMs, messages: outcome.messages}).to.deep.equal(kept);
    });
  }
});
