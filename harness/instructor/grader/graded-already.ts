/**
 * Whether a run would find a submission graded already, without a sandbox or a worker.
 *
 * Promises: journals are only read.
 * Read next: known.ts, which says what is the same; grade-class.ts, which asks when it grades.
 */
import fs from 'node:fs';
import type {Taken} from './intake/submission';
import {runDigestOf} from '../points/policy';
import type {ClassOptions} from './grade-class';
import {HandIns} from '../journal/hand-ins';
import {journalsIn} from '../journal/journal';
import {kitDigest} from './kit-digest';
import {keyOf, keysDone} from './known';
import {labsOfSubmission, policyForWorkers} from '../journal/run-line';

/** The sandbox that a run will get is not known yet. */
const TIERS = [1, 2, 3, 4] as const;

export function isGradedAlready(options: ClassOptions): (name: string, taken: Taken) => boolean {
  const {outFolder, policy, force} = options;
  const journals = force === true || !fs.existsSync(outFolder) ? [] : journalsIn(outFolder);
  if (journals.length === 0) return () => false;
  const known = new HandIns();
  for (const file of journals) known.read(file);
  const by = {kitDigest: kitDigest(), runDigest: runDigestOf(policyForWorkers(options))};
  const standIns = policy.standIns !== false;
  return (name, {digest}) => {
    const done = keysDone(known.of(name), {labs: labsOfSubmission(name, options), standIns});
    return TIERS.some(tier => done.includes(keyOf(digest, {...by, tier})));
  };
}
