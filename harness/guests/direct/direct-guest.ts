/**
 * Runs the cases of a direct test in a box, one after another.
 *
 * Read next: scenario/direct-tests.ts, the other side.
 */
import type {Guest, GuestContext} from '../../host/guest';
import type {Json} from '../../host/json';
import {path, root} from '../../host/surroundings';
import {CaseFailed, CaseRun, CaseSkipped} from './case-run';
import type {CaseStory, Overrun} from './case-story';
import type {DirectTest} from './direct-test';
import type {DirectAnswer, DirectNews, DirectRequest} from './direct-types';

export type {DirectAnswer, DirectNews, DirectRequest};

export function boot(context: GuestContext): Guest {
  return {
    receive: () => undefined,
    call: (callId, _method, request: Json) => {
      const answer = (value: DirectAnswer): void => context.result(callId, value);
      runCases(context, request as DirectRequest).then(answer, (error: unknown) => {
        if (error instanceof CaseFailed) return answer({mismatch: error.mismatch});
        // A rejection would be reported as one of the student's promises.
        setTimeout(() => {
          throw error;
        }, 0);
      });
    },
  };
}

/** The student's own code may assert too, and then it has thrown an error like any other. */
function readTestsAssertion(
  error: unknown, file: string, why: string | undefined,
): DirectAnswer['assertion'] {
  const {findAssertingLine, isAssertionError, readAssertion} =
    require('../assertions') as typeof import('../assertions');
  if (!isAssertionError(error)) return undefined;
  const found = findAssertingLine(error);
  if (found === undefined || !isOfTests(found.file, file)) return undefined;
  return {...readAssertion(error), why, place: `${path.basename(found.file)}:${found.line}`};
}

/** tests/kit/ has solutions too, so only the folder above the test's own counts there. */
function isOfTests(file: string, testFile: string): boolean {
  const isIn = (folder: string): boolean =>
    file.startsWith(path.join(root, 'tests', folder, path.sep));
  return isIn(`${testFile}/../..`) || (isIn('.') && !isIn('kit'));
}

async function runCases(context: GuestContext, request: DirectRequest): Promise<DirectAnswer> {
  const {file, name, firstCase, tellsStory} = request;
  const {tests} = require(`../../../tests/${file}`) as {readonly tests: readonly DirectTest[]};
  const {cases} = tests.find(test => test.name === name)!;
  const report = (news: DirectNews): void => context.changed(news);
  const stopAt = (overrun: Overrun): void => {
    const {culprit, ...rest} = overrun;
    report({overrun: culprit === undefined ? rest : overrun});
    context.halt?.(new Error(`The test has stopped this code: ${rest.name} is ${rest.count}`));
  };
  for (let position = firstCase; position < cases.length; position++) {
    const tell = tellsStory ? (story: CaseStory) => report({story}) : undefined;
    const run = new CaseRun(tell, {...context, stopAt});
    try {
      await cases[position]!(run);
    } catch (error) {
      const assertion = readTestsAssertion(error, file, run.reason);
      if (assertion !== undefined) return {assertion};
      if (!(error instanceof CaseSkipped)) throw error;
    }
    report({passedCase: position});
    if (tellsStory || run.hasWaited) break;
  }
  return {};
}
