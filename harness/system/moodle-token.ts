/**
 * Takes a teacher's token for Moodle out of the environment, so that no other process inherits it.
 *
 * Read next: cli/main.ts, which calls this before any command runs.
 */
import {computedOnce} from './computed-once';

/** Returns the same text on every call. It is empty if the variable was not set. */
export const takeMoodleToken: () => string = computedOnce(() => {
  const token = process.env['MOODLE_TOKEN'] ?? '';
  delete process.env['MOODLE_TOKEN'];
  return token.trim();
});
