/** The cards of the labs' mutants fit a laptop's screen. Node.js makes their data. */
import {expect} from 'chai';
import {buildSync} from 'esbuild';
import path from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {InProcessHost} from '../../../../../../harness/host/in-process-host';
import {root} from '../../../../../../harness/host/register.js';
import {findProblems} from '../../../../../../harness/feedback/report/problems';
import {findLab} from '../../../../../../harness/scenario/labs';
import {registry} from '../../../../../../harness/scenario/registry';
import {resultOf} from '../../../../../../harness/scenario/results';
import {describeProblems} from '../../../../../../harness/extras/site/engine/problem-cards';
import type {ProblemCard} from '../../../../../../harness/extras/site/engine/problem-cards';
import {bySize, casesToTest} from '../../../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {allMutants, compileAll, layOver} from '../../../../mutants/lay-over';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

const MUTANTS_PER_LAB = bySize({usual: 1, full: 20});

/** Each card gets a pager, a remark and room for a picture, as a whole lab's run may give it. */
const MEASURING_SCRIPT = `import {ResultCards} from './result-cards';
const cards = new ResultCards({progress: {units: []}, unit: {id: '1'}}, {show() {}, load() {}});
self.findHiddenParts = problem => {
  picture.hidden = problem.snippet !== undefined;
  problem.remark = 'Look near line 91. A small change there fixed this problem in a trial run.';
  cards.showProblems({problems: [problem, problem], typeErrors: []});
  return [...card.querySelectorAll(':scope > :not(.details)')]
    .filter(part => part.getBoundingClientRect().bottom > innerHeight + 1)
    .map(part => part.textContent);
};
self.showProblems = problems => cards.showProblems({problems, typeErrors: []});`;

async function findMutantCards(lab: number): Promise<readonly ProblemCard[]> {
  const tests = registry.scenariosOf(findLab(String(lab))).filter(test => !test.options.needsNode);
  const testsByName = new Map(tests.map(test => [test.name, test]));
  const all = allMutants()
    .filter(mutant => mutant.lab === lab && testsByName.has(mutant.caughtBy[0]!));
  const stride = Math.ceil(all.length / MUTANTS_PER_LAB);
  const sample = all.filter((_, position) => position % stride === 0);
  compileAll(sample);
  const cards: ProblemCard[] = [];
  const host = new InProcessHost();
  for (const mutant of sample) {
    const test = testsByName.get(mutant.caughtBy[0]!)!;
    const result = await resultOf(test, {subject: layOver(mutant), host, explain: false});
    expect(result.verdict, mutant.id).to.equal('failed');
    cards.push(...describeProblems({problems: findProblems([result])}));
  }
  await host.close();
  return cards;
}

describe('a failure\'s card at 1366×768', () => {
  let host: SiteHost;
  let browser: Browser;
  let page: Page;
  before(async function open() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
    const context = await browser.newContext({viewport: {width: 1366, height: 768}});
    const student = await Student.visit(context, `${host.address}/light/labs.html`);
    await student.sees('#card', 'No result');
    const resolveDir = path.join(root, 'harness/extras/site/page/problems');
    const {outputFiles} =
      buildSync({stdin: {contents: MEASURING_SCRIPT, resolveDir}, bundle: true, write: false});
    page = student.page;
    await page.evaluate(outputFiles[0]!.text);
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  it('has a mark in its pager only if a later problem can lose data', async () => {
    const [card] = await findMutantCards(1);
    const problems = [card, {...card, losesData: true}];
    await page.evaluate(`showProblems(${JSON.stringify(problems)})`);
    expect(await page.textContent('.pager')).to.include('1 of 2 !');
    expect(await page.getAttribute('.pager strong', 'aria-label'))
      .to.include('Problem 2 can lose data');

    await page.evaluate(`showProblems(${JSON.stringify([card, card])})`);
    expect(await page.textContent('.pager')).to.include('1 of 2').and.not.include('!');
  });

  for (const lab of casesToTest({usual: [1, 5], full: [1, 2, 3, 4, 5, 6, 7]})) {
    it(`needs no scrolling and no shell for mutants of lab ${lab}`, async () => {
      for (const card of await findMutantCards(lab)) {
        const hidden = await page.evaluate(`findHiddenParts(${JSON.stringify(card)})`);
        expect(hidden, card.claim).to.deep.equal([]);
        expect(await page.textContent('#card')).to.include(card.claim.slice(-5))
          .and.not.match(/\bnp[mx] /);
      }
    });
  }
});
