/**
 * Finds the packages in a checkout of the Go labs, whichever course and year it is from.
 *
 * Read next: go-labs-build.ts; extras/go-labs/go/shape.go, which checks the code itself.
 */
import fs from 'node:fs';
import path from 'node:path';
import {listFolder} from '../../system/folder-entries';
import {isFolder} from '../../system/held-files.js';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';
import {GO_LABS} from './languages';

/** The package is raft1 since 2025, and was raft before. */
const RAFT_PLACES = ['.', 'src/raft1', 'src/raft', 'raft1', 'raft'];
/** COS 418 has a copy of the labs for each assignment, as in assignment3/src/raft. */
const ASSIGNMENT = /^assignment\D?\d+$/i;

export interface GoSolution {
  readonly raftPackage: string;
  /** This folder also holds the helper packages. */
  readonly sources: string;
  /** The checkout has these too, but they are not tested. */
  readonly earlierPackages: readonly string[];
}

/** @throws WrongUse */
export function findGoSolution(folder: string): GoSolution {
  if (!isFolder(folder)) throw new WrongUse(`there is no folder ${folder}`);
  const direct = findRaftPackage(folder);
  const packages = direct === undefined ? findNestedRaftPackages(folder) : [direct];
  const raftPackage = packages.at(-1);
  if (raftPackage === undefined) {
    throw new WrongUse(`${folder} has no src/raft1/raft.go or src/raft/raft.go: name your ` +
      'checkout of the Go labs, or the folder of your raft.go');
  }
  const parent = path.dirname(raftPackage);
  const isInModule = ['go.mod', 'labrpc'].some(name => fs.existsSync(path.join(parent, name)));
  const sources = isInModule ? parent : raftPackage;
  return {raftPackage, sources, earlierPackages: packages.slice(0, -1)};
}

/** Lists the folders that may each hold a copy of the labs. Assignment 10 follows assignment 9. */
export function listLabCopies(folder: string): readonly string[] {
  return listFolder(folder)
    .filter(entry => !entry.isFile() && !entry.name.startsWith('.'))
    .map(entry => entry.name)
    .sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
}

/** Writes a package's path as Go does, on every system. */
export function describePackage(checkout: string, packageFolder: string): string {
  return escapeControls(path.relative(checkout, packageFolder).replaceAll(path.sep, '/'));
}

function findRaftPackage(folder: string): string | undefined {
  return RAFT_PLACES.map(place => path.join(folder, place))
    .find(place => fs.existsSync(path.join(place, GO_LABS.file)));
}

/** @throws WrongUse if there are several, and their names do not say which is the latest. */
function findNestedRaftPackages(folder: string): readonly string[] {
  const packages: string[] = [];
  let areAssignments = true;
  for (const name of listLabCopies(folder)) {
    const raftPackage = findRaftPackage(path.join(folder, name));
    if (raftPackage === undefined) continue;
    packages.push(raftPackage);
    areAssignments &&= ASSIGNMENT.test(name);
  }
  if (areAssignments || packages.length === 1) return packages;
  const names = packages.map(raftPackage => describePackage(folder, raftPackage));
  throw new WrongUse(`name one Raft in ${folder}: ${names.join(', ')}`);
}
