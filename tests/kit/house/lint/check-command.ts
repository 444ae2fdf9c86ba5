/**
 * Reads the options of `npm run check`, and reports each tool's result as soon as the tool ends.
 *
 * Promises: exit 0 if every check passes, 1 if one fails, and 2 with one line for a wrong option.
 * Read next: check-plan.ts.
 */
import fs from 'node:fs';
import {EXIT} from '../../../../harness/cli/exit-codes';
import {swallowed} from '../../../../harness/cli/options';
import {progress} from '../../../../harness/system/progress';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {planChangedCheck, planWholeCheck} from './check-plan';
import type {CheckPlan} from './check-plan';
import {checkEslintOptions} from './checks';
import {describeStaleEntries} from './old-files';

const USAGE = 'npm run check -- [--changed [commit]] [options of ESLint, such as --fix]';

interface CheckOptions {
  readonly isChangedOnly: boolean;
  readonly commit: string | undefined;
  readonly eslintWords: readonly string[];
}

/** Returns the exit code. */
export async function checkCommand(words: readonly string[]): Promise<number> {
  if (words.includes('--help') || words.includes('-h')) {
    printLine(`Usage: ${USAGE}`);
    return EXIT.passed;
  }
  let plan: CheckPlan;
  try {
    plan = await choosePlan(readCheckOptions(words, swallowed('changed')));
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
    process.stderr.write(`check: ${error.message}\n`);
    return EXIT.wrongUse;
  }
  const staleEntries = describeStaleEntries();
  if (staleEntries !== '') {
    printLine(staleEntries);
    return EXIT.failed;
  }
  progress.start();
  return await runChecks(plan, printLine) ? EXIT.passed : EXIT.failed;
}

/** @param takenByNpm the value of --changed if npm took it, because PowerShell drops the `--`. */
export function readCheckOptions(typed: readonly string[], takenByNpm?: string): CheckOptions {
  const words = typed.flatMap(word => /^(--changed)=(.*)$/.exec(word)?.slice(1) ?? word);
  if (takenByNpm !== undefined && !words.includes('--changed')) {
    words.unshift('--changed', ...takenByNpm === 'true' ? [] : [takenByNpm]);
  }
  const index = words.indexOf('--changed');
  if (index === -1) return {isChangedOnly: false, commit: undefined, eslintWords: words};
  const next = words[index + 1];
  const commit = next?.startsWith('-') === false ? next : undefined;
  const eslintWords = words.toSpliced(index, commit === undefined ? 1 : 2);
  return {isChangedOnly: true, commit, eslintWords};
}

async function choosePlan({isChangedOnly, commit, eslintWords}: CheckOptions): Promise<CheckPlan> {
  await refuseWrongWords(eslintWords);
  return isChangedOnly ? planChangedCheck(commit, eslintWords) : planWholeCheck(eslintWords);
}

/** @throws WrongUse before any tool has begun its long run. */
async function refuseWrongWords(eslintWords: readonly string[]): Promise<void> {
  const [first] = eslintWords;
  if (first === undefined) return;
  if (eslintWords.includes('--changed')) throw new WrongUse('give --changed only once');
  if (!first.startsWith('-') && !fs.existsSync(first)) {
    throw new WrongUse(`"${first}" is no option. Use ${USAGE}`);
  }
  const complaint = await checkEslintOptions(eslintWords);
  if (complaint === '') return;
  // ESLint's guess is one of its own options, so it would never be --changed.
  const reason = complaint.split(/\r?\n| - perhaps /)[0]!.replace(/\.$/, '');
  throw new WrongUse(`${reason}. Use ${USAGE}`);
}

/** Runs the checks side by side, and says whether all passed. */
export async function runChecks(
  {checks, notes}: CheckPlan, print: (line: string) => void,
): Promise<boolean> {
  const running = new Set(checks.map(({name}) => name));
  const listRunning = (): string => [...running].join(', ');
  const failed: string[] = [];
  print(`Running: ${listRunning()}`);
  progress.show(`Waiting for ${listRunning()}`);
  await Promise.all(checks.map(async ({name, run}) => {
    const output = await run();
    running.delete(name);
    if (output !== '') {
      failed.push(name);
      print(output);
    }
    const result = `${name} ${output === '' ? 'passed' : 'failed'}.`;
    print(running.size === 0 ? result : `${result} Still running: ${listRunning()}`);
    progress.show(`Waiting for ${listRunning()}`);
  }));
  progress.hide();
  if (failed.length > 0) print(`Failed: ${failed.join(', ')}`);
  else if (checks.length > 1) print(`All ${checks.length} checks passed.`);
  for (const note of notes) print(note);
  return failed.length === 0;
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
