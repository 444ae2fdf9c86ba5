/**
 * Hints for the rules of lab 6: timers, sending, reads, and anything that does not happen in time.
 *
 * Read next: sending-advice.ts.
 */
import type {Advice, HintTable} from '../../../scenario/advice';
import {hasSnapshot} from './raft-run';
import type {FailedRaftRun} from './raft-run';
import {delayAdvice, silenceAdvice, trafficAdvice} from './sending-advice';

const PROGRESS = {
  source: '§2, §5.3',
  text: 'While a majority of the servers can talk to each other, they elect a leader, and every ' +
    'server that the leader can reach gets all entries and applies them.',
};

const HEARTBEATS = 'Does a timer send to every follower once per ' +
  'server.settings.heartbeatIntervalMs? From step 4 on, a busy one needs sendHeartbeat.';

export const TIMING_HINTS: HintTable<FailedRaftRun> = {
  'few-messages': trafficAdvice,
  'no-storm-of-messages': trafficAdvice,
  'quick-commands': stalledAdvice,
  'gets-there-in-time': stalledAdvice,
  'agreement-in-time': stalledAdvice,
  'agreement-on-all-commands': stalledAdvice,
  'all-entries-reach-the-service': stalledAdvice,
  'all-logs-become-equal': stalledAdvice,
  'leader-stays': {
    why: {source: '§5.2', text: 'A leader that everybody can hear stays the leader.'},
    hint: 'Which server starts the next election, and when did it last hear from the leader?',
  },
  'leader-takes-commands': run => silenceAdvice(run) ?? {
    why: {source: '§5.2', text: 'A leader stays the leader until it sees a later term.'},
    hint: 'Who started the election that ended this leadership, and why did its timer run out?',
  },

  'heartbeats-at-once': 'setInterval first fires after one interval. What does leadershipBegan ' +
    'send before that?',
  'heartbeats-in-time': HEARTBEATS,
  'leader-is-never-silent': run => silenceAdvice(run) ?? HEARTBEATS,
  'nobody-stands-beside-a-leader': 'Was an old election timer still running? Check that each ' +
    'reset stops the previous timer, that a new leader stops its own, and that none is below T.',
  'timeouts-are-drawn-anew': 'Does electionTimerReset call Math.random() every time, and scale ' +
    'it to the whole range from T to 2T?',
  'timeouts-in-range': timeoutHint,

  'reads-are-answered': run => silenceAdvice(run) ?? 'Does read() resolve to false at once on a ' +
    'server that does not lead? Does leadershipEnded do so for every read that is waiting?',
  'leader-allows-reads': run => silenceAdvice(run) ?? 'Where can a read resolve to false? A ' +
    'leader that is not sure yet must keep the read waiting.',
  'only-leaders-allow-reads': 'What does read() resolve to on a follower? What does ' +
    'leadershipEnded resolve the waiting reads to?',
  'reads-add-no-entries': 'Where does your code call server.append? One entry per term is enough.',
  'commands-follow-each-other': 'Where does your code call server.append, apart from the one ' +
    'entry at the start of a term?',
  'leader-keeps-its-commands': 'Which of your functions changes a leader\'s log, other than by ' +
    'appending to it?',
};

/** Something came late or never: the first missing link decides. */
function stalledAdvice(run: FailedRaftRun): Advice {
  const {servers, parts} = run;
  if (parts.form?.startsWith('candidacy') === true) {
    return {
      why: {source: '§5.2', text: 'A server that hears from no leader starts an election.'},
      hint: 'Do both start and electionTimerReset leave the election timer running, for at most ' +
        '2T from now? Does that timer call server.startElection()?',
    };
  }
  // The wait for a leader explains itself: see TimedCluster.
  const isElection = parts.form?.startsWith('leader') === true ||
    parts.rule === 'agreement-in-time' && parts.hint !== undefined;
  if (isElection || !servers.some(({role}) => role === 'leader')) {
    return {why: PROGRESS, hint: 'No server leads. Whose election timer should have run out?'};
  }
  return delayAdvice(run) ?? {why: PROGRESS, hint: catchingUpHint(run)};
}

function catchingUpHint(run: FailedRaftRun): string {
  if (run.servers.some(({commitIndex = 0, lastApplied = 0}) => lastApplied < commitIndex)) {
    return 'A server has committed more than it has applied. Is the entry after lastApplied ' +
      'inside its snapshot? Do restore and handleInstallSnapshot both move lastApplied?';
  }
  if (hasSnapshot(run)) {
    return 'Does the follower need entries that are only in the leader\'s snapshot? Then does ' +
      'installSnapshotFor return it, and do the results move nextIndex?';
  }
  return 'Does the leader keep sending a follower all entries that it lacks, and not only ' +
    'heartbeats? If the leader cannot reach a majority, what keeps the others from electing a ' +
    'new one?';
}

function timeoutHint({parts: {claim}}: FailedRaftRun): string {
  if (claim.includes('learned of a later term')) {
    return 'A leader has no election timer running. Does leadershipEnded start one, from T to 2T?';
  }
  const range = 'Is it always between T and 2T, where T is server.settings.electionTimeoutMs?';
  return claim.includes('after it started')
    ? `Does start() set the election timer, and to which time? ${range}`
    : `Which time does electionTimerReset choose for a candidate? ${range}`;
}
