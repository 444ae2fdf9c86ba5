/**
 * Two proposers, their acceptors and a crash: there is no schedule that nobody has tried.
 *
 * Read next: harness/protocols/paxos/searched-paxos.ts.
 */
import {expect} from 'chai';
import {endInWords} from '../../../../harness/feedback/report/explore-words';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {LabSearch} from '../../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {findSubject} from '../../../../harness/scenario/subject';
import {bySize} from '../../full-size';

const SERVERS = bySize({usual: 2, full: 3});

describe('all schedules of Paxos', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('keep its rules, and come to an end', async () => {
    const lab = findLab('paxos');
    const scenario = registry.find(lab, 'every-schedule');
    const search = new LabSearch({
      lab, scenario: {...scenario, options: {...scenario.options, servers: SERVERS}},
      subject: findSubject('reference'), host, statesMost: 1_000_000,
    });
    const explored = await search.run();
    expect(endInWords(explored, search).join('\n'))
      .to.include(`Every schedule was tried: ${SERVERS} servers, 2 ballots, 1 crash;`)
      .and.include('No rule broke.');
    expect(explored.missed).to.deep.equal([]);
  });
});
