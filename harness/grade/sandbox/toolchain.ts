/**
 * The folders and variables of this machine with which a program of lab 12 is built and run.
 *
 * Promises: a sandbox sees the system's programs and libraries, and the folders that the course
 * names. It never sees the kit, even if that lies within them.
 * Read next: program-stage.ts; bubblewrap.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {BUILD_VARIABLES} from '../../scenario/programs/languages';
import type {Language} from '../../scenario/programs/languages';
import type {Mount} from './confinement';
import {findNewerJdk} from './system-jdk';

/** Not all of /usr: containers keep projects in /usr/src and /usr/local/src. */
const SYSTEM_FOLDERS = [
  '/bin', '/lib', '/lib64', '/usr/bin', '/usr/include', '/usr/lib', '/usr/lib64', '/usr/libexec',
  '/usr/share', '/usr/local/bin', '/usr/local/lib', '/usr/local/go', '/etc/alternatives',
  '/etc/ld.so.cache',
];
const SYSTEM_PATH = ['/usr/local/bin', '/usr/local/go/bin', '/usr/bin', '/bin'];

export interface Toolchain {
  readonly mounts: readonly Mount[];
  /** These folders lie within the mounts, and are covered. */
  readonly hidden: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
  /** The folders in which commands are looked for. */
  readonly searchPath: readonly string[];
}

/** @param isOpen whether the program runs as the grader's own user, and sees all that it sees. */
export function toolchainOf(language: Language, isOpen: boolean): Toolchain {
  const {folders = [], variables = {}} = language;
  const isLinux = process.platform === 'linux';
  const ofJava = isLinux ? fs.readdirSync('/etc').filter(name => /^java\b/.test(name)) : [];
  const seen = [...SYSTEM_FOLDERS, ...ofJava.map(name => `/etc/${name}`), ...folders]
    .filter(folder => fs.existsSync(folder));
  const ofMachine = isOpen ? (process.env['PATH'] ?? '').split(path.delimiter) : SYSTEM_PATH;
  const installations = folders.concat(findNewerJdk(language, ofMachine) ?? []);
  const searchPath = [...installations.map(folder => path.join(folder, 'bin')), ...ofMachine];
  const {SystemRoot, TEMP} = process.env;
  return {
    mounts: seen.map(folder => ({outside: folder, inside: folder})), searchPath,
    hidden: seen.flatMap(folder => {
      const within = path.relative(fs.realpathSync(folder), fs.realpathSync(root));
      return within.startsWith('..') ? [] : [path.join(folder, within)];
    }),
    variables: {
      PATH: searchPath.join(path.delimiter), LANG: 'C.UTF-8', ...BUILD_VARIABLES,
      ...SystemRoot === undefined || TEMP === undefined ? {} : {SystemRoot, TEMP}, ...variables,
    },
  };
}

/** @throws Error if this machine lacks the command. That is no student's mistake. */
export function findCommand(command: string, {searchPath}: Toolchain): string {
  const names = process.platform === 'win32' ? [`${command}.exe`, command] : [command];
  const found = (path.isAbsolute(command) ? names
    : searchPath.flatMap(folder => names.map(name => path.join(folder, name))))
    .find(file => fs.existsSync(file));
  if (found !== undefined) return found;
  throw new Error(`this machine has no "${command}" in ${searchPath.join(', ')}: install it, or ` +
    'name its folder under "folders" of the language in the policy');
}
