/**
 * The titles of mistakes that break the rules of lab 8.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const GLOBAL_SNAPSHOT_TITLES = {
  'marker-comes-first': 'A server sends tokens ahead of a snapshot\'s marker',
  'marker-of-a-known-snapshot': 'A server sends a marker for a snapshot that has not reached it',
  'no-token-is-lost': 'A server ends up with the wrong number of tokens',
  'one-marker-on-a-link': 'A server sends the same marker twice on one link',
  'one-part-of-a-server': 'A server finishes the same snapshot twice',
  'part-has-its-tokens-at-the-cut': 'A snapshot records the wrong number of tokens for a server',
  'part-has-what-was-under-way': 'A snapshot records the wrong messages for a link',
  'part-of-a-known-snapshot': 'A server finishes a snapshot that has not reached it',
  'part-waits-for-all-markers': 'A server finishes a snapshot before all markers have arrived',
  'snapshot-comes-to-an-end': 'A global snapshot never completes',
};
