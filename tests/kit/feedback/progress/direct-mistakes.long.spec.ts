/** A direct test catches its mistake, and gives the reason of the expectation that failed. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {compileAll, layOver} from '../../mutants/lay-over';
import {MISTAKES, asMutant} from '../../mutants/steps/direct-mutants';

describe('a direct test', () => {
  const host = new InProcessHost({});
  before(() => compileAll(MISTAKES.map(asMutant)));
  after(() => host.close());

  for (const row of MISTAKES) {
    it(`${row.test} of lab ${row.lab} fails code that ${row.mistake}`, async () => {
      const test = registry.find(findLab(String(row.lab)), row.test);
      const subject = layOver(asMutant(row));
      const {verdict, shown} = await resultOf(test, {subject, host, explain: false});

      expect(verdict).to.equal('failed');
      const {claim, why} = shown.failure!.parts;
      expect(claim).to.include(row.says);
      if (row.why === undefined) expect(why).to.equal(undefined);
      else expect(why?.text).to.include(row.why);
    });
  }
});
