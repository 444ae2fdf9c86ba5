/**
 * The page of a class while its run is under way: how far it is, and all grades so far.
 *
 * Promises: there from the start of a run and whole at any moment; it takes no more than a fiftieth
 * of the run's time, so a large class has it renewed less often. After Ctrl-C it says how to go on.
 * The end of a run writes the report in its place.
 * Read next: ./html/html-report.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {pageUnderWay} from './html/html-report';
import {classGradesIn} from '../points/class-grades';
import {CannotWrite, journalFile} from '../journal/journal';
import type {RunStart, RunWatcher} from '../model/run-watcher';
import {ownReports} from './writing/report-files';
import {REPORT_PAGE} from './reports';

const RENEWED_MS = 10_000;
/** Of the run's time, what the page may take: one part in so many. */
const SHARE = 50;

export class RunningPage implements RunWatcher {
  private count = 0;
  private done = 0;
  private startedAt = 0;
  private nextAt = 0;

  /** @param now for tests. */
  constructor(
    private readonly outFolder: string, private readonly now = (): number => Date.now(),
  ) {}

  onStart({count}: RunStart): void {
    this.count = count;
    this.startedAt = this.now();
    // One late submission is not worth settling the whole class once more.
    const keepsPage = count === 1 && fs.existsSync(path.join(this.outFolder, REPORT_PAGE));
    if (keepsPage) this.nextAt = Infinity;
    else this.write();
  }

  onGraded(): void {
    this.done++;
    if (this.now() >= this.nextAt) this.write();
  }

  onKnown(): void {
    this.onGraded();
  }

  onStopped(): void {
    this.write(true);
  }

  private write(isStopped = false): void {
    const {count, done, startedAt, outFolder} = this;
    const began = this.now();
    const {grades, absent, run: {policy, kit}} = classGradesIn(journalFile(outFolder));
    const pages = path.join(outFolder, path.dirname(REPORT_PAGE), 'submissions');
    const progress = {
      count, done, isStopped, absent, startedAt: new Date(startedAt).toISOString(),
      writtenAt: new Date(began).toISOString(),
      hasPage: (file: string): boolean => fs.existsSync(path.join(pages, `${file}.html`)),
    };
    try {
      ownReports(outFolder).write(REPORT_PAGE, pageUnderWay(grades, {policy, kit, progress}));
    } catch (error) {
      // Whatever is wrong with the folder, the journal or the report will say it.
      if (!(error instanceof CannotWrite)) throw error;
    }
    const ended = this.now();
    this.nextAt = ended + Math.max(RENEWED_MS, SHARE * (ended - began));
  }
}

/** Several watchers of one run. */
export function watchedBy(...watchers: readonly RunWatcher[]): RunWatcher {
  return {
    onControl: () => watchers.forEach(one => one.onControl?.()),
    onStart: start => watchers.forEach(one => one.onStart?.(start)),
    onGraded: (grade, hasRivals) => watchers.forEach(one => one.onGraded?.(grade, hasRivals)),
    onKnown: name => watchers.forEach(one => one.onKnown?.(name)),
    onStopped: () => watchers.forEach(one => one.onStopped?.()),
  };
}
