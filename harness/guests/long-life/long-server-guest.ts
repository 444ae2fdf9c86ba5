/**
 * A program that calls the functions of a student's server S1 directly, with a very long log, very
 * late indexes, or awkward snapshots. Its disk and the other servers are played.
 *
 * Promises: each call is answered with the server's state, and with what the function returned.
 * Nothing is saved before the first `restore`, so the labs before 7a need no Persistence.
 * Read next: work-meter.ts; tests/3-replication/extremes.ts, which asks.
 */
import type {
  AppendEntriesArguments, AppendEntriesResults, InstallSnapshotArguments, Json, PersistenceRules,
  RaftMessage, RaftState, RequestVoteArguments, ServerDisk,
} from '#raft';
import type {Guest, GuestContext} from '../../host/guest';
import {GivenServer} from '../../raft/given/given-server';
import {LogWatch} from '../../raft/given/inspect';
import type {Solution} from '../../raft/given/solution';
import {solution} from '../server';
import {answerLongCalls} from './long-work';
import type {LongCalls} from './long-work';
import {hearRequest} from './request-effects';
import type {Hearing} from './request-effects';
import {WorkMeter, makeEntries, storeInPieces} from './work-meter';
import type {NewEntries} from './work-meter';

const OTHER = 'S2';
const SETTINGS = {heartbeatIntervalMs: 50, electionTimeoutMs: 500, rpcTimeoutMs: 100};
/** Writing this many characters counts as much as looking at an entry. */
const CHARACTERS_PER_STEP = 50;

export function boot(context: GuestContext): Guest {
  const meter = new WorkMeter(solution.RaftLog, context.progress);
  const server = new PlayedServer(context, meter);
  const calls = Object.entries({
    ...setUpCalls(server), ...batchCalls(server), ...ruleCalls(server),
  });
  return answerLongCalls(context, Object.fromEntries(calls.map(([name, call]) => [
    name, (given: never) => meter.run(() => {
      const returned = call(given) as object | undefined;
      server.save();
      return {...server.summary(), ...returned};
    }),
  ])));
}

/** These calls bring the server into a situation. */
function setUpCalls(server: PlayedServer): LongCalls {
  return {
    restore: () => server.restart(),
    storeEntries: (entries: NewEntries) => {
      const {term} = entries;
      const {log} = server.state;
      if (term > server.state.currentTerm) server.enterTerm(term);
      storeInPieces(log, entries, () => server.save(server.state.role === 'leader' ? undefined
        : {type: 'AppendEntriesResults', term, success: true, matchIndex: log.lastIndex}));
    },
    vote: ({count}: {readonly count: number}) => {
      for (let vote = 0; vote < count; vote++) {
        const term = server.state.currentTerm + 1;
        server.enterTerm(term);
        server.state.votedFor = OTHER;
        server.save({type: 'RequestVoteResults', term, voteGranted: true});
      }
    },
    becomeLeader: () => {
      server.enterTerm(server.state.currentTerm + 1);
      Object.assign(server.state, {role: 'candidate', votedFor: 'S1'});
      server.state.votesGranted = new Set(['S1', OTHER]);
      server.rules.becomeLeader();
    },
  };
}

interface Batch extends NewEntries {
  readonly prevLogIndex: number;
}

/** These calls do many things in one input. */
function batchCalls(server: PlayedServer): LongCalls {
  return {
    receiveBatch: (batch: Batch) => {
      const {term, prevLogIndex} = batch;
      const results = server.rules.handleAppendEntries({
        term, leaderId: OTHER, prevLogIndex, entries: makeEntries(prevLogIndex, batch),
        prevLogTerm: server.state.log.termAt(prevLogIndex) ?? 0, leaderCommit: 0,
      });
      server.save(results && {type: 'AppendEntriesResults', ...results});
    },
    appendBatch: (batch: Batch) => {
      for (const entry of makeEntries(batch.prevLogIndex, batch)) server.rules.append(entry);
    },
    readBatch: (batch: Batch) => ({
      'the number of wrong entries': makeEntries(batch.prevLogIndex, batch).filter((entry, n) => {
        const stored = server.state.log.entryAt(batch.prevLogIndex + 1 + n);
        return stored?.term !== entry.term || stored.command !== entry.command;
      }).length,
    }),
    hearEach: ({hearings}: {readonly hearings: readonly Hearing[]}) =>
      ({effects: hearings.map(hearing => hearRequest(server.newServer(), hearing))}),
  };
}

