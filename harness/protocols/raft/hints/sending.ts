/**
 * Reads from a trace how leaders sent entries: too often, too late, or without heartbeats.
 *
 * Paper: §5.2, §5.3.
 * Promises: it judges nothing. It only describes a run in which a limit was missed.
 * Read next: sending-advice.ts, which puts the findings into words.
 */
import type {BoxId, Input} from '../../../host/box';
import type {Settings} from '../../../raft/raft-server';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import type {Step} from '../../../world/trace';

export interface Finding<Cause> {
  readonly cause: Cause;
  readonly leader: BoxId;
  readonly follower: BoxId;
  readonly atMs: number;
  /** The length of the wait, or the time since the same entries were last sent. */
  readonly ms: number;
  /** Sequence numbers of the steps that show it. */
  readonly steps: readonly number[];
}

/** The input that made a leader send a request. */
export type Trigger = 'timer' | 'command' | 'read' | 'its answer' | 'other answer';

/** The state of a follower while entries for it were not sent. */
export type Wait =
  | 'after heartbeat' | 'after answer' | 'gathered' | 'after refusal' | 'other is slow'
  | 'unanswered' | 'only heartbeats' | 'busy without entries' | 'left to the timer';

export interface Repeat extends Finding<Trigger> {
  /** The input that had sent these entries the time before. */
  readonly earlier: Trigger;
  /** The leader had waited rpcTimeoutMs for their answer once, before it began to hurry. */
  readonly hadWaited: boolean;
}

export interface Sending {
  /** Entries that were sent again before rpcTimeoutMs had passed. */
  readonly repeats: Repeat[];
  readonly waits: Finding<Wait>[];
  /** Requests without entries. */
  readonly heartbeats: Finding<Trigger>[];
  /** Elections of followers that were sent nothing but entries, which the test held back. */
  readonly silences: Finding<'held'>[];
  /** Followers whose last answers all refused the same prevLogIndex; `ms` is for how long. */
  readonly refusals: Finding<number>[];
  /** For each server that has stepped down since its start, the last time it did. */
  readonly stepDowns: Map<BoxId, Moment>;
  voteRequests: number;
  /** Requests with entries or a snapshot. */
  batches: number;
}

export type Moment = Pick<Step, 'atMs' | 'sequence'>;

type Batch = Moment & {readonly trigger: Trigger; readonly hadWaited: boolean};

interface Link {
  nextIndex?: number;
  /** The request with entries that has not been answered. */
  underWay?: {readonly firstAtMs: number; readonly last: Batch} | undefined;
  /** Since this time the follower has lacked entries, and none were under way. */
  ready?: Pick<Finding<Wait>, 'atMs' | 'cause' | 'steps'> | undefined;
  /** The step of the last request, if that had no entries. */
  lastEmpty?: number | undefined;
  /** The time of the last request with entries. */
  batchAtMs?: number;
  /** The last heartbeat of a timer that left out entries, when none had been sent for long. */
  skipped?: {readonly sequence: number; readonly lastIndex: number | undefined} | undefined;
  /** Requests with entries that the test has held back since the follower last heard anything. */
  held: number;
  heardAtMs: number;
  refused?: {readonly index: number; readonly firstAtMs: number; count: number} | undefined;
}

interface Leader {
  lastIndex?: number;
  isLeading?: boolean;
  readonly links: Map<BoxId, Link>;
}

/** A flood has thousands of longer messages, and only their type matters. */
const PARSED_LENGTH_MAX = 2_000;
/** Clocks may be a tenth wrong. */
const EARLY_SHARE = 0.85;
/** A pattern needs this many events. */
const SEVERAL = 3;

export function readSending(steps: readonly Step[], settings: Settings, endMs: number): Sending {
  const reader = new SendingReader(settings);
  for (const step of steps) reader.read(step);
  return reader.end(endMs);
}

class SendingReader {
  private readonly found: Sending = {
    repeats: [], waits: [], heartbeats: [], silences: [], refusals: [], stepDowns: new Map(),
    voteRequests: 0, batches: 0,
  };
  private readonly leaders = new Map<BoxId, Leader>();
  private readonly inputs = new Map<BoxId, {readonly input: Input; readonly sequence: number}>();

  constructor(private readonly settings: Settings) {}

  read(step: Step): void {
    if (step.kind === 'crash') {
      this.leaders.delete(step.box);
      this.found.stepDowns.delete(step.box);
    }
    if (step.kind === 'input') this.input(step.box, step.input, step);
    if (step.kind === 'fate' && step.fate === 'held by the test' && hasEntries(step.message)) {
      this.link(step.from, step.to).held++;
    }
    if (step.kind !== 'effect') return;
    const {box, effect} = step;
    if (effect.kind === 'changed') this.changed(box, effect, step);
    if (effect.kind === 'send') this.sent(box, effect, step);
  }

