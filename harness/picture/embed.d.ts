/** The types of embed.js. */
import type {ShownRun} from './packed-run';

export interface Embedded {
  readonly runs: readonly ShownRun[];
  /** A run without stops shows this at its end. */
  readonly caption?: string | undefined;
  readonly isLooping?: boolean;
}

/** Fills an element that has a height, and replaces any picture that is in it. */
export function mountPicture(element: object, embedded: Embedded): {destroy(): void};
