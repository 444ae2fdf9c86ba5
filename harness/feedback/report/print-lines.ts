/**
 * The lines of a report about the student's prints.
 *
 * A run of one test shows the prints, each with its server and its time. A larger run gets one line
 * with a command that shows them.
 * Promises: a flood is cut to its two ends. The report counts the rest, and writes it to traces/.
 * Read next: scenario/print-log.ts; report/lab-report.ts.
 */
import type {Print} from '../../host/box';
import type {ScenarioResult} from '../../scenario/outcome';
import type {RunPrints} from '../../scenario/print-log';
import type {Subject} from '../../scenario/subject';
import {kitVersion, replayCommandFor, writeToken} from '../../scenario/token';
import {counted, grouped} from '../../world/text-layout';
import {paintFor, tidy} from '../report/look';
import type {Look} from '../report/look';
import {output} from '../report/output';
import type {TraceFiles} from '../report/output';

/** Each end of a flood gets at most this many lines of the report, and this many characters. */
const END_LINES_MAX = 30;
const END_CHARACTERS_MAX = 5_000;
const AFTER_CRASH = '(after the crash, so this never happened) ';
const FILE_LOOK: Look = {plain: false, colour: false};

export interface PrintOptions extends Look {
  /** The command that runs one test again. The default is its replay. */
  readonly commandFor?: (result: ScenarioResult) => string | undefined;
  /** A replay must name this subject, unless it is the default. */
  readonly testedSubject?: Subject;
  /** A browser has no folder traces/. This sentence then says where the other prints are. */
  readonly otherPrintsHint?: string;
  /** The default is traces/. */
  readonly files?: TraceFiles | undefined;
}

/**
 * Returns no lines if nothing was printed.
 *
 * @param results all results of a run that had `keepsPrints`.
 */
export function printLines(
  results: readonly ScenarioResult[], options: PrintOptions,
): readonly string[] {
  const printing = results.filter(({prints}) => prints !== undefined);
  if (printing.length === 0) return [];
  return results.length === 1 ? testLines(results[0]!, options) : [noteLine(printing, options)];
}

/** Prefers the seed that the report is about, which is the failing one if any failed. */
function shownPrints({prints = [], shown}: ScenarioResult): RunPrints | undefined {
  return prints.find(({seed}) => seed === shown.seed) ?? prints[0];
}

function noteLine(printing: readonly ScenarioResult[], options: PrintOptions): string {
  const result = printing.find(({verdict}) => verdict === 'failed') ??
    printing.find(({verdict}) => verdict === 'not written') ?? printing[0]!;
  const {lab, name, shown} = result;
  const {seed} = shownPrints(result)!;
  const {named, namedProgram} = options.testedSubject ?? {};
  const token = writeToken({lab, name, seed, off: [], version: kitVersion()});
  const command = options.commandFor?.({...result, shown: {...shown, seed}}) ??
    replayCommandFor(token, named, namedProgram);
  const advice = printing.length === 1 ? 'To see it' : 'To see one';
  const text = `Your code printed in ${counted(printing.length, 'test')}. ${advice}: ${command}`;
  // An escaped letter in a folder's name would break the command.
  return tidy(text, FILE_LOOK);
}

/** Shows all seeds if their prints are few, and otherwise one seed. */
function testLines(result: ScenarioResult, options: PrintOptions): readonly string[] {
  const runs = result.prints!;
  const block = (run: RunPrints, lines: readonly string[]): readonly string[] => {
    const seed = result.seedsRun > 1 ? ` with seed ${run.seed}` : '';
    return [paintFor(options).bold(`Your code printed${seed}:`), ...lines.map(line => `  ${line}`)];
  };
  if (countPrints(runs) <= 2 * END_LINES_MAX) {
    const lines = runs.map(run => runLines(run, options));
    const isShort = splitEnds(lines.flat()).hiddenCount === 0;
    if (isShort) return runs.flatMap((run, position) => block(run, lines[position]!));
  }
  const run = shownPrints(result)!;
  const {head, hiddenCount, tail} = splitEnds(runLines(run, options));
  const omittedCount = countOmitted(run);
  // The line that counts the omitted prints is among the hidden ones.
  const gapCount = omittedCount === 0 ? hiddenCount : hiddenCount + omittedCount - 1;
  const gap = hiddenCount === 0 ? [] : [gapLine(gapCount, options)];
  return [
    ...block(run, [...head, ...gap, ...tail]),
    options.otherPrintsHint ?? writeAllPrints(result, options.files ?? output),
  ];
}

