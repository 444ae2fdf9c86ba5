/**
 * How a program is shut in: the command line that starts it, by tier.
 *
 * Tier 1: limits, then a user of its own without privileges, then namespaces of its own. The order
 * matters: bubblewrap started by root maps another user id and still reads what only root may.
 * Tier 2: namespaces, started by a plain user. Tier 3: root where no namespaces are to be had.
 * Tier 4: a process and nothing else. On tiers 3 and 4, deno.ts adds a wall.
 * Read next: probe.ts, which finds out what this machine allows; sandbox.ts.
 */
import {execFileSync} from 'node:child_process';
import {countThreads} from '../../system/processes/process-tree';
import type {SandboxReport} from '../model/grade';
import type {Tier} from '../model/sandbox-identity';
import {bubblewrap} from './bubblewrap';
import {RESERVED_MB} from './limits';
import type {Limits} from './limits';
import {parseShortage} from './process-shortage';
import {findTool} from './tools';

/** A folder or file, and what it is called inside. Where nothing is mounted, it keeps its name. */
export interface Mount {
  readonly outside: string;
  readonly inside: string;
  readonly isWritable?: boolean;
}

export interface Program {
  /** Mounted like any other file. */
  readonly executable: Mount;
  readonly arguments: readonly string[];
  readonly mounts: readonly Mount[];
  readonly limits: Limits;
  /** Its environment, which is otherwise empty. */
  readonly variables?: Readonly<Record<string, string>>;
  /** It counts only where nothing is mounted. The default is the root. */
  readonly workingFolder?: string;
  /** True if it cannot start another process. */
  readonly isAlone?: boolean;
  /** Only for the tools and programs of lab 12. */
  readonly surroundings?: Surroundings;
}

/** Other languages need more of a system than Node.js does. */
export interface Surroundings {
  /** The program runs in this folder, and may write there. No other process has it. */
  readonly folder?: Mount;
  /** The file that /proc/self/exe leads to. Java and Rust find their libraries by it. */
  readonly self: string;
  readonly variables: Readonly<Record<string, string>>;
  /** Folders within the mounts that it must not see. */
  readonly hidden: readonly string[];
  /** The size of /tmp. */
  readonly scratchMb: number;
}

export interface Confinement {
  readonly report: SandboxReport;
  /** Whether a program sees mounts by their inner names. */
  readonly mounts: boolean;
  /** Whether each process has a user of its own. */
  readonly hasUsers: boolean;
  commandLine(program: Program, user: number, group: number): readonly string[];
}

export type Confinements = Readonly<Record<Tier, Confinement>>;

/**
 * A shell is the sandbox's first process. It reaps orphans, and ends with the program's exit code.
 * Bubblewrap does not wait for its own init, which stays a zombie in a container that has no init.
 * The program cannot be first either, because a first process ignores SIGXCPU and SIGABRT.
 * The shell closes its own stderr, so that it adds no "Killed" to the program's output.
 */
const INIT_SCRIPT = 'exec 9>&2 2>&-; (exec "$@" 2>&9 9>&-); exit $?';

export const CONFINEMENTS = confinementsBy();

/** @param bwrap another bubblewrap than the system's: how the tests try older ones. */
export function confinementsBy(bwrap?: string): Confinements {
  const shutIn = (program: Program): readonly string[] => {
    const limiter = mountTool('prlimit', program);
    const shell = mountTool('sh', program);
    const mounts = mountsWith(program, [limiter, shell]);
    return [
      ...bubblewrap(bwrap ?? findTool('bwrap'), {...program, mounts}),
      // A limit that is set inside the user namespace counts only this sandbox's processes.
      limiter.inside, `--nproc=${program.limits.processes}`,
      shell.inside, '-c', INIT_SCRIPT, 'sh', ...restoreVariables(program), ...innerCommand(program),
    ];
  };
  return {1: ownUserAndNamespaces(shutIn), 2: ownNamespaces(shutIn), 3: ownUser(), 4: nothing()};
}

/** A shell drops variables with names such as `a.b`, which a language in the policy may have. */
function restoreVariables({surroundings}: Program): readonly string[] {
  const assignments = Object.entries(surroundings?.variables ?? {})
    .filter(([name]) => !/^[A-Za-z_]\w*$/.test(name))
    .map(([name, value]) => `${name}=${value}`);
  return assignments.length === 0 ? [] : [findTool('env'), '--', ...assignments];
}

