/**
 * `flotilla go-labs`: builds a solution of the Go labs, and runs parts a to d of lab 12 on it.
 *
 * Promises: exit 0 if Raft's guarantees held, and every part that was named is written.
 * Read next: scenario/programs/go-labs-build.ts; verdict.ts.
 */
import {leave, print} from '../../cli/leave';
import {seedsAsked} from '../../cli/options';
import {watchAndRun} from '../../cli/watch';
import {buildGoLabs} from '../../scenario/programs/go-labs-build';
import {describePackage, findGoSolution} from '../../scenario/programs/go-labs-layout';
import type {TestOptions} from '../../runner/test-options';
import {runTests} from '../../runner/test-run';
import type {LastRun} from '../../runner/test-run';
import {findAllNamed} from '../../scenario/labs';
import {findSubject} from '../../scenario/subject';
import {progress} from '../../system/progress';
import {chooseParts, readPartName} from './lab-parts';
import {resolveTypedFolder} from './typed-folder';
import {judgeGuarantees} from './verdict';
import {WarningFile} from './warnings';

export async function goLabsCommand(
  typedFolder: string, parts: readonly string[], options: TestOptions,
): Promise<void> {
  const folder = resolveTypedFolder(typedFolder);
  const words = [folder, ...parts.flatMap(readPartName)];
  if (options.watch !== true) return leave(await testGoLabs(words, options) ? 0 : 1);
  const {sources} = findGoSolution(folder);
  progress.hide();
  const runner = {module: __filename, name: testGoLabs.name};
  return watchAndRun({name: sources, folder: sources}, {words, options, runner});
}

/** `--watch` calls this after each save, as it calls `runOnce` of cli/test.ts. */
export async function testGoLabs(
  [folder = '', ...named]: readonly string[], options: TestOptions, beganMs = 0, lastRun?: LastRun,
): Promise<boolean> {
  const seeds = seedsAsked(options.seed, options.seeds);
  const {program, ...parts} = buildGoLabs(folder);
  const {letters, notes: partNotes} = chooseParts(named, parts);
  const notes = [...describeChosenPackage(folder), ...partNotes];
  if (letters.length === 0) {
    print(notes.join('\n'));
    return false;
  }
  const words = letters.map(letter => `12${letter}`);
  const warnings = new WarningFile(program);
  const hasPassed = await runTests({
    words, seeds, options, lastRun,
    named: findAllNamed(words),
    subject: {...findSubject(undefined), program: warnings.program, namedProgram: program.command},
    typesChecked: Promise.resolve([]),
    clockMs: () => performance.now() - beganMs,
    judge: results => judgeGuarantees(results, [...notes, ...warnings.read()]),
  }).finally(() => warnings.remove());
  return hasPassed && (named.length === 0 || partNotes.length === 0);
}

function describeChosenPackage(folder: string): readonly string[] {
  const {raftPackage, earlierPackages} = findGoSolution(folder);
  if (earlierPackages.length === 0) return [];
  const name = describePackage(folder, raftPackage);
  return [`This is the Raft in ${name}. To test an earlier one, name its assignment's folder.`];
}
