/**
 * A scene is one moment on the front page. A player makes scenes as time passes.
 *
 * Read next: live-player.ts; demonstration-player.ts; board.ts, which draws a scene.
 */
import type {Cursor, Timeline} from '../../../picture/timeline';
import type {Safety} from '../../../tutor/play/safety';

export interface Scene {
  readonly timeline: Timeline;
  readonly cursor: Cursor;
  readonly safety: Safety;
  readonly rulesOff: readonly string[];
  readonly slider: {readonly value: number; readonly max: number; readonly text: string};
  /** Only a demonstration has one. Its servers are recorded, so they cannot be touched. */
  readonly caption?: Caption;
}

export interface Caption {
  readonly chapter: string;
  readonly text: string;
  /** True until the picture has reached the moment that the text describes. */
  readonly isMoving: boolean;
}

export interface Player {
  /** Undefined until the servers have started. */
  readonly scene: Scene | undefined;
  readonly hasEnded: boolean;
  advance(realMs: number): void;
  step(direction: 1 | -1): void;
  /** @param value a value of the scene's slider. */
  seek(value: number): void;
  /** Gives the part of a link after the #. */
  address(): Promise<string>;
}
