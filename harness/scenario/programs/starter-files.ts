/**
 * Puts the starter of a language into a student's folder for lab 12.
 *
 * Promises: it changes no file that the student writes. An outdated given file is replaced.
 * Read next: cli/unpack.ts; labs/12-own-raft/programs.md.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {folderOf} from '../labs';
import {isProgramSource} from '../../system/source-names';
import {WrongUse} from '../../system/wrong-use';
import {GIVEN_FILES, STARTER_LANGUAGES} from './languages';
import {findProgramLab, programFolder} from './own-language';

export function isStarterName(word: string): boolean {
  return Object.hasOwn(STARTER_LANGUAGES, word.toLowerCase());
}

/**
 * Returns the files to write, by their paths in the subject's folder: 'own-raft/raft.py'.
 * @throws WrongUse in a copy without lab 12.
 */
export function readStarterFiles(folder: string, language: string): ReadonlyMap<string, Buffer> {
  const lab = findProgramLab();
  if (lab === undefined) throw new WrongUse('starters are for lab 12, which is not here');
  const starter = path.join(root, 'labs', folderOf(lab), 'starters', language.toLowerCase());
  const files = new Map<string, Buffer>();
  for (const name of fs.readdirSync(starter).filter(isProgramSource).sort()) {
    const isGiven = Object.values(GIVEN_FILES).includes(name);
    if (!isGiven && fs.existsSync(path.join(programFolder({folder}, lab), name))) continue;
    files.set(`${lab.elective}/${name}`, fs.readFileSync(path.join(starter, name)));
  }
  return files;
}
