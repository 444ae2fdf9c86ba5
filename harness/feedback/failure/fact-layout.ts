/**
 * The facts of a failure as two columns, shortened to the room that they have.
 *
 * Promises: in a comparison, only State and Before are shortened. The call and both values stay.
 * Read next: render-failure.ts.
 */
import type {Fact} from '../../world/lab-failure';
import {counted, wrap} from '../../world/text-layout';
import type {Look} from '../report/look';
import {tidy} from '../report/look';

/** A longer subject of a fact would leave no room for the second column. */
const WHO_WIDTH_MAX = 60;
/** A comparison has no steps to show, so its facts get this many more lines. */
const COMPARISON_EXTRA_LINES = 4;
const STATE_LINES_MIN = 2;
/** A direct test's failure has a Call even if that call has thrown. */
const COMPARED = /^(?:Call$|[Ee]xpected)/;
const EARLIER_CALLS = /^(\d+) earlier calls?$/;

interface FactRoom {
  readonly width: number;
  readonly linesMax: number;
}

export function layOutFacts(facts: readonly Fact[], look: Look, room: FactRoom): string[] {
  const whoWidth = Math.max(0, ...facts.map(fact => tidy(fact.who, look).length)
    .filter(length => length <= WHO_WIDTH_MAX));
  const layOut = (fact: Fact): string[] => {
    const at = fact.atMs === undefined ? '' : `   t=${fact.atMs}ms`;
    const name = tidy(fact.who, look);
    const text = `${tidy(fact.what, look)}${at}`;
    if (name.length > whoWidth) return wrap(`${name}  ${text}`, room.width - 2);
    return wrap(text, room.width - whoWidth - 4).map((line, position) => (
      `${(position === 0 ? name : '').padEnd(whoWidth)}  ${line}`
    ));
  };
  if (facts.some(({who}) => COMPARED.test(who))) {
    return comparisonLines(facts, layOut, room.linesMax + COMPARISON_EXTRA_LINES);
  }
  const lines = facts.flatMap(layOut);
  if (lines.length <= room.linesMax) return lines;
  const hidden = lines.length - room.linesMax + 1;
  if (isChronicle(facts)) {
    return [`(${counted(hidden, 'earlier line')} not shown)`, ...lines.slice(hidden)];
  }
  return [...lines.slice(0, room.linesMax - 1), `(${counted(hidden, 'more line')} not shown)`];
}

/** Gives up the oldest calls of Before first, and then the end of State. */
function comparisonLines(
  facts: readonly Fact[], layOut: (fact: Fact) => string[], linesMax: number,
): string[] {
  const stateCount = facts.findIndex(({who}) => who !== 'State' && who !== '');
  const state = facts.slice(0, stateCount).flatMap(layOut);
  const rest = facts.slice(stateCount);
  const kept = rest.filter(({who}) => who !== 'Before').flatMap(layOut);
  const beforeLinesMax = Math.max(1, linesMax - state.length - kept.length);
  const lines = rest.flatMap(fact =>
    (fact.who === 'Before' ? beforeLines(fact, layOut, beforeLinesMax) : layOut(fact)));
  const stateLinesMax = Math.max(STATE_LINES_MIN, linesMax - lines.length);
  if (state.length <= stateLinesMax) return [...state, ...lines];
  const what = `(${counted(state.length - stateLinesMax + 1, 'more line')} not shown)`;
  return [...state.slice(0, stateLinesMax - 1), ...layOut({who: '', what}), ...lines];
}

/** Before lists calls with semicolons, and may begin with the number of earlier ones. */
function beforeLines(fact: Fact, layOut: (fact: Fact) => string[], linesMax: number): string[] {
  const calls = fact.what.split('; ');
  let hiddenCount = Number(EARLIER_CALLS.exec(calls[0]!)?.[1] ?? 0);
  if (hiddenCount > 0) calls.shift();
  let lines = layOut(fact);
  while (lines.length > linesMax && calls.length > 0) {
    calls.shift();
    hiddenCount++;
    lines = layOut({...fact, what: [counted(hiddenCount, 'earlier call'), ...calls].join('; ')});
  }
  return lines;
}

/** Facts in the order of time lead up to the failure, so the last ones matter most. */
export function isChronicle(facts: readonly Fact[]): boolean {
  return facts.every(({atMs}, n) => atMs !== undefined && atMs >= (facts[n - 1]?.atMs ?? 0));
}
