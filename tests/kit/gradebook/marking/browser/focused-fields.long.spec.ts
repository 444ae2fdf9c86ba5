/** A value that a colleague saves never lands in the entry in which a marker is about to type. */
import {expect} from 'chai';
import type {Page} from 'playwright-core';
import {click, entry, refresh, useTabs} from '../marking-tabs';
import {ADJUSTMENT, COMMENT, REVIEW_MARK, TrialPage} from '../../trials/trial-page';
import {makeGradedTrial} from '../../trials/trial-sheet';

const REVIEW = 'Code review';
const ANSWER = 'Answer for all 2 with this mistake';

describe('an entry with the focus, while another tab saves it,', () => {
  let saved: TrialPage;
  let mine: Page;
  let theirs: Page;
  let newsCount = 0;

  const readFocused = (): Promise<string> => mine.locator(':focus').inputValue();

  /** A new item in the rubric shows that a tab has taken in everything that was saved before. */
  async function catchUp(...tabs: readonly Page[]): Promise<void> {
    const value = `News ${++newsCount}.`;
    saved.add('Ben', COMMENT, {value, points: '-0.1'});
    for (const tab of tabs) {
      await refresh(tab);
      await entry(tab, 'Rubric').getByText(value).first().waitFor();
    }
  }

  async function waitForTheirSave(name: string): Promise<void> {
    await entry(theirs, name).getByText(/^Saved\./).waitFor();
    await catchUp(mine);
  }

  async function saveTheirText(name: string, text: string): Promise<void> {
    await click(entry(theirs, name), 'Edit');
    await entry(theirs, name).locator('textarea').fill(text);
    await click(entry(theirs, name), 'Save');
    await waitForTheirSave(name);
  }

  /** Returns the saved value and the marker's own, as the question shows them. */
  async function readQuestion(name: string): Promise<readonly string[]> {
    const question = entry(mine, name).getByRole('alert');
    await question.or(entry(mine, name).getByText(/^Saved\./)).waitFor();
    return question.locator('dd').allTextContents();
  }

  const open = useTabs(async () => {
    const trial =
      await makeGradedTrial({columns: {review: {points: 5, title: 'Code review', lab: 1}}});
    saved = new TrialPage(trial);
    saved.add('Ada', COMMENT, 'Tidy.');
    saved.add('mistake', COMMENT, 'See Figure 2.');
    return trial;
  });

  beforeEach(async () => {
    saved.set('Ada', REVIEW_MARK, '');
    mine = await open('submissions/s100.html');
    theirs = await open('submissions/s100.html');
  });

  const ways = {
    'the keyboard': () => mine.keyboard.press('m'),
    'a click': () => entry(mine, REVIEW).locator('input').click(),
  };
  for (const [way, focus] of Object.entries(ways)) {
    it(`asks before it replaces a mark, after ${way} has led there`, async () => {
      await focus();
      await theirs.keyboard.type('m3.5\n');
      await waitForTheirSave(REVIEW);
      await mine.keyboard.type('4\n');
      expect(await readQuestion(REVIEW)).to.deep.equal(['3.5', '4']);
      expect(saved.read('Ada', REVIEW_MARK)).to.equal('3.5');
      await click(entry(mine, REVIEW), 'Save mine');
      await entry(mine, REVIEW).getByText('Saved.', {exact: true}).waitFor();
      expect(saved.read('Ada', REVIEW_MARK)).to.equal('4');
    });
  }

  it('keeps both fields of the adjustment, while the focus moves between them', async () => {
    await mine.keyboard.press('a');
    await theirs.keyboard.type('a-0.5\nLate demo\n');
    await waitForTheirSave('Adjustment');
    await mine.keyboard.press('Tab');
    await catchUp(mine);
    expect(await readFocused()).to.equal('');
    await entry(mine, 'Adjustment').locator('input').click();
    await mine.keyboard.type('1\nFine talk\n');
    const [current, own] = await readQuestion('Adjustment');
    expect(current).to.match(/0\.5.*Late demo$/);
    expect(own).to.match(/^\+?1\W+Fine talk$/);
    expect(saved.read('Ada', ADJUSTMENT)).to.equal('-0.5');
  });

  const texts = [
    ['General comment', 'Ada', 'Tidy.'], [ANSWER, 'mistake', 'See Figure 2.'],
  ] as const;
  for (const [name, subject, text] of texts) {
    it(`keeps the text of "${name}", and asks`, async () => {
      await click(entry(mine, name), 'Edit');
      await saveTheirText(name, 'Theirs.');
      expect(await readFocused()).to.equal(text);
      await mine.keyboard.press('End');
      await mine.keyboard.type(' Mine.');
      await mine.keyboard.press('Control+Enter');
      expect(await readQuestion(name)).to.deep.equal(['Theirs.', `${text} Mine.`]);
      expect(saved.read(subject, COMMENT)).to.equal('Theirs.');
    });
  }

  it('asks before Remove takes a mark that the marker has not seen', async () => {
    saved.set('Ada', REVIEW_MARK, '2');
    theirs = await open('submissions/s100.html');
    await catchUp(mine);
    await mine.keyboard.press('m');
    await theirs.keyboard.type('m3\n');
    await waitForTheirSave(REVIEW);
    expect(await readFocused()).to.equal('2');
    await click(entry(mine, REVIEW), 'Remove');
    expect(await readQuestion(REVIEW)).to.deep.equal(['3', '(nothing)']);
  });

  it('shows the new value once the marker leaves it untouched', async () => {
    await mine.keyboard.press('m');
    await theirs.keyboard.type('m2.5\n');
    await waitForTheirSave(REVIEW);
    expect(await readFocused()).to.equal('');
    await entry(mine, 'Adjustment').locator('input').click();
    expect(await entry(mine, REVIEW).locator('input').inputValue()).to.equal('2.5');
    await mine.keyboard.press('Escape');
    await mine.keyboard.type('m3\n');
    expect(await readQuestion(REVIEW)).to.deep.equal([]);
    expect(saved.read('Ada', REVIEW_MARK)).to.equal('3');
  });
});
