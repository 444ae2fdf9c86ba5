/**
 * What a search has to know of Raft: when two servers are in the same state, what can happen to
 * them, and what must never come true.
 *
 * Paper: Figure 2 for the state; Figure 3 for what must hold.
 * Promises: rules are the ordinary checks, which see each step of a server as in any test. Here are
 * only facts of two servers that no correct run has together.
 * Read next: search/protocol.ts; facts.ts.
 */
import type {Effect, WireText} from '../../../host/box';
import type {Json} from '../../../host/json';
import type {LogEntry, ServerId} from '../../../raft/messages';
import {commits, elects} from '../../../scenario/labs';
import type {Searched, SearchedPart} from '../../../scenario/protocol';
import type {Act, Change, ServerState} from '../../../search/protocol';
import {howMany} from '../../../world/text-layout';
import {raftChecks} from '../checks';
import {diskOf} from '../cluster/cluster-parts';
import {RaftWatch} from '../cluster/raft-watch';
import {boxNames} from '../options';
import type {RaftOptions} from '../options';
import {clash, factsOf} from './facts';
import type {SearchedState} from './facts';
import {FIGURE_8} from './figure-8';
import {searchedActsOf} from './searched-run';
import {actOfCall} from './told-call';

/** How much may happen, by the names that a person knows. */
const ACTS = ['elections', 'commands', 'crashes'] as const;

type Most = Readonly<Record<(typeof ACTS)[number], number>>;

/** The first server is appointed in labs that elect nobody. */
export function searchedRaft(
  {servers: count, initial}: RaftOptions, {lab, most: asked, isStaged, isChecked}: SearchedPart,
): Searched {
  const servers = boxNames('S', count);
  const isAppointed = !elects({number: lab});
  const {elections = 0, commands = 0, crashes = 0} = asked;
  const most: Most = {elections: isAppointed ? 1 : elections, commands, crashes};
  return {
    program: 'server.ts', servers, bounds: ACTS.map(name => ({name, most: most[name]})),
    inspect: 'wholeState', state: 'server.state',
    within: inWords(servers.length, most, isAppointed),
    ...isStaged === true ? {stages: FIGURE_8} : {},
    goals: isAppointed ? goalsOfLeader(most, lab) : goalsWithin(most),
    stateOf, shortened, factsOf, clash, goalsOf,
    goalInTests: goal => goal.replace(/^a /, ''),
    actOfCall: ({server, method, arguments: given}) => actOfCall(server, method, given),
    ...isAppointed ? {} : {actsOfRun: searchedActsOf},
    firstDisk: server => diskOf(initial?.[server]).map(record => JSON.stringify(record)),
    bounded: (server, bound, nth) => isAppointed && ACTS[bound] === 'elections'
      ? appointment(server, servers) : boundedAct(server, ACTS[bound]!, nth),
    free: ({server, state}) => stateIn(state).role !== 'leader' ? []
      : [{kind: 'call', server, method: 'replicate', arguments: '{}'}],
    ageOf: ({state}) => stateIn(state).currentTerm,
    outdatedFrom: message => {
      const {type, term} = message as {readonly type: string; readonly term: number};
      return type.endsWith('Results') ? term + 1 : Infinity;
    },
    rulesAt: now => {
      const watch = new RaftWatch(servers, now);
      watch.add(...raftChecks({servers, isChecked}));
      return watch;
    },
  };
}

const APPOINTED_IN = 3;

/** '3 servers, 2 elections, 1 command, no crash'. */
function inWords(
  servers: number, {elections, commands, crashes}: Most, isAppointed: boolean,
): string {
  return [
    howMany(servers, 'server'), isAppointed ? 'one leader' : howMany(elections, 'election'),
    howMany(commands, 'command'), howMany(crashes, 'crash', 'crashes'),
  ].join(', ');
}

function appointment(
  {server, state}: ServerState, [first]: readonly ServerId[],
): Act | undefined {
  if (server !== first || stateIn(state).currentTerm >= APPOINTED_IN) return undefined;
  return {
    kind: 'call', server, method: 'appoint', arguments: JSON.stringify({term: APPOINTED_IN}),
  };
}

function boundedAct(
  {server, state}: ServerState, kind: (typeof ACTS)[number], nth: number,
): Act | undefined {
  const isLeader = stateIn(state).role === 'leader';
  switch (kind) {
    case 'elections':
      // A leader has no election timer running (§5.2).
      return isLeader ? undefined
        : {kind: 'call', server, method: 'startElection', arguments: '{}'};
    case 'commands': {
      const command = JSON.stringify({command: `c${nth + 1}`});
      return isLeader ? {kind: 'call', server, method: 'submit', arguments: command} : undefined;
    }
    case 'crashes': return {kind: 'restart', server};
  }
}

function stateIn(state: Json): SearchedState {
  return state as object as SearchedState;
}

/** Counters would make every state a new one, and the order of votes means nothing. */
function stateOf(inspected: Json): Json {
  const {electionTimerResets, votesGranted, ...state} =
    inspected as {readonly [key: string]: Json};
  const votes = (votesGranted as readonly string[]).map(voter => [voter, true] as const);
  return {...state, votesGranted: Object.fromEntries(votes)};
}

type VoteRecord = {readonly currentTerm: number; readonly votedFor: ServerId | null};
type LogRecord = {readonly from: number; readonly entries: readonly LogEntry[]};

/** The last vote, and the log as one record. */
function shortened(disk: readonly WireText[]): readonly WireText[] {
  let vote: VoteRecord | undefined;
  const entries: LogEntry[] = [];
  for (const text of disk) {
    const record = JSON.parse(text) as VoteRecord | LogRecord;
    if ('from' in record) entries.splice(record.from - 1, Infinity, ...record.entries);
    else vote = record;
  }
  return [
    ...vote === undefined ? [] : [JSON.stringify(vote)],
    ...entries.length === 0 ? [] : [JSON.stringify({from: 1, entries})],
  ];
}

const ELECTED = 'a leader';
const ELECTED_AGAIN = 'a leader of a later term';
const COMMITTED = 'a committed entry';
const REPLICATED = 'a leader whose log all others have';

/** What a correct server gets to within these bounds. */
function goalsWithin({elections, commands}: Most): readonly string[] {
  return [
    ...elections > 0 ? [ELECTED] : [], ...elections > 1 ? [ELECTED_AGAIN] : [],
    ...elections > 0 && commands > 0 ? [COMMITTED] : [],
  ];
}

function goalsOfLeader({commands}: Most, number: number): readonly string[] {
  return [REPLICATED, ...commits({number}) && commands > 0 ? [COMMITTED] : []];
}

function goalsOf({before, after, effects}: Change): readonly string[] {
  const {role, currentTerm} = stateIn(after.state);
  const isNew = role === 'leader' && stateIn(before.state).role !== 'leader';
  const {matchIndex, log} = stateIn(after.state);
  const held = Object.values(matchIndex);
  const isReplicated = held.length > 0 && held.every(index => index === log.entries.length);
  const isCommitted = effects.some(({kind}: Effect) => kind === 'apply');
  return [
    ...isNew ? [ELECTED] : [], ...isNew && currentTerm > 1 ? [ELECTED_AGAIN] : [],
    ...isCommitted ? [COMMITTED] : [],
    ...isReplicated && log.entries.length > 0 ? [REPLICATED] : [],
  ];
}
