/**
 * How far a run of the grader is: a bar when a person watches, a line a submission when not.
 *
 * Read next: grade.ts.
 */
import {print} from '../../../cli/leave';
import {sandboxLines} from '../../grading/sandbox-tier';
import {troubleOf} from '../../reports/remarks';
import {tidy} from '../../../feedback/report/look';
import type {Look} from '../../../feedback/report/look';
import {progress} from '../../../system/progress';
import type {Grade} from '../../../grade/model/grade';
import type {RunStart, RunWatcher} from '../../model/run-watcher';
import {tourSandboxLines} from './sample-tour';
import type {TourTable} from './sample-tour';

const BAR_WIDTH = 24;

export class GradeProgress implements RunWatcher {
  private count = 0;
  private jobs = 1;
  private known = 0;
  private graded = 0;
  private failed = 0;
  private startedAt = 0;

  /**
   * @param isWatched whether a person's terminal takes what is printed.
   * @param tour is given by `npm start`, whose rows replace the usual lines.
   */
  constructor(
    private readonly look: Look, private readonly isWatched: boolean,
    private readonly tour?: TourTable,
  ) {}

  /** Submissions that are done, now or before. */
  get done(): number {
    return this.known + this.graded;
  }

  onSandboxSearch(): void {
    this.tellSetUp('Looking for a sandbox');
  }

  onControl(): void {
    this.tellSetUp('Checking the grader on the kit\'s own solution');
  }

  private tellSetUp(activity: string): void {
    if (this.tour !== undefined && !this.isWatched) print(`${activity}.`);
    else progress.show(activity);
  }

  onStart({count, jobs, sandbox, programs, damaged, isPolicyGone}: RunStart): void {
    this.count = count;
    this.jobs = jobs;
    this.startedAt = Date.now();
    if (this.tour === undefined) print(...sandboxLines(sandbox, programs));
    else print(...tourSandboxLines(sandbox));
    if (damaged.length > 0) {
      print(`Lines ${damaged.join(', ')} of the journal cannot be read and are ignored.`);
    }
    if (isPolicyGone) {
      print('The last run here had another policy, and this one is empty: the defaults now ' +
        'decide all points and dates. Name the former --policy to get them back.');
    }
    this.draw();
  }

  onKnown(name: string): void {
    this.known++;
    if (this.isWatched || this.tour !== undefined) this.draw();
    else print(`  ${this.position()}  ${tidy(name, this.look)}  graded before, unchanged`);
  }

  onGraded(grade: Grade, hasRivals = false): void {
    this.graded++;
    const trouble = troubleOf(grade);
    if (trouble !== undefined) this.failed++;
    if (this.tour !== undefined) {
      if (this.graded === 1) print('');
      print(...this.tour.add(grade).map(line => tidy(line, this.look)));
    } else if (!this.isWatched || trouble !== undefined) {
      print(`  ${this.position()}  ${tidy(grade.submission, this.look)}  ` +
        tidy(trouble ?? describePoints(grade, hasRivals), this.look));
    }
    this.draw();
  }

  /** The watcher shows no points, because a later attempt may replace them. */
  watchEarlierRound(round: number, roundCount: number): RunWatcher {
    let count = 0;
    let done = 0;
    const show = (suffix = ''): void => {
      const line = `Earlier submissions, round ${round} of ${roundCount}: ${done} of ${count} done`;
      if (this.isWatched) progress.show(line);
      else print(`  ${line}${suffix}`);
    };
    const advance = (name: string): void => {
      done++;
      show(` (${tidy(name, this.look)})`);
    };
    return {
      onControl: () => this.onControl(),
      onStart: start => {
        count = start.count;
        show();
      },
      onKnown: advance,
      onGraded: ({submission}) => advance(submission),
    };
  }

  private position(): string {
    return `${this.done} of ${this.count}`;
  }

  private draw(): void {
    if (this.done === this.count) return progress.show('Writing the reports');
    const full = Math.floor(BAR_WIDTH * this.done / Math.max(1, this.count));
    const bar = '#'.repeat(full).padEnd(BAR_WIDTH, '-');
    const said = [`${this.position()} done`, `${this.failed} failed`, ...this.timeLeft()];
    progress.show(`${bar}  ${said.join(', ')}`);
  }

  /** By how long those that were graded now took. */
  private timeLeft(): readonly string[] {
    if (this.graded === 0) return [];
    // When the first job ends, the others have worked just as long.
    const firstRound = Math.min(this.jobs, this.count - this.known);
    const each = (Date.now() - this.startedAt) / Math.max(this.graded, firstRound);
    const seconds = Math.round(each * (this.count - this.done) / 1000);
    return [seconds < 90 ? `${seconds} s left` : `${Math.round(seconds / 60)} min left`];
  }
}

function describePoints(grade: Grade, hasRivals: boolean): string {
  const outOf = `of ${grade.pointsMost} points${knownIn(grade)}`;
  if (!hasRivals && grade.awaitingTime === undefined) return `${grade.total} ${outOf}`;
  return `${grade.points} ${outOf} (before lateness and other submissions)`;
}

/** How much of it did not have to be run. */
function knownIn({labs, times}: Grade): string {
  const known = Object.values(times?.known ?? {}).reduce((sum, count) => sum + count, 0);
  const all = labs.reduce((sum, {scenarios}) => sum + scenarios.length, 0);
  return known === 0 ? '' : `, ${known} of ${all} test results reused from identical code`;
}
