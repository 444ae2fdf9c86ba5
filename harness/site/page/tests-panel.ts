/**
 * Runs the open lab's tests whenever typing pauses.
 *
 * Promises: a verdict is never shown for an older text than the editor's. The tests wait only
 * briefly for the type checker: if it finds errors later, they start again with those.
 * Read next: report-view.ts; test-runner.ts.
 */
import type {TypeErrorLine} from '../../report/report-ending';
import {counted} from '../../world/text-layout';
import type {Answer, Done, Picture, TestVerdict} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import {byId} from './elements';
import {linkText} from './linked-text';
import type {Actions, TestScope} from './linked-text';
import type {PicturePanel} from './picture-panel';
import type {ProgressPanel} from './progress-panel';
import {showVerdict, sumUpVerdicts, TerminalView} from './report-view';
import type {StepTests} from './steps/step-tests';
import type {TestRunner} from './test-runner';
import type {TypeService} from './type-service';

const PAUSE_MS = 500;
const TYPES_WAIT_MS = 300;

interface Page extends Actions {
  readonly unit: SiteUnit;
  readonly runner: TestRunner;
  readonly types: TypeService;
  readonly picture: PicturePanel;
  readonly stepTests: StepTests;
  readonly progress: ProgressPanel;
  keepPassingStep(records: Done['records']): void;
}

interface Run {
  readonly report: TerminalView;
  readonly verdicts: TestVerdict[];
  readonly typeErrors: readonly TypeErrorLine[];
  hasPicture: boolean;
}

export class TestsPanel {
  scope: TestScope = {};
  private current: Run | undefined;
  /** Only the newest timer may start a run. */
  private timer = 0;

  constructor(private readonly page: Page) {
    byId('run').onclick = () => {
      if (byId('verdict').className === 'running') this.stop();
      else this.runSoon(0);
    };
  }

  choose(scope: TestScope): void {
    this.scope = scope;
    byId('output').scrollTop = 0;
    this.runSoon(0);
  }

  runSoon(delayMs = PAUSE_MS): void {
    this.outdate();
    this.page.picture.isPinned = false;
    // A hidden tab gets no frame, so it does not repeat the runs of another tab.
    const timer = window.setTimeout(() => requestAnimationFrame(() => {
      if (timer === this.timer) void this.run();
    }), delayMs);
    this.timer = timer;
  }

  private async run(): Promise<void> {
    const {timer, page} = this;
    const checked = page.types.findErrors(page.unit.files).catch(() => []);
    const impatience = setTimeout(() => {
      if (timer === this.timer) this.start([]);
    }, TYPES_WAIT_MS);
    const errors = await checked;
    clearTimeout(impatience);
    if (timer !== this.timer) return;
    const syntaxError = errors.find(error => error.isSyntax);
    if (syntaxError !== undefined) this.waitForSyntax(syntaxError);
    else if (this.current === undefined || errors.length > 0) this.start(errors);
  }

  /** A pause in the middle of a line must not take away the report that the student works from. */
  private waitForSyntax({file, line, text, hint}: TypeErrorLine): void {
    this.outdate();
    showVerdict('Syntax error', 'open');
    byId('activity').append(...linkText(`${file}:${line} ${hint ?? text}`, this.page));
  }

  private stop(): void {
    this.timer = 0;
    this.page.runner.stop('You have stopped the tests.');
    showVerdict('Stopped', 'open');
  }

  pauseAfterCrash(): void {
    this.timer = 0;
    this.outdate();
    showVerdict('Paused', 'open');
    byId('report').textContent = 'This tab ended during the last tests. Your code may have used ' +
      'up the memory. Change it, or press Run.';
  }

  private outdate(): void {
    this.current = undefined;
    byId('report').className = 'outdated';
    this.page.stepTests.outdate();
    if (byId('verdict').className !== 'running') showVerdict('Testing…', 'running');
  }

  private start(typeErrors: readonly TypeErrorLine[]): void {
    const {page} = this;
    const report = new TerminalView(byId('report'), page);
    const run: Run = {report, typeErrors, verdicts: [], hasPicture: false};
    this.outdate();
    this.current = run;
    page.runner.start({...this.scope, kind: 'test', lab: page.unit.word, typeErrors}, answer => {
      if (run === this.current) this.receive(run, answer);
    });
  }

  private receive(run: Run, answer: Answer): void {
    if (answer.kind === 'output') run.report.print(answer.text);
    if (answer.kind === 'done') this.finish(run, answer);
    if (answer.kind === 'plan') this.page.stepTests.plan(answer.tests);
    if (answer.kind === 'verdict') {
      this.page.stepTests.tick(answer.test);
      run.verdicts.push(answer.test);
      byId('activity').textContent = sumUpVerdicts(run.verdicts);
    }
    if (answer.kind === 'picture' && hasCluster(answer.picture)) {
      run.hasPicture = true;
      this.page.picture.show(answer.picture);
    }
    if (answer.kind === 'refused') {
      run.report.print(`\n${answer.reason}`);
      run.report.draw();
      showVerdict('No result', 'failed');
    }
  }

  private finish(run: Run, {hasPassed, records = {}}: Done): void {
    const {verdicts, typeErrors} = run;
    let sum = sumUpVerdicts(verdicts);
    if (typeErrors.length > 0) sum += `, ${counted(typeErrors.length, 'type error')}`;
    const hasFailed = typeErrors.length > 0 || verdicts.some(test => test.verdict === 'failed');
    run.report.draw();
    this.page.progress.save(records);
    this.page.keepPassingStep(records);
    if (!run.hasPicture) void this.page.picture.fallBack(this.page.unit.lecture);
    if (hasPassed) {
      showVerdict(sum, 'passed');
    } else {
      showVerdict(sum, hasFailed ? 'failed' : 'open');
      if (hasFailed) byId('activity').append(...run.report.linkLastPlace());
    }
  }
}

/** A test of a single object, as in lab 1, would be drawn as one empty circle. */
function hasCluster({runs}: Picture): boolean {
  return runs.some(({timeline}) => timeline.boxes.length > 1 || timeline.entries.length > 0);
}
