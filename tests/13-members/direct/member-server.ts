/**
 * The server that lab 13's direct tests give to your code.
 *
 * Promises: it has no network. It notes your calls of standForElection, stepDown, sendPreVote and
 * sendTimeoutNow, so that a test can look at them.
 * Read next: quorum.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import type {TestServerOptions} from '../../../harness/guests/testing/server-options';
import {testServer} from '../../../harness/guests/testing/test-server';
import type {TestServer} from '../../../harness/guests/testing/test-server';
import type {
  Configuration, MemberServer, Members, PreVoteArguments, ServerId,
} from '../../../harness/raft';

export interface MemberServerOptions extends Omit<TestServerOptions, 'log' | 'snapshot'> {
  /** Terms such as '1 1 2'. They come after the snapshot, if any. */
  readonly log?: string;
  /** The voters of the first configuration. The default is all machines. */
  readonly voters?: readonly ServerId[];
  /** The learners of the first configuration. The default is none. */
  readonly learners?: readonly ServerId[];
  /** The entries of `log` that name members. */
  readonly membersByIndex?: Readonly<Record<number, Members>>;
  readonly snapshot?: {
    readonly lastIncludedIndex: number;
    readonly lastIncludedTerm: number;
    readonly configuration: Configuration;
  };
}

export interface MemberTestServer extends MemberServer, TestServer {
  /** This starts as the last configuration in the options. A test may assign another one. */
  configuration: Configuration;
  /** The requests of sendPreVote, oldest first. */
  readonly preVotes: {readonly to: ServerId; readonly request: PreVoteArguments}[];
  /** The targets of sendTimeoutNow, oldest first. */
  readonly timeoutNows: ServerId[];
  /** The time of each call of standForElection. Each makes a candidate, except on a leader. */
  readonly stoodAtMs: number[];
  /** The time of each call of stepDown that made a leader a follower. */
  readonly steppedDownAtMs: number[];
}

/** Makes S1, a follower among three machines by default, and describes it as the case's state. */
export function memberServer(run: CaseRun, options: MemberServerOptions = {}): MemberTestServer {
  const {voters, learners = [], membersByIndex = {}, snapshot, ...state} = options;
  const {configuration: saved, ...lastIncluded} = snapshot ?? {};
  const server = run.server({
    ...state, ...snapshot && {snapshot: {...lastIncluded, data: {}}},
  } as TestServerOptions) as MemberTestServer;
  const firstConfiguration = frozen({voters: voters ?? server.servers, learners, index: 0});
  const snapshotConfiguration = saved && frozen(saved);
  const inLog = Object.entries(membersByIndex)
    .map(([index, members]) => frozen({...members, index: Number(index)}));

  const isFirstInForce = inLog.length === 0 && snapshotConfiguration === undefined;
  run.given(`${isFirstInForce ? 'it has' : 'it began with'} ${describe(firstConfiguration)}`);
  if (saved !== undefined) run.given(`its snapshot has ${describe(saved)} of index ${saved.index}`);
  for (const named of inLog) run.given(`entry ${named.index} names ${describe(named)}`);
  if (!isFirstInForce) storeMembers(server, options);

  return Object.assign(server, notedCalls(run, server), {
    firstConfiguration,
    snapshotConfiguration,
    configuration: inLog.at(-1) ?? snapshotConfiguration ?? firstConfiguration,
    membersAt: (index: number) => membersAt(server, index),
  });
}

/** A leader appends an entry that names these members. They are in force at once. */
export function changeMembers(run: CaseRun, server: MemberTestServer, members: Members): void {
  const {log, currentTerm: term} = server.state;
  const command = {members: {voters: [...members.voters], learners: [...members.learners]}};
  server.configuration = frozen({...members, index: log.append({term, command})});
  run.note(`${server.self} appends a configuration with ${describe(members)}`);
}

/** Returns a configuration that nobody can change, as a real server's is. */
export function frozen({voters, learners, index}: Configuration): Configuration {
  return Object.freeze({
    voters: Object.freeze([...voters]), learners: Object.freeze([...learners]), index,
  });
}

function describe({voters, learners}: Members): string {
  const ofVoters = `the voters ${voters.join(', ')}`;
  if (learners.length === 0) return ofVoters;
  return `${ofVoters} and the learner${learners.length > 1 ? 's' : ''} ${learners.join(', ')}`;
}

/** A failure shows the log as its terms, so the members are put in after it has been described. */
function storeMembers(server: TestServer, options: MemberServerOptions): void {
  const {log = '', membersByIndex = {}, snapshot: saved} = options;
  const from = (saved?.lastIncludedIndex ?? 0) + 1;
  const entries = logEntries(log, {from}).map((entry, offset) => {
    const members = membersByIndex[from + offset];
    return members === undefined ? entry : {...entry, command: {members: structuredClone(members)}};
  });
  const snapshot = saved === undefined ? null : {
    lastIncludedIndex: saved.lastIncludedIndex,
    lastIncludedTerm: saved.lastIncludedTerm,
    data: {configuration: saved.configuration, service: {}},
  };
  Object.assign(server.state, {snapshot, log: testServer({log: entries, snapshot}).state.log});
}

function membersAt({state: {log}}: TestServer, index: number): Members | undefined {
  if (index <= log.lastIncludedIndex || index > log.lastIndex) return undefined;
  return (log.entryAt(index)?.command as {members?: Members} | null | undefined)?.members;
}

type NotedCalls = Pick<MemberTestServer, 'preVotes' | 'timeoutNows' | 'stoodAtMs' |
  'steppedDownAtMs' | 'sendPreVote' | 'sendTimeoutNow' | 'standForElection' | 'stepDown'>;

function notedCalls(run: CaseRun, server: MemberTestServer): NotedCalls {
  const {self, state} = server;
  const checkReceiver = (method: string, values: readonly unknown[]): void => {
    if (server.others.includes(values[0] as ServerId)) return;
    run.noteWrongCall(`server.${method}`, values,
      `It takes the name of another server: ${server.others.join(', ')}.`);
  };
  return {
    preVotes: [],
    timeoutNows: [],
    stoodAtMs: [],
    steppedDownAtMs: [],
    sendPreVote(to, request): void {
      run.count('calls of server.sendPreVote');
      checkReceiver('sendPreVote', [to, request]);
      server.preVotes.push({to, request: {...request}});
    },
    sendTimeoutNow(target): void {
      run.count('calls of server.sendTimeoutNow');
      checkReceiver('sendTimeoutNow', [target]);
      server.timeoutNows.push(target);
    },
    standForElection(): void {
      run.count('calls of server.standForElection');
      server.stoodAtMs.push(run.nowMs);
      if (state.role === 'leader') return;
      Object.assign(state, {
        role: 'candidate', currentTerm: state.currentTerm + 1, votedFor: self, leaderId: null,
        votesGranted: new Set([self]),
      });
    },
    stepDown(): void {
      run.count('calls of server.stepDown');
      if (state.role !== 'leader') return;
      server.steppedDownAtMs.push(run.nowMs);
      Object.assign(state, {role: 'follower', leaderId: null, nextIndex: {}, matchIndex: {}});
    },
  };
}
