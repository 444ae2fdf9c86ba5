/**
 * Stories that begin with a number of servers: `lab 5, 3 servers`.
 *
 * Read next: scenario/stories/story.ts; told-run.ts; own-acts.ts.
 */
import {commits, elects, needsOf} from '../../../scenario/labs';
import type {ServerRow} from '../../../scenario/outcome';
import type {Offer, OwnStories} from '../../../scenario/protocol';
import type {Story} from '../../../scenario/stories/story';
import type {Step} from '../../../world/trace';
import {boxNames} from '../options';
import type {RaftOptions} from '../options';
import {raftLines, storyActOf} from './raft-acts';

/** The log of the first server is the best, so that the others could have voted for it (§5.4.1). */
export const LOGS_AT_FIRST = ['1 1 2', '1 1 1', '1', '1 1', '1'] as const;

export const raftStories: OwnStories<RaftOptions> = {
  optionsOf: ({servers, logs = {}, ownTimers}) => ({
    servers,
    ...ownTimers && {settings: ownTimers.settings},
    initial: Object.fromEntries(Object.entries(logs).map(([server, log]) => [server, {log}])),
  }),
  logsAtFirst: (number, servers) => elects({number}) ? undefined
    : Object.fromEntries(boxNames('S', servers).map((server, n) => [server, LOGS_AT_FIRST[n]!])),
  storyOf, lines: raftLines, offersFor, expectationsOf,
  readOffers: (server, lab) =>
    needsOf(lab).time === 'timers' ? [{says: 'read', line: `${server}: read`}] : [],
  withShortNames: story => shorterStories().withShortNames(story),
  withFewerServers: (story, count) => shorterStories().withFewerServers(story, count),
  revealingStory: (lab, rule) =>
    (require('./revealing-stories') as typeof import('./revealing-stories'))
      .revealingStory(lab, rule),
};

/** Only failures are shortened. */
function shorterStories(): typeof import('./shorter-stories') {
  return require('./shorter-stories') as typeof import('./shorter-stories');
}

function storyOf(
  lab: number, {servers, initial = {}}: RaftOptions, steps: readonly Step[],
): Story | undefined {
  const begins = Object.entries(initial);
  const isLogOnly = begins.every(([, {log, ...more}]) =>
    log !== undefined && Object.keys(more).length === 0);
  // Only a failure is told.
  const {actsOfRun} = require('./told-run') as typeof import('./told-run');
  const acts = actsOfRun(steps);
  if (acts === undefined || servers === undefined || !isLogOnly) return undefined;
  const logs = Object.fromEntries(begins.map(([server, {log = ''}]) => [server, log]));
  return {lab, servers, logs, acts};
}

function offersFor(
  {id, role}: ServerRow, servers: readonly ServerRow[], lab: number,
): readonly Offer[] {
  const isLeader = role === 'leader';
  const submit = {says: 'submit', line: `submit … to ${id}`, written: 'x'};
  if (needsOf(lab).time === 'timers') return isLeader ? [submit] : [];
  if (isLeader) return [submit, {says: 'send AppendEntries', line: `${id} sends AppendEntries`}];
  if (elects({number: lab})) {
    return [{says: 'start election', line: `${id} stands for election`}];
  }
  const term = Math.max(...servers.map(({currentTerm}) => currentTerm ?? 0)) + 1;
  const votes = servers.map(server => server.id).filter(one => one !== id);
  return [{
    says: `lead term ${term}`,
    line: storyActOf(commits({number: lab})
      ? {kind: 'win', server: id, term, votes} : {kind: 'appoint', server: id, term}).line,
  }];
}

function expectationsOf({id, role, currentTerm, commitIndex}: ServerRow): readonly string[] {
  if (currentTerm === undefined) return [];
  return [
    `cluster.expectRole('${id}', '${role}');`, `cluster.expectTerm('${id}', ${currentTerm});`,
    ...(commitIndex ?? 0) === 0 ? [] : [`cluster.expectCommitIndex('${id}', ${commitIndex});`],
  ];
}
