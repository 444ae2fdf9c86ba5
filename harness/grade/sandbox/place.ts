/**
 * A place on this machine for one submission at a time: a folder and a range of user ids. A grader
 * may keep one for many, one after the other.
 *
 * Promises: no two places of a machine share a folder or a user id, whoever runs how many graders.
 * The folder belongs to the grader; what runs in the place may read what is there and change
 * nothing, and may not look into another place. A place whose grader was killed is swept by the
 * next grader that claims one: its processes first, then its files. Graders with different
 * temporary folders do not see each other's places, so root also locks a place's users in /run.
 * Each container has its own range of users. Containers with few ids have no room for that, so
 * confinement.ts also counts each sandbox's processes separately.
 * Read next: sandbox.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readFolderDeep} from '../../system/folder-entries';
import {FolderInUse, lockFolder} from '../../system/folder-lock';
import {rename} from '../../system/held-files.js';
import {spawnWithLimit} from '../../system/processes/limited-spawn';
import {listProcFolder, ownPidNamespace, readProcFile} from '../../system/processes/proc-files';
import {isRunning, markOfThisProcess} from '../../system/processes/process-mark';
import {removeFolder, removeNow} from '../../system/remove-folder.js';
import {temporaryFolder} from '../../system/temporary-folder';
import {findTool} from './tools';

/** Users of a place: one for each process that runs at the same time. */
const USERS = 64;
const PLACES = 200;
const PLACE_NAME = /^\d+$/;
/** Says in a place's folder whose it is. */
const OWNER = 'owner';
/** The folder of what all places share. */
const SHARED = 'shared';
/** What was last made before is of a version of the kit that is used no more. */
const SHARED_FOR_MS = 7 * 24 * 3_600_000;
/** Far from the ids that people and distributions use. */
const FIRST_USER = 1_878_100_000;
/** Where a container has few ids: above those that systems use, below `nobody`. */
const FIRST_USER_OF_FEW = 51_000;
/** Each namespace of processes has a range of this many ids. */
const RANGE_SIZE = PLACES * USERS;
/** The ranges end below 2 ** 31, because some tools read larger ids as negative. */
const RANGE_COUNT = 21_000;
/** Linux gives this inode to the machine's own namespace, and the lowest free ones to the rest. */
const FIRST_NAMESPACE = 0xEFFFFFFC;
/** These bits are CAP_SETUID, CAP_SETGID, CAP_KILL and CAP_CHOWN. */
const ROOT_CAPABILITIES = 0b1110_0001;

export class Place {
  private readonly busy = new Set<number>();

  /** @param shared a folder that is every place's of this machine, and stays. */
  constructor(
    readonly number: number, readonly folder: string, readonly shared: string,
    private unlockUsers: () => void = () => undefined,
  ) {}

  /** The group of all its users, which no one else is in. */
  get group(): number {
    return groupOf(this.number);
  }

  /** A user that no running process has. */
  takeUser(): number {
    for (let user = this.group + 1; user < this.group + USERS; user++) {
      if (this.busy.has(user)) continue;
      this.busy.add(user);
      return user;
    }
    throw new Error(`${USERS - 1} processes of one submission are running, and no more can start`);
  }

  giveBack(user: number): void {
    this.busy.delete(user);
  }

  /**
   * Makes a folder that is empty: if one of that name could not be removed, the name gets longer.
   * Its users may read and enter; a place is shut to everybody else.
   */
  makeFolder(name: string): string {
    const folder = path.join(this.folder, name);
    if (fs.existsSync(folder)) return this.makeFolder(`${name}-`);
    fs.mkdirSync(folder, {recursive: true, mode: 0o755});
    return folder;
  }

  /** Whether nobody has cleared it away since it was claimed. */
  get isHeld(): boolean {
    try {
      return fs.readFileSync(path.join(this.folder, OWNER), 'utf8') === markOfThisProcess();
    } catch {
      return false;
    }
  }

  /** Removes all folders that were made here. */
  clear(): void {
    for (const name of fs.readdirSync(this.folder).filter(one => one !== OWNER)) {
      removeFolder(path.join(this.folder, name));
    }
  }

  /** Gives the place up. */
  leave(): void {
    if (this.isHeld) removeFolder(this.folder);
    this.unlockUsers();
    this.unlockUsers = () => undefined;
  }
}

