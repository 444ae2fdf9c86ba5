/**
 * Grades one submission: takes its files, shuts them in, and runs every lab.
 *
 * Every lab is run with the student's own earlier labs. What fails there is run once more with
 * stand-ins for the earlier labs and parts that fail too, and the better of the two counts: one
 * broken lab costs one lab. Earlier labs are run for that even if they are not graded, so a lab's
 * score does not depend on which others are. A lab that was not begun is not run again.
 * Labs that the course left out are supplied as in the students' copy (compiled-labs.ts).
 * A grader with a time limit goes lab by lab, and reports each. After an endless loop it runs later
 * labs with stand-ins first, and on the student's own labs only the tests that failed there.
 * Promises: whatever a submission does, an answer comes back; what cannot be graded says why. What
 * was found is not yet worth anything: ../../points/settle.ts counts points, by the policy.
 * Read next: run-tasks.ts, lab-found.ts; ../verdicts/, for what need not be run; ../run/, which
 * grades many.
 */
import fs from 'node:fs';
import path from 'node:path';
import {findPastedCode} from '../../handout/pasted/find-pasted';
import type {PastedCode} from '../../handout/pasted/find-pasted';
import {definedFields} from '../../../host/json';
import type {NamedLanguage} from '../../../programs/languages';
import {labsUsedBy, needsOf} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {kitBuild} from '../../../parts/build';
import {checksumOf} from '../../../submission/checksum';
import {computedOnce} from '../../../system/computed-once';
import {removeFolder} from '../../../system/remove-folder.js';
import type {BrokenLabFound, SubmissionFound} from '../found';
import type {SandboxReport} from '../../points/grade';
import {Refused, takeInto} from '../intake/submission';
import type {Submission, Taken} from '../intake/submission';
import {ProgramStage} from '../sandbox/program-stage';
import type {Sandbox} from '../sandbox/sandbox';
import type {Stage} from '../sandbox/stage';
import {KnownVerdicts} from '../verdicts/known-verdicts';
import type {Search, VerdictsOptions} from '../verdicts/known-verdicts';
import {CompiledLabs, addBuilds} from './compiled-labs';
import {safeFeedback} from './failure-feedback';
import {postponedFinding} from './finding';
import type {Finding} from './finding';
import {FixFirstByLab} from './fix-first-by-lab';
import {GapWatch} from './gap-watch';
import {KnownLoops, LOOPS_FOR_PROOF} from './known-loops';
import {belongsToLab, labFilesOf} from './lab-files';
import {isFull, labFound} from './lab-found';
import type {LabFindings} from './lab-found';
import {ProcessBudget} from './process-budget';
import type {Patience} from './process-budget';
import {findOnProgram, languageOfLab} from './program-findings';
import {runTasks} from './run-tasks';
import type {Grounds} from './run-tasks';
import {makeGrounds} from './stage-grounds';
import type {GroundsOptions} from './stage-grounds';
import {
  failingFiles, findingsInPart, followsFailedPart, isToRepeat, labsFailedDirectly, listBroken,
  partsInOrder, withUsedLabs,
} from './stand-ins';
import {onFirstSeed, tasksOf, testsSeed} from './tasks';
import type {Task} from './tasks';
import {isUntouchedFrom} from './untouched';

export interface GradingOptions extends GroundsOptions {
  readonly labs: readonly Lab[];
  /** Where the submission is unpacked, for as long as it is graded. */
  readonly workFolder: string;
  readonly sandbox: SandboxOptions;
  /** The kit's version and build, if the caller knows them already. */
  readonly kit?: string;
  /** Names of the scenarios to run, if not all of them: how the grader's own tests stay short. */
  readonly only?: readonly string[];
  /** Runs each scenario on its first seed, and confirms nothing. Only the samples may. */
  readonly hasOneSeed?: boolean;
  /** Where verdicts are known from, and kept; without it everything is run, and nothing kept. */
  readonly verdicts?: VerdictsOptions;
  /** If it is given, labs are graded one by one, and it is called with all that is found so far. */
  readonly onProgress?: (found: SubmissionFound) => void;
  /** Is told which files stand in for which tasks, also if their verdicts are cached. */
  readonly onStandIns?: (files: readonly string[], tasks: readonly Task[]) => void;
}

