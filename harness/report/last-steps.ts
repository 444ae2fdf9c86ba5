/**
 * Chooses, of a long trace, the few last steps that a reader of the failure needs.
 *
 * First what the facts speak of (the same server at the same time), the input that was being
 * handled, what the test did and what the checks noticed; then what the servers named in the facts
 * have printed, and their latest steps. A message is one step: sending it, with what became of it.
 * Heartbeats come last. In labs 3 to 5, the message that a named server got or sent when the rule
 * broke is always there, with the one that it answers. In other labs runs are long: the steps that
 * the claim speaks of are there however old they are, and repeated ones are folded.
 * Promises: steps stay in their order; the same trace gives the same choice.
 * Read next: deciding-steps.ts; repeated-steps.ts; render-failure.ts.
 */
import {needsOf} from '../scenario/labs';
import type {FailureReport} from '../scenario/outcome';
import type {Fact} from '../world/lab-failure';
import type {Step, Trace} from '../world/trace';
import {withClientNames} from './client-names';
import {decidingSteps} from './deciding-steps';
import type {Claimed} from './deciding-steps';
import type {StepLine} from './describe-step';
import {oneLineFor} from './joined-steps';
import {StepDescriber} from './describe-step';
import type {Flights} from './message-flights';
import {findFlights, neverArrived} from './message-flights';
import {fieldsOf} from '../world/notation';
import type {Cue} from '../world/notation';
import {foldedLines} from './repeated-steps';
import {boxesOf} from './trace-story';

/** How far back a step counts that is neither a fact nor an act; it counts less the older it is. */
const WINDOW = 400;
const ACTS_SHOWN = 3;
const PRINTS_SHOWN = 3;
/** An act or a printed line before those. */
const OLD = 15;
/** A crash of a server that the facts name, and what its disk was told right before it. */
const CRASH = 60;
/** The message that a failure is about, and the one that it answers. */
const KEY_MESSAGE = 92;
/** The first step that the claim speaks of. Each further one counts a little less. */
const DECIDING = 91;
/** The last cut, hold or restart, and a leader that was elected after it. */
const UPHEAVAL = 81;
const OBSTACLES: readonly unknown[] = ['isolate', 'partition', 'cut', 'hold', 'pause', 'restart'];
/** Stories hold all messages, and then deliver each by an act of its own. */
const BY_HAND = 'hold messages';
/** Acts that only end what the test did before. */
const TIDYING = /^(?:hold nothing|lose messages|the network is calm)$/;

export interface ShownStep extends StepLine {
  /** A check's note on this very step, or the loss of this message. */
  readonly aside: string;
}

interface Weighed {
  readonly line: StepLine;
  readonly weight: number;
  readonly position: number;
  /** Whether its line stands for several, and tells their fate. */
  readonly isFolded?: boolean;
}

export interface StepChoice {
  readonly most: number;
  readonly untilMs?: number;
  /** Whether the last input was being handled when it broke. */
  readonly hasInputAtHand?: boolean;
  /** Labs 3 to 5: each message is there for a reason, and the kit writes to the disk. */
  readonly isUntimed?: boolean;
  /** The failure's claim and rule, which say what the steps must show. */
  readonly about?: Claimed;
}

/** The few steps that show why a failure of this lab came about, in their order. */
export function stepsThatMatter(
  {trace, parts}: Pick<FailureReport, 'trace' | 'parts'>, lab: number, most: number,
): ShownStep[] {
  const {labs, time} = needsOf(lab);
  return lastSteps(withClientNames(trace), parts.facts ?? [], {
    most, untilMs: parts.brokeAtMs ?? Infinity, about: parts,
    isUntimed: labs.length > 1 && time === 'tests',
    hasInputAtHand: parts.isOfLastInput ?? (parts.kind === 'safety' || parts.cause === 'fault'),
  });
}

