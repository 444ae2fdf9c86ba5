/**
 * Code that cannot harm data breaks no rule that protects data.
 *
 * The usual run tries the samples. FULL_SIZE=1 also runs every variant on the first seed of each
 * public and hidden test of its lab. `--grep 'in lab 5:'` chooses one lab.
 * Read next: variants.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findNamed} from '../../../../harness/scenario/labs';
import {protectedBy} from '../../../../harness/scenario/protection';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import type {Subject} from '../../../../harness/scenario/subject';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {testCases} from '../../full-size';
import {generateVariants, loadCases, subjectOf} from './variants';
import type {Sample, Variant} from './variants';

function testsOf(unit: string): readonly ScenarioDefinition[] {
  const named = findNamed(unit);
  return [false, true].flatMap(isHidden => registry.homeScenariosOf({...named, isHidden}));
}

describe('a harmless variant', () => {
  const tables = loadCases();
  const variants = tables.flatMap(generateVariants);
  const samples = tables.flatMap(table => table.samples);
  const watchdog = Watchdog.start();
  let host: InProcessHost;
  beforeEach(() => { host = new InProcessHost({watchdog}); });
  afterEach(() => host.close());
  after(() => watchdog?.stop());

  async function findFailure(
    subject: Subject, test: ScenarioDefinition, seed = test.seeds[0]!,
  ): Promise<FailureParts | undefined> {
    const {outcome} = await runSeed(test, {subject, host, seed});
    expect(outcome.verdict, test.name).to.be.oneOf(['passed', 'failed']);
    return outcome.failure?.parts;
  }

  function testSample({variant: name, unit, test, seed, wasMarkedBy, says}: Sample): void {
    it(`is not marked by ${wasMarkedBy} in ${test} of lab ${unit}, if ${name}`, async () => {
      const variant = variants.find(other => other.name === name && other.unit === unit);
      expect(variant, 'the variant').not.to.equal(undefined);
      const definition = registry.find(findNamed(unit).lab, test);
      const parts = await findFailure(subjectOf(variant!), definition, seed);
      if (says === undefined) {
        expect(parts?.claim).to.equal(undefined);
        return;
      }
      expect(parts?.claim ?? 'The test passes.').to.match(says);
      expect(protectedBy(parts!), parts!.rule).not.to.equal('data');
    });
  }

  function testInFull(variant: Variant): void {
    it(`is marked by no test in lab ${variant.unit}: ${variant.name}`, async () => {
      const subject = subjectOf(variant);
      const faults: string[] = [];
      for (const test of testsOf(variant.unit)) {
        const parts = await findFailure(subject, test);
        if (parts === undefined) continue;
        if (parts.kind !== 'kit' && protectedBy(parts) !== 'data') continue;
        faults.push(`${test.name} (${parts.rule ?? parts.kind}): ${parts.claim}`);
      }
      expect(faults.length, `${faults.join('\n')}\n`).to.equal(0);
    });
  }

  it('has its own name in its lab, and fits the reference', () => {
    const names = variants.map(({unit, name}) => `${unit} ${name}`);
    expect(new Set(names).size).to.equal(names.length);
    for (const variant of variants) subjectOf(variant);
  });

  testCases<Sample | Variant>({usual: samples, full: [...samples, ...variants]}, tried => {
    if ('test' in tried) testSample(tried);
    else testInFull(tried);
  });
});
