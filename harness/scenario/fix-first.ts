/**
 * Finds what to mend first when scenarios fail: an earlier lab, or a function.
 *
 * Short scenarios run once more, and this time it is noted which statements run. If an earlier lab
 * or part fails too, the mistake may be there, and that comes first.
 * At home, small edits of the suspects are then tried (repair/after-trial-edits.ts).
 * Promises: no verdict depends on it.
 * Read next: blame/suspects.ts, which draws the conclusion.
 */
import type {Host} from '../host/box';
import type {WatchedHost} from '../host/reach';
import type {Guard} from '../host/watchdog';
import {withCallees} from './blame/duties';
import {
  earlierLabThatFails, filesAskedFor, filesWorkedOn, labOf, testsCode,
} from './blame/earlier-labs';
import {unselectedThatPass} from './blame/unselected-tests';
import {ranIn} from './blame/evidence';
import type {Evidence, FailedRun, TypeErrorPlace} from './blame/evidence';
import {functionsOf} from './blame/functions';
import type {SourceFunction} from './blame/functions';
import type {Suspicion} from './blame/ranking';
import {earlySuspicion, finalSuspicion} from './blame/suspects';
import {LONG_EVENTS, SHORT_EVENTS, WatchedRuns, mayBeShort} from './blame/watched-runs';
import type {WatchedRun} from './blame/watched-runs';
import {protocolOf} from './definition';
import type {ScenarioDefinition} from './definition';
import type {NamedLab} from './labs';
import {endedInLoop, wasEnded} from './loops';
import type {Outcome, Verdict} from './outcome';
import type {Blame} from './protocol';
import {afterTrialEdits} from './repair/after-trial-edits';
import {RerunBudget} from './rerun-budget';
import {modulesOf} from './subject';
import type {Subject} from './subject';
import {suspectValues} from './values/suspect-values';
import type {SuspectValues} from './values/suspect-values';

/** A scenario that has been run, with the seed that was shown. */
export interface Judged {
  readonly definition: ScenarioDefinition;
  readonly verdict: Verdict;
  readonly seed: number;
  /** Whether a run takes long, since its code does not end. */
  readonly isEndless: boolean;
  /** Inputs and effects of that seed, if they are known. */
  readonly events?: number;
  readonly virtualMs?: number;
  readonly hasLongLife?: boolean;
}

export interface FunctionToFix {
  readonly kind: 'function';
  /** 'becomeLeader (skeleton/election.ts:120)'. */
  readonly place: string;
  /** Places to look at if that function is right, the most likely first. */
  readonly otherPlaces?: readonly string[];
  /** Places of the functions that call it, directly or through other helpers. */
  readonly callers?: readonly string[];
  /** True if `place` is only the most likely of several places. */
  readonly isUnsure?: boolean;
  /** A sentence about something odd in that function. */
  readonly remark?: string;
  /** Failures of the lab whose run is known to have gone through it. */
  readonly through: readonly Pick<ScenarioDefinition, 'lab' | 'name'>[];
  /** Number of all failures of the lab. */
  readonly failures: number;
  /**
   * True if `through` says little. Outside labs 3 to 5 most tests run most functions, and in any
   * lab the budget may end before all failures are repeated.
   */
  readonly isRunByMost?: boolean;
  readonly values?: SuspectValues;
  /** The function as `replay --values` takes it: 'election.becomeLeader'. */
  readonly fullName?: string;
  /** Failed tests that one trial edit made pass, together with the one that is told. */
  readonly repaired?: readonly Pick<ScenarioDefinition, 'lab' | 'name'>[];
}

export type FixFirst = FunctionToFix | ({readonly kind: 'earlier lab'} & NamedLab);

export interface FixFirstSearch {
  readonly host: WatchedHost;
  /** The failures of the problem that is told, with the told one first. Absent: all failures. */
  readonly problem?: readonly ScenarioDefinition[];
  /** Runs the tests of earlier labs. */
  readonly plainHost?: Host;
  readonly budget?: RerunBudget | undefined;
  /** Small edits of the code are tried in this process if it has a watchdog. */
  readonly watchdog?: Guard | undefined;
  /** True if only some tests were selected. The lab's later steps may not be written yet. */
  readonly isSelection?: boolean;
  /** The place for notes on earlier labs that have passed. Grading keeps none. */
  readonly notesFolder?: string;
  /** Asks for the suspects' values. Their code then runs in this process. */
  readonly recordsValues?: boolean;
  readonly typeErrors?: readonly TypeErrorPlace[];
}

/** In labs 3 to 5 even long failures are repeated, and they must leave something for the rest. */
const FAILURES_EVENTS_MAX = 60_000;

