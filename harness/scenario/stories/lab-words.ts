/**
 * A lab's number as people read and type it. The warm-up has a number too, which nobody sees.
 *
 * Read next: scenario/labs.ts.
 */

export const WARM_UP_NAME = 'warm-up';
/** It sorts first, and no course can give it to a lab. */
export const WARM_UP_NUMBER = -1;

export function isWarmUp(lab: number): boolean {
  return lab === WARM_UP_NUMBER;
}

/** The word in commands, tokens and file names: '5' or 'warm-up'. */
export function labWord(lab: number): string {
  return isWarmUp(lab) ? WARM_UP_NAME : String(lab);
}

export function readLabWord(word: string): number {
  return word === WARM_UP_NAME ? WARM_UP_NUMBER : Number(word);
}

/** The name within a sentence: 'lab 5' or 'the warm-up'. */
export function labLabel(lab: number): string {
  return isWarmUp(lab) ? 'the warm-up' : `lab ${lab}`;
}

export function labHeading(lab: number, name: string): string {
  return isWarmUp(lab) ? 'Warm-up' : `Lab ${lab} · ${name}`;
}
