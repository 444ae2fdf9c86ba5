/**
 * Runs a site's direct tests on the reference, before the site is built.
 *
 * A browser has no reference, so it would blame a visitor for an error in such a test.
 * Read next: scenario/errors/test-error.ts.
 */
import {InProcessHost} from '../../host/in-process-host';
import {NotProved} from '../../handout/proof';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {runSeed} from '../../scenario/run';
import {findSubject} from '../../scenario/subject';
import {nameTestCode} from '../../scenario/errors/test-error';

/** @throws NotProved, or WrongUse if a test of any kind cannot be loaded. */
export async function proveDirectTests(labs: readonly Lab[]): Promise<void> {
  const tests = labs
    .filter(lab => lab.elective === undefined)
    .flatMap(lab => registry.homeScenariosOf({lab}))
    .filter(test => test.options.isUngraded === true);
  const subject = findSubject('reference');
  const host = new InProcessHost();
  try {
    for (const test of tests) {
      const {outcome: {verdict, failure}} = await runSeed(test, {subject, host, seed: 1});
      if (verdict === 'passed') continue;
      const file = nameTestCode(registry.findSource(test)?.file ?? '') ?? `lab ${test.lab}`;
      const advice = failure === undefined
        ? 'It needs a function that is not written yet.'
        : `See it with: npx flotilla replay ${failure.token}`;
      throw new NotProved(`the reference fails a test in ${file}. ${advice}`);
    }
  } finally {
    await host.close();
  }
}
