/**
 * The rules that labs 7a and 7b add: restarts and snapshots.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
import type {RuleRow, RuleRows} from '../row';
import {MATCHING, OLD, STALLED} from './shared';

const INSTALLING = ['compaction.handleInstallSnapshot'];
const REFUSE = 'For a request of an earlier term, does handleInstallSnapshot return at once, ' +
  'with currentTerm and lastIncludedIndex 0?';
const ANSWER = 'Does every path through handleInstallSnapshot return results, with currentTerm ' +
  'and the lastIncludedIndex of the request?';
const COMMAND_SURVIVES = 'Does restore give back each command exactly as it was saved, and at ' +
  'the same index?';
const LOG_SURVIVES = 'Does answer() save all of changes.log, in every role? Can a crash between ' +
  'two of its records lose older entries? Does restore put each entry at its index?';
const FOLLOW = 'Compare handleInstallSnapshot with your handleAppendEntries. Does it set the ' +
  'term, the role and leaderId, and reset the timer, before it looks at the snapshot?';
const DISCARDING = ['log.discardThrough', 'log.resetTo'];

/** Lab 7a has no rewrites, so the question about them is added only in a run that compacts. */
function askAboutRecords(hint: string, aboutRewrite: string): Pick<RuleRow, 'hint' | 'cases'> {
  return {hint, cases: [{situation: 'compaction', hint: `${hint} ${aboutRewrite}`}]};
}