function splitEnds(lines: readonly string[]): {
  readonly head: readonly string[]; readonly hiddenCount: number; readonly tail: readonly string[];
} {
  const head = linesThatFit(lines);
  const tail = linesThatFit(lines.slice(head.length).reverse()).reverse();
  return {head, tail, hiddenCount: lines.length - head.length - tail.length};
}

function linesThatFit(lines: readonly string[]): string[] {
  const fitting: string[] = [];
  let characters = 0;
  for (const line of lines.slice(0, END_LINES_MAX)) {
    if (characters > END_CHARACTERS_MAX) break;
    fitting.push(line);
    characters += line.length;
  }
  return fitting;
}

/** Writes the prints of all seeds to a file, and returns the sentence that names it. */
function writeAllPrints({lab, name, prints = []}: ScenarioResult, files: TraceFiles): string {
  const blocks = prints.map(run => {
    const text = `${runLines(run, FILE_LOOK).join('\n')}\n`;
    return prints.length === 1 ? text : `Seed ${run.seed}\n${text}`;
  });
  const file = files.keepTrace(`${lab}-${name}-prints.txt`, blocks.join('\n'));
  if (file === null) return 'The other prints could not be written to traces/.';
  const count = countPrints(prints);
  const omittedCount = prints.reduce((sum, run) => sum + countOmitted(run), 0);
  const ofSeeds = prints.length === 1 ? '' : ` of ${prints.length} seeds`;
  if (omittedCount === 0) return `All prints${ofSeeds} are in ${file}`;
  const advice = prints.length === 1 ? 'print less' : 'choose one --seed';
  return `${grouped(count - omittedCount)} of the ${grouped(count)} prints${ofSeeds} are in ` +
    `${file} (to see the others, ${advice})`;
}

function countPrints(runs: readonly RunPrints[]): number {
  return runs.reduce((sum, run) => sum + run.count, 0);
}

function countOmitted({count, first, last}: RunPrints): number {
  return count - first.length - last.length;
}

/** A print of several lines has its time and its server only in the first. */
function runLines(run: RunPrints, look: Look): readonly string[] {
  let timeWidth = 0;
  let whoWidth = 0;
  for (const print of [...run.first, ...run.last]) {
    timeWidth = Math.max(timeWidth, timeOf(print).length);
    whoWidth = Math.max(whoWidth, print.who.length);
  }
  const describe = (print: Print): readonly string[] => {
    const origin = `${timeOf(print).padStart(timeWidth)}  ${print.who.padEnd(whoWidth)}  `;
    return printedText(print).split(/\r?\n/).map((line, position) => {
      const margin = position === 0 ? origin : ' '.repeat(origin.length);
      return tidy(margin + line, look).trimEnd();
    });
  };
  const omittedCount = countOmitted(run);
  const gap = omittedCount === 0 ? [] : [gapLine(omittedCount, look)];
  return [...run.first.flatMap(describe), ...gap, ...run.last.flatMap(describe)];
}

export function printedText({text, isAfterCrash}: Print): string {
  return isAfterCrash === true ? AFTER_CRASH + text : text;
}

function timeOf({atMs}: Print): string {
  return atMs === null ? 'search' : `t=${atMs}ms`;
}

function gapLine(count: number, look: Look): string {
  return tidy(`… ${grouped(count)} more ${count === 1 ? 'line' : 'lines'} …`, look);
}
