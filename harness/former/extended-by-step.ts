/**
 * `EXTENDED_BY_STEP`, whose file the manual of 4b0f9c97 named. New code reads `extendedByStep`.
 *
 * Read next: scenario/labs.ts, which explains that field.
 */
import {allLabs} from '../scenario/labs';

/** Lists the functions that each step extends, separated by spaces. A key is a lab or a part. */
export const EXTENDED_BY_STEP: Record<string, Record<number, string>> = {};

for (const lab of allLabs()) {
  for (const {letter, extendedByStep} of lab.parts ?? [{...lab, letter: ''}]) {
    if (extendedByStep === undefined) continue;
    const steps = Object.entries(extendedByStep).map(([step, names]) => [step, names.join(' ')]);
    EXTENDED_BY_STEP[`${lab.number}${letter}`] = Object.fromEntries(steps);
  }
}
