/**
 * Compares a figure of quality, such as the share of mutants that are caught, with its baseline.
 *
 * A baseline lists its cases by name, so it also fixes the sample. RECORD_BASELINES=1 records every
 * figure that is measured.
 * Read next: README.md.
 */
import fs from 'node:fs';
import path from 'node:path';

/** An uncounted case says nothing about the figure, but keeps its place in the sample. */
export type CaseResult = 'hit' | 'miss' | 'uncounted';
export type ResultsByCase = Readonly<Record<string, CaseResult>>;

export interface FigureVerdict {
  readonly holds: boolean;
  /** The figure, its baseline, and the cases that were lost. */
  readonly report: string;
}

interface BaselineOptions {
  readonly file?: string;
  readonly isRecording?: boolean;
}

const BASELINES_FILE = path.join(__dirname, 'baselines.json');
const IS_RECORDING = process.env['RECORD_BASELINES'] === '1';
const HOW_TO_RECORD = 'run this again with RECORD_BASELINES=1';

export class Baseline {
  private readonly file: string;
  private readonly isRecording: boolean;

  constructor(private readonly figure: string, options: BaselineOptions = {}) {
    this.file = options.file ?? BASELINES_FILE;
    this.isRecording = options.isRecording ?? IS_RECORDING;
  }

  recordedResults(): ResultsByCase {
    return this.readFile()[this.figure] ?? {};
  }

  /** Takes the recorded cases that still exist, and fills the sample with the first others. */
  sample<Case>(
    candidates: readonly Case[], size: number, caseName: (candidate: Case) => string,
  ): readonly Case[] {
    const recorded = this.recordedResults();
    const known = candidates.filter(candidate => caseName(candidate) in recorded);
    const others = candidates.filter(candidate => !(caseName(candidate) in recorded));
    return [...known, ...others].slice(0, size);
  }

  /** A selection may leave out any case. Recording it keeps the cases that it leaves out. */
  judge(results: ResultsByCase, {isSelection = false} = {}): FigureVerdict {
    if (this.isRecording) {
      const kept = isSelection ? this.recordedResults() : {};
      this.record({...kept, ...results});
    }
    const {holds, report} = compare(results, this.recordedResults(), isSelection);
    const counted = countedCases(results);
    const headline = `${this.figure}: ${countHits(results, counted)} of ${counted.length}.`;
    return {holds, report: `${headline}\n${report}`};
  }

  private readFile(): Readonly<Record<string, ResultsByCase>> {
    return JSON.parse(fs.readFileSync(this.file, 'utf8')) as Record<string, ResultsByCase>;
  }

  private record(results: ResultsByCase): void {
    const resultsByFigure = sortKeys({...this.readFile(), [this.figure]: sortKeys(results)});
    fs.writeFileSync(this.file, `${JSON.stringify(resultsByFigure, null, 2)}\n`);
  }
}

/** Only cases that count on both sides are compared, so adding or removing one moves nothing. */
function compare(
  results: ResultsByCase, recorded: ResultsByCase, isSelection: boolean,
): FigureVerdict {
  const recordedCases = countedCases(recorded);
  const shared = countedCases(results).filter(name => recordedCases.includes(name));
  if (shared.length === 0) {
    const report = `No case has a baseline. To record one, ${HOW_TO_RECORD}.`;
    return {holds: isSelection, report};
  }
  if (!isSelection && shared.length < recordedCases.length / 2) {
    const remaining = `Only ${shared.length} of ${recordedCases.length} recorded cases are left.`;
    return {holds: false, report: `${remaining} If that is intended, ${HOW_TO_RECORD}.`};
  }
  const hits = countHits(results, shared);
  const recordedHits = countHits(recorded, shared);
  const hitsMin = Math.max(0, recordedHits - allowedLoss(recordedHits, shared.length));
  const lost = shared.filter(name => recorded[name] === 'hit' && results[name] === 'miss');
  const lines = [
    `On ${shared.length} recorded cases: ${hits} now, ${recordedHits} in the baseline, ` +
      `${hitsMin} needed.`,
    ...lost.map(name => `  lost: ${name}`),
  ];
  const holds = hits >= hitsMin;
  if (!holds) lines.push(`The figure has clearly fallen. If that is intended, ${HOW_TO_RECORD}.`);
  return {holds, report: lines.join('\n')};
}

/** A figure may fall by the standard error of its count, rounded up, and always by one case. */
function allowedLoss(hits: number, size: number): number {
  const misses = size - hits;
  const standardError = Math.sqrt(hits * misses / size);
  return Math.max(1, Math.ceil(standardError));
}

function countedCases(results: ResultsByCase): readonly string[] {
  return Object.keys(results).filter(name => results[name] !== 'uncounted');
}

function countHits(results: ResultsByCase, names: readonly string[]): number {
  return names.filter(name => results[name] === 'hit').length;
}

function sortKeys<Value>(object: Readonly<Record<string, Value>>): Record<string, Value> {
  return Object.fromEntries(Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1)));
}
