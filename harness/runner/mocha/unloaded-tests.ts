/**
 * Reports a student's file of tests that does not load. Mocha then runs no test at all.
 *
 * Promises: such a file is no bug of the kit, whether it lies in the subject or in a lab's folder.
 * Read next: mocha-tests.ts; scenario/errors/test-error.ts, for a lab's spec files.
 */
import path from 'node:path';
import {compile, root} from '../../host/register.js';
import {refuseTopLevelAwait} from '../../host/loading/top-level-await';
import {findLoadErrors, loadReportLines} from '../../feedback/report/load-report';
import {output} from '../../feedback/report/output';
import {ownCodeReader} from '../../feedback/failure/own-code';
import {renderError} from '../../feedback/report/plain-test';
import type {Subject} from '../../scenario/subject';
import {WrongUse} from '../../system/wrong-use';
import {removeFakeClock} from '../unit-tests/fake-clock';
import {isLabExample} from '../unit-tests/lab-examples';
import type {TestRun} from '../test-run';

const HARNESS = path.join(root, 'harness', path.sep);
const OF_ES_MODULE = /\b(?:ES module|ESM)\b/;
const LABS_TESTS: Subject = {name: 'tests', folder: path.join(root, 'tests')};

interface UnloadedFiles {
  readonly heading: string;
  readonly files: readonly string[];
  /** Only the files in this folder are quoted. */
  readonly owner: Subject;
  readonly plain: boolean;
}

/** @param file is the one that mocha was loading. @throws the error, if it is not the student's. */
export function tellUnloadedTests(error: unknown, file: string, run: TestRun): void {
  const owner = findOwner(file, run);
  const files = isLabExample(file) ? [file] : run.specs?.labs ?? [];
  const hasOwn = files.some(place => place.startsWith(owner.folder + path.sep));
  if (error instanceof WrongUse || !hasOwn) throw error;
  const heading = 'Your tests could not be loaded.';
  const cause = findCause(error, file);
  tellLoadError(cause, {heading, files, owner, plain: run.options.plain === true});
  if (run.options.problemLine !== true) return;
  const {markUnloadedFile, writeMarker} =
    require('../../feedback/report/problem-marker') as
      typeof import('../../feedback/report/problem-marker');
  const marker = markUnloadedFile(withOwnFrames(cause), file, owner);
  output.print(`\n${writeMarker(marker, output.look(run.options))}\n`);
}

/** Ends `flotilla run` or plain mocha. @param solution is the folder of the student's code. */
export function endWithLoadError(error: unknown, file: string, solution: string): never {
  removeFakeClock();
  const folder = file.startsWith(solution + path.sep) ? solution : path.dirname(file);
  tellLoadError(findCause(error, file), {
    heading: `${path.basename(file)} does not load, so no test has run.`,
    files: [file], owner: {name: path.basename(folder), folder}, plain: false,
  });
  process.exit(1);
}

/**
 * Node.js takes a file with `import.meta` or a top-level `await` for an ES module. Its error then
 * names neither the student's mistake nor a cure that works here.
 */
function findCause(error: unknown, file: string): unknown {
  if (!(error instanceof Error) || !OF_ES_MODULE.test(error.message)) return error;
  try {
    refuseTopLevelAwait(compile(file), file);
    return error;
  } catch (refusal) {
    return refusal;
  }
}

/** Prints the error with its line. It prefers the short report on a file that does not parse. */
function tellLoadError(error: unknown, {heading, files, owner, plain}: UnloadedFiles): void {
  const own = files.filter(place => place.startsWith(owner.folder + path.sep))
    .map(place => ({file: owner.name + place.slice(owner.folder.length).replaceAll('\\', '/')}));
  const look = output.look({plain});
  const read = ownCodeReader(owner);
  const lines = loadReportLines(findLoadErrors([], own, owner), read, look);
  if (lines.length === 0) lines.push('', ...renderError(withOwnFrames(error), look, read));
  process.stderr.write(`${[heading, ...lines].join('\n')}\n`);
}

/** A student may name a file of tests that lies outside her solution. */
function findOwner(file: string, {subject, specs}: TestRun): Subject {
  if (isLabExample(file)) return LABS_TESTS;
  const isInKnownFolder =
    [subject, LABS_TESTS].some(({folder}) => file.startsWith(folder + path.sep));
  if (isInKnownFolder || specs?.labs.includes(file) !== true) return subject;
  const folder = path.dirname(file);
  return {name: path.basename(folder), folder};
}

/** The kit's loaders and Node's list of importers would hide the student's line. */
function withOwnFrames(error: unknown): unknown {
  if (!(error instanceof Error)) return error;
  const stack = (error.stack ?? '').split('\n').filter(line => !line.includes(HARNESS)).join('\n');
  const [message = ''] = error.message.split('\nRequire stack:');
  return Object.assign(new Error(message), {name: error.name, stack});
}
