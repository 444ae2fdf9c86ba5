/** Types of folders.js. */
/** Types of the globals, and of what students' own tests import. */
export const TYPES: readonly string[];
/** Compiled files. */
export const cacheFolder: string;
/** Files that the kit makes for itself and can make again. */
export const buildFolder: string;
/** Traces, coverage and other files for the person who runs the kit. */
export const userFolder: string;
/**
 * The folder of a package that the kit needs, or that the package in `from` needs. A package that
 * is not installed has the folder where it would be.
 */
export function packageFolder(name: string, from?: string): string;
/** A folder's path without links, as Node.js names the modules in it. It need not exist yet. */
export function realFolder(named: string): string;
