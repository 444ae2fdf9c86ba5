/**
 * Decides once for a whole command which sandbox it uses, and whether that is secure.
 *
 * Deno cannot confine a program in another language, and such a program could change any result.
 * So all that the command will grade is searched for programs, before any of it runs.
 * Read next: sandbox-tier.ts; grade/sandbox/program-stage.ts, which refuses an unplanned program.
 */
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import type {SandboxReport} from '../../grade/model/grade';
import {labFilesOf} from '../../grade/model/lab-files';
import {worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {NEEDS_BETTER_SANDBOX} from '../../grade/model/sandbox-identity';
import {earlierRounds} from './earlier-attempts';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import {languageOfLab} from '../../grade/engine/program-findings';
import {keyOf} from './known';
import type {GradedBy} from './known';
import {areSamples} from './sample-code';
import {planSandbox} from './sandbox-tier';
import type {SandboxPlan} from './sandbox-tier';
import type {LastAnswer, WorkerTask} from './worker-messages';

const TIERS_FOR_PROGRAMS = [1, 2] as const;

export type SandboxPlanner = () => Promise<SandboxPlan>;

export interface PlannedRun {
  readonly labs: readonly Lab[];
  readonly policy: Policy;
  readonly sandbox?: SandboxOptions;
  readonly only?: ReadonlySet<string>;
  /** A command with several steps sets this, so that all of them get the same sandbox. */
  readonly planner?: SandboxPlanner;
  readonly grader?: {readonly sandbox: SandboxReport};
}

/** Returns the command's plan, or makes one for these submissions. @throws NotSecure */
export function planRun(
  run: PlannedRun, submissions: readonly Submission[] = [],
): Promise<SandboxPlan> {
  const {grader, sandbox, planner = makeSandboxPlanner(submissions, run)} = run;
  if (grader === undefined) return planner();
  return Promise.resolve({require: false, ...sandbox, expected: grader.sandbox, programs: []});
}

/**
 * A shard searches the whole class, because shards may share a machine and a folder.
 *
 * @param listRegraded gives the kept submissions that the command will grade again.
 */
export function makeSandboxPlanner(
  submissions: readonly Submission[], run: PlannedRun,
  listRegraded: (labs: readonly Lab[]) => readonly Submission[] = () => [],
): SandboxPlanner {
  const {policy, sandbox = {require: true}} = run;
  const listGraded = async (): Promise<readonly Submission[]> => {
    const rounds = [...await earlierRounds(submissions, run), {submissions, only: run.only}];
    return rounds.flatMap(round =>
      round.submissions.filter(({name}) => round.only?.has(name) !== false));
  };
  return computedOnce(() => planSandbox(sandbox, {
    async findPrograms() {
      const labs = run.labs.filter(lab => lab.isFromScratch === true && worthOf(policy, lab) > 0);
      if (labs.length === 0) return [];
      // A kept program that may not run stays outdated. It must not hold back newer work.
      const regraded = sandbox.require ? [] : listRegraded(labs);
      return findPrograms([...await listGraded(), ...regraded], {labs, policy});
    },
    isAllSamples: async () => areSamples([...await listGraded(), ...listRegraded(run.labs)]),
  }));
}

/** A program that may not run here must wait, unless a better sandbox has graded these files. */
export async function answerForProgram(
  {submission, keysDone}: WorkerTask, {kitDigest, runDigest}: Omit<GradedBy, 'tier'>,
): Promise<LastAnswer> {
  const code = {kind: 'needs better sandbox'} as const;
  const waiting = {kind: 'failed', why: NEEDS_BETTER_SANDBOX, code} as const;
  const taken = await takenOrRefused(submission).catch(() => undefined);
  if (taken === undefined || taken instanceof Refused) return waiting;
  const {digest} = taken;
  const isGraded = TIERS_FOR_PROGRAMS
    .some(tier => keysDone.includes(keyOf(digest, {kitDigest, runDigest, tier})));
  return isGraded ? {kind: 'known', digest, labFiles: labFilesOf(taken)} : waiting;
}

/** Returns the names of the submissions that have one of these labs in another language. */
export async function findPrograms(
  submissions: readonly Submission[], {labs, policy}: PlannedRun,
): Promise<readonly string[]> {
  const names = new Set<string>();
  for (const submission of submissions) {
    // One unreadable submission must not stop the run. Its grading reports the error.
    const taken = await takenOrRefused(submission).catch(() => undefined);
    if (taken === undefined || taken instanceof Refused) continue;
    const isProgram = labs.some(lab => languageOfLab(lab, taken.texts.keys(), policy));
    if (isProgram) names.add(submission.name);
  }
  return [...names].sort();
}
