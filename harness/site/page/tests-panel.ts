/**
 * Runs the open lab's tests whenever typing pauses.
 *
 * Promises: a verdict is never shown for an older text than the editor's. The tests do not wait
 * for the type checker: if it finds errors, they start again with those.
 * Read next: report-view.ts; test-runner.ts.
 */
import type {TypeErrorLine} from '../../report/report-ending';
import {counted} from '../../world/text-layout';
import type {Answer, Done, TestVerdict} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import {byId} from './elements';
import type {Actions, TestScope} from './linked-text';
import type {PicturePanel} from './picture-panel';
import type {ProgressPanel} from './progress-panel';
import {showTestList, showVerdict, sumUpVerdicts, TerminalView} from './report-view';
import type {TestRunner} from './test-runner';
import type {TypeService} from './type-service';

const PAUSE_MS = 500;

interface Page extends Actions {
  readonly unit: SiteUnit;
  readonly runner: TestRunner;
  readonly types: TypeService;
  readonly picture: PicturePanel;
  readonly progress: ProgressPanel;
}

interface Run {
  readonly report: TerminalView;
  readonly verdicts: TestVerdict[];
  readonly typeErrors: readonly TypeErrorLine[];
  hasPicture: boolean;
}

export class TestsPanel {
  private readonly menu = byId<HTMLSelectElement>('scope');
  private current: Run | undefined;
  private timer = 0;

  constructor(private readonly page: Page) {
    this.menu.onchange = () => page.test(undefined, this.scope);
    byId('list').onclick = () => showTestList(this.current?.verdicts ?? [], page);
    byId('run').onclick = () => {
      const isRunning = this.current !== undefined && byId('verdict').className === 'running';
      if (isRunning) page.runner.stop('You have stopped the tests.');
      else this.run();
    };
    const enlarge = byId('enlarge');
    enlarge.onclick = () => {
      enlarge.ariaPressed = String(enlarge.ariaPressed !== 'true');
    };
  }

  private get scope(): TestScope {
    return JSON.parse(this.menu.value) as TestScope;
  }

  choose(scope: TestScope): void {
    const value = JSON.stringify(scope);
    const options = [new Option('All tests', '{}')];
    for (const {number, title, greps} of this.page.unit.steps) {
      if (greps.length === 0) continue;
      options.push(new Option(`Step ${number}: ${title}`, JSON.stringify({step: number})));
    }
    if (!options.some(option => option.value === value)) {
      options.push(new Option(scope.grep ?? scope.testId ?? 'As in the command', value));
    }
    this.menu.replaceChildren(...options);
    this.menu.value = value;
    byId('output').scrollTop = 0;
    this.runSoon(0);
  }

  runSoon(delayMs = PAUSE_MS): void {
    this.outdate();
    this.page.picture.isPinned = false;
    // A hidden tab gets no frame, so it does not repeat the runs of another tab.
    const timer = window.setTimeout(() => requestAnimationFrame(() => {
      if (timer === this.timer) this.run();
    }), delayMs);
    this.timer = timer;
  }

  run(): void {
    const run = this.start([]);
    void this.page.types.findErrors(this.page.unit.files).then(errors => {
      if (run === this.current && errors.length > 0) this.start(errors);
    });
  }

  pauseAfterCrash(): void {
    this.outdate();
    showVerdict('Paused', 'open');
    byId('report').textContent = 'This tab ended during the last tests. Your code may have used ' +
      'up the memory. Change it, or press Run.';
  }

  private outdate(): void {
    clearTimeout(this.timer);
    this.timer = 0;
    this.current = undefined;
    byId('report').className = 'outdated';
    byId('next').hidden = true;
    if (byId('verdict').className !== 'running') showVerdict('Testing…', 'running');
  }

  private start(typeErrors: readonly TypeErrorLine[]): Run {
    const {page} = this;
    const report = new TerminalView(byId('report'), page);
    const run: Run = {report, typeErrors, verdicts: [], hasPicture: false};
    this.outdate();
    this.current = run;
    page.runner.start({...this.scope, kind: 'test', lab: page.unit.word, typeErrors}, answer => {
      if (run === this.current) this.receive(run, answer);
    });
    return run;
  }

  private receive(run: Run, answer: Answer): void {
    if (answer.kind === 'output') run.report.print(answer.text);
    if (answer.kind === 'done') this.finish(run, answer);
    if (answer.kind === 'verdict') {
      run.verdicts.push(answer.test);
      byId('activity').textContent = sumUpVerdicts(run.verdicts);
    }
    if (answer.kind === 'picture') {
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
    if (!run.hasPicture) void this.page.picture.fallBack(this.page.unit.lecture);
    if (hasPassed) {
      showVerdict(sum, 'passed');
      this.offerNext();
    } else {
      showVerdict(sum, hasFailed ? 'failed' : 'open');
      if (hasFailed) byId('activity').append(...run.report.linkLastPlace());
    }
  }

  private offerNext(): void {
    const {unit, progress} = this.page;
    const step = progress.nextStep(unit);
    const later = progress.units[progress.units.indexOf(unit) + 1];
    const offer = (label: string, lab: string, scope: TestScope): void => {
      const onclick = (): void => {
        this.menu.focus();
        this.page.test(lab, scope);
      };
      Object.assign(byId('next'), {hidden: false, textContent: `Next: ${label}`, onclick});
    };
    if (step !== undefined) offer(`step ${step}`, unit.id, {step});
    else if (this.menu.selectedIndex > 0) offer('all tests', unit.id, {});
    else if (later !== undefined) offer(`lab ${later.id}`, later.id, {});
  }
}
