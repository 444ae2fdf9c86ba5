/**
 * Runs tasks on the files of one submission, as they are or with stand-ins.
 *
 * Promises: cached verdicts are not run again, except those of a postponed run. A submission has
 * one budget of processes for its own files, and one for code that may have seen stand-ins.
 * Read next: run-tasks.ts; ../verdicts/known-verdicts.ts, the cache.
 */
import {definedFields} from '../../host/json';
import type {NamedLanguage} from '../../scenario/programs/languages';
import type {Lab} from '../../scenario/labs';
import type {Subject} from '../../scenario/subject';
import {computedOnce} from '../../system/computed-once';
import type {Taken} from '../intake/submission';
import {isUntouchedFrom} from '../model/untouched';
import {ProgramStage} from '../sandbox/program-stage';
import type {Sandbox} from '../sandbox/sandbox';
import type {Stage} from '../sandbox/stage';
import {KnownVerdicts, mayBeKept} from '../verdicts/known-verdicts';
import type {Search, VerdictsOptions} from '../verdicts/known-verdicts';
import type {CompiledLabs} from './compiled-labs';
import type {Finding} from './finding';
import {KnownLoops} from './known-loops';
import {ProcessBudget} from './process-budget';
import type {Patience} from './process-budget';
import {findOnProgram, languageOfLab} from './program-findings';
import {finishReports, runTasks} from './run-tasks';
import type {Grounds} from './run-tasks';
import {makeGrounds} from './stage-grounds';
import type {GroundsOptions} from './stage-grounds';
import {addStandIns} from './stand-in-subject';
import {withNewer} from './stand-ins';
import {testsSeed} from './tasks';
import type {Task} from './tasks';
import {hasUnkeptChange} from './unkept-changes';

export interface RunnerOptions extends GroundsOptions {
  /** The cache of verdicts. Without it every task is run, and no verdict is kept. */
  readonly verdicts?: VerdictsOptions;
}

interface RunnerSetup {
  /** The submission is unpacked in this folder. */
  readonly folder: string;
  readonly texts: Taken['texts'];
  readonly compiledLabs: CompiledLabs;
  /** The runner records the endless loops of the student's own files here. */
  readonly loops: KnownLoops;
}

/** A stage with the student's own files. It is compiled only when a test needs that. */
export interface OwnStage {
  readonly stage: Stage;
  readonly subject: Subject;
  readonly compile: Stage['compile'];
}

type RunChoices = Pick<Grounds, 'subject' | 'mayTell' | 'earlier' | 'isBegun'>;

/** A test that has passed has shown that its answers take no time. */
const CONFIRMING: Patience = {silencesMost: 2, minutesMost: 5};
/** The grader has already waited for silent code, in the run without stand-ins. */
const STANDING_IN: Patience = {silencesMost: 3, minutesMost: 15};

export class SubmissionRunner {
  private readonly isBegunByLab = new Map<Lab, boolean>();
  readonly known: KnownVerdicts | undefined;
  private readonly budget = {
    own: {running: new ProcessBudget(), confirming: new ProcessBudget(CONFIRMING)},
    standIns: {running: new ProcessBudget(STANDING_IN), confirming: new ProcessBudget(CONFIRMING)},
  };

  constructor(
    private readonly sandbox: Sandbox,
    private readonly setup: RunnerSetup,
    private readonly options: RunnerOptions,
  ) {
    const {verdicts, policy, deadlineMs} = options;
    this.known = verdicts && new KnownVerdicts({
      ...sandbox.report,
      testsSeed: testsSeed(policy),
      texts: setup.texts,
      compiledFiles: setup.compiledLabs.files,
      ...definedFields({languages: policy.languages, deadlineMs}),
    }, verdicts);
  }

  /** The caller closes the stage. */
  async openOwnStage(): Promise<OwnStage> {
    const stage = await this.sandbox.open(this.setup.folder);
    const subject = this.setup.compiledLabs.addTo(stage);
    return {stage, subject, compile: computedOnce(() => stage.compile())};
  }

  /** @param earlier the findings of the labs that have run on these files before. */
  runOnOwnFiles(
    {stage, subject, compile}: OwnStage, tasks: readonly Task[], earlier: readonly Finding[] = [],
  ): Promise<readonly Finding[]> {
    // In a lesser sandbox the code could later tell what it saw of the stand-ins.
    const mayPutOff = this.sandbox.report.isSecure && this.options.policy.standIns !== false;
    const find: Search['find'] = async (uncached, recalled = []) => {
      const ofPrograms = await this.runOnPrograms(stage, uncached);
      const inTypeScript = uncached.filter(({lab}) => this.isInTypeScript(lab));
      if (inTypeScript.length === 0) return ofPrograms;
      await compile();
      const findings = await this.runOnStage(stage, inTypeScript, {
        subject, mayTell: true, ...mayPutOff && {earlier: [...earlier, ...recalled]},
        isBegun: lab => this.isBegun(lab),
      });
      return [...findings, ...ofPrograms];
    };
    return this.findOrRecall({basis: 'own', tasks, find});
  }

