/**
 * Runs the open lab's tests whenever typing pauses.
 *
 * Promises: a verdict is never shown for an older text than the editor's. The tests wait only
 * briefly for the type checker: if it finds errors later, they start again with those.
 * Read next: problems/result-cards.ts; report-view.ts; test-runner.ts.
 */
import {button, byId} from '../../../tutor/player/page/elements';
import type {TypeErrorLine} from '../../../feedback/report/report-ending';
import {describeStoppedTest} from '../../../feedback/report/slow-notice';
import {counted} from '../../../world/text-layout';
import type {Answer, Done, Picture, PlannedTest, TestVerdict} from '../engine/messages';
import type {ProblemCard} from '../engine/problem-cards';
import {linkText} from './linked-text';
import type {TestScope} from './linked-text';
import type {Card, CardActions} from './problems/card';
import {ResultCards} from './problems/result-cards';
import type {RunView} from './problems/run-view';
import {
  describePostponed, noteCard, passedCard, typeErrorCard, unwrittenCard,
} from './problems/status-cards';
import type {ProgressPanel} from './progress-panel';
import {showVerdict, sumUpVerdicts, TerminalView} from './report-view';
import type {CourseState} from './steps/course-map';
import {RUN_MY_CODE, isBeforeLaterLabs, isLastStepOfShortWay, linkOn} from './steps/route';
import type {Position} from './steps/route';
import type {StepTests} from './steps/step-tests';
import {WHAT_IS_LEFT, drawLink} from './steps/way-view';
import type {TestRunner} from './test-runner';
import type {TypeService} from './type-service';

const PAUSE_MS = 500;
const TYPES_WAIT_MS = 300;
const STOPPED = 'You have stopped the tests.';
const CRASHED = 'This tab ended during the last tests. Your code may have used up the memory. ' +
  'Change it, or run it again.';

interface Page extends CardActions {
  readonly course: CourseState;
  readonly runner: TestRunner;
  readonly types: TypeService;
  readonly runView: RunView;
  readonly navigation: {readonly position: Position};
  readonly stepTests: StepTests;
  readonly progress: ProgressPanel;
  keepPassingStep(records: Done['records']): void;
}

interface Run {
  readonly report: TerminalView;
  readonly verdicts: TestVerdict[];
  readonly typeErrors: readonly TypeErrorLine[];
  /** These cards of failed tests are shown if the run is stopped. */
  readonly failuresByName: Map<string, ProblemCard>;
  plan: readonly PlannedTest[];
  problems: readonly ProblemCard[];
  picture?: Picture;
}

export class TestsPanel {
  scope: TestScope = {};
  private readonly cards: ResultCards;
  private current: Run | undefined;
  /** Only the newest timer may start a run. */
  private timer = 0;
  private slowNotice: readonly string[] = [];
  private isRefused = false;

  constructor(private readonly page: Page) {
    this.cards = new ResultCards(page, page.runView);
    byId('run').onclick = () => {
      if (byId('verdict').className === 'running') this.stop();
      else this.runSoon(0);
    };
  }

  choose(scope: TestScope): void {
    this.scope = scope;
    byId('output').scrollTop = 0;
    this.cards.show(noteCard('Testing…', 'The tests run by themselves whenever you stop typing.'));
    this.runSoon(0);
  }

  runSoon(delayMs = PAUSE_MS): void {
    this.outdate();
    // A hidden tab gets no frame, so it does not repeat the runs of another tab.
    const timer = window.setTimeout(() => requestAnimationFrame(() => {
      if (timer === this.timer) void this.run();
    }), delayMs);
    this.timer = timer;
  }

  /** Repeats a run that has ended without a result, as one does if its scripts cannot load. */
  retry(): void {
    if (this.isRefused) this.runSoon(0);
  }

