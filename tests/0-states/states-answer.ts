/**
 * Calls a function of the kit's that runs a student's, and returns what came of it.
 *
 * Read next: harness/guests/states/, the functions.
 */
import type {Json} from '#raft';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {patternOf} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';

/** @param told what a failure says of the call: the student's function, and how to call it. */
export async function answerOf(
  object: ScriptedObject, name: string, given: readonly unknown[],
  told: {readonly call: string; readonly code?: readonly string[]},
): Promise<unknown> {
  const [answer] = await object.run([{
    callFunction: name, arguments: given.map(value => ({$json: value as Json})),
  }]);
  if (answer !== undefined && 'value' in answer) return answer.value;
  const code = told.code === undefined ? {} : {code: told.code};
  if (answer !== undefined && 'threw' in answer) {
    const {name: kind, message} = answer.threw;
    throw new LabFailure({
      kind: 'contract', rule: 'exploring-throws-nothing', form: patternOf(told.call), ...code,
      claim: `${told.call} threw ${kind} — this call is valid, so it must not throw.`,
      facts: [{who: 'the error', what: message}], stack: object.framesOf(answer.threw),
      why: {
        source: 'labs/0-states/README.md, "Rules"',
        text: 'States never change. The tests freeze them, so code that writes to one throws an ' +
          'error. Outside the tests, that mistake goes unnoticed.',
      },
    });
  }
  const refused = answer !== undefined && 'refused' in answer ? answer.refused : 'nothing';
  throw new LabFailure({
    kind: 'contract', rule: 'states-are-json', form: patternOf(told.call), ...code,
    claim: `${told.call} returned a value that is not plain JSON — states must be, so that they ` +
      'can be stored and compared.',
    facts: [{who: 'it returned', what: refused}],
  });
}
