/** The types of todays-path.js. */

export function todaysPath(formerPath: string): string | undefined;