export function lastSteps(trace: Trace, facts: readonly Fact[], choice: StepChoice): ShownStep[] {
  const {most, untilMs = Infinity, isUntimed = false, about = {claim: '', facts}} = choice;
  const steps = stepsUntil(trace, untilMs);
  const describer = new StepDescriber(trace.length === trace.steps.length, trace.notation);
  const flights = findFlights(steps);
  const fateOf = (line: StepLine): string => lossOf(line, flights);
  // A delivery is shown as the step that sent the message.
  const cited = new Set([...about.origin?.steps ?? [], ...about.hintSteps ?? []]
    .map(sequence => flights.get(sequence)?.sent?.sequence ?? sequence));
  let all = weighSteps(steps, facts, {...choice, describer, flights});
  if (!isUntimed) {
    const foldable = all.map(({line}) => line).filter(({step}) => !cited.has(step.sequence));
    const folded = foldedLines(foldable, {notation: describer.notation, fateOf});
    all = all.flatMap(each => {
      if (!folded.has(each.line) || each.weight >= KEY_MESSAGE) return [each];
      const line = folded.get(each.line);
      return line === undefined ? [] : [{...each, line, isFolded: true}];
    });
  }
  const recent = withoutOld('act', withoutOld('print', withoutEcho(all)));
  const {cues} = describer.notation;
  const told = isUntimed ? recent : withDeciding(recent, {about, most, cues, cited});
  const merged = mergeNotes(joinAlike(told.filter(({weight}) => weight > 0)));
  const best = [...merged].sort((a, b) => b.weight - a.weight || b.position - a.position);
  return best.slice(0, most).sort((a, b) => a.position - b.position)
    .map(({line, aside, isFolded}) => ({...line, aside: aside || (isFolded ? '' : fateOf(line))}));
}

/** Every step that could be told. Those that are too old have no weight. */
function weighSteps(
  steps: readonly Step[], facts: readonly Fact[],
  {hasInputAtHand = false, isUntimed = false, describer, flights}: StepChoice & {
    readonly describer: StepDescriber; readonly flights: Flights;
  },
): readonly Weighed[] {
  const atHand = hasInputAtHand ? inputAtHand(steps) : undefined;
  const named = new Set(facts.length > 0
    ? facts.flatMap(fact => fact.who.split(/[^\w]+/))
    : boxesOf(steps));
  const acts = new Set(steps.flatMap(step => step.kind === 'act' ? actsOn(step) : []));
  const booting = new Set<string>();
  const crashes = crashesAtWork(steps);
  const keys = isUntimed ? keyMessages(steps, {facts, named, flights, atHand})
    : failedRestart(steps);
  return steps.flatMap((step, position): Weighed[] => {
    const line = describer.describe(step);
    noteBoot(step, booting);
    if (step === atHand) return [{line, weight: 99, position}];
    if (isToldElsewhere(line, flights)) return [];
    const now = `${line.who} ${step.atMs}`;
    if (line.kind === 'crash' && acts.has(now) && !crashes.has(now)) return [];
    if (line.kind === 'change' && booting.has(line.who)) return [];
    if (!isUntimed && step.kind === 'act' && TIDYING.test(step.text)) return [];
    const near = Math.max(0, 1 - (steps.length - position) / WINDOW);
    const isLastWork = isDiskWork(step) && crashes.has(now);
    const isKitsWork = isDiskWork(step) && isUntimed;
    const weight = keys.has(step) ? KEY_MESSAGE : isLastWork ? CRASH : isKitsWork ? 0
      : weigh({line, facts, named, near, describer});
    return weight > 0 || !isUntimed ? [{line, weight, position}] : [];
  });
}

/** Raises the steps that the cause, the hint and the claim speak of. Two lines are left over. */
function withDeciding(
  all: readonly Weighed[], {about, most, cues, cited}: {
    readonly about: Claimed; readonly most: number; readonly cues: readonly Cue[] | undefined;
    readonly cited: ReadonlySet<number>;
  },
): readonly Weighed[] {
  const told = all.map(each => {
    const {step, brief, boxes, kind} = each.line;
    return {
      each, atMs: step.atMs, text: brief, isChange: kind === 'change',
      boxes: step.kind === 'act' ? step.act?.boxes ?? [] : boxes,
    };
  });
  const first = told.filter(({each}) => cited.has(each.line.step.sequence));
  const deciding = [...new Set([...first, ...decidingSteps(told, about, cues)])]
    .slice(0, Math.max(1, most - 2, first.length));
  const obstacle = all.findLast(({line: {step}}) =>
    step.kind === 'act' && OBSTACLES.includes(step.act?.kind) && step.text !== BY_HAND);
  const election = all.findLast(({line, position}) => line.kind === 'change' &&
    position > (obstacle?.position ?? Infinity) && /→ leader\b/.test(line.brief));
  const last = all.findLast(({line}) => line.kind !== 'note');
  const isSentLast = last?.line.kind === 'message' &&
    about.claim.startsWith(`${last.line.boxes[0]} sent `);
  const raised = new Map<Weighed | undefined, number>([
    [obstacle, UPHEAVAL], [election, UPHEAVAL], [last, isSentLast ? DECIDING : 0],
    ...deciding.map(({each}, n) => [each, DECIDING - n / most] as const),
  ]);
  return all.map(each => ({...each, weight: Math.max(each.weight, raised.get(each) ?? 0)}));
}

