/**
 * Keeps the inputs of a process's living boxes, so that another process can take its place.
 *
 * Under Deno, a slow input can be stopped only with its process. Boxes are deterministic, so the
 * same inputs bring them back.
 * Promises: a box can be slow only once, so a process that lies cannot be restarted forever.
 * Read next: process-host.ts; limits/watchdog-worker.ts, which reports the slow input.
 */
import type {BoxInput} from '../box';

/** The report has the input's position in its line, and the limit that it has passed in ms. */
const SLOW_REPORT = /^slow (\d{1,9}) (\d{1,9})$/;
const INPUTS_PER_REPLAY = 200;

export interface Inputs {
  readonly batch: readonly BoxInput[];
  readonly isAfresh: boolean;
}

export class BoxHistories {
  private readonly historiesByBox = new Map<number, {batch: BoxInput[]; isAfresh: boolean}>();
  private readonly slowBoxes = new Set<number>();

  /**
   * @param keepsOnlyBoots is for a process that asks questions, which a replay would ask again.
   * Such a process has one box at a time, and the slow input ends that box.
   */
  constructor(private readonly keepsOnlyBoots: boolean) {}

  /** Notes inputs that have been answered. */
  note({batch, isAfresh}: Inputs): void {
    for (const item of batch) {
      const history = this.historiesByBox.get(item.box);
      if (history === undefined) this.historiesByBox.set(item.box, {batch: [item], isAfresh});
      else if (!this.keepsOnlyBoots) history.batch.push(item);
    }
  }

  forget(boxes: readonly number[]): void {
    for (const box of boxes) this.historiesByBox.delete(box);
  }

  /** Marks the input that the line reports. Returns undefined if the line is no valid report. */
  markSlow<Asked extends Inputs>(line: string, asked: readonly Asked[]): Asked[] | undefined {
    const report = SLOW_REPORT.exec(line);
    if (report === null) return undefined;
    const slow = asked.flatMap(({batch}) => batch)[Number(report[1])];
    if (slow === undefined || this.slowBoxes.has(slow.box)) return undefined;
    this.slowBoxes.add(slow.box);
    const marked = {...slow, passedLimitMs: Number(report[2])};
    const mark = (item: BoxInput): BoxInput => item === slow ? marked : item;
    return asked.map(inputs => ({...inputs, batch: inputs.batch.map(mark)}));
  }

  /** Returns all inputs so far, in portions for one line each. */
  listReplays(): Inputs[] {
    const replays: Inputs[] = [];
    for (const {batch, isAfresh} of this.historiesByBox.values()) {
      for (let first = 0; first < batch.length; first += INPUTS_PER_REPLAY) {
        replays.push({batch: batch.slice(first, first + INPUTS_PER_REPLAY), isAfresh});
      }
    }
    return replays;
  }
}
