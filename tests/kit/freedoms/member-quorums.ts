/**
 * Freedoms of lab 13a: how a commit is found, whom a trial asks, and when a leader looks back.
 *
 * Read next: member-changes.ts.
 */
import type {Freedom} from './freedom';

const QUORUM = 'members/quorum.ts';
const PRE_VOTE = 'members/pre-vote.ts';
const CHECK_QUORUM = 'members/check-quorum.ts';

export const freedoms: readonly Freedom[] = [
  {
    id: 'tries-every-index', change: 'a leader tries each index above commitIndex for a quorum',
    edits: {[QUORUM]: [[
      '[state.log.lastIndex, ...others.map(id => state.matchIndex[id] ?? 0)]',
      'Array.from({length: state.log.lastIndex - state.commitIndex},\n' +
        '    (_, n) => state.log.lastIndex - n)',
    ]]},
  },
  {
    id: 'asks-all-machines', change: 'a trial also asks the machines that do not vote',
    edits: {[PRE_VOTE]: [['voter of configuration.voters', 'voter of this.server.servers']]},
  },
  {
    id: 'trial-resets-timer', change: 'a new trial resets the election timer once more',
    edits: {[PRE_VOTE]: [[
      '    this.supporters = new Set([self]);\n',
      '    this.supporters = new Set([self]);\n    this.server.resetElectionTimer();\n',
    ]]},
  },
  {
    id: 'start-counts-as-heard', change: 'a server refuses trials for a timeout after it starts',
    edits: {[PRE_VOTE]: [['leaderHeardAtMs = -Infinity', 'leaderHeardAtMs = Date.now()']]},
  },
  {
    id: 'leader-of-this-term', change: 'a later term makes a server forget its last leader',
    edits: {[PRE_VOTE]: [[
      '|| hearsLeader;', '|| (hearsLeader && this.server.state.leaderId !== null);',
    ]]},
  },
  {
    id: 'looks-back-by-the-clock',
    change: 'a leader keeps the time of each answer, and looks at them once in every timeout',
    edits: {[CHECK_QUORUM]: [
      ['new Set<ServerId>()', 'new Map<ServerId, number>()'],
      ['this.answered.add(from)', 'this.answered.set(from, Date.now())'],
      [`    if (!isQuorum(server, [server.self, ...answered])) server.stepDown();
    answered.clear();
`, `    const sinceMs = Date.now() - server.settings.electionTimeoutMs;
    const recent = server.others.filter(id => (answered.get(id) ?? -Infinity) > sinceMs);
    if (!isQuorum(server, [server.self, ...recent])) server.stepDown();
`],
    ]},
  },
  {
    id: 'first-look-is-free',
    change: 'a new leader begins as if everybody had just answered',
    edits: {[CHECK_QUORUM]: [[
      '    this.timer = setInterval(',
      '    for (const id of this.server.others) this.followerAnswered(id);\n' +
        '    this.timer = setInterval(',
    ]]},
  },
];
