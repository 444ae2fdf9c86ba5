/**
 * The files that say which release a students' copy has: `skeleton/releases/release-3.md`.
 *
 * Each release adds one, so no file of `skeleton/` ever changes. They lie in the folder that
 * students hand in, so a submission says which release it was written in.
 * Read next: handout/next-release.ts, which writes them.
 */

/** The folder within `skeleton/`. */
export const RELEASES_FOLDER = 'releases';

export function releaseNotesFile(number: number): string {
  return `skeleton/${RELEASES_FOLDER}/release-${number}.md`;
}

/** Returns the release that a path names. Platforms may drop the folders of an upload. */
export function releaseNamedBy(file: string): number | undefined {
  const [, number] = /(?:^|\/)release-([1-9]\d{0,3})\.md$/.exec(file) ?? [];
  return number === undefined ? undefined : Number(number);
}

export function newestRelease(files: Iterable<string>): number | undefined {
  return [...files].flatMap(file => releaseNamedBy(file) ?? []).sort((a, b) => a - b).at(-1);
}