export const STORAGE_RULES = {
  'agreement-on-all-commands': {
    title: 'The servers do not agree on all commands submitted together',
    harm: 'progress', causes: ['timer', 'entry'], cases: STALLED,
  },
  'all-entries-reach-the-service': {
    title: 'A server does not apply a committed entry in time',
    harm: 'progress', causes: ['timer', 'entry'], cases: STALLED,
  },
  'answers-a-replaced-leader-in-its-term': {
    title: 'A server answers an old leader\'s snapshot with the wrong term',
    harm: 'nothing', functions: INSTALLING, hint: REFUSE,
  },
  'answers-a-snapshot': {
    title: 'A follower does not answer an InstallSnapshot',
    harm: 'progress', functions: INSTALLING, hint: ANSWER,
  },
  'answers-a-snapshot-in-its-term': {
    title: 'A follower answers an InstallSnapshot with the wrong term',
    harm: 'nothing', functions: INSTALLING, hint: ANSWER,
  },
  'applies-in-any-order': {
    title: 'A state machine does not get exactly the committed entries',
    harm: 'data',
    hint: 'Follow these events on paper. What are commitIndex and lastApplied after each of ' +
      'them? Does takeCommitted always return the entry that now follows lastApplied?',
    cases: [{form: /^behind/, harm: 'progress', when: 'the state machine only stays behind'}],
  },
  'applies-the-snapshot': {
    title: 'A follower has the wrong commitIndex or lastApplied after a snapshot',
    harm: 'progress', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot move both commitIndex and lastApplied to ' +
      'lastIncludedIndex, whether it keeps a part of the log or not? Does it do so only if that ' +
      'index is higher than commitIndex?',
  },
  'commands-survive-restarts': {
    title: 'A restart changes a command in a server\'s log',
    harm: 'data', isDamage: true, hint: COMMAND_SURVIVES,
  },
  'committed-commands-stay': {
    title: 'A committed command is later lost or replaced',
    harm: 'data', isDamage: true, hint: LOG_SURVIVES,
  },
  'confirms-a-snapshot-it-has': {
    title: 'A follower confirms a snapshot that it does not have',
    harm: 'data', functions: INSTALLING,
    hint: 'Has the follower installed the snapshot by the time it answers? If it refuses the ' +
      'snapshot, do the results carry lastIncludedIndex 0?',
  },
  'confirms-an-installed-snapshot': {
    title: 'A follower confirms a snapshot that it has not installed as sent',
    harm: 'data', functions: INSTALLING, hint: ANSWER,
    cases: [
      {
        form: /^committed index$/, harm: 'progress',
        when: 'the follower names a later index that it has committed',
      },
    ],
  },
  'confirms-the-snapshot': {
    title: 'A follower answers a snapshot with the wrong lastIncludedIndex',
    harm: 'progress', functions: INSTALLING, hint: ANSWER,
  },
  'consistency-check-behind-a-snapshot': {
    title: 'The log gets the consistency check wrong once it has a snapshot',
    harm: 'progress', functions: ['log.appendEntries'],
    hint: 'prevLogIndex can be inside the snapshot, at its end, or after it. In which of these ' +
      'cases must appendEntries compare the term, and with what?',
    cases: [{form: / true$/, harm: 'data', when: 'the log accepts entries that it must refuse'}],
  },
  'enters-the-term-of-a-snapshot': {
    title: 'A server is in the wrong term after a leader\'s snapshot',
    harm: 'data', functions: INSTALLING, hint: FOLLOW,
  },
  'few-effects': {
    title: 'The servers write, sync or send too often',
    harm: 'nothing',
    hint: 'How many times does answer() call append and sync for one input? One sync is enough.',
  },
  'few-snapshots': {
    title: 'The leader sends a follower too many snapshots',
    harm: 'nothing',
    functions: ['compaction.receiveInstallSnapshotResults'],
    hint: 'Does your timing.ts treat a follower as busy while a snapshot is on its way to it? Do ' +
      'the results then move nextIndex?',
  },
  'follows-no-replaced-leader': {
    title: 'A server changes its role or leaderId for an old leader\'s snapshot',
    harm: 'data', functions: INSTALLING, hint: REFUSE,
  },
  'follows-who-sends-a-snapshot': {
    title: 'A server does not become a follower when the leader sends a snapshot',
    harm: 'progress', functions: INSTALLING, hint: FOLLOW,
  },
  'has-the-last-included-entry': {
    title: 'A follower\'s log does not match the snapshot that it received',
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo. Does it skip only snapshots up to ' +
      'commitIndex?',
  },
  'indexes-survive-crashes-of-all': {
    title: 'The cluster reuses a committed index after all servers crash',
    harm: 'data',
    hint: 'After restore, does the log continue at the index after the snapshot, with all ' +
      'entries that followed it?',
  },
  'keeps-commands-over-a-restart': {
    title: 'A server restarts with a different command in an acknowledged entry',
    harm: 'data', isDamage: true, hint: COMMAND_SURVIVES,
  },
  'keeps-entries-over-a-restart': {
    title: 'A server restarts without an entry that others rely on',
    harm: 'data', isDamage: true, causes: ['restart'], hint: LOG_SURVIVES,
  },
  'keeps-state-in-any-order': {
    title: 'A server loses its term, vote or log after a few events',
    harm: 'data', isDamage: true,
    hint: 'Follow these events on paper. What is in the log and on the disk after each of them, ' +
      'and what does restore make of those records?',
  },
  'keeps-what-follows-the-snapshot': {
    title: 'A follower holds the wrong entries after a snapshot',
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo.',
  },
  'knows-who-sent-the-snapshot': {
    title: 'A follower has the wrong leaderId after a snapshot',
    harm: 'nothing', functions: INSTALLING, hint: FOLLOW,
  },
  'last-applied-is-true': {
    title: 'A follower\'s lastApplied is ahead of its state machine',
    harm: 'data',
    hint: 'The kit gives the state machine whatever is in state.snapshot. Does ' +
      'handleInstallSnapshot set it on every path that moves lastApplied?',
  },
  'little-work-for-the-disk': {
    title: 'A server writes to its disk or syncs it more than it needs to',
    harm: 'nothing', functions: [userOf('persistence', 'sync')],
  },
  'log-begins-behind-the-snapshot': {
    title: 'A server\'s log still holds entries that its snapshot covers',
    harm: 'progress',
    hint: 'Which index does takeSnapshot pass to discardThrough?',
  },
  'log-forgets-what-it-discards': {
    title: 'The log keeps discarded entries in memory',
    harm: 'progress', functions: DISCARDING,
  },
  'log-goes-on-behind-a-snapshot': {
    title: 'The log returns wrong values when snapshots are involved',
    harm: 'data', functions: DISCARDING,
    cases: [
      {
        form: /^termAt\(0\)$/, harm: 'nothing', when: 'only the answer to termAt(0) is wrong',
        hint: 'Does termAt still return 0 for index 0 once the log has a snapshot?',
      },
      {
        form: /^termAt\(lastIncludedIndex\) undefined$/, harm: 'progress',
        when: 'termAt only has no answer for the snapshot\'s last entry',
        hint: 'What does termAt return for lastIncludedIndex? That entry has left your array.',
      },
      {
        form: /^lastIncluded/,
        hint: 'Do discardThrough and resetTo remember both the index and the term of the last ' +
          'entry that is gone?',
      },
      {
        form: /^(?:lastIndex|lastTerm|termAt|entryAt)/,
        hint: 'Which entries does your array hold now? Does each function take lastIncludedIndex ' +
          'into account when it converts between an index and a position?',
      },
    ],
  },
  'log-refuses-what-it-cannot-discard': {
    title: 'The log accepts an invalid call to discard entries',
    harm: 'progress', functions: DISCARDING,
    hint: 'Does your function check its index against lastIndex before it changes anything?',
  },
  'names-the-last-included-entry': {
    title: 'The leader sends a snapshot with the wrong last index or term',
    harm: 'data',
    functions: ['compaction.installSnapshotFor', 'compaction.takeSnapshot'],
    hint: 'Do lastIncludedIndex and lastIncludedTerm describe the last entry in the snapshot, ' +
      'both in takeSnapshot and in installSnapshotFor?',
  },
  'refuses-snapshots-of-a-replaced-leader': {
    title: 'A server confirms a snapshot from the leader of an earlier term',
    harm: 'data', functions: INSTALLING, hint: REFUSE,
  },
  'remembers-its-term': {
    title: 'A server restarts in an earlier term',
    harm: 'data', isDamage: true, causes: ['restart'],
    ...askAboutRecords('Does answer() save every new term, even without a vote? Does restore use ' +
      'the newest record that has a term?', 'Is the term in a rewrite too?'),
  },
  'remembers-its-vote': {
    title: 'A server loses or changes its vote in a restart',
    harm: 'data', isDamage: true, causes: ['restart'],
    ...askAboutRecords('Are the term and the vote in one record, so that a crash cannot separate ' +
      'them? Does restore use the newest such record?', 'Does a rewrite keep that record?'),
  },
  'remembers-what-it-synced': {
    title: 'A server restarts without state that it had synced',
    harm: 'data', isDamage: true, causes: ['restart'],
    ...askAboutRecords('Did answer() append that value before the sync? Does restore read all ' +
      'records, from the oldest to the newest?', 'Does a rewrite keep the value?'),
  },
  'replaced-leader-resets-no-timer': {
    title: 'A server resets its election timer for an old leader\'s snapshot',
    harm: 'progress', functions: INSTALLING, hint: REFUSE,
  },
  'restarts-as-a-follower': {
    title: 'A server restarts with the wrong role or commitIndex',
    harm: 'progress', functions: ['persistence.restore'],
    hint: 'Which fields does restore set? The role and commitIndex are not persistent.',
  },
  'restarts-behind-its-snapshot': {
    title: 'A restarted server does not resume correctly from its snapshot',
    harm: 'data',
    functions: ['persistence.restore', 'persistence.answer'],
  },
  'restored-by-a-snapshot': {
    title: 'A follower that needs a snapshot does not catch up from one',
    harm: 'progress',
    functions: ['compaction.installSnapshotFor', 'compaction.takeSnapshot'],
    hint: 'Did takeSnapshot accept the snapshot on the leader? If so, does installSnapshotFor ' +
      'return it for this follower?',
  },
  'results-count-for-their-leader': {
    title: 'A server that is not the leader updates matchIndex',
    harm: 'nothing', cases: MATCHING,
  },
  'service-never-goes-back': {
    title: 'A follower gives its state machine a snapshot that it is already past',
    harm: 'data', hint: OLD,
  },
  'snapshot-is-the-state': {
    title: 'A snapshot does not hold the state at its lastIncludedIndex',
    harm: 'data',
    functions: ['compaction.handleInstallSnapshot', 'compaction.takeSnapshot'],
    hint: 'Is the data passed on unchanged? Do the data and lastIncludedIndex always change ' +
      'together, when a snapshot is taken, sent and installed?',
    cases: [
      {form: /^sent$/, functions: ['compaction.installSnapshotFor', 'compaction.takeSnapshot']},
      {
        situation: 'restart',
        functions: [
          'persistence.restore', userOf('persistence', 'rewrite'), 'compaction.takeSnapshot',
        ],
      },
    ],
  },
  'snapshot-keeps-what-follows': {
    title: 'A follower discards the entries after a snapshot that matches its log',
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo. And does it skip a snapshot that ends ' +
      'at or before commitIndex?',
  },
  'snapshot-knows-its-last-term': {
    title: 'A server records the wrong lastIncludedTerm for its snapshot',
    harm: 'data',
    hint: 'Where do takeSnapshot and discardThrough get lastIncludedTerm from? It must be the ' +
      'term of the entry at that index, read before that entry is gone.',
    cases: [
      {
        situation: 'restart',
        hint: 'Does restore pass both the index and the term of the snapshot to resetTo?',
      },
      {
        situation: 'install',
        hint: 'Do you give the log request.lastIncludedTerm, and not request.term? Does ' +
          'handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
          'matches, use discardThrough. Otherwise use resetTo.',
      },
    ],
  },
  'snapshot-never-changes': {
    title: 'A snapshot\'s data changes after the server has restored it',
    harm: 'data',
  },
  'snapshot-never-goes-back': {
    title: 'A server rolls its state machine back to an older snapshot',
    harm: 'data', hint: OLD,
  },
  'snapshot-of-applied-entries': {
    title: 'A snapshot covers entries that have not been applied',
    harm: 'data',
    hint: 'Does takeSnapshot compare its index with lastApplied?',
  },
  'snapshot-resets-the-timer': {
    title: 'A follower does not reset its election timer for the leader\'s snapshot',
    harm: 'progress', functions: INSTALLING, hint: FOLLOW,
  },
  'snapshot-up-to-the-right-index': {
    title: 'A server ends up with no snapshot or the wrong one',
    harm: 'progress', functions: ['compaction.takeSnapshot'],
    hint: 'takeSnapshot must accept every index above lastIncludedIndex, up to and including ' +
      'lastApplied. Does it, in every role, and does it store that index in state.snapshot?',
    cases: [
      {
        form: /^gap$/, harm: 'data',
        when: 'some entries are neither in the snapshot nor in the log',
      },
    ],
  },
  'snapshots-throw-nothing': {
    title: 'The log throws on a valid call when snapshots are involved',
    harm: 'progress',
    hint: 'What should that function do with an index that the snapshot already covers? Its ' +
      'comment in log.ts says so.',
  },
  'state-survives-restarts': {
    title: 'A server starts up with the wrong term, vote or log',
    harm: 'data', isDamage: true, causes: ['restart'],
    functions: ['persistence.restore', 'persistence.answer'],
    hint: 'Does restore take the term and the vote from the newest record, even if that vote is ' +
      'null? Does a later record replace the entries from its first index on?',
    cases: [
      {
        form: / more$/, harm: 'progress',
        when: 'the server forgets nothing, and only comes back in a later term or with an old vote',
      },
    ],
  },
  'stores-little': {
    title: 'A server stores too much on disk although it takes snapshots',
    harm: 'progress',
    functions: ['compaction.takeSnapshot', 'persistence.answer'],
    hint: 'Does takeSnapshot call discardThrough? Does answer() then use rewrite, so that the ' +
      'old records leave the disk?',
  },
  'synced-before-counted': {
    title: 'The leader counts its own copy of an entry before it is on disk',
    harm: 'data', functions: [userOf('persistence', 'sync')],
  },
  'synced-before-sent': {
    title: 'A server sends a message before the state it relies on is on disk',
    harm: 'data', functions: [userOf('persistence', 'sync')],
  },
} satisfies RuleRows;
