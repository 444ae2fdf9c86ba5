/**
 * Compiles a submission in the sandbox, once; afterwards it is only run.
 *
 * Promises: whatever a file does to the compiler, the trusted side only parses the bytes that came
 * back and writes them down. A file that drives the compiler into a limit twice is named, and the
 * others are compiled without it. Any other end without an answer is the grader's failure.
 * Read next: host/compile-guest.js, the other side.
 */
import fs from 'node:fs';
import path from 'node:path';
import {COUNTERS_ENDING, countersIfCheap} from '../../host/instrumenter/cached-counters';
import {compile} from '../../host/register.js';
import {removeFolder} from '../../system/remove-folder.js';
import {firstLabWith} from '../model/lab-files';
import {capture} from './captured';
import type {Captured} from './captured';
import type {Mount} from './confinement';
import {FailedStart} from './failed-start';
import {withoutFolder} from './guest-package';
import {BUILD_DEADLINE_MS, COMPILED_LIMIT, COMPILER} from './limits';
import type {Stage} from './stage';

/** After as many, the rest of a submission is not compiled either. */
const BOMBS = 3;

export interface Compiled {
  readonly code?: string;
  /** They are made here once, because a submission runs in dozens of processes. */
  readonly counters?: string | undefined;
  readonly error?: string;
  /** True if a limit of time or memory came before an answer. */
  readonly isByLimit?: true;
}

/**
 * What is known of one submission's files, by name and text. Of no other submission's: whoever
 * breaks the compiler could else say what the code of somebody else's file is.
 */
export type CompiledBefore = Map<string, Compiled>;

/** Compiles the files that the kit has added to a stage. */
export function compileAdded(stage: Stage): void {
  for (const file of filesIn(path.join(stage.folder, 'given'))) keep(file, compileOurs(file));
}

export async function compileStage(stage: Stage, known: CompiledBefore): Promise<void> {
  compileAdded(stage);
  const files = filesIn(stage.subject.folder);
  const keys = new Map(files.map(file => [file, keyOf(file, stage)]));
  const learn = (file: string, compiled: Compiled): void => {
    known.set(keys.get(file)!, compiled);
    keep(file, compiled);
  };
  for (const file of files) {
    const before = known.get(keys.get(file)!);
    if (before !== undefined) keep(file, before);
  }
  await compileShutIn(stage, files.filter(file => !known.has(keys.get(file)!)), learn);
}

function keyOf(file: string, stage: Stage): string {
  return `${path.relative(stage.subject.folder, file)}\0${fs.readFileSync(file, 'utf8')}`;
}

async function compileShutIn(
  stage: Stage, files: readonly string[], keep: (file: string, compiled: Compiled) => void,
): Promise<void> {
  let waiting = files;
  let suspect: string | undefined;
  // The native compiler takes all files at once, so what ended it is not known.
  let natively = true;
  for (let bombs = 0; waiting.length > 0;) {
    const {answers, stopped, code, stderr} = await compileAll(stage, waiting, {natively});
    answers.forEach((answer, n) => keep(waiting[n]!, answer));
    waiting = waiting.slice(answers.length);
    const [culprit, ...others] = waiting;
    if (culprit === undefined) return;
    if (natively) {
      natively = false;
      continue;
    }
    // On a busy machine it may have been nobody's fault.
    if (culprit !== suspect) {
      suspect = culprit;
      continue;
    }
    if (stopped === undefined) {
      throw new FailedStart(`the compiler ended without an answer (code ${code})`, stderr);
    }
    keep(culprit, {error: `the compiler ${stopped}`, isByLimit: true});
    waiting = others;
    if (bombs++ < BOMBS) continue;
    for (const file of others) {
      keep(file, {error: 'other files took the compiler too long', isByLimit: true});
    }
    return;
  }
}

/**
 * Always in the same order: no file of a lab before those of earlier ones. So what becomes of a
 * lab's files is the same whatever was handed in for later labs.
 */
