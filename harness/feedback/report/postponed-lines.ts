/**
 * The lines of a report about the tests that the short way postpones.
 *
 * Read next: runner/postponed-tests.ts; report-ending.ts.
 */
import type {LabName} from '../../scenario/outcome';
import {counted, wrap} from '../../world/text-layout';

const WIDTH = 100;

export interface PostponedTest extends LabName {
  readonly title: string;
  readonly points: number;
  /** The number of its step, unless the way skips its whole lab. */
  readonly step?: number;
  /** The number of the skipped lab that it needs, if its own step is on the way. */
  readonly neededLab?: number;
}

/** @param isFitted true beside a problem, where there is room for one line only. */
export function postponedLines(
  tests: readonly PostponedTest[], {isFitted}: {readonly isFitted: boolean},
): readonly string[] {
  const heading = `Postponed on the short way: ${counted(tests.length, 'test')}`;
  if (isFitted) return [`${heading}.`];
  const reasons = [...Map.groupBy(tests, test => test.lab)]
    .flatMap(([lab, ofLab]) => describeLab(lab, ofLab));
  if (tests.some(({step, neededLab}) => step !== undefined && neededLab === undefined)) {
    reasons.push('A postponed step runs if you name it with --step.');
  }
  const [earn, they] = tests.length === 1 ? ['earns', 'it'] : ['earn', 'they'];
  return [
    `${heading}, which ${earn} no points until ${they} can pass.`,
    ...reasons.flatMap(reason => wrap(reason, WIDTH - 2)).map(line => `  ${line}`),
  ];
}

function describeLab(lab: number, tests: readonly PostponedTest[]): readonly string[] {
  const lines = tests.filter(({neededLab}) => neededLab !== undefined)
    .map(({title, neededLab}) => `Lab ${lab}: "${title}" needs lab ${neededLab}`);
  const skipped = tests.filter(({neededLab}) => neededLab === undefined);
  if (skipped.length === 0) return lines;
  const steps = [...new Set(skipped.flatMap(({step}) => step ?? []))];
  const stepWords = `, ${steps.length === 1 ? 'step' : 'steps'} ${steps.join(' and ')}`;
  const place = `Lab ${lab}${steps.length > 0 ? stepWords : ''}`;
  return [...lines, `${place}: ${counted(skipped.length, 'test')}`];
}
