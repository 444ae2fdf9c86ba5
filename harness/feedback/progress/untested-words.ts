/**
 * Tells which tests a score lacks a current verdict for, in a terminal and on the site.
 *
 * Read next: standing.ts, which counts them; progress-lines.ts.
 */
import {counted} from '../../world/text-layout';
import type {Standing, Untested} from './standing';

/** Returns a sentence for each kind of such tests. A lab that is not begun has no score yet. */
export function describeUntested(standings: readonly Standing[]): readonly string[] {
  const begun = standings.filter(({state}) => state !== 'waiting');
  const outdated = addUp(begun, 'outdated');
  const unrun = addUp(begun, 'unrun');
  const sentences = [...describeLoopSkips(standings)];
  if (outdated > 0) sentences.push(`This counts ${counted(outdated, 'verdict')} on earlier code.`);
  if (unrun > 0) sentences.push(`${counted(unrun, 'test has', 'tests have')} not run yet.`);
  return sentences;
}

/** Returns one sentence, or none if no test was skipped. */
export function describeLoopSkips(standings: readonly Standing[]): readonly string[] {
  const count = addUp(standings, 'skippedAfterLoop');
  if (count === 0) return [];
  if (count === 1) return ['1 test was skipped after an endless loop, and earns nothing.'];
  return [`${count} tests were skipped after an endless loop, and earn nothing.`];
}

function addUp(standings: readonly Standing[], kind: keyof Untested): number {
  const scored = standings.filter(({pointsMax}) => pointsMax > 0);
  return scored.reduce((sum, {untested}) => sum + untested[kind], 0);
}
