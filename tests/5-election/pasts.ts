/**
 * Other ways to the rows of this lab's tables. Each table says here how its terms become later.
 *
 * Read next: harness/protocols/raft/pasts.ts.
 */
import {TERMS_LATER, pastsOfServer} from '../../harness/protocols/raft/pasts';
import type {RowStart} from '../../harness/protocols/raft/pasts';
import type {Past, Scene} from '../../harness/scenario';
import {currentTermOf, requestOf, voterOf} from './ballot';
import type {Ballot} from './ballot';
import {candidateOf} from './candidacy';
import type {Candidacy, SameTerm} from './candidacy';
import type {Count} from './count';
import type {TimerEvent} from './timer-event';

type Pasts<R> = readonly Past<Scene, R>[];

function pastsOfS1<R>(start: Omit<RowStart<R>, 'server' | 'other'>): Pasts<R> {
  return pastsOfServer({...start, server: 'S1', other: 'S2', hasElections: true});
}

export function ballotPasts(ballot: Ballot): Pasts<Ballot> {
  const currentTerm = currentTermOf(ballot) + TERMS_LATER;
  const term = requestOf(ballot).term + TERMS_LATER;
  const row = {...ballot, currentTerm, term};
  return pastsOfS1({
    row, initial: voterOf(row), next: term > currentTerm ? 'later term' : 'same term',
  });
}

export function candidacyPasts(candidacy: Candidacy): Pasts<Candidacy> {
  const row = {...candidacy, currentTerm: candidacy.currentTerm + TERMS_LATER};
  return pastsOfS1({
    row, initial: candidateOf(row), next: row.as === 'follower' ? 'same term' : 'stands',
    ways: ['voted', 'followed', 'led'],
  });
}

/** A server that is alone has no past with others. */
export function countPasts(count: Count): Pasts<Count> {
  if (count.servers === 1) return [];
  return pastsOfS1({
    row: {...count, termsLater: TERMS_LATER}, next: 'stands', ways: ['stood', 'led'],
    initial: {S1: {log: '1 2', currentTerm: 3 + TERMS_LATER}},
  });
}

export function rivalPasts(rival: SameTerm): Pasts<SameTerm> {
  return pastsOfS1({
    row: {...rival, termsLater: TERMS_LATER}, next: 'stands', ways: ['voted', 'followed'],
    initial: {S1: {log: '1 1', currentTerm: 3 + TERMS_LATER}},
  });
}

export function timerPasts(row: TimerEvent): Pasts<TimerEvent> {
  const {event} = row;
  const repeated = {told: 'S1 had been sent the same message', row: {...row, isRepeated: true}};
  return [
    // A voter that repeats its vote may let its timer run.
    ...event.type === 'RequestVote' ? [] : [repeated],
    ...pastsOfS1({
      row: {...row, termsLater: TERMS_LATER, event: {...event, term: event.term + TERMS_LATER}},
      initial: {S1: {log: '1 1', currentTerm: 1 + TERMS_LATER}}, next: 'stands',
      ways: ['voted', 'led'],
    }),
  ];
}