interface Break {
  readonly facts: readonly Fact[];
  readonly named: ReadonlySet<string>;
  readonly flights: Flights;
  readonly atHand: Step | undefined;
}

/** The message that a named server got or sent when the rule broke, and the one that it answers. */
function keyMessages(
  steps: readonly Step[], {facts, named, flights, atHand}: Break,
): ReadonlySet<Step> {
  const last = steps.findLast(step => 'box' in step && named.has(step.box ?? '') &&
    linkOf(step) !== undefined);
  const brokeAtMs = Math.max(...facts.map(({atMs}) => atMs ?? 0), 0);
  if (last === undefined || last.atMs < brokeAtMs) return new Set();
  const told = (step: Step): Step => flights.get(step.sequence)?.sent ?? step;
  const key = told(last);
  const link = linkOf(key);
  const before = steps.findLast(step => step.sequence < key.sequence && step.kind === 'input' &&
    step.box === link?.from);
  const isAnswer = before !== undefined && linkOf(before)?.from === link?.to;
  // The input at hand has a line of its own.
  return new Set([...last === atHand ? [] : [key], ...isAnswer ? [told(before)] : []]);
}

/** The crash and the restart of a server that had a fault while it was starting again. */
function failedRestart(steps: readonly Step[]): ReadonlySet<Step> {
  const boot = steps.findLast(step => step.kind === 'input');
  const last = steps.findLast(step => step.kind === 'effect');
  if (boot?.input.kind !== 'boot' || last?.effect.kind !== 'fault') return new Set();
  const crash = steps.findLast(step => step.kind === 'crash' && step.box === boot.box);
  if (crash === undefined) return new Set();
  const acts = ['crash', 'restart'].flatMap(kind => steps.findLast(step => step.kind === 'act' &&
    step.atMs >= crash.atMs && step.act?.kind === kind &&
    step.act.boxes?.includes(boot.box)) ?? []);
  return new Set([crash, ...acts]);
}

/** Undefined for what is no message. */
function linkOf(step: Step): {readonly from: string; readonly to: string} | undefined {
  if (step.kind === 'effect' && step.effect.kind === 'send') {
    return {from: step.box, to: step.effect.to};
  }
  return step.kind === 'input' && step.input.kind === 'receive'
    ? {from: step.input.from, to: step.box} : undefined;
}

/** A message or a timer; a call or a boot is told by the act of the test that caused it. */
function inputAtHand(steps: readonly Step[]): Step | undefined {
  const last = steps.findLast(step => step.kind === 'input');
  const kind = last?.kind === 'input' ? last.input.kind : '';
  return kind === 'receive' || kind === 'timer' ? last : undefined;
}

/** All steps, if those until then are no longer kept. */
function stepsUntil({steps}: Trace, untilMs: number): readonly Step[] {
  const until = steps.filter(({atMs}) => atMs <= untilMs);
  return until.length === 0 ? steps : until;
}

/** Who crashed in the middle of an input, and when: 'S1 20'. */
function crashesAtWork(steps: readonly Step[]): ReadonlySet<string> {
  return new Set(steps.flatMap((step, position) => {
    const before = steps[position - 1];
    const isAtWork = step.kind === 'crash' && before?.kind === 'effect' && before.box === step.box;
    return isAtWork ? [`${step.box} ${step.atMs}`] : [];
  }));
}

/** A crash or a restart that the test just did need not be said twice. */
function actsOn({text, act, atMs}: Step & {kind: 'act'}): readonly string[] {
  const boxes = act === undefined ? text.split(/[^\w]+/) : act.boxes ?? [];
  return boxes.map(box => `${box} ${atMs}`);
}

/** What a box changes while it starts is what it reads from its disk. */
function noteBoot(step: Step, booting: Set<string>): void {
  if (step.kind !== 'input') return;
  if (step.input.kind === 'boot') booting.add(step.box);
  else booting.delete(step.box);
}

/** Deliveries and fates are told with the send they belong to. */
function isToldElsewhere(line: StepLine, flights: Flights): boolean {
  if (line.kind === 'dull') return true;
  const {step} = line;
  const isSend = step.kind === 'effect' && step.effect.kind === 'send';
  return line.kind === 'message' && !isSend && flights.has(step.sequence);
}

