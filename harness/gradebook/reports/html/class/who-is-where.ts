/**
 * Who is missing, excused or unsafe, by name: students whom a table of points alone would hide.
 *
 * Read next: class-states.ts, which says who is in which state.
 */
import {isWaitingSender} from '../../senders';
import {countStudents, isKnownToHaveNothing} from '../../lab-states';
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
    const groups = new Map<number | undefined, Entry[]>();
    for (const entry of entries.filter(({grade}) => !isWaitingSender(grade))) {
      // Who handed in nothing at all is missing in every lab, and told once.
      if (state === 'missing' && isKnownToHaveNothing(entry.grade)) continue;
      const where = whereIn(entry, state);
      for (const lab of where === 'whole' ? [undefined] : where) {
        groups.set(lab, [...groups.get(lab) ?? [], entry]);
      }
    }
    // Labs with the same students share a line.
    const lines = Map.groupBy([...groups].sort(([a = 0], [b = 0]) => a - b),
      ([, some]) => JSON.stringify(some.map(({grade}) => grade.submission)));
    return [...lines.values()].map(line => {
      const labs = line.flatMap(([lab]) => lab ?? []);
      const noun = labs.length === 1 ? 'lab' : 'labs';
      const place = labs.length === 0 ? '' : ` in ${noun} ${labs.join(', ')}`;
      const [, some] = line[0]!;
      return html`<dt>${WORDS[state] ?? STATES[state]}${place}: <strong>${
        countStudents(some.map(({grade}) => grade))}</strong></dt>
<dd>${namesOf(some, NAMED_AT_MOST)}</dd>`;
    });
  });
  return facts.length === 0 ? NOTHING : html`<section aria-labelledby="who"><h2 id="who">Missing,
excused, held back or unsafe</h2><dl class="facts">${facts}</dl></section>`;
}

const WORDS: Partial<Record<State, string>> = {missing: 'not graded'};
