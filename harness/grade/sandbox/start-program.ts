/**
 * Starts a program in a confinement, and has its memory watched.
 *
 * Promises: nothing of the grader's environment or open files comes with it.
 * Read next: confinement.ts, what shuts it in; memory-watch.ts.
 */
import {spawn} from 'node:child_process';
import type {ChildProcessByStdio} from 'node:child_process';
import type {Readable, Writable} from 'node:stream';
import {killTree} from '../../system/processes/kill-tree';
import type {Confinement, Program} from './confinement';
import {withoutInherited} from './inherited-files';
import {memoryWatch} from './memory-watch';
import {
  makeCgroupCheck, makeThreadCheck, parseShortage, watchForShortage,
} from './process-shortage';
import type {ProcessShortage, ShortageCheck} from './process-shortage';

export type Child = ChildProcessByStdio<Writable, Readable, null>;

/** What a program is connected to, from stdin on. */
export type Stdio = readonly ('pipe' | 'ignore')[];

export interface StartedProgram {
  readonly child: Child;
  /** Whether it was ended since it used too much memory. Known once it is gone. */
  tookTooMuch(): boolean;
  /** Reports whether the machine refused a process or thread while the program ran. */
  readonly findShortage: ShortageCheck;
}

export interface Identity {
  readonly user: number;
  readonly group: number;
}

export function startProgram(
  confinement: Confinement, program: Program, {user, group}: Identity, stdio: Stdio,
): StartedProgram {
  const [command = '', ...rest] = confinement.commandLine(program, user, group);
  // Bubblewrap sets these itself, inside.
  const {surroundings: around, variables}: Partial<Program> = confinement.mounts ? {} : program;
  const checkCgroup = makeCgroupCheck();
  const cwd = around?.folder?.outside ?? program.workingFolder ?? '/';
  const child = withoutInherited(stdio, all => spawn(command, rest, {
    stdio: all, env: {...variables, ...around?.variables}, cwd,
  }) as Child);
  let tookTooMuch = false;
  if (child.pid !== undefined) {
    const folder = program.surroundings?.folder;
    const watched = memoryWatch.watch({
      pid: child.pid, memoryMb: program.limits.memoryMb, isWrapper: confinement.mounts,
      isAlone: program.isAlone === true && !confinement.mounts,
      folders: confinement.mounts && folder !== undefined ? ['/tmp', folder.inside] : [],
      // Without a namespace of processes, those that it leaves are nobody's children.
      ...confinement.hasUsers && !confinement.mounts ? {user} : {},
    });
    child.on('exit', () => { tookTooMuch = watched.end(); });
  }
  const checks = [checkCgroup];
  const isNode = program.limits.heapMb !== undefined;
  if (isNode && child.pid !== undefined) {
    const {inside, outside} = program.executable;
    checks.push(makeThreadCheck(child.pid, confinement.mounts ? inside : outside));
  }
  return {child, tookTooMuch: () => tookTooMuch, findShortage: endOnShortage(child, checks)};
}

function endOnShortage(child: Child, checks: readonly ShortageCheck[]): ShortageCheck {
  let shortage: ProcessShortage | undefined;
  let isGone = false;
  const findShortage: ShortageCheck = () => {
    if (isGone) return shortage;
    for (const check of checks) shortage ??= check();
    return shortage;
  };
  const stopWatching = watchForShortage(findShortage, () => killTree(child));
  const finish = (): void => {
    stopWatching();
    findShortage();
    isGone = true;
  };
  child.on('exit', finish).on('error', error => {
    finish();
    shortage ??= parseShortage(error.message);
  });
  return findShortage;
}
