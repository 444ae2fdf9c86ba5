/**
 * Finds edits that pass a test by switching off what it is about, such as taking no snapshot.
 *
 * An edit avoids a test if a function that the failure names ran before it, and no longer runs.
 * Functions that their own file calls are exempt, because a true fix often ends such a call: a
 * candidate with too few votes no longer calls becomeLeader.
 * The search keeps such an edit, but notes which functions it skips.
 * Read next: repair-search.ts; bypasses.ts.
 */
import {instrument} from '../../host/instrumenter/insertion';
import {Reach} from '../../host/reach';
import type {Guard} from '../../host/watchdog';
import type {RerunBudget} from '../../scenario/rerun-budget';
import type {Subject} from '../../scenario/subject';
import type {EditedFile} from '../code/parsed-file';
import {blameIn} from '../ranking/clues';
import type {Evidence} from '../ranking/evidence';
import type {SourceFunction} from '../ranking/functions';
import {TrialRuns} from './trial-runs';
import type {TrialTest} from './trial-runs';

/** Direct tests and the failure's neighbours begin a sample, so a few tests are enough. */
const SAMPLE_TESTS_MAX = 20;

/** Lists the functions that the told failure names, and that only other files call. */
export function listTestedFunctions(evidence: Evidence): readonly SourceFunction[] {
  const {named} = blameIn(evidence.failing[0]!, evidence);
  // Calls are matched by name, so a method that delegates to its namesake seems to call itself.
  const helpers = evidence.functions
    .flatMap(caller => caller.callees.filter(callee => callee !== caller));
  return named.filter(candidate => !helpers.includes(candidate));
}

export class AvoidanceCheck {
  private readonly reach = new Reach();
  private readonly runs: TrialRuns;
  private readonly ranByTest = new Map<TrialTest, readonly SourceFunction[]>();

  constructor(
    private readonly watched: readonly SourceFunction[],
    subject: Subject, watchdog: Guard, budget: RerunBudget,
  ) {
    this.runs = new TrialRuns(subject, watchdog, budget, this.reach);
  }

  /**
   * Loads an edit, and lists the watched functions that run in a test only without it.
   *
   * @param shownAs the edited file, as failures name it.
   */
  async listSkipped(
    test: TrialTest, edited: EditedFile, shownAs: string,
  ): Promise<readonly SourceFunction[]> {
    if (!this.ranByTest.has(test)) {
      this.runs.unload();
      this.ranByTest.set(test, await this.watchedThatRun(test) ?? []);
    }
    const marks = this.reach.marksFor(shownAs, edited.code);
    this.runs.load({file: edited.file, code: instrument(edited.code, marks)});
    const after = await this.watchedThatRun(test);
    if (after === undefined) return [];
    return this.ranByTest.get(test)!.filter(known => !after.includes(known));
  }

  /** Whether the loaded edit keeps one of these functions from running in other tests too. */
  async switchesOff(
    skipped: readonly SourceFunction[], sample: readonly TrialTest[],
  ): Promise<boolean> {
    const unseen = new Set(skipped);
    for (const test of sample.slice(0, SAMPLE_TESTS_MAX)) {
      if (unseen.size === 0) break;
      for (const known of await this.watchedThatRun(test) ?? []) unseen.delete(known);
    }
    return unseen.size > 0;
  }

  close(): Promise<void> {
    return this.runs.close();
  }

  /** Undefined if the run was given up. */
  private async watchedThatRun(test: TrialTest): Promise<readonly SourceFunction[] | undefined> {
    const verdict = await this.runs.run(test);
    const {statements, ran} = this.reach.take();
    if (verdict === 'unclear') return undefined;
    return this.watched.filter(({file, name}) =>
      ran.some(mark => statements[mark]?.file === file && statements[mark].inside === name));
  }
}
