/**
 * Grades a class: whoever is not graded yet, many at a time, each written down when it is done.
 *
 * Promises: one bad submission never stops the run; stopped in the middle of anything, by Ctrl-C,
 * kill -9 or a power cut, it goes on from there and comes to the same results; an error of the
 * grader itself never costs points, and is always reported.
 * Read next: journal/journal.ts, worker-pool.ts, known.ts, points/class-grades.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {definedFields} from '../../host/json';
import {kitBuild} from '../../parts/build';
import {checksumOf} from '../../runner/submission/checksum';
import {computedOnce} from '../../system/computed-once';
import {Refused, take} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import {People} from '../people/people';
import type {RepeatedLines} from '../people/rosters/old-lines';
import {tryLanguages} from '../../grade/sandbox/language-trial';
import type {Trial} from '../../grade/sandbox/language-trial';
import type {ActLine} from '../journal/acts';
import {classGradesIn, knownDueDates} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {withMoodleDates} from '../points/time/fetched-dates';
import {gradeAlone} from '../points/grade-alone';
import {HandIns} from '../journal/hand-ins';
import type {HandIn} from '../journal/hand-ins';
import {CannotWrite, Journal, journalFile, lockResults} from '../journal/journal';
import type {AttemptRecord, Member, RunLine, SeenLine} from '../journal/journal';
import {keepFiles, keptFolderWithin} from '../journal/kept-files';
import {isEarlierAttempt, recordAttempts, statedOf} from './attempt-record';
import {controlClass} from './class-control';
import {digestsForWorkers, kitDigest, verdictRoomsDigest} from './kit-digest';
import {keysDone, needsSeenLine, withoutOverruled} from './known';
import {isDefaultPolicy} from '../journal/graded-rules';
import type {PolicyFrom} from '../journal/last-policy';
import type {KitDigests} from '../journal/same-tests';
import {shareOf} from '../journal/shards';
import type {Shard} from '../journal/shards';
import {longestFirst} from './longest-first';
import {hasRivalHandIns} from './rival-hand-ins';
import {ProcessShortage} from '../../grade/sandbox/process-shortage';
import {answerForProgram, planRun} from './sandbox-plan';
import type {PlannedRun} from './sandbox-plan';
import type {SandboxPlan} from './sandbox-tier';
import {digestsOfSubmission} from './submission-digests';
import {inTime, policyThatStands, runsWithMembers} from '../journal/telling-runs';
import type {SubmissionFound} from '../../grade/model/found';
import type {SandboxReport} from '../../grade/model/grade';
import {digestOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import type {RunWatcher} from '../model/run-watcher';
import {exposesGraderFiles} from '../../grade/model/sandbox-identity';
import {slipsOfFailure} from '../../grade/model/slip-codes';
import {VERDICTS} from '../../grade/verdicts/verdicts-folder';
import type {Absent} from '../people/rosters/roster';
import {movedPointsIn} from '../reports/moved-points';
import type {MovedPoints} from '../reports/moved-points';
import {gatherFolder} from '../upkeep/one-journal';
import {
  bringsLists, digestsOfRun, isRepeatedRun, labsOfSubmission, labsWorthPoints, listOf,
  policyForWorkers, runLineOf,
} from './run-line';
import type {Failure, LastAnswer, WorkerOrders, WorkerTask} from './worker-messages';
import {WorkerPool} from './worker-pool';

export interface ClassOptions extends PolicyFrom, PlannedRun, Pick<Trial, 'releasedVersions'> {
  readonly outFolder: string;
  /** Submissions graded at a time. */
  readonly jobs: number;
  readonly shard?: Shard;
  /** Students on the roster of whom nothing was handed in. */
  readonly missing?: readonly Absent[];
  readonly repeated?: RepeatedLines;
  /** Students named in the gradebooks of platforms. */
  readonly listed?: readonly Member[];
  /** Names of those to grade; the others of the class stay as they stand. */
  readonly only?: ReadonlySet<string>;
  /** Leaves out labs for some submissions. By default all are graded on every lab. */
  readonly isGradedOn?: (name: string, lab: number) => boolean;
  /** The submission to begin with. The default is the one with the least work. */
  readonly firstName?: string;
  /** Runs scenarios on one seed, unconfirmed. The policy is not changed for later runs. */
  readonly hasOneSeed?: boolean;
  /** Grades again what is graded already. */
  readonly force?: boolean;
  /** Where verdicts are known from, and kept; beside the results if absent. */
  readonly verdictsFolder?: string;
  /** A course keeps the files of each submission there. */
  readonly keptFolder?: string;
  /** Without a course, this keeps them inside the results, for pages and replays. */
  readonly keepsCopies?: boolean;
  /** Gives the grades that the journal has now. A course needs them too, and keeps them. */
  readonly readGrades?: () => ClassGrades;
  /** True if `outFolder` is a copy that is thrown away. */
  readonly isPreview?: boolean;
  /** Set if the submissions are kept files, which are graded again. */
  readonly regrades?: ReadonlyMap<Submission, Regrade>;
  /** The act that this run is, so that it can be undone. */
  readonly act?: ActLine;
  /** True if that act gives somebody a 0, so that even a repeated run must record it. */
  readonly bringsWitness?: boolean;
  /** True if the submissions are the kit's own samples. */
  readonly isSample?: boolean;
  /** Stops the run. */
  readonly signal?: AbortSignal;
  readonly watcher?: RunWatcher;
  /** For the grader's own tests. */
  readonly workerFile?: string;
  readonly scenarios?: readonly string[];
  readonly kitDigest?: string;
  readonly patienceMs?: number;
  /** Replaces the workers and the search for a sandbox. */
  readonly grader?: {readonly pool: Pool; readonly sandbox: SandboxReport};
}

