/**
 * Gives builds and programs at home the locale that they have in the grader.
 *
 * A container often has no locale, or names one that is not installed. Java then finds no file
 * whose path has a letter such as ü.
 * Read next: home-build.ts; home-host.ts.
 */
export function utf8Locale(): Readonly<Record<string, string>> {
  return process.platform === 'linux' ? {LANG: 'C.UTF-8'} : {};
}
