/** The control's tests start every kind of program, and the skeleton fails them. */
import {expect} from 'chai';
import path from 'node:path';
import type {Host} from '../../../harness/host/box';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {controlTests} from '../../../harness/grade/control-tests';
import {hasCases} from '../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {casesToTest} from '../full-size';
import {shippedLabs} from '../shipped-labs';

/** Only a search of all schedules starts these, and no such search is short. */
const PROGRAMS_OF_SEARCHES = ['either-program.ts', 'any-program.ts'];

describe('the tests of the grader\'s control', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function runAll(tests: readonly ScenarioDefinition[], subjectName: string) {
    const programs = new Set<string>();
    const verdicts = new Set<string>();
    const watched: Host = {
      name: host.name, newBox: () => host.newBox(), drop: box => host.drop(box),
      close: () => Promise.resolve(),
      step: batch => {
        for (const {spec} of batch) if (spec) programs.add(path.basename(spec.program));
        return host.step(batch);
      },
    };
    const subject = findSubject(subjectName);
    for (const test of tests) {
      for (const seed of hasCases(test) ? test.seeds : test.seeds.slice(0, 1)) {
        verdicts.add((await runSeed(test, {subject, seed, host: watched})).outcome.verdict);
      }
    }
    return {programs: [...programs], verdicts: [...verdicts]};
  }

  for (const lab of shippedLabs()) {
    it(`tell the reference from the skeleton in lab ${lab.number}`, async () => {
      const tests = controlTests([lab]);
      expect((await runAll(tests, 'reference')).verdicts).to.deep.equal(['passed']);
      expect((await runAll(tests, 'skeleton')).verdicts).to.include('not written');
    });
  }

  for (const lab of casesToTest({usual: [findLab('log')], full: shippedLabs()})) {
    it(`start every program that a test of lab ${lab.number} starts`, async () => {
      const {programs} = await runAll(controlTests([lab]), 'reference');
      const allTests = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
      const ofLab = await runAll(allTests, 'reference');
      expect([...programs, ...PROGRAMS_OF_SEARCHES]).to.include.members(ofLab.programs);
    });
  }

  it('are lab 1\'s and the first with points for a lab that the kit does not know', () => {
    const ownLab = {...findLab('paxos'), name: 'my-paxos'};
    const first = registry.scenariosOf(findLab('paxos')).find(({points}) => points > 0);
    expect(controlTests([ownLab]).map(({name}) => name))
      .to.deep.equal(['empty', 'any-number', 'own-tests', first?.name]);
  });
});
