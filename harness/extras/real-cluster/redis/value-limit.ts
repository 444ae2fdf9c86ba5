/**
 * The longest word of a request that the real cluster takes: a key, or a value.
 *
 * Promises: up to here a value can be set, replicated and read. A longer one is refused as soon as
 * its length is announced, before its bytes are read. With a value several times as long, a leader
 * on a busy machine is silent for longer than an election timeout while it works on it.
 * Read next: resp-requests.ts, which refuses.
 */
export const VALUE_BYTES_MAX = 1024 * 1024;
