/**
 * The titles of mistakes that break the rules of lab 11.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const SHARD_TITLES = {
  'arrives-before-current': 'A mover makes a configuration current before its shards have arrived',
  'asks-now-and-then': 'A client asks too often while it waits',
  'begun-is-finished': 'A mover withdraws a configuration that the register already names',
  'command-done-once': 'A group answers a repeated command with a different outcome',
  'done-when-current': 'A mover finishes before its configuration is current',
  'drop-after-arrival': 'A mover drops a shard before another group has it',
  'each-shard-has-a-group': 'The placement does not give every shard a valid group',
  'few-moves': 'The placement moves more shards than necessary',
  'finds-what-was-done': 'A group gives an answer that does not reflect the earlier writes',
  'forgets-what-left': 'A group keeps data from a shard that it has dropped',
  'gives-back-its-own': 'A client releases a lock that another client holds',
  'hands-on-what-it-got': 'A mover delivers shard data that the old group did not hand over',
  'late-movers-get-nothing': 'A group hands over a shard for a stale or invalid request',
  'mover-makes-progress': 'A mover stops making progress',
  'next-before-current': 'A mover makes a configuration current that was not the next one',
  'next-before-moves': 'A mover moves a shard for a configuration that is not the next one',
  'nobody-keeps-what-left': 'A mover leaves a copy of a shard with its old group',
  'numbers-go-up-by-one': 'A mover stores a next configuration with the wrong number',
  'one-group-serves': 'A group performs a command for a shard that it does not serve',
  'one-holder-at-a-time': 'Two clients hold the lock at the same time',
  'operation-done-once': 'A client\'s operation is performed twice',
  'repeat-changes-nothing': 'A group performs a repeated write a second time',
  'right-group-is-asked': 'A mover asks the wrong group, or moves a shard that should stay',
  'same-answer-to-each-mover': 'A group hands over missing or wrong data for a shard',
  'same-for-everybody': 'The placement depends on the order in which the groups are listed',
  'shard-is-served': 'A group refuses a command for a shard that it serves',
  'spread-evenly': 'The placement spreads shards unevenly over the groups',
  'tells-the-outcome': 'A client reports an outcome that no group gave for its operation',
};
