/**
 * The error that ends a server of lab 6 or 12.
 *
 * Read next: own-process.ts, which reports it.
 */

/** The message follows "S1 has ended: ". */
export class ServerStopped extends Error {
  override readonly name = 'ServerStopped';
}
