/**
 * The steps of a trace that led to its failure, each with what it changed.
 *
 * Promises: only what came before the failure in causal order is told: a step on another server
 * counts if a message that was sent behind it had a part in it. Where there is no room for all,
 * the steps that the claim speaks of come first, and heartbeats last.
 * Read next: short-story.ts; deciding-steps.ts.
 */
import {usual} from '../protocols';
import type {FailureReport} from '../scenario/outcome';
import {nameOfMessage, withoutDigest} from '../stories/message-names';
import type {RaftMessage} from '../raft/messages';
import type {FailureParts} from '../world/lab-failure';
import type {Step, Trace} from '../world/trace';
import {withClientNames} from './client-names';
import {decidingSteps} from './deciding-steps';
import {StepDescriber, changesTold} from './describe-step';
import {findFlights} from './message-flights';
import {fieldsOf} from '../world/notation';
import type {Notation} from '../world/notation';
import {cutAtWord} from '../world/text-layout';

const TEXT_MOST = 44;
/** Steps at the end that are always told. */
const LAST_STEPS = 2;
/** Crashes, cuts and new leaders that are told before later steps. */
const UPHEAVALS_MOST = 4;
/** What a scenario does to links and clocks; what it does to servers is seen on them. */
const HARMS: readonly string[] = ['isolate', 'partition', 'cut', 'pause', 'late'];
const RAFT = /^(?:AppendEntries|RequestVote|InstallSnapshot)/;

export interface Cause {
  readonly atMs: number;
  readonly box: string | null;
  readonly text: string;
  /** 'S1 leads term 2'. */
  readonly result: string;
  /** An upheaval is a crash, a restart, a cut or a new leader. */
  readonly kind: 'upheaval' | 'heartbeat' | 'other';
}

/** An input with all that came of it, or something that happened to a server or a link. */
interface Event {
  readonly step: Step;
  /** Null for what concerns no server alone. */
  readonly box: string | null;
  readonly text: string;
  readonly changes: string[];
  /** They are told before the changes, where the end of a line does not cut them off. */
  readonly deeds: string[];
  /** Whether it is told although it changed nothing. */
  readonly isLoud: boolean;
  /** The step by which the message was sent. */
  readonly sent?: Step;
}

export function causesOf(trace: Trace, parts: FailureParts): readonly Cause[] {
  const {steps: all, notation} = withClientNames(trace);
  const steps = all.filter(({atMs}) => atMs <= (parts.brokeAtMs ?? Infinity));
  const describer = new StepDescriber(true, notation);
  return inThePast(eventsOf(steps, describer, parts), parts).map(({step, text, box, ...event}) => {
    const done = [...event.deeds, ...event.changes];
    const result = done.length === 0 ? '' : `${box} ${done.join(', ')}`;
    return {atMs: step.atMs, box, text, result, kind: kindOf(step, result, describer.notation)};
  });
}

/** The causes that are told if there is room for `most`, in their order. */
export function chosenCauses(
  causes: readonly Cause[], {parts, trace}: Pick<FailureReport, 'parts' | 'trace'>, most: number,
): readonly Cause[] {
  const {cues} = trace.notation ?? usual.notation;
  const told = causes.map(cause => ({
    cause, atMs: cause.atMs, text: `${cause.result} ${cause.text}`, isChange: cause.result !== '',
    boxes: [cause.box ?? '', ...cause.text.match(/\b[A-Z]\d+\b/g) ?? []],
  }));
  const latestFirst = causes.toReversed();
  const ofKind = (wanted: Cause['kind']): readonly Cause[] =>
    latestFirst.filter(({kind}) => kind === wanted);
  const chosen = new Set([...new Set([
    ...latestFirst.slice(0, LAST_STEPS),
    ...decidingSteps(told, parts, cues).slice(0, most - LAST_STEPS - 2).map(({cause}) => cause),
    ...ofKind('upheaval').slice(0, UPHEAVALS_MOST),
    ...latestFirst.filter(({kind}) => kind !== 'heartbeat'),
    ...causes.length <= most ? ofKind('heartbeat') : [],
  ])].slice(0, most));
  return causes.filter(cause => chosen.has(cause));
}

function kindOf(step: Step, result: string, notation: Notation): Cause['kind'] {
  const isUpheaval = step.kind === 'crash' || step.kind === 'act' || isRestart(step);
  if (isUpheaval || /\bleads\b/.test(result)) return 'upheaval';
  const text = step.kind === 'fate' ? step.message
    : step.kind === 'input' && step.input.kind === 'receive' ? step.input.message : '';
  const message = fieldsOf(text);
  return message !== null && notation.isHeartbeat?.(message) === true ? 'heartbeat' : 'other';
}

