/**
 * Grades one submission in a sandbox. `Grading.run` lists the steps, and they follow it in order.
 *
 * Every lab is run with the student's own earlier labs. If it fails there, all of it runs again,
 * with stand-ins for the earlier labs and parts that fail too. The better of the two runs counts,
 * so one broken lab costs one lab. Earlier labs are run for that even if they are not graded, so a
 * lab's score does not depend on which others are. A lab that was not begun is not run again.
 * Labs that the course left out are supplied as in the students' copy (compiled-labs.ts), and so
 * are the files that it has added (supplied-files.ts).
 * Promises: whatever a submission does, an answer comes back, and a refusal says why.
 * Does not: count points. ../../gradebook/points/settle.ts does that, by the policy.
 * Read next: lab-states.ts, which decides each lab's next run; submission-runner.ts, which makes
 * it; submission-found.ts, which builds the answer; ../../gradebook/grading/grade-class.ts, which
 * grades many.
 */
import fs from 'node:fs';
import path from 'node:path';
import {definedFields} from '../../host/json';
import {labsUsedBy} from '../../scenario/labs';
import type {Lab, LabPart} from '../../scenario/labs';
import {removeFolder} from '../../system/remove-folder.js';
import {writeFilesInto} from '../../system/write-files';
import {findPastedCode} from '../../handout/pasted/find-pasted';
import type {PastedCode} from '../../handout/pasted/find-pasted';
import {Refused, takeInto} from '../intake/submission';
import type {Submission, Taken} from '../intake/submission';
import type {SubmissionFound} from '../model/found';
import type {SandboxReport} from '../model/grade';
import {belongsToLab} from '../model/lab-files';
import {describeSandboxChange} from '../model/sandbox-identity';
import {FailedStart} from '../sandbox/failed-start';
import type {Sandbox} from '../sandbox/sandbox';
import {CompiledLabs} from './compiled-labs';
import {lackingFinding, postponedFinding} from './finding';
import type {Finding} from './finding';
import {FixFirstByLab} from './fix-first-by-lab';
import {KnownLoops} from './known-loops';
import {labFound, listReported} from './lab-found';
import {LabStates} from './lab-states';
import {
  canUseStandIns, didBetterOnOwn, failingFiles, findingsInPart, isToRepeat, partsInOrder,
  tasksForLaterLabs, withNewer,
} from './stand-ins';
import {nothingFound, submissionFound} from './submission-found';
import {SubmissionRunner} from './submission-runner';
import type {OwnStage, RunnerOptions} from './submission-runner';
import {withSuppliedFiles} from './supplied-files';
import {onFirstSeed, tasksOf} from './tasks';
import type {Task} from './tasks';
import {listUnwrittenFiles} from './unwritten-work';

/**
 * With 'all at once', the labs run in one batch, while the types are checked.
 *
 * 'lab by lab' is for a grader that has little memory, or that may be stopped at any time. The
 * types are checked first, and then the labs run one after another. After an endless loop, later
 * labs run with stand-ins first. They run on the student's own labs as far as that could count.
 */
export type GradingOrder = 'all at once' | 'lab by lab';

export interface GradingOptions extends RunnerOptions {
  readonly labs: readonly Lab[];
  /** The submission is unpacked below this folder, for as long as it is graded. */
  readonly workFolder: string;
  readonly sandbox: SandboxOptions;
  /** The default is 'all at once'. */
  readonly order?: GradingOrder;
  /** The kit's version and build, if the caller knows them already. */
  readonly kit?: string;
  /** Only the scenarios with these names run. This keeps the grader's own tests short. */
  readonly only?: readonly string[];
  /** Runs each scenario on its first seed, and confirms nothing. Only the samples may. */
  readonly hasOneSeed?: boolean;
  /** Reports the results so far: at the start, after a lab's run or advice, and at a loop. */
  readonly onProgress?: (found: SubmissionFound) => void;
  /** Reports which files stand in for which tasks, also if their verdicts are cached. */
  readonly onStandIns?: (files: readonly string[], tasks: readonly Task[]) => void;
}

