/**
 * Runs the type checker and ESLint on the whole kit, each with its cache.
 *
 * Read next: check.js, the command; ../lint.long.spec.ts, the same as tests.
 */
import {execFile} from 'node:child_process';
import path from 'node:path';
import {packageFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import type {KitPath} from '../../../../harness/parts/declaration';
import {typeCheckers} from '../../../../harness/system/native-compiler.js';

export const PROJECTS: readonly KitPath[] =
  ['tsconfig.json', 'tsconfig.reference.json', 'tsconfig.rules.json'];

/** No tsconfig file names a cache, because students' copies and `flotilla test` inherit it. */
const CACHES = 'build/check';

/** Each check gives its tool's output if it fails, and '' if it passes. */
export async function runChecks(eslintWords: readonly string[]): Promise<readonly string[]> {
  const outputs = await Promise.all([checkProjects(), lintKit(eslintWords)]);
  return outputs.filter(output => output !== '');
}

/** Stops at the first project with errors, because the next would repeat most of them. */
export async function checkProjects(): Promise<string> {
  const {program, words} = typeCheckers()[0]!;
  for (const project of PROJECTS) {
    const output = await failureOutput(program, [
      ...words, '-p', project, '--pretty', 'false',
      '--incremental', '--tsBuildInfoFile', `${CACHES}/${project}.tsbuildinfo`,
    ]);
    if (output !== '') return output;
  }
  return '';
}

export function lintKit(words: readonly string[] = []): Promise<string> {
  return failureOutput(process.execPath, [
    // Parsing makes much short-lived garbage, and a larger young generation collects it less often.
    '--max-semi-space-size=64', path.join(packageFolder('eslint'), 'bin/eslint.js'), '.',
    '--cache', '--cache-strategy', 'content', '--cache-location', `${CACHES}/eslint.json`,
    '--max-warnings', '0', ...words,
  ]);
}

function failureOutput(program: string, words: readonly string[]): Promise<string> {
  return new Promise(resolve => {
    execFile(program, words, {cwd: root, maxBuffer: Infinity, windowsHide: true},
      (error, stdout, stderr) =>
        resolve(error === null ? '' : `${stdout}${stderr}`.trim() || error.message));
  });
}
