/**
 * The error for a process that has ended before it could run any submitted code.
 *
 * Such an end is the kit's problem or the machine's. So it is no verdict, and nothing falls back to
 * another kind of process.
 * Read next: stage.ts, which throws it; ../control.ts, which reports it.
 */
export class FailedStart extends Error {
  override readonly name = 'FailedStart';
}
