/**
 * Runs the type checker, ESLint, Oxlint and knip.
 *
 * Each function gives its tool's output if the tool fails, and '' if it passes.
 * Read next: check-command.ts, the command; ../lint.long.spec.ts, the same as tests.
 */
import {execFile} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../../harness/host/folders.js';
import {INLINE_LITTLE} from '../../../../harness/host/inline-little';
import {root} from '../../../../harness/host/register.js';
import type {KitPath} from '../../../../harness/parts/declaration';
import {withLoadedFiles} from '../../../../harness/parts/imports';
import {isKitFile} from '../../../../harness/parts/kit-files';
import {readCacheFile, writeCacheFile} from '../../../../harness/system/cache-file.js';
import {compilerEnvironment, typeCheckers} from '../../../../harness/system/native-compiler.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {readOldFiles} from './old-files';

/**
 * The first has all of the kit, with the skeleton. The second has the reference, the code that
 * imports a solution, and the code that names rules.
 */
const CHECKED_PROJECTS: readonly KitPath[] =
  ['tsconfig.json', 'tests/kit/house/lint/tsconfig.rules.json'];

/** These pages have the types of a browser, which no other code may use. */
const PAGE_PROJECTS: readonly KitPath[] = [
  'harness/tutor/player/page/tsconfig.json', 'harness/extras/site/page/tsconfig.json',
  'harness/gradebook/marking/browser/tsconfig.json',
];

/** This has JavaScript for Node.js, and every other script that no project names. */
export const SCRIPTS_PROJECT = 'jsconfig.json';

/** This has JavaScript for browsers. It has no null checks, because the kit writes their pages. */
export const BROWSER_PROJECT = 'tests/kit/house/lint/tsconfig.browser.json';

/** This has the other code that browsers load. Older ones lack the built-ins after ES2024. */
export const BUNDLES_PROJECT = 'tests/kit/house/lint/tsconfig.bundles.json';

export const PROJECTS: readonly KitPath[] =
  [...CHECKED_PROJECTS, BROWSER_PROJECT, BUNDLES_PROJECT, 'tsconfig.reference.json'];

export const KNIP_CONFIG = 'tests/kit/house/lint/knip.config.js';
const KNIP_SUPPRESSIONS = 'tests/kit/house/lint/knip-suppressions.json';
const ESLINT_SUPPRESSIONS = 'tests/kit/house/lint/eslint-suppressions.json';

/** No tsconfig file names a cache, because students' copies and `flotilla test` inherit it. */
const CACHES = 'build/check';

/** The skeleton has imports and parameters that only a solution uses. */
const UNUSED_IN_SKELETON = /^skeleton\/.*: error TS6(?:133|192|196): /;

const DEAD_CODE_ADVICE =
  'Use this code or delete it. If it is in use, see "Dead code" in CONTRIBUTING.md.';

/** The linters' path for the whole kit. */
export const WHOLE_KIT: readonly string[] = ['.'];

/** Stops at the first project with errors, because the next would repeat most of them. */
export async function checkProjects(): Promise<string> {
  const projects =
    [...CHECKED_PROJECTS, ...PAGE_PROJECTS, BUNDLES_PROJECT, SCRIPTS_PROJECT, BROWSER_PROJECT];
  for (const project of projects) {
    const errors = await checkProject(project);
    if (errors !== '') return errors;
  }
  return '';
}

export async function checkProject(project: KitPath, kit = root): Promise<string> {
  const {program, words} = typeCheckers()[0]!;
  const output = await withToolCache(path.join(kit, CACHES, `${project}.tsbuildinfo`), cache =>
    failureOutput(program, [
      ...words, '-p', project, '--pretty', 'false', '--incremental', '--tsBuildInfoFile', cache,
      '--noUnusedLocals', '--noUnusedParameters',
    ], kit));
  const oldFiles = readOldFiles();
  // The further lines of an error are indented.
  const errors = output.split(/\r?\n(?=\S)/);
  const unexcused = errors.filter(error => !isExcused(error, project, oldFiles));
  if (output === '' || ![...PAGE_PROJECTS, BUNDLES_PROJECT].includes(project)) {
    return unexcused.join('\n');
  }
  // An import of types also brings files that only Node.js runs. The first project checks those.
  const loaded = listLoadedFiles(project, kit);
  return unexcused.filter(error => fileOf(error) === '' || loaded.has(fileOf(error))).join('\n');
}

