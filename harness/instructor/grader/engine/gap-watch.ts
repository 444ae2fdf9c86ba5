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
import {describeOtherNode} from '../../model/other-node';
import type {OtherNodeCode} from '../../model/other-node';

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
