/**
 * Servers and clients of one world, with all that watches them.
 *
 * Read next: cluster/timed-cluster.ts, the verbs; checks/index.ts, what must hold.
 */
import {DEALT_VALUES} from '../../guests/awkward-values';
import {needsOf} from '../../scenario/labs';
import type {ServerRow} from '../../scenario/outcome';
import type {Ground, ServerDetails, Stage, TestJudge} from '../../scenario/protocol';
import {scaleFor} from '../../scenario/scale';
import type {World} from '../../world/world';
import {CallAnswers} from './cluster/call-answers';
import {Clients} from './cluster/clients';
import type {ClusterParts} from './cluster/cluster-parts';
import {RaftWatch} from './cluster/raft-watch';
import type {Extension, RaftCheck} from './cluster/raft-watch';
import {drawHeld} from './cluster/server-view';
import type {ServerView} from './cluster/server-view';
import {TimedCluster} from './cluster/timed-cluster';
import {GoalWatch} from './goals';
import {boxNames, serviceOf, settingsWith} from './options';
import type {RaftOptions, RaftVerbs} from './options';
import {leadersOf} from './stories/could-win';
import type {HarmWatch} from './stories/harm-watch';
import {RaftActs} from './stories/own-acts';

const soon = (): Promise<null> => Promise.resolve(null);

/** Answers of verbs that are left out of a run: nobody was asked for anything. */
const SPARED: NonNullable<Stage<RaftVerbs>['spared']> = {
  offer: soon, startElection: soon, replicate: soon,
  beginRead: server => ({box: server, method: 'read', done: true, error: 'spared'}),
  begin: (client, operation) => ({client, operation, isOver: true, outcome: undefined}),
};

/** Lab 13 has its own program and verbs, and voters that change. */
export interface RaftVariant<OwnCluster extends TimedCluster> {
  readonly program: string;
  readonly extension?: Extension;
  /** These checks see each event before Raft's own. */
  readonly firstChecks?: readonly RaftCheck[];
  createCluster(parts: ClusterParts): OwnCluster;
}

export function setRaftStage(ground: Ground, options: RaftOptions): Stage<RaftVerbs> {
  return setStageOn(ground, options, {
    program: 'server.ts', createCluster: parts => new TimedCluster(parts),
  });
}

export function setStageOn<OwnCluster extends TimedCluster>(
  ground: Ground, options: RaftOptions, variant: RaftVariant<OwnCluster>,
): Stage<RaftVerbs & {readonly cluster: OwnCluster}> {
  const {world, lab, specOf, isUnjudged = false} = ground;
  const isTimed = needsOf(lab).time === 'timers';
  const servers = boxNames('S', options.servers);
  const harm = isUnjudged ? newHarmWatch() : undefined;
  const {watch, requests} = watchServers(ground, {...options, ...variant}, harm);
  const cluster = variant.createCluster({
    world, watch, servers, isTimed, settings: settingsWith(options),
    hasClients: options.clients !== undefined,
    initial: options.initial ?? {}, specOf: id => specOf(id, variant.program),
  });
  const clients = new Clients({
    world, servers, clients: boxNames('C', options.clients), isAsked: options.clients !== undefined,
    specOf: id => ({...specOf(id, 'client.ts'), isClient: true}),
  });
  return {
    verbs: {cluster, clients}, spared: SPARED, requests, isUntimed: !isTimed,
    ownActs: new RaftActs(cluster, leadersOf(lab), harm, watch),
    boot: async () => {
      if (options.serversPlayed !== true) await cluster.boot();
      if (options.isVaried === true && servers.length > 0) {
        const {startAtScale} =
          require('./cluster/long-start') as typeof import('./cluster/long-start');
        const commands = serviceOf(options) === 'kv' ? [] : ground.dealtValues ?? DEALT_VALUES;
        await startAtScale(cluster, world, scaleFor(ground.seed), commands);
      }
      await clients.boot();
    },
    checkEnd: async () => {
      if (isUnjudged) return;
      await cluster.expectNoOpenReads();
      await cluster.expectTrueReports();
      if (servers.length > 0) loadChecks().expectLogMatching(watch.views, world.nowMs);
      clients.history.expectLinearizable();
    },
    rows: () => watch.views.map(view => rowOf(view, cluster.playedByTest)),
    detailsOf: server => detailsOf(cluster.view(server)),
    whatAllDid: () => cluster.whatAllDid(),
    judgeOfTests: () => judgeOfTests(cluster, world, isTimed),
  };
}

