/**
 * Shows one run, and keeps its pictures, its list of steps and the editor's marks at the same step.
 *
 * Promises: lines are looked up only once the student explores the run, and never after an edit.
 * A card has no picture but that of its own run.
 * Read next: step-list.ts; line-marks.ts; tutor/player/page/small-player.ts.
 */
import {listEvents} from '../../../../feedback/picture/listed-events';
import {showsCluster} from '../../../../feedback/picture/timeline';
import {byId, makeTag, showDialog} from '../../../../tutor/player/page/elements';
import {eventAddress} from '../../engine/event-address';
import type {EventAddress} from '../../engine/event-address';
import {isLastAnswer} from '../../engine/messages';
import type {Picture} from '../../engine/messages';
import type {CodePlace} from '../../../../feedback/failure/failure-card';
import type {RanLine} from '../../engine/step-lines';
import {showPlayer} from '../lazy-player';
import type {LazyPlayer} from '../lazy-player';
import type {Actions} from '../linked-text';
import {TerminalView} from '../report-view';
import {showResultTab} from '../result-tabs';
import type {TestRunner} from '../test-runner';
import {openLargePicture} from './large-picture';
import type {LineMarks} from './line-marks';
import {prose} from './prose';
import {StepList} from './step-list';

const NO_RUN = 'There is no run to step through.';

interface Page extends Actions {
  readonly runner: TestRunner;
  readonly editor: {readonly marks: LineMarks};
}

interface OpenRun {
  readonly picture: Picture;
  readonly steps: readonly EventAddress[];
  step: number;
  isOutdated?: boolean;
  lineSearch?: Promise<void>;
  linesByStep?: readonly (readonly RanLine[])[];
}

type Slot = 'picture' | 'steps-picture';

export class RunView {
  private readonly list: StepList;
  private readonly picturesBySlot = new Map<Slot, LazyPlayer>();
  private cardRun: OpenRun | undefined;
  /** This is the card's run, unless the student has asked for another. */
  private listedRun: OpenRun | undefined;
  /** Only the answer to the newest request is shown. */
  private requestCount = 0;
  /** A replay waits for running tests, and their result must not cancel it. */
  private awaitedToken: string | undefined;

  constructor(private readonly page: Page) {
    this.list = new StepList(page, step => this.explore(this.listedRun, step));
    byId('steps-large').onclick = () => this.enlarge(this.listedRun);
    byId('steps-text').onclick = () => this.showText();
    byId('steps-other').onclick = () => page.askForToken();
    new ResizeObserver(() => this.exploreIfListed()).observe(byId('steps'));
    this.show(undefined);
  }

  /** Shows the run of the card, at its last step. */
  show(picture: Picture | undefined): void {
    this.requestCount++;
    this.cardRun = picture && openRun(picture);
    this.mount('picture', this.cardRun);
    if (this.awaitedToken === undefined) this.showSteps(this.cardRun);
    else this.requestSteps(this.awaitedToken);
  }

  /** Repeats the run of the card, because only the first problem comes with its picture. */
  load(token: string, onShown: () => void): void {
    this.show(undefined);
    this.request(token, picture => {
      this.show(picture);
      this.exploreIfListed();
      onShown();
    });
  }

  /** Opens any run in the tab "Steps". */
  replay(token: string): void {
    this.requestSteps(token);
    showResultTab('steps');
  }

  outdate(): void {
    this.requestCount++;
    if (this.cardRun !== undefined) this.cardRun.isOutdated = true;
    if (this.listedRun !== undefined) this.listedRun.isOutdated = true;
    this.page.editor.marks.clear();
  }

  enlarge(run = this.cardRun): void {
    if (run === undefined) return;
    const {title, runs, claim} = run.picture;
    const onStep = (step: number): void => this.explore(run, step);
    openLargePicture(`Test: ${title}`, {runs, onStep, caption: claim, step: run.step});
  }

  /** Moves the card's run to the last step in which a function ran. */
  seek({name, file}: CodePlace): void {
    const run = this.cardRun;
    if (run === undefined) return;
    void this.findLines(run).then(() => {
      const step = (run.linesByStep ?? [])
        .findLastIndex(lines => lines.some(line => line.name === name && line.file === file));
      if (step >= 0) this.explore(run, step);
    });
  }

  /** Moves to a step, and marks its lines. The picture in `source` is there already. */
  private explore(run: OpenRun | undefined, step = run?.step ?? 0, source?: Slot): void {
    if (run === undefined) return;
    if (run !== this.cardRun && run !== this.listedRun) return;
    const hasMoved = step !== run.step;
    run.step = step;
    if (run !== this.listedRun) this.showSteps(run);
    for (const [slot, mounted] of this.picturesBySlot) {
      const hasRun = slot === 'steps-picture' || run === this.cardRun;
      if (hasMoved && hasRun && slot !== source) mounted.goToStep(step);
    }
    this.markStep(run);
    if (run.linesByStep === undefined) void this.findLines(run).then(() => this.markStep(run));
  }

