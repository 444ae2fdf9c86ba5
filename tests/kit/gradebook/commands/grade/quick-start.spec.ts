/**
 * What grading loads before it has anything to do. Every command and every worker does it anew, and
 * a compiler alone takes longer than all the rest together.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {expectNoneToMatch, kitPaths} from '../../../kit-paths';

/** Each is needed for some submission, policy or report: then it is loaded there. */
const NOT_LOADED = /node_modules[\\/](typescript[\\/]lib|terser|xmlbuilder2|yaml|ajv)[\\/]/;

const LOAD = `
  require(process.argv[1]);
  require(process.argv[2]);
  for (const further of process.argv.slice(3)) require(further);
  process.stdout.write(Object.keys(require.cache).join('\\n'));
  process.exit();
`;

describe('grading begins soon', () => {
  const entries = [
    'harness/gradebook/commands/grade/grade.ts', 'harness/gradebook/commands/grade/grade-merge.ts',
    'harness/gradebook/commands/grade/grade-one.ts',
    'harness/grade/engine/grade-submission.ts',
    'harness/gradebook/commands/exams/exam.ts',
  ].map(entry => path.join(root, entry));

  it('loads no large package that it may not need, in any command or worker', () => {
    const loaded = execFileSync(process.execPath, [
      '-e', LOAD, path.join(root, 'harness/host/register.js'), ...entries,
    ], {encoding: 'utf8'}).split('\n');
    expect(loaded).to.include.members(entries);
    expectNoneToMatch(loaded, NOT_LOADED, [...kitPaths(), require.resolve('typescript')]);
  });

  it('reads the declarations of the parts without loading their commands', () => {
    const loaded = execFileSync(process.execPath, [
      '-e', LOAD.replace('argv[2])', 'argv[2]).allParts()'),
      path.join(root, 'harness/host/register.js'), path.join(root, 'harness/parts/all-parts.ts'),
    ], {encoding: 'utf8'}).split('\n');
    expect(loaded).to.include(path.join(root, 'harness/gradebook/part.ts'));
    expectNoneToMatch(loaded, /commands\.ts$/);
  });
});
