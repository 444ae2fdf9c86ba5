/**
 * Proves a student's copy: it works as a student meets it, and nothing in it gives anything away.
 *
 * Promises: what is handed out is not touched; the first thing that is not as it should be ends the
 * proof and is named.
 * Read next: leaks.ts; write-copy.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {cacheFolder, packageFolder} from '../host/folders.js';
import {counted} from '../world/text-layout';
import type {Lab} from '../scenario/labs';
import {kitBuild} from '../parts/build';
import {compilerEnvironment} from '../system/native-compiler.js';
import {run, runFlotilla, runNpm} from '../system/processes/run-command';
import type {Ran} from '../system/processes/run-command';
import {filesOf, isUnlocked, neededFiles} from './choice';
import type {Choice} from './choice';
import type {CopyFiles} from './copy-files';
import {solvedFile} from './finished-files';
import {leaksIn} from './leaks';
import {namesRefused} from './names';
import {isSameText} from './release-record';
import {writeFiles} from './write-copy';
import {warmUp} from '../scenario/labs';
import {writeTestCommand} from '../system/test-command';

/** The copy is not what it should be: what, and what was seen. */
export class NotProved extends Error {
  override readonly name = 'NotProved';
}

export interface ProofOptions {
  readonly choice: Choice;
  /** An empty folder, for a copy of the copy to run in. */
  readonly trial: string;
  /** Quick: the kit's own packages and cache, and the first two labs. */
  readonly extent: 'all' | 'quick';
  /** The last release. Its texts of the skeleton are out already, so they cannot leak now. */
  readonly released?: CopyFiles;
  /** Told one line for each thing that was proved. */
  readonly tell: (line: string) => void;
}

/** As `npm test` has it, but for all files. */
const TYPE_CHECKER = 'node_modules/typescript-native/bin/tsc';
const QUICK_LABS = 2;
/** A failure is told with the end of what the command printed. */
const LINES_SHOWN = 25;

/** @throws NotProved */
export async function prove(files: CopyFiles, options: ProofOptions): Promise<void> {
  proveContents(files, options);
  writeFiles(files, options.trial);
  await proveRuns(options);
}

/** What can be seen without running anything. @throws NotProved */
export function proveContents(
  files: CopyFiles, {choice, released, tell}: Pick<ProofOptions, 'choice' | 'released' | 'tell'>,
): void {
  const isOut = (file: string): boolean =>
    /^(?:skeleton|revised)\//.test(file) && isSameText(released?.get(file), files.get(file));
  const leaks = leaksIn(files, choice).filter(({file}) => !isOut(file));
  if (leaks.length > 0) {
    throw new NotProved(['something of the instructor\'s is in the copy:', ...leaks.map(
      ({file, source, text}) => `  ${file} has a piece of ${source}: ${text}`)].join('\n'));
  }
  tell(`in ${counted(files.size, 'file')} there is no piece of the reference, of hidden ` +
    'tests, of mutants or of the grader');
  const [refused] = namesRefused([...files.keys()]);
  if (refused !== undefined) throw new NotProved(`Windows cannot have such a file: ${refused}`);
  tell('every name can be a file on Windows');
}

async function proveRuns(options: ProofOptions): Promise<void> {
  const {choice, trial: folder, extent, tell} = options;
  const isQuick = extent === 'quick';
  if (isQuick) {
    linkPackages(folder);
    linkCache(folder);
  } else {
    const ran = expectCode(await runNpm(folder, ['ci', '--no-audit', '--no-fund']), 0);
    tell(`npm ci installs its packages${took(ran)}`);
  }
  const version = expectCode(await runFlotilla(folder, ['--version']), 0);
  expectText(version, new RegExp(`^${kitBuild().replace(/[.+]/g, '\\$&')}\\n$`));
  const types = expectCode(await run(folder, {
    command: `node ${TYPE_CHECKER}`, program: process.execPath,
    words: [TYPE_CHECKER, '--singleThreaded', '-p', 'tests'],
    variables: {GOGC: compilerEnvironment()['GOGC']},
  }), 0);
  tell(`its types are right as it is handed out${took(types)}`);
  // The short way would postpone some of the tests.
  if (choice.beginsOnShortWay === true) {
    expectCode(await runFlotilla(folder, ['status', '--way', 'full']), 0);
  }
  const warmedUp = expectCode(await testIn(folder, [warmUp.name]), 1);
  expectText(warmedUp, /flotilla replay warm-up-two-leaders-/);
  const labs = isQuick ? choice.labs.slice(0, QUICK_LABS) : choice.labs;
  // Electives run when they are named.
  const isNamed = isQuick || labs.some(({elective}) => elective !== undefined);
  const words = isNamed ? labs.map(({number}) => String(number)) : [];
  await proveUnwritten(folder, {choice, labs, words, tell});
  for (const {file} of filesOf(choice.labs)) {
    fs.writeFileSync(path.join(folder, 'skeleton', file), solvedFile(file, choice));
  }
  const written = expectCode(await testIn(folder, words), 0);
  const [, count] = expectText(written, /\n(\d+) passed, 0 failed\n$/);
  tell(`with the reference's files in it, all pass: ${count} of ${count}${took(written)}`);
}

