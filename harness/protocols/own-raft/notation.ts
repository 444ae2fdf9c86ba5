/**
 * Traces of lab 12 show each message as its author wrote it: its type, and then its fields.
 * A field whose name begins with '#', such as the id of a call, is left out.
 *
 * Read next: world/plain-notation.ts.
 */
import {shortValue} from '../../world/notation';
import type {Notation} from '../../world/notation';
import {plainNotation} from '../../world/plain-notation';
import {raftNotation} from '../raft/notation';

export const notation: Notation = {
  ...plainNotation,
  legend: ['L says that it leads', '| anyone else'],
  message: (message, from) => {
    const shown = Object.entries(message).filter(([name]) => !name.startsWith('#'));
    return plainNotation.message(Object.fromEntries(shown), from);
  },
  logChange: raftNotation.logChange,
  change: field => (field === 'chosenTiming' ? 'its own timing' : null),
  blankState: () => ({term: 0, isLeader: false}),
  lane: ({state}) => {
    const term = shortValue(state['term']);
    return state['isLeader'] === true
      ? {mark: 'L', band: `leader, term ${term}`, look: 'leading'}
      : {mark: '|', band: `term ${term}`, look: 'quiet'};
  },
};
