/**
 * The releases that a students' copy has had, read from its git history.
 *
 * Releases form a chain of commits that hold only the kit's files. An instructor's own commits are
 * merged with that chain and are never part of it.
 * Promises: changes nothing. The single commit of a copy from an earlier kit is release 1.
 * Read next: next-release.ts; write-copy.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Course} from '../scenario/course';
import {committedFiles, GitFailed, PlaceRefused, RELEASE_AUTHOR, runGit} from './copy-git';
import type {CopyFiles} from './copy-files';

export interface Release {
  readonly number: number;
  readonly commit: string;
  /** The kit that made it: '0.2.0+3f9a1c2'. */
  readonly kit: string;
  /** All labs that students have with it. */
  readonly labs: readonly number[];
  readonly newLabs: readonly number[];
}

export interface LastRelease extends Release {
  readonly files: CopyFiles;
  /** The copy's newest commit, which may be the instructor's. */
  readonly head: string;
}

/** The part of a copy's package.json that the kit reads. Earlier kits wrote less of it. */
export interface CopyRecord {
  readonly kit?: string;
  readonly build?: string;
  readonly course?: Course;
  readonly handout?: {
    readonly comments: string; readonly assistant: string; readonly unlock: readonly string[];
  };
}

/** Lists the releases, oldest first. A folder without a copy has none. @throws PlaceRefused */
export function listReleases(folder: string): readonly Release[] {
  const releases: Release[] = [];
  for (const commit of releaseCommits(folder)) {
    const labs = [...runGit(folder, ['ls-tree', '--name-only', commit, 'labs/'])
      .matchAll(/^labs\/(\d+)-/gm)].map(([, number]) => Number(number)).sort((a, b) => a - b);
    const {kit = '', build} = readCopyRecord(runGit(folder, ['show', `${commit}:package.json`]));
    releases.push({
      number: releases.length + 1, commit, kit: build === undefined ? kit : `${kit}+${build}`, labs,
      newLabs: labs.filter(lab => releases.at(-1)?.labs.includes(lab) !== true),
    });
  }
  return releases;
}

/** Returns undefined if the folder is no students' copy. @throws PlaceRefused */
export function readLastRelease(folder: string): LastRelease | undefined {
  const last = listReleases(folder).at(-1);
  if (last === undefined) return undefined;
  const [changed] = runGit(folder, ['diff', '--name-only', 'HEAD', '--']).split('\n');
  if (changed) {
    throw new PlaceRefused(`"${folder}" has changes that are not committed, such as ${changed}: ` +
      'commit them there, or take them back');
  }
  return {
    ...last, files: committedFiles(folder, last.commit),
    head: runGit(folder, ['rev-parse', 'HEAD']),
  };
}

export function readCopyRecord(packageText: string): CopyRecord {
  return (JSON.parse(packageText) as {readonly flotilla?: CopyRecord}).flotilla ?? {};
}

function releaseCommits(folder: string): readonly string[] {
  // Without a .git of its own, git would answer for a repository around the folder.
  if (!fs.existsSync(path.join(folder, '.git'))) return [];
  try {
    return runGit(folder, [
      'rev-list', '--topo-order', '--reverse', '--no-merges', `--author=${RELEASE_AUTHOR.email}`,
      '--ignore-missing', 'HEAD',
    ]).split('\n').filter(commit => commit !== '');
  } catch (error) {
    if (!(error instanceof GitFailed)) throw error;
    throw new PlaceRefused(`git cannot read "${folder}": ${error.said}`);
  }
}
