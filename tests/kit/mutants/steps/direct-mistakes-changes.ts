/**
 * Mistakes that a direct test of lab 13b must catch, with the words of its failure.
 *
 * Read next: direct-mistakes.ts, which explains the fields.
 */
import type {DirectMistake} from './direct-mistakes';

const TRANSFER = {lab: 13, file: 'members/transfer.ts'};
const CONFIGURATION = {lab: 13, file: 'members/configuration.ts'};
const CHECK_QUORUM = {lab: 13, file: 'members/check-quorum.ts'};

const NOTES = 'this.answered.add(from);';
const IS_HEARD = 'isQuorum(server, [server.self, ...answered])';
const KEEPS_VOTERS = [
  '    this.timer = setInterval(',
  '    this.voters = this.server.configuration.voters;\n    this.timer = setInterval(',
] as const;

export const CHANGE_MISTAKES: readonly DirectMistake[] = [
  {
    ...TRANSFER, test: 'direct-transfer-ends', mistake: 'lets an old timer end the next transfer',
    harms: 'nothing',
    edits: [['    clearTimeout(this.timer);\n', '']],
    says: 'isTransferring() is false', why: 'The timer of the first transfer',
  },
  {
    ...TRANSFER, test: 'direct-transfer-gives-up', mistake: 'gives a transfer a fixed 500 ms',
    harms: 'progress',
    edits: [['settings.electionTimeoutMs);', '500);']],
    says: 'isTransferring() is true', why: 'The target may be dead',
  },
  {
    ...TRANSFER, test: 'direct-transfer-waits', mistake: 'trusts nextIndex before a transfer',
    harms: 'progress',
    edits: [['matchIndex[target] === log', 'this.server.state.nextIndex[target]! > log']],
    says: 'got TimeoutNow', why: 'Only matchIndex says',
  },
  {
    ...CONFIGURATION, test: 'direct-latest-configuration',
    mistake: 'returns lastIndex as the index of a configuration', harms: 'progress',
    edits: [['return {...members, index};', 'return {...members, index: lastIndex};']],
    says: 'result.index is 5', why: 'is the entry that names the members',
  },
  {
    ...CONFIGURATION, test: 'direct-change-invalid', mistake: 'promotes a non-member',
    harms: 'progress',
    edits: [['if (!learners.includes(id))', 'if (voters.includes(id))']],
    says: 'it must be \'invalid\'', why: 'only a learner can be promoted',
  },
  {
    ...CONFIGURATION, test: 'direct-change-need-not-wait',
    mistake: 'does not remove a server that is behind', harms: 'progress',
    edits: [[
      '    if (!isMember) return \'invalid\';',
      '    if (!isMember) return \'invalid\';\n' +
      '    if ((matchIndex[id] ?? commitIndex) < commitIndex) return \'behind\';',
    ]],
    says: 'the result is \'behind\'', why: 'Only a promotion needs its server to keep up',
  },
  {
    ...CONFIGURATION, test: 'direct-change-after-snapshot',
    mistake: 'looks for its own commit only after the snapshot', harms: 'progress',
    edits: [[
      'if (log.termAt(commitIndex)',
      'if (commitIndex === log.lastIncludedIndex || log.termAt(commitIndex)',
    ]],
    says: 'the result is \'busy\'', why: 'log.termAt must give its last term',
  },
  {
    ...CONFIGURATION, test: 'direct-newcomer-may-lead',
    mistake: 'looks for the earlier voters only in the entry before a removal', harms: 'progress',
    edits: [[
      'configurationAt(server, index - 1)',
      '(server.membersAt(index - 1) ?? server.firstConfiguration)',
    ]],
    says: 'the result is false', why: 'S4 votes in the configuration before its removal',
  },
  {
    ...CONFIGURATION, test: 'direct-may-lead-after-snapshot',
    mistake: 'does not look for the earlier voters in the snapshot', harms: 'progress',
    edits: [[
      'wasVoter && ', 'wasVoter && index - 1 !== server.state.snapshot?.lastIncludedIndex && ',
    ]],
    says: 'the result is false', why: 'S4 votes in the snapshot',
  },
  {
    ...CHECK_QUORUM, test: 'direct-new-voters-answer',
    mistake: 'hears only the first voters of its term', harms: 'progress',
    edits: [KEEPS_VOTERS, [NOTES, `if (this.voters.includes(from)) ${NOTES}`]],
    says: 'server.stepDown is 1 — it must be 0', why: 'a list from leadershipBegan',
  },
  {
    ...CHECK_QUORUM, test: 'direct-old-voters-answer',
    mistake: 'counts the first voters of its term', harms: 'progress',
    edits: [KEEPS_VOTERS, ['isQuorum(server,', 'isQuorum({configuration: {voters: this.voters}},']],
    says: 'server.stepDown is 0 — it must be 1', why: 'Now there are five',
  },
  {
    ...CHECK_QUORUM, test: 'direct-promoted-pauses',
    mistake: 'drops the answers of learners', harms: 'progress',
    edits: [[NOTES, `if (this.server.configuration.voters.includes(from)) ${NOTES}`]],
    says: 'server.stepDown is 1 — it must be 0', why: 'A learner may be a voter by the next check',
  },
  {
    ...CHECK_QUORUM, test: 'direct-leaves-unheard',
    mistake: 'counts itself while it leaves', harms: 'progress',
    edits: [[
      IS_HEARD,
      '(2 * (1 + server.configuration.voters.filter(id => answered.has(id)).length) >\n' +
      '      server.configuration.voters.length)',
    ]],
    says: 'server.stepDown is 0 — it must be 1', why: 'S1 is no voter any more',
  },
  {
    ...CHECK_QUORUM, test: 'direct-leaves-heard',
    mistake: 'fails its check as soon as it is no voter', harms: 'progress',
    edits: [[IS_HEARD, `(server.configuration.voters.includes(server.self) && ${IS_HEARD})`]],
    says: 'server.stepDown is 1 — it must be 0', why: 'a quorum without S1',
  },
];
