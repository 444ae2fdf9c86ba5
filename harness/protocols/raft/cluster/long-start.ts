/**
 * The start of a varied world: S1 leads a late term, and gives all servers a long log.
 *
 * Promises: the servers get there by their own code in a calm network, so any form of records will
 * do. The log begins with the given commands, and all further entries do nothing.
 * Read next: scenario/scale.ts.
 */
import type {Command} from '../../../raft/messages';
import type {Scale} from '../../../scenario/scale';
import {LabFailure} from '../../../world/lab-failure';
import {CALM} from '../../../world/network';
import type {World} from '../../../world/world';
import type {Cluster} from './cluster';
import type {ServerView} from './server-view';

const LEADER = 'S1';
/** The kit cuts a long request into pieces, and each piece takes a round. */
const ROUNDS_MAX = 4;
const ROUND_MS = 10;
/** The effects of one batch have a limit, and a server may save its whole log with each entry. */
const BATCH = 50;
/** A leader floods its followers if it sends each of them an entry more often than this. */
const COPIES_MAX = 5;

export async function startAtScale(
  cluster: Cluster, world: World, {count, firstNumber}: Scale, commands: readonly Command[],
): Promise<void> {
  const {network} = world;
  const {conditions} = network;
  network.conditions = CALM;
  await cluster.appoint(LEADER, {term: firstNumber});
  await cluster.runFor(ROUND_MS);
  await submitAll(cluster, world, Array.from({length: count}, (_, n) => commands[n] ?? null));
  const leader = cluster.view(LEADER);
  const behind = (): ServerView | undefined => cluster.others(LEADER)
    .map(id => cluster.view(id)).find(({log}) => log.length < leader.log.length);
  // The last round also tells the followers what is committed.
  for (let round = 0; round < ROUNDS_MAX && (round < 2 || behind() !== undefined); round++) {
    await cluster.replicate(LEADER);
    await cluster.runFor(ROUND_MS);
  }
  const follower = behind();
  if (follower !== undefined) refuseShortLog(leader, follower, cluster.nowMs);
  network.conditions = conditions;
}

/**
 * Submits all commands at one moment, except to a leader that floods. It sends all unanswered
 * entries again with each command, a million in all, so it gets its answers after each batch.
 */
async function submitAll(
  cluster: Cluster, world: World, commands: readonly Command[],
): Promise<void> {
  const count = commands.length;
  const followers = cluster.others(LEADER).length;
  let entriesSent = 0;
  const stopListening = cluster.listenToRequests((_to, entries) => { entriesSent += entries; });
  world.act(`submit ${count} commands to ${LEADER}`, {kind: 'burst', boxes: [LEADER], count});
  for (let n = 1; n <= count; n++) {
    world.call(LEADER, 'submit', {command: commands[n - 1] ?? null});
    if (n % BATCH !== 0 && n !== count) continue;
    await cluster.now();
    if (entriesSent > COPIES_MAX * followers * n) await cluster.runFor(ROUND_MS);
  }
  stopListening();
}

function refuseShortLog(leader: ServerView, follower: ServerView, atMs: number): never {
  const {id, log} = follower;
  const {nextIndex, matchIndex} = leader.state;
  throw new LabFailure({
    kind: 'progress', rule: 'long-logs-are-replicated',
    claim: `${id} has only ${log.length} of the ${leader.log.length} entries of ${leader.id} ` +
      `after ${ROUNDS_MAX} rounds of AppendEntries — nothing was lost on the way.`,
    facts: [{
      who: leader.id, atMs,
      what: `has nextIndex ${nextIndex[id]} and matchIndex ${matchIndex[id]} for ${id}`,
    }],
    why: {
      source: '§5.3; Figure 2, "AppendEntries RPC"',
      text: 'A leader sends all entries from nextIndex on, however long its log is. An entry ' +
        'that never reaches a majority is never committed.',
    },
    hint: `Which entries does ${leader.id} send when nextIndex is ${nextIndex[id]}? Does your ` +
      'code have a limit, and does it count from the right place?',
    functions: [matchIndex[id] === log.length
      ? 'replication.appendEntriesFor' : 'replication.receiveAppendEntriesResults'],
  });
}
