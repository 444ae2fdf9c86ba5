/** Groups of several servers run on any correct Raft, however it is written. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {alternativesRunBy, packIntoTeams, teamSubject} from '../../alternatives/teams';
import {casesToTest} from '../../full-size';

describe('groups of three servers', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const teams = packIntoTeams(alternativesRunBy(findLab('kv')));

  // The first team replaces the most files.
  const tried = casesToTest({usual: teams.slice(0, 1), full: teams});
  for (const subject of tried.map(teamSubject)) {
    it(`go on while leaders crash, on the Raft ${subject.name}`, async () => {
      const definition = registry.scenariosOf(findLab('shards'))
        .find(({name}) => name === 'leaders-crash')!;
      const {outcome: {verdict, failure}, trace} =
        await runSeed(definition, {subject, host, seed: 1});
      // A group without a Raft is one box.
      expect(trace.steps.some(step => step.kind === 'input' && step.box === 'S1')).to.equal(true);
      expect(failure?.parts.claim).to.equal(undefined);
      expect(verdict).to.equal('passed');
    });
  }
});
