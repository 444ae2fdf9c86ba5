/**
 * `flotilla cluster`: a real cluster of processes that redis-cli can talk to.
 *
 * Promises: exit 0 after a Ctrl-C, 1 if a server ended by itself, 2 if the cluster could not start
 * (one line says why). No process is left behind, and what was acknowledged is there next time.
 * Read next: cluster.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import type {CheckOptions} from './check/cluster-check';
import {Cluster, ClusterRefused} from './cluster';
import type {ClusterEvent, ClusterOptions} from './cluster';
import {FaultInjector} from './fault-injector';
import {freePorts} from './free-ports';
import {adviseOtherLabs, chooseLab} from './lab-choice';
import {
  describeServers, KV_LAB, loadOwnServers, loadTimingServers, MEMBERS_LAB, OWN_LAB, TIMING_LAB,
} from './own-servers';
import type {OwnServers} from './own-servers';
import type {KindOptions} from './server-options';
import {StatusLines} from './status-lines';
import {MEMBER_ORDERS, ordersInTurn} from './typed-orders';
import {loadService} from '../../parts/all-parts';
import {findSubject} from '../../scenario/subject';
import type {Subject} from '../../scenario/subject';
import {checkCluster} from './check-command';
import type {Check, CheckKind} from './check-command';
import {Interrupts} from '../../cli/interrupts';
import {leave, print} from '../../cli/leave';
import {swallowed, wholeNumber} from '../../cli/options';
import {hearTypedLines} from '../../cli/typed-input';
import {progress} from '../../system/progress';
import {WrongUse} from '../../system/wrong-use';

const SERVERS_MOST = 9;
const GROUPS_MOST = 9;
const PORT_MOST = 65_535;
/** As Redis does it. */
const SERVER_PORT_BEYOND = 10_000;
const KILL_EVERY_LEAST_MS = 200;
const SEED_MOST = 2 ** 31 - 1;

/** As given; what npm took for its own is added. */
export interface ClusterFlags {
  readonly lab?: string;
  readonly program?: string;
  readonly servers?: string;
  readonly groups?: string;
  readonly raft?: string;
  readonly subject?: string;
  readonly data?: string;
  readonly port?: string;
  readonly serverPort?: string;
  readonly killEvery?: string;
  readonly holdUnsynced?: boolean;
  readonly plain?: boolean;
  readonly check?: boolean;
  readonly seed?: string;
}

/** @throws WrongUse if a function is not written, or if --servers was given. */
export type PrepareMemberServers =
  (subject: Subject, servers?: string) => Pick<Chosen, 'servers' | 'kind' | 'check'>;

export interface Chosen {
  readonly subject: Subject;
  /** It is undefined for the servers of lab 7. */
  readonly own: OwnServers | undefined;
  /** Only lab 13 has a kind of servers and a check of its own. */
  readonly kind?: KindOptions;
  readonly check?: CheckKind;
  /** In each group, if there are groups. */
  readonly servers: number;
  readonly groups: number | undefined;
  /** The folder with the Raft files of groups, if it is not the subject's. */
  readonly raft: Subject | undefined;
  readonly data: string;
  readonly port: number;
  readonly serverPort: number;
  readonly killEveryMs: number | undefined;
  readonly holdUnsynced: boolean;
  readonly isPlain: boolean;
}

export function clusterCommand(given: ClusterFlags): Promise<void> {
  return runCluster(given, () => {
    throw new WrongUse('--groups needs lab 11, which is not part of this copy');
  });
}

/** @param loadGroups is called only for --groups, whose code belongs to lab 11. */
export async function runCluster(given: ClusterFlags, loadGroups: LoadGroups): Promise<void> {
  const seed = seedOfCheck(given);
  const chosen = await choose(given, {isCheck: seed !== undefined});
  if (seed !== undefined) return checkChosen({...chosen, seed}, given, loadGroups);
  const {killEveryMs, own} = chosen;
  const isLive = Boolean(process.stdout.isTTY) && !chosen.isPlain;
  // A server is down for as long as people can see it, but back before the next is killed.
  const restartAfterMs = killEveryMs === undefined ? 1_000 : Math.min(1_000, killEveryMs / 2);
  let hasFailed = false;
  const cluster = makeCluster({...chosen, restartAfterMs}, loadGroups, event => {
    hasFailed ||= event.kind === 'ended';
    lines.tell(withAdvice(event, own));
  });
  const lines: StatusLines = new StatusLines(process.stdout, () => cluster.view(), isLive);
  printHead(chosen);
  let isInterrupted = false;
  const interrupts = new Interrupts(() => cluster.killAll()).listen();
  const interrupted = interrupts.first;
  void interrupted.then(() => { isInterrupted = true; });
  try {
    await Promise.race([cluster.start(), interrupted]);
  } catch (error) {
    if (!(error instanceof ClusterRefused)) throw error;
    const advice = adviseOtherLabs(error.message, own?.code.lab);
    process.stderr.write(`flotilla: ${error.message}${advice}\n`);
    return leave(error.exitCode);
  }
  if (!isInterrupted) {
    print(`${introduction(chosen)}\n`);
    progress.hide();
    lines.begin();
    const orderParts = {cluster, stop: interrupts.take, table: () => lines.table()};
    const order = ordersInTurn(orderParts, text => lines.print(text));
    hearTypedLines(line => {
      lines.typed(line);
      if (line !== '') void order(line);
    });
  }
  const parts = 'parts' in cluster ? cluster.parts : [cluster];
  const faults = killEveryMs === undefined ? []
    : parts.map(part => new FaultInjector(part, killEveryMs));
  for (const fault of faults) void fault.begin();
  await Promise.race([interrupted, cluster.until(() => cluster.view().every(isGoneForGood))]);
  for (const fault of faults) fault.end();
  lines.stopping();
  await cluster.stop();
  lines.end();
  print(`All servers have stopped. Their data is in ${chosen.data}`);
  await leave(hasFailed ? 1 : 0);
}

