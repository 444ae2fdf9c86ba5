/**
 * A headline for each of the kit's rules, which names the mistake of breaking it.
 *
 * A title says what the faulty code does, in the present tense and in at most 70 characters. It
 * must be true of every way to break the rule, so it gives the symptom and guesses no cause.
 * Students read it too, so it reveals neither the fix nor a hidden test.
 *
 * Promises: the compiler refuses a row of rules/table.ts that has no title. A course's own rule has
 * no row there, and needs no title.
 */
import type {KitRuleId} from '../../rules/table';
import {ANY_CODE_TITLES} from './titles/any-code';
import {COMMIT_TITLES} from './titles/commit';
import {ELECTION_TITLES} from './titles/election';
import {GLOBAL_SNAPSHOT_TITLES} from './titles/global-snapshots';
import {KV_TITLES} from './titles/kv';
import {LOG_TITLES} from './titles/log';
import {MAPREDUCE_TITLES} from './titles/mapreduce';
import {NETWORK_TITLES} from './titles/network';
import {OWN_RAFT_TITLES} from './titles/own-raft';
import {PAXOS_TITLES} from './titles/paxos';
import {RAFT_TITLES} from './titles/raft';
import {REPLICATION_TITLES} from './titles/replication';
import {SHARD_TITLES} from './titles/shards';
import {STATES_TITLES} from './titles/states';
import {TIMING_TITLES} from './titles/timing';

export const MISTAKE_TITLES: Readonly<Record<KitRuleId, string>> = {
  ...RAFT_TITLES,
  ...ANY_CODE_TITLES,
  ...STATES_TITLES,
  ...LOG_TITLES,
  ...NETWORK_TITLES,
  ...REPLICATION_TITLES,
  ...COMMIT_TITLES,
  ...ELECTION_TITLES,
  ...TIMING_TITLES,
  ...KV_TITLES,
  ...GLOBAL_SNAPSHOT_TITLES,
  ...PAXOS_TITLES,
  ...MAPREDUCE_TITLES,
  ...SHARD_TITLES,
  ...OWN_RAFT_TITLES,
};

/** These cover several mistakes each. A form's first word, such as a field, says which. */
export const BROAD_RULES: ReadonlySet<string> = new Set([
  'answers-follow-from-entries', 'consistency-check', 'holds-what-it-must', 'keeps-the-contract',
  'log-gives-the-right-answer', 'never-goes-back', 'state-is-well-formed',
] satisfies KitRuleId[]);

/** Returns undefined for a rule that is not the kit's. */
export function titleOfRule(rule: string): string | undefined {
  return Object.hasOwn(MISTAKE_TITLES, rule) ? MISTAKE_TITLES[rule as KitRuleId] : undefined;
}
