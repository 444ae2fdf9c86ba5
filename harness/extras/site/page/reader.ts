/**
 * Shows the text of a screen, or another page of the students' copy.
 *
 * A lab's page is written for a terminal too. Here its commands become buttons, and the names of
 * files and functions lead into the editor.
 * Read next: ../lab-pages.ts, which made the HTML; steps/page-parts.ts; commands.ts.
 */
import {unpackJson} from '../../../feedback/picture/unpacked-runs';
import type {FigureData} from '../../../tutor/player/figure-data';
import {button, byId, makeTag, paragraph, reportFailure} from '../../../tutor/player/page/elements';
import type {Child} from '../../../tutor/player/page/elements';
import {readTestCommand} from '../../../feedback/progress/command-reader';
import {countDiagramColumns} from '../diagram-columns';
import type {StartData} from '../site-data';
import {findSiteCommand} from './commands';
import type {SiteCommand} from './commands';
import {showPlayer} from './lazy-player';
import {linkText} from './linked-text';
import type {Actions} from './linked-text';
import {loadPiece} from './pieces';
import {RUN_MY_CODE} from './steps/route';
import type {Screen} from './steps/screens';

const COMMAND = /^np[mx] /;
const RUN_COMMAND = /^npx flotilla run skeleton\/(\S+\.test\.ts)$/;
const DIAGRAM_CODE = 'pre > code:is(:not([class]), .language-text)';
const UNLINKED_CODE = 'code:not(a *, summary *)';
/** This is 'RaftLog.' in 'RaftLog.append'. */
const CLASS_PREFIX = /^[A-Z]\w*\./;
const CITES_PAPER = /Figures?\s\d|§/;
const PAPER = 'https://raft.github.io/raft.pdf';

export interface LoadedPage {
  readonly title: string;
  readonly body: HTMLElement;
}

export class Reader {
  constructor(private readonly site: StartData, private readonly actions: Actions) {}

  /** Gives undefined if the site has no such page. */
  async load(page: string): Promise<LoadedPage | undefined> {
    const isFirst = page === this.site.units[0]!.page;
    const markup = isFirst ? this.site.firstPage : (await loadPiece('library')).pages[page];
    if (typeof markup !== 'string') return undefined;
    const body = makeTag('div', {innerHTML: markup});
    const heading = body.querySelector('h1');
    heading?.remove();
    for (const code of body.querySelectorAll('code')) code.translate = false;
    // A block that scrolls must be reachable by keyboard.
    for (const block of body.querySelectorAll<HTMLElement>('pre, table')) block.tabIndex = 0;
    for (const code of body.querySelectorAll(DIAGRAM_CODE)) markDiagram(code);
    for (const name of body.querySelectorAll('strong:not(a *)')) {
      if (name.textContent !== RUN_MY_CODE.label) continue;
      name.replaceChildren(makeTag('a', {href: RUN_MY_CODE.href}, RUN_MY_CODE.label));
    }
    for (const figure of body.querySelectorAll<HTMLElement>('figure[data-run]')) {
      reportFailure(playFigure(figure));
    }
    return {title: heading?.textContent ?? page, body};
  }

  /** @param jumpsByName lead to the functions of the step. */
  showScreen({title, body}: LoadedPage, jumpsByName: ReadonlyMap<string, () => void>): void {
    const forTerminal = new Set<Element>();
    const examplesByCode = this.findExamples(body);
    for (const code of body.querySelectorAll(UNLINKED_CODE)) {
      const text = code.textContent.trim();
      const whole = code.closest('pre') ?? code;
      const item = code.closest('ul > li');
      const command = examplesByCode.get(code) ?? findSiteCommand(text, this.actions);
      const jump = jumpsByName.get(text.replace(CLASS_PREFIX, ''));
      if (isStepCommand(text) && whole !== code) whole.remove();
      else if (command) whole.replaceWith(button(command.label, command.run, 'link command'));
      else if (jump) code.replaceChildren(button(text, jump, 'link'));
      else if (item && COMMAND.test(text)) forTerminal.add(item);
      else code.replaceChildren(...linkText(code.textContent, this.actions));
    }
    if (CITES_PAPER.test(body.textContent)) body.append(linkToPaper());
    foldAway([...forTerminal]);
    show({title, body});
  }

