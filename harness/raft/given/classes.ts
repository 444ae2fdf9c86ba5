/**
 * Your classes of labs 6 and 7, made once for each life of a server, and who calls them.
 *
 * Paper: §5.2, §7, §8.
 * Promises: a class that is not yours yet has a placeholder. What they hand over is held against
 * its contract here, so that a failure can name the function.
 * Given. You need not change this file.
 * Read next: ../timed-server.ts, ../disk-interface.ts, ../service.ts: what your classes are given.
 */
import {ContractError, type GuestContext} from '../../host/guest';
import {findNotJson, showArgument} from '../../host/json';
import type {Changes, Outgoing, PersistenceRules} from '../disk-interface';
import type {KvAnswer, KvCommand, KvResults} from '../kv-messages';
import type {Command, Json, ServerId} from '../messages';
import type {RaftService, Service} from '../service';
import type {ReadRules, TimingRules} from '../timed-server';
import {Applier} from './applier';
import type {Culprit} from './contract';
import {GivenDisk} from './given-disk';
import type {GivenServer, Waiting} from './given-server';
import {requireAnswer} from './service-contract';
import {replayKitRecords, toKitRecords} from './kit-records';
import {Persistence as Placeholder} from './placeholders/persistence';
import type {Solution} from './solution';

/** All boxes share them, and your code can reach them. */
const ANSWER: Culprit = Object.freeze({module: '#solution/persistence', function: 'answer'});
const READ: Culprit = Object.freeze({module: '#solution/reads', function: 'read'});
const HANDLE_REQUEST: Culprit =
  Object.freeze({module: '#solution/kv-server', function: 'handleRequest'});

export class Classes {
  readonly persistence: PersistenceRules;
  readonly timing: TimingRules;
  readonly reads: ReadRules;
  readonly service: Service;
  /** The service, if it is the one that only takes notes. */
  readonly applier: Applier | undefined;
  private readonly disk: GivenDisk;
  /** Reads that were allowed while the service lacked entries that had long been committed. */
  private early: (() => void)[] = [];

  constructor(
    private readonly context: GuestContext, private readonly server: GivenServer,
    {KvServer, Persistence, Reads, Timing, wrapService}: Solution,
  ) {
    this.disk = new GivenDisk(context);
    this.persistence =
      Persistence === Placeholder ? this.savingByKit() : new Persistence(server, this.disk);
    this.timing = new Timing(server);
    this.reads = new Reads(server);
    server.connect(this.timing, this.reads);
    this.applier = context.settings['service'] === 'kv' ? undefined : this.newApplier();
    const create = (raft: RaftService): Service => this.applier ?? new KvServer(raft);
    this.service = wrapService?.(server, this.raftService(), create) ?? create(this.raftService());
  }

  /** Reads first: what they append to the log goes out with the first AppendEntries (§8). */
  leadershipBegan(): void {
    this.reads.leadershipBegan();
    this.timing.leadershipBegan();
  }

  leadershipEnded(): void {
    this.timing.leadershipEnded();
    this.reads.leadershipEnded();
    this.service.leadershipEnded();
  }

  /** The service has all entries that are committed. */
  caughtUp(): void {
    if (this.early.length === 0) return;
    const {early} = this;
    this.early = [];
    for (const goOn of early) goOn();
  }

  /** @throws ContractError if it sends anything else than all that the rules wanted to send. */
  answer(changes: Changes, outgoing: readonly Waiting[]): void {
    const {rules} = this.server;
    const left = [...outgoing];
    const nothing: unknown = this.persistence.answer(changes, outgoing, (message: Outgoing) => {
      const isRepeat = !isAmong(left, message) && isAmong(outgoing, message);
      if (isRepeat && this.context.isLenient === true) return;
      const wanted = takeNext(left, message, outgoing);
      rules.handOver(wanted.culprit, 'returned a value that cannot be sent:', () =>
        this.context.send(wanted.to, wanted.message));
    });
    rules.refusePromise(nothing, ANSWER);
    const [unsent] = left;
    if (unsent === undefined) return;
    throw new ContractError(
      `answer returned and had not sent ${shown(unsent)}: it sends each message of \`outgoing\`, ` +
        'once, before it returns.', ANSWER);
  }

  /**
   * Whether the state machine may be read now; the promise may be settled many inputs later. A
   * server that is behind is not read: Reads may take what earlier inputs committed for applied.
   */
  async read(): Promise<boolean> {
    const allowed: unknown = await this.reads.read();
    if (allowed === true && this.server.isBehind) {
      await new Promise<void>(goOn => { this.early.push(goOn); });
    }
    if (typeof allowed === 'boolean') return allowed;
    throw new ContractError(
      `read resolved to ${JSON.stringify(allowed)}: it resolves to true, or to false if this ` +
        'server does not lead (harness/raft/timed-server.ts).', READ);
  }

