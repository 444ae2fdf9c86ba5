/**
 * Tells a student, at the end of a run, about the cap on labs that can lose data.
 *
 * Promises: a lab is named if the same failure would cap it in grading.
 * Read next: scenario/protection.ts; scenario/points.ts, which applies the cap.
 */
import {capInWords, percent} from '../../scenario/course/course';
import {canLoseData} from '../../scenario/course/home-score';
import type {ScenarioResult} from '../../scenario/outcome';
import {wrap} from '../../world/text-layout';

const WIDTH = 100;

/** @param results of labs that have this cap. */
export function capLines(
  results: readonly ScenarioResult[], cap: number, {hasCourse = true} = {},
): readonly string[] {
  const labs = new Set<string>();
  for (const {lab, part} of results.filter(canLoseData)) labs.add(`${lab}${part?.letter ?? ''}`);
  if (labs.size === 0) return wrap(capInWords(cap), WIDTH);
  const share = `at most ${percent(cap)} of its points`;
  const effect = hasCourse ? `your course gives it ${share} in grading` : `it earns ${share}`;
  return wrap(`While lab ${[...labs].join(' or ')} can lose data, ${effect}.`, WIDTH);
}
