/**
 * Other ways to the rows of this lab's tables. Each table says here how its terms become later.
 *
 * Read next: harness/protocols/raft/pasts.ts.
 */
import {TERMS_LATER, pastsOfServer} from '../../harness/protocols/raft/pasts';
import type {Past, Scene} from '../../harness/scenario';
import type {HeardCase} from './heard';
import {disksBefore as disksOfLeader} from './leader';
import type {ResultsCase, SenderCase} from './leader';
import {termsOf} from './notation';
import type {DrawnRequest} from './notation';
import {giveRequest} from './receiver';
import type {HintCase, ReceiverCase} from './receiver';
import type {TermCase} from './terms';

type Pasts<R> = readonly Past<Scene, R>[];

/** S2 is about to get a request of S1. */
function followerPasts<R extends {readonly log: string}>(
  row: R, {currentTerm, term}: {readonly currentTerm: number; readonly term: number},
): Pasts<R> {
  return pastsOfServer({
    row, initial: {S2: {log: row.log, currentTerm}}, server: 'S2', other: 'S1',
    next: term > currentTerm ? 'later term' : 'same term',
    ways: ['followed', 'led', 'lost entries'],
  });
}

function sameRequest<R>(row: R, request: DrawnRequest): Past<Scene, R> {
  return {
    told: 'S2 had been sent the same request', row,
    play: ({cluster}) => giveRequest(cluster, request),
  };
}

function later(request: DrawnRequest): DrawnRequest {
  return {...request, term: request.term + TERMS_LATER};
}

export function receiverPasts(row: ReceiverCase): Pasts<ReceiverCase> {
  const currentTerm = (row.currentTerm ?? termsOf(row.log).at(-1) ?? 0) + TERMS_LATER;
  const request = later(row.request);
  return [
    sameRequest({...row, log: row.then}, row.request),
    ...followerPasts({...row, currentTerm, request}, {currentTerm, term: request.term}),
  ];
}

export function heardPasts(row: HeardCase): Pasts<HeardCase> {
  const [currentTerm, request] = [2 + TERMS_LATER, later(row.request)];
  return [
    sameRequest(row, row.request),
    ...followerPasts({...row, currentTerm, request}, {currentTerm, term: request.term}),
  ];
}

export function hintPasts(row: HintCase): Pasts<HintCase> {
  const term = TERMS_LATER + 1;
  return pastsOfServer({
    row: {...row, term}, initial: {S2: {log: row.log, currentTerm: term - 1}},
    server: 'S2', other: 'S1', next: 'later term', ways: ['followed', 'lost entries'],
  });
}

/** A follower of this table has voted, and nobody can vote in this lab. */
export function termPasts(row: TermCase): Pasts<TermCase> {
  if (row.role === 'follower') return [];
  const {hears, then} = row;
  return pastsOfServer({
    row: {
      ...row, term: 2 + TERMS_LATER, then: {...then, currentTerm: then.currentTerm + TERMS_LATER},
      hears: typeof hears !== 'function' ? later(hears)
        : term => ({...hears(term), term: hears(term - TERMS_LATER).term + TERMS_LATER}),
    },
    initial: {S1: {log: '1', currentTerm: 1 + TERMS_LATER}, S2: {log: '1'}},
    server: 'S1', other: 'S2', next: 'stands', ways: ['followed', 'led'],
  });
}

/** S1 is about to be appointed. The terms of its own entries become later, too. */
function leaderPasts<R extends SenderCase | ResultsCase>(
  row: R, laterRow: (term: number) => R,
): Pasts<R> {
  const term = TERMS_LATER + 1;
  return pastsOfServer({
    row: laterRow(term), server: 'S1', other: 'S2', next: 'stands',
    initial: {...disksOfLeader(row), S1: {log: row.log, currentTerm: term - 1}},
    ways: ['led', 'lost entries'],
  });
}

export function senderPasts(row: SenderCase): Pasts<SenderCase> {
  const {sends} = row;
  const own = new RegExp(`(?<=^| |/)${sends.term}\\b(?!/)`, 'g');
  return leaderPasts(row, term => ({
    ...row, term,
    sends: {
      term, prev: sends.prev.replace(own, `${term}`),
      entries: sends.entries?.replace(own, `${term}`) ?? '',
    },
  }));
}

export function resultsPasts(row: ResultsCase): Pasts<ResultsCase> {
  return leaderPasts(row, term => ({...row, term}));
}
