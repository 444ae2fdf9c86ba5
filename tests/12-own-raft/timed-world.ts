/**
 * Random worlds in which all clocks run, on a network that loses, doubles and reorders messages.
 *
 * Paper: §5.1, §5.3.
 * Read next: directed-world.ts, where the test moves every message.
 */
import type {OwnRaftOptions} from '../../harness/protocols/own-raft';
import {UNRELIABLE} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';
import {give, numbered} from './story-verbs';
import type {Scene} from './story-verbs';

/** Short timeouts and few heartbeats make many elections in few events. */
export const BAD_NETWORK = {
  settings: {heartbeatIntervalMs: 50, electionTimeoutMs: 200},
  conditions: {
    ...UNRELIABLE, duplicationProbability: 0.1,
    reorderingProbability: 0.15, heldMsMin: 30, heldMsMax: 900,
  },
  faults: ['loss', 'delay', 'duplication', 'reordering'],
} satisfies Partial<ScenarioOptions> & OwnRaftOptions;

export async function timedWorld(
  scene: Scene, {rounds, hasCrashes = false}: {rounds: number; hasCrashes?: boolean},
): Promise<void> {
  const {cluster, director, chance} = scene;
  for (let round = 0; round < rounds; round++) {
    const victim = chance.happens(0.5) ? chance.pick(cluster.servers) : undefined;
    const server = victim ?? cluster.leader() ?? 'S1';
    const [draw, step] = [chance.fraction(), chance.between(1, 6)];
    if (draw < 0.25) cluster.partition(cluster.others(server));
    else if (draw < 0.4) cluster.heal();
    else if (draw < 0.55 && hasCrashes) await director.reboot(server);
    else if (draw < 0.75 && hasCrashes) director.crashAtStep(server, step);
    const count = chance.between(1, 3);
    for (const id of cluster.servers) await give(scene, id, numbered(`${id} ${round}.`, count));
    const timeouts = chance.pick([0.05, 0.3, 0.75, 2]);
    await cluster.runFor(Math.round(timeouts * cluster.timing.electionTimeoutMs));
    await director.restartCrashed();
  }
  cluster.calm();
  cluster.heal();
  await director.handBack();
  await cluster.one('last', {servers: cluster.servers.length});
}
