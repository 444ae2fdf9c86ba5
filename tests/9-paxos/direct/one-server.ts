/**
 * One Paxos server for a direct test. The test sends it the messages of all other servers.
 *
 * Promises: the server gets its own Prepare and Accept at once, as it does in a cluster.
 * Read next: acceptor.ts.
 */
import type * as Paxos from '#solution/paxos/paxos';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {asCode} from '../../../harness/guests/direct/expected-values';

export class OneServer {
  readonly paxos: typeof Paxos;
  server: Paxos.PaxosServer;
  /** The ballot that the server started last. */
  ballot = 0;
  /** The records that would survive a crash now. */
  readonly synced: Partial<Paxos.PaxosState>[] = [];
  private unsynced: Partial<Paxos.PaxosState>[] = [];
  private isInStep = false;

  constructor(private readonly run: CaseRun, {self = 'S1', servers = 3} = {}) {
    this.paxos = run.load('paxos/paxos');
    this.server = this.newServer(self, Array.from({length: servers}, (_, n) => `S${n + 1}`));
    run.given(`${self} is one of ${servers} servers, and begins with initialState()`);
  }

  prepare(ballot: number): Paxos.Promised | Paxos.Refused {
    return this.step(`handlePrepare(ballot ${ballot})`, () =>
      this.paxos.handlePrepare(this.server, {type: 'Prepare', ballot}));
  }

  accept(ballot: number, value: string): Paxos.Accepted | Paxos.Refused {
    return this.step(`handleAccept(ballot ${ballot}, ${asCode(value)})`, () =>
      this.paxos.handleAccept(this.server, {type: 'Accept', ballot, value}));
  }

  /** Lets the acceptor accept a proposal, as a part of the set-up. */
  setUpAccepted(ballot: number, value: string): void {
    this.run.setUp('an acceptor that has accepted a proposal', () =>
      this.run.expect('result', this.accept(ballot, value), {type: 'Accepted'}));
  }

  /** Only calls startBallot. `propose` also delivers the Prepare. */
  startBallot(): Paxos.Prepare {
    this.server.state.wanted = 'tea';
    const prepare = this.step("startBallot, wanting 'tea'", () =>
      this.paxos.startBallot(this.server), 'startBallot');
    this.ballot = prepare?.ballot;
    return prepare;
  }

  /** Starts a ballot, and returns the result of receiving the server's own promise. */
  propose(): Paxos.Accept | undefined {
    const {id} = this.server;
    this.startBallot();
    return this.step(`${id} promises its own ballot ${this.ballot}`, () => {
      const answer = this.prepare(this.ballot);
      if (answer.type === 'Promised') return this.promised(id, answer);
      this.refused(answer.promised);
      return undefined;
    }, 'receivePromised');
  }

  /** Starts a ballot in which these servers promise, as a part of the set-up. */
  askForTea(others: readonly string[]): void {
    const servers = [this.server.id, ...new Set(others)].join(', ');
    this.run.setUp("a ballot that asks for 'tea'", () => {
      const accept = this.step(`startBallot, and ${servers} promise`, () => {
        this.propose();
        return others.map(from => this.promised(from)).find(result => result !== undefined);
      }, 'receivePromised');
      this.run.expect('result', accept, {type: 'Accept', ballot: this.ballot, value: 'tea'});
    });
  }

  promised(
    from: string, {ballot = this.ballot, accepted = null}: Partial<Paxos.Promised> = {},
  ): Paxos.Accept | undefined {
    const reported = accepted === null ? '' : `, accepted ${asCode(accepted)}`;
    return this.step(`receivePromised(${from}, ballot ${ballot}${reported})`, () =>
      this.paxos.receivePromised(this.server, from, {type: 'Promised', ballot, accepted}));
  }

  /** Delivers the server's Accept to itself, and returns the result of receiving the answer. */
  acceptOwn(value = 'tea'): Paxos.Learn | undefined {
    const {id} = this.server;
    return this.step(`${id} accepts its own ballot ${this.ballot}`, () => {
      this.accept(this.ballot, value);
      return this.accepted(id);
    }, 'receiveAccepted');
  }

  accepted(from: string, ballot = this.ballot): Paxos.Learn | undefined {
    return this.step(`receiveAccepted(${from}, ballot ${ballot})`, () =>
      this.paxos.receiveAccepted(this.server, from, {type: 'Accepted', ballot}));
  }

  refused(promised: number): void {
    const {ballot} = this;
    this.step(`receiveRefused(ballot ${ballot}, promised ${promised})`, () =>
      this.paxos.receiveRefused(this.server, {type: 'Refused', ballot, promised}));
  }

  crashAndRestore(): void {
    this.unsynced = [];
    this.server = this.newServer(this.server.id, this.server.servers);
    this.step(`a crash, then restore(${asCode(this.synced)})`, () =>
      this.paxos.restore(this.server, structuredClone(this.synced)), 'restore');
  }

  /** Shows `action` as one step, however many calls it makes. `name` is the last. */
  step<Result>(text: string, action: () => Result, name?: string): Result {
    if (this.isInStep) return action();
    this.isInStep = true;
    const result = this.run.act(text, action, name);
    this.isInStep = false;
    return result;
  }

  private newServer(id: string, servers: readonly string[]): Paxos.PaxosServer {
    const disk: Paxos.Disk = {
      append: record => {
        this.run.count('calls of disk.append');
        this.unsynced.push(JSON.parse(JSON.stringify(record)) as object);
      },
      sync: () => {
        this.run.count('calls of disk.sync');
        this.synced.push(...this.unsynced.splice(0));
      },
    };
    return this.run.named('server', {id, servers, state: this.paxos.initialState(), disk});
  }
}
