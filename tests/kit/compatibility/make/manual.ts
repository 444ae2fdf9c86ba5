/**
 * Copies the manual of a release: every Markdown page, and the examples beside them.
 *
 * Read next: ../manual/, which tries what the pages show.
 */
import type {Release} from './release';

export function copyManual(release: Release, target: string): void {
  release.copyFiles(isOfManual, target);
}

function isOfManual(file: string): boolean {
  if (/\/(fixtures|golden|samples)\//.test(file)) return false;
  return file.endsWith('.md') || /^(docs\/)?examples\//.test(file);
}
