/** Types of held-files.js. */
/**
 * Renames a file or a folder. A file with the new name is replaced.
 * @param options.isWindows the system, as tests pretend it to be.
 */
export function rename(
  from: string, to: string, options?: {readonly isWindows?: boolean},
): void;
export function isFolder(place: string): boolean;
export function repeatWhile(
  mayPass: (error: NodeJS.ErrnoException) => boolean, work: () => void, patienceMs: number,
): void;
/** Appends a dot and a random number, so that no other process uses the same name. */
export function uniqueName(name: string): string;
