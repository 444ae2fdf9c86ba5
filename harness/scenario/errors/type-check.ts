/**
 * Checks the types of the subject's files, beside the run.
 *
 * TypeScript's native checker runs as a process of its own while the tests run, so a type error is
 * shown beside the results, not instead of them, and costs no extra second. If it is not installed
 * for this system, or does not start, the slower one in JavaScript takes its place.
 * Promises: only errors in the subject's own files are told.
 * Read next: cli/test.ts, which shows them.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder, packageFolder, TYPES} from '../../host/folders.js';
import {listTooDeepFiles, root} from '../../host/register.js';
import {uniqueName} from '../../system/held-files.js';
import {mayWrite} from '../../system/may-write';
import {STUDENT_FILES_MS, compilerEnvironment, typeCheckers} from '../../system/native-compiler.js';
import type {TypeChecker} from '../../system/native-compiler.js';
import {removeFolder} from '../../system/remove-folder.js';
import {ABSENT, TEST_MODULES} from '../../protocols/given-files';
import {contractModules} from '../subject';
import type {Subject} from '../subject';

export interface TypeError {
  /** As a person knows it: 'skeleton/log.ts'. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly text: string;
  /** The lines in which the checker goes on, indented: they hold the cause if `text` is general. */
  readonly more: readonly string[];
  readonly hint?: string | undefined;
}

/**
 * An error of the project's settings, after which a checker looks at no file. No text of a subject
 * can cause one.
 */
export const REFUSED_PROJECT = /^error TS(?:5\d{3}|6059): .*/m;

/** The kit's own code is stricter. Students may write `nextIndex[s] - 1` or `timer = undefined`. */
export const STUDENT_OPTIONS = {
  noUncheckedIndexedAccess: false, exactOptionalPropertyTypes: false,
  // The check emits nothing. host/compiler.js has the target of the code that runs.
  target: 'es2025',
};
/** Every check of students' types reads this file. */
export const BUILT_IN_TYPES = 'harness/host/language.d.ts';

const LOOKS_BINARY = 'TS1490';
/** The grader waits as long for the native checker. The one in JavaScript is ten times slower. */
const CHECK_MS_MAX = {native: 60_000, script: 600_000};
const TICK_MS = 500;

/** No checker could do its work, so nothing is known of the types. */
export class TypesNotChecked extends Error {
  override readonly name = 'TypesNotChecked';
}

/**
 * Starts the checker; the promise is settled when it is done.
 * @param onlyFiles the files to check, as labs name them; all of the subject's if absent.
 * @param checkers the programs that can do it, best first.
 * @throws TypesNotChecked
 */
export async function checkTypes(
  subject: Subject, onlyFiles?: readonly string[], checkers = typeCheckers(),
): Promise<readonly TypeError[]> {
  const project = writeProject(subject, onlyFiles);
  const failures: string[] = [];
  try {
    for (const checker of checkers) {
      const {output, failure} = await runChecker(checker, project, subject);
      if (failure === undefined) return errorsIn(output, subject);
      failures.push(failure);
    }
  } finally {
    removeFolder(project);
  }
  throw new TypesNotChecked(
    `no type checker works here. Install the kit again with npm ci. (${failures.join('; ')})`);
}

interface Checked {
  readonly output: string;
  /** The reason why it did not come to a verdict. */
  readonly failure?: string;
}

/** @throws TypesNotChecked if the checker takes too long. */
function runChecker(
  {program, words}: TypeChecker, project: string, subject: Subject,
): Promise<Checked> {
  const child = spawn(program, [...words, '-p', project, '--pretty', 'false'], {
    cwd: root, stdio: ['ignore', 'pipe', 'ignore'], windowsHide: true, env: compilerEnvironment(),
  });
  const pieces: string[] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => pieces.push(text));
  return new Promise((resolve, reject) => {
    // Time is counted in ticks, because a slow test can keep this thread from hearing the answer.
    let waitedMs = 0;
    const ticking = setInterval(() => {
      waitedMs += TICK_MS;
      const reason = findReasonToGiveUp(program, subject, waitedMs);
      if (reason === undefined) return;
      child.kill('SIGKILL');
      reject(new TypesNotChecked(reason));
    }, TICK_MS).unref();
    const fail = (why: string): void => resolve({output: '', failure: `${program} ${why}`});
    child.on('error', error => fail(`cannot start: ${error.message}`));
    child.on('close', (code, signal) => {
      clearInterval(ticking);
      const output = pieces.join('');
      const refused = REFUSED_PROJECT.exec(output)?.[0];
      if (refused !== undefined) fail(`says: ${refused}`);
      else if (code === 0 || /error TS\d+: /.test(output)) resolve({output});
      else fail(`ended with ${signal ?? `code ${code}`} and found nothing`);
    });
  });
}

