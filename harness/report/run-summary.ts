/**
 * The short form of a whole run: one line for each lab, and for each part of the kit.
 *
 * Read next: lab-report.ts, which prints these lines in place of one line per test.
 */
import {headingOf} from '../scenario/outcome';
import type {ScenarioResult, Verdict} from '../scenario/outcome';
import type {PlainTest} from './plain-test';
import type {NotRun} from './report-ending';
import {pointsOf} from './scenario-list';

const NAME_WIDTH = 34;
const COUNT_WIDTH = 4;
/** Tests in mocha's own words may also stand in a lab's spec files. */
const WITHOUT_PART = 'Other tests';

export interface SummaryLine {
  readonly hasPassed: boolean;
  readonly text: string;
}

/** @param tests all tests of one lab or part, with those that did not run. */
export function labLine(tests: readonly (ScenarioResult | NotRun)[]): SummaryLine {
  const withVerdict = (verdict: Verdict): typeof tests =>
    tests.filter(test => 'verdict' in test && test.verdict === verdict);
  const passed = withVerdict('passed');
  let text = countPassed(headingOf(tests[0]!), passed.length);
  for (const verdict of ['failed', 'not written'] as const) {
    const count = withVerdict(verdict).length;
    if (count > 0) text += `, ${count} ${verdict}`;
  }
  if (tests[0]!.isHidden !== true && pointsOf(tests) > 0) {
    text += `   ${pointsOf(passed)} of ${pointsOf(tests)} points`;
  }
  return {hasPassed: passed.length === tests.length, text};
}

/** Parts are listed in the order of their first tests. */
export function partLines(tests: readonly PlainTest[]): readonly SummaryLine[] {
  return [...new Set(tests.map(({part}) => part))].map(part => {
    const count = (state: PlainTest['state']): number =>
      tests.filter(test => test.part === part && test.state === state).length;
    const name = part === undefined ? WITHOUT_PART : `Kit · ${part}`;
    const others = (['failed', 'skipped'] as const).filter(state => count(state) > 0)
      .map(state => `, ${count(state)} ${state}`);
    return {
      hasPassed: count('failed') === 0, text: countPassed(name, count('passed')) + others.join(''),
    };
  });
}

function countPassed(name: string, passed: number): string {
  return `${name.padEnd(NAME_WIDTH)} ${String(passed).padStart(COUNT_WIDTH)} passed`;
}
