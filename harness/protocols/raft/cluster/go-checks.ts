/**
 * What the checks of the Go labs ask of servers, seen at one instant.
 *
 * docs/test-cluster.md states the rule of each, its numbers, and what differs from Go.
 * Promises: looks at the views it is given and at nothing else. What every event must satisfy (one
 * leader a term, one command an index) is not left to samples: ../checks/ sees each event.
 * Read next: cluster.ts, which chooses the servers, and waits.
 */
import type {Command, ServerId} from '../../../raft/messages';
import {LabFailure} from '../../../world/lab-failure';
import type {Fact} from '../../../world/lab-failure';
import {appliedAt, roleAndTerm} from './server-view';
import type {Applied, ServerView} from './server-view';

/** How many servers applied an index, and what they applied there. */
export interface Committed {
  readonly count: number;
  /** Absent if no server applied the index. */
  readonly command?: Command;
}

export interface Among {
  /** Servers to look at; all that are connected if absent. */
  readonly among?: readonly ServerId[];
}

/** Who leads in the latest term that has a leader. */
export function latestLeader(views: readonly ServerView[]): ServerView | undefined {
  return views.filter(({state}) => state.role === 'leader')
    .reduce<ServerView | undefined>((latest, view) =>
      view.state.currentTerm > (latest?.state.currentTerm ?? -1) ? view : latest, undefined);
}

/** Who leads the latest term that any of the servers is in. */
export function leaderOf(views: readonly ServerView[]): ServerId | null {
  const leader = latestLeader(views);
  const isDeposed = views.some(({state}) => state.currentTerm > (leader?.state.currentTerm ?? 0));
  return leader === undefined || isDeposed ? null : leader.id;
}

/** The term that all servers are in. @throws LabFailure if they differ. */
export function termOf(views: readonly ServerView[], atMs: number): number {
  const [first] = views;
  if (first === undefined) throw new Error('checkTerm: no server is connected');
  const {currentTerm} = first.state;
  const other = views.find(({state}) => state.currentTerm !== currentTerm);
  if (other === undefined) return currentTerm;
  throw new LabFailure({
    kind: 'contract', rule: 'one-term-among-connected',
    claim: `${other.id} is in term ${other.state.currentTerm}, ${first.id} in term ` +
      `${currentTerm} — connected servers that have exchanged messages are in the same term.`,
    facts: views.map(view => termFact(view, atMs)),
    compared: {actual: other.state.currentTerm, expected: currentTerm},
    why: {
      source: '§5.1',
      text: 'Every message carries a term. A server that stays in an earlier term accepts ' +
        'requests and votes that are out of date.',
    },
  });
}

/** Fails a leader that has won its term by the rules, where a test expects no leader. */
export function refuseRightfulLeader(
  leader: ServerView, views: readonly ServerView[], atMs: number,
): never {
  const ahead = views.filter(({state}) => state.currentTerm > leader.state.currentTerm);
  const later = latestLeader(ahead) ?? ahead[0];
  const claim = later === undefined
    ? `${leader.id} is ${roleAndTerm(leader)} — it has won that term, but the test expects no ` +
      'leader at this point.'
    : `${leader.id} is still ${roleAndTerm(leader)}, though ${later.id} has reached term ` +
      `${later.state.currentTerm} — by now it should have heard of a later term and stepped down.`;
  throw new LabFailure({
    kind: 'contract', rule: 'leadership-ends-in-time', claim,
    form: later === undefined ? 'latest term' : 'earlier term',
    facts: views.map(({id, state}) => ({
      who: id, atMs,
      what: `${state.role === 'leader' ? 'leads' : 'is in'} term ${state.currentTerm}`,
    })),
    why: {
      source: '§5.1',
      text: 'A leader steps down as soon as a request or an answer shows it a later term. Until ' +
        'then, clients may wait for a leader that can commit nothing.',
    },
    hint: later === undefined
      ? 'Which earlier step should have ended this leadership, or prevented it?'
      : `Did a message of a later term reach ${leader.id}? If so, what did your code do with it? ` +
        'If not, why did nobody send one?',
  });
}

/** Fails a leader that has not won its term, where a test expects no leader. */
export function refuseUnelectedLeader(leader: ServerView, atMs: number): never {
  throw new LabFailure({
    kind: 'contract', rule: 'no-leader-without-a-majority', found: 'is leader',
    claim: `${leader.id} is ${roleAndTerm(leader)} — it has not won that term as a candidate ` +
      'since it last started.',
    facts: [termFact(leader, atMs)],
    why: {
      source: '§5.2',
      text: 'A candidate wins with the votes of a majority of all servers of the cluster, not ' +
        'only of those it can reach. Otherwise both sides of a partition could have a leader.',
    },
  });
}

/** How many servers applied an index, and what. @throws LabFailure if that differs. */
export function committedAt(index: number, views: readonly ServerView[]): Committed {
  let count = 0;
  let first: AppliedBy | undefined;
  for (const view of views) {
    if (index <= view.restoredIndex) count++;
    const one = appliedAt(view, index);
    if (one === undefined) continue;
    count++;
    if (first === undefined) first = {view, one};
    else if (first.one.command !== one.command) different(index, first, {view, one});
  }
  return first === undefined ? {count} : {count, command: JSON.parse(first.one.command) as Command};
}

interface AppliedBy {
  readonly view: ServerView;
  readonly one: Applied;
}

function different(index: number, first: AppliedBy, other: AppliedBy): never {
  throw new LabFailure({
    kind: 'safety', rule: 'same-command-everywhere', property: 'State Machine Safety',
    claim: `State Machine Safety is broken: ${first.view.id} and ${other.view.id} applied ` +
      `different commands at log index ${index}.`,
    facts: [first, other].map(({view: {id}, one: {command, term, atMs}}) =>
      ({who: id, what: `applied ${command} (entry of term ${term})`, atMs})),
    compared: {actual: other.one.command, expected: first.one.command},
    why: {
      source: '§5.4.3, Figure 3',
      text: 'Once a server has applied an entry at an index, no server may apply another one ' +
        'there.',
    },
  });
}

function termFact(view: ServerView, atMs: number): Fact {
  return {who: view.id, what: roleAndTerm(view), atMs};
}
