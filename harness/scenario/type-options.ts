/**
 * The compiler's options for a student's files, in a terminal, a browser and the grader.
 *
 * Read next: type-check.ts.
 */

/** The kit's own code is stricter. Students may write `nextIndex[s] - 1` or `timer = undefined`. */
export const STUDENT_OPTIONS = {noUncheckedIndexedAccess: false, exactOptionalPropertyTypes: false};
/** Earlier releases used these. They accept some code that the others refuse, so both are tried. */
export const FORMER_OPTIONS = {noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true};
