/**
 * The HTML report of a class: an index, a page a submission, and a page for each student.
 *
 * Promises: pages that need no network, no script and no other file but each other; the same
 * grades give the same bytes.
 * Read next: class-page.ts, submission-page.ts.
 */
import type {Grade} from '../../points/grade';
import {makerInTurn, wholeOf} from '../formats/report-maker';
import type {LazyFile, ReportContext} from '../formats/report-maker';
import {classPage} from './class-page';
import {attentionFirst, sortedPages} from './class-table';
import {viewOf} from './class-view';
import type {Content} from './markup';
import {html} from './markup';
import type {Progress} from './progress-part';
import {feedbackPage, submissionPage} from './submission-page';

export const htmlReport = makerInTurn('html', pages);

/** The class's page alone, while a run is under way. */
export function pageUnderWay(
  grades: readonly Grade[],
  {kit, policy, progress}: Pick<ReportContext, 'kit' | 'policy'> & {readonly progress: Progress},
): string {
  const view = viewOf(grades, {policy});
  const entries = view.entries.map(entry => (
    progress.hasPage(entry.file) ? entry : {...entry, file: ''}));
  return classPage({...view, entries, progress}, footerOf(kit));
}

/** The page that a student is given. */
export function studentPage(grade: Grade, kit: string): string {
  return feedbackPage(grade, footerOf(kit));
}

function footerOf(kit: string): Content {
  return html`Written by Flotilla ${kit}. Nothing in this page is loaded from elsewhere.`;
}

function* pages(
  grades: readonly Grade[], context: ReportContext,
): Generator<readonly [string, string | LazyFile]> {
  const {kit, course} = context;
  if (grades.length === 0) return;
  const footer = footerOf(kit);
  const view = viewOf(grades, context);
  yield ['report/index.html', classPage(view, footer)];
  for (const [name, text] of sortedPages(view, footer)) yield [`report/${name}`, text];
  const ordered = attentionFirst(view.entries);
  for (const [position, entry] of ordered.entries()) {
    const {grade} = entry;
    const around = {
      previous: ordered[position - 1], next: ordered[position + 1], footer, course,
      asked: context.questions?.get(grade.submission),
    };
    const inputs =
      [grade, JSON.stringify([around.previous?.file, around.next?.file, around.asked])];
    const make = (): string => submissionPage({...entry, grade: wholeOf(grade, context)}, around);
    yield [`report/submissions/${entry.file}.html`, {inputs, make}];
    if (grade.held === undefined) {
      yield [`feedback/${entry.file}.html`,
        {inputs: [grade], make: () => studentPage(wholeOf(grade, context), kit)}];
    }
  }
}
