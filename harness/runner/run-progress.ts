/**
 * Connects a run to the student's progress: chooses a step's tests, and records the verdicts.
 *
 * Promises: files are digested before the run, so a save during it shows as a change.
 * Read next: progress-store.ts; earlier-steps.ts; cli/watch-route.ts.
 */
import type {Next} from '../feedback/progress/next';
import {placeOfNext, standingLine} from '../feedback/progress/progress-lines';
import {findNewestRun, withRun} from '../feedback/progress/records';
import type {DigestsByFile, TestRecord} from '../feedback/progress/records';
import {standingOf} from '../feedback/progress/standing';
import type {Standing} from '../feedback/progress/standing';
import {findStepNumber, testsOfStep} from '../feedback/progress/units';
import type {Unit} from '../feedback/progress/units';
import {
  describeWayLeft, staysInElective, isAtEndOfShortWay, isShortWayFinished, measureShortWay,
} from '../feedback/progress/way-progress';
import {tidy} from '../feedback/report/look';
import type {Look} from '../feedback/report/look';
import {fullTitleOf} from '../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {canRunHere} from '../scenario/definition';
import type {History} from '../scenario/diagnosis';
import {canLoseData} from '../scenario/course/home-score';
import type {ScenarioResult} from '../scenario/outcome';
import {registry} from '../scenario/registry';
import {subjectForLab} from '../scenario/subject';
import type {ServerProgram} from '../scenario/subject';
import type {TypeError} from '../scenario/errors/type-check';
import {WrongUse} from '../system/wrong-use';
import type {Recheck} from './earlier-steps';
import type {PostponedTests} from './postponed-tests';
import {ProgressStore, isKitSolution, loadStaleBuild, markUnbuiltSources} from './progress-store';
import type {StoredRecord} from './progress-store';
import type {CodesByStep} from '../feedback/progress/step-code';
import type {TestRun} from './test-run';

type AskedRun = Pick<TestRun, 'named' | 'subject' | 'seeds' | 'options'> &
  Partial<Pick<TestRun, 'words' | 'lastRun' | 'specs'>>;

interface Finished {
  readonly results: readonly ScenarioResult[];
  readonly typeErrors: readonly TypeError[];
  readonly runNumber: number;
}

interface TestedCode {
  readonly files: DigestsByFile;
  readonly codesByStep: CodesByStep;
}

interface UnitResults extends TestedCode, Omit<Finished, 'typeErrors'> {
  readonly unit: Unit;
}

export class RunProgress {
  readonly store: ProgressStore;
  readonly codeByUnit = new Map<Unit, TestedCode>();
  /** True if `finish` could not save a student's run. */
  isUnsaved = false;
  private ranStandings: readonly Standing[] = [];
  private postponed: PostponedTests = new Map();
  private readonly skippedAfterLoop = new Set<ScenarioDefinition>();

  constructor(private readonly run: AskedRun) {
    this.store = new ProgressStore(run.subject);
    for (const unit of this.store.units) {
      const isNamed = run.named.some(({lab, part = unit.part, isHidden}) =>
        lab === unit.lab && part === unit.part && !isHidden);
      if (isNamed) this.codeByUnit.set(unit, this.digestCode(unit));
    }
  }

  /** Keeps the tests that --step asks for. @throws WrongUse */
  select(all: readonly ScenarioDefinition[]): readonly ScenarioDefinition[] {
    const {step} = this.run.options;
    if (step === undefined) return all;
    const [unit, other] = this.codeByUnit.keys();
    if (!unit || other) {
      const example = unit?.part === undefined ? 'log or 7a' : unit.word;
      throw new WrongUse(`--step needs one lab or part, such as ${example}`);
    }
    const titled = all.map(test => ({test, title: fullTitleOf(test)}));
    const found = testsOfStep(unit, Number(step), titled);
    if (found.length > 0) return found.map(({test}) => test);
    const numbers = unit.steps.map(({number}) => number)
      .filter(number => testsOfStep(unit, number, titled).length > 0);
    throw new WrongUse(`${unit.word} has no tests for step "${step}". ` +
      `Steps with tests: ${numbers.join(', ') || 'none'}`);
  }

  get isOnShortWay(): boolean {
    return this.store.way === 'short';
  }

