/**
 * The points that a run has earned, as the end of its report shows them.
 *
 * Read next: report-ending.ts, which places these lines.
 */
import {describeHomePoints} from '../../scenario/course/course';
import {listStepGainsAtHome, pointsAtHome} from '../../scenario/course/home-score';
import {allLabs} from '../../scenario/labs';
import {headingOf} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {addPoints, roundPoints} from '../../scenario/points';
import {alignColumns} from '../../world/text-layout';
import type {PlainTest} from './plain-test';
import type {NotRun} from './report-ending';

/** Points of each lab, and their sum if there are several. Electives have a sum of their own. */
export function pointLines(
  results: readonly ScenarioResult[], notRun: readonly NotRun[], plainTests: readonly PlainTest[],
): string[] {
  const electives = new Set(allLabs().filter(({elective}) => elective !== undefined)
    .map(({number}) => number));
  const labs = new Map<string, {got: number; of: number; isElective: boolean}>();
  const scenarios: readonly (NotRun | ScenarioResult)[] = [...results, ...notRun];
  for (const [heading, tests] of Map.groupBy(scenarios.filter(test => !test.isHidden), headingOf)) {
    const got = pointsAtHome(tests);
    labs.set(heading, {got, of: addPoints(tests), isElective: electives.has(tests[0]!.lab)});
  }
  const rows = [...labs].filter(([, {of}]) => of > 0);
  const sums = [false, true].flatMap(which => {
    const some = rows.filter(([, {isElective}]) => isElective === which);
    if (some.length === 0) return [];
    const [got, of] = (['got', 'of'] as const).map(part =>
      points(some.reduce((sum, [, lab]) => sum + lab[part], 0)));
    return [`${got} of ${of}`];
  });
  if (sums.length === 0) return [];
  const ofElectives = sums.length === 1 ? '' : `, electives ${sums[1]}`;
  const note = notePointlessFailures(results, plainTests);
  const total = `${sums[0]} ${describeHomePoints()}${ofElectives}${note}`;
  if (rows.length === 1) return [total];
  return [...alignColumns(rows.map(([lab, {got, of}]) => (
    [lab, points(got), 'of', points(of)]
  )), ['left', 'right', 'left', 'right']), total];
}

export function stepGainLines(tests: readonly (ScenarioResult | NotRun)[]): readonly string[] {
  const gains = listStepGainsAtHome(tests);
  if (gains.length === 0) return [];
  const {stepGainInWords} =
    require('../../scenario/course/step-point-words') as
      typeof import('../../scenario/course/step-point-words');
  return gains.map(gain => stepGainInWords(gain.lab, gain));
}

/** Full points beside a failure would look like a mistake. */
function notePointlessFailures(
  results: readonly ScenarioResult[], plainTests: readonly PlainTest[],
): string {
  const failures = results.filter(({verdict}) => verdict === 'failed');
  const examples = plainTests.filter(test => test.state === 'failed' && test.exampleFile);
  const count = failures.length + examples.length;
  if (count === 0 || failures.some(failure => failure.points > 0)) return '';
  return ` (the failed ${count === 1 ? 'test has' : 'tests have'} no points)`;
}

/** Points may be halves; sums of them must not show what binary fractions do. */
function points(count: number): string {
  return String(roundPoints(count));
}
