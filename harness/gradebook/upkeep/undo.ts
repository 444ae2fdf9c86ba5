/**
 * Lists the acts of a journal, and takes one back.
 *
 * Promises: an undo only appends a line. A grading cannot be undone while a later grading of the
 * same files builds on it.
 * Read next: journal/acts.ts.
 */
import path from 'node:path';
import {WrongUse} from '../../system/wrong-use';
import {authorIn, isCancelled, newAct, newActId, undoneIds, withNumbers} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import {HandIns} from '../journal/hand-ins';
import {Journal, lockResults} from '../journal/journal';
import type {RunLine} from '../journal/journal';
import {readActLines} from '../journal/journal-lines';
import {inTime} from '../journal/telling-runs';
import {absorbShards} from './one-journal';

export interface HistoryEntry {
  /** From 1. It never changes, so a rewritten journal has gaps. */
  readonly number: number;
  readonly act: ActLine;
  readonly isUndone: boolean;
}

/** The oldest first. */
export function historyIn(file: string): readonly HistoryEntry[] {
  const all = readActLines(file);
  const undone = undoneIds(all);
  return withNumbers(all)
    .map(act => ({number: act.number, act, isUndone: isCancelled(act, undone)}));
}

/**
 * Cancels the act with this number, or else the newest one that still counts.
 *
 * @param isEditedSince says whether the user may mean an edit, which came after the act.
 * @throws WrongUse, CannotWrite, FolderInUse
 */
export function undoAct(
  file: string, number: number | undefined, isEditedSince?: (act: ActLine) => boolean,
  id = newActId(),
): HistoryEntry {
  const unlock = lockResults(file);
  try {
    absorbShards(file, newAct({type: 'merge'}));
    const history = historyIn(file);
    const entry = chooseEntry(history, number);
    const {by = authorIn(path.dirname(file))} = entry.act;
    const ifMeant = `If you mean that change, give its number: undo ${entry.number}`;
    if (number === undefined && by !== authorIn(path.dirname(file))) {
      throw new WrongUse(`the newest change is by ${by}. ${ifMeant}`);
    }
    if (number === undefined && isEditedSince?.(entry.act) === true) {
      throw new WrongUse('course.json or students.csv was edited after the newest change, and ' +
        `undo cannot reverse an edit. ${ifMeant}`);
    }
    const undo = {...newAct({type: 'undo', undoes: entry.act.id}), id};
    const handIns = new HandIns();
    handIns.read(file);
    refuseIfBuiltOn(handIns, history, undo);
    appendAct(file, undo);
    return entry;
  } finally {
    unlock();
  }
}

/** The caller has locked the journal. @throws CannotWrite */
export function appendAct(file: string, act: ActLine): void {
  const journal = new Journal(file);
  try {
    journal.append(act);
  } finally {
    journal.close();
  }
}

function chooseEntry(history: readonly HistoryEntry[], number: number | undefined): HistoryEntry {
  const entry = number === undefined
    // A merge in git may put an older act last.
    ? history.toSorted((a, b) => a.act.at.localeCompare(b.act.at))
      .findLast(({act, isUndone}) =>
        !isUndone && act.type !== 'undo' && (act.merge ?? act.origin) === undefined)
    : history.find(one => one.number === number);
  if (entry === undefined) {
    throw new WrongUse(number === undefined
      ? 'there is nothing to undo' : `there is no change ${number}: history lists them`);
  }
  if (entry.isUndone) throw new WrongUse(`change ${entry.number} is already undone`);
  const origin = history.find(({act}) => entry.act.origin?.includes(act.id));
  if (origin !== undefined) {
    throw new WrongUse(`change ${entry.number} only completes change ${origin.number}: undo that`);
  }
  if (entry.act.type === 'forget') {
    throw new WrongUse('forget cannot be undone. To undo earlier points by hand or an extension, ' +
      'give its number from history');
  }
  if (entry.act.type === 'readmit') {
    throw new WrongUse('--readmit cannot be undone: forget the student again');
  }
  if (entry.act.isFinal !== true) return entry;
  throw new WrongUse(`change ${entry.number} cannot be undone, because forget or compact has ` +
    'rewritten the journal since');
}

function refuseIfBuiltOn(
  {runs}: HandIns, history: readonly HistoryEntry[], undo: ActLine,
): void {
  const undone = undoneIds([...history.map(({act}) => act), undo]);
  const cancelled: RunLine[] = [];
  for (const run of inTime(runs)) {
    if (isCancelled(run, undone)) {
      cancelled.push(run);
      continue;
    }
    const lab = cancelled.filter(earlier => haveSameHandIn(earlier, run))
      .flatMap(({labs}) => labs).find(number => run.labs.includes(number));
    if (lab === undefined) continue;
    const later = history.find(({act}) => act.id === (run.merge ?? run.act));
    throw new WrongUse(`lab ${lab} was graded again since: undo ` +
      `${later === undefined ? 'that' : `change ${later.number}`} first`);
  }
}

/** Only a course records checksums. Without them, the same name may mean the same files. */
function haveSameHandIn(earlier: RunLine, later: RunLine): boolean {
  const given = new Map(earlier.members.map(member => [member.name, member]));
  return later.members.some(({name, checksum, handedInNothing}) => {
    const former = given.get(name);
    if (former === undefined || (handedInNothing ?? former.handedInNothing)) return false;
    return checksum === undefined || (former.checksum ?? checksum) === checksum;
  });
}
