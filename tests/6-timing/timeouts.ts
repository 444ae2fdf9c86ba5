/**
 * What election timeouts must be like: from T to 2T, and drawn anew each time.
 *
 * Paper: §5.2.
 * Promises: a server may be late by SLACK_MS, never early. How it draws is not asked, only whether
 * its own timeouts differ among each other, by far more than looking at a clock can make them.
 * Read next: 02-standing.spec.ts.
 */
import type {TimedCluster} from '../../harness/protocols/raft/cluster/timed-cluster';
import type {ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {Because} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';
import type {FailureParts} from '../../harness/world/lab-failure';
import {SLACK_MS} from './candidacies';
import type {Candidacies, Candidacy} from './candidacies';

interface Waited {
  readonly candidacies: Candidacies;
  readonly server: ServerId;
  readonly fromMs: number;
  /** 'it started' */
  readonly since: string;
  /** Where to look: 'timing.start'. */
  readonly functions?: readonly string[];
}

const EARLY: Because = {
  source: '§5.2, §5.6',
  text: 'An election timeout must be many heartbeats long. Otherwise one late heartbeat forces a ' +
    'good leader to step down.',
};
const LATE: Because = {
  source: '§5.2, §5.6',
  text: 'Until a server stands for election there is no leader, and the cluster does nothing for ' +
    'its clients.',
};
const SPREAD: Because = {
  source: '§5.2',
  text: 'Two servers that have the same timeout start elections at the same moment, split the ' +
    'votes, and do so again and again. Random timeouts end this, if each of them is drawn ' +
    'separately.',
};

const FUNCTIONS = ['timing.electionTimerReset', 'timing.start'];

/** The first candidacy since `fromMs` came after T to 2T. */
export function expectDrawn(
  cluster: TimedCluster, {candidacies, server, fromMs, since, functions}: Waited,
): void {
  const next = candidacies.of(server).find(({atMs}) => atMs >= fromMs);
  expectInRange(cluster, {server, since, fromMs, next, functions});
}

/** Each candidacy came T to 2T after the one before, and not always after the same time. */
export function expectDrawnAnew(
  cluster: TimedCluster, candidacies: Candidacies, server: ServerId,
): void {
  const all = candidacies.of(server);
  if (all.length === 0) expectDrawn(cluster, {candidacies, server, fromMs: 0, since: 'it started'});
  all.forEach(({atMs, term}, n) => {
    const next = all[n + 1];
    if (next === undefined && n > 0) return;
    const since = `it stood in term ${term}`;
    expectInRange(cluster, {server, since, fromMs: atMs, next});
  });
  const waits = waitsBetween(all);
  const shortest = Math.min(...waits);
  const spreadMs = Math.max(...waits) - shortest;
  if (8 * spreadMs >= cluster.settings.electionTimeoutMs) return;
  throw new LabFailure({
    kind: 'contract', rule: 'timeouts-are-drawn-anew',
    claim: `${server} waited ${shortest}ms before each of ${waits.length} elections, give or ` +
      `take ${spreadMs}ms — draw a new timeout each time, from the whole range of ` +
      `${rangeOf(cluster)}.`,
    facts: all.slice(0, 4).map(({atMs, term}) =>
      ({who: server, what: `stood in term ${term}`, atMs})),
    why: SPREAD, functions: FUNCTIONS, ...findKeptTimeout(cluster, candidacies),
  });
}

function waitsBetween(all: readonly Candidacy[]): readonly number[] {
  return all.slice(1).map(({atMs}, n) => atMs - (all[n]?.atMs ?? 0));
}

/** Empty unless the timeouts differ between the servers, and each server always has the same. */
function findKeptTimeout(
  cluster: TimedCluster, candidacies: Candidacies,
): Pick<FailureParts, 'origin'> {
  const waitsByServer = cluster.servers.map(server => waitsBetween(candidacies.of(server)));
  const areAlike = (waits: readonly number[]): boolean =>
    waits.length > 1 && Math.max(...waits) - Math.min(...waits) <= SLACK_MS;
  if (!waitsByServer.every(areAlike) || areAlike(waitsByServer.flat())) return {};
  const times = cluster.servers.slice(0, 3)
    .map((server, n) => `${server} ${waitsByServer[n]?.[0]}ms`);
  return {
    origin: {
      text: 'The servers chose different timeouts, but each kept its first one: ' +
        `${times.join(', ')}.`,
      hint: 'Does your code keep the timeout in a field, or compute it from the server\'s name? ' +
        'Does electionTimerReset draw a new one on every call?',
      functions: ['timing.electionTimerReset'],
    },
  };
}

/**
 * More than two fifths of some 270 draws in one tenth of the range are no chance. With even draws
 * and a ticker of 10 ms that happens once in 10^27 runs; with the mean of two draws, which prefers
 * the middle, once in 10^10. Draws that are cut off at T fail in 1,999 runs of 2,000.
 */
const CROWDED_SHARE = 2 / 5;

/** The times between candidacies, of all servers, are spread over the whole range from T to 2T. */
export function expectSpread(cluster: TimedCluster, candidacies: Candidacies): void {
  const waits = cluster.servers.flatMap(server => waitsBetween(candidacies.of(server)));
  const widthMs = cluster.settings.electionTimeoutMs / 10;
  const crowdAt = (fromMs: number): number =>
    waits.filter(waitMs => waitMs >= fromMs && waitMs < fromMs + widthMs).length;
  const [fromMs = 0] = [...waits].sort((one, other) => crowdAt(other) - crowdAt(one));
  const count = crowdAt(fromMs);
  if (count <= CROWDED_SHARE * waits.length) return;
  throw new LabFailure({
    kind: 'contract', rule: 'timeouts-are-spread',
    claim: `${count} of ${waits.length} election timeouts lasted ${fromMs} to ` +
      `${fromMs + widthMs}ms — they must be spread over the whole range of ${rangeOf(cluster)}.`,
    facts: cluster.servers.slice(0, 3).map(server => {
      const first = waitsBetween(candidacies.of(server).slice(0, 9));
      return {who: server, what: `waited ${first.join(', ')}ms, and so on`};
    }),
    why: SPREAD, functions: FUNCTIONS, ...findKeptTimeout(cluster, candidacies),
    hint: 'Does every call of electionTimerReset draw a new number? If so, which numbers does ' +
      'your formula turn into the same timeout?',
  });
}

interface Wait {
  readonly server: ServerId;
  readonly since: string;
  readonly fromMs: number;
  readonly next: Candidacy | undefined;
  readonly functions?: readonly string[] | undefined;
}

function expectInRange(
  cluster: TimedCluster, {server, since, fromMs, next, functions = FUNCTIONS}: Wait,
): void {
  const {electionTimeoutMs} = cluster.settings;
  const waitedMs = (next?.atMs ?? cluster.nowMs) - fromMs;
  const isLate = next === undefined || waitedMs > 2 * electionTimeoutMs + SLACK_MS;
  if (!isLate && waitedMs >= electionTimeoutMs) return;
  const stood = next === undefined ? 'has not stood for election' : 'stood for election';
  throw new LabFailure({
    kind: 'contract', rule: 'timeouts-in-range', form: patternOf(`${stood} ${since}`),
    claim: `${server} ${stood} ${waitedMs}ms after ${since} — a server that hears from nobody ` +
      `must start an election after ${rangeOf(cluster)}.`,
    facts: [
      {who: server, what: `${since.replace(/^it /, '')}`, atMs: fromMs},
      ...(next === undefined ? []
        : [{who: server, what: `stood for election in term ${next.term}`, atMs: next.atMs}]),
    ],
    why: isLate ? LATE : EARLY, functions,
  });
}

function rangeOf({settings: {electionTimeoutMs}}: TimedCluster): string {
  return `${electionTimeoutMs} to ${2 * electionTimeoutMs}ms`;
}
