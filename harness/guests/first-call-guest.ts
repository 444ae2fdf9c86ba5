/**
 * Calls the first function that a student writes in a lab, without the rest of a server.
 *
 * Each call answers with what it has seen, by name.
 * Read next: former/first-call.ts, its only user.
 */
import type {CommittedEntry, KvCommand, Log, Network, RaftServer, TimingRules} from '#raft';
import type {Guest, GuestContext} from '../host/guest';

interface Exports {
  readonly RaftLog: new () => Log;
  readonly RaftNetwork: new (options: object) => Network;
  readonly Timing: new (server: object) => TimingRules;
  readonly KvStore: new () => {apply(command: KvCommand): unknown; read(key: string): unknown};
  becomeFollower(server: RaftServer, term: number): void;
  observeTerm(server: RaftServer, term: number): void;
  becomeCandidate(server: RaftServer): void;
  takeCommitted(server: RaftServer): CommittedEntry | undefined;
}

const CALLS: Record<string, () => object> = {
  lastIndex: () => ({lastIndex: newLog().lastIndex}),
  append: () => ({'the result': newLog().append({term: 1, command: 'x'})}),
  createEndpoint: () => {
    const schedule = (delayMs: number, run: () => void): unknown => setTimeout(run, delayMs);
    const options = {servers: ['S1', 'S2'], schedule, random: Math.random};
    const network = new (load('network').RaftNetwork)(options);
    return {'typeof endpoint.send': typeof network.createEndpoint('S1')?.send};
  },
  becomeFollower: () => stateAfter(server => load('terms').becomeFollower(server, 3)),
  observeTerm: () => stateAfter(server => load('terms').observeTerm(server, 3)),
  becomeCandidate: () => stateAfter(server => {
    Object.assign(server.state, {role: 'follower', votedFor: null, votesGranted: new Set()});
    load('election').becomeCandidate(server);
  }),
  takeCommitted: () => {
    const server = newCandidate();
    server.state.log.append({term: 1, command: 'x'});
    server.state.commitIndex = 1;
    const taken = load('commit').takeCommitted(server);
    return {'the result\'s index': taken?.index, lastApplied: server.state.lastApplied};
  },
  electionTimerReset,
  read: () => ({'read("k")': new (load('kv-store').KvStore)().read('k')}),
  apply: () => {
    const store = new (load('kv-store').KvStore)();
    const command = {session: null, operation: {op: 'append', key: 'k', value: 'ab'}} as const;
    store.apply(command);
    return {'the second outcome': store.apply(command)};
  },
};

export function boot(context: GuestContext): Guest {
  return {
    receive: () => undefined,
    call: (callId, _method, first) => void Promise.resolve(CALLS[String(first)]!()).then(seen => {
      // The answer is text, because JSON has no NaN and no undefined.
      const texts = Object.entries(seen).map(([name, value]) =>
        [name, typeof value === 'string' ? JSON.stringify(value) : String(value)]);
      context.result(callId, Object.fromEntries(texts));
    }),
  };
}

async function electionTimerReset(): Promise<object> {
  let elections = 0;
  const server = {
    ...newCandidate(),
    resetElectionTimer: () => timing.electionTimerReset(),
    sendRequestVote: () => undefined,
    startElection: () => elections++,
  };
  server.state.role = 'follower';
  const timing: TimingRules = new (load('timing').Timing)(server);
  try {
    timing.start();
  } catch (error) {
    if ((error as Error).name !== 'NotWritten') throw error;
  }
  timing.electionTimerReset();
  await new Promise(resolve => setTimeout(resolve, 3 * server.settings.electionTimeoutMs));
  return {startElection: elections > 0 ? 'called' : 'not called'};
}

function load(file: string): Exports {
  return require(`#solution/${file}`) as Exports;
}

function newLog(): Log {
  return new (load('log').RaftLog)();
}

function stateAfter(act: (server: RaftServer) => void): object {
  const server = newCandidate();
  act(server);
  const {role, currentTerm, votedFor} = server.state;
  return {role, currentTerm, votedFor};
}

function newCandidate(): RaftServer {
  return {
    self: 'S1', servers: ['S1', 'S2', 'S3'],
    settings: {heartbeatIntervalMs: 50, electionTimeoutMs: 300, rpcTimeoutMs: 100},
    state: {
      role: 'candidate', currentTerm: 2, votedFor: 'S1', votesGranted: new Set(['S1']),
      log: newLog(), snapshot: null, commitIndex: 0, lastApplied: 0,
      nextIndex: {}, matchIndex: {}, leaderId: null,
    },
    resetElectionTimer: () => undefined,
    log: () => undefined,
  };
}
