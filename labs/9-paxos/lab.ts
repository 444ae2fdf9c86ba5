/**
 * Lab 9, an elective: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {ElectivePart} from '../../harness/parts/declaration';
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 9,
  name: 'paxos',
  title: 'Paxos',
  points: 10,
  elective: 'paxos',
  files: [
    {
      file: 'paxos/paxos.ts',
      functions: [
        'startBallot', 'handlePrepare', 'receivePromised', 'handleAccept', 'receiveAccepted',
        'receiveRefused', 'handleLearn', 'restore', 'retryAfterMs',
      ],
    },
  ],
  testsByStep: {
    2: ['an acceptor answers'],
    3: ['a ballot has the right value', 'once a majority takes part'],
    4: [
      'agreement', 'half of the servers are', 'a promise counts only for', 'a value is chosen once',
      'an acceptance counts only for', 'after a refusal the next',
    ],
    5: ['crash'],
    6: ['no reason to give up', 'random worlds', ''],
    7: ['every schedule'],
  },
  sources: ['the acceptor', 'the proposer', 'the learner', 'crashes', 'progress', 'agreement'],
  needs: {labs: [], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['handlePrepare', 'handleAccept'],
    3: ['startBallot', 'receivePromised', 'receiveRefused', 'receiveAccepted'],
    4: ['handleLearn'],
    5: ['restore'],
    6: ['retryAfterMs'],
  },
  extendedByStep: {
    5: ['handlePrepare', 'handleAccept'],
  },
};

export const part: ElectivePart = {
  nondeterministic: {'harness/guests/paxos/server.ts': 'It runs in a box, where time is virtual.'},
};
