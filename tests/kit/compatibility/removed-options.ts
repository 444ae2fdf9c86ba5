/**
 * The options of the last release that are gone on purpose. The changelog names each of them.
 *
 * Read next: command-words.long.spec.ts, which checks that they are refused.
 */

interface RemovedOption {
  readonly command: string;
  readonly option: string;
}

/** These had no effect, and none took a value. */
export const REMOVED_OPTIONS: readonly RemovedOption[] = [
  {command: 'grade', option: '--require-times'},
  {command: 'course grade', option: '--require-times'},
  {command: 'course grade', option: '--yes'},
  {command: 'course regrade', option: '--yes'},
  {command: 'course replay', option: '--yes'},
  {command: 'course exam', option: '--yes'},
  {command: 'grade replay', option: '--yes'},
  {command: 'hunt', option: '--require-sandbox'},
];

/** Applies the changelog's upgrade step to a line of the last release. */
export function withoutRemovedOptions(line: string): string {
  const removed = REMOVED_OPTIONS.filter(({command}) => line.startsWith(`${command} `))
    .map(({option}) => option);
  return line.split(' ').filter(word => !removed.includes(word)).join(' ');
}
