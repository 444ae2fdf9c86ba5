/**
 * The addresses of the served pages. They all lie below the key, and a proxy may add to its front.
 *
 * Read next: ../../reports/html/html-report.ts, which names the pages.
 */
import type {ListedStudent} from '../edits/protocol';

/** A proxy's folders may look like a key too, so the last one counts. */
const KEY_FOLDER = /^.*\/[0-9a-f]{32}\//;
const STUDENT_PAGE = /^report\/submissions\/(.+)\.html$/;

function rootPath(): string {
  return KEY_FOLDER.exec(location.pathname)?.[0] ?? '/';
}

/** @param path a page's path in results/, or the path of a request. */
export function servedAddress(path: string): string {
  return rootPath() + path.replace(/^\//, '');
}

/** The result has no key, so it still leads here after the command has been started again. */
export function currentPath(): string {
  return location.pathname.slice(rootPath().length) + location.search;
}

/** A grading may rename a page, so the student in the address decides. */
export function studentAddress({file, key}: ListedStudent, lab: number): string {
  const query = `student=${encodeURIComponent(key)}`;
  return servedAddress(`report/submissions/${file}.html?${query}#lab-${lab}`);
}

export function feedbackAddress({file, key}: ListedStudent, lab: number): string {
  return servedAddress(`feedback/${file}.html?student=${encodeURIComponent(key)}#lab-${lab}`);
}

export function classAddress(lab: number): string {
  return servedAddress(`report/lab-${lab}.html`);
}

export function findStudentOfPage(students: readonly ListedStudent[]): ListedStudent | undefined {
  const [, file] = STUDENT_PAGE.exec(currentPath().split('?')[0]!) ?? [];
  if (file === undefined) return undefined;
  const named = new URLSearchParams(location.search).get('student');
  const withPage = students.filter(student => student.file !== undefined);
  return withPage.find(({key}) => key === named) ??
    withPage.find(student => student.file === decodeURIComponent(file));
}
