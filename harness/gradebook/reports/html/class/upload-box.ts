/**
 * Lists what staff must settle before they upload, a short line each. A line unfolds to its names.
 *
 * Promises: the page of all labs has every item of `course status`. The page of one lab has those
 * that can change it, and counts the others. It never offers `course confirm`.
 * Read next: ../../items/wording.ts; commands/items/course-items.ts.
 */
import {listSubmissions, namedLabs, touchesLab} from '../../items/item';
import type {Item, Subject} from '../../items/item';
import {ITEM_KINDS} from '../../items/kinds';
import {isNote} from '../../items/withholding';
import {
  asSentence, describeLabs, fillRow, findExplainCommand, headlineOf, listCauses, listChoices,
  narrowToLab, sortItems,
} from '../../items/wording';
import {linkTo} from '../class-view';
import type {ClassView, Entry} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, joined} from '../markup';
import type {ClassScope} from './class-page';

const NAMED_MAX = 200;
const HEADLINE_LENGTH_MAX = 80;
const NAME_LENGTH_MAX = 80;
const DETAIL_LENGTH_MAX = 240;
const CAUSE_LENGTH_MAX = 1000;

interface Setting {
  readonly entriesByName: ReadonlyMap<string, Entry>;
  readonly lab: number | undefined;
  /** Results without a course have none of the commands that the kinds advise. */
  readonly isCourse: boolean;
}

export function uploadBox(view: ClassView, {lab}: ClassScope): Content {
  const entriesByName = new Map(view.entries.map(entry => [entry.grade.submission, entry]));
  const setting = {entriesByName, lab, isCourse: view.courseName !== undefined};
  const own = sortItems(view.items.flatMap(item => chooseForLab(item, lab)));
  const draw = (items: readonly Item[]): Content => items.map(item => drawItem(item, setting));
  const notes = own.filter(isNote);
  const list = [
    draw(own.filter(item => !isNote(item))),
    notes.length === 0 ? NOTHING : html`<h3>Notes, which withhold nothing</h3>${draw(notes)}`,
  ];
  if (view.progress !== undefined) {
    // The course's items are collected only when the run ends.
    return box('open', html`<p>Do not upload yet. The full list of what needs a look appears when
grading has finished.</p>${list}`);
  }
  const elsewhere = view.items.length - own.length;
  const more = elsewhere === 0 ? NOTHING
    : html`<p><a href="all.html">${countOf(elsewhere, 'item')} elsewhere in the course</a></p>`;
  if (own.length > 0) return box(own.length > notes.length ? 'open' : 'settled', [list, more]);
  const nothing = html`<p><span class="passed" aria-hidden="true">✓</span> Nothing needs a look${
    elsewhere === 0 ? '' : ' in this lab'}.</p>`;
  return box('settled', [nothing, more]);
}

function chooseForLab(item: Item, lab: number | undefined): readonly Item[] {
  if (lab === undefined || item.joinedLabs?.includes(lab)) return [item];
  return touchesLab(item.labs, lab) ? [narrowToLab(item, lab)] : [];
}

function box(state: 'open' | 'settled', content: Content): Content {
  return html`<section class="box ${state}" aria-labelledby="look"
><h2 id="look">Before you upload</h2>${content}</section>`;
}

function drawItem(item: Item, setting: Setting): Content {
  const {labs, about, remedy, page} = item;
  const isElsewhere = namedLabs(labs).some(lab => lab !== setting.lab);
  const count = new Set(about.map(subject => subject.name ?? subject.submission)).size;
  const which = count > 1 ? count : about[0]?.name && brief(about[0].name, NAME_LENGTH_MAX);
  const place = isElsewhere ? `${describeLabs(labs)}: ` : '';
  const headline = (place + brief(headlineOf(item), HEADLINE_LENGTH_MAX))
    .replace(/^[a-z](?![\w-]*\.[a-z])/, letter => letter.toUpperCase());
  return html`<details><summary>${headline}${which === undefined ? '' : ` (${which})`}</summary>${[
    chooseCauses(item, setting).map(cause => html`<p>${brief(cause, CAUSE_LENGTH_MAX)}</p>`),
    drawSubjects(item, setting),
    remedy === undefined ? NOTHING : html`<p>${asSentence(remedy)}</p>`,
    page === undefined ? NOTHING : html`<p><a href="${page}">See them side by side</a></p>`,
    setting.isCourse ? drawChoices(item) : NOTHING,
  ]}</details>\n`;
}

/** Without a course, the item's own line has the advice, unless it only lists the subjects. */
function chooseCauses(item: Item, {isCourse}: Setting): readonly string[] {
  const causes = listCauses(item);
  const isListing = item.about.length > 0 && item.text.startsWith(`${causes.join()}: `);
  return (isCourse || isListing ? causes : [item.text]).map(asSentence);
}

function drawChoices(item: Item): Content {
  const choices = listChoices(item.kind, [item])
    .map(choice => html`<li>${asSentence(choice)}</li>`);
  return html`<p>${fillRow(ITEM_KINDS[item.kind].explanation, item)}</p><ul>${choices}</ul>
<p>For all your choices, run: <code>${findExplainCommand(item)}</code></p>`;
}

function drawSubjects({about, labs}: Item, {entriesByName, lab}: Setting): Content {
  const link = (name: string): Content => {
    const entry = entriesByName.get(name);
    return entry === undefined ? brief(name, NAME_LENGTH_MAX)
      : linkTo(entry, {lab: lab ?? namedLabs(labs)[0]});
  };
  const drawName = (subject: Subject): Content => {
    const {name, submission, shown = ''} = subject;
    if (name !== undefined || submission === undefined) {
      return brief(name ?? shown, NAME_LENGTH_MAX);
    }
    return joined(listSubmissions({about: [subject]}).map(link), ' and ');
  };
  const details = new Set(about.map(({detail}) => detail));
  const [shared] = about.length > 1 && details.size === 1 ? details : [];
  const lines = about.slice(0, NAMED_MAX).map(subject => {
    const detail = shared === undefined ? subject.detail : undefined;
    const ending = detail === undefined ? '' : `: ${brief(detail, DETAIL_LENGTH_MAX)}`;
    return html`<li>${drawName(subject)}${ending}</li>\n`;
  });
  const more = about.length > NAMED_MAX ? html`<li>and ${about.length - NAMED_MAX} more</li>` : '';
  return [
    shared === undefined ? NOTHING : html`<p>In each case: ${brief(shared, DETAIL_LENGTH_MAX)}</p>`,
    lines.length === 0 ? NOTHING : html`<ul>${lines}${more}</ul>`,
  ];
}
