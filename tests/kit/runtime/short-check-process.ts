/**
 * The process of a short check. It prints and exits as `cluster --check` does.
 *
 * Read next: short-check.ts, which starts it.
 */
import {checkCluster} from '../../../harness/runtime/check-command';
import {ClusterCheck} from '../../../harness/runtime/check/cluster-check';
import {freePorts} from '../../../harness/runtime/free-ports';
import {GroupsCheck} from '../../../harness/runtime/shards/check/groups-check';
import {findSubject} from '../../../harness/scenario/subject';

const SERVERS = 3;

async function check(groups: number): Promise<never> {
  const port = await freePorts(2 * groups * SERVERS);
  const serverPort = port + groups * SERVERS;
  const subject = findSubject('reference');
  return checkCluster({subject, servers: SERVERS, port, serverPort, seed: 1}, {
    introduction: 'This check ends as soon as it has seen enough.',
    make: options => groups === 1 ? new ClusterCheck({...options, secondsLeast: 0})
      : new GroupsCheck({...options, groups, secondsLeast: 0}),
  });
}

void check(Number(process.argv[2]));
