/**
 * Tokens that an earlier release printed bring back the same runs: as long, with as many messages,
 * and with the same verdict.
 *
 * A kit whose worlds have changed says that the seed may mean another run, and then only the
 * verdict is the same.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readToken, replaysExactly} from '../../../harness/scenario/token';
import {fixture, RELEASES, unpacked} from './fixtures';
import {Replayer} from './replayed';
import type {KeptRun} from './replayed';

for (const release of RELEASES) {
  describe(`replay tokens of ${release}`, () => {
    const runs = JSON.parse(fs.readFileSync(fixture(release, 'tokens.json'), 'utf8')) as KeptRun[];
    const handedIn = unpacked(release, 'class');
    const replayer = new Replayer(
      root, () => path.join(handedIn.folder, 'submissions/ada-complete'));
    after(() => replayer.close());

    for (const lab of new Set(runs.map(({token}) => token[0]))) {
      it(`bring back the same runs: lab ${lab}`, async () => {
        const ofLab = runs.filter(({token}) => token[0] === lab);
        const today: KeptRun[] = [];
        for (const run of ofLab) {
          const outcome = await replayer.replay(run.token, run.mistake);
          const isOfThisKit = replaysExactly(readToken(run.token)!);
          today.push({
            ...run, outcome: isOfThisKit ? outcome : {...run.outcome, verdict: outcome.verdict},
          });
        }
        expect(today).to.deep.equal(ofLab);
      });
    }
  });
}
