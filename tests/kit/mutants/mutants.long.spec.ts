/**
 * Every mutant is caught, by the scenarios it names, and for the right reason.
 *
 * The usual run tries some of each mutant's scenarios (usual-catchers.ts), and FULL_SIZE=1 all.
 * `npm run refresh rules` rewrites the golden texts and docs/rules.md.
 * Read next: mutant.ts.
 */
import {expect} from 'chai';
import path from 'node:path';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {PLAIN} from '../../../harness/feedback/report/look';
import {renderFailure} from '../../../harness/feedback/failure/render-failure';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {allLabs, findLab, labNumbered} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {ruleOf} from '../../../harness/world/broken-rule';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {failureOf} from '../protocols/raft/checks/expect-failure';
import {bySize, itAtFullSize} from '../full-size';
import {expectFresh} from '../house/refresh/fresh-files';
import {SAMPLE_EDITS} from '../house/rule-samples/edits';
import {SAMPLE_STORIES} from '../house/rule-samples/stories';
import {RULES_PAGE, rulesPage} from '../house/rules-page';
import {allMutants, compileAll, layOver} from './lay-over';
import type {Mutant} from './mutant';
import {OwnTexts} from './own-texts';
import {chooseUsualCatchers} from './usual-catchers';

const goldens = path.join(__dirname, 'golden');

function nameOf({lab, id}: Mutant): string {
  return `${lab} ${id}`;
}

const catchersByName = new Map<string, ScenarioDefinition>();

/** The registry lists a lab's folders at each search, and many mutants name the same scenario. */
function findCatcher({lab}: Mutant, name: string): ScenarioDefinition {
  const fullName = `${lab} ${name}`;
  const catcher = catchersByName.get(fullName) ?? registry.find(findLab(String(lab)), name);
  catchersByName.set(fullName, catcher);
  return catcher;
}

describe('mutants', () => {
  const watchdog = Watchdog.start();
  const host = new InProcessHost({watchdog});
  const mutants = allMutants();
  const usualCatchers = chooseUsualCatchers(mutants);
  const seen: Seen =
    {examples: new Map(), samples: new Map(), rules: new Set(), mutants: new Set()};
  let texts: OwnTexts;
  before(() => { texts = new OwnTexts(); });
  before(() => compileAll(mutants));
  after(() => Promise.all([host.close(), watchdog?.stop()]));

  for (const lab of allLabs()) {
    describe(`of lab ${lab.number}`, () => {
      for (const mutant of mutants.filter(one => one.lab === lab.number)) {
        it(`${mutant.id}: ${mutant.mistake}`, async () => {
          expect(mutant.caughtBy, 'scenarios that catch it').to.not.deep.equal([]);
          const usual = usualCatchers.get(mutant)!;
          const subject = layOver(mutant);
          for (const name of bySize({usual, full: mutant.caughtBy})) {
            const isGolden = mutant.golden === true && name === mutant.caughtBy[0];
            const result =
              await resultOf(findCatcher(mutant, name), {subject, host, explain: isGolden});
            expect(result.verdict, `${name} lets ${mutant.id} through`).to.equal('failed');
            expect(result.shown.failure?.parts.kind, 'a bug of the kit').not.to.equal('kit');
            expect(result.shown.failure?.parts.claim, name).to.match(mutant.says);
            const {parts} = result.shown.failure!;
            expectExplained(mutant, parts, texts);
            const rule = ruleOf(parts);
            seen.rules.add(rule);
            if (usual.includes(name) && !seen.examples.has(rule)) seen.examples.set(rule, parts);
            if (isGolden) expectGolden(mutant, result);
          }
          seen.mutants.add(mutant);
        });
      }
    });
  }

  describeSamples(host, seen);
  describeTogether(mutants, seen);
});

