/** Marking in a real browser, against the server of `course open`. */
import {expect} from 'chai';
import fs from 'node:fs';
import type {Browser, Locator, Page} from 'playwright-core';
import {isThere, launch, skipWithoutBrowser, violationsOf} from '../../reports/html/browser';
import {WITHOUT_LATE_APIS, pressWhileComposing} from '../../reports/html/like-safari';
import type {MarkingClient} from '../marking-client';
import {click, sees} from '../marking-tabs';
import {OpenedCourse} from '../../trials/opened-course';
import {ServedCourse} from '../../trials/served-course';
import {handedInOn} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {COMMENT, REVIEW_MARK, TrialPage} from '../../trials/trial-page';
import {gradeOfStudent, makeGradedTrial, readReviews} from '../../trials/trial-sheet';

const MARKUP = '<img src=x onerror=alert(1)> & <b>bold</b>';
const LINE_COMMENT = 'Comment on log.ts:2';

describe('marking on the page', () => {
  let browser: Browser | undefined;
  let trial: TrialCourse;
  let opened: MarkingClient;
  let page: Page;
  let incidents: string[];

  const entry = (name: string): Locator => page.getByRole('group', {name, exact: true});
  const comments = (id: string): readonly string[] =>
    (gradeOfStudent(trial, id).comments ?? []).map(({text}) => text);

  async function arriveAt(path: string): Promise<void> {
    await page.waitForURL(url => url.pathname.endsWith(path));
    await page.locator('.toolbar').waitFor();
  }

  async function open(path: string): Promise<void> {
    await page.goto(`${opened.address}/report/${path}`);
    await arriveAt(path);
  }

  async function press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await page.keyboard.press(key);
  }

  async function typeOnLine(text: string): Promise<void> {
    await page.locator('.code .lines > li').nth(1).click({position: {x: 200, y: 8}});
    await page.keyboard.insertText(text);
  }

  async function runWholeCommand(): Promise<void> {
    await opened.stop();
    opened = await OpenedCourse.start(trial.folder);
  }

  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(() => browser?.close());

  beforeEach(async () => {
    trial = await makeGradedTrial({columns: {review: {points: 5, title: 'Code review', lab: 1}}});
    opened = await ServedCourse.start(trial.folder);
    const context = await browser!.newContext({viewport: {width: 1280, height: 600}});
    page = await context.newPage();
    incidents = [];
    page.on('pageerror', error => incidents.push(error.message));
    page.on('dialog', dialog => {
      incidents.push(dialog.type());
      void dialog.accept();
    });
  });
  afterEach(async () => {
    await page.context().close();
    await opened.stop();
    trial.remove();
  });

  it('works by keyboard alone', async () => {
    await runWholeCommand();
    await open('lab-1.html');
    expect(await violationsOf(page)).to.deep.equal([]);
    await press('?');
    await sees(page, 'go to the next unmarked student');
    await press('Escape');
    await page.getByLabel('Tutor group to mark').focus();
    await press('ArrowDown', 'Escape');
    expect(await page.locator('select:focus').count()).to.equal(0);
    await press('n');
    await arriveAt('s100.html');
    await press('l', 'ArrowDown', 'Enter');
    await page.keyboard.type('Name this constant.');
    await press('Control+Enter');
    await press('a', '-', '1', 'Enter');
    expect(await page.locator(':focus').getAttribute('aria-label')).to.equal('Reason');
    await page.keyboard.type('Late demo');
    await press('Enter');
    await sees(page.locator('.story > h2'), '7 of 10');
    await press('e');
    await page.keyboard.type('See Figure 2.');
    await press('Escape', 'm', '4', 'Enter', 'n');
    await arriveAt('s101.html');
    await sees(page.locator('.card'), 'See Figure 2.');
    await press('c');
    await page.keyboard.type('const');
    expect(await violationsOf(page)).to.deep.equal([]);
    await press('ArrowDown', 'Enter', 'Escape', 'v');
    await page.waitForURL(/feedback\/s101/);
    await sees(page, 'Name this constant.');

    expect(readReviews(trial)).to.deep.equal({s100: 4});
    expect(comments('s100')).to.deep.equal(['log.ts:2 Name this constant.', 'See Figure 2.']);
    expect(incidents).to.deep.equal([]);
  });

  it('builds a rubric from a comment with points, and changes it for everybody', async () => {
    await open('submissions/s100.html');
    await typeOnLine('Vague name');
    await press('Tab', '-', '1', 'Enter');
    await sees(page.locator('.story > h2'), '7 of 10');
    await typeOnLine('And unused.');
    await press('Control+Enter', 'n');
    await arriveAt('s101.html');
    await press('1', 'n');
    await arriveAt('s102.html');
    await click(entry('Rubric'), 'Edit');
    await entry('Rubric').getByLabel('Points').fill('-2');
    await click(page, 'Change for all 2 students');
    await sees(entry('Rubric'), '-2 · Vague name');
    expect(await violationsOf(page)).to.deep.equal([]);
    await click(entry('Rubric'), 'Edit');
    await click(page, 'Remove for all 2 students');
    await click(page, 'Put it back');
    await sees(entry('Rubric'), 'Saved.');

    expect(comments('s100')).to.have.members(['Vague name', 'log.ts:2 And unused.']);
    expect(gradeOfStudent(trial, 's101').adjustments?.map(({points}) => points))
      .to.deep.equal([-2]);
    expect(incidents).to.deep.equal([]);
  });

  it('says that an edit will join two items, and shows the reason of a mark', async () => {
    const colleague = new TrialPage(trial);
    colleague.add('Ben', COMMENT, {value: 'Vague name', points: '-0.5'});
    colleague.add('Ada', COMMENT, {value: 'Unclear name', points: '-1'});
    colleague.set('Ada', REVIEW_MARK, {value: '4', reason: 'Repeats itself'});
    await open('submissions/s100.html');
    await press('m', '3', 'Enter');
    await sees(entry('Code review'), 'Saved.');
    expect(await page.getByLabel('Reason for Code review').inputValue()).to.equal('Repeats itself');
    await entry('Rubric').getByRole('button', {name: 'Edit'}).last().click();
    const editor = entry('Rubric item').last();
    await editor.locator('textarea').fill('Vague name');
    await editor.getByLabel('Points').fill('-0,5');
    await sees(editor, 'Saving joins this item with an equal one, which 1 student has.');
    expect(await violationsOf(page)).to.deep.equal([]);
    await click(editor, 'Join the two items');
    await entry('Rubric').getByRole('checkbox', {name: /Vague name/, checked: true}).waitFor();
    expect(await entry('Rubric').getByRole('checkbox').count()).to.equal(1);
    expect(gradeOfStudent(trial, 's100').total).to.equal(10.5);
    expect(incidents).to.deep.equal([]);
  });

  it('keeps an item on its number key when an earlier item is removed', async () => {
    const colleague = new TrialPage(trial);
    for (const value of ['First', MARKUP, 'Third']) {
      colleague.add('Ada', COMMENT, {value, points: '-1'});
    }
    await open('submissions/s100.html');
    colleague.editItem('First', {value: ''});
    await open('submissions/s101.html');
    await press('1', '2', 'n');
    await arriveAt('s102.html');
    await sees(entry('Rubric'), MARKUP);
    expect(comments('s101')).to.deep.equal([MARKUP]);
    expect(incidents).to.deep.equal([]);
  });

  it('gives the keys that follow n to the next student', async () => {
    await open('submissions/s100.html');
    let release = (): void => undefined;
    const released = new Promise<void>(resolve => {
      release = resolve;
    });
    await page.route('**/marking/lab', route => released.then(() => route.continue()));
    await page.keyboard.type('nm4\ncA fine log');
    await press('Tab', '1', 'Enter');
    release();
    await sees(entry('Rubric'), '+1 · A fine log');
    await sees(entry('Code review'), 'Saved.');
    expect(readReviews(trial)).to.deep.equal({s101: 4});
  });

  it('ignores typing whose start may be lost between two pages, and says so', async () => {
    await open('submissions/s100.html');
    await page.addInitScript(`
      requestAnimationFrame = () => 0;
      addEventListener('DOMContentLoaded', () =>
        document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'm', bubbles: true})));`);
    await press('n');
    await sees(page, 'The page was loading, so type that again.');
    expect(await page.locator('input:focus').count()).to.equal(0);
  });

  it('restores the drafts that 0.6.0 has left', async () => {
    await opened.send(await opened.edit('Ada', 'comment', 'Saved then.'));
    const {key: subject, checksum} = await opened.marksOf('Ada');
    await open('lab-1.html');
    const course = await page.locator('script[data-course]').getAttribute('data-course');
    const drafts = [
      [{kind: 'comment'}, 'Saved then.', 'Reworded.'],
      [{kind: 'line', file: 'log.ts', line: 2}, 'Removed since.', 'On a line.'],
      [{kind: 'column', name: 'review'}, '', '3'],
    ] as const;
    for (const [address, before, value] of drafts) {
      const place = JSON.stringify([subject, Object.entries(address).sort()]);
      const seen = {value: before, checksum, acts: []};
      const draft = {subject, address, value, seen, id: `draft-of-${address.kind}`};
      const stored = [`flotilla marking ["${course}",1] draft ${place}`, JSON.stringify(draft)];
      await page.evaluate(`localStorage.setItem(...${JSON.stringify(stored)})`);
    }
    await open('submissions/s100.html');
    await press('n');
    await arriveAt('s101.html');
    expect(comments('s100')).to.deep.equal(['Reworded.', 'log.ts:2 On a line.']);
    expect(readReviews(trial)).to.deep.equal({s100: 3});
    expect(await page.evaluate('localStorage.length')).to.equal(0);
  });

  it('leaves an input method its keys', async () => {
    await opened.send(await opened.edit('Ben', 'comment', '任期を確認'));
    await open('submissions/s100.html');
    await press('c');
    await page.keyboard.insertText('任期');
    await sees(entry('General comment'), '任期を確認');
    expect(await pressWhileComposing(page, 'ArrowDown', 'Escape', 'Control+Enter', 'n'))
      .to.deep.equal([]);
    await press('Escape', 'a', '2', 'Enter');
    await page.keyboard.insertText('発表');
    expect(await pressWhileComposing(page, 'Enter', 'Escape')).to.deep.equal([]);
    await page.keyboard.type(' bonus');
    await press('Enter');
    await sees(entry('Adjustment'), 'Saved.');
    expect(gradeOfStudent(trial, 's100').adjustments?.map(({reason}) => reason))
      .to.deep.equal(['発表 bonus']);
  });

  it('moves the focus only to what is shown, in a browser without checkVisibility', async () => {
    await page.addInitScript(WITHOUT_LATE_APIS);
    await open('submissions/s100.html');
    const focused = page.locator(':focus');
    await page.locator('#tab-links a').last().click();
    await page.locator('.code').waitFor({state: 'hidden'});
    await press('l', 'Home');
    expect(incidents).to.deep.equal([]);
    expect(await focused.innerText()).to.include('log.ts');
    // A copy of the file gives the focus a place to go after the folded lines.
    await page.evaluate(`{
      const file = document.activeElement.closest('.file');
      file.after(file.cloneNode(true));
    }`);
    await press('Enter', 'ArrowDown');
    expect(await page.locator('.file > summary').nth(1).and(focused).count()).to.equal(1);

    await press('c', 'x', 'Control+Enter');
    await entry('General comment').getByRole('button', {name: 'Remove'}).press('Enter');
    await sees(entry('General comment'), 'Removed “x”.');
    expect(await focused.getAttribute('aria-label')).to.equal('General comment');
    expect(incidents).to.deep.equal([]);
  });

  it('leaves a player its keys, and acts on none behind the player\'s help', async () => {
    await open('submissions/s100.html');
    // Lab 1 has no recordings. This stands in for a player, which lives in a shadow root.
    await page.evaluate(`{
      const root = document.body.appendChild(document.createElement('div'))
        .attachShadow({mode: 'open'});
      const run = root.appendChild(document.createElement('button'));
      const help = root.appendChild(document.createElement('dialog'));
      run.onkeydown = event => { event.preventDefault(); help.showModal(); };
      run.focus();
    }`);
    await press('?');
    expect(await page.locator('dialog[open]').count()).to.equal(1);
    await press('?');
    expect(await page.locator('dialog[open]').count()).to.equal(1);
  });

  it('edits and removes a comment, and asks if a colleague has changed one', async () => {
    await opened.send(await opened.edit('Ada', 'comment', 'First.'));
    await open('submissions/s100.html');
    await typeOnLine(MARKUP);
    await click(entry(LINE_COMMENT), 'Save');
    await sees(entry(LINE_COMMENT), 'Saved.');
    await sees(entry(LINE_COMMENT), MARKUP);
    await click(entry(LINE_COMMENT), 'Remove');
    await sees(entry(LINE_COMMENT), `Removed “${MARKUP}”.`);
    expect(comments('s100')).to.deep.equal(['First.']);
    await click(entry(LINE_COMMENT), 'Put it back');
    await click(entry(LINE_COMMENT), 'Edit');
    await entry(LINE_COMMENT).locator('textarea').fill('Plain.');

    await click(entry('General comment'), 'Edit');
    await entry('General comment').locator('textarea').fill('Mine.');
    await opened.send(await opened.edit('Ada', 'comment', 'Theirs.'));
    await page.getByRole('link', {name: 'The class'}).click();
    await sees(entry('General comment').getByRole('alert'), 'Theirs.');
    await sees(entry('General comment').getByRole('alert'), 'Mine.');
    expect(comments('s100')).to.have.members(['Theirs.', `log.ts:2 ${MARKUP}`]);
    await click(page, 'Save both');
    await sees(entry('General comment'), 'Saved.');
    await page.getByRole('link', {name: 'The class'}).click();
    await arriveAt('index.html');

    expect(comments('s100')).to.have.members(['Theirs.\nMine.', 'log.ts:2 Plain.']);
    expect(incidents).to.deep.equal([]);
  });

  it('shows all changes of a resubmission, with the old and new number of each line', async () => {
    const resubmit = async (points: number, lines: readonly string[]): Promise<void> => {
      trial.handIn('lab1/s101', points);
      const file = trial.write('lab1/s101/log.ts', `// ${points}\n${lines.join('\n')}\n`);
      fs.utimesSync(file, new Date(handedInOn(0)), new Date(handedInOn(0)));
      await trial.grade(1, 'lab1/s101');
    };
    const lines = Array.from({length: 60}, (_, n) => `const a${n} = ${n};`);
    await resubmit(7, lines);
    new TrialPage(trial).add('Ben', COMMENT, {value: 'Vague names', points: '-1'});
    await resubmit(8, ['// New', ...lines.map(line => line.replace(/ (\d5);/, ' -$1;'))]);
    await open('submissions/s101.html');
    const row = (text: string): Locator => page.locator('.code-changes tr', {hasText: text});
    await row('a55 = -55').waitFor();
    expect(await row('a55').locator('td').allTextContents()).to.deep.equal(
      ['57', '', '-const a55 = 55;', '', '58', '+const a55 = -55;']);
    const [box, last] = [await page.locator('.code-changes').boundingBox(),
      await row('a57').boundingBox()];
    expect(last!.y + last!.height).to.be.at.most(box!.y + box!.height);
    expect(await violationsOf(page)).to.deep.equal([]);

    await open('lab-1.html');
    await sees(page.locator('#rubrics'), 'Vague names');
    new TrialPage(trial).add('Ada', COMMENT, {value: 'Dead code', points: '-2'});
    await sees(page.locator('#rubrics'), 'Dead code');
  });

  it('keeps text over the end of the command, and settles it after a resubmission', async () => {
    await runWholeCommand();
    await opened.send(await opened.edit('Ben', 'adjustment', '2'));
    await open('submissions/s100.html');
    await typeOnLine('Do not lose this.');
    await opened.stop();
    await press('Control+Enter');
    await sees(entry(LINE_COMMENT), 'Not saved. This browser keeps your text.');
    await sees(page, 'The command has ended.');

    trial.handIn('lab1/s101', 8, {version: 'repaired'});
    await trial.grade(1, 'lab1/s101');
    opened = await OpenedCourse.start(trial.folder);
    await open('lab-1.html');
    expect(incidents).to.deep.equal(['beforeunload']);
    await sees(page, 'a mark was given on another submission');
    await page.getByText('What changed in the code').click();
    await sees(page.locator('ins'), 'repaired');
    await page.getByRole('group', {name: 'To settle: Ben'}).getByRole('button').last().click();
    await page.getByRole('columnheader', {name: 'Final'}).waitFor({state: 'detached'});
    expect(await page.getByText('on another submission').count()).to.equal(0);
    expect(gradeOfStudent(trial, 's101').adjustments ?? []).to.deep.equal([]);

    await page.locator('.toolbar').getByText('1 unsaved text').click();
    await page.getByRole('link', {name: 'Go there'}).click();
    await sees(entry(LINE_COMMENT), 'You typed this earlier.');
    await click(entry(LINE_COMMENT), 'Save');
    await sees(entry(LINE_COMMENT), 'Saved.');
    expect(comments('s100')).to.deep.equal(['log.ts:2 Do not lose this.']);
  });

  it('marks a group together or apart', async () => {
    trial.handIn('pair/s103+s104', 7);
    await trial.grade(1, 'pair');
    await open('lab-1.html');
    await page.locator('table.class').getByRole('link', {name: /Dan/}).first().click();
    await sees(page, 'Save for the whole group');
    await press('m', '3', 'Enter');
    await sees(entry('Code review'), 'Saved.');
    await press('m', '5');
    await page.getByText('Save for the whole group').click();
    await page.reload();
    await click(entry('Code review'), 'Save');
    await sees(page.locator('.story > .lead'), '5 of 5');
    expect(readReviews(trial)).to.deep.equal({s103: 5, s104: 3});
    await page.reload();
    await page.locator('.marks').getByRole('link', {name: /Eve/}).click();
    await sees(page.locator('.story > .lead'), '3 of 5');
    expect(incidents).to.deep.equal(['beforeunload']);
  });

  it('follows the links to a partner\'s page after a grading has renamed it', async () => {
    trial.handIn('pair/s103+s104', 7);
    await trial.grade(1, 'pair');
    await open('lab-1.html');
    await page.locator('table.class').getByRole('link', {name: /Dan/}).first().click();
    await page.getByText('Save for the whole group').click();
    const fromClass = page.url().split('#')[0]!;
    await press('Escape', 'm', '3', 'Enter');
    await sees(page.locator('.story > .lead'), '3 of 5');
    await page.locator('.marks').getByRole('link', {name: /Eve/}).click();
    await page.locator('.marks').getByRole('link', {name: /Dan/}).waitFor();
    expect(await page.locator('.story > .lead').first().innerText()).not.to.include('3 of 5');
    trial.handIn('again/s104+s103', 7);
    await trial.grade(1, 'again');
    await page.goto(fromClass);
    await sees(page.locator('.story > .lead'), '3 of 5');
    await page.locator('.marks').getByRole('link', {name: /Eve/}).waitFor();
  });

  it('puts no comment on a line of a resubmission that the marker has not seen', async () => {
    await open('submissions/s100.html');
    await typeOnLine('Name this constant.');
    trial.handIn('lab1/s100', 9, {version: '\nconst other = 3;'});
    await trial.grade(1, 'lab1/s100');
    await press('Control+Enter');
    const buttons = entry(LINE_COMMENT).getByRole('alert').getByRole('button');
    await buttons.first().waitFor();
    expect(await buttons.allTextContents()).to.deep.equal(['Show the new code', 'Discard mine']);
    await buttons.first().click();
    await sees(page, 'const other');
    await click(entry(LINE_COMMENT), 'Save');
    await click(entry(LINE_COMMENT), 'Save mine');
    await sees(entry(LINE_COMMENT), 'Saved.');
    expect(comments('s100')).to.deep.equal(['log.ts:2 Name this constant.']);
  });

  it('shows no draft to another course with the same name and port', async () => {
    await open('submissions/s100.html');
    await typeOnLine('For this year only.');
    await opened.stop();
    fs.cpSync(trial.folder, trial.at('next/course'), {recursive: true});
    const {port} = new URL(opened.address);
    opened = await OpenedCourse.start(trial.at('next/course'), {port});
    await open('submissions/s100.html');
    expect(await page.getByText(/You typed this earlier|unsaved text/).filter({visible: true})
      .count()).to.equal(0);
  });
});
