/**
 * `flotilla shards`: shows which group serves which shard of a running cluster, and moves shards.
 *
 * `flotilla cluster --groups` gets its groups from this file, too. A copy without lab 11 has
 * neither.
 * Promises: exit 0 when the shards are where they are wanted, or the mover has crashed as it was
 * told to; 1 if the mover did not get there; 2 if nothing was begun.
 * Read next: mover-run.ts; cluster-of-groups.ts.
 */
import {RAFT_FILES} from '../../../protocols/given-files';
import type {ClusterEvent} from '../cluster';
import {GroupsCheck} from './check/groups-check';
import type {GroupsCheckOptions} from './check/groups-check';
import {ClusterOfGroups} from './cluster-of-groups';
import type {GroupsOptions} from './cluster-of-groups';
import {groupModules} from './group-modules';
import type {GroupId} from './groups';
import {readGroupsFile} from './groups-folder';
import type {GroupsFile} from './groups-folder';
import {MoverFailed, MoverRun} from './mover-run';
import type {MoverOptions, Wanted} from './mover-run';
import {groupsAt} from './running-groups';
import type {RunningGroups} from './running-groups';
import {SHARDS} from './slots';
import {firstUnwritten} from '../../../scenario/modules-on-raft';
import {nearestName} from '../../../scenario/nearest-name';
import {leave, print} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {WrongUse} from '../../../system/wrong-use';

interface Given {
  readonly port?: string;
  readonly data?: string;
}

interface GivenForMover extends Given {
  readonly to?: string;
  readonly groups?: string;
  readonly crashAfter?: string;
}

/** `shards` and the commands below it share options, and any of them may have read one. */
interface BelowShards {
  readonly args: readonly string[];
  optsWithGlobals(): GivenForMover;
}

const COMMANDS = ['move', 'spread'];
const PORT_MOST = 65_535;
const QUESTIONS_MOST = 1_000;
/** Files of labs 1 to 7 that a server of a group runs. */
const SERVER_FILES = [...RAFT_FILES, 'driver', 'framing', 'transport']
  .map(file => `#solution/${file}`);
const GROUP_FILES = ['#solution/shards/shard-server'];
/** Words for --crash-after. They mean the same for every mover, and a count does not. */
const STEPS: ReadonlyMap<string, MoverOptions['crashAfter'] & string> =
  new Map([['freeze', 'Freeze'], ['install', 'Install'], ['drop', 'Drop']]);

/** @throws WrongUse if the code that the groups run is not written yet. */
export function clusterOfGroups(
  options: GroupsOptions, tell: (event: ClusterEvent) => void,
): ClusterOfGroups {
  expectWritten(options, GROUP_FILES);
  return new ClusterOfGroups(options, tell);
}

/** @throws WrongUse if any of the code is not written yet, movers and clients included. */
export function checkOfGroups(options: GroupsCheckOptions): GroupsCheck {
  const {subject: {folder}, raft} = options;
  expectWritten({subject: folder, ...raft === undefined ? {} : {raft}},
    [...GROUP_FILES, '#solution/shards/mover', '#solution/shards/shard-client']);
  return new GroupsCheck(options);
}

/** @param files of lab 11 */
function expectWritten(
  {subject, raft}: Pick<GroupsOptions, 'subject' | 'raft'>, files: readonly string[],
): void {
  const modules = groupModules(subject, raft ?? null);
  const ofRaft = firstUnwritten(modules, name => SERVER_FILES.includes(name));
  if (ofRaft !== undefined) {
    throw new WrongUse(`${ofRaft}, and groups run on the Raft of labs 3 to 7: write it first, or ` +
      'name a folder that has it with --raft');
  }
  const ofGroup = firstUnwritten(modules, name => files.includes(name));
  if (ofGroup !== undefined) throw new WrongUse(`${ofGroup} (lab 11)`);
}

export async function shardsCommand(
  given: Given, {args: [word]}: {readonly args: readonly string[]},
): Promise<void> {
  if (word !== undefined) throw new WrongUse(refusalOf(word));
  process.stdout.write(`${tableOf(await find(given))}\n`);
  await leave(0);
}

function refusalOf(word: string): string {
  if (word.startsWith('-')) return `unknown option '${word}'. See flotilla shards --help`;
  const meant = nearestName(word, COMMANDS);
  return `there is no command "shards ${word}"${meant === undefined
    ? `. There are ${COMMANDS.join(' and ')}` : `: did you mean ${meant}?`}`;
}