  /** Finds the tests that the short way leaves out. --id, --grep, --all and --rest get theirs. */
  async postpone(
    tests: readonly ScenarioDefinition[], running: Pick<Recheck, 'host' | 'signal'>,
  ): Promise<PostponedTests> {
    const {store, run: {subject, words, options: {id, grep, step, all, rest}}} = this;
    if (!this.isOnShortWay || (id ?? grep) !== undefined || all || rest) return this.postponed;
    const {findPostponedTests} = require('./postponed-tests') as typeof import('./postponed-tests');
    const labTests = [...this.codeByUnit.keys()].flatMap(unit => registry.homeScenariosOf(unit));
    this.postponed = await findPostponedTests(tests.filter(test => labTests.includes(test)), {
      ...running, subject,
      store: store.load(), isLabNamed: words?.length !== 0, isStepNamed: step !== undefined,
    });
    return this.postponed;
  }

  /** Notes that an endless loop has kept a test from running. */
  noteLoopSkip(test: ScenarioDefinition): void {
    this.skippedAfterLoop.add(test);
  }

  /** Runs the earlier steps whose code has changed. Returns the lines about those that fail. */
  async recheck(
    look: Look, running: Pick<Recheck, 'host' | 'signal'>,
  ): Promise<readonly string[]> {
    const {store, run: {subject, options, seeds}} = this;
    const [asked] = this.codeByUnit.keys();
    const isPlainRun = (options.grep ?? options.id ?? seeds) === undefined;
    if (asked === undefined || !isPlainRun || testsKitSolution(this.run)) return [];
    store.load();
    let earlier = this.listEarlierSteps(asked);
    const outdated = earlier.filter(standing => this.canRecheck(standing));
    if (outdated.length > 0) {
      const {recheckSteps} = require('./earlier-steps') as typeof import('./earlier-steps');
      const codeByUnit = new Map(outdated.map(({unit}) => [unit, this.digestRunCode(unit)]));
      const {resultsByUnit, skippedAfterLoop} =
        await recheckSteps(outdated, {...running, subject, asked});
      for (const test of skippedAfterLoop) this.noteLoopSkip(test);
      const rechecked = [...resultsByUnit]
        .filter(([unit, results]) => results.length > 0 || this.listLoopSkips(unit).length > 0);
      this.saveRun(runNumber => rechecked.map(([unit, results]) => {
        const before = store.records.get(unit)!;
        const {order, hasTypeErrors = false, typeErrorFiles} = before;
        const code = codeByUnit.get(unit)!;
        const record = this.withResults(before, {unit, results, runNumber, ...code});
        // The student still works on the unit that they asked for.
        return [unit, {...record, order, hasTypeErrors, typeErrorFiles}];
      }));
      earlier = this.listEarlierSteps(asked);
    }
    // The asked unit's record is saved at the end of the run.
    store.unsavedUnits.delete(asked);
    this.saveSeenCode();
    return this.tellBroken(earlier, look);
  }

  /** Records the results, and returns the lines about what comes next. */
  finish(
    results: readonly ScenarioResult[], typeErrors: readonly TypeError[], look: Look,
  ): readonly string[] {
    const {store, run: {subject, options}} = this;
    const {runNumber, isSaved} =
      this.saveRun(number => this.newRecords({results, typeErrors, runNumber: number}));
    // The reference is no student's work, so nothing is done and nothing comes next.
    if (testsKitSolution(this.run)) return [];
    const finished = {results, typeErrors, runNumber};
    this.isUnsaved = !isSaved;
    const lines = isSaved ? [] : ['This run could not be saved in build/progress/.'];
    const warning = subject.program ? loadStaleBuild().warnOfStaleBuild(subject.program) : [];
    lines.push(...warning.map(line => tidy(line, look)));
    const standings = store.standings();
    this.saveSeenCode();
    const ran = standings.filter(standing => standing.order === runNumber);
    this.ranStandings = ran;
    const next = store.next(standings);
    if (ran.length === 0 || ran.length > 1 && subject.name === 'reference') return lines;
    // A failure's report has its own advice, and little room.
    if (results.some(({verdict}) => verdict === 'failed')) {
      const isBeyondNeeds = ran.some(({stepsLeftOpen}) => stepsLeftOpen.length > 0);
      if (options.watch && next && !isBeyondNeeds) {
        lines.push(tidy(`You are at ${placeOfNext(next)}`, look));
        if (this.isOnShortWay && !isShortWayFinished(standings) && !staysInElective(standings)) {
          lines.push(`The short way: ${describeWayLeft(measureShortWay(standings))}.`);
        }
      }
      return lines;
    }
    if (ran.length === 1) lines.push(this.describeStanding(ran[0]!, look));
    if (subject.program !== undefined && warning.length === 0) {
      lines.push(...store.buildLines(next).map(line => tidy(line, look)));
    }
    const doesWatchWait = store.way === 'short' && isAtEndOfShortWay(standings);
    const isWatched = next !== undefined && !doesWatchWait && this.isWatched(next, finished);
    return [...lines, ...store.closingLines(standings, look, {isWatched})];
  }

