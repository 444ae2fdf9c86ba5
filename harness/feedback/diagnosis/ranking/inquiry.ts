/**
 * Gathers the evidence on one problem: it repeats tests, and notes which statements run.
 *
 * Promises: this takes less time than the tests did. Only short runs are repeated, besides the
 * told failure. Length is counted in events, so every machine repeats the same runs.
 * Read next: evidence.ts.
 */
import type {WhatRan} from '../../../host/reach';
import {scripts} from '../../../host/surroundings';
import {
  LONG_EVENTS, SHORT_EVENTS, mayBeShort, runIfShort,
} from '../../../scenario/reruns/bounded-runs';
import {testsCode} from '../../../scenario/definition';
import {judgedAs} from '../../../scenario/diagnosis';
import type {FixFirstSearch, Judged} from '../../../scenario/diagnosis';
import type {NamedLab} from '../../../scenario/labs';
import type {Outcome} from '../../../scenario/outcome';
import {protectedBy} from '../../../scenario/protection';
import {modulesOf} from '../../../scenario/subject';
import type {Subject} from '../../../scenario/subject';
import {ParsedFile} from '../code/parsed-file';
import {listSuspects} from './clues';
import {filesWorkedOn, labOf, withHelperFiles} from './earlier-labs';
import {ranIn} from './evidence';
import type {Evidence, RanStatements, WatchedFailure, WorkHistory} from './evidence';
import {functionsOf} from './functions';
import type {SourceFunction} from './functions';
import {unselectedThatPass} from './unselected-tests';
import {listUnusedHelpers} from './unused-helpers';
import type {LaterFailure} from './used-steps';

export class Inquiry {
  readonly lab: NamedLab;
  /** The failures of the problem, with the told one first. */
  readonly problem: readonly Judged[];
  readonly otherFailures: readonly Judged[];
  readonly passed: Judged[];
  private told: readonly WatchedFailure[] | undefined;
  private statements: WhatRan['statements'] = [];
  private ranInTold: readonly number[] | undefined;
  private filesOfLab: readonly string[] | undefined;
  private unusedHelpers: ReadonlySet<string> | undefined;
  private hasLooped = false;
  private hasUnselected = false;
  private readonly filesByName = new Map<string, ParsedFile>();

  private constructor(
    judged: readonly Judged[], problem: readonly Judged[], readonly subject: Subject,
    readonly search: FixFirstSearch,
  ) {
    const told = problem[0]!.definition;
    const isOfSamePart = ({definition: {lab, part}}: Judged): boolean =>
      lab === told.lab && part === told.part;
    const others = judged.filter(test => isOfSamePart(test) && !problem.includes(test));
    this.lab = labOf(told);
    this.problem = problem.filter(isOfSamePart);
    this.otherFailures = others.filter(({verdict}) => verdict === 'failed');
    this.passed = others.filter(({verdict}) => verdict === 'passed');
  }

  /** Undefined unless the problem is one of the student's code. */
  static open(
    judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
  ): Inquiry | undefined {
    const ofCode = judged.filter(({definition}) => testsCode(definition));
    const failures = ofCode.filter(({verdict}) => verdict === 'failed');
    const problem = search.problem?.flatMap(asked =>
      failures.filter(({definition}) => definition === asked)) ?? failures;
    return problem.length === 0 ? undefined : new Inquiry(ofCode, problem, subject, search);
  }

  async filesThatRan(): Promise<ReadonlySet<string>> {
    await this.repeatTold();
    return new Set(this.ranInTold?.map(mark => this.statements[mark]?.file ?? ''));
  }

  async describeFailure(): Promise<LaterFailure> {
    const [told] = await this.repeatTold();
    const functions = new Set(this.ranInTold?.map(mark => this.statements[mark]?.inside ?? ''));
    return {functions, isHarmless: told !== undefined && protectedBy(told.parts) === 'nothing'};
  }

  /** Repeats only the told failure. Undefined if it does not come back. */
  async gatherTold(): Promise<Evidence | undefined> {
    const told = await this.repeatTold();
    return told.length === 0 ? undefined : this.toEvidence(told);
  }

  /** Undefined if the problem does not come back, so that what ran says nothing. */
  async gatherEvidence(): Promise<Evidence | undefined> {
    const failing = [
      ...await this.repeatTold(),
      ...await this.repeatFailures(this.listRepeatable().slice(1).filter(mayBeShort)),
    ];
    if (failing.length === 0) return undefined;
    const ofProblem = this.toEvidence(failing);
    // A single suspect needs no ranking.
    if (listSuspects(ofProblem).length < 2) return ofProblem;
    const otherFailing = await this.repeatFailures(this.otherFailures.filter(mayBeShort));
    return {...ofProblem, otherFailing, passing: await this.repeatPassed()};
  }

  /** Adds the other direct tests that failed, because their functions are listed too. */
  async withDirectFailures(ofTold: Evidence): Promise<Evidence> {
    const direct = [...this.listRepeatable().slice(1), ...this.otherFailures]
      .filter(test => test.directFailure !== undefined && mayBeShort(test));
    return {...ofTold, otherFailing: await this.repeatFailures(direct)};
  }

  /** Whether a function ran in the told failure. */
  hasRun(known: SourceFunction): boolean {
    return ranIn(known, new Set(this.ranInTold));
  }

  /** Whether a function is in a file of the failing lab or part, or is a helper that those use. */
  isOfLab({file, name}: SourceFunction): boolean {
    const labFiles = filesWorkedOn(this.lab, this.subject.name);
    if (labFiles.includes(file)) return true;
    this.filesOfLab ??= withHelperFiles(labFiles, this.subject);
    if (!this.filesOfLab.includes(file)) return false;
    this.unusedHelpers ??= this.findUnusedHelpers(this.filesOfLab, labFiles);
    return !this.unusedHelpers.has(`${file} ${name}`);
  }

