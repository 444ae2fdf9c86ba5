/**
 * Remembers which code a replay token was printed for.
 *
 * Promises: losing the note costs only the sentence "same code: the same run".
 * Read next: cli/replay.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../host/folders.js';
import {modulesOf} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {readCacheFile, writeCacheFile} from '../system/cache-file.js';
import {isProgramSource} from '../system/source-names';

const folder = path.join(buildFolder, 'tokens');

/** A digest of the files a lab runs. */
export function digestOf(subject: Subject, lab: number): string {
  const hash = crypto.createHash('sha1');
  for (const [name, {file}] of Object.entries(modulesOf(subject, lab)).sort()) {
    hash.update(name).update('\0').update(fs.readFileSync(file)).update('\0');
  }
  if (subject.program?.sources !== undefined) hash.update(subject.program.words[0]);
  const {folder: place = '', command} = subject.program ?? {};
  const sources = command === undefined ? [] : fs.readdirSync(place, {withFileTypes: true})
    .filter(entry => entry.isFile() && isProgramSource(entry.name)).map(({name}) => name);
  for (const name of sources.sort()) {
    hash.update(`${command}\0${name}\0`).update(fs.readFileSync(path.join(place, name)));
  }
  return hash.digest('hex');
}

export function noteDigest(token: string, digest: string): void {
  writeCacheFile(path.join(folder, path.basename(token)), digest);
}

/** The digest noted for a token, or undefined. */
export function writtenDigest(token: string): string | undefined {
  return readCacheFile(path.join(folder, path.basename(token)))?.toString();
}
