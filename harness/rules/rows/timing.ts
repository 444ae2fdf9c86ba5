/**
 * The rules that lab 6 adds: timers, sending and reads.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../world/lab-failure';
import type {RuleRows} from '../row';
import {COMMITTING, STALLED, TRAFFIC} from './shared';

const HEARTBEATS = 'Does a timer send to every follower once per ' +
  'server.settings.heartbeatIntervalMs? From step 4 on, a busy one needs sendHeartbeat.';

export const TIMING_RULES = {
  'applies-by-majority-only': {harm: 'data', cases: COMMITTING},
  'commands-follow-each-other': {
    harm: 'data',
    hint: 'Where does your code call server.append, apart from the one entry at the start of a ' +
      'term?',
  },
  'election-timer-starts-afresh': {harm: 'progress'},
  'few-messages': {harm: 'nothing', causes: ['traffic'], hint: TRAFFIC},
  'few-timers-ring': {harm: 'progress'},
  'heartbeats-at-once': {
    harm: 'nothing',
    hint: 'setInterval first fires after one interval. What does leadershipBegan send before that?',
  },
  'heartbeats-in-time': {
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'heartbeatIntervalMs')],
    hint: HEARTBEATS,
  },
  'leader-allows-reads': {
    harm: 'progress',
    hint: 'Where can a read resolve to false? A leader that is not sure yet must keep the read ' +
      'waiting.',
  },
  'leader-is-never-silent': {
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'sendHeartbeat')],
    hint: HEARTBEATS,
  },
  'leader-keeps-its-commands': {
    harm: 'data',
    hint: 'Which of your functions changes a leader\'s log, other than by appending to it?',
  },
  'leader-stays': {
    harm: 'progress', causes: ['timer'],
    why: {source: '§5.2', text: 'A leader that everybody can hear stays the leader.'},
    hint: 'Which server starts the next election, and when did it last hear from the leader?',
  },
  'no-read-waits-for-ever': {harm: 'progress', causes: ['entry', 'read']},
  'nobody-stands-beside-a-leader': {
    harm: 'progress',
    hint: 'Was an old election timer still running? Check that each reset stops the previous ' +
      'timer, that a new leader stops its own, and that no timeout is shorter than ' +
      'electionTimeoutMs.',
  },
  'only-leaders-allow-reads': {
    harm: 'data',
    hint: 'What does read() resolve to on a follower? What does leadershipEnded resolve the ' +
      'waiting reads to?',
  },
  'process-lives-long': {harm: 'progress'},
  'quick-commands': {
    harm: 'progress', causes: ['timer', 'entry'],
    functions: ['timing.resultsReceived', 'timing.entriesAppended'],
    cases: STALLED,
  },
  'reads-add-no-entries': {
    harm: 'nothing', functions: [userOf('reads', 'append')],
    hint: 'Where does your code call server.append? One entry per term is enough.',
  },
  'reads-are-answered': {
    harm: 'progress', causes: ['entry', 'read'],
    cases: [
      {
        form: /^refusal/,
        hint: 'Does read() resolve to false at once on a server that does not lead? Does ' +
          'leadershipEnded do so for every read that is waiting?',
      },
    ],
  },
  'reads-are-confirmed-by-a-majority': {
    harm: 'data',
    functions: ['reads.roundAnswered', userOf('reads', 'servers.length')],
  },
  'reads-are-forgotten': {harm: 'progress'},
  'reads-show-what-was-applied': {
    harm: 'data', causes: ['ownEntry'],
    functions: [
      'reads.read', 'reads.leadershipBegan', 'reads.entriesApplied', userOf('reads', 'lastApplied'),
    ],
  },
  'reads-wait-side-by-side': {harm: 'progress'},
  'timeouts-are-drawn-anew': {
    harm: 'progress', functions: [userOf('timing', 'random')],
    hint: 'Does electionTimerReset call Math.random() every time, and scale it to the whole ' +
      'range from T to 2T?',
  },
  'timeouts-are-spread': {harm: 'nothing', functions: [userOf('timing', 'random')]},
  'timeouts-in-range': {
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'startElection')],
    hint: 'Do start, electionTimerReset and leadershipEnded each leave an election timer ' +
      'running? Is it always between T and 2T, where T is server.settings.electionTimeoutMs?',
  },
} satisfies RuleRows;