export interface Regrade {
  readonly handIn: HandIn;
  readonly labs: readonly number[];
}

type Pool = Pick<WorkerPool, 'prepare' | 'run' | 'stop'>;

export interface GradedClass extends ClassGrades {
  /** By nothing that anybody handed in. */
  readonly moved: readonly MovedPoints[] | undefined;
  readonly kitDigest: string;
}

/** The run was told to stop; what is done stays done. */
export class Stopped extends Error {
  override readonly name = 'Stopped';
}

/** @throws Stopped, ControlFailed, CannotWrite, FolderInUse, NotSecure, WrongUse */
export async function gradeClass(
  submissions: readonly Submission[], options: ClassOptions,
): Promise<GradedClass> {
  const {jobs, workerFile, patienceMs} = options;
  const pool = options.grader?.pool ?? new WorkerPool({
    jobs, ...definedFields({workerFile, patienceMs}),
  });
  try {
    // They load while the sandbox is tried out.
    pool.prepare(chosenOf(submissions, options).length, labsWorthPoints(options));
    return await gradeWith(pool, submissions, options);
  } finally {
    pool.stop();
  }
}

/**
 * Runs only the control, for a command that records something before it grades.
 *
 * @param submissions may show that no control is needed. Without them it always runs.
 * @throws ControlFailed, CannotWrite, NotSecure
 */
export async function controlAhead(
  options: ClassOptions, submissions?: readonly Submission[],
): Promise<void> {
  const plan = await planRun(options, submissions);
  const known = new HandIns();
  known.read(journalFile(options.outFolder));
  const tasks =
    submissions && await workerTasks(chosenOf(submissions, options), options, {known, plan});
  const pool = new WorkerPool({jobs: 1});
  try {
    await controlClass(pool, workerOrders(options, plan), {tasks});
  } finally {
    pool.stop();
  }
}

