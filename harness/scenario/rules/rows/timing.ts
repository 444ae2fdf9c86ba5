/**
 * The rules that lab 6 adds: timers, sending and reads.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
import type {RuleRows} from '../row';
import {COMMITTING, STALLED, TRAFFIC} from './shared';

const HEARTBEATS = 'Does a timer send to every follower once per ' +
  'server.settings.heartbeatIntervalMs? From step 4 on, a busy one needs sendHeartbeat.';

export const TIMING_RULES = {
  'applies-by-majority-only': {
    title: 'A server applies a command that no majority can have stored',
    harm: 'data', cases: COMMITTING,
  },
  'commands-follow-each-other': {
    title: 'A command does not get the next index in the log',
    harm: 'data',
    hint: 'Where does your code call server.append, apart from the one entry at the start of a ' +
      'term?',
    cases: [
      {
        form: /^empty entries$/, harm: 'progress', causes: ['timer'],
        when: 'only entries without a command lie in between',
        hint: 'Has the leader changed? If so, why did an election timer run out? If not, where ' +
          'does your code call server.append(null) again?',
      },
    ],
  },
  'election-timer-starts-afresh': {
    title: 'A server starts an election too early or too late after a message',
    harm: 'progress',
  },
  'few-messages': {
    title: 'The servers send too many messages, entries or bytes',
    harm: 'nothing', reports: 'limit', causes: ['traffic'], hint: TRAFFIC,
    // A form begins with the unit that was counted, and goes on with what the test did.
    cases: [
      {form: /^requests .*reads/, hint: 'Do reads that arrive together share the next round?'},
      {
        form: /^requests .*(?:candidates|election)/,
        hint: 'Does exactly one timer ask for votes again, and does it stop with the candidacy?',
      },
      {
        form: /^requests .*(?:heartbeats|nothing happens)/,
        hint: 'Does exactly one timer send heartbeats, however often a server has led? Does ' +
          'an answer cause a request although the follower lacks nothing?',
      },
      {form: /^requests .*alone/, hint: 'To whom does a server send if it has no followers?'},
      {form: /^requests /, hint: `${TRAFFIC} Does exactly one timer send heartbeats?`},
    ],
  },
  'few-timers-ring': {
    title: 'A server fires more and more timers as it runs',
    harm: 'progress', reports: 'limit',
  },
  'followers-stay-followers': {
    title: 'A needless election makes a follower the leader during a test of reads',
    harm: 'progress', causes: ['timer'],
    functions: ['timing.leadershipBegan', 'timing.electionTimerReset'],
    hint: 'Why did this server start an election? When had it last heard from the leader?',
  },
  'heartbeats-at-once': {
    title: 'A new leader does not send its first heartbeats at once',
    harm: 'nothing',
    hint: 'setInterval first fires after one interval. What does leadershipBegan send before that?',
  },
  'heartbeats-in-time': {
    title: 'The leader leaves a follower without a heartbeat for too long',
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'heartbeatIntervalMs')],
    hint: HEARTBEATS,
  },
  'leader-allows-reads': {
    title: 'A leader with a majority refuses a read, or steps down during it',
    harm: 'progress',
    hint: 'Where can a read resolve to false? A leader that is not sure yet must keep the read ' +
      'waiting.',
  },
  'leader-is-never-silent': {
    title: 'The leader stays silent until a follower starts an election',
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'sendHeartbeat')],
    hint: HEARTBEATS,
  },
  'leader-keeps-its-commands': {
    title: 'An index holds a different command than the leader put there',
    harm: 'data',
    hint: 'Which of your functions changes a leader\'s log, other than by appending to it?',
  },
  'leader-stays': {
    title: 'The leader keeps changing while the servers agree on commands',
    harm: 'progress', causes: ['timer'],
    why: {source: '§5.2', text: 'A leader that everybody can hear stays the leader.'},
    hint: 'Which server starts the next election, and when did it last hear from the leader?',
  },
  'no-read-waits-for-ever': {
    title: 'A server leaves a read waiting forever',
    harm: 'progress', causes: ['entry', 'read'],
  },
  'nobody-stands-beside-a-leader': {
    title: 'A server starts an election although it hears from the leader',
    harm: 'progress',
    hint: 'Was an old election timer still running? Check that each reset stops the previous ' +
      'timer, that a new leader stops its own, and that no timeout is shorter than ' +
      'electionTimeoutMs.',
  },
  'only-leaders-allow-reads': {
    title: 'A server allows a read although it is not the leader',
    harm: 'data',
    hint: 'What does read() resolve to on a follower? What does leadershipEnded resolve the ' +
      'waiting reads to?',
  },
  'process-lives-long': {
    title: 'The process stops answering during a long run',
    harm: 'progress',
  },
  'quick-commands': {
    title: 'The leader takes too long to commit commands',
    harm: 'progress', causes: ['timer', 'entry'],
    functions: ['timing.resultsReceived', 'timing.entriesAppended'],
    cases: STALLED,
  },
  'reads-add-no-entries': {
    title: 'The leader adds entries to its log for reads',
    harm: 'nothing', functions: [userOf('reads', 'append')],
    hint: 'Where does your code call server.append? One entry per term is enough.',
  },
  'reads-are-answered': {
    title: 'A server does not allow or refuse a read in time',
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
    title: 'The leader allows a read before a majority confirms that it leads',
    harm: 'data',
    functions: ['reads.roundAnswered', userOf('reads', 'servers.length')],
    cases: [{form: /^half$/, harm: 'nothing', when: 'exactly half of the servers confirm it'}],
  },
  'reads-are-forgotten': {
    title: 'The leader keeps answered reads in memory',
    harm: 'progress',
  },
  'reads-show-what-was-applied': {
    title: 'A server lets a client read stale state',
    harm: 'data', causes: ['ownEntry'],
    functions: [
      'reads.read', 'reads.leadershipBegan', 'reads.entriesApplied', userOf('reads', 'lastApplied'),
    ],
  },
  'reads-wait-side-by-side': {
    title: 'The leader leaves a read unanswered when several are waiting',
    harm: 'progress',
  },
  'timeouts-are-drawn-anew': {
    title: 'A server waits about the same time before every election',
    harm: 'progress', functions: [userOf('timing', 'random')],
    hint: 'Does electionTimerReset call Math.random() every time, and scale it to the whole ' +
      'range from T to 2T?',
  },
  'timeouts-are-spread': {
    title: 'The election timeouts bunch up in a small part of their range',
    harm: 'nothing', functions: [userOf('timing', 'random')],
  },
  'timeouts-in-range': {
    title: 'A server that hears nothing starts an election too early or too late',
    harm: 'progress', causes: ['timer'], functions: [userOf('timing', 'startElection')],
    hint: 'Do start, electionTimerReset and leadershipEnded each leave an election timer ' +
      'running? Is it always between T and 2T, where T is server.settings.electionTimeoutMs?',
  },
} satisfies RuleRows;
