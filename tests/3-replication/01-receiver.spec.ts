/**
 * Tables of the follower's side: what it answers to an AppendEntries, and what it then holds.
 *
 * Paper: §5.1, §5.3; Figure 2, "AppendEntries RPC", receiver.
 * Read next: receiver.ts, how a row is judged.
 */
import {lab, section, table} from '../../harness/scenario';
import {expectEffectsOfEveryRequest} from './every-request';
import {expectHeard} from './heard';
import type {HeardCase} from './heard';
import {heardPasts, hintPasts, receiverPasts} from './pasts';
import {expectAnswer, expectHint, giveRequest} from './receiver';
import type {HintCase, ReceiverCase} from './receiver';

const requests: ReceiverCase[] = [
  {log: '', request: {term: 1, prev: '0/0', entries: '1'}, answer: 'success 1', then: '1',
    because: 'it accepts entries with prevLogIndex 0'},
  {log: '', request: {term: 1, prev: '0/0'}, answer: 'success 0', then: '',
    because: 'it accepts a heartbeat with prevLogIndex 0'},
  {log: '1 1', request: {term: 2, prev: '2/1', entries: '2 2'}, answer: 'success 4',
    then: '1 1 2 2', because: 'it accepts if its entry at prevLogIndex matches'},
  {log: '1', request: {term: 5, prev: '1/1', entries: '1 3 5'}, answer: 'success 4',
    then: '1 1 3 5', because: 'each entry keeps the term in which it was created'},
  {log: '1', request: {term: 1, prev: '2/1', entries: '1'}, answer: 'refused', then: '1',
    because: 'it refuses if its log ends before prevLogIndex'},
  {log: '1 1', request: {term: 2, prev: '2/2', entries: '2'}, answer: 'refused', then: '1 1',
    because: 'it refuses if its entry at prevLogIndex has an earlier term'},
  {log: '1 3', request: {term: 4, prev: '2/2', entries: '4'}, answer: 'refused', then: '1 3',
    because: 'it refuses if its entry at prevLogIndex has a later term'},
  {log: '1 1 2 2', request: {term: 3, prev: '2/1', entries: '3'}, answer: 'success 3',
    then: '1 1 3', because: 'a conflicting entry is removed, with all that follow it'},
  {log: '1 1 2 2 2', request: {term: 3, prev: '1/1', entries: '1 2 3'}, answer: 'success 4',
    then: '1 1 2 3', because: 'the conflict may lie in the middle of the new entries'},
  {log: '1 3', currentTerm: 4, request: {term: 4, prev: '1/1', entries: '2'},
    answer: 'success 2', then: '1 2',
    because: 'an entry may be replaced by one with an earlier term (Figure 8, d)'},
  {log: '1 1 2', request: {term: 2, prev: '1/1', entries: '1'}, answer: 'success 2',
    then: '1 1 2', because: 'for an old, short request, matchIndex is that request\'s last index'},
  {log: '1 1', request: {term: 1, prev: '0/0', entries: '1 1'}, answer: 'success 2',
    then: '1 1', because: 'a request that arrives twice changes nothing the second time'},
  {log: '1 1', request: {term: 2, prev: '0/0', entries: '1 1 2'}, answer: 'success 3',
    then: '1 1 2', because: 'the entries that are already there stay, and the new ones follow'},
  {log: '1 1 2 2', request: {term: 3, prev: '2/1'}, answer: 'success 2', then: '1 1 2 2',
    because: 'a heartbeat removes nothing, and matchIndex is its prevLogIndex'},
  {log: '1 1 2', request: {term: 3, prev: '3/3'}, answer: 'refused', then: '1 1 2',
    because: 'it refuses a heartbeat with the wrong prevLogTerm'},
  {log: '1 1', request: {term: 1, prev: '3/1'}, answer: 'refused', then: '1 1',
    because: 'it refuses a heartbeat if it has no entry at prevLogIndex'},
  {log: '1 1', currentTerm: 3, request: {term: 2, prev: '1/1', entries: '2'}, answer: 'stale',
    then: '1 1', because: 'it does not accept a request from an earlier term'},
  {log: '1 1 2', currentTerm: 3, request: {term: 2, prev: '3/2', entries: '2'},
    answer: 'stale', then: '1 1 2',
    because: 'an earlier term is not accepted even if the logs match'},
];