  /** Returns true if a watch is at the next step, or is about to move on to it. */
  private isWatched(next: Next, {results, typeErrors}: Finished): boolean {
    const {lastRun, specs, seeds, options: {step, grep, id}} = this.run;
    if (lastRun === undefined || specs !== undefined) return false;
    const hasPassed = typeErrors.length === 0 && results.every(({verdict}) => verdict === 'passed');
    if (hasPassed) return lastRun.movesOn === true;
    const hasStep = step === undefined || Number(step) === next.step?.number;
    const isPlainRun = (grep ?? id ?? seeds) === undefined;
    return isPlainRun && hasStep && this.codeByUnit.has(next.standing.unit);
  }

  /** Tells the diagnosis of a failed test which functions the student has worked on. */
  historyFor(failed: ScenarioDefinition): History | undefined {
    const {store, run: {options}} = this;
    const found = [...this.codeByUnit].find(([{lab, part}]) =>
      lab.number === failed.lab && part?.letter === failed.part);
    if (found === undefined || testsKitSolution(this.run)) return undefined;
    const [unit, {files}] = found;
    const step = findStepNumber(unit, fullTitleOf(failed));
    const {readHistory} = require('./function-history') as
      typeof import('./function-history');
    return readHistory(store, {unit, step, files, isStepAsked: options.step !== undefined});
  }

  private describeStanding(standing: Standing, look: Look): string {
    const {unit, order} = standing;
    const ranTests = this.store.records.get(unit)!.tests.filter(test => test.order === order);
    const [step, ...otherSteps] = new Set(ranTests.map(({title}) => findStepNumber(unit, title)));
    return tidy(standingLine(standing, otherSteps.length === 0 ? step : undefined), look);
  }

  /** After a run of whole labs, this tells of their own steps that were done and fail now. */
  brokenLines(look: Look): readonly string[] {
    const {step, grep, id} = this.run.options;
    return (step ?? grep ?? id) === undefined ? this.tellBroken(this.ranStandings, look) : [];
  }

  private tellBroken(standings: readonly Standing[], look: Look): readonly string[] {
    const lines = this.store.brokenLines(standings, look);
    return lines.length > 0 ? ['', ...lines] : [];
  }

  /** Returns the standings up to the asked unit, without the steps that are about to run. */
  private listEarlierSteps(asked: Unit): readonly Standing[] {
    const {store, run: {options: {step}}} = this;
    const earlier = store.units.slice(0, store.units.indexOf(asked))
      .filter(unit => unit.kind !== 'warm-up' && !store.isSetAside(unit))
      .map(unit => store.standing(unit));
    if (step === undefined) return earlier;
    const own = store.standing(asked);
    return [...earlier, {
      ...own,
      outdatedTests: own.outdatedTests.filter(({stepNumber}) => stepNumber < Number(step)),
      brokenSteps: own.brokenSteps.filter(({number}) => number < Number(step)),
    }];
  }

  /** A syntax error has its own report, and the steps keep their verdicts until it is fixed. */
  private canRecheck({unit, outdatedTests}: Standing): boolean {
    if (outdatedTests.length === 0) return false;
    const {lastSeen, program} = this.store.records.get(unit)!;
    return lastSeen?.codes.length !== 0 && program?.command === this.findProgram(unit)?.command;
  }

  private findProgram({lab}: Unit): ServerProgram | undefined {
    return subjectForLab(this.run.subject, lab.number).program;
  }

  private digestCode(unit: Unit): TestedCode {
    const program = this.findProgram(unit);
    const files = this.store.digestFiles(unit, program);
    return {files, codesByStep: this.store.digestSteps(unit, files, program)};
  }

  /** Call this once the program has started, because its command may build it. */
  private digestRunCode(unit: Unit, code = this.digestCode(unit)): TestedCode {
    const program = this.findProgram(unit);
    if (program === undefined) return code;
    const files = markUnbuiltSources(code.files, program);
    return {files, codesByStep: this.store.digestSteps(unit, files, program)};
  }

  /** Making the records can take seconds, so it starts over if another run has saved meanwhile. */
  private saveRun(
    makeRecords: (runNumber: number) => readonly [Unit, StoredRecord][],
  ): {readonly runNumber: number; readonly isSaved: boolean} {
    const {store} = this;
    for (;;) {
      store.load();
      const runNumber = this.nextRunNumber();
      const records = makeRecords(runNumber);
      if (records.some(([unit]) => store.hasChangedOnDisk(unit))) continue;
      const saved = records.map(([unit, record]) => store.save(unit, record));
      return {runNumber, isSaved: !saved.includes(false)};
    }
  }

