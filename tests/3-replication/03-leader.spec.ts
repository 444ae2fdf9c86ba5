/**
 * Tables of the leader's side: what it sends, and what it learns from results.
 *
 * Paper: §5.3; Figure 2, "AppendEntries RPC" and "Rules for Servers", the part for leaders.
 * Read next: leader.ts, how a row is judged.
 */
import {lab, section, table} from '../../harness/scenario';
import {
  disksBefore, expectRequest, giveResults, judgeResults, lead, nextRequest,
} from './leader';
import type {ResultsCase, SenderCase} from './leader';
import {ofTerm, refusal, success} from './notation';
import {resultsPasts, senderPasts} from './pasts';

const FIGURE_7 = '1 1 1 4 4 5 5 6 6 6';

const requests: SenderCase[] = [
  {log: '', sends: {term: 1, prev: '0/0'},
    because: 'with an empty log, it sends a heartbeat with prev=0/0'},
  {log: '1 1 2', sends: {term: 3, prev: '3/2'},
    because: 'a new leader assumes that the followers have its whole log'},
  {log: '1 1 2', term: 5, submitted: 2, sends: {term: 5, prev: '3/2', entries: '5 5'},
    because: 'all new entries are sent together'},
  {log: '1 1 2', before: [refusal(3), refusal(2), refusal(1)],
    sends: {term: 3, prev: '0/0', entries: '1 1 2'},
    because: 'a follower with an empty log gets all entries, with their original terms'},
  {log: '1', submitted: 3, before: [success(2)], sends: {term: 2, prev: '2/2', entries: '2 2'},
    because: 'a follower that has some entries gets the rest'},
  {log: '1', submitted: 3, before: [success(4)], sends: {term: 2, prev: '4/2'},
    because: 'a follower that has everything gets a heartbeat'},
];

const results: ResultsCase[] = [
  {log: '1 1 1', results: success(3), matchIndex: 3, nextIndex: 4,
    because: 'a success sets matchIndex to the index that it reports'},
  {log: '1 1 1', submitted: 2, results: success(3), matchIndex: 3, nextIndex: 4,
    because: 'a success does not cover entries that were appended later'},
  {log: '1 1 1', submitted: 2, results: success(5), matchIndex: 5, nextIndex: 6,
    because: 'a success covers all entries of its request'},
  {log: '1', submitted: 4, before: [success(5)], results: success(3), matchIndex: 5, nextIndex: 6,
    because: 'an older success arrives late'},
  {log: '1 1 1', before: [success(3)], results: success(3), matchIndex: 3, nextIndex: 4,
    because: 'a success arrives twice'},
  {log: '1 1 2 2', results: refusal(4), matchIndex: 0, nextIndex: [1, 4],
    because: 'a refusal without conflictIndex lowers nextIndex by at least one'},
  {log: '1', results: refusal(1), matchIndex: 0, nextIndex: 1,
    because: 'nextIndex never goes below 1'},
  {log: '1 1 2 2', before: [refusal(4, {conflictIndex: 3}), success(4)],
    results: refusal(4, {conflictIndex: 3}), matchIndex: 4, nextIndex: 5,
    because: 'a refusal arrives a second time, after a success'},
  {log: '1 1 2 2', submitted: 1, before: [refusal(4, {conflictIndex: 2}), success(5)],
    results: refusal(4, {conflictIndex: 2}), matchIndex: 5, nextIndex: 6,
    because: 'a refusal of an earlier request arrives late'},
  {log: '1 1 2 2', before: [success(4)], results: refusal(4), matchIndex: 4, nextIndex: 5,
    because: 'a late refusal without conflictIndex does not undo a success'},
  {log: '1 1 2 2 2 2', before: [refusal(6), refusal(5), refusal(4)], results: refusal(6),
    matchIndex: 0, nextIndex: [1, 4],
    because: 'a late refusal never moves nextIndex forward'},
  {log: '1 1 2 2', before: [refusal(4)], results: refusal(4), matchIndex: 0, nextIndex: 'stays',
    because: 'a refusal that arrives twice moves nextIndex only once'},
  {log: '1 1 2 2 2 2', before: [refusal(6), refusal(5)], results: refusal(6), matchIndex: 0,
    nextIndex: 'stays', because: 'an old refusal does not move nextIndex after a newer one'},
  {log: '1 1 2 2', before: [refusal(4), refusal(4)], results: refusal(3), matchIndex: 0,
    nextIndex: [1, 3],
    because: 'a new refusal still counts after an old one has arrived twice'},
  {log: '1 1 2', term: 4, results: ofTerm(2, success(3)), matchIndex: 0, nextIndex: 4,
    because: 'a success from an earlier term is ignored'},
  {log: '1 1 2', term: 4, results: ofTerm(2, refusal(3, {conflictIndex: 1})), matchIndex: 0,
    nextIndex: 4, because: 'a refusal from an earlier term is ignored'},
];

/** Followers of Figure 7 refuse; nextIndex must move back at least as far as they allow. */
const hinted: ResultsCase[] = [
  {log: FIGURE_7, term: 8, results: refusal(10, {conflictIndex: 8}), matchIndex: 0,
    nextIndex: [6, 8], because: 'the follower\'s log ends at index 7'},
  {log: FIGURE_7, term: 8, results: refusal(10, {conflictTerm: 3, conflictIndex: 7}),
    matchIndex: 0, nextIndex: [4, 7], because: 'the leader has no entry of conflictTerm'},
  {log: FIGURE_7, term: 8, before: [refusal(10, {conflictIndex: 8})],
    results: refusal(7, {conflictTerm: 4, conflictIndex: 4}), matchIndex: 0, nextIndex: [4, 6],
    because: 'the leader\'s last entry of term 4 is at index 5'},
  {log: FIGURE_7, term: 8, results: refusal(10, {conflictIndex: 1}), matchIndex: 0, nextIndex: 1,
    because: 'the follower\'s log is empty'},
  {log: '1 4 4 4 4 4', results: refusal(6, {conflictTerm: 2, conflictIndex: 2}), matchIndex: 0,
    nextIndex: 2, because: 'only the follower\'s first entry matches'},
  {log: '1 2 2 2 5 5 5', results: refusal(7, {conflictTerm: 2, conflictIndex: 2}), matchIndex: 0,
    nextIndex: [2, 5], because: 'both have entries of conflictTerm, but the leader has fewer'},
];

lab(3, 'replication', () => {
  section('Figure 2', 'the sender of AppendEntries', () => {
    table('a leader sends the entries from nextIndex on',
      {name: 'sender', points: 0.4, servers: 3, pastsBefore: senderPasts}, requests,
      async ({cluster}, row) => {
        await lead(cluster, row);
        await giveResults(cluster, row, row.before ?? []);
        expectRequest(cluster, row, await nextRequest(cluster));
        expectRequest(cluster, row, await nextRequest(cluster));
      }, disksBefore);
  });

  section('§5.3', 'results', () => {
    table('a leader updates matchIndex and nextIndex', {
      name: 'results', points: 0.9, servers: 3, pastsBefore: resultsPasts,
      about: ['match-index-rises', 'next-index-beyond-match-index'],
    }, results, ({cluster}, row) => judgeResults(cluster, row), disksBefore);

    table('a leader uses a refusal\'s conflictTerm and conflictIndex',
      {name: 'hint-used', points: 0.4, servers: 3, pastsBefore: resultsPasts}, hinted,
      ({cluster}, row) => judgeResults(cluster, row), disksBefore);
  });
});
