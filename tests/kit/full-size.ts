/**
 * Whether tests that use a sample by default take their full size: set FULL_SIZE=1.
 *
 * Read next: docs/writing-tests.md, which lists these tests.
 */
export const IS_FULL_SIZE = process.env['FULL_SIZE'] === '1';
