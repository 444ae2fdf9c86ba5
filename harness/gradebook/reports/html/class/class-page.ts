/**
 * The class on one page. Its first screen says how a lab went, which mistakes explain the failures,
 * and what must be settled before the upload. The table of all submissions follows.
 *
 * Read next: class-summary.ts; mistake-list.ts; upload-box.ts; class-table.ts; overview-part.ts.
 */
import type {ClassMistake} from '../../mistakes';
import {shortLabName} from '../class-view';
import type {ClassView} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, html} from '../markup';
import {page} from '../page';
import {filters} from './class-filters';
import {CLASS_STYLE} from './class-style';
import {pointsChart, summariseClass} from './class-summary';
import {classTable} from './class-table';
import {FILTER_SCRIPT} from './filter-script';
import {mistakeList} from './mistake-list';
import {overviewPart} from './overview-part';
import {progressPart} from './progress-part';
import {RENEWAL_SCRIPT} from './renewal-script';
import {rubricPart} from './rubric-part';
import {uploadBox} from './upload-box';

export interface ClassScope {
  /** The first screen speaks of these labs. */
  readonly labs: readonly number[];
  /** The page of one lab has this. Any other has a column for each lab, and the term's figures. */
  readonly lab?: number;
  /** The mistakes in `labs`, the most common first. */
  readonly mistakes: readonly ClassMistake[];
}

export function classPage(whole: ClassView, scope: ClassScope): string {
  const {entries, rows, progress, kit} = whole;
  const renewal = progress !== undefined && !progress.isStopped ? [RENEWAL_SCRIPT] : [];
  if (entries.length === 0) {
    return page({
      title: 'Grading is under way', kit, style: CLASS_STYLE, scripts: renewal,
      main: html`<h1>How the class did</h1>${progressPart(progress)}`,
    });
  }
  const view = {...whole, entries: entries.filter(({grade}) => rows.hasAnyRow(grade, scope.labs))};
  const {headline, details} = summariseClass(view, scope);
  return page({
    kit, ...classHeader(view, {lab: scope.lab, isAll: scope.labs.length === view.labs.length}),
    title: headline,
    style: CLASS_STYLE,
    scripts: [FILTER_SCRIPT, ...renewal],
    controls: html`<a class="button" id="find" href="#submissions">Find a student</a>`,
    main: html`<h1>${headline}</h1>
<p class="lead">${details}</p>${progressPart(progress)}
<div class="answers"><div>${mistakeList(view, scope)}${rubricPart(view, scope)}</div>
<div>${pointsChart(view, scope)}${uploadBox(whole, scope)}</div></div>
<section aria-labelledby="submissions"><div class="table-head"><h2 id="submissions"
>All submissions</h2>${filters(view, scope.lab)}</div>
${classTable(view, scope)}</section>
${scope.lab === undefined ? overviewPart(view) : NOTHING}`,
  });
}

interface HeaderOptions {
  /** This lab is the current page. */
  readonly lab?: number | undefined;
  readonly isAll?: boolean;
  readonly up?: string;
}

/** While a run is under way, only the first page is written. */
export function classHeader(
  {courseName, labs, progress}: ClassView, {lab, isAll = false, up = ''}: HeaderOptions,
): {readonly brand: string | undefined; readonly navigation?: Content} {
  const brand = courseName && brief(courseName, 60);
  if (progress !== undefined) return {brand};
  const link = (file: string, label: string, isCurrent: boolean): Content =>
    html`<a href="${up}${file}" aria-current="${isCurrent ? 'page' : 'false'}">${label}</a>\n`;
  const navigation = [
    link('all.html', 'All labs', isAll && lab === undefined),
    labs.map(viewed => link(`lab-${viewed.lab}.html`, shortLabName(viewed), viewed.lab === lab)),
  ];
  return {brand, navigation};
}
