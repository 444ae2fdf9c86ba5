/** Types of cache-file.js. */
/** Returns undefined if the file is missing or damaged. */
export function readCacheFile(file: string): Buffer | undefined;
/** Never throws. */
export function writeCacheFile(file: string, content: string | Buffer): void;
/** Writes without a checksum. A reader never sees half of the file. */
export function replaceFile(file: string, content: string): void;
