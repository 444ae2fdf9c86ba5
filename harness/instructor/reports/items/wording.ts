/**
 * Puts an item into words.
 *
 * Read next: kind-row.ts.
 */
import {HOW_TO_CONFIRM} from '../../points/confirmations';
import type {Item} from './item';
import {ITEM_KINDS} from './kinds';

/** Lists say this of a note. */
export const NO_OBSTACLE = 'puts no grade in doubt';

export function headlineOf({kind, topic = ''}: Item): string {
  return ITEM_KINDS[kind].headline.replace('{topic}', () => topic);
}

/** Returns the command that confirms a whole item, unless its words already have a code. */
export function findConfirmCommand(item: Item): string | undefined {
  const {text, remedy = '', code, codedItems} = item;
  if (code === undefined || codedItems !== undefined) return undefined;
  if (`${text} ${remedy}`.includes(code)) return undefined;
  return HOW_TO_CONFIRM.replace('CODE', code);
}

/** Returns all that a list says of an item, as one line. */
export function describeItem(item: Item): string {
  const {text, remedy} = item;
  const line = remedy === undefined ? text : `${text.replace(/\.$/, '')}. ${remedy}`;
  const command = findConfirmCommand(item);
  return command === undefined ? line : `${line} [to accept that, run: ${command}]`;
}

export function itemTexts(items: readonly Item[]): readonly string[] {
  return items.map(({text}) => text);
}
