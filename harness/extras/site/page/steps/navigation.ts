/**
 * Follows the address: it shows a screen's text, opens its function, and chooses its tests.
 *
 * An address is that of a screen (`#lab-5/3`), of a lab (`#lab-5`), which opens where the student
 * left it, or of a page with an optional heading (`#HANDOUT.md:handing-in`).
 * Read next: screens.ts; ../reader.ts; step-target.ts.
 */
import {
  byId, closeDialog, paragraph, reportFailure, showNotice,
} from '../../../../tutor/player/page/elements';
import type {SiteUnit, StartData} from '../../site-data';
import {SKELETON} from '../editor';
import type {Editor} from '../editor';
import {NEWER_RELEASE} from '../hosting/site-scripts';
import type {Actions, TestScope} from '../linked-text';
import {layOutPanes, showPane} from '../panes';
import type {ProgressPanel} from '../progress-panel';
import {Reader} from '../reader';
import type {LoadedPage} from '../reader';
import type {SavedWork} from '../saved-work';
import type {SiteStorage} from '../site-storage';
import {splitPage} from './page-parts';
import {Places} from './places';
import type {Position} from './route';
import {ENDING, OVERVIEW, findUnit, hasOwnTests, listScreens, needsEditor} from './screens';
import type {Screen} from './screens';
import {chooseTarget, listTargets} from './step-target';
import type {Target} from './step-target';

/** A file has this many characters left after "select all" and a slip of the hand. */
const WIPED_LENGTH_MAX = 3;
const RETRY_MS = 2000;
const LAB_PAGE = /^labs\/[^/]+\/README\.md$/;

export interface NavigatedPage extends Actions {
  readonly storage: SiteStorage;
  readonly work: SavedWork;
  readonly editor: Editor;
  readonly progress: ProgressPanel;
  onEnter(scope: TestScope): void;
  onReconnect(): void;
}

export class Navigation {
  readonly screens: readonly Screen[];
  current: Screen;
  private readonly places: Places;
  private readonly reader: Reader;
  private isReadingElective = false;
  private isTextMissing = false;
  private retryTimer = 0;

  constructor(private readonly site: StartData, private readonly page: NavigatedPage) {
    this.screens = listScreens(site.units);
    this.places = new Places(page.storage, page.editor);
    this.reader = new Reader(site, page);
    const lastUnit = findUnit(site.units, this.places.lastLab) ?? site.units[0]!;
    this.current = this.findScreen(readAddress().place) ?? this.resumeUnit(lastUnit);
  }

  get position(): Position {
    return {screens: this.screens, current: this.current, way: this.page.work.way.current};
  }

  async start(): Promise<void> {
    addEventListener('hashchange', () => reportFailure(this.onNewAddress()));
    this.showFiles(this.current.unit);
    this.enter(this.current);
    await this.follow();
    await this.places.resume();
  }

  /** Goes to a step of a lab, or without one to the screen with all its tests. */
  goToTests(unit: SiteUnit, step: TestScope['step']): void {
    const screen = this.findScreen(`${unit.address}/${step ?? ENDING}`)!;
    if (screen !== this.current) this.enter(screen);
    location.hash = screen.address;
  }

  private async onNewAddress(): Promise<void> {
    closeDialog();
    showPane('text');
    byId('title').focus({preventScroll: true});
    await this.follow();
  }

  private async follow(): Promise<void> {
    const {hash} = location;
    const {place, anchor} = readAddress();
    const named = place === '' ? this.current : this.findScreen(place);
    if (named !== undefined && named !== this.current) this.enter(named);
    clearTimeout(this.retryTimer);
    let loaded: LoadedPage | undefined;
    try {
      loaded = await this.reader.load(named?.unit.page ?? place);
    } catch (error) {
      if (location.hash === hash) this.showMissingText(named?.title ?? place, error as Error);
      return;
    }
    if (location.hash !== hash) return;
    if (this.isTextMissing) this.page.onReconnect();
    this.isTextMissing = false;
    if (loaded === undefined) {
      showNotice(`This site has no page ${place}.`);
      history.replaceState(null, '', `#${this.current.address}`);
      return this.follow();
    }
    byId('step-tests').hidden = true;
    byId('way-note').hidden = named === undefined;
    const isElective = named === undefined && LAB_PAGE.test(place);
    if (isElective !== this.isReadingElective) this.layOut(this.current, {isElective});
    if (named === undefined) this.reader.showOtherPage(loaded, this.current, {isElective});
    else this.showText(loaded.body, anchor);
    // A step's own heading has become its title, and a div has taken over the id.
    const heading = byId('page').querySelector(`:not(div)${headingSelector(anchor)}`);
    heading?.scrollIntoView();
  }

