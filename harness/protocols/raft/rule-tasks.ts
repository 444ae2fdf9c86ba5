/**
 * The functions of the skeleton whose task a rule of labs 1, 2, 6 or 7 is.
 *
 * Promises: only functions that every student has are named, with their file. Their helpers are
 * found by what they call. A rule that is not listed has the functions that its check names.
 * Read next: behind-rules.ts, for labs 3 to 5; scenario/blame/duties.ts.
 */
import type {FailureParts, RuleId} from '../../world/lab-failure';
import {functionsBehind} from './behind-rules';

type Row = readonly [functions: readonly string[], rules: readonly RuleId[]];

const TABLE: readonly Row[] = [
  [['log.appendEntries'], [
    'all-entries-are-added', 'conflict-cuts-the-rest', 'consistency-check', 'log-has-no-hole',
    'entries-are-added-once', 'leader-wins-a-conflict', 'new-entries-are-added',
    'only-a-conflict-cuts', 'refusal-changes-nothing', 'takes-a-long-request',
    'consistency-check-behind-a-snapshot',
  ]],
  [['log.append', 'log.appendEntries'], [
    'entries-are-stored-as-they-came', 'entries-have-two-fields', 'log-changes-by-its-methods',
  ]],
  [['log.entriesFrom'], ['returned-arrays-are-the-callers']],
  [['framing.encodeFrame'], ['frames-have-length-and-json', 'frames-refuse-what-is-no-json']],
  [['framing.push'], [
    'decoders-share-nothing', 'frames-at-once', 'frames-come-back-in-order', 'frames-in-any-chunks',
    'frames-cost-no-others', 'frames-own-their-memory', 'frames-too-long-are-not-kept',
    'frames-too-long-are-refused-at-once',
  ]],
  [['network.send', 'network.receive'], [
    'network-delivers-once', 'network-keeps-the-order', 'network-takes-any-json',
    'network-gives-own-copies', 'network-sends-what-it-was', 'network-invents-nothing',
    'network-hands-out-json', 'network-is-asynchronous',
  ]],
  [['network.send'], [
    'network-asks-twice', 'network-cuts-at-sending', 'network-decides-when-due',
    'network-delays-are-uniform', 'network-draws-each-on-its-own', 'network-draws-for-each-message',
    'network-copies-have-own-delays', 'network-reorders', 'network-takes-its-chance',
    'network-tells-the-log', 'network-log-adds-up', 'network-keeps-nothing-for-the-absent',
  ]],
  [['network.cutOff', 'network.partition', 'network.cutOneWay', 'network.send'], [
    'network-cuts-add-up', 'network-cuts-links', 'network-cuts-one-way',
    'network-cuts-outlive-restarts', 'network-leaves-the-unnamed-alone',
  ]],
  [['network.heal'], ['network-heals', 'network-heals-links-only']],
  [['network.setDelay', 'network.setReordering'], ['network-copies-its-settings']],
  [['network.createEndpoint', 'network.receive', 'network.send'], [
    'network-former-endpoint-is-dead', 'network-restart-begins-afresh',
  ]],
  [['timing.resultsReceived', 'timing.entriesAppended'], ['quick-commands']],
  [['reads.read', 'reads.leadershipBegan', 'reads.entriesApplied'], [
    'reads-show-what-was-applied',
  ]],
  [['persistence.restore'], ['restarts-as-a-follower']],
  [['persistence.restore', 'persistence.answer'], ['restarts-behind-its-snapshot']],
  [['log.discardThrough', 'log.resetTo'], [
    'log-forgets-what-it-discards', 'log-refuses-what-it-cannot-discard',
    'log-goes-on-behind-a-snapshot',
  ]],
  [['compaction.handleInstallSnapshot'], [
    'follows-who-sends-a-snapshot', 'enters-the-term-of-a-snapshot', 'knows-who-sent-the-snapshot',
    'snapshot-resets-the-timer', 'replaced-leader-resets-no-timer', 'follows-no-replaced-leader',
    'answers-a-replaced-leader-in-its-term', 'refuses-snapshots-of-a-replaced-leader',
    'answers-a-snapshot', 'answers-a-snapshot-in-its-term', 'confirms-the-snapshot',
    'confirms-an-installed-snapshot', 'confirms-a-snapshot-it-has', 'has-the-last-included-entry',
    'keeps-what-follows-the-snapshot', 'snapshot-keeps-what-follows', 'applies-the-snapshot',
  ]],
  [['compaction.takeSnapshot'], ['snapshot-up-to-the-right-index']],
  [['compaction.installSnapshotFor', 'compaction.takeSnapshot'], [
    'names-the-last-included-entry', 'restored-by-a-snapshot',
  ]],
  [['kv-store.apply', 'kv-store.outcomeOf'], [
    'operations-have-their-outcome', 'one-outcome-of-one-request', 'answers-with-a-fitting-outcome',
    'service-leaves-other-keys-alone',
  ]],
  [['kv-server.apply', 'kv-server.handleRequest'], ['outcome-in-time', 'quick-operations']],
  [['kv-server.handleRequest'], [
    'refusals-name-the-leader', 'service-does-not-do', 'two-of-five-decide-nothing',
    'client-reads-add-no-entries',
  ]],
  [['kv-server.@snapshotBytes', 'kv-server.apply'], [
    'no-snapshot-each-time', 'snapshots-pay-for-themselves', 'few-snapshots', 'stores-little',
  ]],
  [['kv-store.snapshot', 'kv-store.restore', 'kv-server.restore'], ['state-survives-restarts']],
  [['kv-store.snapshot'], ['small-snapshots']],
  [['kv-client.receive'], [
    'client-asks-again', 'client-does-not-flood', 'client-repeats-its-question',
    'client-stays-with-the-leader', 'late-answers-count',
  ]],
  [['kv-client.constructor'], ['client-id-for-each-life', 'own-client-id']],
  [['transport.send'], [
    'transport-bounds-its-queue', 'transport-keeps-nothing-for-the-absent', 'transport-pauses',
    'transport-opens-by-a-message', 'transport-one-connection', 'transport-sends-long-messages',
    'transport-speaks-the-format', 'transport-tries-again',
  ]],
  [['transport.@onBytes', 'transport.constructor'], [
    'transport-keeps-connections-apart', 'transport-knows-who-speaks', 'transport-reads-any-pieces',
    'transport-skips-bad-frames', 'transport-takes-long-messages',
  ]],
  [['transport.send', 'transport.constructor'], ['transport-invents-nothing']],
  [['driver.take'], ['driver-loses-no-input']],
  [['driver.stop'], ['driver-stops']],
];

const TASKS: ReadonlyMap<RuleId | undefined, readonly string[]> = new Map(
  TABLE.flatMap(([functions, rules]) => rules.map(rule => [rule, functions] as const)));

/** Functions that the check names come first. */
export function taskFunctions(parts: Partial<FailureParts>): readonly string[] {
  const tasks = [...new Set([...parts.functions ?? [], ...TASKS.get(parts.rule) ?? []])];
  if (tasks.length > 0) return tasks;
  const behind = functionsBehind(parts)?.functions ?? [];
  // From lab 7b on, two functions move nextIndex and matchIndex.
  return behind.includes('receiveAppendEntriesResults')
    ? [...behind, 'receiveInstallSnapshotResults'] : behind;
}
