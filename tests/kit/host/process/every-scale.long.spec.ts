/**
 * The limits on what a process may send leave room for every scale that a world can have.
 * Tests at home run without these limits, so only grading would meet them.
 */
import {expect} from 'chai';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {allLabs} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {SCALES} from '../../../../harness/scenario/scale';
import {findSubject} from '../../../../harness/scenario/subject';
import {testCases} from '../../full-size';

/** Lab 4 is the first whose servers apply entries, and so report their terms. */
const SAMPLED_LAB = 4;
const EXTREME = /^extreme|^any-(?:number|scale)$/;

describe('the reference in a process of its own', () => {
  const labs = {
    usual: allLabs().filter(({number}) => number === SAMPLED_LAB), full: allLabs(),
  };
  testCases(labs, lab => {
    for (const definition of registry.scenariosOf(lab).filter(one => one.options.isVaried)) {
      it(`passes ${lab.number}-${definition.name} at every scale`, async () => {
        const host = new ProcessHost();
        const runs = await Promise.all(SCALES.map((_, n) =>
          runSeed(definition, {subject: findSubject('reference'), host, seed: n + 1})));
        await host.close();
        expect(runs.flatMap(({outcome}) => outcome.failure?.parts.claim ?? [])).to.deep.equal([]);
      });
    }
  });

  testCases(labs, lab => {
    for (const definition of registry.scenariosOf(lab).filter(({name}) => EXTREME.test(name))) {
      it(`passes ${lab.number}-${definition.name} in its extreme cases`, async () => {
        const host = new ProcessHost();
        const {shown} = await resultOf(definition, {subject: findSubject('reference'), host});
        await host.close();
        expect(shown.failure?.parts.claim).to.equal(undefined);
      });
    }
  });
});
