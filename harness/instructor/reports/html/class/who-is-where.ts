/**
 * Who is missing, excused or unsafe, by name: students whom a table of points alone would hide.
 *
 * Read next: class-states.ts, which says who is in which state.
 */
import {countStudents} from '../../lab-states';
import type {State} from './class-states';
import {STATES, whereIn} from './class-states';
import type {Entry} from '../class-view';
import {namesOf} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, html} from '../markup';

/** What needs a look stands above, with its reason; lateness and hand-ins stand by lab. */
const TOLD: readonly State[] = ['nothing', 'missing', 'excused', 'held', 'unsafe'];
const NAMED_AT_MOST = 8;

export function whoIsWhere(entries: readonly Entry[]): Content {
  const facts = TOLD.flatMap(state => {
    const groups = new Map<string, Entry[]>();
    for (const entry of entries) {
      // Who handed in nothing at all is missing in every lab, and told once.
      if (state === 'missing' && entry.grade.handedInNothing === true) continue;
      const where = whereIn(entry, state);
      for (const place of where === 'whole' ? [''] : where.map(lab => ` in lab ${lab}`)) {
        groups.set(place, [...groups.get(place) ?? [], entry]);
      }
    }
    return [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([place, some]) => (
      html`<dt>${WORDS[state] ?? STATES[state]}${place}: <strong>${
        countStudents(some.map(({grade}) => grade))}</strong></dt>
<dd>${namesOf(some, NAMED_AT_MOST)}</dd>`));
  });
  return facts.length === 0 ? NOTHING : html`<section aria-labelledby="who"><h2 id="who">Missing,
excused, held back or unsafe</h2><dl class="facts">${facts}</dl></section>`;
}

const WORDS: Partial<Record<State, string>> = {missing: 'not graded'};