function weigh(about: {
  line: StepLine; facts: readonly Fact[]; named: ReadonlySet<string>; near: number;
  describer: StepDescriber;
}): number {
  const {line, facts, named, near, describer} = about;
  const acting = line.boxes[0] ?? '';
  const isNamed = named.has(acting);
  const faded = (weight: number): number => near === 0 ? 0 : weight * (0.3 + 0.7 * near);
  switch (line.kind) {
    case 'note': return 100;
    case 'fault': return 95;
    case 'act': return 80;
    case 'crash': return faded(isNamed ? CRASH : 50);
    case 'change': {
      const isFact = facts.some(fact => fact.who === acting && fact.atMs === line.step.atMs);
      return isFact ? 90 : faded(isNamed ? 60 : 20);
    }
    // Reading a message is costly, and most are too old to count.
    case 'message': return near === 0 ? 0 : faded(weighMessage(line, named, describer));
    case 'other': return faded(isRoutine(line.step) ? 3 : !isNamed ? 10 : isPrint(line) ? 75 : 30);
    case 'dull': return 0;
  }
}

/** What decides whether a crash loses something. */
function isDiskWork(step: Step): boolean {
  return step.kind === 'effect' && ['append', 'sync', 'rewrite'].includes(step.effect.kind);
}

/** A line that the student's own code wrote, to see it here. */
function isPrint({step}: StepLine): boolean {
  return step.kind === 'effect' && step.effect.kind === 'log';
}

/** Bookkeeping, and calls, which an act of the test already tells. */
function isRoutine(step: Step): boolean {
  if (step.kind === 'input') return step.input.kind === 'call';
  return step.kind === 'effect' && step.effect.kind === 'changed';
}

function weighMessage(
  line: StepLine, named: ReadonlySet<string>, describer: StepDescriber,
): number {
  const involved = line.boxes.filter(box => named.has(box)).length;
  const fields = messageOf(line.step);
  if (fields !== null && describer.notation.isRoutine(fields)) return involved > 0 ? 5 : 2;
  return [10, 40, 45][involved] ?? 10;
}

function messageOf(step: Step): ReturnType<typeof fieldsOf> {
  if (step.kind === 'effect' && step.effect.kind === 'send') return fieldsOf(step.effect.message);
  return null;
}

/** A message that the test wrote is told by its arrival, if that is told. */
function withoutEcho(weighed: readonly Weighed[]): readonly Weighed[] {
  return weighed.filter(({line: {step}}, n) => {
    const next = weighed[n + 1];
    const arrives = next?.line.step.kind === 'input' && next.weight >= KEY_MESSAGE;
    return !(step.kind === 'act' && step.act?.kind === 'give' && arrives);
  });
}

/** Commands and messages between two changes of a server do not part them. */
function joinAlike(weighed: readonly Weighed[]): readonly Weighed[] {
  const all: Weighed[] = [];
  for (const each of weighed) {
    const at = all.findLastIndex(({line}) => line.who === each.line.who && line.kind !== 'other');
    const isDeciding = [each, all[at]].some(one => (one?.weight ?? 0) > DECIDING - 1);
    const line = at === -1 || isDeciding ? undefined : oneLineFor(all[at]!.line, each.line);
    if (line === undefined) all.push(each);
    else all[at] = {...all[at]!, line};
  }
  return all;
}

/** Only the latest acts, and the latest printed lines, are kept, unless there is room. */
function withoutOld(what: 'act' | 'print', weighed: readonly Weighed[]): readonly Weighed[] {
  const all = weighed.filter(({line}) => what === 'act' ? line.kind === 'act' : isPrint(line));
  const old = new Set(all.slice(0, -(what === 'act' ? ACTS_SHOWN : PRINTS_SHOWN)));
  return weighed.map(each => old.has(each) ? {...each, weight: OLD} : each);
}

/** A note stands beside the step it is about: the one before it, of the same box and time. */
function mergeNotes(weighed: readonly Weighed[]): (Weighed & {aside: string})[] {
  const merged: (Weighed & {aside: string})[] = [];
  for (const each of weighed) {
    const last = merged.at(-1);
    const isAside = each.line.kind === 'note' && last !== undefined && last.aside === ''
      && last.line.step.atMs === each.line.step.atMs && last.line.who === each.line.who;
    if (isAside) merged[merged.length - 1] = {...last, aside: each.line.text, weight: 100};
    else merged.push({...each, aside: ''});
  }
  return merged;
}

function lossOf(line: StepLine, flights: Flights): string {
  // What is being handled has arrived, whatever became of it on the way.
  if (line.step.kind === 'input') return '';
  const flight = flights.get(line.step.sequence);
  if (flight === undefined) return '';
  if (neverArrived(flight)) return flight.fates.filter(fate => fate !== 'duplicated').join(', ');
  return flight.fates.join(', ');
}
