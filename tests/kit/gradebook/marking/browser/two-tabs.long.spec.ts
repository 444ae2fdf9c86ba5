/** Marking in two tabs of one browser: each shows what is saved, and saves what it shows. */
import {expect} from 'chai';
import fs from 'node:fs';
import type {Locator, Page} from 'playwright-core';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {CourseJournal} from '../../../../../harness/gradebook/course-folder/course-journal';
import {fileNamesOf} from '../../../../../harness/gradebook/reports/html/file-names';
import {violationsOf} from '../../reports/html/browser';
import {textOf} from '../../reports/html/made-pages';
import {click, entry, refresh, sees, useTabs} from '../marking-tabs';
import {printedBy} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {ADJUSTMENT, COMMENT, onLine, REVIEW_MARK, TrialPage} from '../../trials/trial-page';
import {
  BREAKS, gradeOfStudent, makeGradedTrial, REVIEW, TrialSheet,
} from '../../trials/trial-sheet';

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
    trial = await makeGradedTrial({columns: {review: {points: 5, title: 'Code review', lab: 1}}});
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
    await click(first, 'Use the changed rubric item');
    await sees(entry(first, LINE_COMMENT), '-2 · Sorts');
    expect(listItems('Sorts')).to.deep.equal(['-2 Sorts']);

    await click(entry(first, LINE_COMMENT), 'Remove');
    await sees(entry(first, LINE_COMMENT), 'Removed “-2 · Sorts”.');
    colleague.editItem('Sorts', {value: 'Sorts twice', points: '-2'});
    await click(first, 'Put it back');
    await sees(entry(first, LINE_COMMENT).getByRole('alert'), '-2 · Sorts twice');
    expect(listItems('Sorts')).to.deep.equal(['-2 Sorts twice']);
    colleague.editItem('Sorts twice', {value: ''});
    await click(first, 'Use the changed rubric item');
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

