/**
 * The beginning, the middle and the end that most stories of this lab share.
 *
 * Read next: harness/protocols/own-raft/director.ts; a-02-stories.spec.ts.
 */
import type {OwnRaftVerbs} from '../../harness/protocols/own-raft';
import type {ServerId} from '../../harness/raft/messages';
import type {AnyScene} from '../../harness/scenario/definition';

export type Scene = AnyScene & OwnRaftVerbs;

/** The director takes over, S1 is elected, and all servers apply a first command. */
export async function beginWithLeader(scene: Scene): Promise<void> {
  const {cluster, director} = scene;
  director.takeOver();
  await director.elect('S1', cluster.others('S1'));
  await commit(scene, 'S1', cluster.others('S1'), ['first']);
}

/** Gives a server commands, and returns the index of the last: 0 if it does not lead. */
export async function give(
  {cluster, director}: Scene, server: ServerId, commands: readonly string[],
): Promise<number> {
  let index = 0;
  for (const command of commands) {
    if (cluster.leads(server)) index = (await cluster.offer(server, command))?.index ?? index;
  }
  await director.settle([server]);
  return index;
}

/** Gives a leader commands, and lets it talk to some followers until all of them have applied. */
export async function tryToCommit(
  scene: Scene, leader: ServerId, followers: readonly ServerId[], commands: readonly string[],
): Promise<number> {
  const {cluster, director} = scene;
  const index = await give(scene, leader, commands);
  await director.replicate(leader, followers, {
    until: () => [leader, ...followers].every(server => cluster.lastApplied(server) >= index),
  });
  return index;
}

/** Like tryToCommit, in a story that needs the commands applied. */
export async function commit(
  scene: Scene, leader: ServerId, followers: readonly ServerId[], commands: readonly string[],
): Promise<number> {
  const index = await tryToCommit(scene, leader, followers, commands);
  for (const server of [leader, ...followers]) {
    const hasApplied = index > 0 && scene.cluster.lastApplied(server) >= index;
    scene.director.needs(hasApplied, `make ${server} apply a command of ${leader}`);
  }
  return index;
}

/** A server tries to lead with these voters, and to commit a command. Raft may forbid both. */
export async function tryToLead(
  scene: Scene, server: ServerId, voters: readonly ServerId[],
): Promise<void> {
  await scene.director.campaign(server, voters);
  await tryToCommit(scene, server, voters, [commandOfReign(scene, server)]);
}

/** Like tryToLead, in a story that needs the new leader. */
export async function takeTheLead(
  scene: Scene, server: ServerId, voters: readonly ServerId[],
): Promise<void> {
  await scene.director.elect(server, voters);
  await commit(scene, server, voters, [commandOfReign(scene, server)]);
}

function commandOfReign({cluster}: Scene, server: ServerId): string {
  return `from ${server} in term ${cluster.termOf(server)}`;
}

/** All servers run freely again, and must agree. This brings a hidden difference to light. */
export async function endInAgreement({cluster, director}: Scene): Promise<void> {
  await director.handBack();
  await cluster.one('last', {servers: cluster.servers.length});
}

/** Like endInAgreement, but all servers first apply an index with no further command. */
export async function endWithoutCommands(
  {cluster, director}: Scene, leader: ServerId, index: number,
): Promise<void> {
  const term = cluster.termOf(leader);
  await director.handBack();
  if (director.needs(index > 0 && cluster.leads(leader), `leave ${leader} with a command`)) {
    await cluster.wait(index, {servers: cluster.servers.length, term});
  }
  await cluster.one('last', {servers: cluster.servers.length});
}

/** 'a1', 'a2' and so on. */
export function numbered(name: string, count: number): readonly string[] {
  return Array.from({length: count}, (_, n) => `${name}${n + 1}`);
}
