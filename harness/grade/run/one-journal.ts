/**
 * Brings the journals of other folders, of shards and of earlier merges into the one of a folder.
 *
 * Promises: what is there stays, and what it has already is not written again, so any of this may
 * be repeated, in any order, and after a crash. A folder that was gathered has one journal that
 * says everything.
 * Read next: journal.ts; hand-ins.ts, which tells lines that are the same.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeNow} from '../../system/remove-folder.js';
import type {ActLine} from './acts';
import {HandIns} from './hand-ins';
import {Journal, journalsIn, lockResults, MERGED} from './journal';
import type {JournalLine} from './journal';

const LINES_AT_ONCE = 50;

/**
 * Appends what other journals have and this one lacks, and then further lines. The caller has
 * locked it.
 *
 * @param act takes all these lines back if it is undone.
 * @throws CannotWrite
 */
export function gatherInto(
  file: string, others: readonly string[], further: readonly JournalLine[] = [], act?: ActLine,
): void {
  const sources = others.filter(other => path.resolve(other) !== path.resolve(file));
  if (sources.length + further.length === 0) return;
  const known = new HandIns();
  const {wholeBytes} = known.read(file);
  const lines: JournalLine[] = [];
  let journal: Journal | undefined;
  const write = (): void => {
    if (lines.length === 0) return;
    (journal ??= new Journal(file, wholeBytes, act)).appendAll(lines.splice(0));
  };
  try {
    for (const source of sources) {
      known.read(source, {onNew: line => {
        lines.push(act === undefined ? line : {...line, merge: act.id});
        if (lines.length >= LINES_AT_ONCE) write();
      }});
    }
    lines.push(...further);
    write();
  } finally {
    journal?.close();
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
  if (fs.existsSync(merged)) removeNow(merged);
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
