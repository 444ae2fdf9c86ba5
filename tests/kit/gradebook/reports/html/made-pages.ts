/**
 * The pages of made grades, and what a reader finds in one.
 *
 * Read next: html-report.long.spec.ts.
 */
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {ReportContext} from '../../../../../harness/gradebook/reports/formats/report-maker';
import {htmlReport} from '../../../../../harness/gradebook/reports/html/html-report';

type Pages = ReadonlyMap<string, string>;

export function pagesOf(grades: readonly Grade[], more: Partial<ReportContext> = {}): Pages {
  const context = {policy: DEFAULT_POLICY, kit: '0.1.0', tell: () => undefined, ...more};
  const files = [...htmlReport.write(grades, context)];
  return new Map(files.map(([name, text]) => [name, String(text)]));
}

/** What a reader sees, without tags. */
export function textOf(page: string): string {
  return page.replace(/<(style|script)>.*?<\/\1>/gs, '').replace(/<\/?(?:span|bdi)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
    .replace(/&#39;/g, "'").replace(/&quot;/g, '"').replace(/&lt;/g, '<').replace(/&gt;/g, '>')
    .replace(/&amp;/g, '&');
}

export function allOf(page: string, pattern: RegExp): readonly string[] {
  return [...page.matchAll(pattern)].map(([, found]) => found ?? '');
}

export function linksOf(page: string): readonly string[] {
  return allOf(page, /<a [^>]*href="([^"]*)"/g);
}

/** Returns one tab of a student's page, such as 'lab-4' or 'total'. */
export function tabOf(page: string, id: string): string {
  return new RegExp(`<section [^>]*id="${id}">.*?</section>`, 's').exec(page)?.[0] ?? '';
}
