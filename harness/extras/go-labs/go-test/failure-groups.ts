/**
 * Groups failed runs by their reason, and gives each group the command that repeats it.
 *
 * Read next: test-output.ts.
 */
import {shellOption} from '../../../system/shell-option';
import {counted, cut, escapeControls} from '../../../world/text-layout';
import {writeCommand} from './test-flags';
import type {AskedTests} from './test-flags';
import type {GoTestRun} from './test-program';

/** The rest of a message tends to hold keys and values, which differ by seed. */
const TELLING_WORDS = 4;
/** A value is in brackets or quotes, or is a word with a digit: [1 2], "x", S3. */
const VALUE = /\(.*?\)|\[.*?\]|\{.*?\}|".*?"|\S*\d\S*/g;
const SEEDS_SHOWN = 8;
const MESSAGE_WIDTH = 200;

export function failureReason({kind, place, message = ''}: GoTestRun): string {
  const withoutValues = message.replace(VALUE, ' ');
  const words = withoutValues.match(/\p{L}+/gu) ?? [];
  return [kind, place, ...words.slice(0, TELLING_WORDS)].join(' ');
}

export function wasOnlySlow({lostTime}: GoTestRun): boolean {
  return lostTime !== undefined;
}

/** A slow run never shares a group with a failure that has the same message. */
export function groupKey(run: GoTestRun): string {
  return `${wasOnlySlow(run) ? 'slow' : 'failed'} ${failureReason(run)}`;
}

/** The most frequent reason comes first, and slow runs come last. */
export function groupFailures(failures: readonly GoTestRun[]): (readonly GoTestRun[])[] {
  const groups = [...Map.groupBy(failures, groupKey).values()].sort((a, b) => b.length - a.length);
  return [
    ...groups.filter(runs => !runs.some(wasOnlySlow)),
    ...groups.filter(runs => runs.some(wasOnlySlow)),
  ];
}

/** @param delayLines are about the first of the runs. */
export function failureGroupLines(
  runs: readonly GoTestRun[], asked: AskedTests, delayLines: readonly string[] = [],
): string[] {
  return [
    '',
    `${counted(runs.length, runs.some(wasOnlySlow) ? 'slow run' : 'run')}: ${headline(runs[0]!)}`,
    ...[...Map.groupBy(runs, ({test}) => test).values()].map(seedsLine),
    ...delayLines.map((line, n) => `  ${n === 0 ? 'Delays' : '      '}  ${line}`),
    `  Output  ${runs[0]!.folder}`,
    `  Repeat  ${repeatCommand(runs[0]!, asked)}`,
  ];
}

function headline({kind = 'test', place = '', message = ''}: GoTestRun): string {
  const pieces = [place];
  if (kind !== 'test' && !message.startsWith(kind)) pieces.push(kind);
  pieces.push(cut(message, MESSAGE_WIDTH) || 'the test failed without a message');
  return escapeControls(pieces.filter(piece => piece !== '').join(': '));
}

function seedsLine(runs: readonly GoTestRun[]): string {
  const noun = runs.length === 1 ? 'seed' : 'seeds';
  const seeds = runs.slice(0, SEEDS_SHOWN).map(({seed}) => seed).join(', ');
  const more = runs.length > SEEDS_SHOWN ? ` and ${runs.length - SEEDS_SHOWN} more` : '';
  return `  ${runs[0]!.test}, ${noun} ${seeds}${more}`;
}

function repeatCommand({test, seed}: GoTestRun, asked: AskedTests): string {
  const {run: pattern = ''} = asked.options;
  const words = ['--test', test];
  // A slash chooses subtests, and the run depends on which of them came before.
  if (pattern.includes('/')) words.push(shellOption('--run', pattern));
  return writeCommand(asked, [...words, `--seed ${seed}`]);
}
