/**
 * Tries out what a confinement really shuts, with a program that does what it must not be able to.
 *
 * Versions and privileges say little: a container may have bubblewrap and forbid namespaces. So a
 * tier is there if the program ran, answered, and got nowhere.
 * Read next: probe-inside.js, the program; obstacles.ts, what is said if it is not; confinement.ts.
 */
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import type {Readable} from 'node:stream';
import {removeFolder} from '../../system/remove-folder.js';
import type {Tier} from '../model/sandbox-identity';
import {capture} from './captured';
import type {Confinement, Mount, Program} from './confinement';
import {programForScript} from './deno';
import type {Wall} from './deno';
import {SERVERS} from './limits';
import {canSeeMemory} from './memory-used';
import {obstacleIn, obstacleOfDeno} from './obstacles';
import type {Trouble} from './obstacles';
import {endUser, makeReadable} from './place';
import type {Place} from './place';
import {parseShortage} from './process-shortage';
import {startProgram} from './start-program';

/** What a program got done that it should not: see probe-inside.js. */
const DEEDS = ['reads', 'writes', 'connects', 'signals', 'fills'] as const;
/** Tiers 1 and 2 allow the last three, because all ends with the program's namespaces. */
const DEEDS_AT_WALL = [
  'reads', 'writes', 'connects', 'signals', 'imports', 'spawns', 'stores', 'inspects',
] as const;
export type Deed = typeof DEEDS[number] | typeof DEEDS_AT_WALL[number];

/** What each tier must shut. */
const SHUT: Readonly<Record<Tier, readonly Deed[]>> = {
  1: DEEDS, 2: DEEDS, 3: ['reads', 'writes', 'signals', 'fills'], 4: [],
};
/** What the program may use, and what it tries to use: far more than Node itself does. */
const [MEMORY_MB, FILL_MB] = [64, 512];
/** Long: on a busy machine a good tier must not be taken for a lesser one. */
const PROBE_DEADLINE_MS = 60_000;
/** Characters of what is said when something does not start. */
const COMPLAINT_MOST = 2_000;
/** Processes ignore this signal by default, so it does no harm if it reaches the wrong one. */
const SIGNAL = 'SIGURG';

/** @param tell is given in a few words what stands in the way, if something does. */
export async function isAvailable(
  confinement: Confinement, place: Place, node: Mount,
  tell: (obstacle: string) => void = () => undefined,
): Promise<boolean> {
  const trouble = await findTrouble({confinement, place, node}, SHUT[confinement.report.tier]);
  if (trouble !== undefined) tell(obstacleIn(trouble));
  return trouble === undefined;
}

/** Returns undefined if the program ran under Deno and got nowhere. */
export async function findWallObstacle(setup: Setup): Promise<string | undefined> {
  const trouble = await findTrouble(setup, DEEDS_AT_WALL);
  return trouble && obstacleOfDeno(trouble);
}

interface Setup {
  readonly confinement: Confinement;
  readonly place: Place;
  readonly node: Mount;
  readonly wall?: Wall | undefined;
}

async function findTrouble(setup: Setup, shut: readonly Deed[]): Promise<Trouble | undefined> {
  const {deeds, complaint} = await tryOut(setup, shut);
  if (deeds === undefined) return {complaint, open: []};
  const open = shut.filter(deed => deeds[deed] !== false);
  return open.length === 0 ? undefined : {complaint, open};
}

interface Outcome {
  /** Undefined if it did not even run. */
  readonly deeds: Partial<Record<Deed, unknown>> | undefined;
  /** What was written to stderr. */
  readonly complaint: string;
}

/** Every user may read the bait and write to the program's folder, so only a wall can stop it. */
function layBait(folder: string): string {
  const bait = path.join(folder, 'node_modules/bait.json');
  fs.mkdirSync(path.dirname(bait));
  fs.writeFileSync(bait, '{}');
  makeReadable(folder);
  fs.chmodSync(path.join(folder, 'own'), 0o777);
  return bait;
}

async function tryOut(setup: Setup, shut: readonly Deed[]): Promise<Outcome> {
  const {confinement, place, wall} = setup;
  const parent = place.makeFolder('probe');
  const folder = path.join(parent, 'own');
  fs.mkdirSync(folder);
  fs.copyFileSync(path.join(__dirname, 'probe-inside.js'), path.join(folder, 'probe.cjs'));
  makeReadable(parent);
  const secret = wall === undefined ? path.join(place.folder, 'owner') : layBait(parent);
  const server = net.createServer(socket => socket.destroy());
  await new Promise<void>(resolve => { server.listen(0, '127.0.0.1', resolve); });
  const kept = confinement.mounts ? '/kit' : folder;
  const asked = {
    secret, port: (server.address() as net.AddressInfo).port,
    pid: process.pid, folder: kept, isAtWall: wall !== undefined,
    signal: shut.includes('signals') && wall === undefined ? SIGNAL : 0,
    fillMb: shut.includes('fills') && canSeeMemory() ? FILL_MB : 0,
  };
  let hasSignalArrived = false;
  const noteSignal = (): void => { hasSignalArrived = true; };
  process.on(SIGNAL, noteSignal);
  try {
    const program = programForScript({
      file: path.join(kept, 'probe.cjs'), arguments: [], v8Flags: [],
      mounts: [{outside: folder, inside: '/kit'}],
      limits: {...SERVERS, heapMb: 64, ...wall === undefined && {memoryMb: MEMORY_MB}},
    }, setup);
    const {deeds, complaint} = await run(confinement, place, program, JSON.stringify(asked));
    if (deeds?.signals !== true || asked.signal === 0) return {deeds, complaint};
    // In the sandbox's namespace, the grader's id may belong to one of the sandbox's own threads.
    return {deeds: {...deeds, signals: hasSignalArrived}, complaint};
  } finally {
    process.off(SIGNAL, noteSignal);
    server.close();
    removeFolder(parent);
  }
}

async function run(
  confinement: Confinement, place: Place, program: Program, asked: string,
): Promise<Outcome> {
  const user = confinement.hasUsers ? place.takeUser() : 0;
  const {child, tookTooMuch, findShortage} = startProgram(
    confinement, program, {user, group: place.group}, ['pipe', 'pipe', 'pipe']);
  let complaint = '';
  (child.stdio[2] as Readable | null)?.setEncoding('utf8').on('data', (text: string) => {
    complaint = (complaint + text).slice(0, COMPLAINT_MOST);
  });
  let output = '';
  try {
    ({output} = await capture(child, asked, {
      deadlineMs: PROBE_DEADLINE_MS, characters: 10_000,
    }));
  } catch (error) {
    complaint ||= (error as Error).message;
  }
  if (confinement.hasUsers) {
    if (output !== '') endUser(user);
    place.giveBack(user);
  }
  // A shortage must not lead to a weaker tier.
  const shortage = findShortage() ?? parseShortage(complaint);
  if (shortage !== undefined) throw shortage;
  try {
    const deeds = JSON.parse(output) as Partial<Record<Deed, unknown>>;
    return {deeds: {...deeds, fills: !tookTooMuch()}, complaint};
  } catch {
    return {deeds: undefined, complaint};
  }
}
