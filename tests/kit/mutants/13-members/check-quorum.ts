/** Mistakes in members/check-quorum.ts. None of them can lose data. */
import {mutantsOf} from '../mutants-of';

const PERIOD = 'this.server.settings.electionTimeoutMs';
const IS_HEARD = 'isQuorum(server, [server.self, ...answered])';
const NOTES = 'this.answered.add(from);';
const BEGINS = '    this.timer = setInterval(';
const KEEPS_VOTERS = `    this.voters = this.server.configuration.voters;\n${BEGINS}`;

export const mutants = mutantsOf(13, 'members/check-quorum.ts', {
  'C-answers-count-for-ever': {
    mistake: 'never forgets that a follower has answered',
    harms: 'progress',
    edits: [['server.stepDown();\n    answered.clear();', 'server.stepDown();']],
    caughtBy: ['deaf-leader', 'one-bridge', 'links-five', 'fast-deaf'],
    says: /No step-down of|No commit of index/,
    golden: true,
  },
  'C-checks-once': {
    mistake: 'checks only once, at the end of its first timeout',
    harms: 'progress',
    edits: [['this.timer = setInterval(', 'this.timer = setTimeout(']],
    caughtBy: ['deaf-leader'],
    says: /No step-down of/,
  },
  'C-checks-too-often': {
    mistake: 'checks after every two heartbeats',
    harms: 'progress',
    edits: [[PERIOD, '2 * this.server.settings.heartbeatIntervalMs']],
    caughtBy: ['bare-quorum'],
    says: /has role follower — it must be leader/,
  },
  'C-checks-too-rarely': {
    mistake: 'checks every two timeouts, so that it may wait for four',
    harms: 'nothing',
    edits: [[PERIOD, `2 * ${PERIOD}`]],
    caughtBy: ['deaf-leader'],
    says: /No step-down of/,
  },
  'C-forgets-itself': {
    mistake: 'does not count the leader',
    harms: 'progress',
    edits: [['[server.self, ...answered]', 'answered']],
    caughtBy: ['bare-quorum'],
    says: /has role follower — it must be leader/,
  },
  'C-one-is-enough': {
    mistake: 'stays while any machine answers',
    harms: 'progress',
    edits: [[`!${IS_HEARD}`, 'answered.size === 0']],
    caughtBy: ['one-bridge', 'spare-answers'],
    says: /No step-down of/,
  },
  'C-majority-of-machines': {
    mistake: 'needs answers from more than half of all machines',
    harms: 'progress',
    edits: [[`!${IS_HEARD}`, '2 * (answered.size + 1) <= server.servers.length']],
    caughtBy: ['bare-quorum', 'spare-answers'],
    says: /has role follower — it must be leader|No step-down of/,
  },
  'C-drops-learners-answers': {
    mistake: 'notes only the answers of voters, so that a promoted learner counts as silent',
    harms: 'progress',
    edits: [[NOTES, `if (this.server.configuration.voters.includes(from)) ${NOTES}`]],
    caughtBy: ['promoted-pauses'],
    says: /^S1 stepped down although it had heard a quorum — it must still lead/,
  },
  'C-hears-first-voters': {
    mistake: 'notes only the answers of those that voted when its term began',
    harms: 'progress',
    edits: [[BEGINS, KEEPS_VOTERS], [NOTES, `if (this.voters.includes(from)) ${NOTES}`]],
    caughtBy: ['grows-and-shrinks', 'new-voters-answer'],
    says: /^S1 stepped down although it had heard a quorum/,
    golden: true,
  },
  'C-first-voters-suffice': {
    mistake: 'also stays for a quorum of those that voted when its term began',
    harms: 'progress',
    edits: [[BEGINS, KEEPS_VOTERS], [
      `!${IS_HEARD}`,
      `!${IS_HEARD} &&\n` +
      '      !isQuorum({configuration: {voters: this.voters}}, [server.self, ...answered])',
    ]],
    caughtBy: ['new-voters-answer'],
    says: /^No step-down of S1/,
  },
  // After apache/kafka, pull request 16211.
  'C-counts-itself-leaving': {
    mistake: 'counts itself although it is removing itself',
    harms: 'progress',
    edits: [[
      `!${IS_HEARD}`,
      '2 * (1 + server.configuration.voters.filter(id => answered.has(id)).length) <=\n' +
      '      server.configuration.voters.length',
    ]],
    caughtBy: ['leaving-needs-both'],
    says: /^No step-down of S1/,
  },
  'C-must-be-a-voter': {
    mistake: 'fails its next check while it removes itself, whoever answers',
    harms: 'progress',
    edits: [[`!${IS_HEARD}`, `!server.configuration.voters.includes(server.self) || !${IS_HEARD}`]],
    caughtBy: ['leaving-needs-both'],
    says: /^S1 stepped down although it had heard a quorum/,
  },
  'C-timer-runs-on': {
    mistake: 'leaves its timer running when it stops leading',
    harms: 'progress',
    edits: [['    clearInterval(this.timer);\n', '']],
    caughtBy: ['leads-again'],
    says: /has role follower — it must be leader/,
  },
  'C-sets-the-role': {
    mistake: 'calls becomeFollower itself, and not server.stepDown()',
    harms: 'nothing',
    edits: [
      ['import {isQuorum}', 'import {becomeFollower} from \'#solution/terms\';\nimport {isQuorum}'],
      [') server.stepDown();', ') becomeFollower(server, server.state.currentTerm);'],
    ],
    caughtBy: ['deaf-leader'],
    says: /without server\.stepDown\(\)/,
  },
});