export function judgedAs(definition: ScenarioDefinition, shown: Outcome): Judged {
  // A malformed message counts as the end of its process, but nobody has waited for it.
  const hasDied = wasEnded(shown) && shown.failure?.parts.rule !== 'known-shapes';
  return {
    definition, verdict: shown.verdict, seed: shown.seed, events: shown.events,
    virtualMs: shown.virtualMs,
    isEndless: hasDied || endedInLoop(shown), hasLongLife: shown.hasLongLife === true,
  };
}

/**
 * Undefined if nothing can be said that is likely to be true.
 *
 * @param judged scenarios of one lab or several, in their order.
 */
export async function findFixFirst(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<FixFirst | undefined> {
  const {host, plainHost = host, budget, notesFolder} = search;
  const inquiry = Inquiry.of(judged, subject, search);
  if (inquiry === undefined) return undefined;
  const passed = judged.filter(({verdict}) => verdict === 'passed');
  const earlier = await earlierLabThatFails(inquiry.lab, {
    subject, host: plainHost, budget, notesFolder, files: await inquiry.filesThatRan(),
    passed: new Set(passed.map(({definition}) => definition)),
    skipsLongLife: judged.some(one => one.verdict === 'failed' && one.hasLongLife !== true),
  });
  return earlier === undefined ? inquiry.functionToFix() : {kind: 'earlier lab', ...earlier};
}

/** @param judged scenarios of one lab, on earlier labs that are right. */
export async function functionToFix(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<FunctionToFix | undefined> {
  return Inquiry.of(judged, subject, search)?.functionToFix();
}

/** Returns all that the tests say about the functions. The clues' weights are fitted to it. */
export async function evidenceAgainstFunctions(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<Evidence | undefined> {
  return Inquiry.of(judged, subject, search)?.wholeEvidence();
}

/** The search for the mistake of one lab, or of one part of a lab. */
class Inquiry {
  readonly lab: NamedLab;
  private readonly failures: readonly Judged[];
  private readonly runs: WatchedRuns;
  private readonly runByFailure = new Map<Judged, WatchedRun>();
  private readonly passing: ReadonlySet<number>[] = [];
  private hasSkippedFailure = false;
  /** Only labs in which suspects can be ruled out have it. */
  private readonly functionsBehind: Blame['functionsBehind'] | undefined;

  private constructor(
    private judged: readonly Judged[], private readonly subject: Subject,
    private readonly search: FixFirstSearch,
  ) {
    this.failures = judged.filter(({verdict}) => verdict === 'failed');
    const {definition} = this.failures[0]!;
    const {blame} = protocolOf(definition.options);
    this.lab = labOf(definition);
    this.runs = new WatchedRuns(subject, search.host);
    this.functionsBehind = blame?.labs.includes(definition.lab) ? blame.functionsBehind : undefined;
  }

  /** The inquiry is about the first lab or part that fails. Undefined if none does. */
  static of(
    judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
  ): Inquiry | undefined {
    const ofCode = judged.filter(({definition}) => testsCode(definition))
      .filter(({definition, verdict}) =>
        verdict !== 'failed' || search.problem?.includes(definition) !== false);
    const first = ofCode.find(({verdict}) => verdict === 'failed')?.definition;
    const isOfSameLab = ({definition: {lab, part}}: Judged): boolean =>
      lab === first?.lab && part === first.part;
    return first && new Inquiry(ofCode.filter(isOfSameLab), subject, search);
  }

  async filesThatRan(): Promise<ReadonlySet<string>> {
    await this.repeatFailures();
    const [first] = this.runByFailure.values();
    return new Set(first?.ran.map(n => first.statements[n]?.file ?? ''));
  }

  async functionToFix(): Promise<FunctionToFix | undefined> {
    if (this.search.isSelection === true) await this.addUnselected();
    const found = await this.withRepair(await this.suspicion());
    const {suspects: [suspect, ...others], isUnsure, remark} = found;
    if (suspect === undefined) return undefined;
    const {failures, runByFailure, functionsBehind} = this;
    const wentThrough = (one: Judged): boolean => {
      const run = runByFailure.get(one);
      return run === undefined ? one.isEndless && failures[0]!.isEndless
        : ranIn(suspect, new Set(run.ran));
    };
    return {
      kind: 'function', place: functionPlace(suspect), failures: failures.length,
      through: failures.filter(wentThrough).map(({definition}) => definition),
      callers: this.callersOf(suspect).map(functionPlace),
      ...others.length === 0 ? {} : {otherPlaces: others.map(functionPlace)},
      ...remark === undefined ? {} : {remark}, ...isUnsure === true ? {isUnsure} : {},
      ...functionsBehind === undefined || this.hasSkippedFailure ? {isRunByMost: true} : {},
      ...await this.valuesIn(found),
    };
  }

  /** Labs 3 to 5 keep all their state in Figure 2's fields, which each failure shows already. */
  private async valuesIn(found: Suspicion): Promise<Pick<FunctionToFix, 'values'>> {
    const {subject, failures, search: {recordsValues, watchdog}} = this;
    if (recordsValues !== true || this.functionsBehind !== undefined) return {};
    const values = await suspectValues(found, failures[0]!, {subject, watchdog});
    return values === undefined ? {} : {values};
  }

  private callersOf(helper: SourceFunction): readonly SourceFunction[] {
    const isHelper = (one: SourceFunction): boolean => functionPlace(one) === functionPlace(helper);
    const {functions} = this.evidence();
    const ownHelpers = withCallees(functions.filter(isHelper));
    return functions.filter(one => !ownHelpers.has(one) && [...withCallees([one])].some(isHelper));
  }

  private async addUnselected(): Promise<void> {
    const {judged, failures, subject, search: {host, plainHost = host, budget}} = this;
    const selected = new Set(judged.map(({definition}) => definition));
    const passed = await unselectedThatPass(
      failures[0]!.definition, selected, {subject, host: plainHost, budget});
    this.judged = [...judged, ...[...passed].map(([one, outcome]) => judgedAs(one, outcome))];
  }

  async wholeEvidence(): Promise<Evidence> {
    await this.repeatFailures();
    const {judged, runs, passing, search: {budget}} = this;
    for (const one of judged.filter(each => each.verdict === 'passed' && mayBeShort(each))) {
      if (budget?.allows() === false) break;
      const {ran, isTooLong} = await runs.repeat(one, {budget});
      if (!isTooLong) passing.push(new Set(ran));
    }
    return this.evidence();
  }

  private async suspicion(): Promise<Suspicion> {
    await this.repeatFailures();
    const early = this.evidence();
    // It fails only among others, or only sometimes: what ran now says nothing.
    if (early.failing.length === 0) return {suspects: []};
    return earlySuspicion(early, this.functionsBehind) ??
      finalSuspicion(await this.wholeEvidence(), this.functionsBehind);
  }

  private async withRepair(found: Suspicion): Promise<Suspicion> {
    const {subject, search: {watchdog, budget = new RerunBudget()}} = this;
    if (watchdog === undefined || found.isExplained === true) return found;
    return afterTrialEdits(found, this.evidence(), {
      subject, watchdog, budget, lab: this.lab.lab.number, judged: this.judged,
    });
  }

  /** Another wait for an endless loop would show nothing new, so the first is the last. */
  private async repeatFailures(): Promise<void> {
    const {failures, runByFailure, runs, functionsBehind} = this;
    if (runByFailure.size > 0) return;
    const areAllShort = functionsBehind !== undefined;
    const budget = this.search.budget?.share(FAILURES_EVENTS_MAX);
    let hasLooped = false;
    for (const one of failures.filter(each => areAllShort || mayBeShort(each))) {
      const isAffordable = budget?.allows(one.events) !== false;
      this.hasSkippedFailure ||= !isAffordable;
      if (hasLooped && one.isEndless || !isAffordable) continue;
      hasLooped ||= one.isEndless;
      const eventsMost = areAllShort ? LONG_EVENTS : SHORT_EVENTS;
      const run = await runs.repeat(one, {eventsMost, budget});
      if (!run.isTooLong) runByFailure.set(one, run);
    }
    if (runByFailure.size > 0) return;
    const long = failures.find(({events = 0}) => events <= LONG_EVENTS) ?? failures[0]!;
    runByFailure.set(long, await runs.repeat(long, {eventsMost: LONG_EVENTS, budget}));
  }

  private evidence(): Evidence {
    const {subject, passing, lab: named, runs: {statements}} = this;
    const sources = Object.values(modulesOf(subject, named.lab.number));
    const isOwn = (file: string): boolean => sources.some(({shownAs}) => shownAs === file);
    const ofPart = filesAskedFor(named, subject.name);
    const ofLab = filesWorkedOn(named, subject.name);
    const functions = functionsOf(statements, {hasStubs: this.search.isSelection === true});
    return {
      functions: functions.filter(({file}) => isOwn(file)), passing,
      failing: [...this.runByFailure].flatMap(([{definition}, run]) => failedRun(definition, run)),
      typeErrors: this.search.typeErrors ?? [],
      isOfPart: file => ofPart.includes(file),
      isOfLab: file => ofLab.includes(file),
    };
  }
}

function failedRun(
  {options, group}: ScenarioDefinition, {parts, ran, ranLast}: WatchedRun,
): readonly FailedRun[] {
  if (parts === undefined) return [];
  const tasks = protocolOf(options).blame?.tasksOf?.(parts) ?? parts.functions ?? [];
  return [{parts, group, tasks, ran: new Set(ran), ranLast: new Set(ranLast)}];
}

export function functionPlace({name, file, line}: SourceFunction): string {
  return `${name} (${file}:${line})`;
}
