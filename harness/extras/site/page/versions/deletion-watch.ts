/**
 * Notices when a file loses much of its text, at once or bit by bit.
 *
 * It compares texts, so it makes no difference which key or command has deleted them.
 * Read next: ../saved-work.ts.
 */

/** A large deletion is about two lines of code. White space does not count. */
const LARGE_CHARACTERS = 60;
/** Texts are compared in overlapping pieces of this length, so moved code is not lost code. */
const PIECE_LENGTH = 6;

export class DeletionWatch {
  /** This is the text after the last insertion, until it is kept. */
  private lastTyped: string | undefined;
  /** The longest text reveals deletions that have some typing between them. */
  private longest: string | undefined;

  constructor(private current: string) {
    this.lastTyped = current;
    this.longest = current;
  }

  /** Returns the earlier text to keep, if this edit completes a large deletion. */
  follow(text: string): string | undefined {
    const {current, lastTyped, longest} = this;
    const lost = [...new Set([current, lastTyped, longest])]
      .find(earlier => earlier !== undefined && isLargeLoss(earlier, text));
    if (lost !== undefined) this.longest = undefined;
    if (lost === current || lost === lastTyped) this.lastTyped = undefined;
    if (findChange(current, text).inserted !== '') {
      this.lastTyped = text;
      if (text.length >= (this.longest?.length ?? 0)) this.longest = text;
    }
    this.current = text;
    return lost;
  }
}

/** In a short file, half of the text is a large loss too. */
export function isLargeLoss(before: string, after: string): boolean {
  const packed = before.replace(/\s+/g, '');
  const {removed, inserted} = findChange(packed, after.replace(/\s+/g, ''));
  const limit = Math.min(LARGE_CHARACTERS, Math.max(PIECE_LENGTH, packed.length / 2));
  if (removed.length < limit) return false;
  if (removed.length - inserted.length >= limit) return true;
  const remaining = new Set(cutIntoPieces(inserted));
  return cutIntoPieces(removed).filter(piece => !remaining.has(piece)).length >= limit;
}

function cutIntoPieces(text: string): string[] {
  return Array.from({length: text.length}, (_, start) => text.slice(start, start + PIECE_LENGTH));
}

function findChange(before: string, after: string): {removed: string; inserted: string} {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return {
    removed: before.slice(head, before.length - tail),
    inserted: after.slice(head, after.length - tail),
  };
}
