/**
 * The data by which a program reports that it holds back its own goroutines or threads.
 *
 * Promises: a program reports delays only in answer to an input that asks for them. Only the
 * experiments of a report ask, so no world and no grader ever sees these data.
 * Read next: scenario/programs/delay-fields.ts, which reads them;
 * runner/experiments/delay-watching-host.ts, which asks.
 */

export interface DelayRequest {
  /** In a boot, this is the number of the first delay to skip, with all later ones at its place. */
  readonly skipFrom?: number;
  /** The program reported this count for the same input of the failing run. */
  readonly draws?: number;
}

export interface DelayEvent {
  readonly type: 'hold' | 'resume';
  /** A server numbers its delays from 1 after each boot. */
  readonly number: number;
  /** This many effects of the answer came before the event. */
  readonly afterEffects: number;
  /** 'start' is a goroutine that has not begun, and 'service' is the reader of applyCh. */
  readonly of: 'goroutine' | 'start' | 'service';
  /** The student's frames, innermost first. */
  readonly stack: readonly string[];
}

export interface DelayReport {
  readonly kind: 'delays';
  /** The server drew this many random numbers before the input. */
  readonly draws: number;
  /** The server can also go on from a count that it has never reported. */
  readonly takesAnyDraws?: boolean;
  readonly events: readonly DelayEvent[];
}