export async function moveCommand(
  shard: string, _own: GivenForMover, command: BelowShards,
): Promise<void> {
  const given = command.optsWithGlobals();
  expectNoMore(command.args.slice(1), 'move takes one shard at a time');
  const wanted = wholeNumber(shard, 'the shard to move', 0, SHARDS - 1);
  if (given.to === undefined) throw new WrongUse('name the group that is to have it: --to 2');
  const crashAfter = questionsIn(given);
  const cluster = await find(given);
  const to = groupNamed(given.to, cluster);
  await lead({cluster, wanted: {kind: 'move', shard: wanted, to}, ...crashAfter}, given);
}

export async function spreadCommand(_own: GivenForMover, command: BelowShards): Promise<void> {
  const given = command.optsWithGlobals();
  expectNoMore(command.args, 'spread takes its groups as --groups 1,2');
  const crashAfter = questionsIn(given);
  const cluster = await find(given);
  const groups = given.groups?.split(',').map(name => groupNamed(name.trim(), cluster)) ??
    cluster.groups.map(({id}) => id);
  const wanted: Wanted = {kind: 'spread', groups: [...new Set(groups)]};
  await lead({cluster, wanted, ...crashAfter}, given);
}

/** @throws WrongUse */
function expectNoMore([word]: readonly string[], rule: string): void {
  if (word !== undefined) throw new WrongUse(`"${word}" is one word too many: ${rule}`);
}

function questionsIn({crashAfter}: GivenForMover): Pick<MoverOptions, 'crashAfter'> {
  if (crashAfter === undefined) return {};
  const step = STEPS.get(crashAfter);
  if (step !== undefined) return {crashAfter: step};
  if (!/^\d+$/.test(crashAfter)) {
    throw new WrongUse(`--crash-after takes ${[...STEPS.keys()].join(', ')} or a number of ` +
      `questions, not "${crashAfter}"`);
  }
  return {crashAfter: wholeNumber(crashAfter, '--crash-after', 1, QUESTIONS_MOST)};
}

async function lead(options: Omit<MoverOptions, 'tell'>, given: Given): Promise<void> {
  const run = new MoverRun({...options, tell: print});
  try {
    const result = await run.run();
    if (result === 'crashed') {
      print('The mover has crashed. The next one that you start finishes its work');
    }
    print(`\n${tableOf(await find(given))}`);
    return await leave(0);
  } catch (error) {
    if (!(error instanceof MoverFailed)) throw error;
    process.stderr.write(`flotilla: ${error.message}\n`);
    return leave(1);
  }
}

/** @throws WrongUse if no cluster of groups runs there. */
async function find({port, data}: Given): Promise<RunningGroups> {
  if (port !== undefined && data !== undefined) {
    throw new WrongUse('--port and --data both name a cluster: give one of them');
  }
  const ports = data === undefined ? [wholeNumber(port ?? '7001', '--port', 1, PORT_MOST)]
    : portsIn(data);
  const found = await groupsAt(ports);
  const start = 'Start groups with: npm run cluster -- --groups 2';
  if (found === undefined) {
    throw new WrongUse(data === undefined
      ? `no server answers at port ${ports[0]}. ${start}; or name another port with --port`
      : `no server of ${data} is up. ${start} --data ${data}`);
  }
  if (found === 'other') throw new WrongUse(`there are no groups at port ${ports[0]}. ${start}`);
  return found;
}

/** Ports of all servers that the cluster in this folder had when it was started last. */
function portsIn(data: string): readonly number[] {
  let file: GroupsFile | undefined;
  try {
    file = readGroupsFile(data);
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
  if (file === undefined) throw new WrongUse(`${data} holds no cluster of groups`);
  const {port, groups, servers} = file;
  return Array.from({length: groups * servers}, (_, n) => port + n);
}

/** As people say it: 2 or G2. @throws WrongUse */
function groupNamed(name: string, {groups}: RunningGroups): GroupId {
  const found = groups.find(({id}) => id === `G${name.replace(/^g/i, '')}`);
  if (found !== undefined) return found.id;
  throw new WrongUse(`there is no group "${name}": the cluster has ` +
    groups.map(({id}) => id).join(', '));
}

function tableOf({configurations: {current, next}, groups}: RunningGroups): string {
  const rows = groups.map(({id, addresses, leader}) => {
    const shards = current.shards.flatMap((group, shard) => (group === id ? [shard] : []));
    return [id, `${leader} at port ${addresses[leader]!.port}`, shards.join(' ') || '-'];
  });
  const all = [['group', 'leader', 'shards'], ...rows];
  const widths = [0, 1].map(column => Math.max(...all.map(row => row[column]!.length)) + 3);
  const moves = next?.shards.flatMap((to, shard) => {
    const from = current.shards[shard]!;
    return from === to ? [] : [`Shard ${shard} is on its way from ${from} to ${to}`];
  }) ?? [];
  return [
    ...all.map(row => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('')),
    ...moves.length === 0 ? [] : ['', ...moves],
  ].join('\n');
}