  private saveSeenCode(): void {
    const {store} = this;
    for (const unit of store.unsavedUnits) {
      if (!store.hasChangedOnDisk(unit)) store.save(unit, store.records.get(unit)!);
    }
  }

  private nextRunNumber(): number {
    return 1 + Math.max(0, ...[...this.store.records.values()].map(findNewestRun));
  }

  private newRecords(finished: Finished): readonly [Unit, StoredRecord][] {
    const records = new Map<Unit, StoredRecord>();
    for (const unit of this.codeByUnit.keys()) {
      const record = this.newRecord(unit, finished);
      if (record !== undefined) records.set(unit, record);
    }
    return [...records, ...this.clearFixedTypeErrors(records)];
  }

  /** Units share files, so this run's type check may show that another's errors are fixed. */
  private clearFixedTypeErrors(ran: ReadonlyMap<Unit, StoredRecord>): [Unit, StoredRecord][] {
    const isClean = (file: string): boolean => [...ran.values()].some(record =>
      record.lastSeen?.files[file] !== undefined && record.hasTypeErrors !== true);
    return [...this.store.records]
      .filter(([unit, {typeErrorFiles}]) => !ran.has(unit) && typeErrorFiles?.every(isClean))
      .map(([unit, old]) => [unit, {...old, hasTypeErrors: false, typeErrorFiles: undefined}]);
  }

  private listLoopSkips(unit: Unit): readonly string[] {
    const skipped = registry.homeScenariosOf(unit).filter(test => this.skippedAfterLoop.has(test));
    return skipped.map(({name}) => name);
  }

  private newRecord(unit: Unit, finished: Finished): StoredRecord | undefined {
    const {results, typeErrors, runNumber} = finished;
    const {seeds} = this.run;
    const program = this.findProgram(unit);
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
    const mayLosePasses = before !== undefined && this.listLoopSkips(unit).length > 0;
    if (counted.length === 0 && !mayLosePasses) return undefined;
    const code = this.digestRunCode(unit, this.codeByUnit.get(unit));
    const typeErrorFiles = Object.keys(code.files)
      .filter(name => typeErrors.some(({file}) => file.endsWith(`/${name}`)));
    const record = this.withResults(before, {unit, results: counted, runNumber, ...code});
    const isClean = program === undefined && results.every(({verdict}) => verdict !== 'failed');
    const noted = isClean ? this.store.withPassedFunctions(unit, record, code.files) : record;
    return typeErrorFiles.length === 0 ? noted : {...noted, hasTypeErrors: true, typeErrorFiles};
  }

  private notePostponement(test: ScenarioDefinition): Pick<TestRecord, 'postponedForLab'> {
    const postponedForLab = this.postponed.get(test)?.neededLab;
    return postponedForLab === undefined ? {} : {postponedForLab};
  }

  private withResults(
    before: StoredRecord | undefined, {unit, results, runNumber, files, codesByStep}: UnitResults,
  ): StoredRecord {
    const tests = registry.homeScenariosOf(unit).map(test => ({
      name: test.name, title: fullTitleOf(test), points: test.options.points,
      ...canRunHere(test) ? {} : {needsNode: true},
      ...this.notePostponement(test),
    }));
    const judged = results.map(result => {
      const {title} = tests.find(({name}) => name === result.name)!;
      const code = codesByStep.get(findStepNumber(unit, title))?.[0];
      return {...result, code, canLoseData: canLoseData(result)};
    });
    const record = withRun(before, {
      tests, files, results: judged, order: runNumber, skippedAfterLoop: this.listLoopSkips(unit),
      lastSeen: {files, codes: [...codesByStep.values()].flat()},
      passedSteps: standingOf(unit, before, files).passedSteps,
      ...this.isOnShortWay &&
        {passedOnShortWay: standingOf(unit, before, files, 'short').passedSteps},
    });
    const namedProgram = unit.lab.isFromScratch ? this.run.subject.namedProgram : undefined;
    return {...record, program: this.findProgram(unit), namedProgram};
  }
}

/** Returns false if only the kit's own specs run, or only a program in place of a lab's files. */
export function testsKitSolution(
  {named, subject, specs}: Pick<TestRun, 'named' | 'subject' | 'specs'>,
): boolean {
  if (!isKitSolution(subject)) return false;
  if (named.length === 0) return specs !== undefined && specs.labs.length > 0;
  return named.some(({lab}) => subjectForLab(subject, lab.number).program === undefined);
}
