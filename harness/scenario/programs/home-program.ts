/**
 * Gives a subject the program that is its server in lab 12, and starts a host for it.
 *
 * Promises: without --program, it is the program that the grader would run.
 * The command of --program runs in the lab's folder. A command that names a file of the folder
 * where it was typed, and none of the lab's folder, runs there instead.
 * In place of a command, a main file such as raft.go means its language. The whole path of a folder
 * means a solution of the Go labs.
 * Read next: home-host.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Host} from '../../host/box';
import {languagesOfCourse} from '../course/course';
import type {Lab} from '../labs';
import {refuseStoredHandIns} from '../course/stored-hand-ins';
import type {ServerProgram, Subject} from '../subject';
import {subjectOptions} from '../token';
import {isFolder} from '../../system/held-files.js';
import {isProgramSource} from '../../system/source-names';
import {writeTestCommand} from '../../system/test-command';
import {WrongUse} from '../../system/wrong-use';
import {splitCommand} from './command-line';
import {buildGoLabs} from './go-labs-build';
import {buildProgram} from './home-build';
import {HomeHost} from './home-host';
import {ALL_STARTERS, findLanguage} from './languages';
import {defaultLanguage, findProgramLab, listLabFolder, programFolder} from './own-language';
import {onThisSystem} from './python-command';
import {isStarterName} from './starter-files';

export {onThisSystem};

/** The colon after a drive letter of Windows is none. */
const PATH_SEPARATORS = /[\s"'=;]|(?<!\b[a-z]):|:(?![\\/])/i;

/**
 * Returns the subject with the program of the language that the student writes, freshly built.
 * A subject in TypeScript comes back without a program.
 *
 * @param named the text of --program, which overrules that language.
 * @throws WrongUse if the build fails.
 */
export function withOwnProgram(subject: Subject, named?: string): Subject {
  if (named !== undefined) return withProgram(subject, named);
  const lab = findProgramLab();
  const language = lab && defaultLanguage(subject, lab);
  if (lab === undefined || language === undefined) return subject;
  return {...subject, program: buildProgram(subject, lab, language)};
}

/** @param named the text of --program. @throws WrongUse */
export function withProgram(subject: Subject, named: string): Subject {
  const lab = findProgramLab();
  if (lab === undefined) throw new WrongUse('--program needs lab 12, which is not here');
  refuseNamedHandIns([named], programFolder(subject, lab));
  const name = nameInLabFolder(named, programFolder(subject, lab));
  const isTypeScript = lab.files.some(({file}) => path.basename(file) === name);
  if (isTypeScript) return {...subject, namedProgram: name};
  return {...subject, namedProgram: named, program: findNamedProgram(subject, lab, named)};
}

/** A path may be a part of a word, as in a class path, `--file=…` or the text for `sh -c`. */
function refuseNamedHandIns(words: readonly string[], labFolder: string): void {
  const names = words.flatMap(word => [word, ...word.split(PATH_SEPARATORS)]).filter(Boolean);
  const folders = [labFolder, typedFolder()];
  refuseStoredHandIns(folders.flatMap(folder => names.map(name => path.resolve(folder, name))));
}

function findNamedProgram(subject: Subject, lab: Lab, named: string): ServerProgram {
  if (path.isAbsolute(named) && fs.existsSync(named) && isFolder(named)) {
    return buildGoLabs(named).program;
  }
  const file = nameInLabFolder(named, programFolder(subject, lab));
  const language =
    findLanguage([file], languagesOfCourse(lab.number)) ?? findLanguage([file], ALL_STARTERS);
  if (language === undefined) {
    const program = programOfCommand(subject, lab, named);
    refuseSourceAsCommand(program);
    return program;
  }
  if (!listLabFolder(subject, lab).includes(file)) {
    const advice = isStarterName(language.name) ? `: run npx flotilla unpack ${language.name}` : '';
    throw new WrongUse(`there is no ${named} in ${subject.name}/${lab.elective}${advice}`);
  }
  return buildProgram(subject, lab, language);
}

/** Turns './Raft.java' and 'skeleton/own-raft/Raft.java' into 'Raft.java'. Other text stays. */
function nameInLabFolder(named: string, labFolder: string): string {
  const name = path.basename(named);
  const file = path.resolve(labFolder, name);
  const leadsThere = [labFolder, typedFolder()].some(from => path.resolve(from, named) === file);
  return leadsThere && fs.existsSync(file) && !isScript(file) ? name : named;
}

/** The system would only say that there is no such command, although the file is there. */
function refuseSourceAsCommand({words: [first], folder}: ServerProgram): void {
  const file = path.resolve(folder, first);
  if (!isProgramSource(first) || !fs.existsSync(file) || isFolder(file)) return;
  const isPath = path.basename(first) !== first;
  if (isPath && isScript(file)) return;
  throw new WrongUse(`${first} is a source file, and the kit has no commands for it. Build it if ` +
    'it needs that, and give --program the command that starts it');
}

/** A script names its interpreter in its first line. */
function isScript(file: string): boolean {
  if (isFolder(file) || (fs.statSync(file).mode & 0o111) === 0) return false;
  return fs.readFileSync(file, 'latin1').startsWith('#!');
}

function typedFolder(): string {
  return process.env['INIT_CWD'] ?? process.cwd();
}

function programOfCommand(subject: Subject, lab: Lab, command: string): ServerProgram {
  const words = onThisSystem(splitCommand(command, '--program'));
  const labFolder = programFolder(subject, lab);
  refuseNamedHandIns(words, labFolder);
  const typedIn = typedFolder();
  const hasNamedFile = (folder: string): boolean => words.some(word =>
    !path.isAbsolute(word) && word !== '.' && fs.existsSync(path.join(folder, word)));
  const own = fs.existsSync(labFolder)
    ? {folder: labFolder, shownFolder: `${subject.name}/${lab.elective}`}
    : {folder: subject.folder, shownFolder: subject.name};
  const isTypedElsewhere = !hasNamedFile(own.folder) &&
    words.some(word => /[./\\]/.test(word)) && hasNamedFile(typedIn);
  const place = isTypedElsewhere ? {folder: typedIn, shownFolder: typedIn} : own;
  return {command, words, ...place};
}

/** @throws WrongUse if one of the labs runs TypeScript only. */
export function expectLabsOfPrograms(labs: readonly Lab[], command: string): void {
  if (labs.every(({isFromScratch}) => isFromScratch === true)) return;
  const advised = writeTestCommand({words: [12], options: subjectOptions(undefined, command)});
  throw new WrongUse(`only lab 12 runs a program: ${advised}`);
}

/**
 * @param hostForTypeScript runs the other labs of the same command.
 * @throws WrongUse if the program cannot be started, or does not speak the protocol.
 */
export async function startProgramHost(
  program: ServerProgram, hostForTypeScript?: Host,
): Promise<Host> {
  const host = new HomeHost(program);
  host.hostForTypeScript = hostForTypeScript;
  await host.expectGreeting();
  return host;
}
