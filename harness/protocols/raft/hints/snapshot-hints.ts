/**
 * Hints for the rules of lab 7b: a log that starts after a snapshot, and InstallSnapshot.
 *
 * Read next: service-hints.ts.
 */
import {lastInput} from '../../../scenario/advice';
import type {Advice, FailedRun, HintTable} from '../../../scenario/advice';
import {bySituation} from './raft-run';

const ANSWER = 'Does every path through handleInstallSnapshot return results, with currentTerm ' +
  'and the lastIncludedIndex of the request?';
const FOLLOW = 'Compare handleInstallSnapshot with your handleAppendEntries. Does it set the ' +
  'term, the role and leaderId, and reset the timer, before it looks at the snapshot?';
const REFUSE = 'For a request of an earlier term, does handleInstallSnapshot return at once, ' +
  'with currentTerm and lastIncludedIndex 0?';
const KEEP = 'Does handleInstallSnapshot compare the term of the entry at lastIncludedIndex? If ' +
  'it matches, use discardThrough. Otherwise use resetTo.';
const OLD = 'What does handleInstallSnapshot do with a snapshot that ends at or before ' +
  'commitIndex?';
const DISCARD = 'Does takeSnapshot call discardThrough? Does answer then use rewrite, so that ' +
  'the old records leave the disk?';

export const SNAPSHOT_HINTS: HintTable = {
  'log-goes-on-behind-a-snapshot': logHint,
  'consistency-check-behind-a-snapshot': 'prevLogIndex can be inside the snapshot, at its end, ' +
    'or after it. In which of these cases must appendEntries compare the term, and with what?',
  'log-refuses-what-it-cannot-discard': 'Does your function check its index against lastIndex ' +
    'before it changes anything?',
  'snapshots-throw-nothing': 'What should that function do with an index that the snapshot ' +
    'already covers? Its comment in log.ts says so.',

  'snapshot-up-to-the-right-index': 'takeSnapshot must accept every index above ' +
    'lastIncludedIndex, up to and including lastApplied. Does it, in every role, and does it ' +
    'store that index in state.snapshot?',
  'snapshot-of-applied-entries': 'Does takeSnapshot compare its index with lastApplied?',
  'log-begins-behind-the-snapshot': 'Which index does takeSnapshot pass to discardThrough?',
  'stores-little': DISCARD,
  'snapshot-is-the-state': wrongStateAdvice,
  'snapshot-knows-its-last-term': bySituation({
    restart: 'Does restore pass both the index and the term of the snapshot to resetTo?',
    install: `Does the log get the lastIncludedTerm of the request, and not its term? ${KEEP}`,
    otherwise: 'Where do takeSnapshot and discardThrough get lastIncludedTerm from? It must be ' +
      'the term of the entry at that index, read before that entry is gone.',
  }),
  'names-the-last-included-entry': 'Do lastIncludedIndex and lastIncludedTerm describe the last ' +
    'entry in the snapshot, both in takeSnapshot and in installSnapshotFor?',
  'restored-by-a-snapshot': 'Did takeSnapshot accept the snapshot on the leader? If so, does ' +
    'installSnapshotFor return it for this follower?',
  'few-snapshots': 'Does your timing.ts treat a follower as busy while a snapshot is on its way ' +
    'to it? Do the results then move nextIndex?',

  'answers-a-snapshot': ANSWER,
  'answers-a-snapshot-in-its-term': ANSWER,
  'confirms-the-snapshot': ANSWER,
  'confirms-an-installed-snapshot': ANSWER,
  'confirms-a-snapshot-it-has': 'Has the follower installed the snapshot by the time it answers? ' +
    'If it refuses the snapshot, do the results carry lastIncludedIndex 0?',
  'follows-who-sends-a-snapshot': FOLLOW,
  'enters-the-term-of-a-snapshot': FOLLOW,
  'knows-who-sent-the-snapshot': FOLLOW,
  'snapshot-resets-the-timer': FOLLOW,
  'replaced-leader-resets-no-timer': REFUSE,
  'follows-no-replaced-leader': REFUSE,
  'answers-a-replaced-leader-in-its-term': REFUSE,
  'refuses-snapshots-of-a-replaced-leader': REFUSE,
  'has-the-last-included-entry': `${KEEP} Does it skip only snapshots up to commitIndex?`,
  'keeps-what-follows-the-snapshot': KEEP,
  'snapshot-keeps-what-follows': `${KEEP} ${OLD}`,
  'snapshot-never-goes-back': OLD,
  'service-never-goes-back': OLD,
  'applies-the-snapshot': 'Does handleInstallSnapshot move both commitIndex and lastApplied to ' +
    'lastIncludedIndex, whether it keeps a part of the log or not? Does it do so only if that ' +
    'index is higher than commitIndex?',
  'last-applied-is-true': 'The kit gives the state machine whatever is in state.snapshot. Does ' +
    'handleInstallSnapshot set it on every path that moves lastApplied?',
};

function wrongStateAdvice(run: FailedRun): Advice {
  const hint = 'Is the data passed on unchanged? Do the data and lastIncludedIndex always change ' +
    'together, when a snapshot is taken, sent and installed?';
  const [take, install] = ['compaction.takeSnapshot', 'compaction.handleInstallSnapshot'];
  if (run.parts.form === 'sent') {
    return {hint, functions: ['compaction.installSnapshotFor', take, install]};
  }
  const input = lastInput(run);
  if (input?.kind !== 'boot') return {hint, functions: [install]};
  const given = run.steps.flatMap(step =>
    step.kind === 'effect' && step.effect.kind === 'restore' ? [step.effect.snapshot] : []).at(-1);
  return input.disk.some(record => record.includes(`"data":${given}`)) ? {
    hint: `The disk held that data already. ${hint}`,
    functions: [take, 'persistence.@rewrite', 'persistence.restore'],
  } : {hint, functions: ['persistence.restore', 'persistence.@rewrite']};
}

function logHint({parts: {claim, code = []}}: FailedRun): string {
  if (code.some(line => line.includes('appendEntries('))) {
    return 'If a request starts inside the snapshot, how many of its entries does appendEntries ' +
      'skip? At which position of your array does the next one belong?';
  }
  if (code.some(line => line.includes('resetTo('))) {
    return 'Does resetTo drop all entries, and remember both the index and the term? Do termAt ' +
      'and lastTerm use that term?';
  }
  return /term/i.test(claim.split(' — ')[0] ?? '')
    ? 'Does discardThrough remember the term of the entry at its index, and read it before it ' +
      'changes anything? Do termAt and lastTerm use it, and subtract lastIncludedIndex for all ' +
      'later entries?'
    : 'Does discardThrough remove exactly the entries up to its index, and never move back? Do ' +
      'it and all other functions subtract lastIncludedIndex to find a position?';
}
