/**
 * How traces and pictures tell of Paxos: `Promised ballot=4 accepted=1:tea`.
 *
 * Read next: world/plain-notation.ts.
 */
import {valueInWords} from '../../guests/paxos/reports';
import {shortValue} from '../../world/notation';
import type {Fields, Notation} from '../../world/notation';
import {plainNotation} from '../../world/plain-notation';

/** What follows from the messages. */
const BOOKKEEPING: ReadonlySet<string> = new Set([
  'promises', 'accepts', 'refusedFor', 'toItself', 'wanted',
]);

export const notation: Notation = {
  ...plainNotation,
  legend: ['B has a ballot of its own', '* has learned the value', '| anyone else'],
  tableTitle: 'What each acceptor has promised',
  message: (message, from) => plainNotation.message(
    Object.fromEntries(Object.entries(message).map(([name, value]) => [name, inWords(value)])),
    from),
  blankState: () => ({
    promised: 0, accepted: null, wanted: null, ballot: 0, promises: {}, value: null, accepts: {},
    refusedFor: 0, learned: null,
  }),
  change: (field, after) => field === 'toItself' ? `answers itself: ${String(after)}` : null,
  isBookkeeping: field => BOOKKEEPING.has(field),
  lane: ({state: {ballot, learned}}) => {
    if (typeof learned === 'string') {
      return {mark: '*', band: `learned ${valueInWords(learned)}`, look: 'leading'};
    }
    if (typeof ballot === 'number' && ballot > 0) {
      return {mark: 'B', band: `ballot ${ballot}`, look: 'rising'};
    }
    return {mark: '|', band: '', look: 'quiet'};
  },
};

/** A proposal as `4:tea`. */
function inWords(field: unknown): unknown {
  if (!(field instanceof Object)) return field;
  const {ballot, value} = field as Fields;
  const words = typeof value === 'string' ? valueInWords(value) : shortValue(value);
  return `${shortValue(ballot)}:${words}`;
}
