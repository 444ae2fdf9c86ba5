/**
 * Brings the journals of other folders, of shards and of earlier merges into the one of a folder.
 *
 * Promises: what is there stays, and what it has already is not written again, so any of this may
 * be repeated, in any order, and after a crash. A folder that was gathered has one journal that
 * says everything. Somebody whom any of the journals has forgotten stays out.
 * Read next: journal/journal.ts; journal/hand-ins.ts, which tells lines that are the same.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeNow} from '../../system/remove-folder.js';
import type {ActLine} from '../journal/acts';
import {writeJournal} from '../journal/compact';
import {copyFailures} from '../journal/failure-files';
import type {FailureFile} from '../journal/failure-files';
import {HandIns} from '../journal/hand-ins';
import {
  CannotWrite, holdsJournal, Journal, journalsIn, lockResults, MERGED,
} from '../journal/journal';
import type {JournalLine} from '../journal/journal';
import {readActLines, readLines} from '../journal/journal-lines';
import {filteredLines, needsFiltering, replaceJournal} from './filtered-journal';
import {ForgottenFilter} from '../people/forgotten-filter';
import {clearReports, removeTraces} from '../reports/reports';

const LINES_AT_ONCE = 50;

/**
 * Appends what other journals have and this one lacks, and then further lines. The caller has
 * locked it.
 *
 * @param act takes all these lines back if it is undone. It is final if they forget or readmit
 * somebody.
 * @throws CannotWrite
 */
export function gatherInto(
  file: string, others: readonly string[], further: readonly JournalLine[] = [], act?: ActLine,
): void {
  const sources = others.filter(other => path.resolve(other) !== path.resolve(file));
  const filter = new ForgottenFilter([file, ...sources]);
  const losesLines = needsFiltering(file, filter);
  const isFinal = losesLines || bringsFinalAct(file, sources);
  const gathering = {
    sources,
    filter,
    further: further.flatMap(line => filter.filterLine(line, Buffer.alloc(0)) ?? []),
    act: act && isFinal ? {...act, isFinal: true as const} : act,
  };
  if (!losesLines) return appendMissing(file, gathering);
  // The journal loses every line that `forget` has rewritten, and the sources have the new ones.
  replaceJournal([file], draft => {
    writeJournal(draft, filteredLines([file], filter));
    appendMissing(draft, {...gathering, ownRunTimes: readOwnRunTimes(file)});
    clearReports(path.dirname(file));
    removeTraces(path.dirname(file));
  });
}

function bringsFinalAct(file: string, sources: readonly string[]): boolean {
  return sources.flatMap(readActLines)
    .filter(({type}) => type === 'forget' || type === 'readmit')
    .some(({id}) => !readActLines(file).some(own => own.id === id));
}

function readOwnRunTimes(file: string): ReadonlySet<string | undefined> {
  const times = new Set<string | undefined>();
  readLines(file, line => {
    if (line.kind === 'run' && line.mergedFrom === undefined) times.add(line.at);
  });
  return times;
}

interface Gathering {
  readonly sources: readonly string[];
  readonly filter: ForgottenFilter;
  readonly further: readonly JournalLine[];
  readonly act: ActLine | undefined;
  /** Runs of these times began in this folder, even if they come back from another one. */
  readonly ownRunTimes?: ReadonlySet<string | undefined>;
}

function withTrueOrigin(line: JournalLine, {ownRunTimes}: Gathering): JournalLine {
  if (line.kind !== 'run' || ownRunTimes?.has(line.at) !== true) return line;
  const {mergedFrom: _folder, ...own} = line;
  return own;
}

function appendMissing(file: string, gathering: Gathering): void {
  const {sources, filter, further, act} = gathering;
  if (sources.length + further.length === 0) return;
  const known = new HandIns();
  known.read(file);
  const named = known.all.flatMap(({grading}) => grading?.failures ?? []);
  const lines: JournalLine[] = [];
  let journal: Journal | undefined;
  const write = (): void => {
    if (lines.length === 0) return;
    (journal ??= new Journal(file, act)).appendAll(lines.splice(0));
  };
  try {
    for (const source of sources) {
      known.read(source, {filter, onNew: read => {
        const line = withTrueOrigin(read, gathering);
        if (line.kind === 'found') bringFailures(source, file, line.failures);
        lines.push(act === undefined || line.kind === 'given' ? line : {...line, merge: act.id});
        if (lines.length >= LINES_AT_ONCE || hasLongTexts(line)) write();
      }});
      // An earlier merge may have had the journal without its failures/.
      for (const failures of named) bringFailures(source, file, failures);
    }
    lines.push(...further);
    write();
  } finally {
    journal?.close();
  }
}

/** Such a line is large, so it does not wait for others. Its texts need a sync in any case. */
function hasLongTexts(line: JournalLine): boolean {
  if (line.kind !== 'found') return false;
  return line.found.labs.some(({scenarios}) => scenarios.some(({text}) => text !== undefined));
}

function bringFailures(source: string, file: string, failures: FailureFile | undefined): void {
  if (failures === undefined) return;
  try {
    copyFailures(path.dirname(source), path.dirname(file), failures);
  } catch (error) {
    throw new CannotWrite(`cannot write beside ${file}`, error);
  }
}

/**
 * Makes the journal of a folder the only one that counts there. Shards go on writing to theirs.
 *
 * @throws CannotWrite
 */
export function gatherFolder(file: string, act?: ActLine): void {
  const folder = path.dirname(file);
  gatherInto(file, journalsIn(folder), [], act);
  const merged = path.join(folder, MERGED);
  if (holdsJournal(merged)) removeNow(merged);
}

/**
 * Gathers a folder and removes the shards' journals, so that no later run brings back lines that
 * were undone or forgotten. The caller has locked the folder's own journal.
 *
 * @throws CannotWrite, and FolderInUse if a shard is still at work.
 */
export function absorbShards(file: string, act: ActLine): void {
  const shards = shardJournalsBeside(file);
  const unlocks: (() => void)[] = [];
  try {
    for (const shard of shards) unlocks.push(lockResults(shard));
    gatherFolder(file, act);
    for (const shard of shards) removeNow(shard);
  } finally {
    for (const unlock of unlocks) unlock();
  }
}

export function shardJournalsBeside(file: string): readonly string[] {
  const folder = path.dirname(file);
  return fs.existsSync(folder) ? journalsIn(folder).filter(one => /-of-\d+\.jsonl$/.test(one)) : [];
}
