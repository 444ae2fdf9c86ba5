/**
 * Lab 3: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 3,
  name: 'replication',
  title: 'Replication',
  points: 15,
  files: [
    {file: 'terms.ts', functions: ['observeTerm', 'becomeFollower']},
    {
      file: 'replication.ts',
      functions: [
        'initializeLeader', 'appendEntriesFor', 'handleAppendEntries',
        'receiveAppendEntriesResults',
      ],
    },
  ],
  testsByStep: {
    2: ['first function'],
    3: ['a follower handles', 'the rules of terms', 'election timer'],
    4: ['from nextIndex on', 'a new leader sets'],
    5: [
      'a leader updates', 'Figure 7', 'rules of terms: a leader st', 'rules of terms: results',
      'nextIndex on: a follower',
    ],
    6: [''],
  },
  sources: [],
  needs: {labs: [1, 2], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['becomeFollower', 'observeTerm'],
    3: ['handleAppendEntries'],
    4: ['initializeLeader', 'appendEntriesFor'],
    5: ['receiveAppendEntriesResults'],
  },
  extendedByStep: {
    6: ['handleAppendEntries', 'receiveAppendEntriesResults'],
  },
};
