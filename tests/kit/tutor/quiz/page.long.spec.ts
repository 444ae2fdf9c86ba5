/** A person answers a quiz in a browser, with and without script. */
import {expect} from 'chai';
import type {Browser} from 'playwright-core';
import {timeText} from '../../../../harness/feedback/picture/shapes';
import {makeQuestions} from '../../../../harness/tutor/quiz/make-questions';
import type {Question} from '../../../../harness/tutor/quiz/question';
import {openCode} from '../../../../harness/tutor/quiz/quiz-code';
import type {OpenCode} from '../../../../harness/tutor/quiz/quiz-code';
import {QuizServer} from '../../../../harness/tutor/quiz/quiz-server';
import {findSubject} from '../../../../harness/scenario/subject';
import {casesToTest} from '../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../gradebook/reports/html/browser';
import {LAPTOP, PHONE, clippedOnScreens} from '../../feedback/picture/screens';

describe('the page of a quiz', function () {
  let browser: Browser;
  let code: OpenCode;
  let questions: readonly Question[];
  let aboutLog: readonly Question[];

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    code = openCode(findSubject('reference'), 5);
    // First, since a browser's driver needs async hooks, and Node.js then dies if code is stopped.
    questions = await makeQuestions({lab: 5, count: 2, seed: 7}, code);
    aboutLog = await makeQuestions({lab: 1, count: 1, seed: 7}, code);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await browser?.close();
    await code?.close();
  });

  for (const javaScriptEnabled of casesToTest({usual: [true], full: [true, false]})) {
    const how = javaScriptEnabled ? 'with' : 'without';
    it(`asks, answers and counts ${how} its script`, async () => {
      const server = new QuizServer({title: 'Lab 5 · election', questions}, code.code);
      const page = await (await browser.newContext({
        javaScriptEnabled, viewport: LAPTOP, reducedMotion: 'reduce',
      })).newPage();
      const incidents: string[] = [];
      page.on('console', message => incidents.push(message.text()));
      await page.goto(await server.listen());
      for (const [n, {asks, right, choices}] of questions.entries()) {
        await page.getByText(`question ${n + 1} of 2`).waitFor();
        await page.getByText(asks).waitFor();
        if (n === 0 && javaScriptEnabled) {
          await page.setViewportSize(PHONE);
          const question = (await page.getByText(asks).boundingBox())!;
          expect(question.y + question.height).to.be.below(PHONE.height);
          expect(await clippedOnScreens(page, 'quiz')).to.deep.equal([]);
          await page.getByRole('button', {name: 'Details'}).click();
        }
        // The second one is answered wrongly.
        const chosen = n === 1 ? (right + 1) % choices.length : right;
        const atMs = Number(await page.locator('#time').getAttribute('max'));
        await page.locator('.choices button').nth(chosen).click();
        await page.getByText(n === 1 ? 'No.' : 'Right.', {exact: true}).waitFor();
        expect(await page.locator('.choices .right').innerText()).to.include(
          choices[right]!.text.split('\n')[0]);
        const moved = `#time:not([aria-valuetext="${timeText(atMs)}"])`;
        await page.locator(`#slider:has(${moved})`).waitFor();
        expect(await page.locator('.seat').count()).to.be.at.least(3);
        if (n === 1 && javaScriptEnabled) expect(await violationsOf(page)).to.deep.equal([]);
        if (process.env['SHOW'] !== undefined) {
          await page.screenshot({path: `${process.env['SHOW']}/${n}.png`, fullPage: true});
        }
        await page.getByRole('button', {name: 'Next', exact: true}).click();
      }
      await page.getByText('1 of 2 right.').waitFor();
      expect(incidents).to.deep.equal([]);
      server.close();
    });
  }

  it('shows a log where there are no servers', async () => {
    const server = new QuizServer({title: 'Lab 1 · log', questions: aboutLog}, code.code);
    const page = await browser.newPage();
    await page.goto(await server.listen());
    await page.getByText(/^The log holds \d/).waitFor();
    await page.locator('.choices button').nth(aboutLog[0]!.right).click();
    await page.getByText('Right.', {exact: true}).waitFor();
    expect(await page.locator('.view').count()).to.equal(0);
    if (process.env['SHOW'] !== undefined) {
      await page.screenshot({path: `${process.env['SHOW']}/log.png`, fullPage: true});
    }
    await page.getByRole('button', {name: 'Next', exact: true}).click();
    await page.getByText('1 of 1 right.').waitFor();
    server.close();
  });
});