export interface SandboxOptions {
  /** The best tier to use, for trying the lesser ones. The default is the best that works. */
  readonly atMost?: SandboxReport['tier'];
  /** Whether tiers 3 and 4 use Deno. By default they do, unless `atMost` is 3 or 4. */
  readonly usesDeno?: boolean;
  /** Grades nothing unless the sandbox is secure. */
  readonly require: boolean;
  /** The plan drops `require` if all the code that will run is that of the kit's samples. */
  readonly exemptsSamples?: boolean;
  /** The sandbox that the run began with. No submission is graded in another. */
  readonly expected?: SandboxReport;
}

/**
 * @param sandbox must hold nothing of another submission. This one's files stay in it.
 */
export async function findIn(
  sandbox: Sandbox, submission: Submission, options: GradingOptions,
): Promise<SubmissionFound> {
  expectRequiredTier(sandbox.report, options.sandbox);
  const folder = fs.mkdtempSync(path.join(options.workFolder, 'submission-'));
  let grading: Grading | undefined;
  try {
    const taken = await takeInto(submission, folder);
    grading = new Grading(sandbox, {folder, taken}, options);
    await grading.run();
    return grading.found();
  } catch (error) {
    // A broken sandbox, or a lack of processes, says more than the start that failed from it.
    if (error instanceof FailedStart) await sandbox.expectSound();
    if (!(error instanceof Refused)) throw error;
    const found = grading?.found() ?? nothingFound({kit: options.kit, sandbox: sandbox.report});
    return {...found, refused: error.message};
  } finally {
    removeFolder(folder);
  }
}

function expectRequiredTier(report: SandboxReport, {require, expected}: SandboxOptions): void {
  const change = describeSandboxChange(report, expected);
  if (change !== undefined) throw new Error(change);
  const {tier, name, isSecure, why} = report;
  if (require && !isSecure) {
    const because = why === undefined ? '' : `, because ${why}`;
    throw new Error(`no secure sandbox: only tier ${tier}, ${name}${because}`);
  }
}

class Grading {
  private readonly taken: Taken;
  private readonly compiledLabs: CompiledLabs;
  private readonly states: LabStates;
  private readonly runner: SubmissionRunner;
  private readonly pastedCode: readonly PastedCode[];
  private readonly loops = new KnownLoops(() => this.reportProgress());
  private readonly fixFirst = new FixFirstByLab();
  private typeErrors: readonly string[] = [];

  constructor(
    private readonly sandbox: Sandbox,
    {folder, taken}: {readonly folder: string; readonly taken: Taken},
    private readonly options: GradingOptions,
  ) {
    const texts = withSuppliedFiles(taken.texts);
    writeFilesInto(folder, [...texts].filter(([name]) => !taken.texts.has(name)));
    const compiledLabs = new CompiledLabs(options.policy, texts);
    this.taken = taken;
    this.compiledLabs = compiledLabs;
    this.states = new LabStates(labsToGrade(options, taken), compiledLabs, options.policy);
    this.runner =
      new SubmissionRunner(sandbox, {folder, texts, compiledLabs, loops: this.loops}, options);
    this.pastedCode = options.isKitCode === true ? [] : findPastedCode(taken.texts);
  }

  async run(): Promise<void> {
    const findings = await this.runOnOwnFiles();
    for (const lab of this.states.openLabs()) await this.runWithStandIns(lab);
    for (const lab of this.states.openLabs()) await this.runPostponed(lab);
    for (const lab of this.states.graded) await this.finishReports(lab);
    if (this.explainsLast) {
      const ownStage = await this.runner.openOwnStage();
      await this.explainOwnFailures(ownStage, findings);
      await ownStage.stage.close();
    }
    await this.explainStandInFailures();
    await this.sandbox.expectSound();
  }

  /**
   * A grader that may be stopped finds all verdicts before it spends time on advice.
   * A lesser sandbox cannot wait, because the code could then tell what it saw of the stand-ins.
   */
  private get explainsLast(): boolean {
    return this.options.order === 'lab by lab' && this.sandbox.report.isSecure;
  }

