/**
 * A file that cannot be loaded: one mistake, however many scenarios it keeps from running.
 *
 * Promises: each such mistake is told once on a page, with its whole failure; a lab says how many
 * of its scenarios could not run, and none of them counts as a failure.
 * Read next: lab-part.ts.
 */
import {UNREADABLE} from '../../../scenario/fault-watch';
import type {Grade, LabGrade, ScenarioGrade} from '../../points/grade';
import type {Content} from './markup';
import {NOTHING, brief, countOf, html} from './markup';

/** Earlier versions name no rule, and end with 'nothing in it can run'. */
const CANNOT_LOAD =
  /^\w+ cannot load (.+?)(?: — (?:no code in this file|nothing in it) can run\.?)?$/s;

/** 'skeleton/terms.ts:37: Parameter declaration expected', if a scenario failed by that. */
export function notLoaded({cause, rule, reason = ''}: ScenarioGrade): string | undefined {
  if (rule === UNREADABLE) return CANNOT_LOAD.exec(reason)?.[1] ?? reason;
  return rule === undefined && cause === 'fault' ? CANNOT_LOAD.exec(reason)?.[1] : undefined;
}

interface Unloadable {
  readonly what: string;
  readonly lab: LabGrade;
  /** The first that could not run. */
  readonly scenario: ScenarioGrade;
  readonly count: number;
}

function unloadableIn({labs}: Grade): readonly Unloadable[] {
  const found = new Map<string, Unloadable>();
  for (const lab of labs) {
    for (const scenario of lab.scenarios) {
      const what = notLoaded(scenario);
      if (what === undefined) continue;
      const {count, ...first} = found.get(what) ?? {what, lab, scenario, count: 0};
      found.set(what, {...first, count: count + 1});
    }
  }
  return [...found.values()];
}

/** @param write the whole failure. */
export function notLoadedSection(
  grade: Grade, write: (lab: LabGrade, scenario: ScenarioGrade) => Content,
): Content {
  const found = unloadableIn(grade);
  if (found.length === 0) return NOTHING;
  const parts = found.map(({what, lab, scenario, count}) => html`<p><strong>${
    brief(what, 300)}</strong> keeps ${countOf(count, 'scenario')} from running. It is one
mistake.</p>
${write(lab, scenario)}`);
  return html`<section class="lab" aria-labelledby="unloadable"><h2 id="unloadable">Cannot be
loaded</h2>${parts}</section>`;
}
