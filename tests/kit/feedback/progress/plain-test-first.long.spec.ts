/** The first problem of a step is the plain test of the mistake, and no test that relies on it. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {findStepNumber, testsOfStep} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {
  failedAtOwnCheck, readUnitOf, testsOneFunctionOrObject,
} from '../../../../harness/feedback/progress/test-steps';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {compileAll, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {PLAIN_MISTAKES} from '../../mutants/steps/direct-mistakes-plain';
import {asMutant} from '../../mutants/steps/direct-mutants';

const MUTANTS = PLAIN_MISTAKES.map(asMutant);

describe('the first problem of a step', () => {
  const host = new InProcessHost({});
  before(() => compileAll(MUTANTS));
  after(() => host.close());

  async function findFirstFailure(mutant: Mutant, expected: string) {
    const plain = registry.find(findLab(String(mutant.lab)), expected);
    const unit = readUnitOf(plain);
    const titled = registry.homeScenariosOf(unit).filter(testsOneFunctionOrObject)
      .map(test => ({test, title: fullTitleOf(test)}));
    const subject = layOver(mutant);
    for (const {test} of testsOfStep(unit, findStepNumber(unit, fullTitleOf(plain)), titled)) {
      await new Promise<void>(inMacrotask);
      const result = await resultOf(test, {subject, host, explain: false});
      if (failedAtOwnCheck(result, test)) return test.name;
    }
    return undefined;
  }

  for (const mutant of MUTANTS) {
    const expected = mutant.caughtBy[0]!;
    it(`is ${expected} for code that ${mutant.mistake}`, async () => {
      expect(await findFirstFailure(mutant, expected)).to.equal(expected);
    });
  }
});
