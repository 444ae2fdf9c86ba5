/**
 * `npm run refresh`: rewrites the generated files that are stale, and lists them.
 *
 * The exit code is 0 whether or not a file has changed. It is 1 if a spec fails even so.
 * Read next: kinds.ts; fresh-files.ts.
 */
import {Argument, Command} from 'commander';
import {spawnSync} from 'node:child_process';
import {hash} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {EXIT} from '../../../../harness/cli/exit-codes';
import {root} from '../../../../harness/host/register.js';
import {toKitPath} from '../../../../harness/parts/kit-files';
import {KINDS} from './kinds';
import type {Kind, KindName} from './kinds';

const NAMES = Object.keys(KINDS) as readonly KindName[];
const NAME_WIDTH = Math.max(...NAMES.map(name => name.length)) + 2;
/** Mocha's output ends like this only if it has run no test. */
const NO_TEST = /\n {2}0 passing \(\w+\)\s*$/;

function digestFiles({files}: Kind): ReadonlyMap<string, string> {
  return new Map(fs.globSync(files, {cwd: root}).sort().map(file => path.join(root, file))
    .map(file => [toKitPath(file), hash('sha256', fs.readFileSync(file))]));
}

/** Returns mocha's output if a spec fails. */
function runSpecs({specs}: Kind, grep: string | undefined): string | undefined {
  const words = [
    require.resolve('mocha/bin/mocha.js'), '--reporter', 'dot', '--no-color',
    ...grep === undefined ? [] : ['--fail-zero', `--fgrep=${grep}`],
    ...specs.map(spec => `tests/kit/${spec}`),
  ];
  const {status, signal, stdout, stderr, error} = spawnSync(process.execPath, words, {
    cwd: root, encoding: 'utf8', maxBuffer: Infinity,
    env: {...process.env, UPDATE_GOLDENS: '1', RECORD_BASELINES: undefined, FULL_SIZE: undefined},
  });
  if (error !== undefined) throw error;
  if (status === 0) return undefined;
  return `${stdout}${stderr}${signal === null ? '' : `mocha was ended by ${signal}\n`}`;
}

function countFiles(count: number): string {
  return `${count === 0 ? 'no' : count} ${count > 1 ? 'files' : 'file'} changed`;
}

/** Kinds run one after the other, because some of them edit the same pages. */
function refresh(asked: readonly KindName[], {grep}: {readonly grep?: string}): void {
  if (grep !== undefined && asked.length !== 1) program.error('error: --grep needs one kind');
  const failed: KindName[] = [];
  for (const name of NAMES.filter(one => asked.length === 0 || asked.includes(one))) {
    process.stdout.write(name.padEnd(NAME_WIDTH));
    const before = digestFiles(KINDS[name]);
    const failure = runSpecs(KINDS[name], grep);
    if (grep !== undefined && NO_TEST.test(failure ?? '')) {
      process.stdout.write('\n');
      program.error(`error: no test of ${name} has "${grep}" in its title`);
    }
    const changed = [...digestFiles(KINDS[name])]
      .filter(([file, digest]) => before.get(file) !== digest).map(([file]) => `  ${file}\n`);
    const outcome = `${failure === undefined ? '' : 'failed, '}${countFiles(changed.length)}`;
    process.stdout.write(`${outcome}\n${changed.join('')}${failure ?? ''}`);
    if (failure !== undefined) failed.push(name);
  }
  if (failed.length === 0) return;
  process.stderr.write(`Fix the failures above, then run: npm run refresh ${failed.join(' ')}\n`);
  process.exitCode = 1;
}

const program: Command = new Command('npm run refresh --')
  .description('Rewrite the generated files that are stale. Read the changes before you commit.')
  .addArgument(new Argument('[kinds...]', 'only these kinds').choices(NAMES))
  .option('--grep <text>', 'with one kind: run only its tests that have this text in their title')
  .addHelpText('after', ['\nKinds:', ...NAMES.map(name =>
    `  ${name.padEnd(NAME_WIDTH)}${KINDS[name].holds}`)].join('\n'))
  .exitOverride(({exitCode}) => process.exit(exitCode === 0 ? 0 : EXIT.wrongUse))
  .action(refresh);
program.parse();