interface Trial {
  readonly choice: Choice;
  readonly labs: readonly Lab[];
  readonly words: readonly string[];
  readonly tell: (line: string) => void;
}

/** A bare skeleton fails, and says in each lab what is not written yet. */
async function proveUnwritten(
  folder: string, {choice, labs, words, tell}: Trial,
): Promise<void> {
  const unwritten = labs.filter(lab => filesOf([lab]).some(({file}) => !isUnlocked(choice, file)));
  if (unwritten.length === 0) return;
  const ran = expectCode(await testIn(folder, [...words, '--verbose']), 1);
  expectText(ran, /^Subject: skeleton \(your code\)\n/m);
  // A course's given code may pass tests, and students keep it if the course takes it back.
  const hasGivenCode = filesOf(choice.labs).some(({file}) =>
    choice.ownSkeleton?.has(file) === true || fs.existsSync(path.join(folder, 'revised', file)));
  const isBare = !hasGivenCode && choice.unlocked.length === 0 && neededFiles(choice).length === 0;
  if (isBare) expectText(ran, /\n0 passed, \d+ failed\n$/);
  for (const {number} of unwritten) {
    expectText(ran, new RegExp(`^Lab ${number}[a-z]? [·-] .*\\n(?:(?!Lab \\d).*\\n)*?` +
      ' *not written yet: \\w+\\(\\)', 'm'));
  }
  const command = writeTestCommand({});
  tell(`${command} says what is not written yet in ${counted(unwritten.length, 'lab')}` +
    `, and exits with 1${took(ran)}`);
}

/** As a student starts them; a few labs are named, all of them are not. */
function testIn(folder: string, labs: readonly string[]): Promise<Ran> {
  return runNpm(folder, ['test', '--silent', ...labs.length === 0 ? [] : ['--', ...labs]]);
}

/** So that nothing has to be installed. What the packages need, Node finds beside the real ones. */
function linkPackages(folder: string): void {
  const text = fs.readFileSync(path.join(folder, 'package.json'), 'utf8');
  const {dependencies} = JSON.parse(text) as {readonly dependencies: object};
  for (const name of Object.keys(dependencies)) {
    const link = path.join(folder, 'node_modules', name);
    fs.mkdirSync(path.dirname(link), {recursive: true});
    fs.symlinkSync(packageFolder(name), link, 'junction');
  }
}

/** The cache is keyed by content, so the copy need not compile again what the kit has compiled. */
function linkCache(folder: string): void {
  const link = path.join(folder, 'node_modules/.cache/flotilla');
  if (!fs.existsSync(cacheFolder)) return;
  fs.mkdirSync(path.dirname(link), {recursive: true});
  fs.symlinkSync(path.resolve(cacheFolder), link, 'junction');
}

function expectCode(ran: Ran, code: number): Ran {
  if (ran.code === code) return ran;
  throw new NotProved(`${ran.command} ended with ${ran.code}, not ${code}:\n${endOf(ran)}`);
}

function expectText(ran: Ran, pattern: RegExp): RegExpExecArray {
  const found = pattern.exec(ran.output);
  if (found !== null) return found;
  throw new NotProved(`${ran.command} did not print ${String(pattern)}:\n${endOf(ran)}`);
}

function endOf({output}: Ran): string {
  return output.trimEnd().split('\n').slice(-LINES_SHOWN).map(line => `  ${line}`).join('\n');
}

function took({seconds}: Ran): string {
  return ` (${seconds} s)`;
}
