/**
 * A scene is one moment in a player. A show makes scenes as time passes.
 *
 * Read next: film-show.ts; live-show.ts; board.ts, which draws a scene.
 */
import type {Reel} from '../../../feedback/picture/playback';
import type {Errand} from '../../../feedback/picture/ring-client';
import type {TimeDiagram} from '../../../feedback/picture/time-diagram';
import type {Cursor, DrawnEntry, Timeline} from '../../../feedback/picture/timeline';
import type {Notes} from '../figure-data';
import type {Spotlight} from '../spotlight';
import type {SafetyLine} from './safety-line';

export interface Scene {
  readonly timeline: Timeline;
  readonly cursor: Cursor;
  /** A live scene takes moves. */
  readonly isLive: boolean;
  readonly caption: Caption;
  readonly slider: Slider;
  readonly rulesOff: readonly string[];
  readonly safety?: SafetyLine | undefined;
  /** The ring draws a client, and the logs get a row for its confirmed writes. */
  readonly client?: {readonly errand: Errand | undefined} | undefined;
  readonly confirmed?: readonly DrawnEntry[] | undefined;
  /** Only a figure has notes, though not at every step. */
  readonly notes?: Notes;
  /** This takes the place of the logs. */
  readonly diagram?: TimeDiagram | undefined;
  readonly spotlight?: Spotlight | undefined;
}

export interface Caption {
  /** This names the part of the show. */
  readonly chapter: string;
  readonly headline: string;
  readonly rest: string;
  /** True until the picture has reached the moment that the text describes. */
  readonly isMoving: boolean;
}

export interface Slider {
  readonly min: number;
  readonly max: number;
  readonly value: number;
  readonly text: string;
}

export interface Show extends Reel {
  /** This completes "Back to …". */
  readonly title: string;
  /** Undefined until the servers have started. */
  readonly scene: Scene | undefined;
  /** @param value a value of the scene's slider. */
  seek(value: number): void;
  end(): void;
}
