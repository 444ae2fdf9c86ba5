/**
 * The titles of mistakes that break the rules of lab 10.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const MAPREDUCE_TITLES = {
  'each-split-counts-once': 'A reduce task does not get each split\'s pairs once and in order',
  'job-comes-to-an-end': 'A worker returns no result for its task',
  'keys-are-spread': 'A reduce task gets none of the keys',
  'no-task-done-twice': 'The coordinator hands out a task that is already done',
  'nobody-is-idle': 'The coordinator leaves a worker idle while a task waits',
  'one-task-at-a-time': 'The coordinator gives a task to a worker that is busy',
  'partition-is-a-number': 'A worker assigns a key to a reduce task that does not exist',
  'reduce-after-all-maps': 'The coordinator starts a reduce task before all map tasks are done',
  'result-of-one-program': 'The job\'s result differs from that of a sequential program',
  'time-to-answer': 'The coordinator reassigns a task before its worker\'s time is up',
  'workers-agree-on-partitions': 'Workers assign the same key to different reduce tasks',
};
