/**
 * Finds the first step that is missing before a message may leave a driver: its record must be
 * appended, and then a sync must begin.
 *
 * Promises: it says nothing while a sync or a rewrite that covers the record has begun.
 * Read next: d-driver-record.ts, which asks when a message leaves too early or never.
 */
import type {DriverEvent} from '../../harness/guests/runtime/driver-guest';
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Json, MachineEffect} from '../../harness/raft';
import type {Origin} from '../../harness/world/lab-failure';
import {
  BOOT_IGNORED, BOOT_NOT_SYNCED, ENDLESS_BATCH, NOT_APPENDED, NOT_REWRITTEN, NOT_SYNCED,
} from './d-driver-rules';
import {effectWords} from './d-words';

export type Write = Extract<MachineEffect, {readonly kind: 'append' | 'rewrite'}>;

interface WantedWrite {
  readonly write: Write;
  /** The input that the machine returned it for. */
  readonly input: string;
  /** The position of that step's end among the events. */
  readonly event: number;
}

/** A correct driver may take a few inputs between two syncs of the test. */
const ENDLESS_STEPS_MIN = 10;

export function isWrite(one: MachineEffect | DriverEvent): one is typeof one & Write {
  return one.kind === 'append' || one.kind === 'rewrite';
}

/**
 * Counts the due writes that one write of the driver carries out: 0 if it is out of order.
 *
 * A rewrite replaces all earlier writes, and it may include the appends that follow it. The disk
 * then holds the same records as if each write had been done by itself.
 */
export function writesCovered(done: Write, due: readonly Write[]): number {
  if (done.kind === 'append') {
    return Number(due[0]?.kind === 'append' && isDeepStrictEqual(due[0].record, done.record));
  }
  let records: readonly Json[] | undefined;
  for (const [n, write] of due.entries()) {
    records = write.kind === 'rewrite' ? write.records : records && [...records, write.record];
    if (isDeepStrictEqual(records, done.records)) return n + 1;
  }
  return 0;
}

/**
 * Finds a record that a later sync has missed. A driver may collect records until it syncs, so one
 * that only waits is not reported.
 *
 * @param needed the number of writes that the message depends on.
 */
export function findSkippedRecord(
  events: readonly DriverEvent[], needed: number,
): Origin | undefined {
  const {wanted, written} = diskProgress(events);
  const next = wanted[written];
  if (written >= needed || next?.write.kind !== 'append') return undefined;
  const sync = events.slice(next.event).find(event => event.kind === 'sync');
  return sync?.kind !== 'sync' ? undefined : {
    ...NOT_APPENDED,
    text: `The machine had asked for ${effectWords(next.write)}, but the driver began sync ` +
      `${sync.n} without calling disk.append for it.`,
  };
}

/** Finds a whole class of writes that the driver has left out: the boot's, or the rewrites. */
export function findIgnoredWrite(events: readonly DriverEvent[]): Origin | undefined {
  const {wanted, written} = diskProgress(events);
  const next = wanted[written];
  if (next === undefined) return undefined;
  const done = events.flatMap(one => one.kind === 'sync' ? ['sync']
    : isWrite(one) || one.kind === 'send' ? [effectWords(one)] : []);
  const [boot = [], ...later] = events.filter(one => one.kind === 'stepped')
    .map(({effects}) => effects.filter(({kind}) => kind !== 'sync').map(effectWords));
  const beginsAfterBoot = done[0] === undefined || later.flat().includes(done[0]);
  if (next.input === 'boot' && beginsAfterBoot && !boot.some(one => done.includes(one))) {
    return BOOT_IGNORED;
  }
  return next.write.kind === 'rewrite' && !events.some(({kind}) => kind === 'rewrite')
    ? NOT_REWRITTEN : undefined;
}

/** Counts the writes that a resolved sync or rewrite has saved. */
export function countSavedWrites(events: readonly DriverEvent[]): number {
  const end = events.findLast(({kind}) => kind === 'synced' || kind === 'rewritten');
  if (end === undefined || !('n' in end)) return 0;
  const start = events.findIndex(event => 'n' in event && event.n === end.n);
  return diskProgress(events.slice(0, start + 1)).covered;
}

/** Explains why a message is still waiting at the end of a test. */
export function findMissingWrite(
  events: readonly DriverEvent[], needed: number,
): Origin | undefined {
  const {wanted, written, covered} = diskProgress(events);
  const last = wanted[needed - 1];
  if (written < needed) return findIgnoredWrite(events) ?? findSkippedRecord(events, needed);
  if (last === undefined || covered >= needed) return undefined;
  return {
    ...last.input === 'boot' ? BOOT_NOT_SYNCED : NOT_SYNCED,
    text: `The driver carried out ${effectWords(last.write)}, but never began the sync that the ` +
      'machine asked for after it.',
  };
}

/** Explains a missing answer by the inputs that the driver has taken since its last sync. */
export function findEndlessBatch(events: readonly DriverEvent[]): Origin | undefined {
  const steps = events.slice(events.findLastIndex(({kind}) => kind === 'sync') + 1)
    .filter(({kind}) => kind === 'step');
  return steps.length < ENDLESS_STEPS_MIN ? undefined : {
    ...ENDLESS_BATCH,
    text: `The machine has taken ${steps.length} inputs since t=${steps[0]?.atMs}ms, and the ` +
      'driver began no sync between them.',
  };
}

interface DiskProgress {
  readonly wanted: readonly WantedWrite[];
  /** The number of wanted writes that the driver has passed to the disk. */
  readonly written: number;
  /** The number of these that a sync or a rewrite has begun to save. */
  readonly covered: number;
}

function diskProgress(events: readonly DriverEvent[]): DiskProgress {
  const wanted = events.flatMap((one, event) => (one.kind !== 'stepped' ? []
    : one.effects.filter(isWrite).map(write => ({write, input: one.name, event}))));
  const writes = wanted.map(({write}) => write);
  let written = 0;
  let covered = 0;
  for (const event of events) {
    if (isWrite(event)) written += writesCovered(event, writes.slice(written));
    if (event.kind === 'sync' || event.kind === 'rewrite') covered = written;
  }
  return {wanted, written, covered};
}