/** Files may have come from where only the grader reads, or be made with a strict umask. */
export function makeReadable(folder: string): void {
  const entries = readFolderDeep(folder);
  for (const entry of entries) {
    if (entry.isSymbolicLink()) continue;
    const file = path.join(entry.parentPath, entry.name);
    // The build of a program of lab 12 may have left an executable.
    const isRun = entry.isDirectory() || (fs.statSync(file).mode & 0o100) !== 0;
    fs.chmodSync(file, isRun ? 0o755 : 0o644);
  }
  fs.chmodSync(folder, 0o755);
}

/** @param wanted where to begin looking for a place that is free. */
export function claimPlace(wanted: number): Place {
  const base = baseFolder();
  fs.mkdirSync(path.join(base, SHARED), {recursive: true});
  fs.chmodSync(path.join(base, SHARED), 0o755);
  sweepPlaces();
  for (let number = wanted; number < wanted + PLACES; number++) {
    const place = tryClaim(base, number % PLACES);
    if (place !== undefined) return place;
  }
  throw new Error(`all ${PLACES} sandboxes in ${base} are in use: wait for other graders`);
}

/** A folder with an owner in it is moved to where the place is to be: one of several wins. */
function tryClaim(base: string, number: number): Place | undefined {
  const folder = path.join(base, String(number));
  if (fs.existsSync(folder)) return undefined;
  const unlockUsers = lockUsers(number);
  if (unlockUsers === undefined) return undefined;
  const made = fs.mkdtempSync(path.join(base, 'new-'));
  fs.writeFileSync(path.join(made, OWNER), markOfThisProcess(), {mode: 0o600});
  if (isRoot()) fs.chownSync(made, 0, groupOf(number));
  fs.chmodSync(made, 0o750);
  try {
    rename(made, folder);
    return new Place(number, folder, path.join(base, SHARED), unlockUsers);
  } catch {
    removeFolder(made);
    unlockUsers();
    return undefined;
  }
}

/**
 * Reserves a place's users on the whole machine, and ends what a killed grader has left of them.
 * Returns the function that frees them, or undefined if they cannot be had.
 */
function lockUsers(number: number): (() => void) | undefined {
  if (!isRoot() || process.platform !== 'linux') return () => undefined;
  let unlock: () => void;
  try {
    unlock = lockFolder(usersFolder(), String(number));
  } catch (error) {
    if (error instanceof FolderInUse) return undefined;
    throw error;
  }
  try {
    endAllOf(groupOf(number));
    return unlock;
  } catch {
    unlock();
    return undefined;
  }
}

/** Clears away what graders left that are no more. */
export function sweepPlaces(): void {
  const base = baseFolder();
  for (const name of fs.readdirSync(base).filter(one => one !== SHARED)) {
    const folder = path.join(base, name);
    if (isOwned(folder)) continue;
    // Renamed first: a place that was claimed a moment ago is not taken from its new owner.
    const swept = path.join(base, `swept-${process.pid}-${name}`);
    try {
      rename(folder, swept);
    } catch {
      continue;
    }
    if (isOwned(swept)) {
      rename(swept, folder);
      continue;
    }
    try {
      if (PLACE_NAME.test(name)) lockUsers(Number(name))?.();
      removeNow(swept);
    } catch {
      // A later grader will sweep it.
      rename(swept, folder);
    }
  }
  sweepSharedFolders(base);
}

/** An old folder may be in use while any place is held, because clocks jump and machines sleep. */
function sweepSharedFolders(base: string): void {
  const isAnyPlaceHeld = (): boolean => fs.readdirSync(base).some(name => PLACE_NAME.test(name));
  for (const name of fs.readdirSync(path.join(base, SHARED))) {
    const folder = path.join(base, SHARED, name);
    if (ageMs(folder) <= SHARED_FOR_MS || isAnyPlaceHeld()) continue;
    // A grader that starts now finds the whole folder or none of it.
    const swept = path.join(base, `swept-${process.pid}-${name}`);
    try {
      rename(folder, swept);
      if (isAnyPlaceHeld()) rename(swept, folder);
      else removeFolder(swept);
    } catch {
      // Another grader has swept it, or has made it again.
    }
  }
}

function ageMs(folder: string): number {
  return Date.now() - (fs.statSync(folder, {throwIfNoEntry: false})?.mtimeMs ?? Infinity);
}

