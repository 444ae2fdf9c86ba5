/**
 * The short form of a whole run: one line for each lab that passes, and for each part of the kit.
 *
 * Read next: lab-report.ts, which prints these lines in place of one line per test.
 */
import {headingOf} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import type {PlainTest} from './plain-test';

const NAME_WIDTH = 34;
const COUNT_WIDTH = 4;
/** Tests in mocha's own words may also stand in a lab's spec files. */
const WITHOUT_PART = 'Other tests';

export interface SummaryLine {
  readonly hasPassed: boolean;
  readonly text: string;
}

/** @param results all results of one lab, which have all passed. */
export function passedLabLine(results: readonly ScenarioResult[]): SummaryLine {
  const [first] = results;
  const sum = results.reduce((total, {points}) => total + points, 0);
  const points = first!.isHidden === true ? 0 : Math.round(sum * 100) / 100;
  const earned = points === 0 ? '' : `   ${points} of ${points} points`;
  return {hasPassed: true, text: `${countPassed(headingOf(first!), results.length)}${earned}`};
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
