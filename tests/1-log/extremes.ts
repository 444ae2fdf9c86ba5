/**
 * A log that is longer than any limit, and than any recursion can go.
 *
 * Read next: harness/scenario/extremes.ts.
 */
import {wants} from '../../harness/scenario/extremes';
import type {Trial} from '../../harness/scenario/extremes';

export const VERY_LONG_LOG: Trial = {
  program: 'longLog', name: ({depth}) => `a log of ${depth} entries`,
  steps: ({depth, wide}) => [{
    call: 'storeEntries', given: {term: 1, count: depth},
    did: `sent ${depth} entries of term 1, each with its index as its command`,
    judge: wants({lastIndex: depth}), losesData: true, functions: ['log.appendEntries'],
  }, {
    call: 'entriesFrom', did: 'asked for all of them',
    judge: wants({'entriesFrom(1).length': depth, 'the last command': depth}), losesData: true,
    functions: ['log.entriesFrom'],
  }, {
    call: 'appendEntries', did: `sent an entry for index ${wide + 1}, far beyond the end`,
    given: {prevLogIndex: wide, prevLogTerm: 1, entries: [{term: 2, command: 'late'}]},
    judge: wants({lastIndex: depth, lastTerm: 1}), losesData: true,
    functions: ['log.appendEntries'],
  }, {
    call: 'appendEntries', did: 'sent an entry of term 2 for index 2',
    given: {prevLogIndex: 1, prevLogTerm: 1, entries: [{term: 2, command: 'new'}]},
    judge: wants({lastIndex: 2, lastTerm: 2}), losesData: true, functions: ['log.appendEntries'],
  }],
};
