/**
 * Keeps the prints of one run of a test.
 *
 * Promises: memory is bounded. All runs on one host share a room, so a single test has all of it.
 * A run that finds the room full still keeps its first and last prints, and counts the others.
 * Read next: run.ts, which fills it; feedback/report/print-lines.ts.
 */
import type {Host, Print} from '../host/box';

/** The room holds about 150,000 short lines. */
const ROOM_CHARACTERS = 20_000_000;
/** A print takes about this much memory beside its text. */
const CHARACTERS_PER_PRINT = 100;
/** Each run keeps this many of its first prints, and as many of its last, in any case. */
const END_PRINTS = 50;

export interface RunPrints {
  readonly seed: number;
  /** This counts all prints, also those between `first` and `last` that were not kept. */
  readonly count: number;
  readonly first: readonly Print[];
  readonly last: readonly Print[];
}

const roomsByHost = new WeakMap<Host, {charactersLeft: number}>();

export class PrintLog {
  private readonly seed: number;
  private readonly room: {charactersLeft: number};
  private readonly first: Print[] = [];
  private readonly last: Print[] = [];
  private count = 0;

  constructor({host, seed}: {readonly host: Host; readonly seed: number}) {
    this.seed = seed;
    this.room = roomsByHost.get(host) ?? {charactersLeft: ROOM_CHARACTERS};
    roomsByHost.set(host, this.room);
  }

  add(print: Print): void {
    this.count++;
    this.room.charactersLeft -= print.text.length + CHARACTERS_PER_PRINT;
    if (this.room.charactersLeft >= 0 || this.count <= END_PRINTS) {
      this.first.push(print);
      return;
    }
    this.last.push(print);
    if (this.last.length > END_PRINTS) this.last.shift();
  }

  finish(): RunPrints {
    const {seed, count, first, last} = this;
    return {seed, count, first, last};
  }
}
