/**
 * Describes a submission that uses a feature which the grader's runtime lacked.
 *
 * Only journals of kits before 0.13.0 hold such a slip.
 * Read next: slip-codes.ts.
 */

/** Journals store this, so its names must stay (slip-codes.ts). */
export interface OtherNodeCode {
  readonly kind: 'needs other node';
  readonly feature: string;
  /** The runtime that lacks the feature: 'Deno', or Node.js with its version. */
  readonly runtime: string;
  /** The major version of Node.js that has the feature. */
  readonly nodeVersion: number;
}

/** The stored version is left out, because the kit may no longer run on it. */
export function describeOtherNode({feature, runtime}: OtherNodeCode): string {
  return `the submission uses ${feature}, which ${runtime} lacked. Grade it again`;
}
