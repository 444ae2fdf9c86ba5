/**
 * The data folder of a cluster of groups: which groups they are, and a folder for each of them.
 *
 * Promises: a folder is used again only as it was. Data of another cluster are left alone. A group
 * whose folder is from an older copy is found out, since shards may have come to it meanwhile.
 * Read next: ../storage/data-folder.ts, for the folder of one group; ../storage/generation.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type {Configuration} from '../../../guests/shards/messages';
import {namesInUse} from '../../../system/folder-entries';
import {rename} from '../../../system/held-files.js';
import {syncFolder} from '../../../system/sync-folder';
import {counted} from '../../../world/text-layout';
import {CLUSTER_FILE, GROUPS_FILE} from '../storage/data-folder';
import type {ClusterGeneration} from '../storage/generation';
import {RecordFileError} from '../storage/record-format';

const FORMAT = 'flotilla groups';
const VERSION = 1;

export interface GroupsFile {
  readonly format: string;
  readonly version: number;
  /** An id that no other cluster has. */
  readonly cluster: string;
  readonly groups: number;
  /** In each group. */
  readonly servers: number;
  /** The configuration in which the cluster began. */
  readonly first: Configuration;
  /** The first port for clients, when it was started last. */
  readonly port: number;
  /** The generation of each group at the last start or stop; empty before the first start. */
  readonly generations: Readonly<Record<string, number>>;
}

export type GroupsShape = Pick<GroupsFile, 'groups' | 'servers'>;

export function folderOfGroup(data: string, id: string): string {
  return path.join(data, id);
}

/** @returns undefined if the folder is new. @throws RecordFileError, one line for a person. */
export function readGroupsFile(data: string): GroupsFile | undefined {
  const file = path.join(data, GROUPS_FILE);
  if (!fs.existsSync(file)) return undefined;
  let found: Partial<GroupsFile> | undefined;
  try {
    found = JSON.parse(fs.readFileSync(file, 'utf8')) as Partial<GroupsFile>;
  } catch {
    found = undefined;
  }
  if (found?.format !== FORMAT) {
    throw new RecordFileError(`${file} is damaged, or not written by Flotilla. Nothing was ` +
      'changed. Put it back from any copy of this data folder, or give another one with --data');
  }
  if (found.version !== VERSION) {
    throw new RecordFileError(`${file} has format version ${found.version}, and this kit reads ` +
      `only version ${VERSION}`);
  }
  return found as GroupsFile;
}

/** @throws RecordFileError if the folder holds something else than these groups. */
export function expectGroups(
  data: string, {groups, servers}: GroupsShape, ids: readonly string[],
): GroupsFile | undefined {
  const found = readGroupsFile(data);
  if (found === undefined) {
    expectEmpty(data);
    return undefined;
  }
  if (found.groups !== groups || found.servers !== servers) {
    const wanted = inWords({groups, servers});
    throw new RecordFileError(`${data} holds ${inWords(found)}, not ${wanted}: give another ` +
      `folder with --data, or --groups ${found.groups} --servers ${found.servers}`);
  }
  const now = generationsIn(data, ids);
  const behind = ids.find(id => (now[id] ?? -1) < (found.generations[id] ?? -1));
  if (behind === undefined) return found;
  const state = now[behind] === undefined ? 'missing or empty'
    : 'older than the rest of the cluster';
  throw new RecordFileError(`${folderOfGroup(data, behind)} is ${state}: ${behind} would forget ` +
    'what it has acknowledged. Nothing was changed. Put back the whole data folder from a copy, ' +
    'or give another one with --data');
}

/** A group without a folder has none. */
export function generationsIn(
  data: string, ids: readonly string[],
): Readonly<Record<string, number>> {
  return Object.fromEntries(ids.flatMap(id => {
    const file = path.join(folderOfGroup(data, id), CLUSTER_FILE);
    if (!fs.existsSync(file)) return [];
    try {
      const {generation = 0} = JSON.parse(fs.readFileSync(file, 'utf8')) as ClusterGeneration;
      return [[id, generation]];
    } catch {
      // The group itself says that its file is damaged.
      return [[id, Infinity]];
    }
  }));
}

function expectEmpty(data: string): void {
  if (!fs.existsSync(data)) return;
  const names = namesInUse(data);
  if (names.includes(CLUSTER_FILE)) {
    throw new RecordFileError(`${data} holds a cluster without groups: give another folder with ` +
      '--data, or leave out --groups');
  }
  const foreign = names.find(name => !/^(lock.*|lost\+found)$/.test(name));
  if (foreign === undefined) return;
  throw new RecordFileError(
    `${data} holds no cluster, and is not empty (${foreign}): give another folder with --data`);
}

function inWords({groups, servers}: GroupsShape): string {
  return `${counted(groups, 'group')} of ${counted(servers, 'server')}`;
}

export function newGroupsFile(
  shape: GroupsShape, first: Configuration, port: number,
): GroupsFile {
  const {groups, servers} = shape;
  return {
    format: FORMAT, version: VERSION, cluster: crypto.randomBytes(16).toString('hex'), groups,
    servers, first, port, generations: {},
  };
}

export function writeGroupsFile(data: string, content: GroupsFile): void {
  const file = path.join(data, GROUPS_FILE);
  fs.writeFileSync(`${file}.new`, `${JSON.stringify(content)}\n`, {flush: true});
  rename(`${file}.new`, file);
  syncFolder(data);
}
