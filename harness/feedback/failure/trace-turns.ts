/**
 * Groups a trace into turns. A turn is one input of a box with its effects, or a crash.
 *
 * Promises: each turn knows the turns that caused it. Messages are compared, but not understood.
 * Read next: causal-steps.ts, which follows these links.
 */
import type {Effect, Input} from '../../host/box';
import type {Step, Trace} from '../../world/trace';
import {StepDescriber} from './describe-step';
import type {StepLine} from './describe-step';
import {findFlights} from './message-flights';
import type {Flights} from './message-flights';

export interface Turn {
  readonly box: string;
  /** The number of the input or crash in the trace. */
  readonly sequence: number;
  readonly kind: Input['kind'] | 'crash';
  /** The input or crash. A call is shown as the act of the test that made it, if there is one. */
  start: StepLine;
  readonly effects: StepLine[];
  /** The turn that sent the message, and the step in which it did. */
  sender?: {readonly turn: Turn; readonly step: Step};
  /** An earlier call that this turn answers. */
  call?: Turn;
  /** The message is a second copy, or the box has changed its role since it was sent. */
  isLate?: boolean;
  hasNewRole?: boolean;
}

export function effectsOf(turn: Turn, ...kinds: readonly Effect['kind'][]): StepLine[] {
  return turn.effects.filter(({step}) =>
    step.kind === 'effect' && kinds.includes(step.effect.kind));
}

/** The remark goes first, because long lines are cut at the end. */
export function withRemark(line: StepLine, remark: string): StepLine {
  return remark === '' ? line : {...line, brief: `(${remark}) ${line.brief}`};
}

export class TraceTurns {
  readonly turns: Turn[] = [];
  /** Acts of the test, without those that a turn repeats. */
  readonly acts: StepLine[] = [];
  readonly notes: StepLine[] = [];
  readonly flights: Flights;
  readonly describer: StepDescriber;
  private readonly latestByBox = new Map<string, Turn>();
  private readonly turnsBySend = new Map<Step, Turn>();
  private readonly deliveredSends = new Map<string, Step>();
  private readonly callsById = new Map<string, Turn>();
  private readonly rolesByBox = new Map<string, {band: string; since: number}>();

  constructor(trace: Trace, untilMs: number) {
    const earlier = trace.steps.filter(({atMs}) => atMs <= untilMs);
    // A long trace may have lost all steps up to that time.
    const steps = earlier.length > 0 ? earlier : trace.steps;
    this.describer = new StepDescriber(trace.length === trace.steps.length, trace.notation);
    this.flights = findFlights(steps);
    for (const step of steps) {
      const line = this.describer.describe(step);
      if (step.kind === 'act') this.acts.push(line);
      else if (step.kind === 'note') this.notes.push(line);
      else if (step.kind === 'effect') this.addEffect(step, line);
      else if (step.kind !== 'fate') this.addTurn(step, line);
    }
  }

  private addTurn(step: Step & {kind: 'input' | 'crash'}, start: StepLine): void {
    const {box, sequence} = step;
    const input = step.kind === 'input' ? step.input : undefined;
    const turn: Turn = {box, sequence, kind: input?.kind ?? 'crash', start, effects: []};
    this.latestByBox.set(box, turn);
    this.turns.push(turn);
    if (input?.kind === 'timer') turn.start = {...start, kind: 'other', brief: 'a timer fires'};
    if (input?.kind === 'call') this.callsById.set(`${box} ${input.callId}`, turn);
    if (input?.kind === 'receive') this.linkToSender(turn, `${start.who} ${input.message}`);

    const act = this.acts.at(-1);
    if (act?.step.kind !== 'act' || act.step.act?.boxes?.includes(box) !== true) return;
    if (act.step.sequence !== step.sequence - 1 || act.step.atMs !== step.atMs) return;
    if (turn.kind === 'call') turn.start = act;
    else if (turn.kind !== 'timer' && turn.sender === undefined) this.acts.pop();
  }

  private linkToSender(turn: Turn, message: string): void {
    const delivered = this.deliveredSends.get(message);
    const sent = this.flights.get(turn.start.step.sequence)?.sent ?? delivered;
    const sender = sent && this.turnsBySend.get(sent);
    if (sent === undefined || sender === undefined) return;
    this.deliveredSends.set(message, sent);
    turn.sender = {turn: sender, step: sent};
    const isCopy = sent === delivered;
    const isSlow = turn.start.step.atMs > sent.atMs + 1;
    const isOutdated = sent.sequence < (this.rolesByBox.get(turn.box)?.since ?? 0);
    turn.isLate = isCopy || isSlow && isOutdated;
    if (!turn.isLate) return;
    turn.start = withRemark(turn.start, `${isCopy ? 'again, ' : ''}sent t=${sent.atMs}ms`);
  }

  private addEffect(step: Step & {kind: 'effect'}, line: StepLine): void {
    const {box, effect, sequence} = step;
    let turn = this.latestByBox.get(box);
    if (turn === undefined || timeOf(turn) !== step.atMs) {
      // The trace does not have the input.
      turn = {box, sequence, kind: 'timer', start: {...line, kind: 'dull'}, effects: []};
      this.latestByBox.set(box, turn);
      this.turns.push(turn);
    }
    if (line.kind !== 'dull') turn.effects.push(line);
    if (effect.kind === 'send') this.turnsBySend.set(step, turn);
    if (effect.kind === 'result' || effect.kind === 'reject') {
      const call = this.callsById.get(`${box} ${effect.callId}`);
      if (call !== undefined && call !== turn) turn.call = call;
    }
    if (effect.kind !== 'changed') return;
    const {band} = this.describer.lane(box);
    if (band === (this.rolesByBox.get(box)?.band ?? '')) return;
    this.rolesByBox.set(box, {band, since: step.sequence});
    turn.hasNewRole = true;
  }
}

/** Returns one line for all changes of a turn, and one for each other kind of result. */
export function resultLines(turn: Turn): StepLine[] {
  const lines = effectsOf(turn, 'restore', 'fault');
  // A call's own answer would only repeat its changes.
  const answers = turn.kind === 'call' && hasNews(turn) ? [] : effectsOf(turn, 'result', 'reject');
  for (const alike of [effectsOf(turn, 'apply'), answers]) {
    if (alike.length > 0) lines.push(withRemark(alike.at(-1)!, lastOfMany(alike)));
  }
  const changes = effectsOf(turn, 'changed');
  const news = changes.filter(({kind}) => kind === 'change');
  const told = news.length > 0 ? news : changes;
  if (told.length > 0) lines.push({...told[0]!, brief: told.map(({brief}) => brief).join(', ')});
  return lines;
}

export function lastOfMany({length}: readonly StepLine[]): string {
  return length > 1 ? `and ${length - 1} before it` : '';
}

export function timeOf(turn: Turn): number {
  return turn.start.step.atMs;
}

export function hasNews(turn: Turn): boolean {
  return turn.effects.some(({kind}) => kind === 'change' || kind === 'fault');
}

/** Where a box reports no state, any input that the test made counts. */
export function hasChanged(turn: Turn): boolean {
  return hasNews(turn) || isByTest(turn);
}

export function isByTest(turn: Turn): boolean {
  return turn.kind !== 'timer' && turn.sender === undefined;
}

export function replacesState(turn: Turn): boolean {
  return turn.start.kind === 'crash' || effectsOf(turn, 'restore').length > 0;
}
