/**
 * Withholds the grade of a submission that ran into a feature which this Node.js lacks.
 *
 * Promises: a box is believed only about a feature that is really missing here. So the version that
 * the message names grades the submission, with every failure that it deserves.
 * Read next: host/version-gaps.ts, which stops such a box.
 */
import type {BatchEffects, Effect} from '../../../host/box';
import {LACKING_IN_DENO, VERSION_GAPS, describeGap} from '../../../host/version-gaps';
import type {VersionGap} from '../../../host/version-gaps';
import {WrongUse} from '../../../system/wrong-use';

const ADVICE = 'Grade it with the newest Node.js';

/** Journals store this, so its names must stay (../slip-codes.ts). */
export interface OtherNodeCode {
  readonly kind: 'needs other node';
  readonly feature: string;
  /** The runtime that lacks the feature: 'Deno', or Node.js with its version. */
  readonly runtime: string;
  /** The major version of Node.js that has the feature. */
  readonly nodeVersion: number;
}

/** Other submissions can still be graded. */
export class NeedsOtherNode extends WrongUse {
  readonly slipCode: OtherNodeCode;

  constructor({feature, nodeVersion}: VersionGap, isOfDeno = false) {
    const runtime = isOfDeno ? 'Deno' : `Node.js ${process.versions.node}`;
    const slipCode = {kind: 'needs other node', feature, runtime, nodeVersion} as const;
    super(describeOtherNode(slipCode));
    this.slipCode = slipCode;
  }
}

export function describeOtherNode({feature, runtime, nodeVersion}: OtherNodeCode): string {
  const place = runtime === 'Deno' ? ', in a sandbox of tier 1 or 2' : '';
  return `the submission uses ${feature}, which ${runtime} lacks. ` +
    `${ADVICE} ${nodeVersion}${place}`;
}

/** Says whether the reason why a submission has no grade is a `NeedsOtherNode`. */
export function asksForOtherNode(slip: string): boolean {
  return slip.includes(ADVICE);
}

export class GapWatch {
  /** `makeGrounds` sets this, because it knows the stage. */
  usesDeno = false;
  private gap: VersionGap | undefined;

  noteEffects(effects: BatchEffects): void {
    for (const ofInput of effects) this.noteInput(ofInput);
  }

  private noteInput(effects: readonly Effect[]): void {
    // A box that stops may still disarm its timer.
    const fault = effects.at(-1)?.kind === 'arm' ? effects.at(-2) : effects.at(-1);
    if (fault?.kind !== 'fault') return;
    this.gap ??= VERSION_GAPS.find(gap => describeGap(gap) === fault.text &&
      (gap.isLacking() || this.isOfDeno(gap)));
  }

  private isOfDeno({feature}: VersionGap): boolean {
    return this.usesDeno && LACKING_IN_DENO.includes(feature);
  }

  /** @throws NeedsOtherNode */
  expectNone(): void {
    if (this.gap !== undefined) throw new NeedsOtherNode(this.gap, this.isOfDeno(this.gap));
  }
}
