/** The diagnosis reads no wording of a failure, and no verdict depends on it. */
import {expect} from 'chai';
import sinon from 'sinon';
import {diagnosis} from '../../../../harness/feedback/diagnosis';
import {explainFailure} from '../../../../harness/feedback/diagnosis/explain';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {allMutants, compileAll, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';

describe('the diagnosis', () => {
  const host = new InProcessHost();
  const sample = allMutants().filter(({lab, golden}) => golden === true && lab >= 5 && lab <= 7)
    .filter((_, position) => position % 8 === 0);
  before(() => compileAll(sample));
  afterEach(() => sinon.restore());
  after(() => host.close());

  async function failureOf(mutant: Mutant) {
    const definition = registry.find(findLab(String(mutant.lab)), mutant.caughtBy[0]!);
    const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
    return shown.failure!.parts;
  }

  it('says the same if all sentences of a failure are replaced', async () => {
    const explain = sinon.spy(diagnosis, 'explain');
    for (const mutant of sample) await failureOf(mutant);

    expect(explain.returnValues.some(({origin}) => origin !== undefined)).to.equal(true);
    for (const {args: [run], returnValue} of explain.getCalls()) {
      const facts = (run.parts.facts ?? []).map(fact => ({...fact, what: 'word'}));
      const parts = {...run.parts, claim: 'Word.', hint: 'Word?', facts};
      expect(explainFailure({...run, parts})).to.deep.equal(returnValue);
    }
  });

  it('leaves the failure as it is if it throws', async () => {
    const {rule, kind, claim} = await failureOf(sample[0]!);
    sinon.stub(diagnosis, 'explain').throws(new Error('broken'));
    const parts = await failureOf(sample[0]!);

    expect(parts).to.include({rule, kind, claim});
    expect(parts.origin?.text).to.include('could not look for the cause: Error: broken');
  });
});
