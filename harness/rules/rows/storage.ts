/**
 * The rules that labs 7a and 7b add: restarts and snapshots.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../world/lab-failure';
import type {RuleRows} from '../row';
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

export const STORAGE_RULES = {
  'agreement-on-all-commands': {harm: 'progress', causes: ['timer', 'entry'], cases: STALLED},
  'all-entries-reach-the-service': {harm: 'progress', causes: ['timer', 'entry'], cases: STALLED},
  'answers-a-replaced-leader-in-its-term': {harm: 'nothing', functions: INSTALLING, hint: REFUSE},
  'answers-a-snapshot': {harm: 'progress', functions: INSTALLING, hint: ANSWER},
  'answers-a-snapshot-in-its-term': {harm: 'nothing', functions: INSTALLING, hint: ANSWER},
  'applies-the-snapshot': {
    harm: 'progress', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot move both commitIndex and lastApplied to ' +
      'lastIncludedIndex, whether it keeps a part of the log or not? Does it do so only if that ' +
      'index is higher than commitIndex?',
  },
  'commands-survive-restarts': {harm: 'data', isDamage: true, hint: COMMAND_SURVIVES},
  'committed-commands-stay': {harm: 'data', isDamage: true, hint: LOG_SURVIVES},
  'confirms-a-snapshot-it-has': {
    harm: 'data', functions: INSTALLING,
    hint: 'Has the follower installed the snapshot by the time it answers? If it refuses the ' +
      'snapshot, do the results carry lastIncludedIndex 0?',
  },
  'confirms-an-installed-snapshot': {harm: 'data', functions: INSTALLING, hint: ANSWER},
  'confirms-the-snapshot': {harm: 'progress', functions: INSTALLING, hint: ANSWER},
  'consistency-check-behind-a-snapshot': {
    harm: 'progress', functions: ['log.appendEntries'],
    hint: 'prevLogIndex can be inside the snapshot, at its end, or after it. In which of these ' +
      'cases must appendEntries compare the term, and with what?',
    cases: [{form: / true$/, harm: 'data', when: 'the log accepts entries that it must refuse'}],
  },
  'enters-the-term-of-a-snapshot': {harm: 'data', functions: INSTALLING, hint: FOLLOW},
  'few-effects': {
    harm: 'nothing',
    hint: 'How many times does answer() call append and sync for one input? One sync is enough.',
  },
  'few-snapshots': {
    harm: 'nothing',
    functions: ['compaction.receiveInstallSnapshotResults'],
    hint: 'Does your timing.ts treat a follower as busy while a snapshot is on its way to it? Do ' +
      'the results then move nextIndex?',
  },
  'follows-no-replaced-leader': {harm: 'data', functions: INSTALLING, hint: REFUSE},
  'follows-who-sends-a-snapshot': {harm: 'progress', functions: INSTALLING, hint: FOLLOW},
  'has-the-last-included-entry': {
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo. Does it skip only snapshots up to ' +
      'commitIndex?',
  },
  'indexes-survive-crashes-of-all': {
    harm: 'data',
    hint: 'After restore, does the log continue at the index after the snapshot, with all ' +
      'entries that followed it?',
  },
  'keeps-commands-over-a-restart': {harm: 'data', isDamage: true, hint: COMMAND_SURVIVES},
  'keeps-entries-over-a-restart': {
    harm: 'data', isDamage: true, causes: ['restart'], hint: LOG_SURVIVES,
  },
  'keeps-what-follows-the-snapshot': {
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo.',
  },
  'knows-who-sent-the-snapshot': {harm: 'nothing', functions: INSTALLING, hint: FOLLOW},
  'last-applied-is-true': {
    harm: 'data',
    hint: 'The kit gives the state machine whatever is in state.snapshot. Does ' +
      'handleInstallSnapshot set it on every path that moves lastApplied?',
  },
  'little-work-for-the-disk': {harm: 'nothing', functions: [userOf('persistence', 'sync')]},
  'log-begins-behind-the-snapshot': {
    harm: 'progress',
    hint: 'Which index does takeSnapshot pass to discardThrough?',
  },
  'log-forgets-what-it-discards': {harm: 'progress', functions: DISCARDING},
  'log-goes-on-behind-a-snapshot': {
    harm: 'data', functions: DISCARDING,
    cases: [
      {
        form: /^termAt\(0\)$/, harm: 'nothing', when: 'only the answer to termAt(0) is wrong',
        hint: 'Does termAt still return 0 for index 0 once the log has a snapshot?',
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
    harm: 'progress', functions: DISCARDING,
    hint: 'Does your function check its index against lastIndex before it changes anything?',
  },
  'names-the-last-included-entry': {
    harm: 'data',
    functions: ['compaction.installSnapshotFor', 'compaction.takeSnapshot'],
    hint: 'Do lastIncludedIndex and lastIncludedTerm describe the last entry in the snapshot, ' +
      'both in takeSnapshot and in installSnapshotFor?',
  },
  'refuses-snapshots-of-a-replaced-leader': {harm: 'data', functions: INSTALLING, hint: REFUSE},
  'remembers-its-term': {
    harm: 'data', isDamage: true, causes: ['restart'],
    hint: 'Does answer() save every new term, even without a vote, and in a rewrite too? Does ' +
      'restore use the newest record that has a term?',
  },
  'remembers-its-vote': {
    harm: 'data', isDamage: true, causes: ['restart'],
    hint: 'Are the term and the vote in one record, so that a crash cannot separate them? Does a ' +
      'rewrite keep that record? Does restore use the newest such record?',
  },
  'remembers-what-it-synced': {
    harm: 'data', isDamage: true, causes: ['restart'],
    hint: 'Did answer() append that value before the sync, and does a rewrite keep it? Does ' +
      'restore read all records, from the oldest to the newest?',
  },
  'replaced-leader-resets-no-timer': {harm: 'progress', functions: INSTALLING, hint: REFUSE},
  'restarts-as-a-follower': {
    harm: 'progress', functions: ['persistence.restore'],
    hint: 'Which fields does restore set? The role and commitIndex are not persistent.',
  },
  'restarts-behind-its-snapshot': {
    harm: 'data',
    functions: ['persistence.restore', 'persistence.answer'],
  },
  'restored-by-a-snapshot': {
    harm: 'progress',
    functions: ['compaction.installSnapshotFor', 'compaction.takeSnapshot'],
    hint: 'Did takeSnapshot accept the snapshot on the leader? If so, does installSnapshotFor ' +
      'return it for this follower?',
  },
  'results-count-for-their-leader': {harm: 'nothing', cases: MATCHING},
  'service-never-goes-back': {harm: 'data', hint: OLD},
  'snapshot-is-the-state': {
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
    harm: 'data', functions: INSTALLING,
    hint: 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If it ' +
      'matches, use discardThrough. Otherwise use resetTo. And does it skip a snapshot that ends ' +
      'at or before commitIndex?',
  },
  'snapshot-knows-its-last-term': {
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
  'snapshot-never-changes': {harm: 'data'},
  'snapshot-never-goes-back': {harm: 'data', hint: OLD},
  'snapshot-of-applied-entries': {
    harm: 'data',
    hint: 'Does takeSnapshot compare its index with lastApplied?',
  },
  'snapshot-resets-the-timer': {harm: 'progress', functions: INSTALLING, hint: FOLLOW},
  'snapshot-up-to-the-right-index': {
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
    harm: 'progress',
    hint: 'What should that function do with an index that the snapshot already covers? Its ' +
      'comment in log.ts says so.',
  },
  'state-survives-restarts': {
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
    harm: 'progress',
    functions: ['compaction.takeSnapshot', 'persistence.answer'],
    hint: 'Does takeSnapshot call discardThrough? Does answer() then use rewrite, so that the ' +
      'old records leave the disk?',
  },
  'synced-before-counted': {harm: 'data', functions: [userOf('persistence', 'sync')]},
  'synced-before-sent': {harm: 'data', functions: [userOf('persistence', 'sync')]},
} satisfies RuleRows;
