/** The types of finish-update.js. */
export const PENDING_FOLDER: string;
export const DROPPED_FILE: string;
export function finishUpdate(root: string): readonly string[];
export function gitId(latin1Text: string): string;
