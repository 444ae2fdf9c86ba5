/**
 * The titles of mistakes that break the rules of lab 1.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const LOG_TITLES = {
  'all-entries-are-added': 'The log adds only some of a request\'s entries',
  'answers-follow-from-entries': 'The log gives an answer that contradicts its own entries',
  'conflict-cuts-the-rest': 'The log keeps old entries that follow a conflict',
  'consistency-check': 'The log gives the wrong answer in the consistency check',
  'entries-are-added-once': 'The log adds entries that it already has',
  'entries-are-stored-as-they-came': 'The log alters an entry that it stores',
  'entries-from-is-an-array': 'The log does not return its entries as a plain array',
  'entries-have-two-fields': 'The log adds an extra field to an entry',
  'leader-wins-a-conflict': 'The log keeps its own entry in a conflict with the leader\'s',
  'log-changes-by-its-methods': 'The log changes when a caller modifies an object outside it',
  'log-gives-the-right-answer': 'A method of the log returns the wrong value',
  'log-has-no-hole': 'The log has a gap between its entries',
  'log-holds-what-it-must': 'The log holds the wrong entries after a change',
  'log-names-bad-arguments': 'The log throws something that is not an Error',
  'log-refuses-bad-arguments': 'The log accepts an invalid argument',
  'log-throws-nothing': 'The log throws an error on a valid call',
  'methods-of-the-log-agree': 'The log\'s methods disagree about its entries',
  'new-entries-are-added': 'The log accepts a request but adds none of its new entries',
  'only-a-conflict-cuts': 'The log loses entries that are not in conflict',
  'quick-answers-in-a-long-log': 'The log gets too slow when it is long',
  'refusal-changes-nothing': 'The log changes during a call that it refuses',
  'returned-arrays-are-the-callers': 'The log changes an array that it has already returned',
  'takes-a-long-request': 'The log fails on a request with very many entries',
  'tests-accept-correct-logs': 'The student\'s tests fail on a correct log',
  'tests-accept-correct-logs-again': 'The student\'s tests do not finish on a correct log',
  'tests-find-any-broken-log': 'The student\'s tests catch none of the broken logs',
  'tests-find-broken-logs': 'The student\'s tests miss a broken log',
};