function findReasonToGiveUp(
  program: string, {name, folder}: Subject, waitedMs: number,
): string | undefined {
  if (waitedMs < STUDENT_FILES_MS) return undefined;
  const deepFile = listTooDeepFiles().find(file => file.startsWith(folder + path.sep));
  if (deepFile !== undefined) {
    return `${name}/${asPattern(path.relative(folder, deepFile))} is nested too deeply.`;
  }
  const limitMs = CHECK_MS_MAX[program === process.execPath ? 'script' : 'native'];
  if (waitedMs < limitMs) return undefined;
  return `the checker took over ${limitMs / 1000} s. If this computer was busy, test again. ` +
    'Otherwise, look for a deeply nested expression or type.';
}

/** A tsconfig of its own: any folder may be the subject, and `#solution` must lead into it. */
function writeProject(subject: Subject, onlyFiles?: readonly string[]): string {
  const folder = mayWrite(buildFolder) ? buildFolder
    : (require('../../system/temporary-folder') as typeof import('../../system/temporary-folder'))
      .temporaryFolder();
  fs.mkdirSync(folder, {recursive: true});
  const name = `${uniqueName('tsconfig')}.${path.basename(subject.folder)}`;
  const project = path.join(folder, `${name}.json`);
  const files = (onlyFiles ?? []).map(file => path.join(subject.folder, file));
  fs.writeFileSync(project, JSON.stringify({
    extends: path.join(root, 'tsconfig.json'),
    compilerOptions: {
      ...STUDENT_OPTIONS,
      rootDir: path.parse(root).root,
      // A scenario imports '../../harness/scenario', also in a folder outside the kit.
      ...onlyFiles?.some(file => file.endsWith('.spec.ts')) &&
        {rootDirs: [path.dirname(subject.folder), root]},
      typeRoots: [...new Set(TYPES.map(name => path.dirname(packageFolder(name))))],
      paths: {
        '#solution/*': [path.join(subject.folder, '*.ts'), path.join(root, ABSENT, '*.d.ts')],
        'flotilla/scenario': [path.join(root, 'harness/scenario/index.ts')],
        ...Object.fromEntries(Object.entries({...TEST_MODULES, ...contractModules()})
          .map(([name, {file}]) => [name, [file]])),
      },
    },
    files: [path.join(root, BUILT_IN_TYPES), ...files.filter(fs.existsSync)],
    // Without `include` the kit's own would be inherited: all of its files.
    include: onlyFiles === undefined ? [asPattern(path.join(subject.folder, '*.ts'))] : [],
  }));
  return project;
}

/** TypeScript finds no file by a pattern with the separators of Windows. */
export function asPattern(file: string): string {
  return file.split(path.sep).join('/');
}

export function errorsIn(
  output: string, subject: Pick<Subject, 'folder' | 'name'>,
): readonly TypeError[] {
  const errors: TypeError[] = [];
  // A line that is no error of its own goes on with the one above it.
  for (const error of output.split(/\r?\n(?! )/)) {
    const [first = '', ...more] = error.split(/\r?\n/);
    const found = /^(.+?)\((\d+),(\d+)\): error (TS\d+: .*)$/.exec(first);
    if (found?.[1] === undefined) continue;
    const file = path.resolve(root, found[1]);
    if (!file.startsWith(subject.folder + path.sep)) continue;
    const source = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
    const {typeErrorHint, withoutPromiseAdvice} =
      require('./type-error-hint') as typeof import('./type-error-hint');
    const hint = typeErrorHint(found[4]!, source, Number(found[2]));
    const {withinFile} = require('./syntax-error') as typeof import('./syntax-error');
    const place = {line: Number(found[2]), column: Number(found[3])};
    errors.push({
      file: `${subject.name}/${asPattern(path.relative(subject.folder, file))}`,
      ...withinFile(place, source.split(/\r\n?|\n/)), text: withoutPromiseAdvice(found[4]!), more,
      ...hint && {hint},
    });
  }
  return withEncodingNamed(errors);
}

/** Tests and the grader read Windows-1252. The checker does not, and reports nonsense instead. */
function withEncodingNamed(errors: readonly TypeError[]): readonly TypeError[] {
  const unread = errors.filter(({text}) => text.startsWith(LOOKS_BINARY));
  const text = 'This file is not saved as UTF-8, so its types cannot be checked. Save it as UTF-8.';
  return [
    ...unread.map(error => ({...error, text})),
    ...errors.filter(({file}) => !unread.some(error => error.file === file)),
  ];
}