  /** Such a page is the manual of the downloaded kit, so its commands stay as they are. */
  showOtherPage(
    {title, body}: LoadedPage, from: Screen, {isElective}: {readonly isElective: boolean},
  ): void {
    const codes = [...body.querySelectorAll(UNLINKED_CODE)];
    const others = codes.filter(code => !COMMAND.test(code.textContent));
    for (const code of others) code.replaceChildren(...this.linkCode(code.textContent));
    if (others.length < codes.length) {
      const need = isElective ? 'This lab needs it.' : 'This site needs none of them.';
      body.prepend(makeTag('p', {className: 'aside'}, 'The commands on this page are for ',
        linkToKit('the kit'), ` on your own computer. ${need}`));
    }
    body.prepend(paragraph(makeTag('a', {href: `#${from.address}`}, `Back to ${from.unit.name}`)));
    show({title, body});
  }

  /** A lecture's name leads to the lecture. */
  private linkCode(text: string): readonly Child[] {
    if (this.actions.lectureTitle(text) === undefined) return linkText(text, this.actions);
    return [makeTag('a', {href: `watch/${text}.html`}, text)];
  }

  /** A command that runs the code right above it also saves that code as the file. */
  private findExamples(body: HTMLElement): ReadonlyMap<Element, SiteCommand> {
    const examplesByCode = new Map<Element, SiteCommand>();
    for (const code of body.querySelectorAll('pre + pre > code')) {
      const name = RUN_COMMAND.exec(code.textContent.trim())?.[1];
      const example = code.parentElement!.previousElementSibling!.textContent;
      if (name === undefined) continue;
      const run = (): void => this.actions.console.runExample(name, example);
      examplesByCode.set(code, {label: `Save and run ${name}`, run});
    }
    return examplesByCode;
  }
}

/** The site runs a step's tests by itself. */
function isStepCommand(text: string): boolean {
  const options = readTestCommand(text)?.options;
  return options?.size === 1 && options.has('step');
}

async function playFigure(figure: HTMLElement): Promise<void> {
  const data = await unpackJson(figure.dataset['run']!) as FigureData;
  const ariaLabel = figure.querySelector('img')!.alt;
  const element = makeTag('div', {role: 'group', ariaLabel});
  figure.replaceChildren(element);
  showPlayer(element, {runs: [data], step: data.step, figure: data});
}

function markDiagram(code: Element): void {
  const columns = countDiagramColumns(code.textContent);
  if (columns === 0) return;
  code.parentElement!.classList.add('diagram');
  code.parentElement!.style.setProperty('--columns', String(columns));
}

function show({title, body}: LoadedPage): void {
  byId('title').textContent = title;
  byId('page').replaceChildren(body);
  byId('reading').scrollTop = 0;
}

/** Moves the items that need a terminal into a fold after their list. */
function foldAway(items: readonly Element[]): void {
  const list = items.at(-1)?.parentElement;
  list?.after(makeTag('details', {}, makeTag('summary', {}, 'More, on your own computer'),
    makeTag('ul', {}, ...items), paragraph(linkToKit('Get the kit'))));
}

function linkToKit(label: string): HTMLElement {
  return makeTag('a', {href: 'kit.html'}, label);
}

function linkToPaper(): HTMLElement {
  const link = makeTag('a', {href: PAPER, target: '_blank', rel: 'noreferrer'}, 'the Raft paper');
  return makeTag('p', {className: 'aside'}, 'Figures and § refer to ', link, '.');
}
