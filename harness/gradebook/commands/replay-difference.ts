/**
 * Compares a replay with what the grader recorded, and says why they may differ.
 *
 * Read next: student-replay.ts.
 */
import type {Verdict} from '../../scenario/outcome';
import {replaysExactly} from '../../scenario/token';
import type {Task} from '../../grade/engine/tasks';
import type {Cause, ScenarioGrade} from '../../grade/model/grade';
import {sandboxKey} from '../../grade/model/sandbox-identity';
import type {SandboxIdentity} from '../../grade/model/sandbox-identity';
import type {ReplayChoice} from './replay-choice';

export interface ReplayResult {
  readonly verdict: Verdict;
  readonly rule?: string | undefined;
}

export interface Circumstances extends SandboxIdentity {
  /** True if the tests, the seeds or the kit have changed since this submission was graded. */
  readonly isOutdated: boolean;
  /** The command that grades the submission again. */
  readonly regradeCommand: string;
}

const LIMITS: readonly Cause[] = ['time', 'memory', 'output', 'process'];

/** Returns the grader's result for exactly this run, or undefined if it recorded none. */
export function findRecordedRun(
  {replay: {token, story}, recorded}: ReplayChoice, task: Task | undefined,
): ScenarioGrade | undefined {
  const isWholeSeed = story === undefined && token.off.length === 0 && token.spared === undefined;
  if (recorded === undefined || !isWholeSeed) return undefined;
  const isSameSeed = recorded.verdict === 'passed'
    ? task?.seeds.includes(token.seed) === true : token.seed === (recorded.seedFailed ?? 1);
  return isSameSeed ? recorded : undefined;
}

/** Returns no lines if the two agree. */
export function explainDifference(
  choice: ReplayChoice, recorded: ScenarioGrade, today: ReplayResult & Circumstances,
): readonly string[] {
  const isSameRule = recorded.rule === undefined || recorded.rule === today.rule;
  if (recorded.verdict === today.verdict && isSameRule) return [];
  const {verdict, reason = 'the test failed.'} = recorded;
  const result = verdict === 'passed' ? 'the test passed.' : reason;
  return [
    `This differs from what the grader recorded: ${result}`,
    findReason(choice, recorded, today),
    `No grade has changed. To grade these files again: ${today.regradeCommand}`,
  ];
}

function findReason(
  {grade, replay: {token}}: ReplayChoice, {cause}: ScenarioGrade, today: Circumstances,
): string {
  if (!replaysExactly(token)) {
    return `The token is from kit ${token.version}, and its seed may mean another run today.`;
  }
  if (today.isOutdated) return 'The tests, the seeds or the kit have changed since the grading.';
  if (cause === 'grader') return 'The grader itself failed then.';
  if (cause !== undefined && LIMITS.includes(cause)) {
    return 'A limit ended the graded run, and limits of time and memory depend on the machine.';
  }
  const before = sandboxKey(grade.sandbox);
  const now = sandboxKey(today);
  if (before !== now) return `The grader's sandbox had tier ${before}, and this one has ${now}.`;
  return 'The code may depend on more than its inputs, or this machine may be slower.';
}
