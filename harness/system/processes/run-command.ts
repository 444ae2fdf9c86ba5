/**
 * Runs a command as a person does: a process of its own, in that folder.
 *
 * Promises: settings of the instructor's npm run do not reach it. It ends with this process, and
 * all that it has started, too.
 * Read next: ../../handout/proof.ts.
 */
import {spawn} from 'node:child_process';
import path from 'node:path';
import {startLimit} from '../../host/limits/awake-clock';
import {IN_GROUP, endGroup} from './process-group';

export interface Ran {
  /** As a person would type it. */
  readonly command: string;
  /** Null if a signal ended it. */
  readonly code: number | null;
  /** What it printed, errors too, without colours. */
  readonly output: string;
  readonly seconds: number;
}

/** npm's own variables would make an inner npm think that it was the outer one. */
const OWN_VARIABLES = /^npm_|^(NODE_OPTIONS|FORCE_COLOR|FLOTILLA_\w+|INIT_CWD)$/i;
/** What says where packages come from is wanted, though. */
const KEPT_VARIABLES = /^npm_config_(registry|cache|.*proxy|cafile|offline|userconfig)$/i;

export function runNpm(folder: string, words: readonly string[]): Promise<Ran> {
  return run(folder, {command: `npm ${words.join(' ')}`, program: 'npm', words});
}

export function runNode(folder: string, words: readonly string[]): Promise<Ran> {
  return run(folder, {command: `node ${words.join(' ')}`, program: process.execPath, words});
}

export function runFlotilla(folder: string, words: readonly string[]): Promise<Ran> {
  return runNode(folder, [path.join('harness', 'cli', 'flotilla.js'), ...words]);
}

export interface Program {
  /** As a person would type it. */
  readonly command: string;
  readonly program: string;
  readonly words: readonly string[];
  /** Beside what this process has, but for npm's and the kit's own variables. */
  readonly variables?: NodeJS.ProcessEnv;
  /** What runs longer hangs, and is ended. */
  readonly minutesMost?: number;
}

export function run(
  folder: string, {command, program, words, variables, minutesMost}: Program,
): Promise<Ran> {
  const begunAtMs = Date.now();
  // On Windows npm is a script, which only a shell runs; no word here needs quotes.
  const shell = process.platform === 'win32' && program === 'npm';
  const [file, ...rest] = shell ? [[program, ...words].join(' ')] : [program, ...words];
  const child = spawn(file, rest, {
    cwd: folder, stdio: ['ignore', 'pipe', 'pipe'], env: {...plainEnvironment(), ...variables},
    shell, ...IN_GROUP,
  });
  const output: string[] = [];
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => output.push(text));
  }
  const end = (): void => endGroup(child);
  // Before anybody clears away the folder it runs in.
  process.prependOnceListener('exit', end);
  const cancelLimit = minutesMost === undefined ? null : startLimit(minutesMost * 60_000, () => {
    output.push(`\nIt did not end within ${minutesMost} minutes.\n`);
    end();
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', code => {
      process.off('exit', end);
      cancelLimit?.();
      const seconds = Math.round((Date.now() - begunAtMs) / 1_000);
      resolve({command, code, output: output.join(''), seconds});
    });
  });
}

function plainEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) =>
    KEPT_VARIABLES.test(name) || !OWN_VARIABLES.test(name));
  return {...Object.fromEntries(kept), NO_COLOR: '1', FLOTILLA_SLOW_NOTICE: 'off'};
}
