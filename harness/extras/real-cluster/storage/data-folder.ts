/**
 * The folder of a whole cluster: which cluster it is, and a folder for each of its servers.
 *
 * Promises: a folder that was a cluster's is used again only as it was: the same servers, each with
 * its records. A folder with anything else in it is left alone.
 * Read next: generation.ts, how an older copy of a part is found; cluster.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type {ServerId} from '../../../raft/messages';
import {namesInUse} from '../../../system/folder-entries';
import {rename} from '../../../system/held-files.js';
import {syncFolder} from '../../../system/sync-folder';
import {KV_LAB} from '../own-servers';
import type {ClusterGeneration, GenerationParts} from './generation';
import {FORMAT_VERSION, RecordFileError, WHAT_NOW} from './record-format';
import {createRecordFile} from './record-file';

export const CLUSTER_FILE = 'cluster.json';
/** A cluster of groups has this one, and a folder for each group. */
export const GROUPS_FILE = 'groups.json';
const FORMAT = 'flotilla cluster';

interface ClusterFile extends ClusterGeneration {
  readonly format: string;
  readonly version: number;
  readonly cluster: string;
  readonly servers: readonly ServerId[];
  /** The lab whose servers wrote the records. It is absent for lab 7. */
  readonly lab?: number | undefined;
}

export function folderOfServer(data: string, server: ServerId): string {
  return path.join(data, server);
}

/**
 * Makes the folder ready, or finds it ready, and returns the cluster's id.
 * @throws RecordFileError, one line for a person.
 */
export function prepareDataFolder(
  data: string, servers: readonly ServerId[], lab?: number,
): string {
  try {
    makeFolder(path.resolve(data));
    fs.accessSync(data, fs.constants.W_OK);
    const file = path.join(data, CLUSTER_FILE);
    if (!fs.existsSync(file)) return makeCluster(data, {servers, lab});
    return checkCluster(data, file, {servers, lab});
  } catch (error) {
    if (error instanceof RecordFileError) throw error;
    throw new RecordFileError(`cannot keep data in ${data}: ${(error as Error).message}`);
  }
}

/** Where the numbers stand that tell an older copy. */
export function generationOf(data: string, servers: readonly ServerId[]): GenerationParts {
  const file = path.join(data, CLUSTER_FILE);
  const read = (): ClusterFile => {
    const found = parse(fs.readFileSync(file, 'utf8'));
    if (found === undefined) throw new RecordFileError(damaged(file));
    return found;
  };
  return {
    servers, read, folderOf: server => folderOfServer(data, server),
    write: generation => {
      const {format, version, cluster, servers: all, lab} = read();
      writeCluster(file, {format, version, cluster, servers: all, lab, ...generation});
    },
  };
}

/** Node's own `recursive` never ends where the system can have no such folder: below /proc. */
export function makeFolder(folder: string): void {
  if (fs.existsSync(folder)) return;
  makeFolder(path.dirname(folder));
  fs.mkdirSync(folder);
}

type Members = Pick<ClusterFile, 'servers' | 'lab'>;

function checkCluster(data: string, file: string, {servers, lab}: Members): string {
  const found = parse(fs.readFileSync(file, 'utf8'));
  if (found?.format !== FORMAT) {
    throw new RecordFileError(damaged(file));
  }
  if (found.version !== FORMAT_VERSION) {
    throw new RecordFileError(`${file} has format version ${found.version}, and this kit reads ` +
      `only version ${FORMAT_VERSION}`);
  }
  if (found.lab !== lab) {
    const foundLab = found.lab ?? KV_LAB;
    throw new RecordFileError(`${data} holds a cluster of lab ${foundLab}: give another folder ` +
      `with --data, or --lab ${foundLab}`);
  }
  if (found.servers.length !== servers.length) {
    const {length} = found.servers;
    throw new RecordFileError(`${data} holds a cluster of ${length} servers, not of ` +
      `${servers.length}: give another folder with --data, or --servers ${length}`);
  }
  for (const server of servers) {
    const folder = folderOfServer(data, server);
    if (fs.existsSync(folder)) continue;
    throw new RecordFileError(`${folder} is missing: ${server} would forget ` +
      `what it has acknowledged. ${WHAT_NOW}`);
  }
  return found.cluster;
}

/** All that it says is in the servers' folders, too, so that an old one is as good. */
const CLUSTER_FILE_ALONE = `Nothing was changed. Put back ${CLUSTER_FILE} alone, from any copy ` +
  'of this data folder, or give another folder with --data';

function damaged(file: string): string {
  return `${file} is damaged, or not written by Flotilla. ${CLUSTER_FILE_ALONE}`;
}

function parse(text: string): ClusterFile | undefined {
  try {
    const found = JSON.parse(text) as ClusterFile;
    return Array.isArray(found.servers) && typeof found.cluster === 'string' ? found : undefined;
  } catch {
    return undefined;
  }
}

/** The cluster's own file comes last: until it is there, nothing was promised to anybody. */
function makeCluster(data: string, {servers, lab}: Members): string {
  if (fs.existsSync(path.join(data, GROUPS_FILE))) {
    throw new RecordFileError(`${data} holds a cluster of groups: give another folder with ` +
      '--data, or say how many groups with --groups');
  }
  const foreign = namesInUse(data).filter(name => !/^(S\d+|lock.*|lost\+found)$/.test(name));
  if (foreign.length > 0) {
    throw new RecordFileError(`${data} holds no cluster, and is not empty (${foreign[0]}): ` +
      'give another folder with --data');
  }
  const cluster = crypto.randomBytes(16).toString('hex');
  for (const server of servers) {
    refuseUsed(folderOfServer(data, server));
    createRecordFile(folderOfServer(data, server), {cluster, server});
  }
  writeCluster(path.join(data, CLUSTER_FILE),
    {format: FORMAT, version: FORMAT_VERSION, cluster, servers, lab});
  return cluster;
}

function writeCluster(file: string, content: ClusterFile): void {
  fs.writeFileSync(`${file}.new`, `${JSON.stringify(content)}\n`, {flush: true});
  rename(`${file}.new`, file);
  syncFolder(path.dirname(file));
}

/** What a first start that was cut short left behind is one line long. */
function refuseUsed(folder: string): void {
  const file = path.join(folder, 'records');
  if (!fs.existsSync(file)) return;
  if (fs.readFileSync(file, 'latin1').split('\n').length <= 2) return;
  throw new RecordFileError(
    `${folder} holds records, but ${CLUSTER_FILE} beside it is missing. ${CLUSTER_FILE_ALONE}`);
}
