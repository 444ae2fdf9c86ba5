/**
 * The table of `mutants --points`: the share of points that mutants keep, by what they harm.
 *
 * Promises: pure. It also names each mutant that keeps too much or too little.
 * Read next: mutant-points.ts, the command; mutant-grades.ts, which measures.
 */
import type {CaseResult, ResultsByCase} from '../../tests/kit/mutants/baselines/baseline';
import {percent} from '../scenario/course/course';
import {DEFAULT_CAP} from '../scenario/points';
import type {Protection} from '../world/lab-failure';
import type {FullGrade} from './mutant-grades';

/** One line of the raw figures. Outside the sample, a capped mutant has only `safetyBroken`. */
export interface MutantRow extends Partial<FullGrade> {
  /** '5', '7a'. */
  readonly lab: string;
  readonly id: string;
  readonly file: string;
  readonly harms?: Protection;
  /** Medians count only these: the others were run in full because of how they did. */
  readonly isInSample: boolean;
  /** CPU time of the same public tests on the reference. */
  readonly referenceCpuSeconds?: number;
}

/** A mutant that harms nothing should keep this share of the points. */
const HARMLESS_KEPT_MIN = 0.85;

export function pointsTable(rows: readonly MutantRow[]): readonly string[] {
  const head = [
    'lab', 'harm data', 'median', 'highest', 'harm progress', 'median', 'harm nothing', 'median',
    `keep ${percent(HARMLESS_KEPT_MIN)}`,
  ];
  const labs = [...new Set(rows.map(({lab}) => lab))]
    .sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
  return [
    head, head.map(() => '---'),
    ...labs.map(lab => [lab, ...cellsFor(rows.filter(row => row.lab === lab))]),
    ['all', ...cellsFor(rows)],
  ].map(cells => `| ${cells.join(' | ')} |`);
}

function cellsFor(rows: readonly MutantRow[]): readonly string[] {
  const {data, progress, nothing} = byHarm(rows);
  const highest = data.length === 0 ? undefined : Math.max(...data.map(keptAtMost));
  return [
    data.length, shown(medianKept(data)), shown(highest),
    progress.length, shown(medianKept(progress)),
    nothing.length, shown(medianKept(nothing)), nothing.filter(keepsEnough).length,
  ].map(String);
}

export interface GoalReport {
  readonly isMet: boolean;
  readonly lines: readonly string[];
}

/** The cap is a promise, so one harmful mutant above it is a fault. */
export function judgeCap(rows: readonly MutantRow[]): GoalReport {
  const {data} = byHarm(rows);
  const uncapped = data.filter(row => keptAtMost(row) > DEFAULT_CAP);
  return {
    isMet: uncapped.length === 0,
    lines: [
      `Harm data: ${uncapped.length} of ${data.length} keep more than ` +
        `${percent(DEFAULT_CAP)} (goal: none).`,
      ...uncapped.map(missLine),
    ],
  };
}

export function judgeGoals(rows: readonly MutantRow[]): GoalReport {
  const cap = judgeCap(rows);
  const {nothing} = byHarm(rows);
  const costly = nothing.filter(row => !keepsEnough(row));
  const enough = nothing.length - costly.length;
  const unlabelled = rows.filter(({harms}) => harms === undefined);
  const others = rows.filter(({harms}) => harms !== 'data');
  const marked = others.filter(({safetyBroken = []}) => safetyBroken.length > 0);
  return {
    isMet: cap.isMet && marked.length === 0,
    lines: [
      ...cap.lines,
      `Not labelled as harming data: ${marked.length} of ${others.length} break a rule that ` +
        'protects data (goal: none).',
      ...marked.map(({lab, id, safetyBroken = []}) =>
        `  lab ${lab}, ${id}: ${safetyBroken.join(', ')}. Its "harms" or the rule is wrong.`),
      `Harm nothing: ${enough} of ${nothing.length} keep at least ${percent(HARMLESS_KEPT_MIN)}.`,
      ...costly.map(missLine),
      ...unlabelled.length === 0 ? []
        : [`These have no "harms": ${unlabelled.map(({id}) => id).join(' ')}`],
    ],
  };
}

/** Says which harmless mutants keep enough. That figure has a baseline. */
export function harmlessResults(rows: readonly MutantRow[]): ResultsByCase {
  const results: Record<string, CaseResult> = {};
  for (const row of byHarm(rows).nothing) {
    results[`${row.lab}/${row.id}`] = keepsEnough(row) ? 'hit' : 'miss';
  }
  return results;
}

function missLine({lab, id, kept, failedByRule = {}}: MutantRow): string {
  const rules = Object.entries(failedByRule).sort(([, a], [, b]) => b.length - a.length)
    .map(([rule, tests]) => `${rule} in ${tests.length}`);
  return `  lab ${lab}, ${id}: ${shown(kept)}. It breaks ${rules.join(', ') || 'no rule'}.`;
}

function byHarm(rows: readonly MutantRow[]): Readonly<Record<Protection, readonly MutantRow[]>> {
  const harming = (harm: Protection): readonly MutantRow[] =>
    rows.filter(({harms}) => harms === harm);
  return {data: harming('data'), progress: harming('progress'), nothing: harming('nothing')};
}

/** A mutant that was only seen to break a rule which protects data keeps the cap at most. */
function keptAtMost({kept, safetyBroken = []}: MutantRow): number {
  return kept ?? (safetyBroken.length > 0 ? DEFAULT_CAP : 1);
}

function keepsEnough({kept = 0}: MutantRow): boolean {
  return kept >= HARMLESS_KEPT_MIN;
}

function medianKept(rows: readonly MutantRow[]): number | undefined {
  const kept = rows.flatMap(row => (row.isInSample ? row.kept ?? [] : [])).sort((a, b) => a - b);
  if (kept.length === 0) return undefined;
  return (kept[Math.floor((kept.length - 1) / 2)]! + kept[Math.floor(kept.length / 2)]!) / 2;
}

function shown(share: number | undefined): string {
  return share === undefined ? '-' : `${Math.round(share * 100)} %`;
}