function printHead({subject, own}: Chosen): void {
  print(`Subject: ${describeServers(subject, own)}`, ...own?.notes ?? []);
  print('Starting; the first time takes longer, because the code is compiled');
}

/** A server may start, and only then reach a function that is not written yet. */
function withAdvice(event: ClusterEvent, own: OwnServers | undefined): ClusterEvent {
  if (event.kind !== 'ended') return event;
  return {...event, line: event.line + adviseOtherLabs(event.line, own?.code.lab)};
}

/** Several clusters beside each other. */
type Groups = Pick<Cluster, 'addresses' | 'start' | 'view' | 'leader' | 'kill' | 'startAgain' |
  'until' | 'stop' | 'killAll'> & {readonly parts: readonly Cluster[]};

type LoadGroups = () => {
  clusterOfGroups(
    options: Omit<ClusterOptions, 'subject'> & {
      readonly subject: string; readonly groups: number; readonly raft?: string;
    }, tell: (event: ClusterEvent) => void,
  ): Groups;
  checkOfGroups(
    options: CheckOptions & {readonly groups: number; readonly raft?: string},
  ): Check;
};

async function checkChosen(
  all: Chosen & {readonly seed: number}, given: ClusterFlags, loadGroups: LoadGroups,
): Promise<never> {
  const {groups, raft, ...chosen} = {...all, ...await portsOfCheck(given, all)};
  if (groups === undefined) return checkCluster(chosen, chosen.check);
  if (groups === 1) {
    throw new WrongUse('--check moves shards between groups: give it --groups 2, or no --groups');
  }
  return checkCluster(chosen, {
    introduction: 'For half a minute clients write and read, while shards move, movers crash and ' +
      'servers are killed.',
    make: options => loadGroups().checkOfGroups({
      ...options, groups, ...raft === undefined ? {} : {raft: raft.folder},
    }),
  });
}

function makeCluster(
  {groups, raft, subject, ...options}: Chosen & {readonly restartAfterMs: number},
  loadGroups: LoadGroups, tell: (event: ClusterEvent) => void,
): Cluster | Groups {
  if (groups === undefined) {
    return new Cluster({...options, subject: subject.named ?? subject.name}, tell);
  }
  return loadGroups().clusterOfGroups({
    ...options, groups, subject: subject.folder, ...raft === undefined ? {} : {raft: raft.folder},
  }, tell);
}

/** All servers have ended by themselves: there is nothing left to show. */
function isGoneForGood({pid, willRestart}: {pid: number | null; willRestart: boolean}): boolean {
  return pid === null && !willRestart;
}

async function choose(given: ClusterFlags, purpose: {readonly isCheck: boolean}): Promise<Chosen> {
  const text = (name: keyof ClusterFlags & string, option: string): string | undefined =>
    (given[name] as string | undefined) ?? swallowed(option);
  const isSet = (name: 'holdUnsynced' | 'plain', option: string): boolean =>
    given[name] === true || swallowed(option) === 'true';
  const subject = findSubject(text('subject', 'subject'));
  const groupsText = text('groups', 'groups');
  const groups = groupsText === undefined ? undefined
    : wholeNumber(groupsText, '--groups', 1, GROUPS_MOST);
  const raft = text('raft', 'raft');
  if (raft !== undefined && groups === undefined) {
    throw new WrongUse('--raft is for --groups: without groups all files are the subject\'s');
  }
  const program = text('program', 'program');
  const lab = chooseLab({lab: text('lab', 'lab'), program, groups});
  const count = text('servers', 'servers');
  const members = lab !== MEMBERS_LAB ? undefined
    : (loadService('extras/real-cluster/members') as PrepareMemberServers)(subject, count);
  const servers = members?.servers ?? wholeNumber(count ?? '3', '--servers', 1, SERVERS_MOST);
  const all = servers * (groups ?? 1);
  const portMost = PORT_MOST - all + 1;
  const port = wholeNumber(text('port', 'port') ?? '7001', '--port', 1, portMost);
  const beyond = port + SERVER_PORT_BEYOND;
  const serverPort = wholeNumber(
    text('serverPort', 'server-port') ??
      String(beyond <= portMost ? beyond : port - SERVER_PORT_BEYOND),
    '--server-port', 1, portMost);
  if (Math.abs(port - serverPort) < all) {
    throw new WrongUse(`--port ${port} and --server-port ${serverPort} are too close: each is ` +
      `the first of ${all}`);
  }
  const killEvery = text('killEvery', 'kill-every');
  const killEveryMs = killEvery === undefined ? undefined : duration(killEvery);
  let own: OwnServers | undefined;
  if (lab === OWN_LAB) own = await loadOwnServers(subject, program);
  if (lab === TIMING_LAB) own = await loadTimingServers(subject, purpose);
  const name = nameForData(subject, lab, own);
  return {
    ...members, subject, own, servers, groups, port, serverPort, killEveryMs,
    raft: raft === undefined ? undefined : findSubject(raft),
    data: path.resolve(text('data', 'data') ?? path.join(
      'cluster-data', `${name}-${groups === undefined ? '' : `${groups}x`}${servers}`)),
    holdUnsynced: isSet('holdUnsynced', 'hold-unsynced'),
    isPlain: isSet('plain', 'plain'),
  };
}

