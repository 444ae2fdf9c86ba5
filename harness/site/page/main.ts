/**
 * The labs' page: it joins the panels, and follows the address.
 *
 * An address is that of a lab (`#lab-5`), or of a page with an optional heading
 * (`#HANDOUT.md:handing-in`).
 * Read next: labs.html; tests-panel.ts; editor.ts.
 */
import type {Task} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import {Editor} from './editor';
import {byId, closeDialog, makeTag, paragraph, showDialog, showNotice} from './elements';
import {FilesDialog} from './files-dialog';
import {downloadHandIn} from './hand-in';
import type {Actions, TestScope} from './linked-text';
import {findRecording, PicturePanel, RECORDED} from './picture-panel';
import {loadedPiece} from './pieces';
import {ProgressPanel} from './progress-panel';
import {Reader} from './reader';
import {TerminalView} from './report-view';
import {SavedWork} from './saved-work';
import {SiteStorage} from './site-storage';
import {TestRunner} from './test-runner';
import {TestsPanel} from './tests-panel';
import {TypeService} from './type-service';

const site = loadedPiece('start');
const LAST_LAB = 'last-lab';
const NOT_SAVED = 'This browser is not saving your work, because its storage is blocked or full. ' +
  'Before you leave, press "Hand in" to download your labs.';

class LabsPage implements Actions {
  unit = site.units[0]!;
  private readonly storage = new SiteStorage(showSaved);
  private readonly work = new SavedWork(site.given, this.storage, () => this.onEdit());
  readonly progress = new ProgressPanel(site.units, this.storage);
  readonly runner =
    new TestRunner(() => ({files: this.work.texts, records: this.progress.records}));
  readonly types = new TypeService(this.work);
  readonly picture = new PicturePanel();
  private readonly editor = new Editor(this.work, this.types);
  private readonly reader: Reader = new Reader(site, this);
  private readonly tests: TestsPanel = new TestsPanel(this);

  start(): void {
    byId('skip').onclick = () => this.editor.focus();
    byId('files').onclick = () => new FilesDialog(site, this.work, this.editor).show();
    byId('progress').onclick = () => this.showProgress();
    byId('hand-in').onclick = () => this.handIn();
    addEventListener('hashchange', () => this.followAddress());
    addEventListener('unhandledrejection', ({reason}) => showNotice((reason as Error).message));
    addEventListener('keydown', event => {
      if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(event.key)) return;
      event.preventDefault();
      this.tests.runSoon(0);
    });
    const last = findUnit(this.storage.read(LAST_LAB));
    this.enter(findUnit(readAddress().place) ?? last ?? this.unit);
    if (location.hash === '') history.replaceState(null, '', `#${this.unit.address}`);
    this.followAddress();
    if (this.runner.hasCrashed) this.tests.pauseAfterCrash();
  }

  goTo(path: string, line?: number): void {
    closeDialog();
    void this.editor.goTo(path, line);
  }

  test(lab: string | undefined, scope: TestScope): void {
    const unit = lab === undefined ? this.unit : findUnit(lab);
    closeDialog();
    if (unit === undefined) return showNotice(`This site has no lab "${lab}".`);
    if (unit !== this.unit) this.enter(unit);
    else byId('tests').scrollIntoView({block: 'nearest'});
    location.hash = unit.address;
    void this.reader.show(unit).then(() => this.reader.scrollToStep(Number(scope.step)));
    this.tests.choose(scope);
  }

  testVerbosely(): void {
    this.test(undefined, {...this.tests.scope, isVerbose: true});
  }

  canPlay(name: string): boolean {
    return /-s\d+-/.test(name) || site.lectures.some(lecture => lecture.name === name);
  }

  /** @param name a lecture, a token, or a picture's file that a report names. */
  play(name: string): void {
    closeDialog();
    if (site.lectures.some(lecture => lecture.name === name)) return void this.playLecture(name);
    this.runner.start({kind: 'replay', token: name}, answer => {
      if (answer.kind === 'picture') this.picture.reveal(answer.picture);
      if (answer.kind === 'refused') showNotice(answer.reason);
    });
  }

  replay(token: string): void {
    showDialog('Replay', this.printTask({kind: 'replay', token}));
  }

  showProgress(): void {
    const others = site.otherLabs.map(lab => paragraph(`${lab} needs the command line.`));
    showDialog('Progress', this.printTask({kind: 'status'}),
      paragraph('These points count only the public tests that can run in a browser. A course\'s ' +
        'grader also runs the others and hidden ones, so a grade may differ.'), ...others);
  }

  handIn(): void {
    downloadHandIn(this.work, site);
  }

  private onEdit(): void {
    this.editor.refresh();
    this.tests.runSoon();
  }

  private followAddress(): void {
    const {place, anchor} = readAddress();
    const unit = findUnit(place);
    closeDialog();
    if (unit !== undefined && unit !== this.unit) this.enter(unit);
    void this.reader.show(this.unit, unit?.page ?? (place || undefined), anchor);
  }

  private enter(unit: SiteUnit): void {
    const isWarmUp = unit.kind === 'warm-up';
    const isUntouched = unit.files.every(name => this.work.texts[name] === site.given[name]);
    this.unit = unit;
    document.title = `${unit.heading} · ${site.title}`;
    this.storage.write(LAST_LAB, unit.id);
    this.progress.markCurrent(unit);
    this.editor.showFiles(unit.files.filter(name => name in site.given));
    this.picture.clear();
    if (isWarmUp && isUntouched) this.picture.show(site.firstPicture, {isLooping: true});
    byId('report').replaceChildren();
    // The warm-up goes step by step, so that the picture shows the effect of the first fix.
    this.tests.choose(isWarmUp ? {step: this.progress.nextStep(unit)} : {});
  }

  /** The recording plays until the student's own code has got through the story. */
  private async playLecture(name: string): Promise<void> {
    this.picture.reveal((await findRecording(name))!, RECORDED);
    this.runner.start({kind: 'lecture', name}, answer => {
      if (answer.kind !== 'picture' || !this.picture.isPinned) return;
      if (answer.picture.claim !== undefined) return;
      this.picture.reveal(answer.picture, 'Your code');
    });
  }

  private printTask(task: Task): HTMLElement {
    const view = new TerminalView(makeTag('pre', {}, 'Waiting for the tests…'), this);
    this.runner.start(task, answer => {
      if (answer.kind === 'output') view.print(answer.text);
      if (answer.kind === 'refused') view.print(answer.reason);
      if (answer.kind === 'picture') this.picture.reveal(answer.picture);
    });
    return view.block;
  }
}

function readAddress(): {readonly place: string; readonly anchor: string | undefined} {
  const [place = '', anchor] = location.hash.slice(1).split(':');
  return {place, anchor};
}

function findUnit(name = ''): SiteUnit | undefined {
  return site.units.find(({id, address, page, lab, part}) =>
    [id, address, page, lab.name, part?.name, `lab-${lab.number}`].includes(name));
}

function showSaved(isSaved: boolean): void {
  const warning = isSaved ? '' : NOT_SAVED;
  byId('saved').textContent = isSaved ? 'Saved in this browser' : 'Not saved';
  // A screen reader would read the warning out again at each change.
  if (byId('unsaved').textContent !== warning) byId('unsaved').textContent = warning;
}

new LabsPage().start();
