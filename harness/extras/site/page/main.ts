/**
 * The labs' page. It joins the panes, and has the actions that their buttons share.
 *
 * Read next: labs.html; steps/navigation.ts; tests-panel.ts; editor.ts.
 */
import {isForInputMethod} from '../../../feedback/picture/input-method';
import {
  byId, closeDialog, makeTag, reportFailure, showDialog, showNotice,
} from '../../../tutor/player/page/elements';
import {hasShortWay, isShortWayFinished} from '../../../feedback/progress/way-progress';
import type {WayName} from '../../../feedback/progress/ways';
import type {RecordsByUnit} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import {BackgroundTests} from './background-tests';
import {ConsolePanel} from './console/console-panel';
import {Editor} from './editor';
import {FilesDialog} from './files-dialog';
import {downloadHandIn} from './hand-in';
import type {Actions, TestScope} from './linked-text';
import {createReplayForm} from './linked-text';
import {startPanes} from './panes';
import {loadedPiece} from './pieces';
import {openLecture} from './problems/large-picture';
import {RunView} from './problems/run-view';
import {redrawPoints} from './problems/status-cards';
import {ProgressPanel} from './progress-panel';
import {selectResultTab, startResultTabs} from './result-tabs';
import {SavedWork} from './saved-work';
import {SiteStorage} from './site-storage';
import {describePoints, drawMap, drawMapNotes, hasUntestedPoints} from './steps/course-map';
import type {CourseState} from './steps/course-map';
import {Navigation} from './steps/navigation';
import {findUnit} from './steps/screens';
import {drawStepBar} from './steps/step-bar';
import {drawStepNotice} from './steps/step-notice';
import {StepTests} from './steps/step-tests';
import {describeStepsLeft, drawWayNote, drawWaySwitch} from './steps/way-view';
import {TestRunner} from './test-runner';
import {TestsPanel} from './tests-panel';
import {TypeService} from './type-service';
import {namePassingStep} from './versions/passing-step';
import {keepWorkSaved} from './versions/save-status';
import {showVersions} from './versions/versions-dialog';

const UNTESTED = '\nnot all tested';

const site = loadedPiece('start');

class LabsPage implements Actions {
  readonly storage = new SiteStorage();
  readonly work = new SavedWork(site.given, this.storage, () => this.onEdit());
  readonly progress: ProgressPanel = new ProgressPanel(site.units, this, () => this.drawProgress());
  readonly runner = new TestRunner(() =>
    ({files: this.work.texts, records: this.progress.records, way: this.work.way.current}));
  readonly types = new TypeService(this.work);
  readonly editor = new Editor(this.work, this.types);
  readonly runView: RunView = new RunView(this);
  readonly console: ConsolePanel = new ConsolePanel(this);
  private readonly background: BackgroundTests = new BackgroundTests(this);
  readonly stepTests = new StepTests(token => this.play(token));
  readonly navigation: Navigation = new Navigation(site, this);
  private readonly tests: TestsPanel = new TestsPanel(this);

  get unit(): SiteUnit {
    return this.navigation.current.unit;
  }

