/**
 * A lab of which something fails, as its failures: all that passes takes one line at the end.
 *
 * A student who made one mistake would otherwise read a hundred passing titles before the failure.
 * Promises: the first failures are there by title, in order and under their sections. Each of the
 * others is at least there by its number.
 * Read next: lab-report.ts.
 */
import {wrap} from '../world/text-layout';
import {LINE_WIDTH, numbersOf} from './failures-alike';

/** Failures that are named by their titles. */
const TITLES = 4;

export class LabInBrief {
  private readonly untitled: number[] = [];
  private titles = 0;

  /** Whether the title of this failure has room. */
  fail(number: number): boolean {
    if (this.titles++ < TITLES) return true;
    this.untitled.push(number);
    return false;
  }

  /** Lines that end the lab. The marks are the caller's. */
  ending(passes: number): {readonly failed: readonly string[]; readonly passed: readonly string[]} {
    const {untitled} = this;
    return {
      failed: untitled.length === 0 ? []
        : wrap(`${untitled.length} more: ${numbersOf(untitled)}`, LINE_WIDTH),
      passed: passes === 0 ? [] : [`${passes} ${passes === 1 ? 'passes' : 'pass'}`],
    };
  }
}
