/**
 * The names of the kit or of JavaScript that code is likely to use in order to keep a rule.
 *
 * Students name their helpers as they like, but the helper that decides when to sync says `sync`.
 * Promises: the table has no name that only the reference uses.
 * Read next: clues.ts.
 */
import type {RuleId} from '../../world/lab-failure';

/** A function has a keyword with a dot if it uses both names. */
type Row = readonly [keywords: readonly string[], rules: readonly RuleId[]];

const TABLE: readonly Row[] = [
  [['stringify'], ['each-state-once', 'no-question-twice']],
  [['freeze', 'structuredClone', 'stringify'], [
    'log-changes-by-its-methods', 'entries-are-stored-as-they-came',
  ]],
  [['Error', 'RangeError', 'TypeError'], ['log-refuses-bad-arguments']],
  [['frameBytesMax'], [
    'frames-too-long-are-not-kept', 'frames-too-long-are-refused-at-once', 'frames-cost-no-others',
  ]],
  [['getUint32', 'readUInt32BE'], [
    'frames-come-back-in-order', 'frames-in-any-chunks', 'frames-at-once',
  ]],
  [['delayMsMax'], ['network-delays-are-uniform']],
  [['sendHeartbeat'], ['leader-is-never-silent']],
  [['heartbeatIntervalMs'], ['heartbeats-in-time']],
  [['startElection'], ['timeouts-in-range']],
  [['random', 'electionTimeoutMs'], ['timeouts-are-drawn-anew', 'timeouts-are-spread']],
  [['servers'], ['sends-nothing-to-itself']],
  [['servers.length'], ['reads-are-confirmed-by-a-majority']],
  [['lastApplied'], ['reads-show-what-was-applied', 'reads-are-forgotten']],
  [['sync'], [
    'synced-before-sent', 'synced-before-counted', 'little-work-for-the-disk', 'driver-syncs-first',
    'driver-sends-after-the-sync', 'driver-sync-is-due',
  ]],
  [['append'], [
    'keeps-entries-over-a-restart', 'remembers-its-term', 'remembers-its-vote',
    'reads-add-no-entries',
  ]],
  [['op.expected'], ['operations-have-their-outcome']],
  [['snapshotBytes'], [
    'little-on-the-disk', 'no-snapshot-below-the-limit', 'no-snapshot-each-time', 'few-snapshots',
    'stores-little', 'snapshots-pay-for-themselves',
  ]],
  [['delete', 'set'], ['service-forgets-old-requests']],
  [['leaderHint'], ['client-does-not-flood', 'client-follows-each-hint']],
  [['read'], ['service-does-not-do', 'two-of-five-decide-nothing']],
  [['setTimeout', 'now'], ['driver-rings-in-time']],
  [['failed'], ['driver-fails-once', 'driver-keeps-silent-without-disk']],
  [['reconnectMs'], ['transport-pauses']],
  [['queuedBytesMax'], ['transport-bounds-its-queue', 'transport-keeps-nothing-for-the-absent']],
  [['add', 'push', 'onClose'], ['transport-forgets-connections']],
  [['deliver'], ['transport-knows-who-speaks', 'transport-skips-bad-frames']],
  [['finish'], ['part-waits-for-all-markers', 'one-part-of-a-server']],
  [['sendMarker'], ['marker-comes-first', 'one-marker-on-a-link', 'marker-of-a-known-snapshot']],
];

export function keywordsOfRule(rule: RuleId | undefined): readonly string[] {
  return TABLE.find(([, rules]) => rules.some(one => one === rule))?.[0] ?? [];
}