  /** The stand-ins exist only on this stage, and nothing that the code says there is quoted. */
  runWithStandIns(files: readonly string[], tasks: readonly Task[]): Promise<readonly Finding[]> {
    const find = async (uncached: readonly Task[]): Promise<readonly Finding[]> => {
      const {stage, subject: ownSubject, compile} = await this.openOwnStage();
      const subject = addStandIns(stage, ownSubject, files);
      await compile();
      const findings = await this.runOnStage(stage, uncached, {subject, mayTell: false});
      await stage.close();
      const {texts} = this.setup;
      const dropsChange = files.some(file => hasUnkeptChange(file, String(texts.get(file) ?? '')));
      return dropsChange ? findings.map(withDoubt) : findings;
    };
    return this.findOrRecall({basis: `stood in for ${files.join(', ')}`, tasks, find});
  }

  /** Runs tasks on the student's own files, after the sandbox has held stand-ins. */
  async runPostponed(tasks: readonly Task[]): Promise<readonly Finding[]> {
    const {stage, subject, compile} = await this.openOwnStage();
    await compile();
    // In a lesser sandbox the code may have kept what it saw of the stand-ins.
    const mayTell = this.sandbox.report.isSecure;
    const findings = await this.runOnStage(stage, tasks, {subject, mayTell});
    await stage.close();
    return findings;
  }

  /**
   * Finishes one lab's reports that were put off, which happens only in a secure sandbox.
   * If a failure does not repeat, all of these tests run again, with nothing spared.
   */
  async finishReports(unfinished: readonly Finding[]): Promise<readonly Finding[]> {
    const {stage, subject, compile} = await this.openOwnStage();
    await compile();
    const asOwn = {subject, mayTell: true};
    let findings = await this.onStage(stage, asOwn, grounds => finishReports(unfinished, grounds));
    if (findings.some(({putOff}) => putOff !== undefined)) {
      const again = await this.runOnStage(stage, unfinished.map(({task}) => task), asOwn);
      // A limit that is reached only now must not hide a broken safety rule.
      const trusted = again.filter(one => mayBeKept(one) || one.told.cause === 'unconfirmed');
      findings = withNewer(findings, trusted);
    }
    await stage.close();
    this.known?.replaceOwn(findings);
    return findings;
  }

  isBegun(lab: Lab): boolean {
    const isBegun = this.isBegunByLab.get(lab) ?? !isUntouchedFrom(lab, this.setup.texts);
    this.isBegunByLab.set(lab, isBegun);
    return isBegun;
  }

  isInTypeScript(lab: Lab): boolean {
    return this.otherLanguage(lab) === undefined;
  }

  private otherLanguage(lab: Lab): NamedLanguage | undefined {
    return languageOfLab(lab, this.setup.texts.keys(), this.options.policy);
  }

  private findOrRecall(search: Search): Promise<readonly Finding[]> {
    return this.known?.findings(search) ?? search.find(search.tasks);
  }

  /** Runs the tasks of those labs that were handed in as a program in another language. */
  private async runOnPrograms(stage: Stage, tasks: readonly Task[]): Promise<readonly Finding[]> {
    const {deadlineMs} = this.options;
    const findings: Finding[] = [];
    for (const lab of new Set(tasks.map(task => task.lab))) {
      const language = this.otherLanguage(lab);
      if (language === undefined) continue;
      const program = new ProgramStage(stage, lab.elective!, language, this.sandbox.report);
      findings.push(...await findOnProgram(program, tasks.filter(task => task.lab === lab), {
        // A program that hangs must not use up the patience that the other labs have.
        budget: {running: new ProcessBudget(), confirming: new ProcessBudget(CONFIRMING)},
        servedTests: makeGrounds(stage, this.options).servedTests,
        ...definedFields({deadlineMs}),
      }));
      await this.sandbox.expectSound();
    }
    return findings;
  }

  private runOnStage(
    stage: Stage, tasks: readonly Task[], choices: RunChoices,
  ): Promise<readonly Finding[]> {
    return this.onStage(stage, choices, grounds => runTasks(tasks, grounds));
  }

  private async onStage(
    stage: Stage, choices: RunChoices, run: (grounds: Grounds) => Promise<readonly Finding[]>,
  ): Promise<readonly Finding[]> {
    const {mayTell} = choices;
    const budget = mayTell ? this.budget.own : this.budget.standIns;
    const loops = mayTell ? this.setup.loops : new KnownLoops();
    const grounds = makeGrounds(stage, this.options);
    const findings = await run({...grounds, ...choices, budget, loops});
    // A broken sandbox gives no verdict, and nothing of it may be cached.
    await this.sandbox.expectSound();
    if (!stage.isCompiledByLimit) return findings;
    return findings.map(finding => ({...finding, isByLimit: true}));
  }
}

function withDoubt(finding: Finding): Finding {
  if (finding.verdict !== 'failed') return finding;
  return {...finding, told: {...finding.told, mayLackChange: true}};
}
