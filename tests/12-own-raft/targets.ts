/**
 * The measurements of part e. Virtual time makes each figure exact.
 *
 * Every message takes 5 ms, and none is lost. Bytes are those of the messages' JSON.
 * Read next: target-table.ts, which has the targets.
 */
import {LabFailure} from '../../harness/scenario';
import {give, numbered} from './story-verbs';
import type {Scene} from './story-verbs';

export const TARGET_OPTIONS = {servers: 3, conditions: {delayMsMin: 5, delayMsMax: 5}} as const;
/** The commands of one measurement. */
export const COMMANDS = 100;
const COMMAND_LENGTH = 100;
const CRASHES = 10;

export interface Target {
  readonly name: string;
  /** It ends the sentence "at most 600 allowed for …". */
  readonly because: string;
  readonly unit: 'messages' | 'bytes' | 'milliseconds';
  readonly measure: (scene: Scene) => Promise<number>;
  /** The figure of the reference solution. A test of the kit keeps it true. */
  readonly reference: number;
  readonly most: number;
  readonly hint: string;
}

export async function expectTarget(scene: Scene, target: Target): Promise<void> {
  const {because, unit, reference, most, hint} = target;
  const figure = Math.round(await target.measure(scene));
  scene.cluster.addRemark(`${unit}: yours ${figure}, the reference ${reference}, at most ${most}`);
  if (figure <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'meets-the-target', form: target.name,
    claim: `Too many ${unit}: ${figure}, at most ${most} allowed for ${because}.`,
    facts: [
      {who: 'yours', what: `${figure} ${unit}`},
      {who: 'the reference', what: `${reference} ${unit}`},
    ],
    why: {
      source: '§5.3, §5.6',
      text: 'A server can be correct and still be too slow or too wasteful to use. Here every ' +
        'message takes 5 ms, and none is lost.',
    },
    hint,
  });
}

/** Counts messages or bytes while the work is done. */
export function traffic(
  unit: 'messages' | 'bytes', work: (scene: Scene, leader: string) => Promise<unknown>,
): Target['measure'] {
  return async scene => {
    const leader = await settledLeader(scene);
    const before = scene.world.counts[unit];
    await work(scene, leader);
    return scene.world.counts[unit] - before;
  };
}

export function idleSecond({cluster}: Scene): Promise<void> {
  return cluster.runFor(1_000);
}

export async function oneByOne(scene: Scene, leader: string): Promise<void> {
  for (const command of longCommands()) await timeToApply(scene, leader, command);
}

export async function everyMillisecond(scene: Scene, leader: string): Promise<void> {
  const {cluster} = scene;
  let index = 0;
  for (const command of longCommands()) {
    ({index} = await cluster.submit(leader, command));
    await cluster.runFor(1);
  }
  await cluster.wait(index, {servers: 1});
}

/** The mean time from `start` to the leader's `apply`. Commands come between two heartbeats. */
export async function timeToCommit(scene: Scene): Promise<number> {
  const leader = await settledLeader(scene);
  let totalMs = 0;
  for (const command of numbered('c', 20)) {
    totalMs += await timeToApply(scene, leader, command);
    await scene.cluster.runFor(17);
  }
  return totalMs / 20;
}

/** The time to commit while a command comes each millisecond, and one follower answers late. */
export async function timeToCommitUnderLoad(scene: Scene): Promise<number> {
  const {cluster} = scene;
  const leader = await settledLeader(scene);
  cluster.answerLate(cluster.others(leader)[0]!, 150);
  const givenAtMs = new Map<number, number>();
  for (const command of numbered('c', COMMANDS)) {
    givenAtMs.set((await cluster.submit(leader, command)).index, cluster.nowMs);
    await cluster.runFor(1);
  }
  await cluster.wait(Math.max(...givenAtMs.keys()), {servers: 1});
  return cluster.view(leader).applied.reduce((totalMs, {index, atMs}) =>
    totalMs + atMs - (givenAtMs.get(index) ?? atMs), 0) / COMMANDS;
}

/** The messages of an idle second, after one server has won and lost several terms. */
export async function idleAfterElections(scene: Scene): Promise<number> {
  const {director} = scene;
  director.takeOver();
  for (const server of ['S1', 'S2', 'S1', 'S2', 'S1', 'S2', 'S1']) {
    await director.elect(server, scene.cluster.others(server));
    await director.replicate(server, scene.cluster.others(server));
  }
  await director.handBack();
  return traffic('messages', idleSecond)(scene);
}

/** The mean time from the leader's crash until the next command is applied. */
export async function timeToRecover(scene: Scene): Promise<number> {
  const {cluster} = scene;
  let totalMs = 0;
  for (const command of numbered('c', CRASHES)) {
    const leader = await settledLeader(scene);
    const crashedAtMs = cluster.nowMs;
    cluster.crash(leader);
    await cluster.checkOneLeader();
    await cluster.one(command, {servers: 1});
    totalMs += cluster.nowMs - crashedAtMs;
    await cluster.restart(leader);
  }
  return totalMs / CRASHES;
}

/** The time until a follower that was down has applied the commands that it missed. */
export async function timeToCatchUp(scene: Scene): Promise<number> {
  const {cluster} = scene;
  const leader = await settledLeader(scene);
  const [away] = cluster.others(leader);
  cluster.crash(away!);
  const index = await give(scene, leader, longCommands());
  await cluster.wait(index, {servers: cluster.servers.length - 1});
  const backAtMs = cluster.nowMs;
  await cluster.restart(away!);
  await cluster.wait(index, {servers: cluster.servers.length});
  return cluster.nowMs - backAtMs;
}

async function settledLeader({cluster}: Scene): Promise<string> {
  await cluster.one(`at t=${cluster.nowMs}ms`, {servers: cluster.servers.length});
  return cluster.checkOneLeader();
}

async function timeToApply({cluster}: Scene, leader: string, command: string): Promise<number> {
  const givenAtMs = cluster.nowMs;
  await cluster.wait((await cluster.submit(leader, command)).index, {servers: 1});
  return cluster.nowMs - givenAtMs;
}

function longCommands(): readonly string[] {
  return numbered('c', COMMANDS).map(name => name.padEnd(COMMAND_LENGTH, '.'));
}
