/**
 * A table of places by hashes, for millions of them: a Map would take ten times the memory.
 *
 * Read next: token-windows.ts.
 */

/** A place that was never set. */
const EMPTY = 0;
/** A place that was taken out: a search goes on behind it. */
const GONE = -1;
const SLOTS_AT_FIRST = 2 ** 16;
/** Growing copies every entry, so the table grows in few steps. */
const GROWTH = 4;
const MARKS = 2 ** 21;

export class PlacesByHash {
  private hashes = new Float64Array(SLOTS_AT_FIRST);
  /** One more than the place, so that 0 is free to say that there is none. */
  private places = new Int32Array(SLOTS_AT_FIRST);
  private used = 0;
  /** Most hashes that are asked for were never set. These bits say so, and fit the CPU's cache. */
  private readonly marks = new Uint8Array(MARKS / 8);

  /** @param hash a whole number of up to 53 bits. @param place a whole number from 0 on. */
  set(hash: number, place: number): void {
    this.marks[(hash & MARKS - 1) >> 3]! |= 1 << (hash & 7);
    const slot = this.slotOf(hash);
    if (this.places[slot] === EMPTY) this.used++;
    this.hashes[slot] = hash;
    this.places[slot] = place + 1;
    if (this.used > this.places.length / 2) this.grow();
  }

  get(hash: number): number | undefined {
    if (!this.isMarked(hash)) return undefined;
    const place = this.places[this.slotOf(hash)]!;
    return place === EMPTY || place === GONE ? undefined : place - 1;
  }

  delete(hash: number): void {
    if (!this.isMarked(hash)) return;
    const slot = this.slotOf(hash);
    if (this.places[slot] !== EMPTY) this.places[slot] = GONE;
  }

  private isMarked(hash: number): boolean {
    return (this.marks[(hash & MARKS - 1) >> 3]! & 1 << (hash & 7)) !== 0;
  }

  /** The slot of the hash, or the empty one where it belongs. */
  private slotOf(hash: number): number {
    const {hashes, places} = this;
    const last = places.length - 1;
    let slot = hash & last;
    while (places[slot] !== EMPTY && hashes[slot] !== hash) slot = slot + 1 & last;
    return slot;
  }

  private grow(): void {
    const {hashes, places} = this;
    this.hashes = new Float64Array(places.length * GROWTH);
    this.places = new Int32Array(places.length * GROWTH);
    this.used = 0;
    for (let slot = 0; slot < places.length; slot++) {
      const place = places[slot]!;
      if (place !== EMPTY && place !== GONE) this.set(hashes[slot]!, place - 1);
    }
  }
}
