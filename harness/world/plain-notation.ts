/**
 * What a protocol's notation begins with: a message is its type and its fields, `Prepare number=3`.
 *
 * Read next: world/notation.ts; protocols/, where each protocol says more of its own.
 */
import {shortValue} from './notation';
import type {Notation} from './notation';

export const plainNotation: Notation = {
  legend: [],
  message: ({type, ...fields}) => typeof type !== 'string' ? null : [
    type, ...Object.entries(fields).map(([name, value]) => `${name}=${shortValue(value)}`),
  ].join(' '),
  command: () => null,
  isRoutine: () => false,
  blankState: () => ({}),
  logChange: (from, entries) => `log from index ${from}: ${shortValue(entries)}`,
  isBookkeeping: () => false,
  remark: () => null,
  lane: () => ({mark: '|', band: '', look: 'quiet'}),
};
