/**
 * Finds the rules by which a folder of results has graded, so that a term keeps its totals.
 *
 * Promises: only the lines of runs and acts are parsed, because every command of a course may ask.
 * Read next: scenario/course/default-rules.ts; last-policy.ts.
 */
import fs from 'node:fs';
import {statesBothRules, withDefaultRules} from '../../scenario/course/default-rules';
import type {ScoringRules} from '../../scenario/course/default-rules';
import {findReleasedRules, readReleasedRecord} from '../../handout/releases';
import {DEFAULT_POLICY, digestOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {isCancelled, undoneIds} from './acts';
import {journalsIn} from './journal';
import type {RunLine} from './journal';
import {parseLine, readActLines, wholeLinesIn} from './journal-lines';
import {isSampleRun} from './sample-runs';
import {inTime, policyThatStands} from './telling-runs';
import type {PolicyLine} from './telling-runs';

const RUN_KIND = Buffer.from('"kind":"run"');

/** The places that show by which rules a term has gone so far. */
interface TermPlaces {
  /** These are folders of results, or journals. The first one that has graded a class decides. */
  readonly results?: readonly string[];
  /** The students' copy decides until then, because a course may grade only on Gradescope. */
  readonly copyFolder?: string;
}

/** Decides the rules that a policy omits. */
export function policyInFolder(stated: Policy, {results = [], copyFolder}: TermPlaces): Policy {
  if (statesBothRules(stated)) return stated;
  for (const place of results) {
    const graded = findGradedRules(place);
    if (graded !== undefined) return withDefaultRules(stated, graded);
  }
  if (copyFolder === undefined) return withDefaultRules(stated);
  return withDefaultRules(stated, findReleasedRules(readReleasedRecord(copyFolder)));
}

/**
 * Returns undefined if no class has been graded there. Samples and class lists do not count. An
 * undone grading does, because students may have seen its points.
 *
 * @param place a folder of results, or one journal.
 */
export function findGradedRules(place: string): ScoringRules | undefined {
  const stats = fs.statSync(place, {throwIfNoEntry: false});
  if (stats === undefined) return undefined;
  const files = stats.isDirectory() ? journalsIn(place) : [place];
  const runs = files.flatMap(readRuns);
  if (!runs.some(isGrading)) return undefined;
  const undone = undoneIds(files.flatMap(file => readActLines(file)));
  const standing = runs.filter(run => !isCancelled(run, undone));
  return (policyThatStands(standing) ?? policyThatStands(runs))?.policy;
}

/** A merge keeps the rules of its own journal, or else those of the journal that graded first. */
export function findTermJournal(own: string, sources: readonly string[]): string {
  if (findGradedRules(own) !== undefined) return own;
  const gradings = sources.flatMap(file => readRuns(file)
    .filter(isGrading)
    .map(run => ({...run, file})));
  return inTime(gradings)[0]?.file ?? own;
}

/** True if a recorded policy says no more than an empty file would. */
export function isDefaultPolicy({policy, policyDigest}: PolicyLine): boolean {
  return policyDigest === digestOf(withDefaultRules(DEFAULT_POLICY, policy));
}

function isGrading({isClassList}: RunLine): boolean {
  return isClassList !== true;
}

function readRuns(file: string): readonly RunLine[] {
  const runs: RunLine[] = [];
  for (const text of wholeLinesIn(file)) {
    const line = text.includes(RUN_KIND) ? parseLine(String(text)) : undefined;
    if (line?.kind === 'run' && !isSampleRun(line)) runs.push(line);
  }
  return runs;
}
