/** A rule that protects nothing fails only the tests that are about it, and hides no other rule. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {listedProtection, protectedBy} from '../../../../harness/scenario/protection';
import {registry} from '../../../../harness/scenario/registry';
import {RULE_TABLE, casesWithHarm} from '../../../../harness/scenario/rules/table';
import {runSeed} from '../../../../harness/scenario/run';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {allMutants, layOver} from '../../mutants/lay-over';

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

  for (const [lab, id, other] of [
    [1, 'L-adds-index', 'check-9'], [7, 'a-sends-twice', 'restored-2'],
    [7, 'c-set-resolves-to-what-it-is-told', 'next-number'],
    [9, 'P-accepts-only-the-promised', 'random-three'],
  ] as const) {
    it(`lets ${id} pass ${other}, and caps nothing where it fails`, async () => {
      const mutant = allMutants().find(one => one.lab === lab && one.id === id)!;
      const failureIn = async (name: string): Promise<FailureParts | undefined> =>
        (await runSeed(registry.find(findLab(String(lab)), name), {
          subject: layOver(mutant), host, seed: 1,
        })).outcome.failure?.parts;

      expect((await failureIn(other))?.claim).to.equal(undefined);
      expect(protectedBy((await failureIn(mutant.caughtBy[0]!))!)).to.equal('nothing');
    });
  }

  it('is no second vote when a follower only notes its leader', async () => {
    expect(await ruleBroken(inLab3('terms-8'), 'votes-for-the-leader'))
      .to.equal('one-vote-for-each-term');
  });

  it('is all that `about` names', () => {
    const mayHarmNothing = (rule: string): boolean => listedProtection(rule) === 'nothing' ||
      casesWithHarm(RULE_TABLE.get(rule)).some(({harm}) => harm === 'nothing');
    const named = allLabs().flatMap(lab => registry.scenariosOf(lab))
      .flatMap(({options}) => options.about ?? []);
    expect(named).to.include(RULE);
    expect(named.filter(rule => !mayHarmNothing(rule))).to.deep.equal([]);
  });
});
