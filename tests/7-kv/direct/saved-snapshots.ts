/**
 * Direct tests of Persistence in lab 7b.
 *
 * Paper: §7.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {
  expectAllSent, expectNothingWritten, expectPromisesKept, expectRestored, expectRestoredEachTime,
  expectSavedInTime, expectToldApart, runHistory,
} from './saving-checks';
import type {History, Twins} from './saving-checks';
import {accepts, appends, installs, refuses, stands, takesSnapshot, votes} from './saving-inputs';

const ANSWER = 'persistence.answer';
const RESTORE = 'persistence.restore';
const BYTES_MAX = 2_000;
const FAR_INDEX = 3_000_000_000;

const FIVE_ENTRIES = accepts(9, {from: 1, terms: '1 1 7 7 8'});
const INSTALLS = installs(11, {lastIncludedIndex: 6, lastIncludedTerm: 2, data: {x: 6}});

const NEW_SNAPSHOTS: readonly History[] = [
  {inputs: [votes('S2', 9), FIVE_ENTRIES, takesSnapshot(3)]},
  {inputs: [FIVE_ENTRIES, takesSnapshot(2), takesSnapshot(4)]},
  {inputs: [accepts(1, {from: 1, terms: '1 1 1 1'}), takesSnapshot(2)]},
  ...[null, 0, ''].map(data => ({inputs: [FIVE_ENTRIES, takesSnapshot(5, data)]})),
  {inputs: [stands(3), appends(3, 1), appends(3, 2), takesSnapshot(1)]},
  {inputs: [votes('S2', 9), FIVE_ENTRIES, INSTALLS]},
  {inputs: [FIVE_ENTRIES, installs(11, {lastIncludedIndex: 3, lastIncludedTerm: 10, data: []})]},
];

const LATER_ENTRIES: readonly History[] = [
  {inputs: [FIVE_ENTRIES, takesSnapshot(3), accepts(9, {from: 6, terms: '9 9'})]},
  {inputs: [FIVE_ENTRIES, takesSnapshot(2), accepts(11, {from: 4, terms: '10'})]},
  {inputs: [INSTALLS, accepts(11, {from: 7, terms: '4 4'}), accepts(12, {from: 7, terms: '12'})]},
  {inputs: [
    installs(4, {lastIncludedIndex: FAR_INDEX, lastIncludedTerm: 3, data: 'far'}),
    accepts(4, {from: FAR_INDEX + 1, terms: '4'}),
  ]},
];

/** The rules of lab 7a still hold on a server that has a snapshot. */
const LATER_VOTES: readonly History[] = [
  {inputs: [FIVE_ENTRIES, takesSnapshot(3), votes('S3', 10)]},
  {inputs: [INSTALLS, refuses(12)]},
];

/** The graded test of step 6 keeps this many entries after a snapshot too. */
const LONG_LOG_COUNT = 5_000;
const LONG_TAIL: History = {
  inputs: [accepts(1, {from: 1, terms: '1 '.repeat(LONG_LOG_COUNT)}), takesSnapshot(2)],
};

function withSnapshot({term = 9, votedFor = 'S2', terms = '1 1 7 7 8', data = 'a'}): History {
  return {inputs: [votes(votedFor, term), accepts(term, {from: 1, terms}), takesSnapshot(3, data)]};
}

const TWINS: readonly Twins[] = [
  {part: 'the snapshot\'s data', twin: withSnapshot({data: 'b'})},
  {part: 'currentTerm', twin: withSnapshot({term: 10})},
  {part: 'votedFor', twin: withSnapshot({votedFor: 'S3'})},
  {part: 'entry 4', twin: withSnapshot({terms: '1 1 7 8 8'})},
  {part: 'entry 5', twin: withSnapshot({terms: '1 1 7 7 9'})},
].map(twins => ({...twins, history: withSnapshot({})}));

export const tests = [
  directTest({
    step: 3, name: 'direct-snapshot-synced', calls: ANSWER,
    title: 'answer saves a new snapshot before it sends anything',
  }, NEW_SNAPSHOTS, expectSavedInTime),

  directTest({
    step: 3, name: 'direct-syncs-after-snapshot', calls: ANSWER,
    title: 'answer still syncs votes and entries before it sends, once there is a snapshot',
  }, [...LATER_VOTES, ...LATER_ENTRIES], expectSavedInTime),

  directCase({
    step: 3, name: 'direct-snapshot-sends', calls: ANSWER,
    title: 'answer still sends its messages when it saves a snapshot',
  }, run => expectAllSent(run, {inputs: [INSTALLS]})),

  directTest({
    step: 3, name: 'direct-rewrites-everything', calls: ANSWER,
    title: 'answer keeps the term, the vote and the rest of the log when it saves a snapshot',
  }, TWINS, expectToldApart),

  directTest({
    step: 3, name: 'direct-restores-snapshot', calls: RESTORE, alsoCalls: [ANSWER],
    title: 'restore brings back the snapshot, the term, the vote and the rest of the log',
    work: `logs with up to ${LONG_LOG_COUNT} entries`,
  }, [...NEW_SNAPSHOTS, ...LATER_VOTES, LONG_TAIL], (run, history) =>
    void expectRestored(run, runHistory(run, history).saving)),

  directTest({
    step: 3, name: 'direct-restores-later', calls: RESTORE, alsoCalls: [ANSWER],
    title: 'restore puts the entries that came after a snapshot at their own indexes',
  }, LATER_ENTRIES, (run, history) => void expectRestored(run, runHistory(run, history).saving)),

  directTest({
    step: 3, name: 'direct-snapshot-stays', calls: ANSWER, alsoCalls: [RESTORE],
    title: 'answer keeps the snapshot on the disk when it saves again after a restart',
  }, [
    {inputs: [FIVE_ENTRIES, takesSnapshot(2), votes('S3', 10), takesSnapshot(4)]},
    {inputs: [INSTALLS, accepts(11, {from: 7, terms: '4 4'}), accepts(12, {from: 8, terms: '12'})]},
  ], expectRestoredEachTime),

  directTest({
    step: 3, name: 'direct-one-rewrite', calls: ANSWER, alsoCalls: [RESTORE],
    title: 'answer gives disk.rewrite everything at once',
  }, [
    {inputs: [votes('S2', 9), FIVE_ENTRIES, takesSnapshot(3)]},
    {inputs: [votes('S2', 9), FIVE_ENTRIES, INSTALLS]},
  ], expectPromisesKept),

  directCase({
    step: 3, name: 'direct-snapshot-once', calls: ANSWER,
    title: 'answer does not write a snapshot again that has not changed',
  }, run => expectNothingWritten(run, {
    inputs: [FIVE_ENTRIES, takesSnapshot(3), accepts(9, {from: 6, terms: ''})],
  })),

  directCase({
    step: 3, name: 'direct-disk-shrinks', calls: ANSWER,
    title: 'answer removes the entries that a snapshot covers from the disk',
  }, run => {
    const inputs = Array.from({length: 10}, (_, round) => [
      accepts(1, {from: 10 * round + 1, terms: '1 '.repeat(10)}), takesSnapshot(10 * round + 10),
    ]).flat();
    const {bytes} = runHistory(run, {inputs}).saving.disk;
    if (bytes < BYTES_MAX) return;
    run.failInWords({
      name: 'the size of the disk', actual: `${bytes} bytes`, expected: `below ${BYTES_MAX} bytes`,
      why: 'A disk that only gets appends grows forever. disk.rewrite replaces the old records.',
    });
  }),
];
