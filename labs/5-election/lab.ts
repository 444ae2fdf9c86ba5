/**
 * Lab 5: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 5,
  name: 'election',
  title: 'Election',
  points: 20,
  files: [
    {
      file: 'election.ts',
      functions: [
        'becomeCandidate', 'requestVoteFor', 'handleRequestVote', 'receiveRequestVoteResults',
        'becomeLeader',
      ],
    },
  ],
  testsByStep: {
    2: ['stands in a new term', 'first function'],
    3: ['a vote goes only', 'a server votes once', 'Figure 7'],
    4: ['once a majority', 'two candidates', 'did not win its previous'],
    5: [''],
    6: ['random', 'Figure 8', 'every schedule'],
  },
  sources: [],
  needs: {labs: [1, 2, 3, 4], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['becomeCandidate', 'requestVoteFor'],
    3: ['handleRequestVote'],
    4: ['receiveRequestVoteResults', 'becomeLeader'],
  },
  extendedByStep: {
    4: ['becomeCandidate'],
  },
};
