/**
 * Runs tasks on one set of a student's files: together, then what failed alone, then confirmed.
 *
 * All worlds share one process for speed, and a few advance together; so what fails is run again
 * alone, in a process that saw none of what passed, and that is its last word. What a limit ended
 * is run alone in a process that saw nothing at all. What passes is confirmed.
 * Long failures that are known to repeat are not run again (repeated-failures.ts).
 * After a broken earlier lab, the reports of failures stay unfinished (put-off-failures.ts).
 * Promises: the same tasks and files give the same findings in the same order, whatever else the
 * machine does; findings hold no more than a grade needs.
 * Read next: lab-runs.ts; confirm.ts; finding.ts.
 */
import type {Host} from '../../host/box';
import type {ProcessHostOptions} from '../../host/process/process-host';
import {definedFields} from '../../host/json';
import {endedInLoop, endedInTimeout, wasEnded} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import {resultFrom} from '../../scenario/results';
import {runSeed} from '../../scenario/run';
import type {SeedRun} from '../../scenario/run';
import type {ServedStudentTests} from '../../scenario/student-tests';
import type {Subject} from '../../scenario/subject';
import {inTurn} from '../../scenario/errors/unawaited-work';
import {safetyBrokenBy} from '../model/safety';
import {confirm} from './confirm';
import type {RecordedWorld} from './confirm';
import {safeFeedback} from './failure-feedback';
import {findingOf, unconfirmed} from './finding';
import type {Finding} from './finding';
import {FreshHost} from './fresh-host';
import {KnownLoops} from './known-loops';
import {hasFailedEnough, isStopped, runsOf} from './lab-runs';
import type {Ran} from './lab-runs';
import type {LimitWatch} from './limit-watch';
import {choosePictured} from './pictures';
import type {ProcessBudget} from './process-budget';
import {followsBrokenLab, withFullReport, workToPutOff} from './put-off-failures';
import {RecordingHost} from '../../host/recording-host';
import {RenewableHost} from './renewable-host';
import {RepeatedFailures, isLongStall, longFailuresLast} from './repeated-failures';
import {RoutingHost, isOfReference} from './routing-host';
import type {Task} from './tasks';
import {UntilLoop} from './until-loop';

export interface Grounds {
  readonly subject: Subject;
  /** A fresh process for a student's boxes. */
  newHost(options?: Pick<ProcessHostOptions, 'inputCpuMs'>): Host;
  /** Of the whole submission: of what runs its code first, and of what confirms. */
  readonly budget: {readonly running: ProcessBudget; readonly confirming: ProcessBudget};
  /** Runs students' own tests where they cannot know what they are run on. */
  readonly servedTests: ServedStudentTests;
  /** Whether what the code says may be shown: not if it could read what stands in. */
  readonly mayTell: boolean;
  /** True for the control, whose boxes are all confirmed in one process. */
  readonly isKitCode?: boolean;
  /** The loops that earlier runs of the same files have found. */
  readonly loops?: KnownLoops;
  /** The findings that are known already. Without them, no work on a failure is put off. */
  readonly earlier?: readonly Finding[];
  /** A lab that was not begun gets no run on stand-ins, so its work is not put off. */
  readonly isBegun?: (lab: Task['lab']) => boolean;
  /** Watch the processes of boxes, and those of students' own tests. */
  readonly limits?: {readonly boxes: LimitWatch; readonly tests: LimitWatch};
}

/** The CPU time of a step in the first run. A test that needs more is run again with all of it. */
const FIRST_INPUT_CPU_MS = 2_000;
/** Worlds that a failure is tried in, each without one kind of fault. They decide nothing. */
const FAULTS_TOGETHER = 4;

/**
 * Findings in the order of the tasks.
 *
 * No process runs code of a later lab before it is done with an earlier one, so what is found of a
 * lab is the same whatever else was handed in.
 *
 * @param tasks in the order of their labs.
 */
export async function runTasks(
  tasks: readonly Task[], grounds: Grounds,
): Promise<readonly Finding[]> {
  const run = new TaskRun(grounds);
  const findings = await run.alone(await run.together(tasks));
  return run.confirmed(findings);
}

/** Finishes the reports that were put off. A failure that does not repeat stays marked. */
export function finishReports(
  findings: readonly Finding[], grounds: Grounds,
): Promise<readonly Finding[]> {
  return new TaskRun(grounds).finishReports(findings);
}

interface JudgedTask {
  readonly result: ScenarioResult;
  readonly finding: Finding;
}

interface Leeway {
  /** True if an earlier lab is known to fail, so that stand-ins may cure the task's failure. */
  readonly mayPutOff: boolean;
}

