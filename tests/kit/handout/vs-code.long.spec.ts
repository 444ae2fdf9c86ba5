/** A student fails a step in a real VS Code, debugs it, and fixes it. It leaves screenshots. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {choose} from '../../../harness/handout/choice';
import {copyFiles} from '../../../harness/handout/copy-files';
import {writeFiles} from '../../../harness/handout/write-copy';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {itAtFullSize} from '../full-size';
import {isThere, skipWithoutBrowser} from '../gradebook/reports/html/browser';
import {skipBecause} from '../skip';
import {makeScratchFolder} from '../runner/submission/scratch-folder';
import {Editor, findCodeServer} from './code-server';

const FILE = 'skeleton/election.ts';
const RIGHT = 'state.votesGranted = new Set([self]);';
const WRONG = 'state.votesGranted.add(self);';
const ALSO_WRONG = 'state.votesGranted = new Set();';
const SOLVED = readKitFile('reference/election.ts');
const LINE = SOLVED.split('\n').findIndex(line => line.includes(RIGHT)) + 1;

const TERMINAL = '.terminal-wrapper.active .xterm-rows';
const PROBLEM_COUNTS = '#status\\.problems';
const PLACE = '#status\\.editor\\.selection';
const ACTIVE_TAB = '.tab.active .label-name';
const PINNED_COMMAND = '.terminal-wrapper.active .terminal-sticky-scroll.visible';
const MARK = '.squiggly-warning, .squiggly-error';
/** One character is about 8 pixels wide. */
const MARK_PIXELS_MIN = 200;
const CLAIM = /After becomeCandidate\(.*votesGranted is .* it must be \[.*?\]\./;

/** The student has done the warm-up, and has a mistake in lab 5's first step with tests. */
function makeCopy(folder: string): void {
  writeFiles(copyFiles(choose('5')), folder);
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  const vote = readKitFile('reference/warm-up/vote.ts');
  fs.writeFileSync(path.join(folder, 'skeleton/warm-up/vote.ts'), vote);
  fs.writeFileSync(path.join(folder, FILE), SOLVED.replace(RIGHT, WRONG));
  execFileSync(process.execPath, ['harness/cli/flotilla.js', 'test', 'warm-up'], {cwd: folder});
}

async function readPages(editor: Editor): Promise<void> {
  await editor.sees(ACTIVE_TAB, /README\.md/);
  await editor.inPreview('p').filter({hasText: /Ctrl\+Shift\+B.*F5/}).waitFor();
  await editor.photograph('1-readme');
  await editor.pick('labs/5-election/README.md', 'README.md');
  await editor.inPreview('details').first().waitFor();
  expect(await editor.inPreview('details[open]').count()).to.equal(0);
}

/** Checks that the student can read what is wrong, and where to look. */
async function expectReadableFailure(editor: Editor, finding = CLAIM): Promise<void> {
  const screen = await editor.readTerminal();
  expect(screen).to.match(finding);
  expect(screen).to.match(/becomeCandidate \(skeleton/);
  expect(await editor.page.locator(PINNED_COMMAND).count(), 'pinned commands').to.equal(0);
}

async function failStep(editor: Editor): Promise<void> {
  await editor.goToLine(FILE, LINE);
  await editor.page.keyboard.press('Control+Shift+B');
  await editor.sees(TERMINAL, /Waiting for a save/);
  await editor.sees(PROBLEM_COUNTS, /1/);
  const mark = await editor.page.locator(MARK).first().boundingBox();
  await editor.photograph('2-failing-step');
  expect(mark?.width, 'the width of the mark').to.be.above(MARK_PIXELS_MIN);
  await expectReadableFailure(editor);
  await editor.page.locator(PROBLEM_COUNTS).click();
  await editor.sees('.markers-panel .monaco-list-row', /election\.ts[^]*votesGranted is/);
  await editor.photograph('3-problems');
}

async function debugFailure(editor: Editor): Promise<void> {
  const {page} = editor;
  await editor.goToLine(FILE, LINE);
  await page.keyboard.press('F9');
  await page.locator('.codicon-debug-breakpoint').first().waitFor();
  await page.keyboard.press('F5');
  await editor.sees('.debug-call-stack .monaco-list-row', /becomeCandidate/);
  await editor.photograph('4-breakpoint');
  for (const _step of [1, 2, 3]) {
    const before = await editor.read(PLACE);
    await page.locator('.debug-toolbar .codicon-debug-step-into:not(.disabled)').click();
    await editor.sees(PLACE, new RegExp(`^(?!${before}$)Ln`));
    expect(await editor.read(ACTIVE_TAB)).to.equal('election.ts');
  }
  await editor.pick('>Remove All Breakpoints', 'Remove All Breakpoints');
  await page.locator('.debug-toolbar .codicon-debug-continue').click();
  await page.locator('.debug-toolbar').waitFor({state: 'hidden'});
  await editor.photograph('5-debugged');
  // A replay prints the long report, whose claim has scrolled away.
  await expectReadableFailure(editor, /votesGranted is \['S1', 'S2'\]/);
}

async function saveLine(editor: Editor, code: string): Promise<void> {
  const {keyboard} = editor.page;
  await editor.goToLine(FILE, LINE);
  await keyboard.press('Home');
  await keyboard.press('Shift+End');
  await keyboard.insertText(code);
  await keyboard.press('Control+s');
}

/** The debugger has left a second terminal, and the list of both makes the task's narrower. */
async function failAgain(editor: Editor): Promise<void> {
  await editor.page.locator('.tabs-list .monaco-list-row', {hasText: 'Test my'}).click();
  await saveLine(editor, ALSO_WRONG);
  await editor.sees(TERMINAL, /is\s+\[\][^]*Waiting for a save/);
  await editor.photograph('6-failing-after-debugging');
  await expectReadableFailure(editor);
}

async function fixMistake(editor: Editor): Promise<void> {
  await saveLine(editor, RIGHT);
  await editor.sees(PROBLEM_COUNTS, /^\s*0\s+0\s*$/);
  await editor.photograph('7-fixed');
}

describe('a students\' copy in VS Code', () => {
  itAtFullSize('marks a failing step, debugs it, and forgets it once it is fixed',
    async function (this: Mocha.Context) {
      const program = findCodeServer() ?? skipBecause(this, 'needs code-server');
      if (!isThere) skipWithoutBrowser(this);
      const scratch = makeScratchFolder('flotilla-vs-code-');
      const [folder, home] = [path.join(scratch, 'copy'), path.join(scratch, 'home')];
      const editor = new Editor();
      try {
        fs.mkdirSync(home);
        makeCopy(folder);
        await editor.open(program, {folder, home});
        await readPages(editor);
        await failStep(editor);
        await debugFailure(editor);
        await failAgain(editor);
        await fixMistake(editor);
      } finally {
        await editor.close();
        removeFolder(scratch);
      }
    });
});
