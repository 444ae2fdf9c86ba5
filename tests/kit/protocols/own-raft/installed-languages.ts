/**
 * Finds this machine's Go, Python and JDK for tests that run them in the sandbox.
 *
 * The sandbox ignores the PATH, and sees only the system's folders. So a test names any other
 * installation in its policy, as an instructor does.
 * Read next: harness/grade/sandbox/toolchain.ts; docs/policy.md, "Languages of lab 12".
 */
import {spawnSync} from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {claimPlace, isOpenTo, isRoot} from '../../../../harness/grade/sandbox/place';
import {sharedFolder} from '../../../../harness/grade/sandbox/shared-folder';
import {toolchainOf} from '../../../../harness/grade/sandbox/toolchain';
import type {Language} from '../../../../harness/scenario/programs/languages';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {skipBecause} from '../../skip';

interface Tool {
  /** These words make the tool print its own place, even through a shim. */
  readonly question: readonly string[];
  /** Its group is that place in the error output, if the tool does not print it alone. */
  readonly answer?: RegExp;
  /** The path from that place to the executable. */
  readonly executable: string;
  /** Matches the paths in an installation that a copy needs. */
  readonly needed: RegExp;
}

const TOOLS = {
  go: {
    question: ['env', 'GOROOT'],
    executable: 'bin/go',
    needed: /^(bin|lib|pkg|src|go\.env|VERSION)(?!.*(\/testdata|_test\.go)$)/,
  },
  java: {
    question: ['-XshowSettings:properties', '-version'],
    answer: /java\.home = (.+)/,
    executable: 'bin/java',
    needed: /^(bin|conf|lib|release)(?!.*src\.zip$)/,
  },
  python3: {
    question: ['-c', 'import sys; print(sys._base_executable)'],
    executable: '',
    needed: /^(bin$|bin\/python3|lib)(?!.*\/(site-packages|test)$)/,
  },
} as const satisfies Record<string, Tool>;

type ToolName = keyof typeof TOOLS;

/** Returns a policy's row for the tool, which is empty if the system has it. Skips without one. */
export function installedLanguage(test: Mocha.Context, name: ToolName): Partial<Language> {
  return isInSystemFolders(name) ? {} : languageOnPath(test, name);
}

/** Returns a policy's row for the first such tool on the PATH. Skips without one. */
export function languageOnPath(test: Mocha.Context, name: ToolName): Partial<Language> {
  const executable = realExecutable(name, process.env['PATH']);
  if (executable === undefined) return skipBecause(test, `needs ${name}`);
  const installation = path.resolve(executable, '../..');
  // Only root runs programs as other users, who cannot enter its home.
  if (!isRoot() || isOpenTo(executable)) return {folders: [installation]};
  const copy = readableCopy(installation, executable, TOOLS[name]);
  return {folders: [copy], variables: {LD_LIBRARY_PATH: path.join(copy, 'lib')}};
}

function isInSystemFolders(name: ToolName): boolean {
  const {searchPath, mounts} = toolchainOf({file: '', run: name}, false);
  const executable = realExecutable(name, searchPath.join(path.delimiter));
  return mounts.some(({outside}) => executable?.startsWith(`${outside}/`));
}

function realExecutable(name: ToolName, searchPath: string | undefined): string | undefined {
  const {question, answer, executable}: Tool = TOOLS[name];
  const env = {...process.env, PATH: searchPath};
  const {status, stdout, stderr} = spawnSync(name, question, {env, encoding: 'utf8'});
  if (status !== 0) return undefined;
  const place = answer?.exec(stderr)?.[1] ?? stdout;
  const file = path.join(place.trim(), executable);
  return fs.realpathSync(fs.existsSync(file) ? file : `${file}.exe`);
}

/** The copy is kept in a shared folder, because the build cache depends on its path. */
function readableCopy(installation: string, executable: string, {needed}: Tool): string {
  const {size, mtimeMs} = fs.statSync(executable);
  const digest = crypto.hash('sha1', JSON.stringify([executable, size, mtimeMs]));
  const isNeeded = (file: string): boolean =>
    needed.test(path.relative(installation, file)) && fs.existsSync(file);
  const place = claimPlace(0);
  try {
    const copy = path.join(place.shared, `toolchain-${digest}`);
    return sharedFolder(copy, empty => copyFolder(installation, empty, isNeeded));
  } finally {
    place.leave();
  }
}
