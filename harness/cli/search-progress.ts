/**
 * How far a search is, on one line of a terminal, and whether a person wants it to end.
 *
 * Read next: explore.ts.
 */
import {PLAIN, tidy} from '../feedback/report/look';
import {progress} from '../system/progress';
import {EXIT} from './exit-codes';
import {Interrupts} from './interrupts';

/** @returns whom a search tells how far it is; false once somebody has pressed Ctrl-C. */
export function watched<Progress>(
  inWords: (progress: Progress, seconds: number) => string,
): (progress: Progress) => boolean {
  let isStopped = false;
  const interrupts = new Interrupts(() => process.exit(EXIT.interrupted)).listen();
  void interrupts.first.then(() => { isStopped = true; });
  const beganMs = performance.now();
  return reached => {
    progress.show(tidy(inWords(reached, (performance.now() - beganMs) / 1000), PLAIN));
    return !isStopped;
  };
}
