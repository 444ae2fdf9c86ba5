/**
 * The titles of mistakes that break the rules of lab 4.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const COMMIT_TITLES = {
  'applies-all-that-is-committed': 'A server does not apply exactly the committed entries',
  'follower-learns-what-is-committed': 'A follower commits too much or too little',
  'leader-commits-in-time': 'The leader\'s commitIndex does not match what a majority stores',
  'possible-winner': 'A server\'s log is not up to date enough to win when it should be',
};