  request(command: KvCommand, respond: (answer: KvAnswer) => void): void {
    let isAnswered = false;
    const nothing: unknown = this.service.handleRequest(command, answer => {
      requireAnswer(answer, this.server.servers);
      if (isAnswered) return;
      isAnswered = true;
      respond(answer);
    });
    // It may be async: then what goes wrong in it later is a rejected promise nobody handles.
    if (nothing instanceof Promise) void nothing;
  }

  sendToClient(to: string, message: {readonly type: 'KvResults'} & KvResults): void {
    this.server.rules.handOver(HANDLE_REQUEST, 'answered with a value that cannot be sent:', () =>
      this.context.send(to, message));
  }

  private savingByKit(): PersistenceRules {
    const {server, disk} = this;
    return {
      restore: () => replayKitRecords(server, disk.records),
      answer(changes, outgoing, send): void {
        const records = toKitRecords(server, changes);
        for (const record of records) disk.append(record);
        if (records.length > 0) disk.sync();
        for (const message of outgoing) send(message);
      },
    };
  }

  private newApplier(): Applier {
    const snapshotEvery = this.context.settings['snapshotEvery'];
    return new Applier({
      snapshotEvery: typeof snapshotEvery === 'number' ? snapshotEvery : 0,
      takeSnapshot: (index, data) => this.server.rules.takeSnapshot(index, data),
      log: line => this.server.log(line),
    });
  }

  private raftService(): RaftService {
    const snapshotBytes = this.context.settings['snapshotBytes'];
    const read = (): Promise<boolean> => this.read();
    return createRaftService(this.server, {disk: this.disk, snapshotBytes, read});
  }
}

interface ServiceParts {
  readonly disk: {readonly bytes: number};
  /** Anything but a number switches snapshots off. */
  readonly snapshotBytes: unknown;
  readonly read: () => Promise<boolean>;
}

/** Makes the `raft` that your KvServer is given. */
export function createRaftService(
  server: GivenServer, {disk, snapshotBytes: limit, read}: ServiceParts,
): RaftService {
  return {
    self: server.self,
    get leaderId(): ServerId | null { return server.state.leaderId; },
    get snapshotBytes(): number | null {
      // A server that catches up would take one after each piece, and only the last would count.
      return typeof limit === 'number' && !server.isBehind ? limit : null;
    },
    get storedBytes(): number { return disk.bytes; },
    submit: (command: Command) => {
      const flaw = findNotJson(command, 'command');
      if (flaw !== undefined) server.noteWrongCall(`raft.submit(${showArgument(command)})`, flaw);
      const index = server.append(command);
      return index === 0 ? null : {index, term: server.state.currentTerm};
    },
    read,
    takeSnapshot: (index: number, data: Json) => {
      const flaw = findSnapshotFlaw(server, index, data);
      const call = `raft.takeSnapshot(${showArgument(index)}, ${showArgument(data)})`;
      if (flaw !== undefined) server.noteWrongCall(call, flaw);
      server.rules.takeSnapshot(index, data);
    },
    log: line => server.log(line),
  };
}

function findSnapshotFlaw({state}: GivenServer, index: number, data: Json): string | undefined {
  if (!Number.isInteger(index)) return 'Its first argument must be the index of an entry.';
  if (index > state.lastApplied) return `The last applied entry had index ${state.lastApplied}.`;
  return findNotJson(data, 'data');
}

/** Takes a message out of those that are still to be sent. Each server gets its own in order. */
function takeNext(
  left: Waiting[], message: Outgoing, outgoing: readonly Waiting[],
): Waiting {
  const place = left.findIndex(one => one === message);
  const wanted = left[place];
  if (wanted === undefined) {
    throw new ContractError(isAmong(outgoing, message)
      ? `answer sent ${shown(message)} twice: it sends each message of \`outgoing\` once.`
      : 'answer sent a message that is not one of `outgoing`: it passes on the messages of the ' +
        'rules, unchanged.', ANSWER);
  }
  const before = left.slice(0, place).find(({to}) => to === wanted.to);
  if (before !== undefined) {
    throw new ContractError(
      `answer sent ${shown(wanted)} before ${shown(before)}, which is older: each server gets ` +
        'its messages in the order of `outgoing`.', ANSWER);
  }
  left.splice(place, 1);
  return wanted;
}

function isAmong(messages: readonly Outgoing[], message: Outgoing): boolean {
  return messages.includes(message);
}

/** 'AppendEntries to S2'. */
function shown({to, message}: Outgoing): string {
  return `${message.type} to ${to}`;
}
