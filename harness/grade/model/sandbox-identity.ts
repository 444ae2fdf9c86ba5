/**
 * Compares sandboxes by the facts that a result depends on.
 *
 * Read next: gradebook/grading/known.ts and verdicts/names.ts, whose keys have these facts.
 */
import type {SandboxReport} from './grade';

export const NEEDS_BETTER_SANDBOX = 'lab 12 is not in TypeScript, so it needs sandbox tier 1 or 2';

/** Such a slip is no error: the program waits for a machine that can confine it. */
export function waitsForSandbox(slip: string): boolean {
  return slip.endsWith(NEEDS_BETTER_SANDBOX);
}

export type SandboxIdentity =
  Pick<SandboxReport, 'tier'> & Partial<Pick<SandboxReport, 'wall' | 'isSecure'>>;

/** Without a wall this is the bare tier, as in the keys that journals already have. */
export function sandboxKey({tier, wall, isSecure}: SandboxIdentity): number | string {
  if (wall === undefined) return tier;
  if (isSecure === true) return `${tier} with ${wall}`;
  return `${tier} with ${wall} and unconfined programs`;
}

/** The wall confines only TypeScript, so no program may run where security rests on it. */
export function forbidsPrograms({wall, isSecure}: SandboxReport): boolean {
  return wall !== undefined && isSecure;
}

/** True if a submission could write to the grader's files, such as the cache of verdicts. */
export function exposesGraderFiles({tier, isSecure}: SandboxReport): boolean {
  return tier === 4 && !isSecure;
}

/** Returns undefined if a run that began in `expected` may go on in `actual`. */
export function describeSandboxChange(
  actual: SandboxReport, expected = actual,
): string | undefined {
  if (sandboxKey(actual) === sandboxKey(expected)) return undefined;
  return `the run began with a sandbox of tier ${sandboxKey(expected)}, and now there is only ` +
    `tier ${actual.tier}, ${actual.name}`;
}

export type Tier = SandboxReport['tier'];