const hints: HintCase[] = [
  {log: '', prev: '3/1', hint: {conflictIndex: 1}, because: 'the follower\'s log is empty'},
  {log: '1 1 1', prev: '6/2', hint: {conflictIndex: 4},
    because: 'the follower\'s log ends at index 3'},
  {log: '1 1 1', prev: '4/2', hint: {conflictIndex: 4},
    because: 'the log ends just before prevLogIndex'},
  {log: '1 1 2 2 2', prev: '5/3', hint: {conflictTerm: 2, conflictIndex: 3},
    because: 'the conflicting term begins at index 3'},
  {log: '1 2 2 3 3', prev: '3/4', hint: {conflictTerm: 2, conflictIndex: 2},
    because: 'conflictTerm is the term at prevLogIndex, not lastTerm'},
  {log: '1 2 3', prev: '3/4', hint: {conflictTerm: 3, conflictIndex: 3},
    because: 'the conflicting term has only one entry'},
  {log: '2 2 2', prev: '3/3', hint: {conflictTerm: 2, conflictIndex: 1},
    because: 'the conflicting term begins at index 1'},
  {log: '1 1 1 1 4', prev: '5/2', hint: {conflictTerm: 4, conflictIndex: 5},
    because: 'the conflicting term is later than prevLogTerm'},
];

const heard: HeardCase[] = [
  {log: '1 2', request: {term: 2, prev: '2/2'}, restarts: true,
    because: 'the current leader sent a heartbeat'},
  {log: '1 2', request: {term: 2, prev: '2/2', entries: '2'}, restarts: true, sender: 'same term',
    because: 'the current leader sent entries'},
  {log: '1 2', request: {term: 2, prev: '3/2'}, restarts: true,
    because: 'even a heartbeat that it refuses comes from its leader'},
  {log: '1 2', request: {term: 3, prev: '2/2'}, restarts: true, sender: 'later term',
    because: 'the sender leads a later term'},
  {log: '1 2', request: {term: 1, prev: '1/1'}, restarts: false,
    because: 'the request is from an earlier term'},
];

lab(3, 'replication', () => {
  section('Figure 2', 'the receiver of AppendEntries', () => {
    table('a follower handles AppendEntries', {
      name: 'receiver', points: 1.2, servers: 3, pastsBefore: receiverPasts,
      about: ['sends-its-current-term'],
    }, requests, async (scene, row) => {
      expectAnswer(scene.cluster, row, await giveRequest(scene.cluster, row.request));
    }, ({log, currentTerm}) => ({S2: {log, ...currentTerm === undefined ? {} : {currentTerm}}}));
  });

  section('§5.2', 'hearing from the leader', () => {
    table('only the current leader resets a follower\'s election timer', {
      name: 'heard', points: 0.2, servers: 3, pastsBefore: heardPasts,
      about: ['sends-its-current-term'],
    }, heard, async (scene, row) => {
      await expectHeard(scene.cluster, row);
      if (scene.seed === 1 && row.sender) await expectEffectsOfEveryRequest(scene, row.sender);
    }, ({log}) => ({S2: {log, currentTerm: 2}}));
  });

  section('§5.3', 'conflict fields in a refusal', () => {
    table('a refusal\'s conflictTerm and conflictIndex are correct', {
      name: 'hint-given', points: 0.35, servers: 3, pastsBefore: hintPasts,
    }, hints, async (scene, row) => {
      const request = {term: row.term ?? 5, prev: row.prev};
      expectHint(scene.cluster, row, await giveRequest(scene.cluster, request));
    }, ({log}) => ({S2: {log}}));
  });
});
