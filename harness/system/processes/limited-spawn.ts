/**
 * Runs a program with a limit on real time, for a caller that must block until it ends.
 *
 * A blocked thread cannot notice that the machine sleeps, and `spawnSync` counts that time. So a
 * program that runs out of time gets a second try. It must be safe to repeat.
 * Read next: ../../host/limits/awake-clock.ts, for all callers that can wait without blocking.
 */
import {spawnSync} from 'node:child_process';
import type {SpawnSyncOptions, SpawnSyncReturns} from 'node:child_process';

export function spawnWithLimit(
  program: string, words: readonly string[], options: SpawnSyncOptions & {timeout: number},
): SpawnSyncReturns<string> {
  const run = (): SpawnSyncReturns<string> =>
    spawnSync(program, words, {...options, encoding: 'utf8'});
  const first = run();
  const error: NodeJS.ErrnoException | undefined = first.error;
  return error?.code === 'ETIMEDOUT' ? run() : first;
}
