/** Marking in two tabs of one browser: each shows what is saved, and saves what it shows. */
import {expect} from 'chai';
import type {Page} from 'playwright-core';
import {fileNamesOf} from '../../../harness/instructor/reports/html/file-names';
import {click, entry, refresh, sees, useTabs} from './marking-tabs';
import type {TrialCourse} from './trial-course';
import {ADJUSTMENT, COMMENT, TrialPage} from './trial-page';
import {BREAKS, gradeOfStudent, makeGradedTrial} from './trial-sheet';

const LINE_COMMENT = 'Comment on log.ts:2';

describe('marking in two tabs', () => {
  let trial: TrialCourse;
  let colleague: TrialPage;

  const listItems = (word: string): readonly string[] => colleague.describe().rubric
    .filter(({value}) => value.includes(word)).map(({points, value}) => `${points} ${value}`);

  async function chooseOnLine(tab: Page, offer: string): Promise<void> {
    await tab.locator('#lab-1 .code .lines > li').nth(1).click({position: {x: 200, y: 8}});
    await click(tab, offer);
  }

  const open = useTabs(async () => {
    trial = await makeGradedTrial();
    trial.handIn('pair/s103+s104', 7, {version: `${BREAKS}\nconst a = 1;`});
    await trial.grade(1, 'pair');
    trial.handIn('lab2/s102', 9);
    await trial.grade(2, 'lab2');
    colleague = new TrialPage(trial);
    return trial;
  });

  it('counts students in every figure, so a comment to one partner moves none', async () => {
    const tab = await open('all.html#find=s10');
    const figures = tab.locator('main > .lead, tr.figures, [aria-labelledby=points], ' +
      '[aria-labelledby=labs], [aria-labelledby=term]');
    const before = await figures.allInnerTexts();
    expect(String(before)).to.include('Median of 5 students').and.include('5 scores');
    for (const name of [/Dan Roe/, /Eve Stone/]) {
      expect(await tab.getByRole('row', {name}).count()).to.equal(1);
    }
    colleague.add('Dan', COMMENT, {value: 'Well explained.'});
    await tab.reload();
    expect(await figures.allInnerTexts()).to.deep.equal(before);
    colleague.add('Eve', COMMENT, {value: 'Well explained.'});
  });

  it('keeps every figure of the class page fresh, and the view as it was', async () => {
    const readPage = (tab: Page): Promise<unknown> =>
      tab.evaluate('document.title + document.querySelector("main").innerText');
    const openSorted = async (): Promise<Page> => {
      const tab = await open('all.html');
      await tab.getByRole('button', {name: /^Total/}).click();
      await tab.getByLabel('Name or id').fill('s10');
      return tab;
    };
    const classTab = await openSorted();
    const [file] = fileNamesOf(['s103+s104 (Dan Roe)']);
    const pairTab = await open(`submissions/${file}.html`);
    await pairTab.keyboard.type('a-2\nLate demo\n');
    await sees(entry(pairTab, 'Adjustment'), 'Saved.');
    await refresh(classTab);
    await classTab.getByRole('row', {name: /Eve.*−2/}).waitFor();
    // This changes nothing but points.
    colleague.set('Eve', ADJUSTMENT, {value: '-3', reason: 'Late demo'});
    await refresh(classTab);
    await classTab.getByRole('row', {name: /Eve.*−3/}).waitFor();
    expect(await classTab.locator(':focus').getAttribute('name')).to.equal('find');
    expect(await readPage(classTab)).to.equal(await readPage(await openSorted()));
  });

  it('asks about a chosen item that the other tab has changed, also after a reload', async () => {
    colleague.add('Ben', COMMENT, {value: 'Sorts', points: '-1'});
    const first = await open('submissions/s100.html');
    const second = await open('submissions/s101.html');
    await chooseOnLine(first, '-1 · Sorts');
    await entry(second, 'Rubric').getByRole('button', {name: 'Edit'}).last().click();
    await entry(second, 'Rubric').getByLabel('Points').last().fill('-2');
    await click(second, 'Change for 1 student');
    await sees(entry(second, 'Rubric'), 'Saved.');
    await first.reload();
    await entry(first, LINE_COMMENT).locator('textarea').fill('Sorts ');
    await click(entry(first, LINE_COMMENT), 'Save');
    await sees(first, 'This item has changed in the rubric');
    await click(first, 'Use the changed item');
    await sees(entry(first, LINE_COMMENT), '-2 · Sorts');
    expect(listItems('Sorts')).to.deep.equal(['-2 Sorts']);

    await click(entry(first, LINE_COMMENT), 'Remove');
    await sees(entry(first, LINE_COMMENT), 'Removed “-2 · Sorts”.');
    colleague.editItem('Sorts', {value: 'Sorts twice', points: '-2'});
    await click(first, 'Put it back');
    await sees(entry(first, LINE_COMMENT).getByRole('alert'), '-2 · Sorts twice');
    expect(listItems('Sorts')).to.deep.equal(['-2 Sorts twice']);
    colleague.editItem('Sorts twice', {value: ''});
    await click(first, 'Use the changed item');
    await sees(first, 'This item has been removed from the rubric');
    expect(listItems('Sorts')).to.deep.equal([]);
    await click(first, 'Add it to the rubric again');
    await sees(entry(first, 'Rubric'), '-2 · Sorts twice');
    colleague.editItem('Sorts twice', {value: ''});
  });

  it('gives no item from another lab\'s tab, and drops an old "Not saved"', async () => {
    colleague.add('Ben', COMMENT, {value: 'Unseen', points: '-1'});
    const tab = await open('submissions/s102.html#lab-2');
    const {total} = gradeOfStudent(trial, 's102');
    await tab.keyboard.press('1');
    await sees(tab, 'Nothing was changed. The rubric is in the tab of lab 1.');
    await tab.route('**/marking/save', route => route.abort(), {times: 1});
    await tab.keyboard.type('c1');
    expect(await tab.locator(':focus').inputValue()).to.equal('1');
    await entry(tab, 'Rubric').getByRole('checkbox', {name: /Unseen/}).click();
    await sees(entry(tab, 'Rubric'), 'Not saved.');
    await click(entry(tab, 'General comment'), 'Save');
    await sees(entry(tab, 'General comment'), 'Saved.');
    expect(await entry(tab, 'Rubric').innerText()).not.to.include('Not saved');
    expect(gradeOfStudent(trial, 's102').total).to.equal(total);
  });

  it('keeps the draft of each tab, and loses none when a tab is closed', async () => {
    const path = 'submissions/s101.html';
    const readMark = async (tab: Page): Promise<string> => {
      await tab.locator('.toolbar').waitFor();
      return entry(tab, 'Code review').locator('input').inputValue();
    };
    const first = await open(path);
    await first.keyboard.type('m3');
    const second = await open(path);
    expect(await readMark(second)).to.equal('');
    await second.keyboard.type('m4');
    await first.reload();
    await second.reload();
    expect([await readMark(first), await readMark(second)]).to.deep.equal(['3', '4']);

    await second.goto('about:blank');
    const third = await open(path);
    expect(await readMark(third)).to.equal('4');
    await click(entry(third, 'Code review'), 'Discard');
    await click(third, '1 unsaved text');
    await third.getByRole('link', {name: 'Go there'}).click();
    await sees(entry(third, 'Code review'), 'You typed this earlier.');
    expect(await readMark(third)).to.equal('3');
  });

  it('leads to the partner in the open lab, after partners have changed', async () => {
    trial.handIn('later/s100+s104', 5);
    await trial.grade(2, 'later');
    const tab = await open(`submissions/${colleague.open('Dan').student!.file}.html`);
    expect(await tab.locator('a.neighbour').allInnerTexts())
      .to.deep.equal(['← Cleo Ash (s102)', 'Eve Stone (s104) →']);
    await tab.locator('a.neighbour').last().click();
    await sees(tab.locator('#lab-1 h2'), 'Eve');
  });
});
