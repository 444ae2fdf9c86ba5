/**
 * Finds the rules by which a folder of results has graded, so that a term keeps its totals.
 *
 * Promises: only the lines of runs and acts are parsed, because every command of a course may ask.
 * Read next: scenario/default-rules.ts; last-policy.ts.
 */
import fs from 'node:fs';
import {statesBothRules, withDefaultRules} from '../../scenario/default-rules';
import type {ScoringRules} from '../../scenario/default-rules';
import {DEFAULT_POLICY, digestOf} from '../points/policy';
import type {Policy} from '../points/policy';
import {isCancelled, undoneIds} from './acts';
import {journalsIn} from './journal';
import type {RunLine} from './journal';
import {parseLine, readActLines, wholeLinesIn} from './journal-lines';
import {isSampleRun} from './sample-runs';
import {policyThatStands} from './telling-runs';
import type {PolicyLine} from './telling-runs';

const RUN_KIND = Buffer.from('"kind":"run"');

/** Decides the rules that a policy omits, by the first of these places that has graded a class. */
export function policyInFolder(stated: Policy, ...places: readonly string[]): Policy {
  if (statesBothRules(stated)) return stated;
  for (const place of places) {
    const graded = findGradedRules(place);
    if (graded !== undefined) return withDefaultRules(stated, graded);
  }
  return withDefaultRules(stated);
}

/**
 * Returns undefined if no class has been graded there. Samples and class lists do not count.
 *
 * @param place a folder of results, or one journal.
 */
export function findGradedRules(place: string): ScoringRules | undefined {
  const stats = fs.statSync(place, {throwIfNoEntry: false});
  if (stats === undefined) return undefined;
  const runs = readRuns(stats.isDirectory() ? journalsIn(place) : [place]);
  if (runs.every(({isClassList}) => isClassList === true)) return undefined;
  return policyThatStands(runs)?.policy;
}

/** True if a recorded policy says no more than an empty file would. */
export function isDefaultPolicy({policy, policyDigest}: PolicyLine): boolean {
  return policyDigest === digestOf(withDefaultRules(DEFAULT_POLICY, policy));
}

function readRuns(files: readonly string[]): readonly RunLine[] {
  const undone = undoneIds(files.flatMap(file => readActLines(file)));
  const runs: RunLine[] = [];
  for (const file of files) {
    for (const text of wholeLinesIn(file)) {
      const line = text.includes(RUN_KIND) ? parseLine(String(text)) : undefined;
      if (line?.kind === 'run' && !isCancelled(line, undone)) runs.push(line);
    }
  }
  return runs.filter(run => !isSampleRun(run));
}
