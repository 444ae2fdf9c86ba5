/** Types of cache-pruning.js. */
export function pruneCache(folder: string, limitBytes?: number): void;
