/**
 * Describes a submission that uses a feature which the grader's runtime lacks.
 *
 * Only journals of kits before 0.13.0 hold such a slip.
 * Read next: slip-codes.ts.
 */

const ADVICE = 'Grade it with the newest Node.js';

/** Journals store this, so its names must stay (slip-codes.ts). */
export interface OtherNodeCode {
  readonly kind: 'needs other node';
  readonly feature: string;
  /** The runtime that lacks the feature: 'Deno', or Node.js with its version. */
  readonly runtime: string;
  /** The major version of Node.js that has the feature. */
  readonly nodeVersion: number;
}

export function describeOtherNode({feature, runtime, nodeVersion}: OtherNodeCode): string {
  const place = runtime === 'Deno' ? ', in a sandbox of tier 1 or 2' : '';
  return `the submission uses ${feature}, which ${runtime} lacks. ` +
    `${ADVICE} ${nodeVersion}${place}`;
}

/** Says whether the reason why a submission has no grade is such a feature. */
export function asksForOtherNode(slip: string): boolean {
  return slip.includes(ADVICE);
}
