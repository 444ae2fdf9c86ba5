/**
 * `flotilla run <file>`: runs one TypeScript file with the imports that the labs have.
 *
 * Promises: exit 0 if the file came to its end and its tests passed, else 1. Nothing is judged: the
 * file runs in a process of its own, with real time and the real console.
 * Read next: run-process.ts, that process.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../host/register.js';
import {refuseStoredHandIns} from '../scenario/course/stored-hand-ins';
import {findSubject} from '../scenario/subject';
import {EXIT} from './exit-codes';
import {leave} from './leave';
import {refuseHugeFile} from '../system/named-file';
import {progress} from '../system/progress';
import {WrongUse} from '../system/wrong-use';

const SKELETON = path.join(root, 'skeleton');
const REFERENCE = path.join(root, 'reference');

export async function runCommand(
  named: string, options: {readonly subject?: string},
): Promise<void> {
  const file = fileNamed(named);
  const solution = options.subject === undefined
    ? folderAround(file) : findSubject(options.subject).folder;
  const words = [
    '-r', path.join(root, 'harness/host/register.js'), path.join(__dirname, 'run-process.ts'),
    file, solution,
  ];
  progress.hide();
  const code = await new Promise<number>(resolve => {
    spawn(process.execPath, words, {stdio: 'inherit'}).on('close', (exit, signal) => {
      if (signal !== null) resolve(128 + os.constants.signals[signal]);
      else resolve(exit === 0 ? EXIT.passed : EXIT.failed);
    });
  });
  await leave(code);
}

/** Beside the person, or in `skeleton/`. @throws WrongUse */
function fileNamed(named: string): string {
  const file = [process.cwd(), SKELETON].map(folder => path.resolve(folder, named))
    .find(place => fs.existsSync(place));
  if (file === undefined) throw new WrongUse(`there is no file "${named}"`);
  if (fs.statSync(file).isDirectory()) {
    throw new WrongUse(`"${named}" is a folder: name a file in it`);
  }
  if (!/\.[jt]s$/.test(file)) {
    throw new WrongUse(`run takes a TypeScript file, whose name ends with .ts, not "${named}"`);
  }
  refuseStoredHandIns([file]);
  refuseHugeFile(named, fs.statSync(file).size);
  return fs.realpathSync(file);
}

/** Files that a file imports as `#solution/…` lie beside it, or above its folder `tests/`. */
function folderAround(file: string): string {
  const subject = [SKELETON, REFERENCE].find(folder => file.startsWith(folder + path.sep));
  if (subject !== undefined) return subject;
  const folder = path.dirname(file);
  return path.basename(folder) === 'tests' ? path.dirname(folder) : folder;
}
