/** Mistakes that show only with awkward values, very large numbers or rare combinations. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  'hint-by-recursion': {
    mistake: 'Finds conflictIndex with a function that calls itself for each entry of the term.',
    harms: 'progress',
    edits: [[`
  let conflictIndex = prevLogIndex;
  while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;`, `
  const findFirst = (index: number): number =>
    state.log.termAt(index - 1) === conflictTerm ? findFirst(index - 1) : index;
  const conflictIndex = findFirst(prevLogIndex);`]],
    caughtBy: ['extremes'],
    says: /^A server with 30000 entries threw RangeError: Maximum call stack/,
  },
  'backs-up-by-recursion': {
    mistake: 'Looks for conflictTerm with a function that calls itself for each entry.',
    harms: 'progress',
    edits: [[`
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;`, `
  const findLast = (index: number): number => index >= conflictIndex &&
    state.log.termAt(index) !== conflictTerm ? findLast(index - 1) : index;
  last = findLast(last);`]],
    caughtBy: ['extremes'],
    says: /^A server with 30000 entries threw RangeError: Maximum call stack/,
  },
  'committed-request-has-no-effects': {
    mistake: 'Confirms entries that are all committed before it follows their sender.',
    harms: 'progress',
    edits: [['  // A candidate of the same term has lost (§5.2).', `
  if (entries.length > 0 && prevLogIndex + entries.length <= state.commitIndex) {
    return {term, success: true, matchIndex: prevLogIndex + entries.length};
  }`]],
    caughtBy: ['heard-2', 'heard-4'],
    says: /^A server (?:has role \w+, but it must be follower|did not reset its election timer)/,
  },
});