  /** Step 1 checks the types, and runs the labs on the student's own files. */
  private async runOnOwnFiles(): Promise<readonly Finding[]> {
    const {graded} = this.states;
    const isLabByLab = this.options.order === 'lab by lab';
    const ownStage = await this.runner.openOwnStage();
    const typesChecked = ownStage.stage.typeErrors();
    // The type checker needs much memory, so no test runs beside it in this order.
    if (isLabByLab) this.typeErrors = await typesChecked;
    this.reportProgress();

    const findings: Finding[] = [];
    if (isLabByLab) {
      for (const lab of graded) {
        if (this.followsEndlessLoop(lab)) this.states.postpone(lab);
        else findings.push(...await this.runBatch(ownStage, [lab]));
      }
    } else {
      findings.push(...await this.runBatch(ownStage, graded));
    }
    // Only their own tests show which of the earlier labs need a stand-in.
    const ungraded = this.states.openLabs().filter(lab => !graded.includes(lab));
    if (ungraded.length > 0) findings.push(...await this.runBatch(ownStage, ungraded));
    this.typeErrors = await typesChecked;

    if (!this.explainsLast) await this.explainOwnFailures(ownStage, findings);
    await ownStage.stage.close();
    return findings;
  }

  private followsEndlessLoop(lab: Lab): boolean {
    if (this.loops.place === undefined || this.options.policy.standIns === false) return false;
    return this.states.needsLoopingLab(lab) && this.runner.isBegun(lab);
  }

  private async runBatch(ownStage: OwnStage, labs: readonly Lab[]): Promise<readonly Finding[]> {
    const tasks = labs.flatMap(lab => {
      const chosen = chosenTasks(lab, this.options);
      return this.states.graded.includes(lab) ? chosen : tasksForLaterLabs(chosen);
    });
    const earlier = this.states.gradedFindings().flatMap(({own}) => own);
    const findings = await this.runner.runOnOwnFiles(ownStage, tasks, earlier);
    for (const lab of labs) {
      this.states.noteOwnRun(lab, findings.filter(({task}) => task.lab === lab));
      this.reportProgress();
    }
    return findings;
  }

  private async explainOwnFailures(
    {stage, subject, compile}: OwnStage, findings: readonly Finding[],
  ): Promise<void> {
    const {isKitCode, only} = this.options;
    if (isKitCode === true) return;
    const searchable = findings
      .filter(({task}) => this.runner.isInTypeScript(task.lab))
      .toSorted((a, b) => a.task.lab.number - b.task.lab.number);
    const known = this.runner.known?.advice;
    for (const lab of this.states.graded) {
      await this.fixFirst.search(stage, searchable, {lab, compile, subject, known, only});
      if (this.fixFirst.get(lab) !== undefined) this.reportProgress();
    }
  }

  /** Step 2 repeats a failed lab or part with stand-ins. The labs that it uses have had theirs. */
  private async runWithStandIns(lab: Lab): Promise<void> {
    const own = this.states.findings(lab)?.own ??
      chosenTasks(lab, this.options).map(task => postponedFinding(task, this.loops.place ?? ''));
    const broken = new Set(labsUsedBy(lab).flatMap(used => this.states.failingFilesIn(used)));
    let standIns: readonly Finding[] | undefined;
    for (const part of partsInOrder(lab)) {
      const findings = findingsInPart(own, part);
      // Passed tests run too, because an earlier mistake may hide one of this lab.
      const repeatable = findings.filter(canUseStandIns);
      const tasks = repeatable.map(({task}) => task);
      const unwritten = listUnwrittenFiles(lab, part, {findings, texts: this.taken.texts});
      const kept = [...this.compiledLabs.files, ...unwritten];
      const files = [...broken].filter(file => !kept.includes(file)).sort();
      if (repeatable.some(isToRepeat) && files.length > 0) {
        this.options.onStandIns?.(files, tasks);
        const repeated = this.foreseeStandInRun(lab, part, repeatable) ??
          await this.runner.runWithStandIns(files, tasks);
        standIns = withNewer(standIns ?? own, repeated);
      }
      // A part that still fails gets a stand-in in the parts after it.
      for (const file of failingFiles(findingsInPart(standIns ?? own, part))) broken.add(file);
    }
    this.states.noteStandInRun({lab, own, ...definedFields({standIns})});
    this.reportProgress();
  }

