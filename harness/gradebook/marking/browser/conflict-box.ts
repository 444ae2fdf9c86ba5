/**
 * Shows both values of an entry that has changed under the marker's hands, and asks which counts.
 *
 * Read next: entry-editor.ts.
 */
import {entryInWords} from '../edits/entry-values';
import type {Conflict, EntryValue} from '../edits/protocol';
import {actButton, textTag, makeRow} from './elements';

export interface ConflictChoices {
  saveMine(): unknown;
  /** Saves today's value of the rubric's item that the marker has chosen. */
  takeItem(): unknown;
  keepSaved(): unknown;
  /** Only comments can be joined. */
  readonly saveBoth: (() => unknown) | undefined;
  /** True if the page shows older code, so the line's number may now mean another line. */
  readonly isLineUnseen: boolean;
}

export function conflictBox(conflict: Conflict, choices: ConflictChoices): HTMLElement {
  const {text, mine, theirs} = conflict;
  const {keepSaved, saveBoth, isLineUnseen} = choices;
  const buttons = [onwardButton(conflict, choices), actButton('Discard mine', keepSaved)];
  if (saveBoth !== undefined && !isLineUnseen && mine.value !== '' && theirs.value !== '') {
    buttons.push(actButton('Save both', saveBoth));
  }
  const current = conflict.cause === 'item' ? 'In the rubric' : 'Saved now';
  const values = [...describe(current, theirs), ...describe('Yours', mine)];
  return textTag('div', {className: 'question', role: 'alert', tabIndex: -1},
    textTag('p', {}, text), textTag('dl', {className: 'facts'}, ...values), makeRow(...buttons));
}

function onwardButton({cause, theirs}: Conflict, choices: ConflictChoices): HTMLElement {
  if (choices.isLineUnseen) return actButton('Show the new code', () => location.reload());
  if (cause !== 'item') return actButton('Save mine', choices.saveMine);
  if (theirs.value === '') return actButton('Add it to the rubric again', choices.saveMine);
  return actButton('Use the changed rubric item', choices.takeItem);
}

function describe(name: string, value: EntryValue): readonly HTMLElement[] {
  return [textTag('dt', {}, name), textTag('dd', {}, entryInWords(value) || '(nothing)')];
}
