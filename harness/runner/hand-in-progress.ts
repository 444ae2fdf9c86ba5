/**
 * Records the tests that `hand-in` has run, as a test run would.
 *
 * Points need only the graded tests, but a step is done only if its direct tests pass too. So those
 * run afterwards, in each step that may be done, unless they have passed on today's code.
 * Promises: a lab that the student has not begun gets no record, so it does not move "Next".
 * Read next: home-points.ts; run-progress.ts.
 */
import {inMacrotask} from '../host/macrotask';
import {listChangesForTest} from '../feedback/progress/records';
import {findStepNumber} from '../feedback/progress/units';
import type {Unit} from '../feedback/progress/units';
import {isPostponedTest} from '../feedback/progress/ways';
import {PLAIN} from '../feedback/report/look';
import {fullTitleOf} from '../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {listUsedFiles} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {endedInLoop, endedInTimeout} from '../scenario/errors/loops';
import type {ScenarioResult} from '../scenario/outcome';
import {registry} from '../scenario/registry';
import {resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {checkTypes} from '../scenario/errors/type-check';
import type {TypeError} from '../scenario/errors/type-check';
import type {ProgressStore} from './progress-store';
import {RunProgress} from './run-progress';

type Results = Map<ScenarioDefinition, ScenarioResult>;

export class HandInProgress {
  readonly store: ProgressStore;
  private readonly progress: RunProgress;
  private readonly resultsByTest: Results = new Map();

  /** Call it right after packing, because it digests the files that the verdicts are about. */
  constructor(private readonly subject: Subject, named: readonly NamedLab[]) {
    this.progress = new RunProgress({named, subject, seeds: undefined, options: {}, words: []});
    this.store = this.progress.store.load();
  }

  /** A program in another language is built in a temporary copy, so no record could refer to it. */
  note(test: ScenarioDefinition, result: ScenarioResult, {program}: Subject): void {
    if (program === undefined) this.resultsByTest.set(test, result);
  }

  noteLoopSkip(test: ScenarioDefinition): void {
    this.progress.noteLoopSkip(test);
  }

  /** @param typeErrors are those of the files that the grader checks. */
  async save(options: ResultOptions, typeErrors: readonly TypeError[]): Promise<void> {
    const counted = [...this.progress.codeByUnit.keys()].filter(unit => this.isCounted(unit));
    // A lab's first step may have only direct tests, so only they can show that it is begun.
    for (const unit of counted) await this.runUngradedTests(unit, options);
    const units = counted.filter(unit => this.isBegun(unit));
    if (units.length === 0) return;
    const tests = units.flatMap(unit => this.listRunTests(unit));
    const open = tests.filter(test => this.resultsByTest.get(test)!.verdict !== 'passed');
    await this.progress.postpone(open, options);
    const results = tests.map(test => this.resultsByTest.get(test)!);
    this.progress.finish(results, await this.addKnownTypeErrors(typeErrors, units), PLAIN);
  }

  private listRunTests(unit: Unit): readonly ScenarioDefinition[] {
    return registry.homeScenariosOf(unit).filter(test => this.resultsByTest.has(test));
  }

  /** The verdicts on a student's program must not give way to those on her unused TypeScript. */
  private isCounted(unit: Unit): boolean {
    return this.listRunTests(unit).length > 0 &&
      this.store.records.get(unit)?.program === undefined;
  }

  private isBegun(unit: Unit): boolean {
    const results = this.listRunTests(unit).map(test => this.resultsByTest.get(test)!);
    return results.some(({verdict}) => verdict !== 'not written') ||
      this.store.standing(unit).state !== 'waiting';
  }

  private async runUngradedTests(unit: Unit, options: ResultOptions): Promise<void> {
    const all = registry.homeScenariosOf(unit);
    for (const [step, tests] of Map.groupBy(all, test => findStepNumber(unit, fullTitleOf(test)))) {
      const graded = tests.filter(test => test.options.isUngraded !== true);
      if (graded.some(test => this.keepsStepOpen(test, step))) continue;
      for (const test of tests) {
        if (graded.includes(test) || this.hasPassedOnThisCode(test, unit)) continue;
        // Boxes must run outside of any promise.
        await new Promise<void>(inMacrotask);
        const result = await resultOf(test, options);
        this.resultsByTest.set(test, result);
        // Each further test might wait for the same loop.
        if (endedInLoop(result.shown) || endedInTimeout(result.shown)) return;
        if (this.keepsStepOpen(test, step)) break;
      }
    }
  }

  private keepsStepOpen(test: ScenarioDefinition, step: number): boolean {
    const result = this.resultsByTest.get(test);
    const waiting = {lab: test.lab, step, waitsFor: result?.shown.notWritten};
    return result?.verdict !== 'passed' && !isPostponedTest(waiting, this.store.way);
  }

  private hasPassedOnThisCode({name}: ScenarioDefinition, unit: Unit): boolean {
    const record = this.store.records.get(unit);
    const known = record?.tests.find(test => test.name === name);
    if (record === undefined || known?.verdict !== 'passed') return false;
    const {files, codesByStep} = this.progress.codeByUnit.get(unit)!;
    const lastSeen = {files, codes: [...codesByStep.values()].flat()};
    return listChangesForTest({...record, lastSeen}, known, files).length === 0;
  }

  /** An earlier run may have found errors in a student's own tests, which the grader ignores. */
  private async addKnownTypeErrors(
    found: readonly TypeError[], units: readonly Unit[],
  ): Promise<readonly TypeError[]> {
    const labs = units.filter(unit => this.store.records.get(unit)?.hasTypeErrors === true)
      .map(({lab}) => lab);
    if (labs.length === 0) return found;
    return [...found, ...await checkTypes(this.subject, listUsedFiles(labs)).catch(() => [])];
  }
}
