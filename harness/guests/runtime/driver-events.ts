/**
 * The events that the box of lab 7d notes while a student's Driver runs.
 *
 * Code outside the box imports them from here, because the guest imports the student's file.
 * Read next: driver-guest.ts.
 */
import type {Json} from '../../host/json';
import type {MachineEffect} from '../../raft/runtime-interfaces';

export type DriverEvent = {readonly atMs: number} & (
  /** A step has begun. `during`: the name of the input that is still being stepped. */
  | {readonly kind: 'step'; readonly name: string; readonly during: string | null}
  /** It has ended, with these effects. */
  | {readonly kind: 'stepped'; readonly name: string; readonly effects: readonly MachineEffect[]}
  | {readonly kind: 'append'; readonly record: Json}
  /** Writes are counted from 1, syncs and rewrites together. */
  | {readonly kind: 'rewrite'; readonly n: number; readonly records: readonly Json[]}
  | {readonly kind: 'sync' | 'synced' | 'rewritten' | 'sync failed'; readonly n: number}
  | {readonly kind: 'send'; readonly to: string; readonly message: Json}
  | {readonly kind: 'answer'; readonly callId: number; readonly value: Json}
  | {readonly kind: 'failed'; readonly message: string}
  | {readonly kind: 'start' | 'stop'}
);

/** A timer that the driver has set. */
export interface DriverTimeout {
  readonly atMs: number;
  /** The delay as the driver passed it. It is text, because JSON has no Infinity. */
  readonly delay: string;
  /** The value of parts.now() at t=0ms. */
  readonly clockStartMs: number;
}
