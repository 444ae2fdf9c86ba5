/**
 * Makes a command safe to repeat after it has recorded its act and then failed, or was killed.
 *
 * An empty file beside the journal marks the act from before it is recorded until its command ends.
 * The same request then finishes that act, and records no second one. Gradings, merges and `forget`
 * need no mark, because they skip whatever the journal has already.
 * Read next: cli/main.ts, which prints an error's advice.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../cli/leave';
import {newActId} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import {removeNow} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import {escapeControls} from '../../world/text-layout';
import {historyIn} from '../upkeep/undo';
import type {HistoryEntry} from '../upkeep/undo';
import {actInWords} from './act-words';

interface Steps {
  /** Two commands that ask for the same have equal requests, as JSON. */
  readonly request: unknown;
  /** True if a repetition would count twice even after other acts. */
  readonly addsUp?: boolean;
  /** True if the command skips what it has recorded, even after it has finished. */
  readonly skipsRepeats?: boolean;
  /** Records the act under this id. */
  record(id: string): void;
  finish(act: ActLine): void;
}

/** Finds the act that an equal command has recorded before it failed. */
export function findUnfinished(
  journal: string, {request, addsUp}: Pick<Steps, 'request' | 'addsUp'>,
): HistoryEntry | undefined {
  const history = historyIn(journal);
  const candidates = addsUp === true ? history : history.slice(-1);
  return candidates.find(({act, isUndone}) =>
    !isUndone && fs.existsSync(markFile(journal, act.id, request)));
}

export function recordOnce(journal: string, steps: Steps): void {
  const unfinished = findUnfinished(journal, steps);
  const id = unfinished?.act.id ?? newActId();
  const mark = markFile(journal, id, steps.request);
  const findEntry = (): HistoryEntry | undefined =>
    historyIn(journal).find(({act}) => act.id === id);
  try {
    if (unfinished === undefined) {
      fs.writeFileSync(mark, '');
      syncFolder(path.dirname(mark));
      steps.record(id);
    } else {
      const again = steps.skipsRepeats === true ? ''
        : ' To make the same change a second time, run the command again.';
      print(`A command that did not finish has recorded this as change ${unfinished.number}. ` +
        `It counts once, and the points already include it.${again}`);
    }
    steps.finish(findEntry()!.act);
    removeNow(mark);
  } catch (error) {
    const entry = findEntry();
    if (entry === undefined) removeNow(mark);
    throw withAdvice(error, journal, entry);
  }
}

/** Runs a command. If it fails after it has recorded an act, the error says so. */
export async function adviseOnFailure<Result>(
  journal: string, command: () => Result | Promise<Result>,
): Promise<Result> {
  const known = new Set(historyIn(journal).map(({act}) => act.id));
  try {
    return await command();
  } catch (error) {
    const entry = historyIn(journal)
      .findLast(({act}) => !known.has(act.id) && act.merge === undefined);
    throw withAdvice(error, journal, entry);
  }
}

function withAdvice(error: unknown, journal: string, entry: HistoryEntry | undefined): unknown {
  if (entry === undefined || !(error instanceof Error)) return error;
  const words = escapeControls(actInWords(entry.act, historyIn(journal)));
  const advice = `Change ${entry.number} is recorded (${words}), but the reports may not show ` +
    'it. Fix the cause, and repeat the command to finish: nothing counts twice.';
  return Object.assign(error, {advice});
}

/** Git ignores this ending in a course, so a colleague's equal act still counts. */
function markFile(journal: string, id: string, request: unknown): string {
  const hash = crypto.hash('sha256', JSON.stringify([id, request])).slice(0, 16);
  return path.join(path.dirname(journal), `unfinished-${hash}.part`);
}
