/**
 * Traces of lab 12 show each message as its author wrote it: its type, and then its fields.
 * A field whose name begins with '#', such as the id of a call, is left out.
 *
 * Read next: world/plain-notation.ts.
 */
import {isRecord} from '../../host/json';
import {shortValue} from '../../world/notation';
import type {Fields, Notation} from '../../world/notation';
import {plainNotation} from '../../world/plain-notation';
import {raftNotation} from '../raft/notation';

/** Deeper values are shown as short JSON. */
const DEPTH_MAX = 3;

export const notation: Notation = {
  ...plainNotation,
  legend: ['L says that it leads', 'C candidate', '| anyone else'],
  printLabel: 'prints',
  message: ({type, ...fields}) =>
    typeof type === 'string' ? [type, ...fieldTexts(fields, 0)].join(' ') : null,
  logChange: raftNotation.logChange,
  change: field => (field === 'chosenTiming' ? 'its own timing' : null),
  blankState: () => ({term: 0, isLeader: false}),
  lane: ({state}) => {
    const term = shortValue(state['term']);
    if (state['isLeader'] === true) {
      return {mark: 'L', band: `leader, term ${term}`, look: 'leading'};
    }
    return state['role'] === 'candidate'
      ? {mark: 'C', band: `candidate, term ${term}`, look: 'rising'}
      : {mark: '|', band: `term ${term}`, look: 'quiet'};
  },
};

function fieldTexts(fields: Fields, depth: number): string[] {
  const shown = Object.entries(fields).filter(([name]) => !name.startsWith('#'));
  return shown.map(([name, value]) => `${name}=${valueText(value, depth)}`);
}

/** A long list keeps its length and both of its ends, because those decide in Raft. */
function valueText(value: unknown, depth: number): string {
  if (depth === DEPTH_MAX) return shortValue(value);
  if (Array.isArray(value)) {
    const itemText = (item: unknown): string => valueText(item, depth + 1);
    if (value.length <= 2) return `[${value.map(itemText).join(', ')}]`;
    return `[${itemText(value[0])}, ${value.length - 2} more, ${itemText(value.at(-1))}]`;
  }
  return isRecord(value) ? `{${fieldTexts(value, depth + 1).join(' ')}}` : shortValue(value);
}
