/** `cluster --check` on servers of lab 6: the short way's, and one that commits too early. */
import {expect} from 'chai';
import type {FaultName} from '../../../../../harness/extras/real-cluster/check/advice';
import {ClusterCheck} from '../../../../../harness/extras/real-cluster/check/cluster-check';
import type {CheckResult} from '../../../../../harness/extras/real-cluster/check/cluster-check';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {TIMING_SERVERS} from '../../../../../harness/extras/real-cluster/timing/timing-servers';
import {findSubject} from '../../../../../harness/scenario/subject';
import {commitWithoutMajority, useShortWaySubject} from './short-way-subject';

const SERVERS = 3;

describe('cluster --check, for lab 6', () => {
  const folders = useShortWaySubject();

  async function check(firstFaults: readonly FaultName[]): Promise<CheckResult> {
    const port = await freePorts(2 * SERVERS);
    return new ClusterCheck({
      subject: findSubject(folders.subject), own: TIMING_SERVERS, servers: SERVERS, seed: 1,
      firstFaults, port, serverPort: port + SERVERS, data: folders.data, tell: () => undefined,
      least: {seconds: 0, rounds: firstFaults.length, writes: 1},
    }).run();
  }

  it('explains all answers of a solution with only the short way', async () => {
    expect(await check(['all', 'behind', 'alone', 'deposed'])).to.include({kind: 'explained'});
  });

  it('fails a leader that commits without a majority', async () => {
    commitWithoutMajority(folders.subject);
    // A busy machine may confirm no write in one such round. The check ends at a contradiction.
    const faults = Array.from({length: 10}, (): FaultName => 'alone');
    expect(await check(faults)).to.have.nested.property('contradiction.lookAt')
      .that.includes('(commit.ts)').and.matches(/\n {2}npm test 4 6$/).and.not.match(/12|lab 7/);
  });
});
