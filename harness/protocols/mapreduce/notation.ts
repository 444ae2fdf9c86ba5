/**
 * How messages and states of MapReduce are told: `map 3 for W1`, `map 3 done`.
 *
 * Read next: world/plain-notation.ts.
 */
import {plainNotation} from '../../world/plain-notation';
import type {Fields, Lane, Notation} from '../../world/notation';
import {counted} from '../../world/text-layout';

export const notation: Notation = {
  ...plainNotation,
  legend: ['M maps', 'R reduces', '. has no task'],
  tableTitle: 'Who has which task',
  message: told,
  lane: ({state}) => laneOf(String(state['works'] ?? 'nothing')),
  // Messages say it already.
  isBookkeeping: field => field === 'works',
};

function told({type, kind, number, life, ...rest}: Fields): string | null {
  const task = `${String(kind)} ${String(number)}`;
  switch (type) {
    case 'WorkerStarted': return life === 0 ? 'has started' : 'has restarted';
    case 'DoTask':
      return kind === 'map' ? `do ${task}` : `do ${task}, ` +
        `${counted(countOf(rest['pairs']), 'pair')}`;
    case 'TaskDone': return `${task} is done`;
    default: return null;
  }
}

function countOf(pairs: unknown): number {
  return Array.isArray(pairs) ? pairs.length : 0;
}

function laneOf(works: string): Lane {
  if (works === 'nothing') return {mark: '.', band: '', look: 'quiet'};
  const isMap = works.startsWith('map');
  return {
    mark: isMap ? 'M' : 'R', band: works,
    look: isMap ? 'rising' : 'leading',
  };
}
