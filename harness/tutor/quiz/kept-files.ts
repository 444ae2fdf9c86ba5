/**
 * Keeps files that were made of a student's in the kit's own folder for what it can make again.
 *
 * Promises: the same texts are the same files, so they are compiled once. Those of code that has
 * changed are removed after a day.
 * Read next: own-code.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {removeFolder} from '../../system/remove-folder.js';
import {writeSharedFile} from '../../system/cache-file.js';
import type {Keep} from './own-code';

const DAY_MS = 24 * 60 * 60 * 1000;

export const keepFiles: Keep = texts => {
  const all = path.join(buildFolder, 'quiz');
  const digest = crypto.createHash('sha256').update(JSON.stringify(texts)).digest('hex');
  const folder = path.join(all, digest.slice(0, 16));
  fs.mkdirSync(folder, {recursive: true});
  const now = new Date();
  fs.utimesSync(folder, now, now);
  for (const name of fs.readdirSync(all)) {
    const other = path.join(all, name);
    if (now.getTime() - fs.statSync(other).mtimeMs > DAY_MS) removeFolder(other);
  }
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => {
    const file = path.join(folder, name);
    writeSharedFile(file, text);
    return [name, file];
  }));
};
