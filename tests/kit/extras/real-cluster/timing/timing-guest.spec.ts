/** The kit adds a conflictIndex only to a refusal that comes from the consistency check. */
import {expect} from 'chai';
import type {Effect, Input} from '../../../../../harness/host/box';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import type {RaftMessage} from '../../../../../harness/raft/messages';
import {TIMING_SERVERS} from '../../../../../harness/extras/real-cluster/timing/timing-servers';
import {findSubject, modulesOf} from '../../../../../harness/scenario/subject';

const BOOT: Input = {
  kind: 'boot', nowMs: 0, servers: ['S1', 'S2', 'S3'], seed: 1, incarnation: 0, disk: [],
  settings: JSON.stringify({heartbeatIntervalMs: 50, electionTimeoutMs: 500}),
};

function heartbeat(term: number, prevLogIndex: number): Input {
  const message: RaftMessage = {
    type: 'AppendEntries', term, leaderId: 'S2', prevLogIndex, prevLogTerm: prevLogIndex && 1,
    entries: [], leaderCommit: 0,
  };
  return {kind: 'receive', nowMs: 1, from: 'S2', message: JSON.stringify(message)};
}

/** Returns the effects of the last input. */
async function runFollower(inputs: readonly Input[]): Promise<readonly Effect[]> {
  const {lab, guestFile} = TIMING_SERVERS.code;
  const spec = {id: 'S1', program: guestFile, modules: modulesOf(findSubject('reference'), lab)};
  const host = new InProcessHost({drain: 'hop'});
  const box = host.newBox();
  try {
    await host.step([{box, spec, input: BOOT}]);
    return (await host.step(inputs.map(input => ({box, input})))).at(-1)!;
  } finally {
    await host.close();
  }
}

describe('a correct follower in the cluster of lab 6', () => {
  it('is not blamed when it refuses a replaced leader that has a longer log', async () => {
    const effects = await runFollower([heartbeat(2, 0), heartbeat(1, 10)]);
    expect(JSON.stringify(effects)).to.include('AppendEntriesResults')
      .and.not.include('conflictIndex');
  });
});
