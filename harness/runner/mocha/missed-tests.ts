/**
 * Words the failures about tests that mocha does not get, or gets too late.
 *
 * Read next: declared-tests.ts, which finds them.
 */
import path from 'node:path';
import {isOfPackage} from '../../host/of-package';
import {root} from '../../host/register.js';
import {parseStack} from '../../host/stack-frames';
import type {LateTest} from './declared-tests';
import {shortenPath} from './run-guard';
import type {RunProblem} from './run-guard';

const HARNESS = path.join(root, 'harness', path.sep);
const TEST_FILE = /\.(?:test|spec)\.ts$/;

export function describeEmptyFile(file: string): RunProblem {
  return {
    file,
    title: 'every named file has a test',
    message: `${shortenPath(file)} declares no test. ` +
      'Write one as it(\'does something\', () => { ... }).',
  };
}

export function describeNodeTest(file: string): RunProblem {
  return {
    file,
    title: 'every test is written for mocha',
    message: `${shortenPath(file)} imports 'node:test', whose tests do not count here. ` +
      'Use describe and it from mocha: import them from \'mocha\', or delete the import, ' +
      'because they are global.',
  };
}

export function describeLateTests(tests: readonly LateTest[]): RunProblem {
  const {test, stack} = tests[0]!;
  const frames = stack.split('\n').filter(isStudentsFrame).slice(0, 1);
  // Mocha gives a late test the file that it has loaded last, so only the stack knows its own.
  const declaring = parseStack(frames.join('\n')).find(({file}) => TEST_FILE.test(file));
  const others = tests.length === 1 ? 'was' : `and ${tests.length - 1} more were`;
  return {
    file: declaring?.file ?? test.file,
    title: 'every test is declared in time',
    message: `The test "${test.title}" ${others} declared too late. Mocha collects tests only ` +
      'while their file loads, so it() cannot come after an await, in a timer or in a hook. ' +
      'Do the waiting inside the test, or in before().',
    frames,
  };
}

function isStudentsFrame(line: string): boolean {
  return parseStack(line).some(({file}) => !file.startsWith(HARNESS) && !isOfPackage(file));
}