/** Only a student's own scenario needs one. */
function judgeOfTests(cluster: TimedCluster, world: World, hasTimers: boolean): TestJudge {
  const loaded = require('./cluster/test-mistakes') as typeof import('./cluster/test-mistakes');
  return new loaded.TestMistakes(cluster, world, hasTimers);
}

/** Only the report of a failure needs one. */
function newHarmWatch(): HarmWatch {
  const harm = require('./stories/harm-watch') as typeof import('./stories/harm-watch');
  return new harm.HarmWatch();
}

/** Labs 1 and 2 have no servers, and start sooner without the checks. */
function loadChecks(): typeof import('./checks') {
  return require('./checks') as typeof import('./checks');
}

function watchServers(
  {world, lab, reached}: Ground, options: RaftOptions & RaftVariant<TimedCluster>,
  harm: HarmWatch | undefined,
): {readonly watch: RaftWatch; requests(): number} {
  const servers = boxNames('S', options.servers);
  const watch = new RaftWatch(servers, () => world.nowMs, options.extension);
  let requests = 0;
  world.observe(new CallAnswers(() => world.nowMs));
  if (servers.length > 0) {
    const {raftChecks} = loadChecks();
    watch.add(...options.firstChecks ?? [], new GoalWatch(reached));
    watch.add({sent: (_server, _to, {type}) => { if (!type.endsWith('Results')) requests++; }});
    // A snapshot of changing members holds more than the notes.
    const isRecording = serviceOf(options) === undefined && options.snapshotEvery !== undefined &&
      options.extension === undefined;
    const ownRecords = needsOf(lab).records === 'student';
    watch.add(...harm !== undefined ? [harm]
      : raftChecks({servers, ownRecords, isRecording, isChecked: world.isChecked}));
    world.observe(watch);
  }
  return {watch, requests: () => requests};
}

function rowOf(view: ServerView, playedByTest: ReadonlySet<string>): ServerRow {
  const {id, isUp, incarnation} = view;
  const {role, currentTerm, votedFor, commitIndex, lastApplied} = view.state;
  if (playedByTest.has(id)) return {id, role: 'played by the test'};
  if (incarnation === -1) return {id, role: 'not started'};
  const log = drawHeld(view);
  return isUp
    ? {id, role, currentTerm, votedFor, commitIndex, lastApplied, log}
    : {id, role: 'crashed', currentTerm, votedFor, log};
}

function detailsOf(view: ServerView): ServerDetails {
  const log = view.log.map(({term, command}) => ({term, command: JSON.stringify(command)}));
  const {lastIncludedIndex: index, lastIncludedTerm: term} = view.state;
  const snapshot = index === 0 ? {} : {snapshot: `[${index}/${term}]`};
  return {bookkeeping: bookkeepingOf(view), log, ...snapshot};
}

/** A leader's knowledge of its followers, and a candidate's votes. A crash loses both. */
function bookkeepingOf({state, isUp}: ServerView): Readonly<Record<string, string>> {
  if (!isUp) return {};
  const {role, nextIndex, matchIndex, votesGranted} = state;
  const told = (table: Readonly<Record<string, number>>): string =>
    Object.entries(table).map(([id, index]) => `${id} ${index}`).join(', ');
  if (role === 'candidate') return {votesGranted: votesGranted.join(' ')};
  return role === 'leader' ? {nextIndex: told(nextIndex), matchIndex: told(matchIndex)} : {};
}
