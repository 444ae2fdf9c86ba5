/**
 * Tokens that an earlier release printed bring back the same runs: as long, with as many messages,
 * and with the same verdict.
 *
 * A kit whose worlds have changed says that the seed may mean another run, and then only the
 * verdict is the same. Releases that kept the same run of the same code share one replay of it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {labNumbered} from '../../../harness/scenario/labs';
import {readToken, replaysExactly} from '../../../harness/scenario/token';
import {digestLabCode} from './code-digest';
import {fixture, unpacked} from './fixtures';
import {Replayer} from './replayed';
import type {KeptOutcome, KeptRun} from './replayed';

/** The tokens of each version, and the solution that they ran on. */
const VERSIONS = [
  {release: '25e3bf6', archive: 'class', folder: 'submissions/ada-complete'},
  {release: '94adf01a', archive: 'reference', folder: ''},
  {release: 'tokens-0.3.0', archive: 'reference', folder: ''},
  {release: 'tokens-0.4.0', archive: 'reference', folder: ''},
  {release: '4b0f9c97', archive: 'reference', folder: ''},
  {release: '6ddbd054', archive: 'reference', folder: ''},
  {release: '2de50f70', archive: 'reference', folder: ''},
  {release: '837bfbce', archive: 'reference', folder: ''},
  {release: 'de28e06d', archive: 'reference', folder: ''},
  {release: 'e1ceed97', archive: 'reference', folder: ''},
  {release: '6626916c', archive: 'reference', folder: ''},
  {release: 'd478c426', archive: 'reference', folder: ''},
  {release: 'tokens-0.13.0', archive: 'reference', folder: ''},
];

const labOf = ({token}: KeptRun): number => readToken(token)!.lab;

const outcomesByRun = new Map<string, KeptOutcome>();

/** The version is left out, because a replayer does not read it. */
function nameRun({token, mistake}: KeptRun, code: string): string {
  const {version: _version, ...run} = readToken(token)!;
  return JSON.stringify([run, mistake, code]);
}

for (const {release, archive, folder} of VERSIONS) {
  describe(`replay tokens of ${release}`, () => {
    const runs = JSON.parse(fs.readFileSync(fixture(release, 'tokens.json'), 'utf8')) as KeptRun[];
    const solution = unpacked(release, archive);
    const submission = (): string => path.join(solution.folder, folder);
    const replayer = new Replayer(root, submission);
    before(() => replayer.compileMistakes(runs.flatMap(run => run.mistake ?? [])));
    after(() => replayer.close());

    for (const lab of new Set(runs.map(labOf))) {
      it(`bring back the same runs: lab ${lab}`, async () => {
        const ofLab = runs.filter(run => labOf(run) === lab);
        const code = digestLabCode(submission(), labNumbered(lab)!);
        const today: KeptRun[] = [];
        for (const run of ofLab) {
          const name = nameRun(run, code);
          const outcome = outcomesByRun.get(name) ?? await replayer.replay(run.token, run.mistake);
          outcomesByRun.set(name, outcome);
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
