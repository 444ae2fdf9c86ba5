/**
 * Search and filters over the table of a class: by name, tutor group, lab and state.
 *
 * Promises: they work from a file, by keyboard alone, and their choice stands in the page's
 * address, so that a filtered page can be sent. Without scripts they are not shown, and the table
 * is whole.
 * Read next: filter-script.ts, which runs in the page; class-states.ts.
 */
import {studentsOf} from '../../../../grade/model/grade';
import {STATES, stateMarks} from './class-states';
import {shortLabName} from '../class-view';
import type {ClassView, Entry} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, html} from '../markup';

const WORD_MOST = 80;

/** @param lab of a page that shows only one. */
export function filters({entries, labs}: ClassView, lab: number | undefined): Content {
  const groups = [...new Set(entries.flatMap(({sections}) => sections))].sort();
  const labChoices = labs.map(viewed => [String(viewed.lab), shortLabName(viewed)] as const);
  return html`<form class="filters" role="search" aria-label="Find submissions" hidden=""
data-lab="${lab ?? ''}">
<label>Name or id <input type="search" name="find" autocomplete="off"></label>
${groups.length === 0 ? NOTHING
    : select('group', 'Tutor group', groups.map(group => [group, group]))}
${lab === undefined ? select('lab', 'Lab', labChoices) : NOTHING}
${select('state', 'State', Object.entries(STATES))}
<button type="reset">Show all</button> <output name="count"></output></form>`;
}

function select(
  name: string, label: string, options: readonly (readonly [string, string])[],
): Content {
  const choices = [['', 'all'] as const, ...options];
  return html`<label>${label} <select name="${name}">${choices.map(([value, text]) => (
    html`<option value="${value}">${text}</option>`))}</select></label>
`;
}

/** What the filters know of a row, as its attributes. */
export function filterMarks(entry: Entry): Content {
  const {submission} = entry.grade;
  const words = studentsOf(entry.grade).flatMap(({id, name, email}) => [id, name, email]);
  const find = [submission, ...words].map(word => brief(word ?? '', WORD_MOST)).join(' ');
  return html`data-find="${find}" data-group="${entry.sections.join('\n')}"
data-states="${stateMarks(entry)}"`;
}