  /** Whether the student has added a function of this lab, so that no step asks for it. */
  isHelper(known: SourceFunction): boolean {
    const {lab} = this.lab;
    const asked = [lab, ...lab.parts ?? []]
      .flatMap(({functionsByStep = {}}) => Object.values(functionsByStep).flat());
    return this.isOfLab(known) && !asked.some(word => word.split('.').at(-1) === known.name);
  }

  /** Adds the tests that were not selected to `passed`, if they pass. */
  async addUnselected(): Promise<void> {
    const {problem, subject, search: {host, plainHost = host, budget, isSelection}} = this;
    if (isSelection !== true || this.hasUnselected) return;
    this.hasUnselected = true;
    const selected = [...problem, ...this.otherFailures, ...this.passed];
    const outcomesByTest = await unselectedThatPass(problem[0]!.definition,
      new Set(selected.map(({definition}) => definition)), {subject, host: plainHost, budget});
    for (const [test, outcome] of outcomesByTest) this.passed.push(judgedAs(test, outcome));
  }

  /** @param shownAs a file of the subject, as failures name it. */
  parsed(shownAs: string): ParsedFile {
    if (!this.filesByName.has(shownAs)) {
      const {readCompiled = scripts.compile} = this.search;
      const file = this.pathOf(shownAs)!;
      this.filesByName.set(shownAs, new ParsedFile(file, readCompiled(file)));
    }
    return this.filesByName.get(shownAs)!;
  }

  /** The functions are those of the files that the failures have loaded. */
  private toEvidence(failing: readonly WatchedFailure[]): Evidence {
    const functions = functionsOf(this.statements, file => this.helperFilesOf(file))
      .filter(({file}) => this.pathOf(file) !== undefined);
    return {
      functions, failing, otherFailing: [], passing: [], history: this.readHistory(),
      isOfLab: known => this.isOfLab(known),
    };
  }

  private findUnusedHelpers(
    files: readonly string[], labFiles: readonly string[],
  ): ReadonlySet<string> {
    const {readCompiled = scripts.compile} = this.search;
    try {
      const codes = files.filter(shownAs => this.pathOf(shownAs) !== undefined)
        .map(shownAs => [shownAs, readCompiled(this.pathOf(shownAs)!)] as const);
      return listUnusedHelpers(new Map(codes), labFiles);
    } catch {
      // The failed test may not load a file with a syntax error, and that file may use any helper.
      return new Set();
    }
  }

  private readHistory(): WorkHistory | undefined {
    const {subject, search: {history}} = this;
    if (history === undefined) return undefined;
    const keyOf = ({file, name}: SourceFunction): string =>
      `${file.slice(`${subject.name}/`.length)} ${name}`;
    return {
      isOfStep: known => history.ofStep.has(keyOf(known)),
      isUnchanged: known => history.unchanged.has(keyOf(known)),
    };
  }

  /** A box names the files that ran, so only a known one is read. */
  private helperFilesOf(shownAs: string): readonly string[] {
    if (this.pathOf(shownAs) === undefined) return [shownAs];
    return withHelperFiles([shownAs], this.subject);
  }

  private pathOf(shownAs: string): string | undefined {
    if (!shownAs.startsWith(`${this.subject.name}/`)) return undefined;
    const sources = Object.values(modulesOf(this.subject, this.lab.lab.number));
    return sources.find(source => source.shownAs === shownAs)?.file;
  }

  private listRepeatable(): readonly Judged[] {
    return this.problem.filter(({events = 0}) => events <= LONG_EVENTS);
  }

  /** Empty if the failure does not come back. */
  private async repeatTold(): Promise<readonly WatchedFailure[]> {
    this.told ??= await this.repeatFailures(this.listRepeatable().slice(0, 1), LONG_EVENTS);
    return this.told;
  }

  private async repeatFailures(
    tests: readonly Judged[], eventsMax = SHORT_EVENTS,
  ): Promise<readonly WatchedFailure[]> {
    const failures: WatchedFailure[] = [];
    for (const test of tests) {
      // A second wait for an endless loop would show nothing new.
      if (this.hasLooped && test.isEndless) continue;
      this.hasLooped ||= test.isEndless;
      const run = await this.repeat(test, eventsMax);
      const parts = run?.outcome.failure?.parts;
      if (run === undefined || parts === undefined) continue;
      // A test of a single object ends by reading it, whichever call did the damage.
      const endsWithReading = parts.code !== undefined && (parts.places?.length ?? 0) > 0;
      const ranLast = new Set(endsWithReading ? run.ran : run.ranLast);
      failures.push({parts, ran: new Set(run.ran), ranLast});
    }
    return failures;
  }

  private async repeatPassed(): Promise<readonly RanStatements[]> {
    await this.addUnselected();
    const passing: RanStatements[] = [];
    for (const test of this.passed.filter(mayBeShort)) {
      const run = await this.repeat(test, SHORT_EVENTS);
      if (run !== undefined) passing.push(new Set(run.ran));
    }
    return passing;
  }

  /** Undefined if the run is too long. */
  private async repeat(
    {definition, seed, events = 0}: Judged, eventsMax: number,
  ): Promise<WhatRan & {readonly outcome: Outcome} | undefined> {
    const {subject, search: {host, budget}} = this;
    if (events > eventsMax || budget?.allows(events) === false) return undefined;
    // This drops the marks of earlier runs.
    await host.whatRan();
    const outcome = await runIfShort(definition, {subject, host, seed, budget}, eventsMax);
    const ran = await host.whatRan();
    this.statements = ran.statements;
    this.ranInTold ??= ran.ran;
    return outcome && {...ran, outcome};
  }
}
