/** The types of test-imports.js. */

export function findMissingName(
  testFile: string, nameTestCode: (file: string) => string | undefined,
): string | undefined;
