/**
 * How messages and states of lab 8 are told.
 *
 * Read next: world/plain-notation.ts.
 */
import type {Part} from '#solution/global-snapshots/snapshots';
import {plainNotation} from '../../world/plain-notation';
import type {Notation} from '../../world/notation';
import {isPart} from './read-effects';
import {listed, tokens} from './words';

export const notation: Notation = {
  ...plainNotation,
  message: ({type, count, snapshot}) => {
    if (type === 'Tokens') return tokens(Number(count));
    return type === 'Marker' ? `the marker of snapshot ${String(snapshot)}` : null;
  },
  change: (field, after) => {
    if (field === 'taking') return `takes part in ${namesIn(after).join(', ') || 'no snapshot'}`;
    const [, snapshot] = /^snapshot (.*)$/.exec(field) ?? [];
    return snapshot === undefined || !isPart(after) ? null : partInWords(snapshot, after);
  },
  // What a student's code remembers is told where there is room for all.
  isBookkeeping: field => field === 'memory' || field === 'taking',
  blankState: () => ({taking: []}),
  legend: ['A snapshot A is being taken here'],
  tableTitle: 'Tokens and snapshots',
  lane: ({state}) => {
    const names = namesIn(state['taking']);
    return names.length === 0 ? {mark: '|', band: 'no snapshot', look: 'quiet'} : {
      mark: names[0]!.charAt(0), band: `snapshot ${names.join(', ')}`,
      look: 'rising',
    };
  },
};

/** 'finished snapshot A: 3 tokens, under way from S1 [2, 1]'. */
function partInWords(snapshot: string, part: Part): string {
  const underWay = Object.entries(part.underWay).filter(([, messages]) => messages.length > 0)
    .map(([from, messages]) => `, under way from ${from} ${listed(messages)}`);
  return `finished snapshot ${snapshot}: ${tokens(part.tokens)}${underWay.join('')}`;
}

function namesIn(taking: unknown): readonly string[] {
  return Array.isArray(taking) ? taking.map(String) : [];
}
