/**
 * Turns `--program "python3 raft.py"` into a subject, and starts a host for it.
 *
 * Promises: the command runs in the lab's folder, as it does in the grader. A command that names a
 * file of the folder where it was typed, and none of the lab's folder, runs there instead.
 * The whole path of a folder, in place of a command, means a solution of the Go labs.
 * Read next: home-host.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Host} from '../host/box';
import {allLabs} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import type {ServerProgram, Subject} from '../scenario/subject';
import {isFolder} from '../system/held-files.js';
import {WrongUse} from '../system/wrong-use';
import {splitCommand} from './command-line';
import {buildGoLabs} from './go-labs-build';
import {HomeHost} from './home-host';
import {onThisSystem} from './python-command';

export {onThisSystem};

/** @throws WrongUse */
export function withProgram(subject: Subject, command: string): Subject {
  const lab = allLabs().find(({isFromScratch}) => isFromScratch === true);
  if (lab?.elective === undefined) throw new WrongUse('--program needs lab 12, which is not here');
  if (path.isAbsolute(command) && fs.existsSync(command) && isFolder(command)) {
    return {...subject, program: buildGoLabs(command).program};
  }
  const words = onThisSystem(splitCommand(command, '--program'));
  const labFolder = path.join(subject.folder, lab.elective);
  const typedIn = process.env['INIT_CWD'] ?? process.cwd();
  const hasNamedFile = (folder: string): boolean => words.some(word =>
    !path.isAbsolute(word) && word !== '.' && fs.existsSync(path.join(folder, word)));
  const own = fs.existsSync(labFolder)
    ? {folder: labFolder, shownFolder: `${subject.name}/${lab.elective}`}
    : {folder: subject.folder, shownFolder: subject.name};
  const isTypedElsewhere = !hasNamedFile(own.folder) &&
    words.some(word => /[./\\]/.test(word)) && hasNamedFile(typedIn);
  const place = isTypedElsewhere ? {folder: typedIn, shownFolder: typedIn} : own;
  return {...subject, program: {command, words, ...place}};
}

/** @throws WrongUse if one of the labs runs TypeScript only. */
export function expectLabsOfPrograms(labs: readonly Lab[], command: string): void {
  if (labs.every(({isFromScratch}) => isFromScratch === true)) return;
  throw new WrongUse(`only lab 12 runs a program: npm test -- 12 --program "${command}"`);
}

/** @throws WrongUse if the program cannot be started, or does not speak the protocol. */
export async function startProgramHost(program: ServerProgram): Promise<Host> {
  const host = new HomeHost(program);
  await host.expectGreeting();
  return host;
}