  private async run(): Promise<void> {
    const {timer, page} = this;
    const checked = page.types.findErrors(page.unit).catch(() => []);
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

  private waitForSyntax(error: TypeErrorLine): void {
    this.outdate();
    showVerdict('Syntax error', 'open');
    this.cards.showSyntaxError(error);
  }

  private stop(): void {
    this.timer = 0;
    const run = this.current;
    this.current = undefined;
    this.page.runner.stop(STOPPED);
    this.showStopped(run, 'Stopped', STOPPED);
  }

  pauseAfterCrash(): void {
    this.timer = 0;
    this.outdate();
    this.showNoResult('Paused', CRASHED);
  }

  private showStopped(run: Run | undefined, verdict: string, reason: string): void {
    const notice = describeStoppedTest(this.slowNotice);
    run?.report.print(`\n${reason}`);
    run?.report.draw();
    if (run === undefined || run.failuresByName.size === 0) {
      this.showSlowNotice(notice);
      return this.showNoResult(verdict, reason);
    }
    this.showSlowNotice([`${reason} The card is about a test that had failed by then.`, ...notice]);
    showVerdict(`Stopped: ${sumUpVerdicts(run.verdicts)}`, 'failed');
    const failures = run.plan.flatMap(({name}) => run.failuresByName.get(name) ?? []);
    const problems = failures.filter(({claim}, position) =>
      position === failures.findIndex(other => other.claim === claim));
    this.cards.showProblems({problems, typeErrors: run.typeErrors});
  }

  private showNoResult(verdict: string, reason: string): void {
    showVerdict(verdict, 'open');
    this.cards.show(noteCard(verdict, reason, button('Run again', () => this.runSoon(0))));
  }

  private outdate(): void {
    this.current = undefined;
    this.isRefused = false;
    this.page.runner.outdateTests();
    byId('report').className = 'outdated';
    this.showSlowNotice([]);
    this.cards.outdate();
    this.page.stepTests.outdate();
    if (byId('verdict').className !== 'running') showVerdict('Testing…', 'running');
  }

  private start(typeErrors: readonly TypeErrorLine[]): void {
    const {page} = this;
    const report = new TerminalView(byId('report'), page);
    const run: Run =
      {report, typeErrors, plan: [], verdicts: [], failuresByName: new Map(), problems: []};
    this.outdate();
    this.current = run;
    page.runner.start({...this.scope, kind: 'test', lab: page.unit.word, typeErrors}, answer => {
      if (run === this.current) this.receive(run, answer);
    });
  }

  private receive(run: Run, answer: Answer): void {
    if (answer.kind === 'output') run.report.print(answer.text);
    if (answer.kind === 'slow') this.showSlowNotice(answer.lines);
    if (answer.kind === 'done') this.finish(run, answer);
    if (answer.kind === 'plan') {
      run.plan = answer.tests;
      this.page.stepTests.plan(answer.tests);
    }
    if (answer.kind === 'verdict') {
      this.page.stepTests.tick(answer.test);
      run.verdicts.push(answer.test);
      if (answer.problem !== undefined) run.failuresByName.set(answer.test.name, answer.problem);
      this.showSlowNotice([]);
      byId('activity').textContent = sumUpVerdicts(run.verdicts);
    }
    if (answer.kind === 'explanation') {
      const {problem, picture} = answer;
      const {typeErrors} = run;
      this.cards.showProblems({problems: [problem], picture, typeErrors, isSearching: true});
    }
    if (answer.kind === 'problems') run.problems = answer.problems;
    if (answer.kind === 'picture') run.picture = answer.picture;
    if (answer.kind === 'refused') {
      this.isRefused = run.verdicts.length === 0;
      this.showStopped(run, 'No result', answer.reason);
    }
  }

  private showSlowNotice(lines: readonly string[]): void {
    const notice = byId('slow-notice');
    this.slowNotice = lines;
    notice.hidden = lines.length === 0;
    notice.replaceChildren(...linkText(lines.join('\n'), this.page));
  }

  private finish(run: Run, {hasPassed, records = {}}: Done): void {
    const {verdicts, typeErrors} = run;
    let sum = sumUpVerdicts(verdicts);
    if (typeErrors.length > 0) sum += `, ${counted(typeErrors.length, 'type error')}`;
    const hasFailed = typeErrors.length > 0 || verdicts.some(test => test.verdict === 'failed');
    run.report.draw();
    this.showSlowNotice([]);
    this.page.progress.save(records);
    this.page.keepPassingStep(records);
    if (hasPassed) showVerdict(sum, 'passed');
    else showVerdict(sum, hasFailed ? 'failed' : 'open');
    if (run.problems.length > 0) return this.cards.showProblems(run);
    if (!hasPassed) return this.cards.show(this.unfinishedCard(run));
    this.cards.show(passedCard(verdicts, this.page.course, this.drawWaysOn()), run.picture);
  }

  private unfinishedCard({verdicts, typeErrors}: Run): Card {
    if (typeErrors.length > 0) return typeErrorCard(typeErrors, this.page);
    const waiting = verdicts.flatMap(test => test.notWritten ?? []);
    if (waiting.length > 0) return unwrittenCard(waiting, this.page);
    const postponed = verdicts.filter(test => test.isPostponed);
    if (postponed.length > 0) return noteCard('Postponed', describePostponed(postponed));
    return noteCard('Not run', 'These tests cannot run in a browser, but still count elsewhere.');
  }

  private drawWaysOn(): readonly HTMLElement[] {
    const {position} = this.page.navigation;
    const {progress} = this.page;
    const next = linkOn(position, progress.units.map(unit => progress.standing(unit)));
    if (next === undefined) return [button('Hand in', () => this.page.handIn(), 'primary')];
    if (next === RUN_MY_CODE) {
      return [drawLink(RUN_MY_CODE, 'button primary'), drawLink(WHAT_IS_LEFT, 'button')];
    }
    const nextButton = drawLink({...next, label: `Next: ${next.label}`}, 'button primary');
    if (isBeforeLaterLabs(position)) {
      return [nextButton, drawLink(RUN_MY_CODE, 'button'), drawLink(WHAT_IS_LEFT, 'button')];
    }
    if (!isLastStepOfShortWay(position.current)) return [nextButton];
    return [nextButton, drawLink(RUN_MY_CODE, 'button')];
  }
}
