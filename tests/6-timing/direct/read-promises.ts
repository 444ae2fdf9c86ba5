/**
 * Begins reads in a direct test, and checks what has become of their promises.
 *
 * Paper: §8.
 * Read next: reads.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {asCode} from '../../../harness/guests/direct/expected-values';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {INTERVAL_MS, noteSetting} from './running';

const READ_MS_MAX = 3 * INTERVAL_MS;

export const PENDING = 'still pending';
export const ALLOWED = 'resolved to true';
export const REFUSED = 'resolved to false';

interface Read {
  readonly name: string;
  status: string;
  /** The number of messages that the server had sent when it answered. */
  sentCount?: number;
}

interface Expectation {
  readonly status: string;
  readonly why?: string;
}

export function beginRead(
  run: CaseRun, running: RunningServer, name = 'the promise of read()',
): Read {
  return run.act('read()', () => watchRead(running, name));
}

export function watchRead(running: RunningServer, name: string): Read {
  const read: Read = {name, status: PENDING};
  void Promise.resolve(running.reads.read()).then(value => {
    read.status = `resolved to ${asCode(value)}`;
    read.sentCount = running.sent.length;
  });
  return read;
}

export function expectStatus(run: CaseRun, read: Read, {status, why}: Expectation): void {
  if (read.status === status) return;
  run.failInWords({
    name: read.name, actual: read.status, expected: status,
    why: explainAnswer(read.status) ?? why,
  });
}

/** A test's reason is about when a read is allowed. These answers are wrong at any time. */
function explainAnswer(actual: string): string | undefined {
  if (actual === PENDING || actual === ALLOWED) return undefined;
  if (actual !== REFUSED) return 'The promise of a read resolves to true or to false.';
  return 'This server still leads, so it refuses no read. If it is not sure yet, it waits.';
}

/** Gives the reads all the time that the page allows, and then checks them. */
export async function expectSoon(
  run: CaseRun, reads: readonly Read[], expectation: Expectation,
): Promise<void> {
  noteSetting(run, 'heartbeatIntervalMs');
  await run.wait(READ_MS_MAX);
  for (const read of reads) expectStatus(run, read, expectation);
}
