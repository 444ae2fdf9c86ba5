/**
 * A student edits, restores, resets, opens backups and undoes at random, in two tabs.
 *
 * Whatever a restore, a reset or a backup replaces is under Saved. The editor holds only a text
 * that she has had, and that text is saved.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import path from 'node:path';
import type {Browser} from 'playwright-core';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {bySize} from '../../../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

const NAMES = ['log.ts', 'terms.ts'] as const;
const GIVEN = Object.fromEntries(NAMES.map(name => [name, readKitFile(`skeleton/${name}`)]));
const REPLACEMENTS = ['restore', 'reset', 'take a backup', 'decline a backup'] as const;
const KINDS = [
  'type', 'delete a line', 'paste', 'type in the other tab', 'undo', 'redo', 'download',
  'change the file', ...REPLACEMENTS,
] as const;

interface Action {
  readonly kind: (typeof KINDS)[number];
  readonly choice: number;
}

const action = (...kinds: Action['kind'][]): fc.Arbitrary<Action> =>
  fc.record({kind: fc.constantFrom(...kinds), choice: fc.nat(99)});
/** An edit, a replacement and an undo rarely meet by chance, so each round has them. */
const ROUND = fc.tuple(
  action(...KINDS),
  action('type', 'delete a line', 'paste'),
  action(...REPLACEMENTS, 'type in the other tab'),
  action('undo'),
  action(...KINDS));
const ROUNDS = bySize({usual: 6, full: 12});
const SESSION = fc.array(ROUND, {minLength: ROUNDS, maxLength: ROUNDS});
const SESSION_COUNT = bySize({usual: 1, full: 8});
/** A backup and then a restore replace a file that is not open. */
const CLOSED_FILE: Action[] = [
  {kind: 'paste', choice: 1}, {kind: 'type', choice: 1}, {kind: 'change the file', choice: 1},
  {kind: 'take a backup', choice: 0}, {kind: 'restore', choice: 0}, {kind: 'undo', choice: 0},
];

class Session {
  private name: string = NAMES[0];
  private edits = 0;
  private readonly backups: Buffer[] = [];
  private readonly textsByName = new Map(NAMES.map(name => [name as string, [GIVEN[name]!]]));
  /** The open file had this text before the last action, if that action has replaced it. */
  private replaced: string | undefined;

  constructor(private readonly student: Student, private readonly otherTab: Student) {}

  async step(action: Action): Promise<void> {
    const {kind} = action;
    const before = await this.readStorage();
    await this.act(action);
    const shown = await this.student.wholeCode();
    const after = await this.readStorage();
    expect(shown, 'the editor shows the saved text').to.equal(after.texts[this.name]);

    const had = this.textsByName.get(this.name)!;
    if (['type', 'delete a line', 'paste', 'type in the other tab'].includes(kind)) had.push(shown);
    const isReplacement = REPLACEMENTS.some(replacement => replacement === kind);
    for (const name of NAMES) {
      const [old, text] = [before.texts[name]!, after.texts[name]!];
      expect(this.textsByName.get(name)!.includes(text), `she has had this ${name}`).to.equal(true);
      if (!isReplacement || text === old || old === GIVEN[name]) continue;
      expect(after.kept.includes(old), `the replaced ${name} is under Saved`).to.equal(true);
      expect(kind, `${name} was replaced`).not.to.equal('decline a backup');
      if (kind === 'take a backup') expect(text === GIVEN[name], 'it is blanked').to.equal(false);
    }
    if (kind === 'undo' && this.replaced !== undefined) expect(shown).to.equal(this.replaced);
    const isReplaced = isReplacement && shown !== before.texts[this.name];
    this.replaced = isReplaced ? before.texts[this.name] : undefined;
  }

  private async act({kind, choice}: Action): Promise<void> {
    const {student, student: {page}, backups} = this;
    const line = `const edit${++this.edits} = 1;\n`;
    const backup = backups[choice % backups.length]!;
    switch (kind) {
      case 'type':
        await this.goToLine(choice);
        return page.keyboard.insertText(line);
      case 'delete a line':
        await this.goToLine(choice);
        return page.keyboard.press('ControlOrMeta+Shift+K');
      case 'paste': return student.paste(line.repeat(1 + choice % 9));
      case 'type in the other tab':
        await this.otherTab.write(this.name, line);
        return student.sees('.cm-content', line.trim());
      case 'undo': return page.press('.cm-content', 'ControlOrMeta+z');
      case 'redo': return page.press('.cm-content', 'ControlOrMeta+Shift+Z');
      case 'download': return void backups.push(await student.backUp());
      case 'change the file': return this.open(NAMES[choice % NAMES.length]!);
      case 'restore': return this.restore(choice);
      case 'reset':
        await student.press('Files');
        return student.press(`Start ${this.name} again`);
      case 'take a backup': return void await student.openZip(backup);
      case 'decline a backup': return void await student.openZip(backup, 'Keep this browser\'s');
    }
  }

  private async open(name: string): Promise<void> {
    await this.student.press('Files');
    await this.student.press(name, 'dialog');
    this.name = name;
  }

  private async goToLine(choice: number): Promise<void> {
    const {page} = this.student;
    await page.press('.cm-content', 'ControlOrMeta+Home');
    for (let line = 0; line < choice % 3; line++) await page.keyboard.press('ArrowDown');
  }

  private async restore(choice: number): Promise<void> {
    const {student, student: {page}} = this;
    await student.press(/^Saved/);
    const versions = await page.locator('.version').all();
    const position = choice % versions.length;
    if (position > 0) await versions[position]!.locator('summary').click();
    const restore = versions[position]?.getByRole('button', {name: 'Restore'});
    if (!await restore?.isEnabled()) return student.press('Close');
    await restore!.click();
    this.name = path.posix.basename((await page.getAttribute('.cm-content', 'aria-label'))!);
  }

  private async readStorage(): Promise<{texts: Record<string, string>; kept: string[]}> {
    const stored = await this.student.page.evaluate<[string, string][]>(
      'Object.entries(localStorage)');
    const texts = {...GIVEN};
    const kept = [];
    for (const [key, json] of stored) {
      const name = key.split(':file/')[1];
      if (name !== undefined) texts[name] = JSON.parse(json)?.text ?? GIVEN[name];
      if (!key.includes(':version-2/')) continue;
      kept.push(...Object.values<string>(JSON.parse(json)?.texts ?? {}));
    }
    return {texts, kept};
  }
}

describe('a student loses no work on the site', () => {
  let browser: Browser;
  let host: SiteHost;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  for (let number = 0; number <= SESSION_COUNT; number++) {
    it(number === 0 ? 'in a closed file' : `in random session ${number}`, async () => {
      // With this seed, the usual session has every kind of action.
      const drawn = await fc.sample(SESSION, {seed: 126, numRuns: SESSION_COUNT});
      const rounds = [[CLOSED_FILE], ...drawn][number]!;
      const context = await browser.newContext({reducedMotion: 'reduce'});
      const visit = () => Student.visit(context, `${host.address}/zips/labs.html#lab-1/2`);
      const otherTab = await visit();
      const student = await visit();
      const session = new Session(student, otherTab);
      const opening: Action[] = [{kind: 'paste', choice: 3}, {kind: 'download', choice: 0}];
      const done: string[] = [];
      for (const action of [...opening, ...rounds.flat()]) {
        done.push(action.kind);
        await session.step(action).catch((error: Error) => {
          throw new Error(`${error.message}\nafter: ${done.join(', ')}`, {cause: error});
        });
      }
      expect([...student.errors, ...otherTab.errors]).to.deep.equal([]);
      await context.close();
    });
  }
});
