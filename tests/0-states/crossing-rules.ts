/**
 * The rules of the crossing, held against the colours that were seen.
 *
 * Read next: skeleton/states/traffic-light.ts, where they are written for people.
 */
import type {Fact, RuleId} from '../../harness/world/lab-failure';
import type {Event, States} from './crossing';
import type {Seen} from './crossing-code';

/** A rule that broke. */
export interface Broken {
  readonly id: RuleId;
  /** The same for the same rule, whatever the numbers. */
  readonly rule: string;
  /** The finding, where this says more than the rule. */
  readonly found?: string;
  /** With which event, counted from 1; 0 is the initial state. */
  readonly after: number;
  readonly claim: string;
  readonly facts: readonly Fact[];
  readonly why: string;
  readonly hint?: string;
}

type Road = 'ew' | 'ns';
type Found = Omit<Broken, 'after'>;

const ROADS: readonly Road[] = ['ew', 'ns'];
const FOLLOWS: Readonly<Record<string, string>> = {green: 'yellow', yellow: 'red', red: 'green'};
const [GREEN, GREEN_LEAST, YELLOW] = [30, 10, 5];

/** What is known of the cars that may go: since when, and whether somebody wants them to stop. */
export interface Phase {
  readonly ticks: number;
  /** How many of these ticks had passed when the button was pressed first. */
  readonly pressedAt: number | null;
}

export const FIRST: Phase = {ticks: 0, pressedAt: null};

export function firstBroken(events: readonly Event[], states: States): Broken | undefined {
  const seen = states as readonly Seen[];
  const first = seen[0]!;
  if (first.ew !== 'green' || first.ns !== 'red') {
    return {
      id: 'crossing-begins-with-green', rule: 'first', after: 0,
      claim: `The crossing begins with ${colours(first)} — it must begin with green for ew and ` +
        'red for ns.',
      facts: [], why: 'Every solution must start in the same state to reach the same states.',
    };
  }
  let phase = FIRST;
  for (const [n, event] of events.entries()) {
    const step = {event, before: seen[n]!, now: seen[n + 1]!};
    const found = brokenBy(step, phase);
    if (found !== undefined) return {...found, after: n + 1};
    phase = phaseAfter(step, phase);
  }
  return undefined;
}

export interface Step {
  readonly event: Event;
  readonly before: Seen;
  readonly now: Seen;
}

/** What a step breaks, if anything. */
export function brokenBy(step: Step, phase: Phase): Found | undefined {
  return brokenColours(step) ?? brokenTimes(step, phase);
}

export function phaseAfter({event, before, now}: Step, phase: Phase): Phase {
  if (before.ew !== now.ew || before.ns !== now.ns) return FIRST;
  if (event === 'tick') return {...phase, ticks: phase.ticks + 1};
  const isForGreen = before[event.slice(-2) as Road] === 'green';
  return isForGreen && phase.pressedAt === null ? {...phase, pressedAt: phase.ticks} : phase;
}

function brokenColours({event, before, now}: Step): Found | undefined {
  const facts = [{who: 'before', what: colours(before)}, {who: event, what: colours(now)}];
  if (now.ew !== 'red' && now.ns !== 'red') {
    return {
      id: 'one-road-has-red', rule: 'both', facts,
      claim: `Cars may drive on both roads: ${colours(now)} — one light must always be red.`,
      why: 'This is what the lights are for. A rule that must hold in every state is an invariant.',
    };
  }
  const changed = ROADS.filter(road => before[road] !== now[road]);
  if (event !== 'tick' && changed.length > 0) {
    return {
      id: 'colours-change-with-ticks', rule: 'press', facts,
      claim: `'${event}' made ${changed[0]} ${now[changed[0]!]} at once — colours may change ` +
        'only on a tick.',
      why: 'A driver who sees yellow needs the same time to stop, whoever pressed a button.',
    };
  }
  const jumped = changed.find(road => FOLLOWS[before[road]] !== now[road]);
  if (jumped !== undefined) {
    return {
      id: 'green-yellow-red', rule: 'order', facts,
      claim: `${jumped} went from ${before[jumped]} to ${now[jumped]} — the order must be green, ` +
        'yellow, red, and then green again.',
      why: 'Yellow tells drivers that red is coming. Without it they cannot stop in time.',
    };
  }
  if (now.ew === 'red' && now.ns === 'red') {
    const road = changed[0] ?? 'ew';
    return {
      id: 'somebody-may-go', rule: 'none', facts,
      claim: `${road} became red, but the other road did not turn green — both must change in ` +
        'the same tick.',
      why: 'Both lights are red. If no tick changes this, no car will ever cross.',
    };
  }
  return undefined;
}

function brokenTimes({event, before, now}: Step, {ticks, pressedAt}: Phase): Found | undefined {
  if (event !== 'tick') return undefined;
  const road = before.ew === 'red' ? 'ns' : 'ew';
  const colour = before[road];
  const had = ticks + 1;
  const due = colour === 'yellow' ? YELLOW : pressedAt === null ? GREEN
    : Math.max(GREEN_LEAST, pressedAt + 1);
  const isOver = now[road] !== colour;
  if (isOver === (had === due)) return undefined;
  const pressed = pressedAt === null ? 'nobody pressed its button during this green'
    : `its button was pressed after ${counted(pressedAt)} of it`;
  const why = colour === 'yellow' ? 'yellow ends on its 5th tick'
    : pressedAt === null ? 'without a press, green ends on its 30th tick'
      : 'after a press, green ends on its 10th tick, or on the next tick if 10 have already passed';
  return {
    id: 'colours-last-as-long-as-agreed', found: `${road} ${colour} ${isOver ? 'early' : 'late'}`,
    rule: `${colour} ${isOver ? 'early' : 'late'} ${pressedAt === null ? '' : 'pressed'}`,
    claim: isOver ? `${road} had ${colour} for only ${counted(had)} — ${why}.`
      : `${road} is still ${colour} after ${counted(had)} — ${why}.`,
    facts: colour === 'yellow' ? [] : [{who: road, what: `green for ${counted(had)}; ${pressed}`}],
    why: 'Pedestrians need a maximum waiting time, and drivers need a minimum time to cross.',
    ...had === due + 1 || isOver && had === due - 1
      ? {hint: 'Is the tick that is being handled counted, or only those before it?'} : {},
  };
}

function counted(ticks: number): string {
  return ticks === 1 ? '1 tick' : `${ticks} ticks`;
}

function colours({ew, ns}: Seen): string {
  return `ew ${ew}, ns ${ns}`;
}
