/**
 * The items of the labs' rubrics, with the number of students who have each.
 *
 * Read next: ../../rubric-use.ts, which counts them.
 */
import type {UsedItem} from '../../rubric-use';
import type {ClassView} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, html, signedText} from '../markup';
import type {ClassScope} from './class-page';

/** An open page fills the outer element when the first item is saved, so it is always there. */
export function rubricPart({rubric = []}: ClassView, {labs}: ClassScope): Content {
  const tables = labs.map(lab => itemTable(lab, rubric.filter(item => item.lab === lab)));
  return html`<div id="rubrics">${tables}</div>`;
}

function itemTable(lab: number, items: readonly UsedItem[]): Content {
  if (items.length === 0) return NOTHING;
  const rows = items.map(({text, points, students}) => html`<tr><td class="number">${
    students.length}</td><td class="number">${signedText(points)}</td><td>${text}</td></tr>\n`);
  return html`<section aria-labelledby="rubric-${lab}"><h2 id="rubric-${lab}"
>Rubric of lab ${lab}</h2><table class="items"><thead><tr><th scope="col" class="number"
>Students</th><th scope="col" class="number">Points</th><th scope="col">Item</th></tr></thead>
<tbody>${rows}</tbody></table></section>`;
}