  end(atMs: number): Sending {
    for (const [leader, {links}] of this.leaders) {
      for (const [follower, {refused}] of links) {
        this.endWait(leader, follower, {atMs, steps: []});
        if (refused === undefined || refused.count < SEVERAL) continue;
        const ms = atMs - refused.firstAtMs;
        this.found.refusals.push({cause: refused.index, leader, follower, atMs, ms, steps: []});
      }
    }
    return this.found;
  }

  private input(box: BoxId, input: Input, {atMs, sequence}: Moment): void {
    this.inputs.set(box, {input, sequence});
    if (input.kind !== 'receive') return;
    const {type, success, prevLogIndex} = shortFields(input.message);
    if (type === 'AppendEntries') {
      Object.assign(this.link(input.from, box), {held: 0, heardAtMs: atMs});
    }
    if (type !== 'AppendEntriesResults') return;
    const link = this.link(box, input.from);
    if (success === true || typeof prevLogIndex !== 'number') link.refused = undefined;
    else if (link.refused?.index === prevLogIndex) link.refused.count++;
    else link.refused = {index: prevLogIndex, firstAtMs: atMs, count: 1};
  }

  private changed(
    box: BoxId, effect: {readonly fields: string; readonly log: string | null}, now: Moment,
  ): void {
    const {atMs, sequence} = now;
    const {role, nextIndex} = fieldsOf(effect.fields) ?? {};
    const {from, entries} = fieldsOf(effect.log ?? '{}') ?? {};
    const leader = this.leader(box);
    if (typeof from === 'number' && Array.isArray(entries)) {
      leader.lastIndex = from + entries.length - 1;
    }
    if (role !== undefined) this.changedRole(box, role, now);
    const steps = [...this.messageAtHand(box), sequence];
    for (const [follower, next] of Object.entries(nextIndex ?? {})) {
      const link = this.link(box, follower);
      if (typeof next !== 'number' || next === link.nextIndex) continue;
      const cause = next < (link.nextIndex ?? 0) ? 'after refusal' : 'gathered';
      const isAnswer = link.underWay !== undefined || cause === 'after refusal';
      Object.assign(link, {nextIndex: next, underWay: undefined});
      link.ready = isAnswer && next <= (leader.lastIndex ?? 0) ? {atMs, cause, steps} : undefined;
    }
    for (const link of leader.links.values()) {
      if (link.underWay !== undefined || (link.nextIndex ?? Infinity) > (leader.lastIndex ?? 0)) {
        continue;
      }
      link.ready ??= link.lastEmpty === undefined ? {atMs, cause: 'after answer', steps}
        : {atMs, cause: 'after heartbeat', steps: [link.lastEmpty, sequence]};
    }
  }

  private changedRole(box: BoxId, role: unknown, now: Moment): void {
    const leader = this.leader(box);
    if (leader.isLeading === true) this.found.stepDowns.set(box, now);
    leader.isLeading = role === 'leader';
    leader.links.clear();
  }

  /** The step of the message that the server is handling. Empty for any other input. */
  private messageAtHand(box: BoxId): readonly number[] {
    const last = this.inputs.get(box);
    return last?.input.kind === 'receive' ? [last.sequence] : [];
  }

  private sent(
    leader: BoxId, {to: follower, message}: {readonly to: BoxId; readonly message: string},
    now: Moment,
  ): void {
    const {atMs, sequence} = now;
    const {type} = shortFields(message);
    if (type === 'RequestVote') return this.askedForVote(leader, atMs);
    if (type !== 'AppendEntries' && type !== 'InstallSnapshot') return;
    const link = this.link(leader, follower);
    const request = {cause: this.trigger(leader, follower), leader, follower, atMs};
    link.lastEmpty = type === 'AppendEntries' && !hasEntries(message) ? sequence : undefined;
    if (link.lastEmpty !== undefined) {
      link.held = 0;
      this.found.heartbeats.push({...request, ms: 0, steps: [sequence]});
      const isIdle = atMs - (link.batchAtMs ?? Infinity) >= this.settings.rpcTimeoutMs;
      if (request.cause === 'timer' && isIdle && link.ready?.cause === 'after heartbeat') {
        link.skipped = {sequence, lastIndex: this.leader(leader).lastIndex};
      }
      return;
    }
    this.found.batches++;
    // Entries that the follower has acknowledged need no answer.
    const isNeeded = (link.nextIndex ?? 0) <= (this.leader(leader).lastIndex ?? Infinity);
    if (isNeeded) this.endWait(leader, follower, {atMs, steps: [sequence]});
    link.batchAtMs = atMs;
    if (!isNeeded) return;
    const last = link.underWay?.last;
    const ms = atMs - (last?.atMs ?? atMs);
    const isEarly = ms < EARLY_SHARE * this.settings.rpcTimeoutMs;
    const hadWaited = !isEarly || last?.hadWaited === true;
    if (last !== undefined && isEarly) {
      const steps = [last.sequence, ...this.messageAtHand(leader), sequence];
      this.found.repeats.push({...request, ms, steps, earlier: last.trigger, hadWaited});
    }
    const firstAtMs = link.underWay?.firstAtMs ?? atMs;
    link.underWay = {firstAtMs, last: {atMs, sequence, trigger: request.cause, hadWaited}};
    link.ready = undefined;
    link.skipped = undefined;
  }