describe('a key on the marking page, with a colleague in another tab,', () => {
  const ITEM = {value: 'Sorts', points: '-1'};
  const MIDTERM = {kind: 'column', name: 'midterm'} as const;
  const ADA = 'submissions/s100.html';
  let trial: TrialCourse;
  let saved: TrialPage;

  const bar = (tab: Page): Locator => tab.locator('.toolbar');
  const box = (tab: Page): Locator => entry(tab, 'Rubric').getByRole('checkbox');
  const question = (tab: Page): Locator => tab.locator('.question:focus');
  const countUses = (): number => saved.open('Ada').entries.filter(({item}) => item).length;

  async function catchUp(tab: Page, isTicked: boolean): Promise<void> {
    await refresh(tab);
    await entry(tab, 'Rubric').getByRole('checkbox', {checked: isTicked}).waitFor();
  }

  function pullTick(): void {
    const {folder} = trial;
    const own = new CourseJournal(trial.open()).file;
    trial.folder = trial.at('clone');
    fs.cpSync(folder, trial.folder, {recursive: true});
    saved.tick('Ada', ITEM.value);
    fs.copyFileSync(new CourseJournal(trial.open()).file, own);
    trial.folder = folder;
  }

  const open = useTabs(async () => {
    const columns = {midterm: {points: 20}, review: {points: 5, title: 'Code review', lab: 1}};
    trial = await makeGradedTrial({columns});
    await trial.confirmMissing();
    saved = new TrialPage(trial);
    saved.add('Ben', COMMENT, ITEM);
    return trial;
  });

  afterEach(() => {
    if (countUses() > 0) saved.tick('Ada', ITEM.value);
  });

  const ways = {
    'a key': (tab: Page) => tab.keyboard.press('1'),
    'a click': (tab: Page) => box(tab).click(),
  };
  for (const [way, toggle] of Object.entries(ways)) {
    it(`asks before ${way} removes a tick that has arrived, and says what it did`, async () => {
      const [mine, theirs] = [await open(ADA), await open(ADA)];
      await toggle(theirs);
      await sees(bar(theirs), 'Gave “-1 · Sorts”.');
      await catchUp(mine, true);
      await toggle(mine);
      await sees(question(mine), '“-1 · Sorts” was given while this page was open.');
      await mine.keyboard.press('Enter');
      await click(question(mine), 'Keep it');
      expect([countUses(), await box(mine).isChecked()]).to.deep.equal([1, true]);
      await toggle(mine);
      await sees(bar(mine), 'Took away “-1 · Sorts”.');
      expect(countUses()).to.equal(0);

      await catchUp(theirs, false);
      await toggle(theirs);
      await sees(question(theirs), 'was taken away while this page was open.');
      expect(countUses()).to.equal(0);
      await click(question(theirs), 'Give it again');
      await sees(bar(theirs), 'Gave');
      expect(countUses()).to.equal(1);
    });
  }

  it('asks about a tick from another clone, also after a save of its own', async () => {
    const mine = await open(ADA);
    await mine.keyboard.type('a0\nLooked');
    pullTick();
    await mine.keyboard.press('Enter');
    await catchUp(mine, true);
    await mine.keyboard.type('1');
    await question(mine).waitFor();
    expect(await violationsOf(mine)).to.deep.equal([]);
    await click(mine, 'Next unmarked');
    await question(mine).waitFor();
    await mine.keyboard.press('Escape');
    await mine.keyboard.press('n');
    await mine.waitForURL(/s101/);
    expect(countUses()).to.equal(1);
  });

  it('asks about a line that a colleague has added, and not about the marker\'s own', async () => {
    const mine = await open(ADA);
    await mine.locator('.code .lines > li').nth(1).click({position: {x: 200, y: 8}});
    await click(mine, '-1 · Sorts');
    await mine.keyboard.press('Control+Enter');
    await catchUp(mine, true);
    await mine.keyboard.press('1');
    await sees(bar(mine), 'Took away');
    await mine.keyboard.press('1');
    await sees(bar(mine), 'Gave');
    saved.add('Ada', onLine(3), ITEM);
    await refresh(mine);
    await entry(mine, 'Comment on log.ts:3').waitFor();
    await mine.keyboard.press('1');
    await sees(question(mine), 'was put on log.ts:3');
    expect(countUses()).to.equal(2);
    await click(question(mine), 'Take it away');
    await sees(bar(mine), 'Took away');
    expect(countUses()).to.equal(0);
  });

  it('opens the lab\'s own column with m, and leaves the midterm alone', async () => {
    saved.set('Cleo', MIDTERM, '17.5');
    const mine = await open('submissions/s102.html');
    await mine.keyboard.type('m4\n');
    await sees(bar(mine), 'Saved.');
    expect([MIDTERM, REVIEW_MARK].map(at => saved.read('Cleo', at))).to.deep.equal(['17.5', '4']);
    saved.set('Cleo', REVIEW_MARK, '');
  });

  it('opens the adjustment with m in a lab that has no column of its own', async () => {
    const {columns} = trial.open().policy;
    saved.set('Cleo', MIDTERM, '17.5');
    trial.edit({columns: {midterm: {points: 20}}});
    try {
      const mine = await open('submissions/s102.html');
      await mine.keyboard.type('m4');
      expect(await entry(mine, 'Adjustment').locator('input').first().inputValue()).to.equal('4');
      await mine.keyboard.press('Escape');
    } finally {
      trial.edit({columns});
    }
  });

  const marks = [
    {key: 'm', title: 'Code review', address: REVIEW_MARK},
    {key: 'a', title: 'Adjustment', address: ADJUSTMENT},
  ];
  for (const {key, title, address} of marks) {
    it(`asks before ${key} and a number replace points that have arrived`, async () => {
      const mine = await open('submissions/s102.html');
      saved.set('Cleo', address, {value: '3', reason: 'Looked'});
      const field = entry(mine, title).locator('input').first();
      await refresh(mine);
      while (await field.inputValue() === '') await mine.waitForTimeout(20);
      await mine.keyboard.type(`${key}4\n`);
      await bar(mine).getByText(/Saved\.|Not saved/).waitFor();
      expect(Number(saved.read('Cleo', address))).to.equal(3);
      await click(question(mine), 'Discard mine');
      await mine.keyboard.type(`${key}2\n`);
      await sees(bar(mine), 'Saved.');
      expect(Number(saved.read('Cleo', address))).to.equal(2);
      saved.set('Cleo', address, {value: '', reason: ''});
    });
  }

  it('counts nobody as unmarked who has a 0 for missing work', async () => {
    const mine = await open('lab-1.html');
    expect(await bar(mine).innerText()).to.include('3 of 5 left');
  });

  const rivals = {
    'the other tab': async () => {
      const theirs = await open(ADA);
      await theirs.keyboard.type('m3\n');
      await sees(bar(theirs), 'Saved.');
    },
    'a sheet': async () => (await TrialSheet.write(trial)).set('s100', {[REVIEW]: '3'}).give(),
    'a command': () =>
      printedBy(() => adjustPoints(trial.open(), {student: 's100', part: 'review', points: '3'})),
  };
  for (const [rival, saveThree] of Object.entries(rivals)) {
    it(`gives the question the focus after a clash with ${rival}`, async () => {
      saved.set('Ada', REVIEW_MARK, '');
      const mine = await open(ADA);
      await mine.keyboard.press('m');
      await saveThree();
      await mine.keyboard.type('2.5\n');
      await entry(mine, 'Code review').getByRole('alert').waitFor();
      expect(await question(mine).count()).to.equal(1);
      await mine.keyboard.press('1');
      await sees(bar(mine), 'Gave');
      await click(mine, 'Next unmarked');
      await question(mine).waitFor();
      expect(await question(mine).locator('dd').allTextContents()).to.deep.equal(['3', '2.5']);
      await mine.keyboard.type('m2\n');
      await sees(question(mine), 'Yours');
      await click(question(mine), 'Save mine');
      await sees(bar(mine), 'Saved.');
      expect(saved.read('Ada', REVIEW_MARK)).to.equal('2');
      expect(countUses()).to.be.above(0);
    });
  }

  it('takes pasted code with tabs, and shows two answers one below the other', async () => {
    const path = `mistakes/${fileNamesOf(['1=only-a-conflict-cuts'])[0]}.code.html`;
    const [mine, theirs] = [await open(path), await open(path)];
    const texts = ['See Figure 2.', '\tif (a) {\n\t\tb();'];
    for (const tab of [mine, theirs]) await tab.keyboard.press('e');
    for (const [position, tab] of [mine, theirs].entries()) {
      await tab.keyboard.insertText(texts[position]!);
      await tab.keyboard.press('Control+Enter');
      await bar(tab).getByText(/Saved\.|Not saved/).waitFor();
    }
    expect(saved.open('mistake').entries.map(({value}) => value))
      .to.deep.equal(['See Figure 2.', 'if (a) {\n    b();']);
    await refresh(mine);
    await sees(mine, 'b();');
    const boxes = await mine.locator('#answer .entry').all();
    const [first, second] = await Promise.all(boxes.map(answer => answer.boundingBox()));
    expect([second!.x, second!.width]).to.deep.equal([first!.x, first!.width]);
    trial.reports = ['html'];
    await saved.writeReports();
    expect(textOf(trial.read(`results/report/${path}`)))
      .to.include('See Figure 2.').and.include('b();');
  });
});
