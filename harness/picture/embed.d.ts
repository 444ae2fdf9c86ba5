/** The types of embed.js. */
import type {ShownRun} from './packed-run';

export interface Embedded {
  readonly runs: readonly ShownRun[];
  /** A run without stops shows this at its end. */
  readonly caption?: string | undefined;
  readonly isLooping?: boolean;
  /** A small picture has no slider and no legend of messages. */
  readonly isSmall?: boolean;
  /** The picture opens at this step, counted from 0, and does not play by itself. */
  readonly step?: number | undefined;
  /** Reports each step that the picture moves to, except by `goToStep`. */
  readonly onStep?: (step: number) => void;
}

export interface MountedPicture {
  goToStep(step: number): void;
  destroy(): void;
}

/** Fills an element that has a height, and replaces any picture that is in it. */
export function mountPicture(element: object, embedded: Embedded): MountedPicture;
