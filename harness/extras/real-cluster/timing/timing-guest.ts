/**
 * The program of a real server of lab 6: the given half, with the student's Raft and timers.
 *
 * The map is outside the box, and reads through the log. So this program only takes commands, and
 * runs neither the student's reads.ts nor anything of lab 7.
 * Read next: ../map-servers/own-machine.ts, which gives it its inputs.
 */
import {solution} from '../../../guests/server';
import type {Guest, GuestContext} from '../../../host/guest';
import type {LogSuffix, StateFields} from '../../../raft/given/inspect';
import {KvServer} from '../../../raft/given/placeholders/kv-server';
import {Reads} from '../../../raft/given/placeholders/reads';
import {ServerProgram} from '../../../raft/given/server';
import type {Solution} from '../../../raft/given/solution';
import type {Json, RaftMessage} from '../../../raft/messages';
import type {RaftService} from '../../../raft/service';
import {RepeatFilter} from './repeat-filter';

/** The host gives the other times. This one is the same as in lab 7's cluster. */
const RPC_TIMEOUT_MS = 1_000;

class TimingGuest implements Guest {
  private readonly program: ServerProgram;
  private readonly repeats = new RepeatFilter();
  private raft: RaftService | undefined;
  private lastIndex = 0;
  /** This is the term of the message that is being handled. */
  private receivedTerm = 0;
  private hasToldOfConflictIndex = false;

  constructor(private readonly context: GuestContext) {
    const keepRaft = (raft: RaftService): void => { this.raft = raft; };
    class SubmittingService extends KvServer {
      constructor(raft: RaftService) {
        super(raft);
        keepRaft(raft);
      }
    }
    this.program = new ServerProgram({
      ...context,
      settings: {...context.settings, rpcTimeoutMs: RPC_TIMEOUT_MS, service: 'kv'},
      changed: (fields, log) => this.report(fields as StateFields, log as LogSuffix | undefined),
      send: (to, message) => this.send(to, message as RaftMessage),
    }, {...solution, Reads: Reads as Solution['Reads'], KvServer: SubmittingService});
  }

  get isUnsettled(): boolean {
    return this.program.isUnsettled;
  }

  get hasMore(): boolean {
    return this.program.hasMore;
  }

  receive(from: string, message: Json): void {
    this.repeats.heard(from, this.context.now());
    this.receivedTerm = (message as {readonly term: number}).term;
    this.program.receive(from, message);
  }

  /** The only call is `start`, because the map offers these servers no snapshot. */
  call(callId: number, _method: string, given: Json): void {
    const {command} = given as {readonly command: string};
    this.context.result(callId, this.raft!.submit(command)?.index ?? null);
  }

  settle(isAgain?: boolean): void {
    this.program.settle(isAgain);
  }

  /** Reports the fields that SeenStatus reads. The entries stay here, because the log is long. */
  private report(fields: StateFields, log: LogSuffix | undefined): void {
    const {currentTerm, role, commitIndex, matchIndex} = fields;
    if (log !== undefined) this.lastIndex = log.from + log.entries.length - 1;
    this.context.changed({
      lastIndex: this.lastIndex,
      ...currentTerm !== undefined && {term: currentTerm},
      ...role !== undefined && {role, isLeader: role === 'leader'},
      ...commitIndex !== undefined && {commitIndex},
      ...matchIndex !== undefined && {matchIndexByFollower: matchIndex},
    });
  }

  private send(to: string, message: RaftMessage): void {
    const {context, repeats} = this;
    context.send(to, repeats.pass(to, this.withConflictIndex(message), context.now()));
  }

  /**
   * Lab 3 lets a follower leave out the conflict fields. A new leader would then back up by one
   * entry per heartbeat, which takes minutes for a follower that has missed thousands.
   */
  private withConflictIndex(message: RaftMessage): RaftMessage {
    if (message.type !== 'AppendEntriesResults' || message.success) return message;
    // A replaced leader is refused for its term, and gets no conflict fields from anybody.
    if (message.term > this.receivedTerm) return message;
    const isFarBehind = message.prevLogIndex > this.lastIndex + 1;
    if (!isFarBehind || message.conflictIndex !== undefined) return message;
    if (!this.hasToldOfConflictIndex) {
      this.context.log('handleAppendEntries sends no conflictIndex (lab 3, step 6), so the kit ' +
        'tells the leader where this log ends');
      this.hasToldOfConflictIndex = true;
    }
    return {...message, conflictIndex: this.lastIndex + 1};
  }
}

export function boot(context: GuestContext): Guest {
  return new TimingGuest(context);
}
