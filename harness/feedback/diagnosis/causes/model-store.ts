/**
 * Computes the outcomes that a correct key/value store gives for a log.
 *
 * Paper: §8.
 * Read next: wrong-answer.ts.
 */
import {outputOf, valueAfter} from '../../../linearizability/kv-model';
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import type {KvCommand, KvOutcome, KvRequest} from '../../../raft/kv-messages';

interface Write {
  readonly index: number;
  readonly key: string;
  readonly value: string | null;
}

export class ModelStore {
  private readonly writes: Write[] = [];
  private readonly serialsByClient = new Map<string, number>();
  private readonly outcomesBySession = new Map<string, KvOutcome>();
  private lastIndex = 0;

  /** Undefined if a student's server has put commands of its own form into the log. */
  static afterLogs(views: readonly ServerView[]): ModelStore | undefined {
    const [furthest] = views.toSorted((a, b) => b.state.lastApplied - a.state.lastApplied);
    if (furthest === undefined) return undefined;
    const store = new ModelStore();
    for (const {command} of furthest.log.slice(0, furthest.state.lastApplied)) {
      store.lastIndex++;
      if (isKvCommand(command)) store.apply(command);
      else if (command !== null) return undefined;
    }
    return store;
  }

  /**
   * Empty if the log does not tell.
   *
   * @param committed the last index that was applied anywhere when the request arrived.
   */
  possibleOutcomes(request: KvRequest, committed: number): readonly KvOutcome[] {
    const {operation: {op, key}, clientId, serial} = request;
    if (committed > this.lastIndex) return [];
    if (op === 'get') {
      const later = this.writes.filter(write => write.key === key && write.index > committed);
      return [this.valueAt(key, committed), ...later.map(({value}) => value)];
    }
    const outcome = this.outcomesBySession.get(sessionName(request));
    if (outcome === undefined) return [];
    // A late copy of a write may be answered null, because its client has moved on.
    return serial < this.serialsByClient.get(clientId)! ? [outcome, null] : [outcome];
  }

  private apply({session, operation}: KvCommand): void {
    const {key} = operation;
    const value = this.valueAt(key, this.lastIndex);
    if (session !== null) {
      if (session.serial <= (this.serialsByClient.get(session.clientId) ?? 0)) return;
      this.serialsByClient.set(session.clientId, session.serial);
      this.outcomesBySession.set(sessionName(session), outputOf(value, operation));
    }
    this.writes.push({index: this.lastIndex, key, value: valueAfter(value, operation)});
  }

  private valueAt(key: string, index: number): string | null {
    return this.writes.findLast(write => write.key === key && write.index <= index)?.value ?? null;
  }
}

export function sessionName({clientId, serial}: Pick<KvRequest, 'clientId' | 'serial'>): string {
  return `${serial} ${clientId}`;
}

export function isKvCommand(command: unknown): command is KvCommand {
  const {session, operation} = (command ?? {}) as Partial<KvCommand>;
  if (session === undefined || typeof operation?.key !== 'string') return false;
  return operation.op === 'get' || operation.op === 'delete' || typeof operation.value === 'string';
}
