/**
 * A world in which everything fails for a while: links, servers, and messages by chance.
 *
 * Read next: 06-random-worlds.spec.ts.
 */
import type {PaxosCluster} from '../../harness/protocols/paxos/paxos-cluster';
import type {Scene} from '../../harness/scenario';

const VALUES: readonly string[] = ['tea', 'milk', 'water', 'juice'];

/** Then all servers are up, and all have a wish. */
export async function playRandomWorld(
  {paxos, chance, variation}: Pick<Scene, 'chance' | 'variation'> & {readonly paxos: PaxosCluster},
  rounds: number,
): Promise<void> {
  const value = (): string => variation.key(chance.pick(VALUES));
  for (let round = 0; round < rounds; round++) {
    const server = chance.pick(paxos.servers);
    const isUp = paxos.connected.includes(server);
    if (!isUp) await repair(paxos);
    const turn = chance.fraction();
    if (turn < 0.6) await paxos.propose(server, value());
    else if (turn < 0.8) paxos.crash(server);
    else paxos.isolate(server);
    await paxos.runFor(chance.between(0, 60));
  }
  paxos.calm();
  await repair(paxos);
  for (const server of paxos.servers) await paxos.propose(server, value());
}

async function repair(paxos: PaxosCluster): Promise<void> {
  paxos.heal();
  const down = paxos.servers.filter(server => !paxos.isRunning(server));
  if (down.length > 0) await paxos.restart(...down);
}