export interface SandboxOptions {
  /** No better tier than this, for trying the lesser ones; the best there is if absent. */
  readonly atMost?: SandboxReport['tier'];
  /** Grades nothing on less than a secure one. */
  readonly require: boolean;
  /** What was found when the run began: all are graded on no less. */
  readonly expected?: SandboxReport['tier'];
}

/** What passed has shown that its answers take no time. */
const CONFIRMING: Patience = {silencesMost: 2, minutesMost: 5};
/** What keeps silent was waited for before, without stand-ins. */
const STANDING_IN: Patience = {silencesMost: 3, minutesMost: 10};

/**
 * @param sandbox in which nothing of another submission is; this one's is still there after.
 * @throws NeedsOtherNode
 */
export function findIn(
  sandbox: Sandbox, submission: Submission, options: GradingOptions,
): Promise<SubmissionFound> {
  return new Grading(submission, options, sandbox).find();
}

class Grading {
  private readonly budget = {
    own: {running: new ProcessBudget(), confirming: new ProcessBudget(CONFIRMING)},
    standIns: {running: new ProcessBudget(STANDING_IN), confirming: new ProcessBudget(CONFIRMING)},
  };
  private readonly loops = new KnownLoops(() => this.tellProgress());
  private readonly fixFirst = new FixFirstByLab();
  private readonly gaps = new GapWatch();
  private readonly findingsByLab = new Map<Lab, LabFindings>();
  /** These labs have had their last run. */
  private readonly finished = new Set<Lab>();
  /** These labs are run with stand-ins before they are run on the student's own earlier labs. */
  private readonly postponed = new Set<Lab>();
  private known: KnownVerdicts | undefined;
  private taken: Taken | undefined;
  private compiledLabs!: CompiledLabs;
  private typeErrors: readonly string[] = [];
  private pastedCode: readonly PastedCode[] = [];

  constructor(
    private readonly submission: Submission,
    private options: GradingOptions,
    private readonly sandbox: Sandbox,
  ) {}

  async find(): Promise<SubmissionFound> {
    const {report: {tier, name, isSecure, why}} = this.sandbox;
    const {require, expected = tier} = this.options.sandbox;
    const because = why === undefined ? '' : `, because ${why}`;
    if (require && !isSecure) {
      throw new Error(`no secure sandbox: only tier ${tier}, ${name}${because}`);
    }
    if (tier > expected) {
      throw new Error(`the run began with a sandbox of tier ${expected}, and now there is only ` +
        `tier ${tier}, ${name}`);
    }
    const folder = fs.mkdtempSync(path.join(this.options.workFolder, 'submission-'));
    try {
      this.taken = await takeInto(this.submission, folder);
      await this.run(folder, this.taken);
      await this.sandbox.expectSound();
      return this.found();
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return {...this.found(), refused: error.message};
    } finally {
      removeFolder(folder);
    }
  }

  private async run(folder: string, {texts}: Taken): Promise<void> {
    const {labs, policy} = this.options;
    this.compiledLabs = new CompiledLabs(policy, texts);
    const isLeftOut = (lab: Lab): boolean => policy.labs[lab.number]?.points === 0 &&
      ![...texts.keys()].some(name => belongsToLab(lab, name));
    this.options = {...this.options, labs: labs.filter(lab => !isLeftOut(lab))};
    this.known = this.knownOf(texts);
    if (this.options.isKitCode !== true) this.pastedCode = findPastedCode(texts);
    await this.runOwn(folder, texts);
    for (const lab of this.openLabs()) await this.runStoodIn(lab, folder, texts);
    for (const lab of this.openLabs()) await this.runPostponed(lab, folder);
    await this.explainStoodIn(folder);
  }

  /** In a lesser sandbox the code may have kept what it saw of the stand-ins, and could tell it. */
  private async explainStoodIn(folder: string): Promise<void> {
    const findings = this.options.labs.flatMap(lab => this.findingsByLab.get(lab) ?? []);
    const open = this.fixFirst.listUnexplained(findings);
    if (open.length === 0 || !this.sandbox.report.isSecure) return;
    const stage = await this.sandbox.open(folder);
    const subject = this.compiledLabs.addTo(stage);
    const compile = computedOnce(() => stage.compile());
    for (const {lab, own, standIns} of open) {
      const bothRuns = labFound({lab, own, standIns, brokenEarlier: this.brokenBefore(lab)});
      await this.fixFirst.search(stage, own,
        {lab, bothRuns, compile, subject, known: this.known?.advice});
    }
    await stage.close();
  }

