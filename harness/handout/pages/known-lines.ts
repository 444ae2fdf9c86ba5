/**
 * The lines that a kit or a course has had in its pages: in git's history, or in a release it made.
 *
 * A released line that a clone has never had was written in another clone.
 * Read next: lost-text.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {gitId} from '../../cli/finish-update.js';
import {hexDigest} from '../../host/surroundings';
import type {KitPath} from '../../parts/declaration';
import {readCacheFile, writeCacheFile} from '../../system/cache-file.js';
import {runUserGit} from '../../system/user-git';
import {textId} from '../release-record';

const TEXT_FILE = /\.(?:md|ts)$/;
/** A copy has its own points and line numbers, and lacks the links to absent labs. */
const ADAPTED = /[\d.]+(?= points| of them| \|)|(?<=\.ts:)\d+|\]\([^)]*\)|[[\]]/g;
const HASH_LENGTH = 10;

/** Maps the key of each line to the line. A picture counts as one line. */
export function keyLines(file: KitPath, content: Buffer | undefined): ReadonlyMap<string, string> {
  if (content === undefined) return new Map();
  if (!TEXT_FILE.test(file)) {
    const id = content.includes(0) ? gitId(content.toString('latin1')) : textId(content)!;
    return new Map([[id, '']]);
  }
  const lines = content.toString('utf8').split('\n').map(line => line.trim());
  return new Map(lines.filter(line => line !== '').map(line => [lineKey(line), line]));
}

function lineKey(line: string): string {
  const words = line.replace(ADAPTED, link => (link.includes('figures/') ? link : ''));
  return words.replace(/\s+/g, ' ').trim();
}

/** Returns the keys of all lines that a file has had up to the folder's current commit. */
export function readLinesInHistory(folder: string, file: KitPath): ReadonlySet<string> {
  const log = (form: string): string => runUserGit(folder, [
    '--literal-pathspecs', 'log', '--format=', '--full-history', '-m', '--no-color',
    '--no-ext-diff', '--no-textconv', '--no-abbrev', form, '--', file,
  ]).output ?? '';
  if (!TEXT_FILE.test(file)) return new Set(log('--raw').match(/\b[\da-f]{40}\b/g));
  return new Set(log('--patch').match(/(?<=^\+).*/gm)?.map(lineKey));
}

/** False for a shallow clone, and for a folder that only lies inside another repository. */
export function hasWholeHistory(folder: string): boolean {
  if (!fs.existsSync(path.join(folder, '.git'))) return false;
  return runUserGit(folder, ['rev-parse', '--is-shallow-repository']).output?.trim() === 'false';
}

/** The lines that releases from one folder have had. Losing the file only adds a question. */
export class ReleasedLines {
  private readonly hashes: Set<string>;

  constructor(private readonly memoryFile: string) {
    this.hashes = new Set(JSON.parse(String(readCacheFile(memoryFile) ?? '[]')) as string[]);
  }

  has(file: KitPath, key: string): boolean {
    return this.hashes.has(hashLine(file, key));
  }

  add(sources: ReadonlyMap<KitPath, Buffer>): void {
    const count = this.hashes.size;
    for (const [file, content] of sources) {
      for (const key of keyLines(file, content).keys()) this.hashes.add(hashLine(file, key));
    }
    if (this.hashes.size > count) writeCacheFile(this.memoryFile, JSON.stringify([...this.hashes]));
  }
}

function hashLine(file: KitPath, key: string): string {
  return hexDigest('sha1', [file, '\0', key]).slice(0, HASH_LENGTH);
}