/** From the end: what a server did counts until the last message of it that counts was sent. */
function inThePast(events: readonly Event[], {facts = [], kind}: FailureParts): readonly Event[] {
  const last = events.findLast(({box}) => box !== null);
  const until = new Map<string, number>();
  const named = facts.flatMap(({who}) => who.split(/[^\w]+/));
  for (const box of [last?.box ?? '', ...named]) until.set(box, Infinity);
  const past: Event[] = [];
  for (const event of events.toReversed()) {
    const {box, step: {sequence}, changes, deeds, sent} = event;
    const counts = box === null || kind === 'progress' || sequence <= (until.get(box) ?? -1);
    const hasDone = changes.length + deeds.length > 0;
    const isNews = hasDone || box === null || event === last || event.isLoud;
    if (!counts || !isNews) continue;
    past.push(event);
    if (sent === undefined || !('box' in sent) || sent.box === null) continue;
    until.set(sent.box, Math.max(until.get(sent.box) ?? -1, sent.sequence));
  }
  return past.reverse();
}

function eventsOf(
  steps: readonly Step[], describer: StepDescriber, {claim}: FailureParts,
): readonly Event[] {
  const flights = findFlights(steps);
  const changesOf = changesTold(describer.notation);
  const deedsOf = deedsTold(claim);
  const events: Event[] = [];
  /** A lost message is told in the midst of its sender's input. */
  let handled: Event | undefined;
  for (const step of steps) {
    const [changes, deeds] = [changesOf(step), deedsOf(step)];
    if (step.kind === 'effect' && handled?.box === step.box) {
      handled.changes.push(...changes);
      handled.deeds.push(...deeds);
    }
    const text = textOf(step, describer);
    if (text === undefined) continue;
    const sent = flights.get(step.sequence)?.sent;
    events.push({
      step, box: 'box' in step ? step.box : null, text: cutAtWord(text, TEXT_MOST), changes: [],
      deeds: [], isLoud: step.kind === 'crash' || isRestart(step) || isOfClient(step),
      ...sent === undefined || step.kind !== 'input' ? {} : {sent},
    });
    if (step.kind === 'input') handled = events.at(-1);
  }
  return events;
}

/** Tells that a server answered a read, rewrote its disk, or applied a value of the claim. */
function deedsTold(claim: string): (step: Step) => readonly string[] {
  // A single letter is a key, which all commands have.
  const values = (claim.match(/"[^"]*"/g) ?? []).filter(({length}) => length > '"x"'.length);
  const reads = new Set<number>();
  return step => {
    if (step.kind === 'input' && step.input.kind === 'call' && step.input.method === 'read') {
      reads.add(step.input.callId);
    }
    if (step.kind !== 'effect') return [];
    const {effect} = step;
    if (effect.kind === 'result' && reads.has(effect.callId)) {
      const {lastApplied} = fieldsOf(effect.value) ?? {};
      return [`answers a read: ${lastApplied === undefined ? 'no' : `index ${lastApplied}`}`];
    }
    if (effect.kind === 'rewrite') return ['rewrites its disk'];
    if (effect.kind !== 'apply') return [];
    const value = values.find(one => effect.command.includes(one));
    return value === undefined ? [] : [`applies ${value} as ${effect.index}`];
  };
}

function isRestart(step: Step): boolean {
  return step.kind === 'input' && step.input.kind === 'boot' && step.input.incarnation > 0;
}

/** A read changes no server, and may be what breaks the history. A refusal breaks nothing. */
function isOfClient(step: Step): boolean {
  if (step.kind !== 'input') return false;
  if (step.input.kind !== 'receive') return 'method' in step.input && step.input.method === 'read';
  const {type, ok, operation} = fieldsOf(step.input.message) ?? {};
  const isRead = (operation as {readonly op?: unknown} | undefined)?.op === 'get';
  return type === 'KvResults' ? ok === true : type === 'KvRequest' && isRead;
}

/** Undefined for what begins nothing. */
function textOf(step: Step, describer: StepDescriber): string | undefined {
  switch (step.kind) {
    case 'input': return inputOf(step, describer);
    case 'crash': return `${step.box} crashes`;
    case 'act': return HARMS.includes(step.act?.kind ?? '') ? step.text : undefined;
    case 'fate': return step.fate === 'lost'
      ? `${step.from} → ${step.to}  ${messageOf(step.message, step.from, describer)}   lost`
      : undefined;
    default: return undefined;
  }
}

function inputOf(
  {box, input}: Step & {kind: 'input'}, describer: StepDescriber,
): string | undefined {
  switch (input.kind) {
    case 'boot': return `${box} ${input.incarnation > 0 ? 're' : ''}starts`;
    case 'timer': return `the timer of ${box} rings`;
    case 'receive':
      return `${input.from} → ${box}  ${messageOf(input.message, input.from, describer)}`;
    case 'call': {
      if (input.method === 'inspect') return undefined;
      const {command} = fieldsOf(input.arguments) ?? {};
      const what = command === undefined ? input.method : `submit ${JSON.stringify(command)}`;
      return `${what} ${command === undefined ? 'at' : 'to'} ${box}`;
    }
  }
}

function messageOf(message: string, from: string, describer: StepDescriber): string {
  const type = fieldsOf(message)?.['type'];
  return typeof type === 'string' && RAFT.test(type)
    ? withoutDigest(nameOfMessage(JSON.parse(message) as RaftMessage))
    // The arrow before it names the client already.
    : describer.message(message, from).replace(/ \(C\d+\)$/, '');
}
