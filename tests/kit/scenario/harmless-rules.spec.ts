/** A rule that protects nothing fails only the tests that are about it, and hides no other rule. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {listedProtection} from '../../../harness/scenario/protection';
import {registry} from '../../../harness/scenario/registry';
import {SPECIAL_FORMS} from '../../../harness/scenario/rule-table';
import {runSeed} from '../../../harness/scenario/run';
import {allMutants, layOver} from '../mutants/lay-over';

const SLIP = 'next-index-is-match-index';
const RULE = 'next-index-beyond-match-index';

describe('a rule that protects nothing', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  const inLab3 = (name: string): ScenarioDefinition => registry.find(findLab('3'), name);

  /** The rule that breaks first with all these mistakes of replication.ts, if any does. */
  async function ruleBroken(
    definition: ScenarioDefinition, ...ids: readonly string[]
  ): Promise<string | undefined> {
    const mutants = allMutants().filter(({lab, id}) => lab === 3 && ids.includes(id));
    const edits = mutants.flatMap(mutant => mutant.edits);
    const subject = layOver({...mutants[0]!, id: ids.join('+'), edits});
    return (await runSeed(definition, {subject, host, seed: 1})).outcome.failure?.parts.rule;
  }

  it('fails a test that is about it, and no other', async () => {
    expect(await ruleBroken(inLab3('results-3'), SLIP)).to.equal(RULE);
    expect(await ruleBroken(inLab3('json'), SLIP)).to.equal(undefined);
  });

  it('fails a test without points, and a course\'s own', async () => {
    const json = inLab3('json');
    expect(await ruleBroken({...json, options: {...json.options, points: 0}}, SLIP)).to.equal(RULE);
    expect(await ruleBroken({...json, courseFile: 'own.spec.ts'}, SLIP)).to.equal(RULE);
  });

  for (const [name, harmful] of [
    ['json', 'drops-falsy-commands'], ['every-log', 'match-index-is-last-index'],
  ] as const) {
    it(`buys nothing: ${name} goes on, and finds ${harmful}`, async () => {
      const rule = await ruleBroken(inLab3(name), SLIP, harmful);
      expect(listedProtection(rule ?? '')).to.equal('data');
    });
  }

  it('is all that `about` names', () => {
    const mayHarmNothing = (rule: string): boolean => listedProtection(rule) === 'nothing' ||
      SPECIAL_FORMS.some(one => one.protects === 'nothing' && one.rules.some(id => id === rule));
    const named = allLabs().flatMap(lab => registry.scenariosOf(lab))
      .flatMap(({options}) => options.about ?? []);
    expect(named).to.include(RULE);
    expect(named.filter(rule => !mayHarmNothing(rule))).to.deep.equal([]);
  });
});