/** Each of these calls runs the student's function of the same name. */
function ruleCalls(server: PlayedServer): LongCalls {
  return {
    handleAppendEntries: (request: AppendEntriesArguments) => {
      const results = server.rules.handleAppendEntries(request);
      server.save(results && {type: 'AppendEntriesResults', ...results});
      const matchIndex = results?.success ? results.matchIndex : null;
      return {success: results?.success ?? null, matchIndex};
    },
    appendEntriesFor: () => ({prevLogIndex: server.rules.appendEntriesFor(OTHER).prevLogIndex}),
    receiveAppendEntriesResults: (results: AppendEntriesResults) =>
      server.rules.receiveAppendEntriesResults(OTHER, results),
    advanceCommitIndex: () => server.rules.advanceCommitIndex(),
    learnCommitIndex: ({index}: {readonly index: number}) =>
      server.rules.learnCommitIndex(index, index),
    takeCommitted: () => ({'the index taken': server.rules.takeCommitted()?.index ?? null}),
    handleRequestVote: (request: RequestVoteArguments) => {
      const results = server.rules.handleRequestVote(request);
      server.save(results && {type: 'RequestVoteResults', ...results});
      return {voteGranted: results?.voteGranted ?? false};
    },
    takeSnapshot: ({index, data}: {readonly index: number; readonly data: Json}) => {
      Object.assign(server.state, {commitIndex: index, lastApplied: index});
      server.rules.takeSnapshot(index, data);
    },
    installSnapshotFor: () => {
      server.state.nextIndex[OTHER] = 1;
      const data = server.rules.installSnapshotFor(OTHER)?.data;
      return data === undefined ? {} : {'InstallSnapshot.data': data};
    },
    handleInstallSnapshot: (request: InstallSnapshotArguments) => {
      const results = server.rules.handleInstallSnapshot(request);
      server.save(results && {type: 'InstallSnapshotResults', ...results});
    },
  };
}

class PlayedServer {
  private server: GivenServer;
  private persistence: PersistenceRules | undefined;
  private logWatch = new LogWatch();
  private saved: Pick<RaftState, 'currentTerm' | 'votedFor' | 'snapshot'>;
  private records: string[] = [];

  constructor(private readonly context: GuestContext, private readonly meter: WorkMeter) {
    this.server = this.newServer();
    this.saved = {...this.state};
  }

  get state(): RaftState {
    return this.server.state;
  }

  get rules(): GivenServer['rules'] {
    return this.server.rules;
  }

  enterTerm(currentTerm: number): void {
    Object.assign(this.state, {
      currentTerm, role: 'follower', votedFor: null, leaderId: null, nextIndex: {}, matchIndex: {},
    });
  }

  /** Starts again from the disk. Variables of the module are lost, as in a crash. */
  restart(): void {
    const {Persistence} = this.context.loadAgain('#solution/persistence') as Solution;
    this.server = this.newServer();
    this.persistence = new Persistence(this.server, this.newDisk());
    this.persistence.restore();
    this.saved = {...this.state};
    this.logWatch = new LogWatch();
    this.logWatch.changedSuffix(this.state.log);
  }

  /** Ends an input, as the given half does. */
  save(message?: RaftMessage): void {
    if (this.persistence === undefined) return;
    const {state: {currentTerm, votedFor, snapshot, log}, saved} = this;
    const changes = {
      vote: currentTerm !== saved.currentTerm || votedFor !== saved.votedFor,
      log: this.logWatch.changedSuffix(log), snapshot: snapshot !== saved.snapshot,
    };
    const outgoing = message === undefined ? [] : [{to: OTHER, message}];
    if (!changes.vote && !changes.log && !changes.snapshot && outgoing.length === 0) return;
    this.saved = {currentTerm, votedFor, snapshot};
    this.persistence.answer(changes, outgoing, () => undefined);
  }

  summary(): object {
    const {currentTerm, commitIndex, log, nextIndex, matchIndex, snapshot} = this.state;
    const fields = {
      currentTerm, commitIndex, lastIndex: log.lastIndex, lastTerm: log.lastTerm,
      'the last command': log.entryAt(log.lastIndex)?.command,
      'nextIndex[S2]': nextIndex[OTHER], 'matchIndex[S2]': matchIndex[OTHER],
      'snapshot.lastIncludedIndex': snapshot?.lastIncludedIndex, 'snapshot.data': snapshot?.data,
      'log.lastIncludedIndex': snapshot ? log.lastIncludedIndex : undefined,
    };
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  }

  newServer(): GivenServer {
    const servers = ['S1', OTHER, 'S3'];
    return new GivenServer({...this.context, self: 'S1', servers, settings: SETTINGS}, solution);
  }

  private newDisk(): ServerDisk {
    const write = (record: Json): string => {
      const text = JSON.stringify(record);
      this.meter.spend(1 + text.length / CHARACTERS_PER_STEP);
      return text;
    };
    return {
      records: JSON.parse(`[${this.records.join()}]`) as Json[],
      append: record => { this.records.push(write(record)); },
      rewrite: records => {
        this.records = records.map(write);
      },
      sync: () => undefined,
    };
  }
}
