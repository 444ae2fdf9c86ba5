/**
 * Runs the cases of a direct test in a box, one after another.
 *
 * Read next: scenario/direct-tests.ts, the other side.
 */
import type {Guest, GuestContext} from '../../host/guest';
import type {Json} from '../../host/json';
import {path, root} from '../../host/surroundings';
import type {FailedAssertion} from '../assertions';
import {CaseFailed, CaseRun} from './case-run';
import type {CaseStory, Mismatch} from './case-story';
import type {DirectTest} from './direct-test';

export type DirectRequest = {
  /** The path within tests/, without '.ts'. */
  readonly file: string;
  readonly name: string;
  readonly firstCase: number;
  /** True to run only that case, and to report its state and calls. */
  readonly tellsStory: boolean;
};

/** The box reports these as changes of its state, so that they outlive a fault. */
export interface DirectNews {
  readonly passedCase?: number;
  readonly story?: CaseStory;
}

export interface DirectAnswer {
  readonly mismatch?: Mismatch;
  readonly assertion?: FailedAssertion & {readonly place: string};
}

export function boot(context: GuestContext): Guest {
  return {
    receive: () => undefined,
    call: (callId, _method, request: Json) => {
      const answer = (value: DirectAnswer): void => context.result(callId, value);
      runCases(context, request as DirectRequest).then(() => answer({}), (error: unknown) => {
        if (error instanceof CaseFailed) return answer({mismatch: error.mismatch});
        const assertion = readTestsAssertion(error, request as DirectRequest);
        if (assertion !== undefined) return answer({assertion});
        // A rejection would be reported as one of the student's promises.
        setTimeout(() => {
          throw error;
        }, 0);
      });
    },
  };
}

/** The student's own code may assert too, and then it has thrown an error like any other. */
function readTestsAssertion(error: unknown, {file}: DirectRequest): DirectAnswer['assertion'] {
  const {findAssertingLine, isAssertionError, readAssertion} =
    require('../assertions') as typeof import('../assertions');
  if (!isAssertionError(error)) return undefined;
  const found = findAssertingLine(error);
  const folder = path.join(root, 'tests', path.dirname(file), path.sep);
  if (found?.file.startsWith(folder) !== true) return undefined;
  return {...readAssertion(error), place: `${path.basename(found.file)}:${found.line}`};
}

async function runCases(context: GuestContext, request: DirectRequest): Promise<void> {
  const {file, name, firstCase, tellsStory} = request;
  const {tests} = require(`../../../tests/${file}`) as {readonly tests: readonly DirectTest[]};
  const {cases} = tests.find(test => test.name === name)!;
  const report = (news: DirectNews): void => context.changed(news);
  for (let position = firstCase; position < cases.length; position++) {
    const tell = tellsStory ? (story: CaseStory) => report({story}) : undefined;
    const run = new CaseRun(tell, context);
    await cases[position]!(run);
    report({passedCase: position});
    if (tellsStory || run.hasWaited) return;
  }
}
