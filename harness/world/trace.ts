/**
 * What happened in a world, step by step, as data.
 *
 * Promises: every input, every effect, every fate of a message and every act of the test is one
 * step, in order, with its virtual time. Keeping a step costs a reference; formatting is report's.
 * Read next: feedback/failure/trace-columns.ts.
 */
import type {BoxId, Effect, Input} from '../host/box';
import type {DatedCircumstance} from './circumstances';
import type {Notation} from './notation';

/** Why a message did not arrive, or arrived oddly. */
export type Fate =
  | 'lost' | 'cut off' | 'receiver is down' | 'duplicated' | 'held back' | 'held by the test';

/** An act as data. Code reads this, and never the line that people read. */
export interface Act {
  /** 'isolate', 'crash', 'win'. */
  readonly kind: string;
  /** Servers and clients that it is about. */
  readonly boxes?: readonly BoxId[];
  /** More data, as acts of its kind have it. */
  readonly [detail: string]: unknown;
}

export type Step = {readonly sequence: number; readonly atMs: number} & (
  | {readonly kind: 'input'; readonly box: BoxId; readonly input: Input}
  /** `position` counts the effects of one input from 0. */
  | {
    readonly kind: 'effect'; readonly box: BoxId;
    readonly effect: Effect; readonly position: number;
  }
  | {
    readonly kind: 'fate'; readonly from: BoxId; readonly to: BoxId;
    readonly message: string; readonly fate: Fate;
  }
  /** Of records that were not synced. `survivingRecords` is there if a prefix may survive. */
  | {
    readonly kind: 'crash'; readonly box: BoxId;
    readonly lostRecords: number; readonly survivingRecords?: number;
  }
  /** Something the test did: 'isolate S1'. A test may say it in words alone. */
  | {readonly kind: 'act'; readonly text: string; readonly act?: Act}
  /** Something a check noticed: 'State Machine Safety broke here'. `box` may be null. */
  | {
    readonly kind: 'note'; readonly box: BoxId | null; readonly text: string;
    /** True if an experiment has shown that the failure needs what the note tells. */
    readonly isDeciding?: true;
  }
);

type Unnumbered<S> = S extends Step ? Omit<S, 'sequence'> : never;
export type NewStep = Unnumbered<Step>;

export class Trace {
  /** In whose words it is told; absent: Raft's. */
  notation: Notation | undefined;
  /** Changes that are no steps, oldest first. All of them are kept. */
  circumstances: DatedCircumstance[] = [];
  private readonly kept: Step[] = [];
  private count = 0;

  /** @param capacity the last steps to keep; Infinity keeps all of them. */
  constructor(private readonly capacity: number) {}

  add(step: NewStep): void {
    // V8 is slow to add a field to a copy that begins with a spread.
    this.take(Object.assign({}, step, {sequence: this.count}));
  }

  /**
   * The same of a step whose `sequence` is `length` already. Of inputs and effects there are
   * millions, and an object that gets its last field later takes twice the room.
   */
  take(step: Step): void {
    this.count++;
    this.kept.push(step);
    if (this.kept.length > 2 * this.capacity) this.kept.splice(0, this.kept.length - this.capacity);
  }

  /**
   * The test begins to wait. Call what is returned if it does so in vain: then this place gets a
   * line, whose number is halfway between those of its neighbours.
   */
  waitsFor(what: string, atMs: number): () => void {
    const sequence = this.count - 0.5;
    return () => {
      // A comma at the end is there for the failure's sentence, which goes on.
      const text = `begins to wait for: ${what.replace(/,$/, '')}`;
      const next = this.kept.findIndex(step => step.sequence > sequence);
      this.kept.splice(next === -1 ? this.kept.length : next, 0, {
        sequence, atMs, kind: 'act', text, act: {kind: 'wait', what},
      });
      this.count++;
    };
  }

  /** All steps so far, also those no longer kept. */
  get length(): number {
    return this.count;
  }

  /** The steps still kept, oldest first. */
  get steps(): readonly Step[] {
    return this.kept;
  }

  /** Returns a copy in which each step is changed. */
  map(change: (step: Step) => Step): Trace {
    const changed = new Trace(this.capacity);
    for (const step of this.kept) changed.kept.push(change(step));
    changed.count = this.count;
    changed.notation = this.notation;
    changed.circumstances = this.circumstances;
    return changed;
  }

  /** Returns a copy with further steps at the places of their numbers, unless those are lost. */
  withSteps(added: readonly Step[]): Trace {
    const longer = this.map(step => step);
    for (const step of added) {
      const before = longer.kept.findLastIndex(({sequence}) => sequence < step.sequence);
      if (before === -1) continue;
      longer.kept.splice(before + 1, 0, step);
      longer.count++;
    }
    return longer;
  }

  /** The same trace, of which no more than the last steps are kept. */
  last(count: number): Trace {
    const last = new Trace(count);
    for (const step of this.kept.slice(-count)) last.kept.push(step);
    last.count = this.count;
    last.notation = this.notation;
    last.circumstances = this.circumstances;
    return last;
  }
}

/** The time at which a trace begins that has lost its first steps. Undefined for a whole one. */
export function traceCutAtMs(steps: readonly Step[]): number | undefined {
  // The line for a wait in vain is added later, and may be older than all steps that were kept.
  const first = steps.find(step => step.kind !== 'act' || step.act?.kind !== 'wait');
  return first?.sequence === 0 ? undefined : first?.atMs;
}
