/**
 * Helpers that all parts use to declare their commands.
 *
 * Read next: lab-commands.ts, which has the first of them.
 */
import {existsInKit} from '../parts/kit-files';
import {TEST_OPTIONS} from '../runner/test-options';

type CommandAction = (...values: never[]) => Promise<void>;

/**
 * Makes an action that loads its module only when it runs, so that --help answers at once. The
 * compiler refuses a name that the module does not export.
 */
export function lazily<Name extends string>(
  load: () => Readonly<Record<NoInfer<Name>, CommandAction>>, name: Name,
): (...values: unknown[]) => Promise<void> {
  return async (...values) => load()[name](...values as never[]);
}

/** A students' copy has no reference. */
export const HAS_REFERENCE = existsInKit('reference');

/** The help text of --program. */
export const PROGRAM: string = TEST_OPTIONS.program.help;

/** The help text of --subject. */
export const SUBJECT: string =
  HAS_REFERENCE ? TEST_OPTIONS.subject.help : TEST_OPTIONS.subject.studentHelp;
