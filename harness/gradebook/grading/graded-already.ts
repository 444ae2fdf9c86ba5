/**
 * Whether a run would find a submission graded already, without a sandbox or a worker.
 *
 * Promises: journals are only read.
 * Read next: known.ts, which says what is the same; grade-class.ts, which asks when it grades.
 */
import fs from 'node:fs';
import type {Taken} from '../../grade/intake/submission';
import type {ClassOptions} from './grade-class';
import {HandIns} from '../journal/hand-ins';
import {journalsIn} from '../journal/journal';
import {runDigestOf} from '../../grade/model/policy';
import type {SandboxIdentity} from '../../grade/model/sandbox-identity';
import {keyOf, keysDone, withoutOverruled} from './known';
import {digestsOfRun, labsOfSubmission, policyForWorkers} from './run-line';
import {findDeno} from '../../grade/sandbox/deno';

/** The sandbox that a run will get is not known yet. */
function listPossibleSandboxes({sandbox}: ClassOptions): readonly SandboxIdentity[] {
  const {atMost = 1, usesDeno, require = true} = sandbox ?? {};
  const wall = (usesDeno ?? atMost < 3) ? findDeno()?.name : undefined;
  const possible: SandboxIdentity[] = [{tier: 1, isSecure: true}, {tier: 2, isSecure: true}];
  for (const tier of [3, 4] as const) {
    if (usesDeno !== true) possible.push({tier, isSecure: false});
    if (wall === undefined) continue;
    possible.push({tier, wall, isSecure: true}, {tier, wall, isSecure: false});
  }
  return possible.filter(({tier, isSecure}) => tier >= atMost && (isSecure === true || !require));
}

export function isGradedAlready(options: ClassOptions): (name: string, taken: Taken) => boolean {
  const {outFolder, policy, force} = options;
  const journals = force === true || !fs.existsSync(outFolder) ? [] : journalsIn(outFolder);
  if (journals.length === 0) return () => false;
  const known = new HandIns();
  for (const file of journals) known.read(file);
  const today = digestsOfRun(options);
  const by = {kitDigest: today.kitDigest, runDigest: runDigestOf(policyForWorkers(options))};
  const standIns = policy.standIns !== false;
  const sandboxes = listPossibleSandboxes(options);
  const handInsOf = withoutOverruled(known);
  return (name, {digest}) => {
    const labs = labsOfSubmission(name, options);
    const done = keysDone(handInsOf(name), {labs, standIns, today});
    return sandboxes.some(sandbox => done.includes(keyOf(digest, {...by, ...sandbox})));
  };
}
