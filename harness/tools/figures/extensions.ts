/**
 * Adds PreVote and CheckQuorum to the reference, for the recordings of "Raft in production".
 *
 * Paper: Ongaro's dissertation, sections 9.6 and 6.2.
 * Does not: pass the labs' tests, which know no trial votes.
 * Read next: pages/production.ts; tests/kit/chapters/extensions.long.spec.ts.
 */
import type {Subject} from '../../scenario/subject';
import {layOver} from '../../../tests/kit/mutants/lay-over';
import type {Edit} from '../../../tests/kit/mutants/mutant';

export type Extension = 'PreVote' | 'CheckQuorum';

const FILES = ['election.ts', 'timing.ts'] as const;

type EditsByFile = Readonly<Record<typeof FILES[number], readonly Edit[]>>;

/**
 * The labs have no message for a trial, so it uses RequestVote with term 0, which no election has.
 * A yes has term 0 too. A no has the voter's term, so that a server that is behind learns of it.
 */
const TRIALS = `
const TRIAL_TERM = 0;
const heardAtMs = new WeakMap();
const supporters = new WeakMap();

export function noteTimerReset({state}) {
  supporters.delete(state);
  if (state.leaderId !== null) heardAtMs.set(state, Date.now());
}

export function startTrial(server) {
  const {state, self} = server;
  state.leaderId = null;
  server.resetElectionTimer();
  supporters.set(state, new Set([self]));
  for (const voter of server.others) {
    server.send(voter, {
      type: 'RequestVote', term: TRIAL_TERM, candidateId: self,
      lastLogIndex: state.log.lastIndex, lastLogTerm: state.log.lastTerm,
    });
  }
}

function answerTrial(server, {lastLogIndex, lastLogTerm}) {
  const {state, settings} = server;
  const silenceMs = Date.now() - (heardAtMs.get(state) ?? -Infinity);
  const hasLeader = state.role === 'leader' || silenceMs < settings.electionTimeoutMs;
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);
  const voteGranted = isUpToDate && !hasLeader;
  return {term: voteGranted ? TRIAL_TERM : state.currentTerm, voteGranted};
}

function countSupport(server, from, {voteGranted}) {
  const voters = supporters.get(server.state);
  if (voters === undefined || !voteGranted) return;
  voters.add(from);
  if (voters.size > server.servers.length / 2) server.startElection();
}
`;

const QUORUM_CHECK = `
  private readonly answerers = new Set();
  private checkedAtMs = 0;

  private checkQuorum() {
    const {state, servers, settings} = this.server;
    if (Date.now() - this.checkedAtMs < settings.electionTimeoutMs) return;
    if (this.answerers.size + 1 <= servers.length / 2) {
      becomeFollower(this.server, state.currentTerm);
      state.leaderId = null;
    }
    this.answerers.clear();
    this.checkedAtMs = Date.now();
  }
`;

function before(find: string, text: string): Edit {
  return {find, replace: `${text}\n${find}`};
}

function after(find: string, text: string): Edit {
  return {find, replace: `${find}\n${text}`};
}

const EDITS: Readonly<Record<Extension, EditsByFile>> = {
  PreVote: {
    'election.ts': [
      after("import {observeTerm} from '#solution/terms';", TRIALS),
      before('const {term, candidateId, lastLogIndex, lastLogTerm} = request;',
        'if (request.term === TRIAL_TERM) return answerTrial(server, request);'),
      after('observeTerm(server, results.term);',
        'if (results.term === TRIAL_TERM) return countSupport(server, from, results);'),
    ],
    'timing.ts': [
      after("from '#raft';", "import {noteTimerReset, startTrial} from '#solution/election';"),
      after('electionTimerReset(): void {', 'noteTimerReset(this.server);'),
      {find: '() => this.onElectionTimeout()', replace: '() => startTrial(this.server)'},
    ],
  },
  CheckQuorum: {
    'election.ts': [],
    'timing.ts': [
      after("from '#raft';", "import {becomeFollower} from '#solution/terms';"),
      after('export class Timing implements TimingRules {', QUORUM_CHECK),
      after('leadershipBegan(): void {', 'this.answerers.clear(); this.checkedAtMs = Date.now();'),
      after('resultsReceived(from: ServerId): void {', 'this.answerers.add(from);'),
      after('private onHeartbeat(): void {', 'this.checkQuorum();'),
    ],
  },
};

export function extendReference(extensions: readonly Extension[]): Subject {
  const id = ['with', ...extensions].join('-');
  const subjects = FILES.map(file => {
    const edits = extensions.flatMap(extension => EDITS[extension][file]);
    return layOver({id, file, edits, mistake: '', lab: 6, caughtBy: [], says: /./});
  });
  const overlays = subjects.flatMap(({overlay = {}}) => Object.entries(overlay));
  return {...subjects[0]!, overlay: Object.fromEntries(overlays)};
}