  /** The graded labs that may still win points, and the unfinished ones that these use. */
  private openLabs(): readonly Lab[] {
    const isOpen = (lab: Lab): boolean => !this.finished.has(lab) &&
      (this.options.labs.includes(lab) || !this.compiledLabs.covers(lab));
    return withUsedLabs(this.options.labs.filter(isOpen)).filter(isOpen);
  }

  /** Runs the labs on the student's own files. */
  private async runOwn(folder: string, texts: Taken['texts']): Promise<void> {
    const {labs, onProgress, isKitCode = false} = this.options;
    const stage = await this.sandbox.open(folder);
    const subject = this.compiledLabs.addTo(stage);
    const typesChecked = stage.typeErrors();
    // The checker needs much memory, and a container may have little.
    if (onProgress !== undefined) this.typeErrors = await typesChecked;
    this.tellProgress();
    const compile = computedOnce(() => stage.compile());
    const all: Finding[] = [];
    const runLabs = async (batch: readonly Lab[]): Promise<void> => {
      all.push(...await this.findingsOf({
        basis: 'own', tasks: batch.flatMap(lab => this.tasksOf(lab)),
        find: async tasks => {
          const ofPrograms = await this.findOnPrograms(stage, tasks, texts);
          const others = tasks.filter(({lab}) => this.languageOf(lab, texts) === undefined);
          if (others.length === 0) return ofPrograms;
          await compile();
          const found = await this.findOn(stage, others, {subject, mayTell: true});
          return [...found, ...ofPrograms];
        },
      }));
      for (const lab of batch) this.noteOwn(lab, all.filter(({task}) => task.lab === lab));
    };
    for (const batch of onProgress === undefined ? [labs] : labs.map(lab => [lab])) {
      if (!batch.some(lab => this.isBehindLoop(lab, texts))) await runLabs(batch);
      else for (const lab of batch) this.postponed.add(lab);
    }
    const ungraded = this.openLabs().filter(lab => !labs.includes(lab));
    if (ungraded.length > 0) await runLabs(ungraded);
    this.typeErrors = await typesChecked;
    const ofTypeScript = all.filter(({task}) => this.languageOf(task.lab, texts) === undefined);
    const inOrder = ofTypeScript.toSorted((a, b) => a.task.lab.number - b.task.lab.number);
    const known = this.known?.advice;
    for (const lab of isKitCode ? [] : labs) {
      await this.fixFirst.search(stage, inOrder, {lab, compile, subject, known});
    }
    await stage.close();
  }

  private languageOf(lab: Lab, texts: Taken['texts']): NamedLanguage | undefined {
    return languageOfLab(lab, texts.keys(), this.options.policy);
  }

  /** Runs the tasks of those labs that were handed in as a program in another language. */
  private async findOnPrograms(
    stage: Stage, tasks: readonly Task[], texts: Taken['texts'],
  ): Promise<readonly Finding[]> {
    const {deadlineMs} = this.options;
    const findings: Finding[] = [];
    for (const lab of new Set(tasks.map(task => task.lab))) {
      const language = this.languageOf(lab, texts);
      if (language === undefined) continue;
      const program = new ProgramStage(stage, lab.elective!, language);
      findings.push(...await findOnProgram(program, tasks.filter(task => task.lab === lab), {
        // A program that hangs must not use up the patience that the other labs have.
        budget: {running: new ProcessBudget(), confirming: new ProcessBudget(CONFIRMING)},
        servedTests: makeGrounds(stage, this.gaps, this.options).servedTests,
        ...definedFields({deadlineMs}),
      }));
      await this.sandbox.expectSound();
    }
    return findings;
  }

