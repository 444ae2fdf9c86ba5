/**
 * Hints for the rules of lab 7a: what a restarted server must remember.
 *
 * Read next: snapshot-hints.ts.
 */
import type {FailedRun, HintTable} from '../../../scenario/advice';

const LOG_SURVIVES = 'Does answer save all of changes.log, in every role, and can a crash ' +
  'between two of its records lose older entries? Does restore put each entry at its index?';
const COMMAND_SURVIVES = 'Does restore give back each command exactly as it was saved, and at ' +
  'the same index?';

export const PERSISTENCE_HINTS: HintTable = {
  'remembers-its-term': afterRewrite('the term and the vote', 'Does answer save every new term, ' +
    'even without a vote? Does restore use the newest record that has a term?'),
  'remembers-its-vote': afterRewrite('the term and the vote', 'Are the term and the vote in one ' +
    'record, so that a crash cannot separate them? Does restore use the newest such record?'),
  'keeps-entries-over-a-restart': afterRewrite('all entries of the log', LOG_SURVIVES),
  'remembers-what-it-synced': afterRewrite('the term, the vote and the log', 'Did answer append ' +
    'that value before the sync? Does restore read all records, from the oldest to the newest?'),
  'keeps-commands-over-a-restart': COMMAND_SURVIVES,
  'commands-survive-restarts': COMMAND_SURVIVES,
  'committed-commands-stay': LOG_SURVIVES,
  'indexes-survive-crashes-of-all': 'After restore, does the log continue at the index after ' +
    'the snapshot, with all entries that followed it?',
  'no-write-is-lost': 'Does your driver wait for the sync before it sends or answers? Do the ' +
    'tests of lab 7a pass?',
  'no-write-is-lost-at-all': 'Does your driver wait for the sync before it sends or answers, ' +
    'also across batches?',
  'state-survives-restarts': ({parts: {claim}}) => claim.includes('started again with log')
    ? 'Does restore let a later record replace the entries of earlier records, from that ' +
      'record\'s first index on?'
    : 'Does restore take the term and the vote from the newest record, even if that vote is ' +
      'null? Does it leave both alone if the disk is empty?',
  'restarts-as-a-follower': 'Which fields does restore set? The role and commitIndex are not ' +
    'persistent.',
  'few-effects': 'How many times does answer call append and sync for one input? One sync is ' +
    'enough.',
};

/** A rewrite replaces all records, so it is the first suspect if the server has done one. */
function afterRewrite(lost: string, otherwise: string): (run: FailedRun) => string {
  return ({steps}) => {
    const restarted = steps.findLast(step => step.kind === 'input')?.box;
    const rewrite = steps.findLast(step =>
      step.kind === 'effect' && step.box === restarted && step.effect.kind === 'rewrite');
    if (rewrite === undefined) return otherwise;
    return `${restarted} called rewrite at t=${rewrite.atMs}ms, which replaces all records. Do ` +
      `you pass it ${lost} too, and does restore read them from there?`;
  };
}
