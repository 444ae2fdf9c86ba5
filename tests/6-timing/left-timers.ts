/**
 * Finds timers that a follower has started and never ends: they ring for as long as it runs.
 *
 * Paper: §5.2.
 * Promises: a ticker, a timer for each deadline and one for each message all pass, and so does code
 * that lets an old timer run out and ignores it. So a quiet time before many heartbeats is compared
 * with one long after them, when every timeout that they have started is over.
 * Read next: 05-cost.spec.ts.
 */
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';

const SELF = 'S1';
const LEADER = 'S2';
const HEARTBEATS = 200;
/** More than the quiet time before had. */
const SPARE_RINGS = 50;

/** @throws LabFailure if timers wake a follower up for each heartbeat it has ever heard. */
export async function expectOneTimer({cluster, world}: Scene): Promise<void> {
  const {heartbeatIntervalMs, electionTimeoutMs} = cluster.settings;
  cluster.crash(...cluster.others(SELF));
  let rings = 0;
  world.observe({
    input: (box, {kind}) => { if (box === SELF && kind === 'timer') rings++; },
    effect: (box, effect) => {
      if (box === SELF && effect.kind === 'arm') rings += effect.idleRings ?? 0;
    },
  });
  const hear = async (times: number, everyMs: number): Promise<void> => {
    for (let n = 0; n < times; n++) {
      await cluster.receive(SELF, LEADER, {
        type: 'AppendEntries', term: 9, leaderId: LEADER, prevLogIndex: 0, prevLogTerm: 0,
        entries: [], leaderCommit: 0,
      });
      await cluster.runFor(everyMs);
    }
  };
  const quiet = async (): Promise<number> => {
    await hear(2 * electionTimeoutMs / heartbeatIntervalMs + 2, heartbeatIntervalMs);
    const before = rings;
    await hear(10, heartbeatIntervalMs);
    return rings - before;
  };
  const first = await quiet();
  await hear(HEARTBEATS, 1);
  const then = await quiet();
  const most = 2 * first + SPARE_RINGS;
  if (then <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'few-timers-ring',
    claim: `Too many timers fired: ${then}, at most ${most} allowed for 10 heartbeats that ` +
      `follow ${HEARTBEATS} earlier ones.`,
    facts: [
      {who: SELF, what: `was woken up by its timers ${first} times during 10 heartbeats`},
      {who: LEADER, what: `sent ${HEARTBEATS} heartbeats, and nothing else happened`},
      {who: SELF, what: `was then woken up ${then} times during 10 heartbeats`},
    ],
    why: {
      source: '§5.2',
      text: 'Every message from the leader resets the timer. If each reset leaves an old timer ' +
        'running, the server gets slower and slower.',
    },
    code: [],
    hint: 'Which timer keeps running, or keeps setting itself again, after you start a new one?',
    functions: ['timing.electionTimerReset'],
  });
}
