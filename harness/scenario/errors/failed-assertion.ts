/**
 * Turns a failed assertion of chai or sinon in a scenario into a failure of the code under test.
 *
 * Promises: the failure is never the kit's. It does not name the file of a hidden test, and
 * shows no more of such a test's values than the message has.
 * Read next: guests/assertions.ts; run.ts, which adds the trace and the token.
 */
import {findAssertingLine, isAssertionError, readAssertion} from '../../guests/assertions';
import {patternOf} from '../../world/broken-rule';
import type {FailureParts} from '../../world/lab-failure';
import {COURSE_PREFIX} from '../course/course-tests';
import type {ScenarioDefinition} from '../definition';
import {DOUBT, nameTestFile} from './own-test-error';
import {registry} from '../registry';
import type {Subject} from '../subject';

/** Undefined if the error is no failed assertion. */
export function partsOfAssertion(
  definition: ScenarioDefinition, error: unknown, subject: Subject,
): FailureParts | undefined {
  if (!isAssertionError(error)) return undefined;
  const {message, compared, facts} = readAssertion(error);
  const place = definition.isHidden === true ? undefined : findAssertingLine(error);
  const isOwn = definition.courseFile === undefined && registry.findOwnFile(definition);
  // Two tests may fail with one message, so the grader's reports name the mistake by this word.
  const testWord = definition.name.replace(COURSE_PREFIX, '').replaceAll('-', '_');
  return {
    kind: 'contract',
    rule: 'assertions-hold',
    form: `${testWord} ${patternOf(message)}`,
    claim: `An assertion of the test failed — ${message}.`,
    compared,
    ...definition.isHidden !== true && facts.length > 0 && {facts},
    ...place !== undefined && {testPlace: `${nameTestFile(place.file, subject)}:${place.line}`},
    ...isOwn && {hint: DOUBT, namesItsMistake: true},
  };
}
