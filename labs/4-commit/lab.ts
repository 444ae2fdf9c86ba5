/**
 * Lab 4: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 4,
  name: 'commit',
  title: 'Commit',
  points: 10,
  files: [
    {file: 'commit.ts', functions: ['advanceCommitIndex', 'learnCommitIndex', 'takeCommitted']},
  ],
  testsByStep: {
    2: ['what a leader counts', 'first function'],
    3: ['which terms a leader counts'],
    4: ['what a follower learns'],
    5: [''],
  },
  sources: [],
  needs: {labs: [1, 2, 3], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['takeCommitted', 'advanceCommitIndex'],
    4: ['learnCommitIndex'],
  },
  extendedByStep: {
    3: ['advanceCommitIndex'],
  },
};
