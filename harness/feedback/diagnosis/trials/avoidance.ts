/**
 * Finds edits that pass a test by switching off what it is about, such as taking no snapshot.
 *
 * An edit avoids a test if a function that the failure names ran before it, and no longer runs.
 * Functions that their own file calls are exempt, because a true fix often ends such a call: a
 * candidate with too few votes no longer calls becomeLeader.
 * The search keeps such an edit, but notes which functions it skips, as a whole or in part.
 * Read next: repair-search.ts; bypasses.ts.
 */
import {instrument} from '../../../host/instrumenter/insertion';
import type {Guard} from '../../../host/limits/watchdog';
import type {RerunBudget} from '../../../scenario/reruns/rerun-budget';
import type {Subject} from '../../../scenario/subject';
import type {EditedFile} from '../code/parsed-file';
import {blameIn} from '../ranking/clues';
import type {Evidence} from '../ranking/evidence';
import type {SourceFunction} from '../ranking/functions';
import {CallLog} from './call-log';
import type {CallWork} from './call-log';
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

type WorkByFunction = ReadonlyMap<SourceFunction, readonly CallWork[]>;

interface LostWork {
  /** These functions no longer run. */
  readonly idle: readonly SourceFunction[];
  /** These still run, but one of their calls leaves out a statement or a branch. */
  readonly shortened: readonly SourceFunction[];
  /** These are shortened, and no other call makes up for it. */
  readonly alwaysShortened: readonly SourceFunction[];
}

const NO_LOST_WORK: LostWork = {idle: [], shortened: [], alwaysShortened: []};

export class AvoidanceCheck {
  private readonly reach = new CallLog();
  private readonly runs: TrialRuns;
  private readonly workByTest = new Map<TrialTest, WorkByFunction | undefined>();

  constructor(
    private readonly watched: readonly SourceFunction[],
    subject: Subject, watchdog: Guard, budget: RerunBudget,
  ) {
    this.runs = new TrialRuns(subject, watchdog, budget, this.reach);
  }

  /**
   * Loads an edit, and lists the watched functions that do less in a test with it.
   * Repeats do not count, because the true fix of a flood calls the same code less often.
   *
   * @param edited must have its source map.
   * @param shownAs the edited file, as failures name it.
   */
  async findLostWork(test: TrialTest, edited: EditedFile, shownAs: string): Promise<LostWork> {
    if (!this.workByTest.has(test)) {
      this.runs.unload();
      this.workByTest.set(test, await this.recordWork(test));
    }
    const marks = this.reach.marksFor(shownAs, edited.code);
    this.runs.load({file: edited.file, code: instrument(edited.code, marks)});
    const before = this.workByTest.get(test);
    const after = await this.recordWork(test);
    if (before === undefined || after === undefined) return NO_LOST_WORK;
    const ran = [...before.keys()];
    const shortened = ran.filter(known =>
      after.has(known) && losesWork(before.get(known)!, after.get(known)!));
    const alwaysShortened = shortened.filter(known =>
      runsLess(mergeCalls(after.get(known)!), mergeCalls(before.get(known)!)));
    return {idle: ran.filter(known => !after.has(known)), shortened, alwaysShortened};
  }

  /** Whether the loaded edit keeps one of these functions from running in other tests too. */
  async switchesOff(
    skipped: readonly SourceFunction[], sample: readonly TrialTest[],
  ): Promise<boolean> {
    const unseen = new Set(skipped);
    for (const test of sample.slice(0, SAMPLE_TESTS_MAX)) {
      if (unseen.size === 0) break;
      const work = await this.recordWork(test);
      for (const known of work?.keys() ?? []) unseen.delete(known);
    }
    return unseen.size > 0;
  }

  close(): Promise<void> {
    return this.runs.close();
  }

  /** Has only the watched functions that ran. Undefined if the run was given up. */
  private async recordWork(test: TrialTest): Promise<WorkByFunction | undefined> {
    this.reach.clear();
    const verdict = await this.runs.run(test);
    const {statements, ran} = this.reach.take();
    if (verdict === 'unclear') return undefined;
    const watchedThatRan = this.watched.filter(({file, name}) =>
      ran.some(mark => statements[mark]?.file === file && statements[mark].inside === name));
    return new Map(watchedThatRan.map(known => [known, this.reach.listCalls(known)]));
  }
}

/** Only the first call that differs is compared, because the two runs part there. */
function losesWork(before: readonly CallWork[], after: readonly CallWork[]): boolean {
  for (const [position, call] of after.slice(0, before.length).entries()) {
    if (runsLess(call, before[position]!)) return true;
    if (runsLess(before[position]!, call)) return false;
  }
  return false;
}

/** Keeps the most that any call has done in each line. */
function mergeCalls(calls: readonly CallWork[]): CallWork {
  const merged = new Map<number | undefined, number>();
  for (const [line, count] of calls.flatMap(call => [...call])) {
    merged.set(line, Math.max(count, merged.get(line) ?? 0));
  }
  return merged;
}

/** A line that only comes to another value has lost no work. */
function runsLess(call: CallWork, other: CallWork): boolean {
  return [...other].some(([line, count]) => (call.get(line) ?? 0) < count);
}