function filesIn(folder: string): readonly string[] {
  const names = fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .filter(name => name.endsWith('.ts')).sort();
  const labOf = (name: string): number => firstLabWith(name.split(path.sep).join('/'));
  return names.sort((a, b) => Number(labOf(a) > labOf(b)) - Number(labOf(a) < labOf(b)))
    .map(name => path.join(folder, name));
}

const ours = new Map<string, Compiled>();

/** What stands in is our own code, the same for all submissions. */
function compileOurs(file: string): Compiled {
  const text = fs.readFileSync(file, 'utf8');
  let compiled = ours.get(text);
  if (compiled === undefined) {
    const code = withoutFolder(compile(file));
    compiled = {code, counters: countersIfCheap(code)};
    ours.set(text, compiled);
  }
  return compiled;
}

interface CompilerRun extends Captured {
  readonly answers: readonly Compiled[];
  readonly stderr: string;
}

async function compileAll(
  stage: Stage, files: readonly string[], {natively}: {readonly natively: boolean},
): Promise<CompilerRun> {
  const {packages: {compiler}, node} = stage.equipment;
  const native = natively ? nativeCompilerFor(stage) : NO_NATIVE_COMPILER;
  const {child, gone, stderr} = stage.start({
    executable: node, limits: COMPILER,
    arguments: [stage.inside(compiler, '/kit', 'harness/host/compile-guest.js'), ...native.words],
    mounts: [{outside: compiler, inside: '/kit'}, ...stage.mounts, ...native.mounts],
  });
  const names = files.map(file => stage.pathOf(file));
  const captured = await capture(child, JSON.stringify(names), {
    deadlineMs: BUILD_DEADLINE_MS, characters: COMPILED_LIMIT,
  });
  await gone;
  if (native.scratch !== undefined) removeFolder(native.scratch);
  const lines = captured.output.split('\n').slice(0, -1).slice(0, files.length);
  return {...captured, answers: lines.map(answerIn), stderr: await stderr};
}

interface NativeCompiler {
  /** The program, and the folder in which it may write. */
  readonly words: readonly string[];
  readonly mounts: readonly Mount[];
  /** That folder, if the program has no /tmp of its own. */
  readonly scratch?: string;
}

const NO_NATIVE_COMPILER: NativeCompiler = {words: [], mounts: []};

function nativeCompilerFor({equipment}: Stage): NativeCompiler {
  const {confinement, checkerProgram, node, place} = equipment;
  const mountOf = (name: string): Mount => ({
    outside: path.join(checkerProgram, name), inside: path.join(path.dirname(node.inside), name),
  });
  const program = mountOf(process.platform === 'win32' ? 'tsc.exe' : 'tsc');
  // The program wants this file beside the one that runs.
  const mounts = [program, mountOf('lib.d.ts')];
  if (!mounts.every(({outside}) => fs.existsSync(outside))) return NO_NATIVE_COMPILER;
  if (confinement.mounts) return {words: [program.inside, '/tmp'], mounts};
  const scratch = place.makeFolder('compiling');
  if (confinement.hasUsers) fs.chmodSync(scratch, 0o777);
  return {words: [program.outside, scratch], mounts, scratch};
}

function answerIn(line: string): Compiled {
  try {
    const {code, error} = JSON.parse(line) as Record<string, unknown>;
    if (typeof code === 'string') return {code, counters: countersIfCheap(code)};
    if (typeof error === 'string') return {error};
  } catch {
    // Said below.
  }
  return {error: 'the compiler gave an answer that is none'};
}

function keep(file: string, {code, counters, error}: Compiled): void {
  if (counters !== undefined) fs.writeFileSync(file + COUNTERS_ENDING, counters);
  if (code !== undefined) fs.writeFileSync(file.replace(/\.ts$/, '.js'), code);
  else fs.writeFileSync(`${file}.error`, error ?? '');
}