/** Whether the grader that made the folder runs, or has not yet said who it is. */
function isOwned(folder: string): boolean {
  try {
    return isRunning(fs.readFileSync(path.join(folder, OWNER), 'utf8'));
  } catch {
    return ageMs(folder) < 60_000;
  }
}

/**
 * Ends every process of a user: one who may kill no others kills all it may.
 *
 * @throws Error if that could not be tried. That there was none to kill is well.
 */
export function endUser(user: number): void {
  const {error} = spawnWithLimit(findTool('setpriv'), [
    `--reuid=${user}`, `--regid=${user}`, '--clear-groups', findTool('kill'), '-KILL', '-1',
  ], {stdio: 'ignore', timeout: 10_000, env: {}, cwd: '/'});
  if (error === undefined) return;
  throw new Error(`cannot end a user's processes: ${error.message}`, {cause: error});
}

/** Ends every process of a place's users. */
function endAllOf(group: number): void {
  for (const name of listProcFolder()) {
    if (!/^\d+$/.test(name)) continue;
    const user = fs.statSync(`/proc/${name}`, {throwIfNoEntry: false})?.uid ?? 0;
    if (user > group && user < group + USERS) endUser(user);
  }
}

function groupOf(number: number): number {
  return firstUser() + number * USERS;
}

function firstUser(): number {
  const idCount = Number(readProcFile('self/uid_map').trim().split(/\s+/)[2] ?? Infinity);
  const first = FIRST_USER + rangeNumber() * RANGE_SIZE;
  return idCount > first + RANGE_SIZE ? first : FIRST_USER_OF_FEW;
}

/** Containers cannot see each other's locks, but no two live namespaces have the same inode. */
function rangeNumber(): number {
  const inode = Number(/\d+/.exec(ownPidNamespace())?.[0] ?? FIRST_NAMESPACE);
  return Math.abs(inode - FIRST_NAMESPACE) % RANGE_COUNT;
}

/** A container's root may lack the right to act for other users. It then counts as a plain user. */
export function isRoot(): boolean {
  if (process.getuid?.() !== 0) return false;
  const lowBits = /^CapEff:\s*\w*(\w\w)$/m.exec(readProcFile('self/status'))?.[1];
  if (lowBits === undefined) return true;
  return (Number.parseInt(lowBits, 16) & ROOT_CAPABILITIES) === ROOT_CAPABILITIES;
}

/** Process ids mean something on one machine only, and machines may share a folder. */
function machine(): string {
  const processes = ownPidNamespace();
  return crypto.createHash('sha256').update(`${os.hostname()} ${processes}`).digest('hex')
    .slice(0, 8);
}

function baseFolder(): string {
  const parent = [temporaryFolder(), '/tmp', '/var/tmp']
    .find(folder => !isRoot() || isOpenTo(folder)) ?? temporaryFolder();
  return ownFolder(parent, `flotilla-${process.getuid?.() ?? 0}-${machine()}`);
}

/** The folder of the locks on users. It must not depend on TMPDIR. */
function usersFolder(): string {
  const parent = ['/run', '/tmp', '/var/tmp'].find(isWritable) ?? temporaryFolder();
  return ownFolder(parent, `flotilla-users-${machine()}`);
}

function isWritable(folder: string): boolean {
  try {
    fs.accessSync(folder, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Others may not have made it before: in /tmp everybody may make folders. */
function ownFolder(parent: string, name: string): string {
  // Only the native function expands the short names of Windows. Deno needs the real path.
  const base = path.join(fs.realpathSync.native(parent), name);
  fs.mkdirSync(base, {recursive: true, mode: 0o711});
  const {uid} = fs.lstatSync(base);
  if (!fs.lstatSync(base).isDirectory() || uid !== (process.getuid?.() ?? uid)) {
    throw new Error(`${base} belongs to another user: remove it, or set TMPDIR to another folder`);
  }
  fs.chmodSync(base, isRoot() ? 0o711 : 0o700);
  return base;
}

/** Whether every user may go through a folder and all above it. */
export function isOpenTo(folder: string): boolean {
  for (let at = path.resolve(folder); ; at = path.dirname(at)) {
    const mode = fs.statSync(at, {throwIfNoEntry: false})?.mode ?? 0;
    if ((mode & 0o001) === 0) return false;
    if (at === path.dirname(at)) return true;
  }
}
