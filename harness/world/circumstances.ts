/**
 * Changes in a world that are no steps of its trace: links, clocks, and the table of servers.
 *
 * Only reports read them. They have no numbers of their own, so they move no step and no token.
 * Read next: trace.ts, which keeps them; feedback/picture/timeline-recorder.ts, which reads them.
 */
import type {BoxId, WireText} from '../host/box';
import type {Trace} from './trace';

/** A row of the table of servers, as far as pictures read it. */
export interface SampledRow {
  readonly id: string;
  readonly role?: string;
  readonly currentTerm?: number;
  readonly votedFor?: string | null;
  readonly voters?: string;
  readonly cells?: Readonly<Record<string, string | number | null>>;
}

export type Circumstance =
  | {readonly kind: 'link'; readonly from: BoxId; readonly to: BoxId; readonly isCut: boolean}
  /** `rate` is in ms of the box per ms of the world. */
  | {readonly kind: 'clock'; readonly box: BoxId; readonly rate: number}
  /** A timer that the kit keeps for a server that has none. */
  | {readonly kind: 'timer'; readonly box: BoxId; readonly inMs: number | null}
  /** A held message that will not be delivered. */
  | {
    readonly kind: 'dropped'; readonly from: BoxId; readonly to: BoxId; readonly message: WireText;
    readonly sentAtMs?: number;
  }
  /** From now on held messages are delivered after this time. Null: they wait for a person. */
  | {readonly kind: 'pace'; readonly travelMs: number | null}
  /** The test tries this box on its own, outside the cluster. */
  | {readonly kind: 'apart'; readonly box: BoxId}
  /** The test speaks for this box. */
  | {readonly kind: 'played'; readonly box: BoxId}
  | {readonly kind: 'row'; readonly row: SampledRow};

/** `steps` counts the steps of the trace that came before it. */
export type DatedCircumstance = Circumstance & {readonly steps: number; readonly atMs: number};

/** A run ends either in the cluster or in a box outside it. The result accepts those boxes. */
export function boxesAtEnd(
  {circumstances, steps}: Pick<Trace, 'circumstances' | 'steps'>,
): (box: BoxId) => boolean {
  const apart = circumstances.flatMap(change => change.kind === 'apart' ? [change.box] : []);
  const last = steps.findLast(step => step.kind === 'input')?.box ?? '';
  return box => apart.includes(last) ? box === last : !apart.includes(box);
}