  private isBehindLoop(lab: Lab, texts: Taken['texts']): boolean {
    if (this.loops.place === undefined || this.options.policy.standIns === false) return false;
    const hasLoop = ({lab: {number}, own}: LabFindings): boolean =>
      needsOf(lab.number).labs.includes(number) &&
      own.filter(({told}) => told.rule === 'finishes-each-input').length >= LOOPS_FOR_PROOF;
    return [...this.findingsByLab.values()].some(hasLoop) && !isUntouchedFrom(lab, texts);
  }

  private noteOwn(lab: Lab, own: readonly Finding[]): void {
    const mayFail = (used: Lab): boolean => !this.compiledLabs.covers(used) &&
      (!this.findingsByLab.has(used) || this.failingFilesIn(used).length > 0);
    const mayWin = own.some(isToRepeat) && labsUsedBy(lab).some(mayFail) ||
      followsFailedPart(lab, own);
    // A direct test wins nothing, but staff must learn whether the earlier lab fails too.
    const mayBeInDoubt = labsFailedDirectly(own).some(mayFail);
    if (!mayWin && !mayBeInDoubt) this.note({lab, own});
    else if (this.options.policy.standIns === false) this.note({lab, own, isLeftOut: true});
    else this.note({lab, own}, {isFinished: false});
  }

  private failingFilesIn(lab: Lab): readonly string[] {
    const {own = [], standIns = own} = this.findingsByLab.get(lab) ?? {};
    return failingFiles(standIns);
  }

  /** A lab's own broken parts are listed too, because they come before its later parts. */
  private brokenBefore(lab: Lab): readonly BrokenLabFound[] {
    const earlier = labsUsedBy(lab).filter(used => !this.compiledLabs.covers(used));
    return [...earlier, lab].flatMap(used => {
      const {own = [], standIns = own} = this.findingsByLab.get(used) ?? {};
      return listBroken(used, standIns).filter(({part}) => used !== lab || part !== undefined);
    });
  }

  /** The labs that this one uses have had their turn. Its own parts follow one another. */
  private async runStoodIn(lab: Lab, folder: string, texts: Taken['texts']): Promise<void> {
    const own = this.findingsByLab.get(lab)?.own ??
      this.tasksOf(lab).map(task => postponedFinding(task, this.loops.place ?? ''));
    const replaced = new Set(labsUsedBy(lab).flatMap(used => this.failingFilesIn(used)));
    let standIns: readonly Finding[] | undefined;
    for (const part of partsInOrder(lab)) {
      const tasks = findingsInPart(own, part).filter(isToRepeat).map(({task}) => task);
      const files = [...replaced].filter(file => !this.compiledLabs.files.includes(file)).sort();
      if (tasks.length > 0 && files.length > 0) {
        this.options.onStandIns?.(files, tasks);
        standIns = withNewer(standIns ?? own, isUntouchedFrom(lab, texts) ? []
          : await this.findingsOf({
            basis: `stood in for ${files.join(', ')}`, tasks,
            find: some => this.findWithStandIns(files, some, folder),
          }));
      }
      for (const file of failingFiles(findingsInPart(standIns ?? own, part))) replaced.add(file);
    }
    this.note({lab, own, ...definedFields({standIns})},
      {isFinished: !this.postponed.has(lab) || isFull(standIns ?? own)});
  }

  /** A test that failed with stand-ins may still pass on the student's own earlier labs. */
  private async runPostponed(lab: Lab, folder: string): Promise<void> {
    const {own, standIns = own} = this.findingsByLab.get(lab)!;
    const stage = await this.sandbox.open(folder);
    const subject = this.compiledLabs.addTo(stage);
    await stage.compile();
    // In a lesser sandbox the code may have kept what it saw of the stand-ins.
    const found = await this.findOn(stage,
      standIns.filter(({verdict}) => verdict !== 'passed').map(({task}) => task),
      {subject, mayTell: this.sandbox.report.isSecure});
    await stage.close();
    const better = found.filter(one => !isToRepeat(one));
    this.note({lab, own: withNewer(own, found), standIns: withNewer(standIns, better)});
  }

  private note(findings: LabFindings, {isFinished = true} = {}): void {
    this.findingsByLab.set(findings.lab, findings);
    if (isFinished) this.finished.add(findings.lab);
    this.tellProgress();
  }