  /** Keeps trying, because no event tells that a host or a router is back. */
  private showMissingText(title: string, {message}: Error): void {
    this.isTextMissing = true;
    this.reader.showScreen({title, body: paragraph(message)}, new Map());
    if (message === NEWER_RELEASE) return;
    clearTimeout(this.retryTimer);
    this.retryTimer = window.setTimeout(() => reportFailure(this.follow()), RETRY_MS);
  }

  private showText(wholePage: HTMLElement, anchor: string | undefined): void {
    const partsByScreen = splitPage(wholePage, this.screensOf(this.current.unit));
    const heading = headingSelector(anchor);
    for (const [screen, part] of partsByScreen) {
      const isMeant = part.matches(`${heading}, :has(${heading})`);
      if (isMeant && screen !== this.current) this.enter(screen);
    }
    const {current} = this;
    const title = current.name === OVERVIEW ? current.unit.name : current.title;
    const jumps = this.findTargets().map(({name}) => [name, () => this.jumpTo(name)] as const);
    this.reader.showScreen({title, body: partsByScreen.get(current)!}, new Map(jumps));
    history.replaceState(null, '', `#${current.address}`);

    const tests = byId('step-tests');
    tests.hidden = !hasOwnTests(current);
    byId('step-tests-title').textContent = `Tests of this ${current.step ? 'step' : 'lab'}`;
    if (current.name === ENDING) byId('page').before(tests);
    else byId('page').after(tests);
  }

  private enter(screen: Screen): void {
    if (screen.unit !== this.current.unit) this.showFiles(screen.unit);
    this.current = screen;
    document.title = `${screen.title} · ${screen.unit.name} · ${this.site.title}`;
    this.places.remember(screen);
    // The editor needs its final width before it can scroll to a function.
    this.layOut(screen, {isElective: false});
    const target = chooseTarget(this.findTargets());
    const file = screen.unit.mentionsByStep[screen.name]?.[0]?.files[0];
    if (target !== undefined) this.open(target);
    else if (file !== undefined) this.openTop(file);
    // A screen without tests of its own runs those that the student needs next.
    const neededStep = this.page.progress.nextStep(screen.unit);
    const step = hasOwnTests(screen) ? screen.step?.number : neededStep;
    this.page.onEnter(step === undefined ? {} : {step});
  }

  /** An elective needs the command line, so its page has no use for the editor. */
  private layOut(screen: Screen, {isElective}: {readonly isElective: boolean}): void {
    this.isReadingElective = isElective;
    layOutPanes({
      isTextAlone: isElective || !needsEditor(screen),
      diagramColumns: screen.unit.diagramColumnsByStep[screen.name] ?? 0,
    });
  }

  private showFiles(unit: SiteUnit): void {
    const names = unit.files.filter(name => name in this.site.given);
    this.page.editor.showFiles(this.page.work.withAddedFiles(names));
    const {texts} = this.page.work;
    const wiped = names.find(name => texts[name]!.trim().length <= WIPED_LENGTH_MAX);
    if (wiped === undefined) return;
    showNotice(`${wiped} has lost its code. "Saved", above the editor, has your earlier versions.`);
  }

  private findTargets(): readonly Target[] {
    const {unit, name} = this.current;
    return listTargets(unit.mentionsByStep[name] ?? [], this.page.work.texts);
  }

  private jumpTo(name: string): void {
    const target = chooseTarget(this.findTargets().filter(found => found.name === name));
    if (target === undefined) return showNotice(`Your files have no function ${name} now.`);
    this.open(target);
    this.page.editor.focus();
  }

  /** The function's comment gets the room that its signature and first statements leave. */
  private open({file, from, signature, openingEnd, cursor}: Target): void {
    const place = {path: SKELETON + file, top: from, cursor, alsoInSight: [openingEnd, signature]};
    reportFailure(this.page.editor.showPlace(place));
  }

  private openTop(file: string): void {
    reportFailure(this.page.editor.showPlace({path: SKELETON + file, top: 0, cursor: 0}));
  }

  private findScreen(place: string): Screen | undefined {
    const [lab, name] = place.split('/');
    const unit = findUnit(this.site.units, place) ?? findUnit(this.site.units, lab);
    if (unit === undefined) return undefined;
    return this.screensOf(unit).find(screen => screen.name === name) ?? this.resumeUnit(unit);
  }

  private resumeUnit(unit: SiteUnit): Screen {
    const screens = this.screensOf(unit);
    const last = this.places.lastScreenOf(unit);
    return screens.find(screen => screen.name === last) ?? screens[0]!;
  }

  private screensOf(unit: SiteUnit): readonly Screen[] {
    return this.screens.filter(screen => screen.unit === unit);
  }
}

function headingSelector(anchor: string | undefined): string {
  const id = `page-${anchor}`;
  return `#${CSS.escape(id)}`;
}

function readAddress(): {readonly place: string; readonly anchor: string | undefined} {
  const [place = '', anchor] = location.hash.slice(1).split(':');
  return {place, anchor};
}
