/**
 * The outcomes that the servers of a trace gave to clients, each with what its server had applied.
 *
 * Promises: an answer is left out if the trace no longer has its request, or if two different
 * operations have used its session.
 * Read next: wrong-answer.ts.
 */
import type {Effect, Input} from '../../../host/box';
import type {KvCommand, KvMessage, KvOutcome} from '../../../raft/kv-messages';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import {reported, turnsOf} from './turns';

export interface Restore {
  readonly index: number;
  readonly atMs: number;
  /** The server's last applied index just before. It is 0 after a restart. */
  readonly appliedBefore: number;
  /** JSON text, in a form of the student's choice. */
  readonly snapshot: string;
}

export interface GivenAnswer {
  readonly server: string;
  readonly atMs: number;
  readonly command: KvCommand;
  readonly outcome: KvOutcome;
  readonly applied: number;
  /** The server's last applied index when the request reached it. */
  readonly appliedAtArrival: number;
  /** The highest index that any server had applied when the request first reached a server. */
  readonly committedAtArrival: number;
  /** All snapshots that the server has restored so far, oldest first. */
  readonly restores: readonly Restore[];
  /** The entries since its last start or snapshot that it applied without answering anybody. */
  readonly unawaited: readonly number[];
  /** Its last applied index when it last stepped down. Undefined if it has not in this life. */
  readonly appliedAtStepDown: number | undefined;
  /** Whether it stepped down in the input in which it answered. */
  readonly isSteppingDown: boolean;
}

type Arrival = Pick<GivenAnswer, 'command' | 'appliedAtArrival' | 'committedAtArrival'>;

export function answersIn(steps: readonly Step[]): readonly GivenAnswer[] {
  const reader = new AnswerReader();
  for (const turn of turnsOf(steps)) {
    const {box, atMs, input, effects} = turn;
    reader.input(box, input);
    reader.role(box, reported(turn, 'fields')['role']);
    for (const effect of effects) reader.effect(box, effect, atMs);
    reader.inputDone(box);
  }
  return reader.answers;
}

class AnswerReader {
  readonly answers: GivenAnswer[] = [];
  private committed = 0;
  private readonly appliedByServer = new Map<string, number>();
  private readonly restoresByServer = new Map<string, readonly Restore[]>();
  private readonly unawaitedByServer = new Map<string, readonly number[]>();
  /** The entries that this input has applied. An answer to a write clears the list. */
  private justApplied: number[] = [];
  /** A request's name is its session, or the number of its call. */
  private readonly firstArrivalByRequest = new Map<string, Omit<Arrival, 'appliedAtArrival'>>();
  private readonly arrivalByServerAndRequest = new Map<string, Arrival>();
  private readonly ambiguousRequests = new Set<string>();
  private readonly leaders = new Set<string>();
  private readonly stepDownByServer = new Map<string, number | undefined>();
  private isSteppingDown = false;

  input(server: string, input: Input): void {
    if (input.kind === 'boot') {
      this.appliedByServer.set(server, 0);
      this.leaders.delete(server);
      this.stepDownByServer.delete(server);
      this.unawaitedByServer.delete(server);
    }
    if (input.kind === 'call' && input.method === 'request') {
      this.arrived(server, `call ${input.callId}`, JSON.parse(input.arguments) as KvCommand);
    }
    const message = input.kind === 'receive' ? kvMessage(input.message) : undefined;
    if (message?.type !== 'KvRequest') return;
    const {clientId, serial, operation} = message;
    this.arrived(server, `${serial} ${clientId}`, {session: {clientId, serial}, operation});
  }

  /** @param role undefined if this input does not change it. */
  role(server: string, role: unknown): void {
    if (role === 'leader') this.leaders.add(server);
    this.isSteppingDown = role === 'follower' && this.leaders.delete(server);
    if (this.isSteppingDown) this.stepDownByServer.set(server, this.appliedByServer.get(server));
  }

  effect(server: string, effect: Effect, atMs: number): void {
    const appliedBefore = this.appliedByServer.get(server) ?? 0;
    if (effect.kind === 'apply' || effect.kind === 'restore') {
      this.appliedByServer.set(server, effect.index);
      this.committed = Math.max(this.committed, effect.index);
    }
    if (effect.kind === 'apply') this.justApplied.push(effect.index);
    if (effect.kind === 'restore') {
      this.unawaitedByServer.delete(server);
      const restore = {index: effect.index, snapshot: effect.snapshot, atMs, appliedBefore};
      this.restoresByServer.set(server, [...this.restoresByServer.get(server) ?? [], restore]);
    }
    const results = effect.kind === 'result' ? fieldsOf(effect.value) : null;
    if (effect.kind === 'result' && results?.['ok'] === true) {
      const outcome = results['outcome'] as KvOutcome;
      this.answered(`call ${effect.callId}`, {server, atMs, outcome});
    }
    const message = effect.kind === 'send' ? kvMessage(effect.message) : undefined;
    if (message?.type !== 'KvResults' || !message.ok) return;
    const {clientId, serial, outcome} = message;
    this.answered(`${serial} ${clientId}`, {server, atMs, outcome});
  }

  inputDone(server: string): void {
    if (this.justApplied.length > 0) this.unawaitedByServer.set(server, this.unawaited(server));
    this.justApplied = [];
  }

  private unawaited(server: string): readonly number[] {
    return [...this.unawaitedByServer.get(server) ?? [], ...this.justApplied];
  }

  private arrived(server: string, request: string, command: KvCommand): void {
    const first = this.firstArrivalByRequest.get(request) ??
      {command, committedAtArrival: this.committed};
    this.firstArrivalByRequest.set(request, first);
    if (JSON.stringify(first.command) !== JSON.stringify(command)) {
      this.ambiguousRequests.add(request);
    }
    const appliedAtArrival = this.appliedByServer.get(server);
    const key = `${server} ${request}`;
    if (appliedAtArrival === undefined || this.arrivalByServerAndRequest.has(key)) return;
    this.arrivalByServerAndRequest.set(key, {...first, appliedAtArrival});
  }

  private answered(
    request: string, answer: Pick<GivenAnswer, 'server' | 'atMs' | 'outcome'>,
  ): void {
    const {server} = answer;
    const arrival = this.arrivalByServerAndRequest.get(`${server} ${request}`);
    if (arrival?.command.operation.op !== 'get') this.justApplied = [];
    if (arrival === undefined || this.ambiguousRequests.has(request)) return;
    this.answers.push({
      ...arrival, ...answer, applied: this.appliedByServer.get(server) ?? 0,
      restores: this.restoresByServer.get(server) ?? [], unawaited: this.unawaited(server),
      appliedAtStepDown: this.stepDownByServer.get(server), isSteppingDown: this.isSteppingDown,
    });
  }
}

/** The given half has checked the shape of every message that a client or a server sends. */
export function kvMessage(text: string): KvMessage | undefined {
  if (!text.includes('"Kv')) return undefined;
  const type = fieldsOf(text)?.['type'];
  return type === 'KvRequest' || type === 'KvResults' ? JSON.parse(text) as KvMessage : undefined;
}
