/**
 * Connects a run to the student's progress: chooses a step's tests, and records the verdicts.
 *
 * Promises: files are digested before the run, so a save during it shows as a change.
 * Read next: progress-store.ts; cli/watch-route.ts.
 */
import {nextLines, placeOfNext, standingLine} from '../progress/progress-lines';
import {withRun} from '../progress/records';
import type {DigestsByFile} from '../progress/records';
import {testsOfStep} from '../progress/units';
import type {Unit} from '../progress/units';
import {tidy} from '../report/look';
import type {Look} from '../report/look';
import {fullTitleOf} from '../report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {canRunHere} from '../scenario/definition';
import {canLoseData} from '../scenario/home-score';
import type {ScenarioResult} from '../scenario/outcome';
import {registry} from '../scenario/registry';
import type {TypeError} from '../scenario/type-check';
import {WrongUse} from '../system/wrong-use';
import {ProgressStore} from './progress-store';
import type {StoredRecord} from './progress-store';
import type {TestRun} from './test-run';

interface Finished {
  readonly results: readonly ScenarioResult[];
  readonly typeErrors: readonly TypeError[];
  readonly runNumber: number;
}

export class RunProgress {
  readonly store: ProgressStore;
  readonly filesByUnit = new Map<Unit, DigestsByFile>();

  constructor(private readonly run: Pick<TestRun, 'named' | 'subject' | 'seeds' | 'options'>) {
    this.store = new ProgressStore(run.subject);
    for (const unit of this.store.units) {
      const isNamed = run.named.some(({lab, part = unit.part, isHidden}) =>
        lab === unit.lab && part === unit.part && !isHidden);
      if (isNamed) this.filesByUnit.set(unit, this.store.digestFiles(unit, run.subject.program));
    }
  }

  /** Keeps the tests that --step asks for. @throws WrongUse */
  select(all: readonly ScenarioDefinition[]): readonly ScenarioDefinition[] {
    const {step} = this.run.options;
    if (step === undefined) return all;
    const [unit, other] = this.filesByUnit.keys();
    if (!unit || other) throw new WrongUse('--step needs one lab or part, such as log or 7a');
    const titled = all.map(test => ({test, title: fullTitleOf(test)}));
    const found = testsOfStep(unit, Number(step), titled);
    if (found.length > 0) return found.map(({test}) => test);
    const numbers = unit.steps.map(({number}) => number)
      .filter(number => testsOfStep(unit, number, titled).length > 0);
    throw new WrongUse(`${unit.word} has no tests for step "${step}". ` +
      `Steps with tests: ${numbers.join(', ') || 'none'}`);
  }

  /** Records the results, and returns the lines about what comes next. */
  finish(
    results: readonly ScenarioResult[], typeErrors: readonly TypeError[], look: Look,
  ): readonly string[] {
    const {store, run: {subject, options}} = this;
    const records = [...store.load().records.values()];
    const runNumber = 1 + Math.max(0, ...records.map(record => record.order));
    const finished = {results, typeErrors, runNumber};
    const saved = this.newRecords(finished).map(([unit, record]) => store.save(unit, record));
    const lines = saved.includes(false) ? ['This run could not be saved in build/progress/.'] : [];
    if (subject.name === 'reference' && subject.program === undefined) {
      // The reference is no student's work, so its report ignores earlier runs.
      store.records.clear();
      for (const [unit, record] of this.newRecords(finished)) store.records.set(unit, record);
    }
    const standings = store.standings();
    const ran = standings.filter(standing => standing.order === runNumber);
    const next = store.next(standings);
    if (ran.length === 0 || ran.length > 1 && subject.name === 'reference') return lines;
    // A failure's report has its own advice, and little room.
    if (results.some(({verdict}) => verdict === 'failed')) {
      if (options.watch && next) lines.push(tidy(`You are at ${placeOfNext(next)}`, look));
      return lines;
    }
    if (ran.length === 1) lines.push(tidy(standingLine(ran[0]!), look));
    return [...lines, ...nextLines(standings, look, next)];
  }

  private newRecords(finished: Finished): readonly [Unit, StoredRecord][] {
    return [...this.filesByUnit.keys()].flatMap(unit => {
      const record = this.newRecord(unit, finished);
      return record ? [[unit, record]] : [];
    });
  }

  private newRecord(unit: Unit, finished: Finished): StoredRecord | undefined {
    const {results, typeErrors, runNumber} = finished;
    const {subject: {program}, seeds} = this.run;
    const definitions = registry.homeScenariosOf(unit);
    const counted = results.filter(({lab, name, verdict, seedsRun, shown}) => {
      const test = definitions.find(other => other.lab === lab && other.name === name);
      if (test === undefined) return false;
      if (seeds === undefined) return true;
      // The record must say what a run with the usual seeds would find.
      return verdict === 'passed' ? seedsRun >= test.seeds.length : test.seeds.includes(shown.seed);
    });
    let before = this.store.records.get(unit);
    if (before?.program?.command !== program?.command) {
      // The student has forgotten --program.
      if (!program && counted.every(({verdict}) => verdict === 'not written')) return undefined;
      before = undefined;
    }
    if (counted.length === 0) return undefined;
    const files = this.filesByUnit.get(unit)!;
    const tests = definitions.map(test => ({
      name: test.name, title: fullTitleOf(test), points: test.options.points,
      ...canRunHere(test) ? {} : {needsNode: true},
    }));
    const hasTypeErrors = Object.keys(files)
      .some(name => typeErrors.some(({file}) => file.endsWith(`/${name}`)));
    const judged = counted.map(result => ({...result, canLoseData: canLoseData(result)}));
    const record =
      withRun(before, {tests, results: judged, files, order: runNumber, hasTypeErrors});
    return {...record, program};
  }
}