class TaskRun {
  private readonly recorded = new Map<Task, Map<number, RecordingHost>>();
  /** Labs in which a world has ended in a loop. */
  private readonly withLoops = new Set<Task['lab']>();
  /** Those that ran tests of the student's own. */
  private readonly withTests = new Set<Task>();
  private readonly loops: KnownLoops;
  private readonly repeatsByLab = new Map<Task['lab'], RepeatedFailures>();

  constructor(private readonly grounds: Grounds) {
    this.loops = grounds.loops ?? new KnownLoops();
  }

  async together(tasks: readonly Task[]): Promise<readonly Ran[]> {
    const host = this.freshHost({inputCpuMs: FIRST_INPUT_CPU_MS});
    try {
      const ran: Ran[] = [];
      for (const lab of new Set(tasks.map(task => task.lab))) {
        ran.push(...await runsOf(tasks.filter(task => task.lab === lab),
          (task, seed) => this.runAmongOthers(task, seed, host)));
      }
      return ran;
    } finally {
      await host.close();
    }
  }

  /** The last word on seeds that failed: one at a time, where nothing ran that passed. */
  async alone(ran: readonly Ran[]): Promise<readonly Finding[]> {
    const host = new FreshHost(() => this.freshHost());
    try {
      return await this.findings(ran, host);
    } finally {
      await host.close();
    }
  }

  private async findings(
    ran: readonly Ran[], host: FreshHost,
  ): Promise<readonly Finding[]> {
    const judgedByTask = new Map<Task, JudgedTask>();
    const {earlier, isBegun} = this.grounds;
    const failures = earlier?.filter(({verdict}) => verdict !== 'passed');
    for (const one of longFailuresLast(ran)) {
      const mayPutOff = failures !== undefined && followsBrokenLab(one.task, failures) &&
        isBegun?.(one.task.lab) !== false;
      const judged = await this.judge(one, host, {mayPutOff});
      judgedByTask.set(one.task, judged);
      if (judged.finding.verdict !== 'passed') failures?.push(judged.finding);
    }
    const findings = ran.map(({task}) => judgedByTask.get(task)!.finding);
    const pictured = choosePictured(findings);
    return findings.map(finding => {
      if (!pictured.has(finding)) return finding;
      const picture = safeFeedback.picture(judgedByTask.get(finding.task)!.result);
      return {...finding, told: {...finding.told, ...picture}};
    });
  }

  private async judge(ran: Ran, host: FreshHost, {mayPutOff}: Leeway): Promise<JudgedTask> {
    const {task} = ran;
    const {subject, mayTell, limits} = this.grounds;
    const limitsBefore = limits?.boxes.count;
    const last = await this.lastRuns(ran, host, {mayPutOff});
    const putOff = mayPutOff ? workToPutOff(last) : undefined;
    // A cached verdict is checked by its text, so this must not depend on the other tests.
    const explain = mayTell && putOff === undefined &&
      !last.some(({outcome}) => isLongStall(outcome));
    const result = await resultFrom(task.definition, last, {
      subject, host, explain, together: FAULTS_TOGETHER,
      ...task.hasFewSeeds ? {seeds: task.seeds} : {},
    });
    const isByLimit = limits?.boxes.count !== limitsBefore ||
      last.some(({outcome}) => endedInTimeout(outcome)) ||
      this.withTests.has(task) && (limits?.tests.count ?? 0) > 0;
    const broke = brokenIn(result, last);
    const finding = findingOf(task, result, {mayTell, picture: null, broke});
    return {result, finding: {...finding, ...isByLimit && {isByLimit}, ...definedFields({putOff})}};
  }

  async finishReports(findings: readonly Finding[]): Promise<readonly Finding[]> {
    const {subject, limits} = this.grounds;
    const host = new FreshHost(() => this.freshHost());
    const options = {subject, host, together: FAULTS_TOGETHER};
    try {
      const finished: Finding[] = [];
      for (const finding of findings) {
        const limitsBefore = limits?.boxes.count;
        const again = await this.runAlone(finding.task, finding.putOff!.seed, host);
        const full = await withFullReport(finding, again, options);
        const isByLimit = limits?.boxes.count !== limitsBefore;
        finished.push(isByLimit ? {...full, isByLimit} : full);
      }
      return finished;
    } finally {
      await host.close();
    }
  }

  /** A seed that a neighbour's end left without a run gets one, if nothing of its own ends it. */
  private async lastRuns(
    {task, runs}: Ran, host: FreshHost, {mayPutOff}: Leeway,
  ): Promise<readonly SeedRun[]> {
    const last: SeedRun[] = [];
    const repeats = this.repeatsByLab.get(task.lab) ?? new RepeatedFailures();
    this.repeatsByLab.set(task.lab, repeats);
    for (const [n, seed] of task.seeds.entries()) {
      const known = runs[n];
      const isLast = known !== undefined && (known.outcome.verdict !== 'failed' ||
        this.loops.isProven(known.outcome) || repeats.isProven(known.outcome) ||
        mayPutOff && repeats.hasRuleRepeated(known.outcome));
      const hasLooped = known !== undefined && endedInLoop(known.outcome);
      const run = isLast ? known
        : hasLooped && await this.runUntilLoop(task, seed, host) ||
          await this.runAlone(task, seed, host);
      if (!isLast) this.loops.noteFullRun(run.outcome);
      if (!isLast && known !== undefined) repeats.noteSecondRun(known.outcome, run.outcome);
      last.push({...run, trace: isLast ? runs[0]!.trace : run.trace});
      if (isStopped(run) || hasFailedEnough(task, last)) break;
    }
    return last;
  }

