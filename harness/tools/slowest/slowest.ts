/**
 * `flotilla mutants --slowest`: finds the mutants that make a lab take longest, and times them.
 *
 * Promises: prints a row per lab or part as soon as it is measured. Exit 1 if a mutant takes more
 * than three times as long as the reference, or writes more than 20 MB.
 * Read next: screen.ts, which finds them; timed-runs.ts, which times them.
 */
import {leave, print} from '../../cli/leave';
import {wholeNumber} from '../../cli/options';
import {allLabs, findNamed} from '../../scenario/labs';
import {HAS_CPU_TIMES} from './process-cost';
import {sampleMutants, screenMutants} from './screen';
import type {Screened} from './screen';
import {REFERENCE, TimedRuns} from './timed-runs';
import type {Timed} from './timed-runs';

export interface SlowestOptions {
  /** The number of mutants to screen in each lab or part. */
  readonly screen?: string | undefined;
  /** The number of the slowest to time at home. */
  readonly home?: string | undefined;
  /** The number of the slowest to time in grading. */
  readonly graded?: string | undefined;
  readonly json?: string | undefined;
}

export interface Comparison {
  readonly reference: Timed;
  readonly mutants: readonly Timed[];
}

const RATIO_MAX = 3;
const BYTES_MAX = 20e6;
const COUNT_MAX = 10_000;
const TITLES = ['the slowest', 'its seconds', 'the reference\'s', 'ratio', 'MB'];

export async function slowestCommand(
  labsNamed: readonly string[], {screen = '40', home = '2', graded = '1', json}: SlowestOptions,
): Promise<void> {
  const screenCount = wholeNumber(screen, '--screen', 1, COUNT_MAX);
  const counts = {
    home: wholeNumber(home, '--home', 0, COUNT_MAX),
    grading: wholeNumber(graded, '--graded', 0, COUNT_MAX),
  };
  const units = unitsNamed(labsNamed);
  print(`${HAS_CPU_TIMES ? 'CPU' : 'Wall-clock'} seconds, from one run each\n`);
  printRow(['lab', 'screened', 'where', ...TITLES]);
  printRow(Array<string>(TITLES.length + 3).fill('---'));
  const runs = new TimedRuns();
  let isMet = true;
  try {
    for (const unit of units) {
      const screened = await screenMutants(unit, sampleMutants(unit, screenCount), {json});
      for (const where of ['home', 'grading'] as const) {
        if (counts[where] === 0 || screened.length === 0) continue;
        const timed = await timeSlowest(screened, {unit, where, count: counts[where], runs});
        const {cells, isWithinLimits} = judgeComparison(timed);
        printRow([unit, String(screened.length), where, ...cells]);
        isMet &&= isWithinLimits;
      }
    }
  } finally {
    runs.close();
  }
  await leave(isMet ? 0 : 1);
}

/** The MB are those of the mutant that writes most, which need not be the slowest. */
export function judgeComparison(
  {reference, mutants}: Comparison,
): {readonly cells: readonly string[]; readonly isWithinLimits: boolean} {
  const slowest = mutants.reduce((a, b) => (b.seconds > a.seconds ? b : a));
  const ratio = slowest.seconds / reference.seconds;
  const bytes = Math.max(...mutants.map(mutant => mutant.bytes));
  return {
    cells: [
      `\`${slowest.id.replaceAll('|', '\\|')}\``,
      ...[slowest.seconds, reference.seconds, ratio, bytes / 1e6].map(figure => figure.toFixed(1)),
    ],
    isWithinLimits: ratio <= RATIO_MAX && bytes <= BYTES_MAX,
  };
}

/** Names labs in their order, and a lab with parts by its parts: '6', '7a'. */
function unitsNamed(words: readonly string[]): readonly string[] {
  const named = words.map(findNamed);
  const isNamed = (number: number, letter: string): boolean => words.length === 0 ||
    named.some(({lab, part}) => lab.number === number && (part?.letter ?? letter) === letter);
  return allLabs().flatMap(({number, parts}) => (parts?.map(({letter}) => letter) ?? [''])
    .filter(letter => isNamed(number, letter)).map(letter => `${number}${letter}`));
}

async function timeSlowest(
  screened: readonly Screened[], {unit, where, count, runs}: {
    readonly unit: string; readonly where: 'home' | 'grading'; readonly count: number;
    readonly runs: TimedRuns;
  },
): Promise<Comparison> {
  const {lab} = findNamed(unit);
  const isHome = where === 'home';
  const estimate = isHome ? 'homeMs' : 'gradingMs';
  const reference = await (isHome ? runs.atHome(unit, REFERENCE) : runs.referenceInGrading(lab));
  const mutants: Timed[] = [];
  for (const mutant of screened.toSorted((a, b) => b[estimate] - a[estimate]).slice(0, count)) {
    mutants.push(await (isHome ? runs.atHome(unit, mutant) : runs.inGrading([lab], mutant)));
  }
  return {reference, mutants};
}

function printRow(cells: readonly string[]): void {
  print(`| ${cells.join(' | ')} |`);
}
