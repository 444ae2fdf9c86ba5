/**
 * Builds a student's program at home, with the commands that the course's grader will use.
 *
 * Promises: a build runs on a copy in build/programs/, so it leaves nothing in the student's
 * folder. The copy is named by a digest of its sources, so an edit always gets a new build.
 * Read next: languages.ts; home-program.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {root} from '../../host/register.js';
import {versionsOfCourse} from '../course/course';
import type {Lab} from '../labs';
import type {ServerProgram, Subject} from '../subject';
import {copyFolder} from '../../system/copy-folder';
import {rename} from '../../system/held-files.js';
import {spawnWithLimit} from '../../system/processes/limited-spawn';
import {progress} from '../../system/progress';
import {removeFolder} from '../../system/remove-folder.js';
import {decodeSavedText} from '../../system/saved-text';
import {isProgramSource} from '../../system/source-names';
import {writeFilesInto} from '../../system/write-files';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';
import {splitCommand} from './command-line';
import {hostGoTarget} from './go-target';
import {describeNewerJava, explainJavaBuild, prepareJavaBuild, withClassPath} from './java-build';
import type {JavaBuild} from './java-build';
import {hasErrorInSource, listJavaErrors} from './java-errors';
import {JAVAC_OPTIONS_AT_HOME, isJavaTool} from './java-tools';
import {withoutJavaNotices} from './jvm-output';
import {BUILD_MINUTES, BUILD_VARIABLES, GIVEN_FILES, KIT_FOLDER} from './languages';
import type {NamedLanguage} from './languages';
import {programFolder} from './own-language';
import {onThisSystem} from './python-command';
import {utf8Locale} from './utf8-locale';

const BUILDS_FOLDER = path.join(buildFolder, 'programs');
/** Another command may still be running an earlier build. */
const BUILDS_KEPT = 20;
const ERROR_LINES_SHOWN = 12;
const FIRST_PANIC_ANSWER =
  'answer = encode(fields{"error": fmt.Sprintf("panic: %v (%s)", cause, placeOfPanic())})';

/** @throws WrongUse if the build fails. */
export function buildProgram(subject: Subject, lab: Lab, language: NamedLanguage): ServerProgram {
  const sources = programFolder(subject, lab);
  const shownFolder = `${subject.name}/${lab.elective}`;
  const words = onThisSystem(splitCommand(language.run, 'the command'));
  const program = {command: language.run, words, shownFolder, language: language.name};
  if (language.build === undefined) return {...program, folder: sources};

  const version = versionsOfCourse(lab.number)[language.name];
  const ofCourse = version === undefined ? language : {...language, version};
  const built = findOrBuild({sources, shownFolder, language: ofCourse, command: language.build});
  const javaWords = withClassPath(language, built);
  if (javaWords !== undefined) {
    // The options would fill the first line of every report.
    return {...program, command: 'java Raft', words: javaWords, folder: sources};
  }
  const executable = path.resolve(built, words[0]);
  if (words.length > 1 || !fs.existsSync(executable)) return {...program, folder: built, sources};
  // An executable can run in the student's folder, where they will look for files that it writes.
  return {...program, words: [executable], folder: sources};
}

interface Build {
  readonly sources: string;
  readonly shownFolder: string;
  readonly language: NamedLanguage;
  readonly command: string;
}

/** Returns the folder of the finished build. */
function findOrBuild(build: Build): string {
  fs.mkdirSync(BUILDS_FOLDER, {recursive: true});
  const fresh = fs.mkdtempSync(path.join(BUILDS_FOLDER, 'new-'));
  try {
    copySources(build, fresh);
    const [tool] = splitCommand(build.command, 'the build');
    const isJava = isJavaTool(tool, 'javac');
    const java = isJava ? prepareJavaBuild(tool, build.language, fresh) : undefined;
    // Another JDK or another release needs another build.
    const recipe = JSON.stringify([build.command, java]);
    const kept = path.join(BUILDS_FOLDER, digestBuild(fresh, recipe));
    if (fs.existsSync(kept)) return markAsUsed(kept);
    if (java === undefined) runBuild(build, fresh);
    else runJavaBuild(build, fresh, java);
    keepBuild(fresh, kept);
    removeOldBuilds();
    return kept;
  } finally {
    removeFolder(fresh);
  }
}

function copySources({sources, language}: Build, copy: string): void {
  const texts = new Map<string, Buffer>();
  for (const name of fs.readdirSync(sources).filter(isProgramSource)) {
    const file = path.join(sources, name);
    const isFile = fs.statSync(file, {throwIfNoEntry: false})?.isFile() === true;
    if (isFile) texts.set(name, Buffer.from(decodeSavedText(fs.readFileSync(file))));
  }
  const loop = texts.get(GIVEN_FILES.go);
  if (loop !== undefined) texts.set(GIVEN_FILES.go, withPrintedPanics(loop));
  writeFilesInto(copy, texts);
  if (language.kitFolder !== undefined) {
    copyFolder(path.join(root, language.kitFolder), path.join(copy, KIT_FOLDER));
  }
}

