/**
 * The lines of a lab's own files. Most of what servers do is decided in files of earlier labs.
 *
 * Read next: question-sources.ts; own-lines.ts.
 */
import {allLabs} from '../scenario/labs';
import type {OwnLine} from './own-lines';
import type {AskingCode} from './question';

/** The file in 'skeleton/timing.ts:31'. */
const FILE = /([^/]+):\d+$/;

export function isInLab({place}: Pick<OwnLine, 'place'>, lab: number): boolean {
  const name = FILE.exec(place)?.[1];
  return allLabs()
    .some(({number, files}) => number === lab && files.some(({file}) => file === name));
}

/** Leaves out the lines of earlier labs. */
export function withLinesOfLab<A extends AskingCode>(asking: A): A {
  const {own, lab} = asking;
  return {...asking, own: {...own, lines: own.lines.filter(line => isInLab(line, lab))}};
}

/** Lines that ran, in a drawn order in which those of the lab come first. */
export function drawLinesThatRan(
  ran: ReadonlySet<number>, {own, lab, chance}: AskingCode,
): readonly OwnLine[] {
  const lines = chance.shuffle(own.lines.filter(({number}) => ran.has(number)));
  const ofLab = lines.filter(line => isInLab(line, lab));
  return [...ofLab, ...lines.filter(line => !ofLab.includes(line))];
}
