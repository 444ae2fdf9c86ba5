/** Types of node-version.js. */
export function whyTooOld(version: string): string | undefined;
export function refuseOldNode(): void;
