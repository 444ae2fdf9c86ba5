/**
 * A file of a lab was deleted: one line says which, in place of a failure for every claim.
 *
 * Promises: refuses only what cannot start. A file may be gone that these tests do not use: one of
 * another lab, or one whose functions now stand elsewhere. A folder that --subject names, such as a
 * submission, is tested with what it has.
 * Read next: mocha/mocha-tests.ts.
 */
import type {Host} from '../host/box';
import {adviseOnMissingFile} from '../scenario/errors/broken-file';
import type {ScenarioDefinition} from '../scenario/definition';
import {resultOf} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';

interface Tested {
  readonly subject: Subject;
  readonly host: Host;
}

/**
 * @param gone files of labs that the subject does not have.
 * @throws WrongUse if the first of the scenarios cannot start without one of them.
 */
export async function refuseMissingFile(
  gone: readonly string[], scenarios: readonly ScenarioDefinition[], {subject, host}: Tested,
): Promise<void> {
  if (subject.named !== undefined && subject.named !== subject.name) return;
  const file = await fileMissedFirst(scenarios, {subject, host});
  if (file === undefined || !gone.includes(file)) return;
  throw new WrongUse(missingFileLine(file, subject));
}

export function missingFileLine(file: string, subject: Subject): string {
  const advice = adviseOnMissingFile(file, subject);
  return `${subject.name}/${file} is missing, and these tests need it: ${advice}`;
}

/** The file that the first scenario could not start without. */
async function fileMissedFirst(
  scenarios: readonly ScenarioDefinition[], {subject, host}: Tested,
): Promise<string | undefined> {
  const first = scenarios.find(test => !test.options.isUngraded);
  if (first === undefined) return undefined;
  const {shown} = await resultOf(first, {subject, host, explain: false});
  const last = shown.failure?.trace.steps.findLast(({kind}) => kind === 'effect');
  if (last?.kind !== 'effect' || last.effect.kind !== 'fault') return undefined;
  const {fault, module = ''} = last.effect;
  return fault === 'missing' ? `${module.replace('#solution/', '')}.ts` : undefined;
}