  /** Returns undefined unless a part's files are all as given, or all missing. */
  private foreseeStandInRun(
    lab: Lab, part: LabPart | undefined, own: readonly Finding[],
  ): readonly Finding[] | undefined {
    if (this.runner.isBegun(lab)) return undefined;
    const files = part?.files ?? lab.files.map(({file}) => file);
    const missing = files.filter(file => this.compiledLabs.isMissing(file));
    if (missing.length === 0) return [];
    if (missing.length < files.length) return undefined;
    return own.filter(({verdict}) => verdict === 'failed').map(lackingFinding);
  }

  /** Step 3 runs a postponed lab on the student's own labs, as far as that run could count. */
  private async runPostponed(lab: Lab): Promise<void> {
    const {own, standIns = own} = this.states.findings(lab)!;
    const failed = standIns.filter(({verdict}) => verdict !== 'passed');
    const passed = standIns.filter(({verdict}) => verdict === 'passed');
    const findings = [...await this.runner.runPostponed(failed.map(({task}) => task))];
    if (passed.length > 0 && didBetterOnOwn(findings, failed)) {
      findings.push(...await this.runner.runPostponed(passed.map(({task}) => task)));
    }
    const final = findings.filter(finding => !canUseStandIns(finding));
    this.states.finish({lab, own: withNewer(own, findings), standIns: withNewer(standIns, final)});
    this.reportProgress();
  }

  /** Step 4 does the work that step 1 has put off, for the failures that feedback may show. */
  private async finishReports(lab: Lab, tried: readonly Task[] = []): Promise<void> {
    const unfinished = listReported(this.states.findings(lab)!)
      .filter(({task, putOff}) => putOff !== undefined && !tried.includes(task));
    if (unfinished.length === 0) return;
    this.states.replaceOwn(lab, await this.runner.finishReports(unfinished));
    this.reportProgress();
    // If a test has passed this time, the own run may count, and feedback shows all its failures.
    await this.finishReports(lab, [...tried, ...unfinished.map(({task}) => task)]);
  }

  /** Step 5 finds the function to fix first in each lab that fails even with stand-ins. */
  private async explainStandInFailures(): Promise<void> {
    const unexplained = this.fixFirst.listUnexplained(this.states.gradedFindings());
    // In a lesser sandbox the code may have kept what it saw of the stand-ins, and could tell it.
    if (unexplained.length === 0 || !this.sandbox.report.isSecure) return;
    const {stage, subject, compile} = await this.runner.openOwnStage();
    const known = this.runner.known?.advice;
    for (const {lab, own, standIns} of unexplained) {
      const bothRuns = labFound({lab, own, standIns, brokenEarlier: this.states.brokenBefore(lab)});
      await this.fixFirst.search(stage, own, {lab, bothRuns, compile, subject, known});
    }
    await stage.close();
  }

  found(): SubmissionFound {
    const {taken, states, fixFirst, typeErrors, pastedCode, runner: {known}} = this;
    const grader = {kit: this.options.kit, sandbox: this.sandbox.report};
    return submissionFound(grader, {taken, states, fixFirst, known, typeErrors, pastedCode});
  }

  private reportProgress(): void {
    const {onProgress} = this.options;
    if (onProgress === undefined) return;
    const labs = this.states.unfinishedGradedLabs().map(({number}) => number);
    const unfinished = {labs, ...definedFields({loop: this.loops.place})};
    onProgress(labs.length === 0 ? this.found() : {...this.found(), unfinished});
  }
}

/** A lab that is worth no points is graded only if the student has handed in a file of it. */
function labsToGrade({labs, policy}: GradingOptions, {texts}: Taken): readonly Lab[] {
  const isHandedIn = (lab: Lab): boolean => [...texts.keys()].some(name => belongsToLab(lab, name));
  return labs.filter(lab => policy.labs[lab.number]?.points !== 0 || isHandedIn(lab));
}

function chosenTasks(
  lab: Lab, {policy, only, hasOneSeed = false}: GradingOptions,
): readonly Task[] {
  const tasks = tasksOf(lab, policy)
    .filter(({definition}) => only === undefined || only.includes(definition.name));
  return hasOneSeed ? tasks.map(onFirstSeed) : tasks;
}
