/**
 * `flotilla go-labs`: builds a solution of the Go labs, and runs parts a to d of lab 12 on it.
 *
 * Promises: exit 0 if Raft's guarantees held, and every part that was named is written.
 * Read next: programs/go-labs-build.ts; verdict.ts.
 */
import {leave, print} from '../cli/leave';
import {seedsAsked} from '../cli/options';
import {watchAndRun} from '../cli/watch';
import {buildGoLabs, findGoSolution} from '../programs/go-labs-build';
import type {TestOptions} from '../runner/test-options';
import {runTests} from '../runner/test-run';
import type {LastRun} from '../runner/test-run';
import {findAllNamed} from '../scenario/labs';
import {findSubject} from '../scenario/subject';
import {progress} from '../system/progress';
import {WrongUse} from '../system/wrong-use';
import {resolveTypedFolder} from './typed-folder';
import {judgeGuarantees} from './verdict';
import {WarningFile} from './warnings';

const MISSING_BY_PART: Readonly<Record<string, string>> = {
  a: 'no RPC handler has a body',
  b: 'nothing sends an ApplyMsg',
  c: 'nothing saves to the Persister',
  d: 'Snapshot(index, snapshot) is empty or missing',
};

export async function goLabsCommand(
  typedFolder: string, parts: readonly string[], options: TestOptions,
): Promise<void> {
  const folder = resolveTypedFolder(typedFolder);
  const words = [folder, ...parts.map(partLetter)];
  if (options.watch !== true) return leave(await testGoLabs(words, options) ? 0 : 1);
  const {sources} = findGoSolution(folder);
  progress.hide();
  const runner = {module: __filename, name: testGoLabs.name};
  return watchAndRun({name: sources, folder: sources}, {words, options, runner});
}

function partLetter(word: string): string {
  const letter = /^(?:2|3|12)?([a-d])$/.exec(word.toLowerCase())?.[1];
  if (letter !== undefined) return letter;
  throw new WrongUse(`there is no part "${word}": name 3A to 3D, or 2A to 2D`);
}

/** `--watch` calls this after each save, as it calls `runOnce` of cli/test.ts. */
export async function testGoLabs(
  [folder = '', ...named]: readonly string[], options: TestOptions, beganMs = 0, lastRun?: LastRun,
): Promise<boolean> {
  const seeds = seedsAsked(options.seed, options.seeds);
  const {program, unwrittenParts} = buildGoLabs(folder);
  const words: string[] = [];
  const notes: string[] = [];
  for (const [letter, missing] of Object.entries(MISSING_BY_PART)) {
    if (named.length > 0 && !named.includes(letter)) continue;
    if (!unwrittenParts.includes(letter)) {
      words.push(`12${letter}`);
    } else if (unwrittenParts.startsWith(letter)) {
      notes.push(`Part ${letter.toUpperCase()} is not written yet: ${missing}.`);
    } else {
      notes.push(`Part ${letter.toUpperCase()} waits for the parts before it.`);
    }
  }
  if (words.length === 0) {
    print(notes.join('\n'));
    return false;
  }
  const warnings = new WarningFile(program);
  const hasPassed = await runTests({
    words, seeds, options, lastRun,
    named: findAllNamed(words),
    subject: {...findSubject(undefined), program: warnings.program, namedProgram: program.command},
    typesChecked: Promise.resolve([]),
    clockMs: () => performance.now() - beganMs,
    judge: results => judgeGuarantees(results, [...notes, ...warnings.read()]),
  }).finally(() => warnings.remove());
  return hasPassed && (named.length === 0 || notes.length === 0);
}
