/**
 * Counts the figures of a measurement of drafts, and compares two checkouts.
 *
 * Read next: drafts.long.spec.ts.
 */
import {median} from '../../../../harness/tools/bench/median';
import {HAS_CPU_TIMES} from '../../../../harness/tools/slowest/process-cost';
import type {DraftResult, Measurement} from './drafts-run';

const FIX_FIRST_PERCENT_MIN = 95;

export function countLines({report}: DraftResult): number {
  return report.trimEnd().split('\n').length;
}

/** A baseline cannot check this, because it ignores a draft that only now gets "Fix first". */
export function isFixFirstReliable(results: readonly DraftResult[]): boolean {
  const certain = results.filter(({label}) => label === 'Fix first');
  const right = certain.filter(({isRight}) => isRight);
  return 100 * right.length >= FIX_FIRST_PERCENT_MIN * certain.length;
}

function countRight(results: readonly DraftResult[]): string {
  return `${results.filter(({isRight}) => isRight).length} of ${results.length}`;
}

function namedCodeLines(failed: readonly DraftResult[]): readonly string[] {
  const withOne = failed.filter(({mistakesInside}) => mistakesInside > 0);
  const withAll = failed.filter(({mistakesInside, mistakes}) => mistakesInside === mistakes.length);
  const sizes = failed.map(({linesNamed}) => linesNamed);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  return [
    `  The named code has a mistake in ${withOne.length} of ${failed.length} reports, ` +
      `and all of the draft's mistakes in ${withAll.length}.`,
    `  The named code has ${total} lines in all, and ${median(sizes)} at the median.`,
  ];
}

function adviceLines(failed: readonly DraftResult[]): readonly string[] {
  const labelled = (label: DraftResult['label']) => failed.filter(result => result.label === label);
  const certain = labelled('Fix first');
  return [
    ...namedCodeLines(failed),
    `  "Fix first" is said in ${certain.length} of ${failed.length} reports.`,
    `  "Fix first" is right in ${countRight(certain)}.`,
    `  The first name is right in ${countRight(failed)} reports.`,
    `  After "Suspects" it is right in ${countRight(labelled('Suspects'))}.`,
    `  After "Guesses" it is right in ${countRight(labelled('Guesses'))}.`,
    `  Reports that blame an earlier lab: ${labelled('Fix an earlier lab').length}. ` +
      `Reports without a name: ${labelled('no name').length}.`,
  ];
}

function timeLines(event: string, seconds: readonly number[]): readonly string[] {
  if (seconds.length === 0) return [];
  return [
    `  ${event} after ${median(seconds).toFixed(1)} s at the median, and after at most ` +
      `${Math.max(...seconds).toFixed(1)} s (${HAS_CPU_TIMES ? 'CPU' : 'wall'} time).`,
  ];
}

export function figureLines({checkout, results}: Measurement): readonly string[] {
  const failed = results.filter(({hasFailed}) => hasFailed);
  const lengths = results.map(countLines);
  return [
    `In ${checkout}, ${failed.length} of ${results.length} drafts fail their step.`,
    ...adviceLines(failed),
    ...timeLines('The tests end', failed.flatMap(result => result.secondsOfTests ?? [])),
    ...timeLines('The explanation comes',
      failed.flatMap(result => result.secondsToExplanation ?? [])),
    ...timeLines('The run ends', failed.map(result => result.seconds)),
    `  Reports have ${Math.min(...lengths)} to ${Math.max(...lengths)} lines.`,
  ];
}

/** Compares two measurements on the drafts that both have run. */
export function comparisonLines(first: Measurement, second: Measurement): readonly string[] {
  const sides = [[first, second], [second, first]] as const;
  return sides.flatMap(([own, other]) => {
    const othersByName = new Map(other.results.map(result => [result.name, result]));
    const failed = own.results.filter(({name, hasFailed}) => hasFailed && othersByName.has(name));
    const inBoth = failed.filter(({name}) => othersByName.get(name)!.hasFailed);
    const onlyOwn = failed.filter(result => !inBoth.includes(result));
    if (failed.length === 0) return [];
    return [
      `In ${own.checkout}, for the ${inBoth.length} drafts that fail in both checkouts:`,
      ...adviceLines(inBoth),
      ...onlyOwn.map(({name}) => `  Fails only in this checkout: ${name}`),
    ];
  });
}