  /** What a limit ended, it ends in a process that has done nothing before, or it was not this. */
  private async runAlone(task: Task, seed: number, host: FreshHost): Promise<SeedRun> {
    const {isFresh} = host;
    let run = await this.runSeed(task, {seed, host});
    if (!wasEnded(run.outcome)) return run;
    await host.renew();
    if (isFresh) return run;
    run = await this.runSeed(task, {seed, host});
    if (wasEnded(run.outcome)) await host.renew();
    return run;
  }

  /** Undefined if that says nothing. */
  private async runUntilLoop(
    task: Task, seed: number, host: FreshHost,
  ): Promise<SeedRun | undefined> {
    const untilLoop = new UntilLoop(host);
    const run = await this.runSeed(task, {seed, host: untilLoop});
    return untilLoop.hasGoneOn || wasEnded(run.outcome) ? undefined : run;
  }

  async confirmed(findings: readonly Finding[]): Promise<readonly Finding[]> {
    // The latest world comes first, but no lab before those that it builds on.
    const worlds = findings.filter(({verdict}) => verdict === 'passed')
      .toSorted((a, b) => b.task.lab.number - a.task.lab.number)
      .flatMap(({task}) => this.worldsOf(task));
    const {budget: {confirming}, isKitCode = false} = this.grounds;
    // None of these boxes is the reference's: there is nothing to route.
    const found = await confirm(worlds, () => this.givenHost(confirming), {isKitCode});
    return findings.map(finding => {
      const {task} = finding;
      const differences = new Map(task.seeds.flatMap(seed => {
        const difference = found.get(keyOf(task, seed));
        return difference === undefined ? [] : [[seed, difference] as const];
      }));
      return differences.size === 0
        ? finding : unconfirmed(finding, differences, this.grounds.mayTell);
    });
  }

  private worldsOf(task: Task): readonly RecordedWorld[] {
    return [...this.recorded.get(task) ?? []].map(([seed, {records}]) => ({
      key: keyOf(task, seed),
      // What the reference did needs nobody's word.
      records: records.filter(({spec}) => !isOfReference(spec)),
    }));
  }

  private async runAmongOthers(task: Task, seed: number, host: Host): Promise<SeedRun> {
    const {lab} = task;
    const run = await this.runSeed(task, {
      // What went on after a loop fails here, and what fails is run again.
      seed, host: this.withLoops.has(lab) ? new UntilLoop(host) : host,
    });
    if (endedInLoop(run.outcome)) this.withLoops.add(lab);
    this.loops.noteEarlyStop(run.outcome);
    return run;
  }

  private runSeed(
    task: Task, {seed, host}: {readonly seed: number; readonly host: Host},
  ): Promise<SeedRun> {
    const recording = new RecordingHost(host);
    const isConfirmed = task.confirmedSeeds.has(seed);
    if (isConfirmed) this.recordedOf(task).set(seed, recording);
    const {subject, servedTests} = this.grounds;
    const run = (): Promise<SeedRun> => runSeed(task.definition, {
      subject, servedTests: {
        run: (...asked) => {
          this.withTests.add(task);
          return servedTests.run(...asked);
        },
      },
      seed, host: isConfirmed ? recording : host,
    });
    return task.definition.courseFile === undefined ? run() : inTurn(run);
  }

  private recordedOf(task: Task): Map<number, RecordingHost> {
    const known = this.recorded.get(task) ?? new Map<number, RecordingHost>();
    this.recorded.set(task, known);
    return known;
  }

  private freshHost(options?: Parameters<Grounds['newHost']>[0]): Host {
    return new RoutingHost({given: this.givenHost(this.grounds.budget.running, options)});
  }

  private givenHost(budget: ProcessBudget, options?: Parameters<Grounds['newHost']>[0]): Host {
    return new RenewableHost(() => this.grounds.newHost(options), budget);
  }
}

function brokenIn({shown}: ScenarioResult, runs: readonly SeedRun[]): readonly string[] {
  return safetyBrokenBy([shown, ...runs.map(({outcome}) => outcome)]
    .flatMap(({failure}) => failure?.parts ?? []));
}

function keyOf({lab, definition}: Task, seed: number): string {
  return `${lab.number}-${definition.name}-s${seed}`;
}
