/**
 * Lab 1: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 1,
  name: 'log',
  title: 'The log',
  points: 8,
  files: [
    {file: 'log.ts', functions: ['RaftLog']},
    {file: 'tests/log.test.ts', functions: ['describe']},
  ],
  testsByStep: {
    2: ['a log that grows', 'first function', 'two logs share'],
    3: ['consistency check'],
    4: ['conflicts', 'late and repeated', 'Figure 7', 'several entries at once'],
    5: ['bad', 'objects', 'append refuses', 'long logs', 'random histories'],
    6: ['your own', ''],
  },
  sources: [],
  needs: {labs: [], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['lastIndex', 'append', 'lastTerm', 'termAt', 'entryAt', 'entriesFrom'],
    3: ['appendEntries'],
    6: ['tests/log.test.ts'],
  },
  extendedByStep: {
    4: ['appendEntries'],
    5: ['append', 'termAt', 'entryAt', 'entriesFrom', 'appendEntries'],
  },
  usableAfterStep: 4,
};
