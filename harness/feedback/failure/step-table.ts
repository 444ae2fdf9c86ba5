/**
 * Lays out the steps of a failure in columns, and marks the deciding one and the gaps.
 *
 * Promises: the deciding step and the messages that the failure needs are wrapped. Others are cut.
 * Read next: causal-steps.ts.
 */
import type {FailureParts} from '../../world/lab-failure';
import {alignColumns, cutAtWord, wrap} from '../../world/text-layout';
import type {ShownStep} from './causal-steps';
import {namedSteps} from './deciding-step';
import type {FittedSteps} from './fitted-steps';
import {paintFor, tidy} from '../report/look';
import type {Look} from '../report/look';

export const MARK = '▶';
const GAP_MARK = '⋮';
const PLAIN_GAP_MARK = ':';
/** A huge message must not push all else out of the report. */
const STEP_LINES_MAX = 4;
const TEXT_WIDTH_MIN = 20;
/** The margin holds a mark and a space. */
const MARGIN_WIDTH = 2;
const COLUMN_GAP = 2;

/** Returns the words that explain the mark in a heading, or '' if no step has it. */
export function markLegend(steps: readonly ShownStep[], parts: FailureParts): string {
  const deciding = steps.find(({isDeciding}) => isDeciding);
  if (deciding === undefined) return '';
  if (deciding.kind === 'note') return ` (${MARK} marks the deciding delay)`;
  if (parts.kind === 'progress' && parts.stateSteps === undefined) {
    return ` (${MARK} marks the last exchange of ${deciding.boxes[0]}, which makes no progress)`;
  }
  // State that no check sees may have been wrong before the last input.
  if (namedSteps(parts) === undefined) return ` (${MARK} marks the step that broke the rule)`;
  return ` (${MARK} marks the deciding step)`;
}

export function gapLegend({gaps}: FittedSteps, look: Look): string {
  return gaps.size === 0 ? '' : ` (${gapMark(look)} marks a gap)`;
}

function gapMark({plain}: Look): string {
  return plain ? PLAIN_GAP_MARK : GAP_MARK;
}

/** A gap is marked in the margin of the next step. It gets a row if that margin is taken. */
export function stepTable({steps, gaps}: FittedSteps, width: number, look: Look): string[] {
  const ellipsis = tidy('…', look);
  const cells = steps.map(({step, who}) => [`t=${step.atMs}ms`, tidy(who, look)]);
  const heads = alignColumns(cells, ['right']);
  const headWidth = Math.max(...heads.map(({length}) => length)) + COLUMN_GAP;
  const lineWidth = width - MARGIN_WIDTH;
  const textWidth = Math.max(TEXT_WIDTH_MIN, lineWidth - headWidth);
  const rows = steps.flatMap(({kind, brief, aside, isDeciding, isWhole}, position) => {
    const text = tidy(aside === '' ? brief : `${brief}    ${aside}`, look);
    const pieces = isWhole ? wrap(text, textWidth) : [text];
    const rest = pieces.splice(STEP_LINES_MAX - 1);
    if (rest.length > 0) pieces.push(rest.join(' '));
    const gap = gaps.has(position) ? gapMark(look) : '';
    const mark = isDeciding ? tidy(MARK, look) : gap;
    const lines = pieces.map((piece, row) => {
      const head = row === 0 ? heads[position]! : '';
      const margin = (row === 0 ? mark : '').padEnd(MARGIN_WIDTH);
      const line = cutAtWord((head.padEnd(headWidth) + piece).trimEnd(), lineWidth, ellipsis);
      return `${margin}${kind === 'act' || isDeciding ? paintFor(look).bold(line) : line}`;
    });
    return isDeciding && gap !== '' ? [gap, ...lines] : lines;
  });
  return gaps.has(steps.length) ? [...rows, `${gapMark(look)} (later steps are left out)`] : rows;
}
