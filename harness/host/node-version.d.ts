/** Types of node-version.js. */
export const NODE_LINE: string;
export function whyTooOld(version: string): string | undefined;
export function refuseOldNode(): void;
