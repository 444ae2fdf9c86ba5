/**
 * Tells a server's folder that is older than the cluster: one that was put back from a copy.
 *
 * A server that forgets what it has acknowledged can lose it for all: with a follower that never
 * had it, it is a majority. So a number rises each time the cluster starts and each time it stops.
 * It stands in cluster.json and in the folder of each server.
 * Promises: a folder whose number is behind is refused, and so are records that are not those the
 * server left at the last stop. A start or stop that was cut short anywhere does no harm. Folders
 * of earlier kits have no numbers, which counts as 0.
 * Does not see: a copy that was made while the cluster ran, if the cluster was then killed and
 * never stopped.
 * Read next: data-folder.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import type {ServerId} from '../../../raft/messages';
import {rename} from '../../../system/held-files.js';
import {syncFolder} from '../../../system/sync-folder';
import {RecordFileError, WHAT_NOW} from './record-format';

const FILE = 'generation';
const RECORDS = 'records';
const CLOSED = 'closed';
const TAIL_BYTES = 4_096;

/** In cluster.json. While it rises, servers may have either number or one between. */
export interface ClusterGeneration {
  readonly generation?: number;
  readonly next?: number;
}

/** In a server's folder. */
interface ServerGeneration {
  readonly generation: number;
  /** The records as they were left; absent while the cluster runs. */
  readonly left?: Left;
}

interface Left {
  readonly bytes: number;
  /** CRC-32 of the last bytes. */
  readonly tail: number;
}

export interface GenerationParts {
  readonly servers: readonly ServerId[];
  folderOf(server: ServerId): string;
  read(): ClusterGeneration;
  /** Resolves nothing: it is on the disk when it returns. */
  write(generation: ClusterGeneration): void;
}

/** @throws RecordFileError, one line for a person, and leaves everything as it was. */
export function refuseOlderFolders({servers, folderOf, read}: GenerationParts): void {
  const {generation: stated = 0, next = stated} = read();
  const found = servers.map(server => ({server, ...readFrom(folderOf(server))}));
  const numbers = found.map(({generation}) => generation);
  const latest = Math.max(...numbers);
  // A cluster.json that was put back alone does no harm: all that it says is in the folders, too.
  const isClusterFileOld = latest > next;
  const least = isClusterFileOld ? latest : stated;
  const behind = found.filter(({generation}) => generation < least).map(({server}) => server);
  if (behind.length === servers.length) {
    throw new RecordFileError(`cluster.json is newer than the folders of all servers. ${WHAT_NOW}`);
  }
  if (behind.length > 0) {
    const [is, they] = behind.length === 1 ? ['is', 'it'] : ['are', 'they'];
    throw new RecordFileError(`${behind.map(folderOf).join(' and ')} ${is} older than the rest ` +
      `of the cluster, so ${they} would forget what was acknowledged since. ${WHAT_NOW}`);
  }
  for (const {server, left} of found) {
    if (left !== undefined) refuseOthers(path.join(folderOf(server), RECORDS), left);
  }
}

/**
 * Raises the number everywhere.
 * @param isStopped whether no server runs, so that the records stay as they are now.
 */
export function raiseGeneration(
  {servers, folderOf, read, write}: GenerationParts, {isStopped}: {readonly isStopped: boolean},
): void {
  const {generation: stated = 0, next = stated} = read();
  const numbers = servers.map(server => readFrom(folderOf(server)).generation);
  const raised = 1 + Math.max(next, ...numbers);
  write({generation: Math.min(...numbers), next: raised});
  for (const server of servers) {
    const folder = folderOf(server);
    const left = isStopped ? leftIn(path.join(folder, RECORDS)) : undefined;
    const text = JSON.stringify({generation: raised, ...left === undefined ? {} : {left}});
    const file = path.join(folder, FILE);
    fs.writeFileSync(`${file}.new`, `${text}\n`, {flush: true});
    rename(`${file}.new`, file);
    syncFolder(folder);
  }
  write({generation: raised});
}

function readFrom(folder: string): ServerGeneration {
  const file = path.join(folder, FILE);
  if (!fs.existsSync(file)) return {generation: 0};
  try {
    const found = JSON.parse(fs.readFileSync(file, 'utf8')) as ServerGeneration;
    if (Number.isSafeInteger(found.generation)) return found;
  } catch {
    // It is damaged, and says so below.
  }
  throw new RecordFileError(`${file} is damaged. ${WHAT_NOW}`);
}

function leftIn(file: string): Left | undefined {
  if (!fs.existsSync(file)) return undefined;
  const {size: bytes} = fs.statSync(file);
  return {bytes, tail: tailOf(file, bytes)};
}

function tailOf(file: string, bytes: number): number {
  const from = Math.max(0, bytes - TAIL_BYTES);
  const tail = Buffer.alloc(bytes - from);
  const fd = fs.openSync(file, 'r');
  try {
    fs.readSync(fd, tail, 0, tail.length, from);
  } finally {
    fs.closeSync(fd);
  }
  return zlib.crc32(tail);
}

/** The server itself refuses in better words if its file is missing or cut off. */
function refuseOthers(file: string, left: Left): void {
  if (!fs.existsSync(file)) return;
  const {size} = fs.statSync(file);
  if (size < left.bytes && fs.existsSync(path.join(path.dirname(file), CLOSED))) return;
  if (size === left.bytes && tailOf(file, size) === left.tail) return;
  throw new RecordFileError(`${file} is not as its server left it: it may be of an older copy. ` +
    WHAT_NOW);
}