  private exploreIfListed(): void {
    if (byId('steps').clientWidth > 0) this.explore(this.listedRun);
  }

  private requestSteps(token: string): void {
    this.awaitedToken = token;
    this.request(token, picture => {
      this.showSteps(openRun(picture));
      this.exploreIfListed();
    });
  }

  private request(token: string, onPicture: (picture: Picture) => void): void {
    const number = ++this.requestCount;
    this.showSteps(undefined, 'Running it again…');
    this.page.runner.start({kind: 'draw', token}, answer => {
      if (number !== this.requestCount) return;
      if (answer.kind !== 'progress' && answer.kind !== 'slow') this.awaitedToken = undefined;
      if (answer.kind === 'picture') onPicture(answer.picture);
      if (answer.kind === 'refused') this.showSteps(undefined, answer.reason);
    });
  }

  private mount(slot: Slot, run: OpenRun | undefined): void {
    const element = byId(slot);
    this.picturesBySlot.get(slot)?.destroy();
    this.picturesBySlot.delete(slot);
    element.hidden = true;
    if (run === undefined || !isDrawable(run)) return;
    element.hidden = false;
    const {picture: {runs}, step} = run;
    const onStep = (next: number): void => this.explore(run, next, slot);
    this.picturesBySlot.set(slot, showPlayer(element, {runs, step, onStep, isSmall: true}));
  }

  private showSteps(run: OpenRun | undefined, textIfNone = NO_RUN): void {
    this.listedRun = run;
    this.page.editor.marks.clear();
    this.mount('steps-picture', run);
    byId('steps-large').hidden = byId('steps-picture').hidden;
    byId('steps-text').hidden = run === undefined;
    const title = run === undefined ? textIfNone : describeOutcome(run.picture);
    byId('steps-title').replaceChildren(...prose(title));
    if (run === undefined) return this.list.show([]);
    const {timeline} = run.picture.runs[0]!;
    const {events, firstEvent} = timeline;
    this.list.show(listEvents(timeline).map(number => events[number - firstEvent]!));
    this.list.select(run.step, []);
  }

  private async findLines(run: OpenRun): Promise<void> {
    const {picture: {token}, steps} = run;
    if (token === undefined || run.isOutdated) return;
    run.lineSearch ??= new Promise(resolve => {
      this.page.runner.start({kind: 'lines', token, steps}, answer => {
        if (answer.kind === 'lines') run.linesByStep = answer.linesByStep;
        if (answer.kind === 'overtaken') delete run.lineSearch;
        if (isLastAnswer(answer)) resolve();
      });
    });
    await run.lineSearch;
  }

  private markStep(run: OpenRun): void {
    const {steps, step} = run;
    const address = steps[step];
    if (run !== this.listedRun || address === undefined) return;
    const lines = listCurrentLines(run);
    this.list.select(step, lines);
    // A step of a single object has many calls, and a line shows the last of them.
    const subject = isDrawable(run) ? address.box : 'last time';
    this.page.editor.marks.show(`${subject} in step ${step + 1} of the run`, lines);
  }

  private showText(): void {
    const token = this.listedRun?.picture.token;
    if (token === undefined) return;
    const block = makeTag('pre', {id: 'replay-text'}, 'Running it again…');
    const view = new TerminalView(block, this.page);
    showDialog('Every step as text', block);
    this.page.runner.start({kind: 'replay', token}, answer => {
      if (answer.kind === 'output') view.print(answer.text);
      if (answer.kind === 'refused') view.print(answer.reason);
    });
  }
}

function openRun(picture: Picture): OpenRun {
  const {timeline} = picture.runs[0]!;
  const steps = listEvents(timeline).map(number => eventAddress(timeline, number));
  return {picture, steps, step: steps.length - 1};
}

function listCurrentLines(run: OpenRun): readonly RanLine[] {
  if (run.isOutdated) return [];
  // The picture may lack events of its first instant, so an address there may name another event.
  if (run.steps[run.step]?.atMs === run.picture.cutAtMs) return [];
  return run.linesByStep?.[run.step] ?? [];
}

function describeOutcome({claim, title}: Picture): string {
  return claim ?? `Passes: ${title}`;
}

/** A test of a single object, as in lab 1, would be drawn as one empty circle. */
function isDrawable({picture, steps}: OpenRun): boolean {
  return steps.length > 0 && showsCluster(picture.runs[0]!.timeline);
}
