/**
 * Lets a graded test of a single object come before the direct tests of later steps.
 *
 * A direct test relies on the functions of earlier steps. In labs such as 1 and 2, graded tests
 * check these, and their mistake would otherwise be blamed on a correct caller.
 * Read next: explain-problems.ts; report/problems.ts.
 */
import {readUnit} from '../progress/read-unit';
import {findStepNumber} from '../progress/units';
import type {Problem} from '../report/problems';
import {fullTitleOf} from '../report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {labNumbered} from '../scenario/labs';

export function withObjectTestsFirst<Failure>(
  problems: readonly Problem<Failure>[], findTest: (failure: Failure) => ScenarioDefinition,
): readonly Problem<Failure>[] {
  const direct = findTest(problems[0]!.failures[0]);
  if (direct.options.isUngraded !== true) return problems;
  const lab = labNumbered(direct.lab)!;
  const part = lab.parts?.find(({letter}) => letter === direct.part);
  const unit = readUnit({lab, ...part && {part}});
  const directStep = findStepNumber(unit, fullTitleOf(direct));
  const earlier = problems.find(({harm, failures}) => {
    const test = findTest(failures[0]);
    if (harm === 'nothing' || test.lab !== direct.lab || test.part !== direct.part) return false;
    const isOfOneObject = test.options.module !== undefined && test.options.servers === undefined;
    return isOfOneObject && findStepNumber(unit, fullTitleOf(test)) < directStep;
  });
  return earlier === undefined ? problems : [...new Set([earlier, ...problems])];
}
