/**
 * Tests the labs whose records are out of date, so that ticks and points follow the files.
 *
 * Promises: it starts only after a first verdict, and while the student pauses. It has a worker of
 * its own, which an edit or a task of the page ends at once.
 * Read next: progress-panel.ts; test-runner.ts.
 */
import {reportFailure} from '../../../tutor/player/page/elements';
import type {Done, Task} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import type {ProgressPanel} from './progress-panel';
import type {SavedWork} from './saved-work';
import {TestRunner} from './test-runner';
import type {TypeService} from './type-service';

const PAUSE_MS = 2000;

interface Page {
  readonly unit: SiteUnit;
  readonly work: SavedWork;
  readonly runner: TestRunner;
  readonly types: TypeService;
  readonly progress: ProgressPanel;
}

export class BackgroundTests {
  private readonly runner = new TestRunner(() => {
    const {work, progress} = this.page;
    return {files: work.texts, records: progress.records, way: work.way.current};
  });
  /** A lab that hangs, or leaves tests out, is not tried again until the next edit. */
  private readonly triedUnits = new Set<SiteUnit>();
  private hasVerdict = false;
  /** Only the newest timer may run tests. */
  private timer = 0;

  constructor(private readonly page: Page) {
    page.runner.observe((_task, answer) => {
      this.hasVerdict ||= answer?.kind === 'done';
      this.postpone();
    });
  }

  noteEdit(): void {
    this.triedUnits.clear();
    this.postpone();
  }

  private postpone(): void {
    clearTimeout(this.timer);
    // A hidden tab gets no frame, so it does not repeat the runs of another tab.
    const timer = window.setTimeout(() => requestAnimationFrame(() => {
      if (this.hasVerdict && !this.page.runner.isBusy) reportFailure(this.testAll(timer));
    }), PAUSE_MS);
    this.timer = timer;
    this.runner.stop();
  }

  private async testAll(timer: number): Promise<void> {
    const {progress, types, unit: openUnit} = this.page;
    for (const unit of new Set([openUnit, ...progress.units])) {
      if (this.triedUnits.has(unit) || !progress.needsTests(unit)) continue;
      const typeErrors = await types.findErrors(unit).catch(() => []);
      // A pause in the middle of a line must not take away the ticks of all later labs.
      const isTyping = unit === openUnit && typeErrors.some(error => error.isSyntax);
      if (timer !== this.timer || isTyping) return;
      const done = await this.run({kind: 'test', lab: unit.word, typeErrors, isUnreported: true});
      if (timer !== this.timer) return;
      this.triedUnits.add(unit);
      progress.save(done?.records ?? {});
    }
    if (timer === this.timer) this.runner.stop();
  }

  private run(task: Task): Promise<Done | undefined> {
    return new Promise(resolve => this.runner.start(task, answer => {
      if (answer.kind === 'done') resolve(answer);
      if (answer.kind === 'refused') resolve(undefined);
    }));
  }
}
