/**
 * Builds a program of lab 12 from a solution of the Go labs.
 *
 * Promises: it writes only into the kit's build folder, and uses no network.
 * Read next: labs/12-own-raft/go-labs.md.
 */
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {root} from '../../host/register.js';
import {refuseStoredHandIns} from '../course/stored-hand-ins';
import type {ServerProgram} from '../subject';
import {rename, uniqueName} from '../../system/held-files.js';
import {progress} from '../../system/progress';
import {removeFolder, removeNow} from '../../system/remove-folder.js';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';
import {findGoSolution} from './go-labs-layout';
import {hostGoTarget} from './go-target';
import {BUILD_VARIABLES, GO_LABS, GO_LABS_FLAGS, throwIfBuilderPanicked} from './languages';
import {isNewer, versionIn} from './versions';

/** Another command may still be running an earlier program. */
const PROGRAMS_KEPT = 20;
/** A person's settings for their own module must not reach the copy. */
const GO_VARIABLES = {
  ...BUILD_VARIABLES, GO111MODULE: 'on', GOWORK: 'off', GOFLAGS: GO_LABS_FLAGS,
};

/** The builder prints this as JSON. */
export interface GoLabsParts {
  /** Their letters: 'cd'. */
  readonly unwrittenParts: string;
  /** It is false for the labs before 2021 and for COS 418, which have no part D. */
  readonly hasSnapshots: boolean;
}

interface GoLabsBuild extends GoLabsParts {
  readonly program: ServerProgram;
}

/** @throws WrongUse with one line. */
export function buildGoLabs(folder: string): GoLabsBuild {
  refuseStoredHandIns([path.resolve(folder)]);
  const {raftPackage, sources} = findGoSolution(folder);
  const programs = path.join(buildFolder, 'go-labs');
  fs.mkdirSync(programs, {recursive: true});
  const fresh = path.join(programs, uniqueName('new'));
  const stdout = runBuilder(raftPackage, fresh);
  const program: ServerProgram = {
    command: folder, words: [keepProgram(fresh)], folder: programs, sources,
    shownFolder: path.basename(raftPackage),
  };
  return {program, ...JSON.parse(stdout) as GoLabsParts};
}

/** Writes the program that runs a package's own tests. @throws WrongUse with one line. */
export function buildGoTests(packageFolder: string, programFile: string): void {
  runBuilder('test', packageFolder, programFile);
}

function runBuilder(...words: readonly string[]): string {
  expectGo();
  progress.show('Building (the first time takes up to a minute)');
  const {status, stdout, stderr} = runGo('run', '-C', GO_LABS.kitFolder, '.', ...words);
  if (status === 0) return stdout;
  throwIfBuilderPanicked(stderr);
  const cause = stderr.split(/\r?\n/).find(line => /^[^#]/.test(line));
  throw new WrongUse(escapeControls(cause ?? 'the build was stopped'));
}

function runGo(...words: readonly string[]): SpawnSyncReturns<string> {
  const env = {...process.env, ...GO_VARIABLES, ...hostGoTarget()};
  return spawnSync('go', words, {cwd: root, env, encoding: 'utf8'});
}

function expectGo(): void {
  const needed = `this needs Go ${GO_LABS.version} or later`;
  const {error, stdout} = runGo('version');
  if (error !== undefined) throw new WrongUse(`${needed}, and there is no "go" on the PATH`);
  const version = versionIn(stdout);
  if (version !== undefined && isNewer(GO_LABS.version, version)) {
    throw new WrongUse(`${needed}, and the "go" on the PATH is ${version}`);
  }
}

/** Names a program by its content, because Windows cannot replace one that runs. */
function keepProgram(fresh: string): string {
  const programs = path.dirname(fresh);
  const name = `${crypto.hash('sha1', fs.readFileSync(fresh))}.exe`;
  const others = fs.readdirSync(programs)
    .filter(other => other.endsWith('.exe') && other !== name)
    .map(other => path.join(programs, other))
    .sort((a, b) => builtAtMs(b) - builtAtMs(a));
  for (const old of others.slice(PROGRAMS_KEPT)) removeFolder(old);
  const kept = path.join(programs, name);
  if (process.platform === 'win32' && fs.existsSync(kept)) removeNow(fresh);
  else rename(fresh, kept);
  return kept;
}

function builtAtMs(file: string): number {
  return fs.statSync(file, {throwIfNoEntry: false})?.mtimeMs ?? 0;
}