  private tellProgress(): void {
    const {labs, onProgress} = this.options;
    const open = labs.filter(lab => !this.finished.has(lab)).map(({number}) => number);
    const {place} = this.loops;
    const unfinished = {labs: open, ...definedFields({loop: place})};
    onProgress?.({...this.found(), ...open.length === 0 ? {} : {unfinished}});
  }

  private findingsOf(search: Search): Promise<readonly Finding[]> {
    return this.known?.findings(search) ?? search.find(search.tasks);
  }

  private knownOf(texts: Taken['texts']): KnownVerdicts | undefined {
    const {verdicts, policy, deadlineMs} = this.options;
    return verdicts === undefined ? undefined : new KnownVerdicts({
      tier: this.sandbox.report.tier, testsSeed: testsSeed(policy), texts,
      compiledFiles: this.compiledLabs.files,
      ...definedFields({languages: policy.languages, deadlineMs}),
    }, verdicts);
  }

  /** What stands in is there only for these runs, whose code is not quoted. */
  private async findWithStandIns(
    files: readonly string[], tasks: readonly Task[], folder: string,
  ): Promise<readonly Finding[]> {
    const stage = await this.sandbox.open(folder);
    const subject = {...this.compiledLabs.addTo(stage), standIns: addBuilds(stage, files)};
    await stage.compile();
    const findings = await this.findOn(stage, tasks, {subject, mayTell: false});
    await stage.close();
    return findings;
  }

  private async findOn(
    stage: Stage, tasks: readonly Task[], on: Pick<Grounds, 'subject' | 'mayTell'>,
  ): Promise<readonly Finding[]> {
    const budget = on.mayTell ? this.budget.own : this.budget.standIns;
    const loops = on.mayTell ? this.loops : new KnownLoops();
    const grounds = makeGrounds(stage, this.gaps, this.options);
    const findings = await runTasks(tasks, {...grounds, budget, loops, ...on});
    // What a broken sandbox did is no verdict, and nothing to be kept.
    await this.sandbox.expectSound();
    this.gaps.expectNone();
    return stage.isCompiledByLimit
      ? findings.map(finding => ({...finding, isByLimit: true})) : findings;
  }

  private tasksOf(lab: Lab): readonly Task[] {
    const {policy, only, hasOneSeed = false} = this.options;
    const tasks = tasksOf(lab, policy)
      .filter(({definition}) => only === undefined || only.includes(definition.name));
    return hasOneSeed ? tasks.map(onFirstSeed) : tasks;
  }

  private found(): SubmissionFound {
    const {taken, typeErrors, known, pastedCode} = this;
    const findings = this.options.labs.flatMap(lab => this.findingsByLab.get(lab) ?? []);
    const counts = Object.entries(known?.counts ?? {})
      .filter(([number]) => this.options.labs.some(lab => String(lab.number) === number));
    return safeFeedback.withQuotedCode({
      kit: this.options.kit ?? kitBuild(), sandbox: this.sandbox.report, typeErrors,
      ...known === undefined ? {} : {known: Object.fromEntries(counts)}, slips: [],
      digest: taken?.digest ?? '', files: [...taken?.texts.keys() ?? []],
      passedOver: taken?.passedOver ?? [], labFiles: taken === undefined ? {} : labFilesOf(taken),
      ...remarksOnFiles(taken),
      labs: findings.map(lab => ({
        ...labFound({
          ...lab, fixFirst: this.fixFirst.get(lab.lab), brokenEarlier: this.brokenBefore(lab.lab),
        }),
        checksum: checksumOf(taken?.digest ?? ''),
        ...pastedCode.length === 0 ? {} : {pastedCode},
      })),
    }, taken?.texts ?? new Map());
  }
}

function remarksOnFiles(
  {renamed = [], unclear = [], origins, release}: Partial<Taken> = {},
): Pick<SubmissionFound, 'renamedFiles' | 'unclearFiles' | 'fileOrigins' | 'release'> {
  return {
    ...definedFields({release, fileOrigins: origins}),
    ...renamed.length === 0 ? {} : {renamedFiles: renamed},
    ...unclear.length === 0 ? {} : {unclearFiles: unclear},
  };
}

function withNewer(findings: readonly Finding[], newer: readonly Finding[]): readonly Finding[] {
  return findings.map(finding => newer.find(({task}) => task === finding.task) ?? finding);
}
