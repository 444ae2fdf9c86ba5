/**
 * Runs the labs' examples on each folder that it is given, and prints the outcomes as JSON.
 *
 * One process serves all folders, because starting one takes longer than the examples do.
 */
import path from 'node:path';
import {listLabExamples} from '../../../../harness/runner/unit-tests/lab-examples';
import {loadedMocha} from '../../../../harness/runner/mocha/mocha-run';
import {unitTestHooks} from '../../../../harness/runner/unit-tests/unit-test-hooks';
import {coreLabs} from '../../../../harness/scenario/labs';

export interface ExamplesOutcome {
  passedCount: number;
  readonly failures: string[];
}

const FILES = coreLabs().flatMap(lab => listLabExamples({lab}));

async function runExamples(folder: string): Promise<ExamplesOutcome> {
  const rootHooks = unitTestHooks({name: path.basename(folder), folder}, {tests: FILES});
  for (const file of FILES) delete require.cache[file];
  const mocha = await loadedMocha(FILES, {reporter: 'base', rootHooks});
  const outcome: ExamplesOutcome = {passedCount: 0, failures: []};
  return new Promise(resolve => {
    const runner = mocha.run(() => {
      runner.dispose();
      resolve(outcome);
    });
    runner.on('pass', () => outcome.passedCount++);
    runner.on('fail', (test, error: Error) => {
      if (error.name !== 'NotWritten') outcome.failures.push(`${test.title}: ${error.message}`);
    });
  });
}

async function main(folders: readonly string[]): Promise<void> {
  const outcomes: ExamplesOutcome[] = [];
  for (const folder of folders) outcomes.push(await runExamples(folder));
  process.stdout.write(`\n${JSON.stringify(outcomes)}\n`);
}

void main(process.argv.slice(2));
