/**
 * Code that a person can paste to see a run of the crossing, and the form of its states.
 *
 * Read next: crossing.ts.
 */
import {LabFailure} from '../../harness/world/lab-failure';
import type {Event, States} from './crossing';

const COLOURS: readonly unknown[] = ['green', 'yellow', 'red'];

export interface Seen {
  readonly ew: string;
  readonly ns: string;
}

/** Events as loops and calls. */
export function codeOf(events: readonly Event[]): readonly string[] {
  const lines: string[] = [];
  for (let at = 0; at < events.length;) {
    const event = events[at]!;
    let end = at;
    while (events[end] === event) end++;
    const step = `state = nextState(state, '${event}');`;
    lines.push(end - at === 1 ? step : `for (let n = 0; n < ${end - at}; n++) ${step}`);
    at = end;
  }
  return [
    'import {initialState, nextState} from \'#solution/states/traffic-light\';',
    'let state = initialState;', ...lines, 'console.log(state);',
  ];
}

/** @throws LabFailure unless each state has two roads with a colour each. */
export function expectCrossing(states: States, events: readonly Event[]): void {
  const at = states.findIndex(state => {
    const {ew, ns} = Object(state) as Partial<Seen>;
    return !COLOURS.includes(ew) || !COLOURS.includes(ns);
  });
  if (at === -1) return;
  const what = at === 0 ? 'initialState is' : `nextState(state, '${events[at - 1]}') returned`;
  throw new LabFailure({
    kind: 'contract', rule: 'states-have-two-colours', form: at === 0 ? 'first' : 'next',
    claim: `${what} an invalid state — a state must have ew and ns, each 'green', 'yellow' or ` +
      '\'red\'.',
    facts: [{who: 'it is', what: JSON.stringify(states[at]) ?? 'undefined'}],
    code: codeOf(events.slice(0, at)),
  });
}
