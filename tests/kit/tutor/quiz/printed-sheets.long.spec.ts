/** Sheets of an exam as a browser prints them: each student begins on the front of a leaf. */
import {expect} from 'chai';
import type {Browser} from 'playwright-core';
import {sheetsPage} from '../../../../harness/gradebook/exams/sheet';
import type {Question} from '../../../../harness/tutor/quiz/question';
import {Chance} from '../../../../harness/world/chance';
import {bySize, kindsToTest} from '../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {madeQuestion} from './made-question';

function drawQuestion(chance: Chance): Question {
  const words = (most: number): string => 'AppendEntries WM '.repeat(chance.between(1, most));
  const lines = (most: number): readonly string[] =>
    Array.from({length: chance.between(1, most)}, () => words(8));
  const servers = Array.from({length: chance.between(3, 7)}, (_, n) => ({
    row: {id: `S${n + 1}`, role: 'follower'}, isUp: true, timerMs: null,
    log: Array.from({length: chance.between(0, 11)}, () => ({term: 1, command: 'null'})),
  }));
  return madeQuestion(words(20), {
    ...chance.happens(0.5) ? {grid: {servers, notes: lines(20)}} : {},
    picture: lines(30), about: {place: 'log.ts:1', code: lines(3).join('\n')},
    choices: [1, 2, 3, 4].map(() => ({text: lines(4).join('\n'), because: ''})),
  });
}

describe('printed sheets', () => {
  let browser: Browser;
  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch();
  });
  after(() => browser?.close());

  const STUDENTS = bySize({usual: 3, full: 8});
  const SIDES_BY_COUNT = [[4, 2], [1, 2], [2, 2], [3, 2], [5, 4], [9, 6]] as const;
  const lastLeaf = ([count]: readonly [number, number]): string =>
    (count <= 4 ? 'is the first' : 'is a further one');
  for (const [count, sides] of kindsToTest(SIDES_BY_COUNT, lastLeaf)) {
    it(`with ${count} questions of any size have ${sides} sides each`, async () => {
      const chance = new Chance(count, 'sheets');
      const page = await browser.newPage();
      await page.setContent(sheetsPage(Array.from({length: STUDENTS}, (_, n) => ({
        submission: `s${n}`, file: `s${n}`, exam: 'BCDFGH', who: 'Ada Lovelace '.repeat(n + 1),
        questions: Array.from({length: count}, () => drawQuestion(chance)),
      })), false));
      const pdf = (await page.pdf({preferCSSPageSize: true})).toString('latin1');
      expect(pdf.match(/\/Type \/Page\b/g)).to.have.lengthOf(STUDENTS * sides);
    });
  }
});
