/**
 * Journals made one class again: shards of a run, and runs over different labs.
 *
 * Promises: refuses shards that were graded by different kits or policies; names the shards and the
 * submissions that are not there, and never passes a part off as the whole. Of a lab that two
 * journals have, the newest grade of each submission counts, wherever it stands.
 * Read next: points/class-grades.ts; reports/reports.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {withoutBuild} from '../../parts/build';
import {HandIns} from '../journal/hand-ins';
import {journalsIn} from '../journal/journal';
import type {RunLine} from '../journal/journal';
import {policyLine, policyMergedBy} from '../journal/last-policy';
import type {PolicyFrom} from '../journal/last-policy';
import {hasSameTests} from '../journal/same-tests';
import {
  inTime, newestOfEachLab, policyThatStands, runsWithMembers, wholeRuns,
} from '../journal/telling-runs';
import type {PolicyLine} from '../journal/telling-runs';
import {classGradesOf, handedIn} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';

/** These results do not belong together, or are none. One line. */
export class CannotMerge extends Error {
  override readonly name = 'WrongUse';
}

export interface Merged extends ClassGrades {
  /** The runs that say who is in the class, with the shards of each joined. */
  readonly runs: readonly RunLine[];
  readonly handIns: HandIns;
  /** Shards of which no journal is there: '2 of 5'. */
  readonly missingShards: readonly string[];
  /** What an instructor should know, a line each. */
  readonly notes: readonly string[];
}

/** A journal, by the newest run in it. */
interface Part {
  readonly file: string;
  readonly run: RunLine;
}

/** By which policy everything is settled, if not by that of the newest run. */
export interface MergeOptions extends Partial<PolicyFrom> {
  /** Where an earlier merge may have left a policy that is newer than any run. */
  readonly outFolder?: string;
}

/** @param folders with journals, or the journals themselves. @throws CannotMerge */
export function merge(folders: readonly string[], options: MergeOptions = {}): Merged {
  const notes: string[] = [];
  const handIns = new HandIns();
  const parts = folders.flatMap(journalFilesOf).flatMap(file => partsIn(file, handIns, notes));
  if (handIns.runs.length === 0) {
    throw new CannotMerge(`there is no journal in ${folders.join(', ')}: name folders of results`);
  }
  const splits = splitsOf(parts);
  notes.push(...splits.flatMap(noteUnseen));
  const runs = wholeRuns(runsWithMembers(handIns.runs), policyFor(handIns, options, notes));
  const classGrades = classGradesOf(runs, handIns);
  const shared = new Set(splits.flat().flatMap(({run}) => handedIn(run.members)));
  const others = classGrades.grades.filter(grade => classGrades.others.includes(grade.submission))
    .filter(grade => classGrades.standingOf(grade).names.some(name => shared.has(name)))
    .map(({submission}) => submission);
  if (others.length > 0) {
    throw new CannotMerge('graded by another kit or policy than the rest: ' +
      `${others.join(', ')}; grade them again`);
  }
  return {...classGrades, runs, handIns, missingShards: splits.flatMap(missingOf), notes};
}

/** @param named a folder of results, or a journal. @throws CannotMerge */
export function journalFilesOf(named: string): readonly string[] {
  if (!fs.existsSync(named)) throw new CannotMerge(`there is no folder "${named}"`);
  if (fs.statSync(named).isFile()) return [named];
  const files = journalsIn(named);
  if (files.length === 0) throw new CannotMerge(`there is no journal in "${named}"`);
  return files;
}

function partsIn(file: string, handIns: HandIns, notes: string[]): readonly Part[] {
  const own: RunLine[] = [];
  const {damaged, runs} = handIns.read(file, {onNew: line => {
    if (line.kind === 'run' && line.isClassList !== true) own.push(line);
  }});
  if (damaged.length > 0) {
    notes.push(`${file}: lines ${damaged.join(', ')} cannot be read and are ignored`);
  }
  if (runs === 0) notes.push(`${file}: it holds no run`);
  const newest = inTime(own).at(-1);
  if (newest === undefined) return [];
  // Shards that were merged are parts still, until a run over the whole class.
  return newestOfEachLab(own).filter(run => run === newest || newest.shard !== undefined &&
    run.shard?.count === newest.shard.count && run.labs.join() === newest.labs.join())
    .map(run => ({file, run}));
}

/** Parts of one run each. Runs over other labs, and those of a whole class, need not agree. */
function splitsOf(parts: readonly Part[]): readonly (readonly Part[])[] {
  const splits: Part[][] = [];
  for (const part of parts.filter(({run}) => run.shard !== undefined)) {
    const split = splits.find(([first]) =>
      first?.run.labs.some(lab => part.run.labs.includes(lab)));
    if (split === undefined) splits.push([part]);
    else {
      compareRuns(split[0]!, part);
      split.push(part);
    }
  }
  return splits;
}

function compareRuns(one: Part, other: Part): void {
  const differs = (what: string): never => {
    throw new CannotMerge(`${one.file} and ${other.file} ${what}: they cannot be merged`);
  };
  const [a, b] = [one.run, other.run];
  // Two builds of a version may be merged as long as the code that decides verdicts is the same.
  if (withoutBuild(a.kit) !== withoutBuild(b.kit)) {
    differs(`were graded by kits ${a.kit} and ${b.kit}`);
  }
  if (a.labs.some(lab => b.labs.includes(lab) && !hasSameTests(lab, a, b))) {
    differs(`were graded by kits ${[...new Set([a.kit, b.kit])].join(' and ')} whose code differs`);
  }
  // A merge writes its policy into the line of one shard, and changes nothing of how they ran.
  const digest = (a.policyAt ?? b.policyAt) === undefined ? 'policyDigest' : 'runDigest';
  if (a[digest] !== b[digest]) differs('were graded by different policies');
  if (a.labs.join() !== b.labs.join()) {
    differs(`graded different labs (${a.labs.join(', ')} and ${b.labs.join(', ')})`);
  }
  if (a.shard?.count !== b.shard?.count) differs('split the class into different numbers of parts');
}

function missingOf(split: readonly Part[]): readonly string[] {
  const count = split[0]?.run.shard?.count ?? 1;
  const there = new Set(split.map(({run}) => run.shard?.index));
  return Array.from({length: count}, (_, n) => n + 1).filter(index => !there.has(index))
    .map(index => `${index} of ${count}`);
}

function noteUnseen(split: readonly Part[]): readonly string[] {
  const all = new Set(split.flatMap(({run}) => handedIn(run.members)));
  return split.flatMap(({file, run}) => {
    const seen = new Set(run.members.map(({name}) => name));
    const unseen = [...all].filter(name => !seen.has(name));
    return unseen.length === 0 ? [] : [
      `${path.relative(process.cwd(), file)}: its shard did not see ${unseen.join(', ')}: ` +
        'the shards read different folders, so a submission may be in none of them',
    ];
  });
}

function policyFor(
  {runs, home}: HandIns, {policy, policyFile, outFolder}: MergeOptions, notes: string[],
): PolicyLine | undefined {
  if (policy !== undefined) {
    const from = {policy, ...policyFile === undefined ? {} : {policyFile}};
    return {...policyLine(from), policyAt: new Date().toISOString()};
  }
  if (outFolder === undefined) return undefined;
  const newest = inTime(runs).at(-1);
  const former = outFolder === home ? policyThatStands(runs) : policyMergedBy(outFolder, newest);
  if (former !== undefined && former.policyDigest !== newest?.policyDigest) {
    notes.push('Policy: as in the last merge; --policy names another');
  }
  return former;
}