/** A program of lab 12 has the system's folders mounted, so the tool keeps its path there. */
function mountTool(name: string, {surroundings}: Program): Mount {
  const outside = findTool(name);
  return {outside, inside: surroundings === undefined ? `/bin/init/${name}` : outside};
}

/** A program of lab 12 is in its mounts already, and `ldd` must never look at a submission's. */
function mountsWith({executable, mounts, surroundings}: Program, tools: readonly Mount[]): Mount[] {
  if (surroundings === undefined) {
    const files = [executable, ...tools].flatMap(mountsOf);
    const filesByPath = new Map(files.map(file => [file.inside, file]));
    return [...filesByPath.values(), ...mounts];
  }
  const isMounted = ({inside}: Mount): boolean =>
    mounts.some(mount => inside.startsWith(`${mount.inside}/`));
  const further = surroundings.folder === undefined ? mountsOf(executable) : [];
  return [...mounts, ...further.filter(one => !isMounted(one))];
}

type ShutIn = (program: Program) => readonly string[];

function ownUserAndNamespaces(shutIn: ShutIn): Confinement {
  return {
    report: {tier: 1, name: 'own user, own namespaces, limits', isSecure: true},
    mounts: true, hasUsers: true,
    commandLine: (program, user, group) => [
      ...prlimit(program.limits), ...setpriv(user, group), ...shutIn(program),
    ],
  };
}

function ownNamespaces(shutIn: ShutIn): Confinement {
  return {
    report: {tier: 2, name: 'own namespaces, limits', isSecure: true},
    mounts: true, hasUsers: false,
    commandLine: program => [...prlimit(program.limits), ...shutIn(program)],
  };
}

function ownUser(): Confinement {
  return {
    report: {
      tier: 3, isSecure: false,
      name: 'own user, limits; the network and all that every user may read are open',
    },
    mounts: false, hasUsers: true,
    commandLine: (program, user, group) => [
      // An earlier program's processes are killed, but Linux counts them until they are reaped.
      ...prlimit(program.limits), `--nproc=${program.limits.processes + countThreads(user)}`,
      ...setpriv(user, group), ...outerCommand(program),
    ],
  };
}

function nothing(): Confinement {
  return {
    report: {
      tier: 4, isSecure: false,
      name: 'a process of its own, a heap limit; nothing is shut to it',
    },
    mounts: false, hasUsers: false, commandLine: outerCommand,
  };
}

function prlimit(limits: Limits): readonly string[] {
  const mb = 1024 * 1024;
  return [
    findTool('prlimit'), `--cpu=${limits.cpuSeconds}:${limits.cpuSeconds + 1}`,
    `--data=${RESERVED_MB * mb}`, `--nofile=${limits.openFiles}`,
    `--fsize=${limits.fileMb * mb}`, '--core=0',
  ];
}

function setpriv(user: number, group: number): readonly string[] {
  return [
    findTool('setpriv'), `--reuid=${user}`, `--regid=${group}`, '--clear-groups',
    '--no-new-privs', '--bounding-set=-all', '--inh-caps=-all', '--pdeathsig=KILL',
  ];
}

function innerCommand(program: Program): readonly string[] {
  return [program.executable.inside, ...withHeap(program)];
}

function outerCommand(program: Program): readonly string[] {
  return [program.executable.outside, ...withHeap(program)];
}

function withHeap({limits: {heapMb}, arguments: given}: Program): readonly string[] {
  return heapMb === undefined ? given
    : [`--max-old-space-size=${heapMb}`, ...given];
}

/** An executable with the libraries it is linked to, each under its own name. */
function mountsOf(executable: Mount): readonly Mount[] {
  return [
    executable,
    ...librariesOf(executable.outside).map(file => ({outside: file, inside: file})),
  ];
}

const libraries = new Map<string, readonly string[]>();

/** Only for executables of this machine: `ldd` may run what it looks at. */
function librariesOf(executable: string): readonly string[] {
  let known = libraries.get(executable);
  if (known === undefined) {
    let listed = '';
    try {
      const stdio = ['ignore', 'pipe', 'pipe'] as const;
      listed = execFileSync('ldd', [executable], {encoding: 'utf8', stdio: [...stdio]});
    } catch (error) {
      const shortage = parseShortage((error as Error).message);
      // Any other failure means that the executable is linked to nothing.
      if (shortage !== undefined) throw shortage;
    }
    const found = [...listed.matchAll(/(?:=>\s+|^\s+)(\/\S+)/gm)].map(([, file = '']) => file);
    libraries.set(executable, known = [...new Set(found)]);
  }
  return known;
}
