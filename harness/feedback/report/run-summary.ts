/**
 * The short form of a whole run: one line for each lab, and for each part of the kit.
 *
 * Read next: lab-report.ts, which prints these lines in place of one line per test.
 */
import {pointsAtHome} from '../../scenario/course/home-score';
import {headingOf} from '../../scenario/outcome';
import type {ScenarioResult, Verdict} from '../../scenario/outcome';
import {roundPoints} from '../../scenario/points';
import {alignColumns, cut, wrap} from '../../world/text-layout';
import {paintFor, tidy} from './look';
import type {Look} from './look';
import type {PlainTest} from './plain-test';
import type {NotRun} from './report-ending';
import {pointsOf} from './scenario-list';

const NAME_WIDTH = 34;
/** A group's line needs this many columns for its margin and its count. */
const BESIDE_GROUP = 20;
const REMARK_INDENT = 6;
const COUNT_WIDTH = 4;
/** Tests in mocha's own words may also stand in a lab's spec files. */
const WITHOUT_PART = 'Other tests';
const EXAMPLES = 'Examples of unit tests';

export interface SummaryLine {
  readonly hasPassed: boolean;
  readonly text: string;
}

/**
 * @param tests all tests of one lab or part, with those that did not run.
 * @param knowsScore is false if the run has left out tests that the lab's points depend on.
 */
export function labLine(
  tests: readonly (ScenarioResult | NotRun)[], postponed: readonly NotRun[] = [],
  {knowsScore}: {readonly knowsScore: boolean} = {knowsScore: true},
): SummaryLine {
  const withVerdict = (verdict: Verdict): typeof tests =>
    tests.filter(test => 'verdict' in test && test.verdict === verdict);
  const passed = withVerdict('passed');
  let text = countPassed(headingOf(tests[0]!), passed.length);
  for (const verdict of ['failed', 'not written'] as const) {
    const count = withVerdict(verdict).length;
    if (count > 0) text += `, ${count} ${verdict}`;
  }
  if (postponed.length > 0) text += `, ${postponed.length} postponed`;
  const pointsMax = pointsOf([...tests, ...postponed]);
  if (tests[0]!.isHidden !== true && pointsMax > 0 && knowsScore) {
    const earned = roundPoints(pointsAtHome([...tests, ...postponed]));
    text += `   ${earned} of ${pointsMax} points`;
  }
  return {hasPassed: passed.length === tests.length, text};
}

/** Gives one line to each group of a lab's tests, with the remarks of its tests below it. */
export function groupLines(
  tests: readonly (ScenarioResult | NotRun)[], look: Look, width = 100,
): string[] {
  const results = tests.filter(test => 'verdict' in test);
  const groups = [...Map.groupBy(results, ({section, group}) => `${group} (${section})`)];
  const rows = alignColumns(groups.map(([name, all]) => {
    const passed = all.filter(({verdict}) => verdict === 'passed').length;
    const marked = tidy(`${passed === all.length ? '✔' : '·'} ${name}`, look);
    return [cut(marked, width - BESIDE_GROUP, '...'), `${passed} of ${all.length} pass`];
  }), ['left', 'right']);
  return groups.flatMap(([, all], position) => {
    const remarks = all.filter(({shown}) => shown.remark !== undefined)
      .flatMap(({title, shown}) => [`${title}:`, shown.remark!])
      .flatMap(text => wrap(tidy(text, look), width - REMARK_INDENT));
    const row = rows[position]!.replace(/^✔/, paintFor(look).green);
    return [`  ${row}`, ...remarks.map(line => ' '.repeat(REMARK_INDENT) + line)];
  });
}

/** Parts are listed in the order of their first tests. */
export function partLines(tests: readonly PlainTest[]): readonly SummaryLine[] {
  return [...Map.groupBy(tests, summaryName)].map(([name, ofPart]) => {
    const count = (state: PlainTest['state']): number =>
      ofPart.filter(test => test.state === state).length;
    const others = (['failed', 'skipped'] as const).filter(state => count(state) > 0)
      .map(state => `, ${count(state)} ${state}`);
    const text = countPassed(name, count('passed')) + others.join('');
    const failedExample = ofPart.find(({state}) => state === 'failed')?.exampleFile;
    return {
      hasPassed: count('failed') === 0,
      text: failedExample === undefined ? text : `${text}   ${failedExample}`,
    };
  });
}

function summaryName({part, exampleFile}: PlainTest): string {
  if (exampleFile !== undefined) return EXAMPLES;
  return part === undefined ? WITHOUT_PART : `Kit · ${part}`;
}

function countPassed(name: string, passed: number): string {
  return `${name.padEnd(NAME_WIDTH)} ${String(passed).padStart(COUNT_WIDTH)} passed`;
}