async function gradeWith(
  pool: Pool, submissions: readonly Submission[], options: ClassOptions,
): Promise<GradedClass> {
  const file = journalFile(options.outFolder, options.shard);
  const plan = await planRun(options, submissions);
  if (options.grader === undefined) await tryLanguages({...options, sandbox: plan});
  const unlock = lockResults(file);
  try {
    if (options.shard === undefined) gatherFolder(file, options.act);
    const known = new HandIns();
    const {damaged} = known.read(file);
    if (options.isSample !== true) known.dropSamples();
    const orders = workerOrders(options, plan);
    const tasks = await workerTasks(chosenOf(submissions, options), options, {known, plan});
    if (options.grader === undefined && pool instanceof WorkerPool) {
      const onStart = (): void => options.watcher?.onControl?.();
      await untilStopped(pool, options, () => controlClass(pool, orders, {tasks, onStart}));
    }
    const former = inTime(known.runs);
    const people = options.readGrades?.().people;
    const checksums = await keepSubmissions(chosenOf(submissions, options), options);
    const line = runLineOf(options.regrades === undefined ? submissions : [], options);
    const members = line.members.map(member => ({...member, ...checksums.get(member.name)}));
    const run = {...line, members};
    const journal = new Journal(file, options.act);
    try {
      // A round of earlier attempts that finds nothing new leaves no line.
      const isEarlierRound = former.length > 0 && submissions.some(isEarlierAttempt);
      const hasNews = bringsLists(options, known) || !isRepeatedRun(run, former);
      if (!isEarlierRound && hasNews) journal.append(run);
      else if (isEarlierRound || options.act !== undefined) journal.prepare(run);
      const list = listOf(options.listed, run.labs, known);
      if (list !== undefined) journal.append(list);
      await new ClassRun({run, journal, plan, orders, known, people, pool}, options)
        .grade(tasks, damaged);
    } finally {
      journal.close();
    }
    const classGrades = options.readGrades?.() ?? classGradesIn(file);
    const moved = movedPointsIn(file, known.runs, classGrades, run.at);
    return {...classGrades, moved, kitDigest: run.kitDigest};
  } finally {
    unlock();
  }
}

async function keepSubmissions(
  submissions: readonly Submission[], {keptFolder, keepsCopies, outFolder, regrades}: ClassOptions,
): Promise<ReadonlyMap<string, Pick<Member, 'checksum'>>> {
  const checksums = new Map<string, Pick<Member, 'checksum'>>();
  const folder = keptFolder ?? (keepsCopies === true ? keptFolderWithin(outFolder) : undefined);
  if (folder === undefined || regrades !== undefined) return checksums;
  for (const submission of submissions) {
    try {
      const {texts, digest} = await take(submission);
      keepFiles(folder, texts);
      if (keptFolder !== undefined) checksums.set(submission.name, {checksum: checksumOf(digest)});
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
    }
  }
  return checksums;
}

/** Whoever goes back to the defaults changes the points of a whole class. */
export function isPolicyGone(
  former: Pick<RunLine, 'policy' | 'policyDigest'> | undefined, policy: Policy,
): boolean {
  if (former === undefined || isDefaultPolicy(former)) return false;
  return isDefaultPolicy({policy, policyDigest: digestOf(policy)});
}

export function chosenOf(
  submissions: readonly Submission[], {shard, only}: ClassOptions,
): readonly Submission[] {
  const mine = new Set(shareOf(submissions.map(({name}) => name), shard));
  return submissions.filter(({name}) => mine.has(name) && (only === undefined || only.has(name)));
}

function workerOrders(options: ClassOptions, sandbox: SandboxPlan): WorkerOrders {
  const {force, scenarios, hasOneSeed = false} = options;
  const {outFolder, verdictsFolder = path.join(outFolder, VERDICTS)} = options;
  return {
    labs: labsWorthPoints(options), policy: policyForWorkers(options), kit: kitBuild(),
    kitDigest: options.kitDigest ?? kitDigest(), hasOneSeed, sandbox,
    digests: digestsForWorkers(options.labs),
    verdicts: {
      folder: verdictsFolder, rooms: verdictRoomsDigest(), force: force === true,
      ...exposesGraderFiles(sandbox.expected) ? {seal: crypto.randomUUID()} : {},
    },
    ...definedFields({only: scenarios}),
  };
}

