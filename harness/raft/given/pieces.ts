/**
 * Long work in pieces: how many entries a server deals with in one input.
 *
 * A server that was away comes back to a hundred thousand entries. If it took them all at once, its
 * heartbeats would wait for the last of them, and others would stand for election (§5.2).
 * Promises: a piece holds at least one entry, however large.
 * Given. You need not change this file.
 */
import type {Json, LogEntry} from '../messages';

export const ENTRIES_MOST = 1_000;
const CHARACTERS_MOST = 1_000_000;
/** As deep as a message may be. */
const DEPTH_MOST = 100;

/** One piece, as it is filled. */
export class Piece {
  private entries = 0;
  private characters = 0;

  /** Puts in an entry, and says whether there is room for another. */
  add({command}: LogEntry): boolean {
    this.entries++;
    if (this.entries >= ENTRIES_MOST) return false;
    this.characters += charactersOf(command, 0);
    return this.characters < CHARACTERS_MOST;
  }
}

/** The entries that one message carries: all of them, or as many from the front as make a piece. */
export function firstPiece(entries: readonly LogEntry[]): readonly LogEntry[] {
  const piece = new Piece();
  // The last one need not leave room for another.
  for (let count = 1; count < entries.length; count++) {
    if (!piece.add(entries[count - 1]!)) return entries.slice(0, count);
  }
  return entries;
}

/** Roughly, of its JSON text: what is long is text. */
function charactersOf(value: Json, depth: number): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null || depth >= DEPTH_MOST) return 1;
  let characters = 0;
  for (const part of Object.values(value)) characters += 1 + charactersOf(part, depth + 1);
  return characters;
}
