/**
 * Steps for trials of code that keeps sessions: very many clients, and very many serials.
 *
 * Paper: §8.
 * Read next: extremes.ts; guests/long-life/many-clients-guest.ts, which answers these calls.
 */
import {wants} from './extremes';
import type {TrialStep} from './extremes';

interface Crowd {
  /** The number of clients before the state moves to another server, and in the end. */
  readonly moved: number;
  readonly all: number;
  /** The move as the failure tells it. */
  readonly move: string;
  /** The functions that serve a command, and those that move the state. */
  readonly serving: readonly string[];
  readonly moving: readonly string[];
}

export function crowdSteps({moved, all, move, serving, moving}: Crowd): readonly TrialStep[] {
  const serve = (first: number, last: number): TrialStep => ({
    call: 'serve', given: {first, last},
    did: `let each of the clients ${first} to ${last} append "a" to a key of its own`,
  });
  return [
    serve(1, moved), ...checkBothEnds(moved, serving),
    {call: 'restore', did: move}, ...checkBothEnds(moved, moving),
    serve(moved + 1, all), ...checkBothEnds(all, serving),
  ];
}

/** A limit drops the oldest sessions or keys, or refuses the newest. */
function checkBothEnds(last: number, functions: readonly string[]): readonly TrialStep[] {
  return [1, last].flatMap(client => {
    const judged = {
      given: {client}, judge: wants({[`"key ${client}"`]: 'a'}), losesData: true, functions,
    };
    return [
      {...judged, call: 'readKey', did: `read "key ${client}"`},
      {...judged, call: 'retry', did: `sent the append of client ${client} again`},
    ];
  });
}

export function serialsStep(count: number, functions: readonly string[]): TrialStep {
  return {
    call: 'perform', given: {count}, losesData: true, functions,
    did: `asked one client for up to ${count} appends, and answered each at once`,
    judge: ({operation, serial, serialBefore}) => (operation === undefined ? undefined
      : `Operation ${Number(operation)} has serial ${Number(serial)}, after serial ` +
        `${Number(serialBefore)} — a server would treat it as a late duplicate, and never ` +
        'perform it.'),
  };
}