async function workerTasks(
  submissions: readonly Submission[], options: ClassOptions,
  {known, plan}: Pick<Means, 'known' | 'plan'>,
): Promise<readonly WorkerTask[]> {
  const labs = labsWorthPoints(options);
  const standIns = options.policy.standIns !== false;
  const today = digestsOfRun(options);
  const handInsOf = withoutOverruled(known);
  const ordered = await longestFirst(
    submissions, options.labs.filter(({number}) => labs.includes(number)), options.firstName);
  return ordered.map(({submission, sharedLabs}) => {
    const regrade = options.regrades?.get(submission);
    const own = regrade?.labs ?? labsOfSubmission(submission.name, options);
    return {
      kind: 'grade', submission, labs: own, sharedLabs, tier: plan.expected.tier,
      keysDone: options.force === true || regrade !== undefined
        ? [] : keysDone(handInsOf(submission.name), {labs: own, standIns, today}),
    };
  });
}

/** Work that the signal has cut short may fail in any way, and that is no error. @throws Stopped */
async function untilStopped(
  pool: Pool, {signal, watcher}: ClassOptions, work: () => Promise<void>,
): Promise<void> {
  const stop = (): void => pool.stop();
  signal?.addEventListener('abort', stop);
  if (signal?.aborted === true) stop();
  try {
    await work();
  } catch (error) {
    if (signal?.aborted !== true) throw error;
  } finally {
    signal?.removeEventListener('abort', stop);
  }
  if (signal?.aborted !== true) return;
  watcher?.onStopped?.();
  throw new Stopped('stopped');
}

interface Means {
  readonly run: RunLine;
  readonly journal: Journal;
  readonly plan: SandboxPlan;
  readonly orders: WorkerOrders;
  /** What was handed in and graded before this run. */
  readonly known: HandIns;
  readonly people: People | undefined;
  readonly pool: Pool;
}

class ClassRun {
  private readonly recordsByName = new Map<string, AttemptRecord | undefined>();
  private readonly digestsBySubmission = new Map<Submission, KitDigests>();
  private readonly people = computedOnce(() => {
    const {people, known, run} = this.means;
    return people ?? new People([...runsWithMembers(known.runs), run], known);
  });
  private readonly dueDates = computedOnce(() => {
    const {known, run} = this.means;
    const {act} = this.options;
    return knownDueDates(act === undefined ? known : known.withAct(act), run, this.people());
  });
  /** The lines of progress charge lateness by the dates that a fetch has brought, too. */
  private readonly policy = computedOnce(() => {
    const {policy, act} = this.options;
    return withMoodleDates(policy, [...this.means.known.acts, ...act === undefined ? [] : [act]]);
  });

  constructor(private readonly means: Means, private readonly options: ClassOptions) {}

  async grade(tasks: readonly WorkerTask[], damaged: readonly number[]): Promise<void> {
    const {policy, watcher, jobs} = this.options;
    const {plan, orders, known, pool} = this.means;
    watcher?.onStart?.({
      count: tasks.length, jobs, sandbox: plan.expected, programs: plan.programs, damaged,
      isPolicyGone: isPolicyGone(policyThatStands(known.runs), policy),
    });
    const runnable: WorkerTask[] = [];
    for (const task of tasks) {
      if (this.options.signal?.aborted === true) break;
      const labs = labsOfSubmission(task.submission.name, this.options);
      this.recordsByName.set(task.submission.name, await recordAttempts(task.submission, labs));
      const digests = await digestsOfSubmission(task.submission, this.means.run);
      this.digestsBySubmission.set(task.submission, digests);
      // All attempts of such a student wait, because the best one may be the program.
      const mustWait = plan.require && plan.programs.includes(task.submission.name);
      if (mustWait) this.note(task, await answerForProgram(task, this.means.run));
      else runnable.push(task);
    }
    await untilStopped(pool, this.options,
      () => pool.run(runnable, orders, (task, answer) => this.note(task, answer)));
  }

