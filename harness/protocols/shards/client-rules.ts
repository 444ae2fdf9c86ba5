/**
 * Rules for clients: each of their operations is done once, and they say what came of it.
 *
 * A `get` changes nothing. It may be done several times, and each of its answers is right.
 * Read next: group-rules.ts.
 */
import type {Asked} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {kvModel} from '../../linearizability/kv-model';
import type {KvOutcome, KvSession} from '../../raft/kv-messages';
import {LabFailure} from '../../world/lab-failure';
import type {Fact} from '../../world/lab-failure';

type Do = Extract<Asked, {readonly type: 'Do'}>;

/** A group's answer with `ok: true`. */
export interface Served {
  readonly group: BoxId;
  readonly asked: Do;
  readonly outcome: KvOutcome;
  /** False if a group had done this command, or a later one, before. */
  readonly isNew: boolean;
}

interface Done {
  readonly session: KvSession | null;
  readonly outcome: string;
  readonly fact: Fact;
}

/** An operation that a client was asked for, and that is not over. */
interface Open {
  /** Ids of the questions that the client has sent for it. */
  readonly questions: Set<string>;
  /** Each time that a group did it. Only a `get` has several. */
  readonly done: Done[];
  /** A group got it with a serial that an earlier operation had reached already. */
  oldSerial?: Fact;
}

export class ClientRules {
  private readonly open = new Map<BoxId, Open>();

  /** @param now virtual time in ms. */
  constructor(private readonly now: () => number) {}

  called(client: BoxId): void {
    this.open.set(client, {questions: new Set(), done: []});
  }

  asks(client: BoxId, {id}: Do): void {
    this.open.get(client)?.questions.add(id);
  }

  served(client: BoxId, {group, asked, outcome, isNew}: Served): void {
    const {id, session, shard, operation} = asked;
    const open = this.open.get(client);
    if (open?.questions.has(id) !== true) return;
    const isRead = operation.op === 'get';
    const isKnown = session !== null && open.done.some(done => isSame(done.session, session));
    const told = kvModel.describeInput(operation);
    const how = session === null ? 'without a session' : `as command ${session.serial}`;
    if (!isKnown && !isNew) {
      const what = `got ${told} ${how}, and that clientId had reached this serial before`;
      open.oldSerial ??= {who: group, what, atMs: this.now()};
    }
    if (isKnown ? !isRead : !isNew) return;
    const fact = {who: group, what: `did ${told} ${how}, in shard ${shard}`, atMs: this.now()};
    const [first] = open.done;
    open.done.push({session, outcome: JSON.stringify(outcome), fact});
    if (first === undefined || isRead) return;
    const hasSessions = session !== null && first.session !== null;
    throw new LabFailure({
      kind: 'safety', rule: 'operation-done-once', ...hasSessions ? {} : {form: 'no session'},
      claim: `${client} asks for ${told} once, but it was performed twice — ` +
        `${hasSessions
        ? 'a retry must keep its serial' : 'every write needs a session'}.`,
      facts: [first.fact, fact],
      why: {
        source: 'clients',
        text: hasSessions
          ? 'A group recognises a retry by its serial. With a new serial, a retry looks like a ' +
            'new command.'
          : 'A command without a session is done each time it arrives. Even a set or a delete ' +
            'then undoes what another client wrote in between.',
      },
      functions: ['shards/shard-client.perform'],
    });
  }

  /** A client says what came of its operation. */
  told(client: BoxId, outcome: string): void {
    const open = this.open.get(client);
    if (open === undefined) return;
    this.open.delete(client);
    if (open.done.some(one => one.outcome === outcome)) return;
    const done = open.done.at(-1);
    const fact = done?.fact ?? open.oldSerial;
    const notDone = fact === undefined ? 'not done' : 'old serial';
    throw new LabFailure({
      kind: 'contract', rule: 'tells-the-outcome', form: done === undefined ? notDone : 'other',
      claim: done === undefined
        ? `${client} says that its operation is done, but no group has performed it — a client ` +
          'asks until a group answers with ok: true, and each operation has a new serial.'
        : `${client} says that the outcome is ${outcome}, but the group answered ${done.outcome} ` +
          '— the operation must resolve to the group\'s answer.',
      facts: fact === undefined ? [] : [fact],
      functions: ['shards/shard-client.perform'],
    });
  }
}

function isSame(one: KvSession | null, other: KvSession): boolean {
  return one?.clientId === other.clientId && one.serial === other.serial;
}
