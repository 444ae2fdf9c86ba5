/**
 * The learner's choice between the short way and the full order, as the browser stores it.
 *
 * Promises: a site that does not offer the short way has the full order, and stores no choice.
 * Read next: steps/route.ts; steps/way-view.ts; ../../../feedback/progress/ways.ts.
 */
import type {WayName} from '../../../feedback/progress/ways';
import {FILE, isVersionKey} from './versions/mirrored-storage';
import type {MirroredStorage} from './versions/mirrored-storage';

const WAY = 'way';
export const NAMES_BY_WAY = {short: 'the short way', full: 'the full order'} as const;

export function readWayName(value: unknown): WayName | undefined {
  return value === 'short' || value === 'full' ? value : undefined;
}

export class WayChoice {
  isOffered = false;
  private onChange: (() => void) | undefined;

  constructor(private readonly storage: MirroredStorage) {}

  get current(): WayName {
    return this.chosen ?? 'full';
  }

  /** Undefined if this site has no choice. */
  get chosen(): WayName | undefined {
    return this.isOffered ? readWayName(this.storage.read(WAY)) : undefined;
  }

  get hasSavedWork(): boolean {
    return this.storage.listKeys().some(key => key.startsWith(FILE) || isVersionKey(key));
  }

  /** A new visitor gets the short way. Work from before the choice keeps its order. */
  offer(): void {
    this.isOffered = true;
    if (this.chosen === undefined) this.storage.write(WAY, this.hasSavedWork ? 'full' : 'short');
  }

  /** Reports each change, also one in another tab. */
  watch(onChange: () => void): void {
    this.onChange = onChange;
    this.storage.onOtherTab(key => {
      if (key === WAY) onChange();
    });
  }

  /** Returns true if the way has changed. */
  choose(way: WayName): boolean {
    if (!this.isOffered || way === this.current) return false;
    this.storage.write(WAY, way);
    this.onChange?.();
    return true;
  }
}
