/** Types of cache-file.js. */
/** Returns undefined if the file is missing or damaged. */
export function readCacheFile(file: string): Buffer | undefined;
/** Reads an entry of the compile cache, and marks it as used. */
export function useCacheEntry(file: string): Buffer | undefined;
/** Never throws. */
export function writeCacheFile(file: string, content: string | Buffer): void;
/** Writes a plain file, unless it has this text already. A reader never sees half of it. */
export function writeSharedFile(file: string, text: string, mode?: number): void;
