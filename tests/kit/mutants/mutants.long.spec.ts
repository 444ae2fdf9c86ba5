/**
 * Every mutant is caught, by the scenarios it names, and for the right reason.
 *
 * UPDATE_GOLDENS=1 writes the golden texts and docs/rules.md anew; read them before committing.
 * Read next: mutant.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {PLAIN} from '../../../harness/report/look';
import {renderFailure} from '../../../harness/report/render-failure';
import {allLabs} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {ruleOf} from '../../../harness/world/broken-rule';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {RULES_PAGE, rulesPage} from '../house/rules-page';
import {allMutants, compileAll, layOver} from './lay-over';
import type {Mutant} from './mutant';
import {OwnTexts} from './own-texts';

const goldens = path.join(__dirname, 'golden');

describe('mutants', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const mutants = allMutants();
  /** The first failure of each rule, by the rule's id. */
  const examples = new Map<string, FailureParts>();
  let count = 0;
  let texts: OwnTexts;
  before(() => { texts = new OwnTexts(); });
  before(() => compileAll(mutants));
  after(() => host.close());

  for (const lab of allLabs()) {
    describe(`of lab ${lab.number}`, () => {
      for (const mutant of mutants.filter(one => one.lab === lab.number)) {
        it(`${mutant.id}: ${mutant.mistake}`, async () => {
          count++;
          expect(mutant.caughtBy, 'scenarios that catch it').to.not.deep.equal([]);
          for (const name of mutant.caughtBy) {
            const definition = registry.find(lab, name);
            const isGolden = mutant.golden === true && name === mutant.caughtBy[0];
            const result = await resultOf(definition, {
              subject: layOver(mutant), host, explain: isGolden,
            });
            expect(result.verdict, `${name} lets ${mutant.id} through`).to.equal('failed');
            expect(result.shown.failure?.parts.kind, 'a bug of the kit').not.to.equal('kit');
            expect(result.shown.failure?.parts.claim, name).to.match(mutant.says);
            const {parts} = result.shown.failure!;
            expectExplained(mutant, parts, texts);
            if (!examples.has(ruleOf(parts))) examples.set(ruleOf(parts), parts);
            if (isGolden) expectGolden(mutant, result);
          }
        });
      }
    });
  }

  it('have names of their own in their lab, and so have their golden texts', () => {
    const names = mutants.map(({lab, id}) => `${lab} ${id}`);
    expect(new Set(names).size).to.equal(names.length);
    const golden = mutants.filter(mutant => mutant.golden === true).map(({id}) => id);
    expect(golden.length).to.be.at.least(10);
    expect(new Set(golden).size).to.equal(golden.length);
  });

  // Rules of labs come first if it has a group of its own.
  describe('together', () => {
    it('show what docs/rules.md says', function () {
      // With --grep some are left out.
      if (count < mutants.length) this.skip();
      const page = rulesPage(examples);
      if (process.env['UPDATE_GOLDENS'] === '1') fs.writeFileSync(RULES_PAGE, page);
      expect(page).to.equal(fs.readFileSync(RULES_PAGE, 'utf8'));
    });
  });
});

/** In these labs a rule can break in many places, so every failure needs a reason and a hint. */
const ALWAYS_EXPLAINED = [6, 7, 11];

function expectExplained(mutant: Mutant, parts: FailureParts, texts: OwnTexts): void {
  expect(texts.foreignTexts(parts), `texts of other rules than ${parts.rule}`).to.deep.equal([]);
  if (mutant.hint !== undefined) expect(parts.hint).to.match(mutant.hint);
  if (!ALWAYS_EXPLAINED.includes(mutant.lab)) return;
  expect(parts, `a failure of ${parts.rule}`).to.include.keys('why', 'hint');
}

function expectGolden(mutant: Mutant, result: ScenarioResult): void {
  const file = path.join(goldens, `${mutant.id}.txt`);
  const text = `${renderFailure(result, {...PLAIN, plain: false}).join('\n')}\n`;
  if (process.env['UPDATE_GOLDENS'] === '1') {
    fs.mkdirSync(goldens, {recursive: true});
    fs.writeFileSync(file, text);
  }
  expect(text).to.equal(fs.readFileSync(file, 'utf8'));
}
