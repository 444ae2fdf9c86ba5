/**
 * Every schedule of a small cluster that runs the reference.
 *
 * Numbers are those of the reference: other code has other states, and the same code the same.
 * Read next: search.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {exploreLab} from '../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../harness/scenario/labs';
import {findSubject} from '../../../harness/scenario/subject';

describe('all schedules of an election', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('keep the rules, and there are as many as always', async () => {
    const {end, states, goals, missed, worlds, passed} = await exploreLab({
      lab: findLab('election'), subject: findSubject('reference'), host, servers: 3,
      bounds: {elections: 1, commands: 1, crashes: 0}, statesMost: 1e6,
    });
    expect([end, states]).to.deep.equal(['exhausted', 62]);
    expect([...goals]).to.deep.equal(['a leader', 'a committed entry']);
    expect(missed).to.deep.equal([]);
    expect([worlds, passed]).to.deep.equal([22, 21]);
  });
});
