/**
 * Tells a student, at the end of a run, about the course's cap on labs that can lose data.
 *
 * Promises: a lab is named if the same failure would cap it in grading.
 * Read next: scenario/protection.ts; grade/run/settle-lab.ts, which applies the cap.
 */
import {capInWords, percent} from '../scenario/course';
import type {ScenarioResult} from '../scenario/outcome';
import {protectedBy} from '../scenario/protection';
import {ruleOf} from '../world/broken-rule';
import {wrap} from '../world/text-layout';

const WIDTH = 100;
const RULES_SHOWN = 2;

/** @param results of labs that have this cap. */
export function capLines(results: readonly ScenarioResult[], cap: number): readonly string[] {
  const rulesByLab = new Map<string, Set<string>>();
  for (const {lab, part, shown: {failure}} of results) {
    if (failure === undefined || protectedBy(failure.parts) !== 'data') continue;
    const name = `${lab}${part?.letter ?? ''}`;
    rulesByLab.set(name, (rulesByLab.get(name) ?? new Set<string>()).add(ruleOf(failure.parts)));
  }
  if (rulesByLab.size === 0) return wrap(capInWords(cap), WIDTH);
  const sentences = [...rulesByLab].map(([lab, all]) => {
    const rules = [...all].slice(0, RULES_SHOWN).join(', ') +
      (all.size > RULES_SHOWN ? ` and ${all.size - RULES_SHOWN} more` : '');
    return `Lab ${lab} can lose data or give wrong answers: it breaks ${rules}. Until that is ` +
      `fixed, your course gives it at most ${percent(cap)} of its points.`;
  });
  return sentences.flatMap(sentence => wrap(sentence, WIDTH));
}
