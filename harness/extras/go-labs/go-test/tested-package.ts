/**
 * Checks that a folder is a package of the Go labs whose tests can be simulated.
 *
 * Read next: command.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {listLabCopies} from '../../../scenario/programs/go-labs-layout';
import {listFolder} from '../../../system/folder-entries';
import {isFolder} from '../../../system/held-files.js';
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';

/** These are all the packages that the labs have had since 2016. */
const LAB_PACKAGES = [
  'kvsrv', 'kvsrv1', 'kvsrv1/lock', 'raft', 'raft1', 'kvraft1/rsm', 'kvraft', 'kvraft1',
  'shardmaster', 'shardctrler', 'shardkv', 'shardkv1',
];

/** @throws WrongUse */
export function expectTestedPackage(folder: string): void {
  if (!isFolder(folder)) throw new WrongUse(`there is no folder ${folder}`);
  if (isMapReduce(folder)) {
    throw new WrongUse('MapReduce needs real plugins and files, so run its tests as the lab says');
  }
  if (hasTests(folder)) return;
  let packages = listTestedPackages(folder, '');
  if (packages.length === 0) {
    packages = listLabCopies(folder).flatMap(name => listTestedPackages(folder, `${name}/`));
  }
  if (packages.length === 0) throw new WrongUse(`${folder} has no _test.go file`);
  throw new WrongUse(`name one package in ${folder}: ${escapeControls(packages.join(', '))}`);
}

function listTestedPackages(checkout: string, prefix: string): readonly string[] {
  return LAB_PACKAGES.flatMap(name => [`${prefix}${name}`, `${prefix}src/${name}`])
    .filter(name => hasTests(path.join(checkout, name)));
}

function isMapReduce(folder: string): boolean {
  if (['mr', 'mrapps'].includes(path.basename(folder))) return true;
  return fs.existsSync(path.join(folder, 'mrworker.go'));
}

function hasTests(folder: string): boolean {
  return isFolder(folder) && listFolder(folder).some(({name}) => name.endsWith('_test.go'));
}