  start(): void {
    if (!site.isCourse && hasShortWay(site.units.map(unit => ({unit})))) this.work.way.offer();
    this.work.way.watch(() => this.onNewWay());
    startPanes(this.storage);
    startResultTabs();
    keepWorkSaved(this.work, this.storage);
    byId('lab-name').onclick = () => this.showProgress();
    byId('skip').onclick = () => this.editor.focus();
    byId('files').onclick = () => new FilesDialog(site, this.work, this.editor).show();
    byId('progress').onclick = () => this.showProgress();
    byId('saved').onclick = () => showVersions(this);
    byId('hand-in').onclick = () => this.handIn();
    addEventListener('unhandledrejection', ({reason}) => showNotice((reason as Error).message));
    addEventListener('keydown', event => {
      if (isForInputMethod(event)) return;
      if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(event.key)) return;
      event.preventDefault();
      if (this.console.ownsOpenFile) this.console.runOpenFile();
      else this.tests.runSoon(0);
    });
    addEventListener('online', () => this.onReconnect());
    reportFailure(this.navigation.start());
    if (this.runner.hasCrashed) this.tests.pauseAfterCrash();
  }

  goTo(path: string, line?: number): void {
    closeDialog();
    void this.editor.goTo(path, line);
  }

  /** Without a lab, the scope is added to that of the open screen. */
  test(lab: string | undefined, scope: TestScope): void {
    closeDialog();
    if (lab === undefined) return this.tests.choose({...this.tests.scope, ...scope});
    const unit = findUnit(site.units, lab);
    if (unit === undefined) return showNotice(`This site has no lab "${lab}".`);
    this.navigation.goToTests(unit, scope.step);
    this.tests.choose(scope);
  }

  listTests(): void {
    for (const group of byId('test-list').querySelectorAll('details')) group.open = true;
    byId('step-tests').scrollIntoView();
  }

  askForToken(): void {
    showDialog('Replay', createReplayForm(this));
  }

  lectureTitle(name: string): string | undefined {
    return site.lectures.find(lecture => lecture.name === name)?.title;
  }

  canPlay(name: string): boolean {
    return /-s\d+-/.test(name) || this.lectureTitle(name) !== undefined;
  }

  /** @param name a lecture, a token, or a picture's file that a report names. */
  play(name: string): void {
    if (this.lectureTitle(name) === undefined) this.replay(name);
    else reportFailure(openLecture(name, this.runner));
  }

  replay(token: string): void {
    closeDialog();
    this.runView.replay(token);
  }

  showProgress(): void {
    showDialog('The course', drawMap(this.course), ...drawMapNotes(site));
    byId('map').querySelector('.current')!.scrollIntoView({block: 'nearest'});
  }

  /** The map then shows the way, because a command in a text has no other answer. */
  chooseWay(way: WayName): void {
    this.work.way.choose(way);
    this.showProgress();
  }

  keepPassingStep(records: RecordsByUnit = {}): void {
    const title = namePassingStep(this.unit, records[this.unit.id]);
    if (title !== undefined) this.work.keepPassingStep(title, this.unit.files);
  }

  handIn(): void {
    downloadHandIn(this.work, site);
  }

  private onEdit(): void {
    this.editor.refresh();
    this.tests.runSoon();
    this.background.noteEdit();
    this.drawProgress();
  }

  private onNewWay(): void {
    this.tests.runSoon(0);
    this.background.noteEdit();
    this.drawProgress();
    if (document.querySelector('dialog[open] #map:focus-within')) this.showProgress();
  }

  onEnter(scope: TestScope): void {
    this.drawProgress();
    this.stepTests.clear();
    selectResultTab('problem');
    byId('report').replaceChildren();
    this.tests.choose(scope);
  }

  onReconnect(): void {
    this.tests.retry();
  }

  get course(): CourseState {
    const standings = site.units.map(unit => this.progress.standing(unit));
    const outdatedUnits = site.units.filter(unit => this.progress.needsTests(unit));
    return {...this.navigation.position, choice: this.work.way, standings, outdatedUnits};
  }

  private drawProgress(): void {
    const {course} = this;
    const isOnWay = course.way === 'short' && !isShortWayFinished(course.standings);
    byId('progress').textContent =
      isOnWay ? describeStepsLeft(course) : describePoints(course.standings);
    if (hasUntestedPoints(course)) byId('progress').append(makeTag('small', {}, UNTESTED));
    // The tests in the background may add points while a passing card is in sight.
    redrawPoints(course);
    drawWaySwitch(course.choice);
    drawWayNote(course);
    drawStepBar(course, this.progress.standing(this.unit));
    drawStepNotice(course);
    const map = document.querySelector('dialog[open] #map:not(:focus-within)');
    map?.replaceWith(drawMap(course));
  }
}

new LabsPage().start();
