/**
 * The process of a short check. It prints and exits as `cluster --check` does.
 *
 * Read next: short-check.ts, which starts it.
 */
import {checkCluster} from '../../../../harness/extras/real-cluster/check-command';
import {ClusterCheck} from '../../../../harness/extras/real-cluster/check/cluster-check';
import {freePorts} from '../../../../harness/extras/real-cluster/free-ports';
import {GroupsCheck} from '../../../../harness/extras/real-cluster/shards/check/groups-check';
import {findSubject} from '../../../../harness/scenario/subject';
import {FEW_SERVERS} from './cluster-sizes';

const EACH_FAULT = ['behind', 'alone', 'deposed', 'all', 'leader'] as const;
/** The first moves of a check have a mover that crashes, a killed leader and repeated requests. */
const MOVES = 3;
const WRITES = 300;

async function check(groups: number): Promise<never> {
  const servers = groups === 1 ? 3 : FEW_SERVERS;
  const port = await freePorts(2 * groups * servers);
  const serverPort = port + groups * servers;
  const subject = findSubject('reference');
  return checkCluster({subject, servers, port, serverPort, seed: 1}, {
    introduction: 'This check ends as soon as it has seen enough.',
    make: options => groups === 1
      ? new ClusterCheck({
        ...options, firstFaults: EACH_FAULT,
        least: {seconds: 0, rounds: EACH_FAULT.length, writes: WRITES},
      })
      : new GroupsCheck({...options, groups, least: {seconds: 0, rounds: MOVES, writes: WRITES}}),
  });
}

void check(Number(process.argv[2]));
