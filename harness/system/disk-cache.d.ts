/** Types of disk-cache.js. */
/**
 * Returns the text for these inputs, and calls `make` only if no process has made it before.
 * @param inputs everything that the text depends on, including the code that makes it.
 */
export function cachedOnDisk(inputs: readonly string[], make: () => string): string;