  private note(task: WorkerTask, answer: LastAnswer): void {
    const {watcher} = this.options;
    if (answer.kind === 'no processes') throw new ProcessShortage(answer.why);
    if (answer.kind === 'no room') {
      throw new CannotWrite('cannot unpack submissions', new Error(answer.why));
    }
    const {submission} = task;
    const {run: {runDigest}, journal} = this.means;
    const digests = this.digestsBySubmission.get(submission)!;
    const labs = labsOfSubmission(submission.name, this.options);
    const record = this.recordsByName.get(submission.name);
    const repeatsOwners = this.options.repeated?.owners.has(submission.name) || undefined;
    const stated = {...statedOf(submission), ...definedFields({record, repeatsOwners})};
    const about = {at: new Date().toISOString(), submission: submission.name, stated};
    const regraded = this.options.regrades?.get(submission)?.handIn;
    if (regraded !== undefined) return this.noteRegrade(regraded, answer, digests);
    if (answer.kind === 'known') {
      this.noteSeen(answer, about, isEarlierAttempt(submission));
      watcher?.onKnown?.(submission.name);
      return;
    }
    const {found, key} = answer.kind === 'graded' ? answer
      : {found: this.notGraded(answer), key: 'slipped'};
    journal.append({kind: 'found', schema: 9, ...about, labs, key, runDigest, ...digests, found});
    this.tellGraded(found, submission);
  }

  private tellGraded(found: SubmissionFound, submission: Submission): void {
    const {watcher} = this.options;
    if (watcher?.onGraded === undefined) return;
    const dueFor = this.dueDates()(submission);
    const grade = gradeAlone(found, submission, {...this.options, dueFor, policy: this.policy()});
    const {uploads: _uploads, ...member} = submission;
    const owners = this.people().ownersBehind(member, this.means.run);
    const earlier = owners.flatMap(person => this.people().standingOf(person)?.handIns ?? []);
    const others = [...this.means.known.of(submission.name), ...earlier];
    watcher.onGraded(grade, hasRivalHandIns(grade, others));
  }

  /** The line says of the hand-in what the journal says already. Only the verdicts are new. */
  private noteRegrade(handIn: HandIn, answer: LastAnswer, digests: KitDigests): void {
    const {run: {runDigest}, journal, known} = this.means;
    const {submission, at, digest, labFiles, assignment, actIds} = handIn;
    const {record: _inFirstLine, ...stated} = handIn.asGiven ?? handIn.stated;
    const isGraded = answer.kind === 'graded' && answer.found.digest === digest;
    let found = this.notGraded(answer.kind === 'failed' ? answer : {why: 'its files have changed'});
    if (isGraded) {
      const first = known.of(submission).find(other => other.grading?.digest === digest)?.grading;
      const {passedOver = [], renamedFiles, unclearFiles, fileOrigins, release} = first ?? {};
      const intake = {labFiles, passedOver, renamedFiles, unclearFiles, fileOrigins, release};
      found = {...answer.found, ...intake} as SubmissionFound;
      journal.append({
        kind: 'found', schema: 9, at: at!, regradedAt: new Date().toISOString(), origin: actIds,
        submission, stated, labs: assignment, key: answer.key, runDigest, ...digests, found,
      });
    }
    const alone = {...stated, name: submission, path: ''};
    this.tellGraded(found, alone);
  }

  /** A student may hand in again what was graded before, and a roster may be corrected. */
  private noteSeen(
    {kind: _kind, ...bytes}: Extract<LastAnswer, {kind: 'known'}>,
    about: Pick<SeenLine, 'at' | 'submission' | 'stated'>,
    isEarlier: boolean,
  ): void {
    const {journal, known} = this.means;
    const labs = labsOfSubmission(about.submission, this.options);
    if (!needsSeenLine(known.of(about.submission), labs, {...bytes, ...about, isEarlier})) return;
    journal.append({kind: 'seen', schema: 9, ...about, labs, ...bytes});
  }

  /** Not graded, and not for anything its student did. */
  private notGraded(failure: Failure): SubmissionFound {
    const {run, plan} = this.means;
    return {
      kit: run.kit, sandbox: plan.expected, digest: '', files: [], passedOver: [], typeErrors: [],
      ...slipsOfFailure(failure), labFiles: {}, labs: [],
    };
  }
}