  private askedForVote(follower: BoxId, atMs: number): void {
    this.found.voteRequests++;
    for (const [leader, {links}] of this.leaders) {
      const link = links.get(follower);
      if (link === undefined || link.held < SEVERAL) continue;
      link.held = 0;
      const ms = atMs - link.heardAtMs;
      this.found.silences.push({cause: 'held', leader, follower, atMs, ms, steps: []});
    }
  }

  /** Notes how long a follower has waited for the entries that leave now. */
  private endWait(
    leader: BoxId, follower: BoxId, end: Pick<Finding<Wait>, 'atMs' | 'steps'>,
  ): void {
    const endMs = end.atMs;
    const {ready, underWay, skipped, batchAtMs} = this.link(leader, follower);
    const {lastIndex} = this.leader(leader);
    const {rpcTimeoutMs, heartbeatIntervalMs} = this.settings;
    const note = (cause: Wait, {atMs, steps}: typeof end): void => {
      this.found.waits.push({
        cause, leader, follower, atMs, ms: endMs - atMs, steps: [...steps, ...end.steps],
      });
    };
    const isLate = (sinceMs: number): boolean =>
      endMs - sinceMs > rpcTimeoutMs + 1.5 * heartbeatIntervalMs;
    if (underWay !== undefined) {
      const {atMs, sequence} = underWay.last;
      if (isLate(atMs)) note('unanswered', {atMs, steps: [sequence]});
    } else if (ready?.cause === 'after heartbeat' && isLate(ready.atMs)) {
      // The request that made the follower busy may be older than the trace.
      note('only heartbeats', ready);
    } else if (ready && end.steps.length > 0 && skipped && skipped.lastIndex === lastIndex) {
      // The log has not grown since that heartbeat, so only time has made the follower free.
      note('busy without entries', {...ready, steps: [...ready.steps, skipped.sequence]});
    } else if (ready !== undefined && endMs > ready.atMs) {
      const isOtherSlow = [...this.leader(leader).links.values()]
        .some(other => (other.underWay?.firstAtMs ?? Infinity) <= ready.atMs);
      const isFree = ready.cause === 'after answer' && end.steps.length > 0 &&
        this.trigger(leader, follower) === 'timer' &&
        endMs - (batchAtMs ?? -Infinity) < EARLY_SHARE * rpcTimeoutMs;
      note(isOtherSlow ? 'other is slow' : isFree ? 'left to the timer' : ready.cause, ready);
    }
  }

  private trigger(leader: BoxId, follower: BoxId): Trigger {
    const input = this.inputs.get(leader)?.input;
    if (input?.kind === 'call') return input.method === 'read' ? 'read' : 'command';
    if (input?.kind !== 'receive') return 'timer';
    if (shortFields(input.message)['type'] === 'KvRequest') return 'command';
    return input.from === follower ? 'its answer' : 'other answer';
  }

  private leader(box: BoxId): Leader {
    const leader = this.leaders.get(box) ?? {links: new Map<BoxId, Link>()};
    this.leaders.set(box, leader);
    return leader;
  }

  private link(leader: BoxId, follower: BoxId): Link {
    const {links} = this.leader(leader);
    const link = links.get(follower) ?? {held: 0, heardAtMs: 0};
    links.set(follower, link);
    return link;
  }
}

function shortFields(message: string): Fields {
  if (message.length <= PARSED_LENGTH_MAX) return fieldsOf(message) ?? {};
  return {type: /"type":"(\w+)"/.exec(message)?.[1]};
}

function hasEntries(message: string): boolean {
  const {type, entries} = shortFields(message);
  return type === 'AppendEntries' && !(Array.isArray(entries) && entries.length === 0);
}
