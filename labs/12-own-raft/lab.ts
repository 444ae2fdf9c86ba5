/**
 * Lab 12, an elective: its name, its points, its parts, and the tests of each step.
 *
 * Read next: README.md, the handout.
 */
import type {Lab, LabPart} from '../../harness/scenario/labs';

/** All parts are about one file, and share one page. */
const SHARED = {files: [], handout: 'README.md'};

// No step takes "all other tests", so the kit's own tests notice a test that no step names.
const election: LabPart = {
  ...SHARED, letter: 'a', name: 'own-election', title: 'Election', points: 7,
  testsByStep: {
    1: ['a server alone'],
    2: [
      'ask the same server', 'two of four servers', 'votes again in the next',
      'its rival refuses it', 'after random timeouts',
    ],
    3: ['InitialElection', 'everybody hears', 'never answers', 'hears the winner'],
    4: [
      'ReElection', 'ManyElections', 'follow the settings', 'cut off for long', 'twelve terms',
      'still hears the old one',
    ],
    5: ['starts its timeout anew', 'delay no election', 'an answer deposes'],
    6: ['arrives twice', 'arrives late', 'an earlier election', 'the server has won'],
    7: ['random elections', 'searched elections'],
  },
};

const replication: LabPart = {
  ...SHARED, letter: 'b', name: 'own-replication', title: 'Replication', points: 11,
  testsByStep: {
    1: ['a server alone'],
    2: ['BasicAgree', 'ConcurrentStarts', 'FollowerFailure', 'small and large', 'any string'],
    3: [
      'whose answers are lost', 'that it inherits', 'learn from a new leader',
      'no further command comes', 'hears only heartbeats',
    ],
    4: ['committed commands stay', 'refuses a later candidate'],
    5: ['Figure 8:'],
    6: ['old requests arrive again', 'log has grown', 'arrives a term late', 'leads a later term'],
    7: ['LeaderFailure', 'FailAgree', 'FailNoAgree', 'Rejoin', 'Backup'],
    8: ['RPCBytes', 'Count:', '600 commands'],
    9: ['random worlds', 'searched logs'],
  },
};

const persistence: LabPart = {
  ...SHARED, letter: 'c', name: 'own-persistence', title: 'Persistence', points: 10,
  testsByStep: {
    1: ['a server alone', '3C, planned crashes'],
    2: ['votes and terms survive'],
    3: ['a server with old entries', 'were overwritten', 'the first of many'],
    4: ['at any step'],
    5: ['3C, random faults'],
    6: ['random crashes', 'searched crashes'],
  },
};

const snapshots: LabPart = {
  ...SHARED, letter: 'd', name: 'own-snapshots', title: 'Snapshots', points: 8,
  testsByStep: {
    1: ['SnapshotBasic'],
    2: ['an even older one', 'takes a snapshot and crashes'],
    3: [
      'SnapshotInstall:', 'SnapshotInstallCrash', 'leave the disk', 'ends in an earlier term',
      'has only a snapshot', 'longer and wrong',
    ],
    4: ['reaches a candidate', 'leads a later term', 'nothing but snapshots', 'between two terms'],
    5: [
      'SnapshotInstallUnreliable', 'SnapshotInstallUnCrash', 'a request begins before',
      'arrives again', 'has answered for entries', 'the answer to a snapshot',
    ],
    6: ['SnapshotAllCrash', 'SnapshotInit', 'were overwritten', 'at any step'],
    7: ['random snapshots', 'searched snapshots'],
  },
};

const targets: LabPart = {
  ...SHARED, letter: 'e', name: 'own-targets', title: 'Targets', points: 4,
  testsByStep: {
    1: ['a second without commands', 'an idle second'],
    2: ['after a leader\'s crash', 'catches up'],
    3: ['the average commit', 'a commit under load', 'one after the other'],
    4: ['one in each millisecond'],
  },
};

export const lab: Lab = {
  number: 12,
  name: 'own-raft',
  title: 'Your own Raft',
  points: 40,
  elective: 'own-raft',
  isFromScratch: true,
  files: [{file: 'own-raft/raft.ts', functions: ['createServer']}],
  parts: [election, replication, persistence, snapshots, targets],
  sources: ['Go labs', 'targets'],
  needs: {labs: [], time: 'timers', records: 'student'},
};
