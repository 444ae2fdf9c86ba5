/**
 * What makes a state of the crossing a state: there is an end to them, and they say everything.
 *
 * Read next: crossing.ts.
 */
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {LabFailure} from '../../harness/world/lab-failure';
import {run, ticks} from './crossing';
import type {Event, States} from './crossing';

/** After each of them the crossing is where it was before. */
const ROUNDS_OF_EVENTS: readonly {readonly what: string; readonly round: readonly Event[]}[] = [
  {what: 'ticks', round: ticks(70)},
  {
    // Each road has a press for its green, and each colour one for nothing.
    what: 'events', round: [
      ...ticks(3), 'press ns', 'press ew', ...ticks(9), 'press ew', 'press ns', ...ticks(3),
      'press ew', ...ticks(12), 'press ns', ...ticks(3), 'press ns', 'press ew', ...ticks(3),
    ],
  },
];
const ROUNDS = 40;
const WHY = {
  source: 'skeleton/states/traffic-light.ts, "Crossing"',
  text: 'The state alone must decide what comes next. Only then can a program visit each state ' +
    'once and know that it has seen everything.',
};

/** After some rounds, a round has no new states, whether somebody walks or not. */
export async function expectStatesToReturn(object: ScriptedObject): Promise<void> {
  for (const {what, round} of ROUNDS_OF_EVENTS) {
    const states = await run(object, Array.from({length: ROUNDS}, () => round).flat());
    const early = new Set(states.slice(0, round.length * ROUNDS / 2).map(textOf));
    const at = states.findIndex(state => !early.has(textOf(state)));
    if (at !== -1) throw endless(states, {at, before: at - round.length, what});
  }
}

interface NewState {
  readonly at: number;
  /** A round earlier. */
  readonly before: number;
  /** 'ticks'. */
  readonly what: string;
}

function endless(states: States, {at, before, what}: NewState): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'crossing-comes-round',
    claim: `After ${at} ${what} the crossing still reaches new states — its states must ` +
      'eventually repeat.',
    facts: [
      {who: `after ${before} ${what}`, what: textOf(states[before])},
      {who: `after ${at} ${what}`, what: textOf(states[at])},
    ],
    why: WHY, hint: 'Which field only ever grows? What do you need it for?',
  });
}

/** The same events twice, the second time behind others: the code may remember nothing. */
export async function expectEqualFutures(object: ScriptedObject): Promise<void> {
  const events: readonly Event[] = [
    ...ticks(14), 'press ew', ...ticks(20), 'press ns', ...ticks(40), 'press ns', ...ticks(60),
  ];
  const first = await run(object, events);
  await run(object, [...ticks(2), 'press ew']);
  const again = await run(object, events);
  const at = first.findIndex((state, n) => textOf(state) !== textOf(again[n]));
  if (at !== -1) throw differs(events, first, again, at);
}

function differs(
  events: readonly Event[], first: States, again: States, at: number,
): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'next-state-is-a-function',
    claim: `nextState returned two different results for '${events[at - 1]}' in the same state — ` +
      'it may depend only on its arguments.',
    facts: [
      {who: 'the state', what: textOf(first[at - 1])},
      {who: 'first result', what: textOf(first[at])},
      {who: 'second result', what: textOf(again[at])},
    ],
    why: WHY, hint: 'Does the result depend on a variable outside nextState, or on random numbers?',
  });
}

function textOf(state: unknown): string {
  return JSON.stringify(state);
}