function nameForData({name}: Subject, lab: number, own: OwnServers | undefined): string {
  if (lab === KV_LAB) return name;
  const withLab = `${name}-lab${lab}`;
  return own?.language === undefined ? withLab : `${withLab}-${own.language}`;
}

/** Options that a check decides for itself. */
const NOT_WITH_CHECK = {
  data: '--data', killEvery: '--kill-every', holdUnsynced: '--hold-unsynced',
} as const;

/** Undefined if no check is asked for. Any seed will do, and the check says which it took. */
function seedOfCheck(given: ClusterFlags): number | undefined {
  const isCheck = given.check === true || swallowed('check') === 'true';
  const seed = given.seed ?? swallowed('seed');
  if (!isCheck) {
    if (seed === undefined) return undefined;
    throw new WrongUse('--seed is for --check: only a check draws its questions and faults');
  }
  for (const [name, option] of Object.entries(NOT_WITH_CHECK)) {
    if ((given[name as keyof ClusterFlags] ?? swallowed(option.slice(2))) === undefined) {
      continue;
    }
    throw new WrongUse(`--check does without ${option}: it has a folder and faults of its own`);
  }
  return seed === undefined ? crypto.randomInt(SEED_MOST)
    : wholeNumber(seed, '--seed', 0, SEED_MOST);
}

/** Ports that nobody uses, unless a person names some: a check can run beside a cluster. */
async function portsOfCheck(
  given: ClusterFlags, {port, serverPort, servers, groups = 1}: Chosen,
): Promise<Pick<Chosen, 'port' | 'serverPort'>> {
  const named = given.port ?? given.serverPort ?? swallowed('port') ?? swallowed('server-port');
  if (named !== undefined) return {port, serverPort};
  const all = groups * servers;
  const first = await freePorts(2 * all);
  return {port: first, serverPort: first + all};
}

/** In ms. */
const UNITS: Readonly<Record<string, number>> = {ms: 1, s: 1_000, m: 60_000};

function duration(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(ms|s|m)$/.exec(text) ?? [];
  const ms = Number(number) * (UNITS[unit ?? ''] ?? Number.NaN);
  if (ms >= KILL_EVERY_LEAST_MS && ms < 2 ** 31) return ms;
  throw new WrongUse('--kill-every takes a time of at least 200ms, such as 500ms, 2s or 1m, ' +
    `not "${text}"`);
}

/** What a person can do now. */
function introduction(
  {groups, servers, data, port, holdUnsynced, killEveryMs, kind}: Chosen,
): string {
  const shape = servers === 1 ? 'One server' : `${servers} servers`;
  return [
    groups === undefined ? `${shape}, data in ${data}`
      : `${groups === 1 ? 'One group' : `${groups} groups`}, ${shape.toLowerCase()} in each, ` +
        `data in ${data}`,
    ...holdUnsynced ? ['Records that are not synced stay in memory, and kill -9 loses them.'] : [],
    ...killEveryMs === undefined ? [] : [
      `Every ${killEveryMs / 1_000} s one of them is killed, ${servers > 2
        ? 'but no more than a minority is down at a time.'
        : 'and until it is back nobody leads.'}`,
    ],
    'Type set foo 42, get foo, kill S1, status or help, each with Enter. Ctrl-C stops all.',
    ...kind === undefined ? [] : [`To see and change who votes, type one of: ${MEMBER_ORDERS}`],
    `Redis clients find the servers, too: redis-cli -c -p ${port} get foo`,
    ...groups === undefined ? [] : [
      'In another terminal, npx flotilla shards shows who serves what, and moves shards' +
        `${port === 7001 ? '' : ` (--port ${port})`}.`,
    ],
  ].join('\n');
}