interface Seen {
  /** The first failure of each rule in the usual run, by the rule's id. */
  readonly examples: Map<string, FailureParts>;
  /** The failures of ../house/rule-samples/, for the rules that no mutant breaks. */
  readonly samples: Map<string, FailureParts>;
  readonly rules: Set<string>;
  readonly mutants: Set<Mutant>;
}

function describeSamples(host: InProcessHost, {samples}: Seen): void {
  describe('samples for docs/rules.md', () => {
    for (const [rule, {lab, scenario, file, ...edit}] of Object.entries(SAMPLE_EDITS)) {
      it(`an edit breaks ${rule}`, async () => {
        const subject = layOver({
          id: `sample-${rule}`, mistake: `breaks ${rule}`, lab, file, edits: [edit],
          caughtBy: [scenario], says: /./,
        });
        const definition = registry.find(labNumbered(lab)!, scenario);
        const result = await resultOf(definition, {subject, host, explain: false, seeds: [1]});
        expect(result.verdict).to.equal('failed');
        const {parts} = result.shown.failure!;
        expect(ruleOf(parts)).to.equal(rule);
        samples.set(rule, parts);
      });
    }

    for (const [rule, story] of Object.entries(SAMPLE_STORIES)) {
      it(`a story breaks ${rule}`, () => {
        const parts = failureOf(story);
        expect(ruleOf(parts)).to.equal(rule);
        samples.set(rule, parts);
      });
    }
  });
}

/** These tests have a group of their own, so that they run after those of the labs. */
function describeTogether(mutants: readonly Mutant[], seen: Seen): void {
  describe('together', () => {
    it('have names of their own in their lab, and so have their golden texts', () => {
      const names = allMutants().map(nameOf);
      expect(new Set(names).size).to.equal(names.length);
      const golden = mutants.filter(mutant => mutant.golden === true).map(({id}) => id);
      expect(golden.length).to.be.at.least(10);
      expect(new Set(golden).size).to.equal(golden.length);
    });

    it('all name scenarios that exist', () => {
      for (const mutant of allMutants()) {
        for (const name of mutant.caughtBy) {
          expect(findCatcher(mutant, name).lab).to.equal(mutant.lab);
        }
      }
    });

    it('show what docs/rules.md says', function () {
      // After --grep or a failure, the page would lack samples.
      const sampleCount = Object.keys({...SAMPLE_EDITS, ...SAMPLE_STORIES}).length;
      if (seen.mutants.size < mutants.length || seen.samples.size < sampleCount) this.skip();
      // A mutant of lab 13 explains a core rule in that lab's words, so a sample comes before it.
      const examples = [...seen.examples].filter(([rule, {why}]) =>
        !seen.samples.has(rule) || why?.source.startsWith('dissertation') !== true);
      expectFresh('rules', RULES_PAGE, rulesPage(new Map([...seen.samples, ...examples])));
    });

    itAtFullSize('break each of their rules in the usual run too', function (this: Mocha.Context) {
      if (seen.mutants.size < mutants.length) this.skip();
      const missing = [...seen.rules].filter(rule => !seen.examples.has(rule));
      expect(missing, 'add a catch of each to usual-catchers.ts').to.deep.equal([]);
    });
  });
}

/** In these labs a rule can break in many places, so every failure needs a reason. */
const ALWAYS_EXPLAINED = [6, 7, 11];

function expectExplained(mutant: Mutant, parts: FailureParts, texts: OwnTexts): void {
  expect(texts.foreignTexts(parts), `texts of other rules than ${parts.rule}`).to.deep.equal([]);
  if (mutant.hint !== undefined) expect(parts.hint).to.match(mutant.hint);
  if (!ALWAYS_EXPLAINED.includes(mutant.lab)) return;
  expect(parts, `a failure of ${parts.rule}`).to.include.keys('why');
}

function expectGolden(mutant: Mutant, result: ScenarioResult): void {
  const file = path.join(goldens, `${mutant.id}.txt`);
  const text = `${renderFailure(result, {...PLAIN, plain: false}).join('\n')}\n`;
  expectFresh('rules', file, text);
}
