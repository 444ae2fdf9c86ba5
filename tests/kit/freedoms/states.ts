/**
 * Freedoms of lab 0: what a state remembers, and the order of what is found.
 *
 * Read next: global-snapshots.ts.
 */
import type {Freedom} from './freedom';

const LIGHTS = 'states/traffic-light.ts';
const EXPLORER = 'states/explore.ts';
const COMMENTS = 'skeleton/states/explore.ts';

export const freedoms: readonly Freedom[] = [
  {
    id: 'counts-to-three', change: 'a crossing remembers up to three people who wait',
    edits: {[LIGHTS]: [
      ['  readonly ticks: number;', '  readonly ticks: number;\n  readonly walkers?: number;'],
      ['{...memory, isPressed: true}',
        '{...memory, isPressed: true, walkers: Math.min(3, (memory.walkers ?? 0) + 1)}'],
    ]},
    allowedBy: {page: 'labs/0-states/README.md', says: 'Yours may have more or fewer'},
  },
  {
    id: 'last-event-first', change: 'the last event of a model is tried first',
    edits: {[EXPLORER]: [['of model.events) {', 'of [...model.events].reverse()) {']]},
    allowedBy: {page: COMMENTS, says: 'any one, if several are equally short.'},
  },
  {
    id: 'last-deadlock-first', change: 'deadlocks are listed from the last to the first',
    edits: {[EXPLORER]: [[
      'next === one))\n    .map(({state}) => state);',
      'next === one))\n    .map(({state}) => state).reverse();',
    ]]},
    allowedBy: {page: COMMENTS, says: 'once, in any order.'},
  },
];