/** Lists the files that a project names, with all that they load when they run. */
function listLoadedFiles(project: KitPath, kit: string): ReadonlySet<KitPath> {
  const {include} =
    JSON.parse(fs.readFileSync(path.join(kit, project), 'utf8')) as {include: readonly string[]};
  const patterns = include.map(pattern => path.posix.join(path.posix.dirname(project), pattern))
    .flatMap(pattern => [pattern, `${pattern}/**`]);
  const named = fs.globSync(patterns, {cwd: kit}).map(file => file.replaceAll(path.sep, '/'));
  return new Set([...named, ...withLoadedFiles(named.filter(isKitFile))]);
}

function fileOf(error: string): KitPath {
  return /^(.+?)\(\d+,\d+\): /.exec(error)?.[1] ?? '';
}

function isExcused(error: string, project: KitPath, oldFiles: ReadonlySet<KitPath>): boolean {
  const file = fileOf(error);
  if (/\.[cm]?js$/.test(file)) return oldFiles.has(file) || file.includes('/fixtures/');
  // Imported TypeScript relies on null checks, and the first project has checked it with them.
  if (project === BROWSER_PROJECT) return file.endsWith('.ts');
  return UNUSED_IN_SKELETON.test(error);
}

/** Runs Oxlint. It has no cache, because a call goes wrong when another file becomes async. */
export function lintWithTypes(kit = root, paths = WHOLE_KIT): Promise<string> {
  const oxlint = path.join(packageFolder('oxlint'), 'bin/oxlint');
  // All of the named files may be ones that Oxlint ignores.
  const leniency = paths === WHOLE_KIT ? [] : ['--no-error-on-unmatched-pattern'];
  return failureOutput(process.execPath, [oxlint, '--format', 'unix', ...leniency, ...paths], kit);
}

/** Runs knip on the product alone, and then on the kit's tests. */
export async function findDeadCode(kit = root): Promise<string> {
  const knip = [
    path.join(packageFolder('knip'), 'bin/knip.js'), '--config', KNIP_CONFIG, '--no-config-hints',
  ];
  const production = ['--production', '--suppressions-location', KNIP_SUPPRESSIONS];
  const inProduct = await failureOutput(process.execPath, [...knip, ...production], kit);
  const inTests = await failureOutput(process.execPath, knip, kit);
  const findings = [inProduct, inTests].filter(output => output !== '');
  return findings.length === 0 ? '' : [...findings, DEAD_CODE_ADVICE].join('\n');
}

export function lintKit(
  words: readonly string[] = [], kit = root, paths = WHOLE_KIT,
): Promise<string> {
  return withToolCache(path.join(kit, CACHES, 'eslint.json'), cache => runEslint([
    ...paths, '--no-warn-ignored',
    '--cache', '--cache-strategy', 'content', '--cache-location', cache,
    '--suppressions-location', ESLINT_SUPPRESSIONS,
    '--max-warnings', '0', ...words,
  ], kit));
}

/** With --version, ESLint reads its options and then stops. */
export function checkEslintOptions(words: readonly string[]): Promise<string> {
  return runEslint(['--version', ...words], root);
}

function runEslint(words: readonly string[], kit: string): Promise<string> {
  return failureOutput(process.execPath, [
    // Parsing makes much short-lived garbage, and a larger young generation collects it less often.
    '--max-semi-space-size=64', INLINE_LITTLE,
    path.join(packageFolder('eslint'), 'bin/eslint.js'), ...words,
  ], kit);
}

/** The tools believe their caches, so each run starts from a copy that has a checksum. */
export async function withToolCache(
  name: string, runTool: (cache: string) => Promise<string>,
): Promise<string> {
  const checkedCopy = path.resolve(root, name);
  const cache = `${checkedCopy}.${process.pid}`;
  const content = readCacheFile(checkedCopy);
  if (content !== undefined) fs.writeFileSync(cache, content);
  const output = await runTool(cache);
  if (fs.existsSync(cache)) writeCacheFile(checkedCopy, fs.readFileSync(cache));
  removeFolder(cache);
  return output;
}

function failureOutput(program: string, words: readonly string[], cwd = root): Promise<string> {
  return new Promise(resolve => {
    execFile(program, words,
      {cwd, env: compilerEnvironment(), maxBuffer: Infinity, windowsHide: true},
      (error, stdout, stderr) =>
        resolve(error === null ? '' : `${stdout}${stderr}`.trim() || error.message));
  });
}