/** The first Go starter names only one line of a panic. Its copy prints the callers too. */
function withPrintedPanics(loop: Buffer): Buffer {
  const printStack = 'stack := make([]byte, 1<<16); ' +
    'os.Stderr.Write(stack[:runtime.Stack(stack, false)]); ';
  return Buffer.from(loop.toString().replace(FIRST_PANIC_ANSWER, answer => printStack + answer));
}

/** A folder may be shared with another system, as Windows shares it with WSL. */
function digestBuild(folder: string, command: string): string {
  const hash = crypto.createHash('sha1').update(`${process.platform} ${process.arch} ${command}`);
  for (const name of fs.readdirSync(folder, {recursive: true, encoding: 'utf8'}).sort()) {
    const file = path.join(folder, name);
    if (fs.statSync(file).isFile()) hash.update(`\0${name}\0`).update(fs.readFileSync(file));
  }
  return hash.digest('hex');
}

function runBuild(build: Build, folder: string): void {
  const output = tryBuild(build, folder);
  if (output !== undefined) throw makeBuildError(build, firstLines(output));
}

/** If the build for the course's release fails, a plain build shows whether that is the reason. */
function runJavaBuild(build: Build, copy: string, java: JavaBuild): void {
  let releaseErrors: string | undefined;
  if (java.release !== undefined) {
    const options = [...JAVAC_OPTIONS_AT_HOME, '--release', String(java.release)];
    const output = tryBuild(build, copy, options);
    if (output === undefined) return;
    // Only the plain build counts if javac has refused the option, as it does beside --system.
    if (hasErrorInSource(output)) releaseErrors = output;
  }
  const plainOutput = tryBuild(build, copy, JAVAC_OPTIONS_AT_HOME);
  if (plainOutput !== undefined) {
    // A newer Java can have errors that the course's does not have.
    const output = releaseErrors ?? plainOutput;
    const errors = explainJavaBuild(output, {sources: build.sources, copy});
    throw makeBuildError(build, errors.length > 0 ? errors : firstLines(output));
  }
  if (releaseErrors === undefined) return;
  throw makeBuildError(build, [...listJavaErrors(releaseErrors), ...describeNewerJava(java)]);
}

/** Returns the output if the build has failed. @throws WrongUse if it has not run to its end. */
function tryBuild(
  build: Build, folder: string, options: readonly string[] = [],
): string | undefined {
  const [tool, ...words] = onThisSystem(splitCommand(build.command, 'the build'));
  // The copy belongs to no workspace of Go, even if a folder above it has one.
  const goVariables = tool === 'go' ? {...hostGoTarget(), GOWORK: 'off'} : {};
  progress.show('Building');
  const {status, error, stdout, stderr} = spawnWithLimit(tool, [...options, ...words], {
    cwd: folder,
    env: {...process.env, ...utf8Locale(), ...BUILD_VARIABLES, ...goVariables},
    timeout: BUILD_MINUTES * 60_000,
  });
  if (error !== undefined) throw makeBuildError(build, [describeSpawnError(tool, error)]);
  return status === 0 ? undefined : stdout + stderr;
}

function makeBuildError({command, shownFolder}: Build, lines: readonly string[]): WrongUse {
  const shown = lines.map(escapeControls);
  return new WrongUse([`"${command}" failed in ${shownFolder}:`, ...shown].join('\n    '));
}

function firstLines(output: string): readonly string[] {
  const lines = withoutJavaNotices(output).trim().split(/\r?\n/);
  // Go puts the package's name above its errors.
  return lines.filter(line => !line.startsWith('# ')).slice(0, ERROR_LINES_SHOWN);
}

function describeSpawnError(tool: string, {code, message}: NodeJS.ErrnoException): string {
  if (code === 'ENOENT') return `There is no "${tool}" on the PATH.`;
  if (code === 'ETIMEDOUT') return `It was stopped twice, after ${BUILD_MINUTES} minutes each.`;
  return message;
}

function keepBuild(fresh: string, kept: string): void {
  try {
    rename(fresh, kept);
  } catch (error) {
    // Another command may have built the same sources meanwhile.
    if (!fs.existsSync(kept)) throw error;
  }
}

function markAsUsed(folder: string): string {
  const now = new Date();
  fs.utimesSync(folder, now, now);
  return folder;
}

function removeOldBuilds(): void {
  const folders = fs.readdirSync(BUILDS_FOLDER).map(name => path.join(BUILDS_FOLDER, name));
  const newestFirst = folders.sort((a, b) => usedAtMs(b) - usedAtMs(a));
  for (const old of newestFirst.slice(BUILDS_KEPT)) removeFolder(old);
}

function usedAtMs(folder: string): number {
  return fs.statSync(folder, {throwIfNoEntry: false})?.mtimeMs ?? 0;
}
