/**
 * The lines of a lab's own files. Most of what servers do is decided in files of earlier labs.
 *
 * Read next: question-sources.ts; own-lines.ts.
 */
import {allLabs} from '../../scenario/labs';
import type {OwnCode} from './own-code';
import type {OwnLine} from './own-lines';
import type {AskingCode} from './question';

/** The file in 'skeleton/timing.ts:31'. */
const FILE = /([^/]+):\d+$/;

export function isInLab({place}: Pick<OwnLine, 'place'>, lab: number): boolean {
  const name = FILE.exec(place)?.[1];
  return allLabs()
    .some(({number, files}) => number === lab && files.some(({file}) => file === name));
}

/** Keeps only the lines and functions of these files to ask about. */
export function onlyLinesOf(own: OwnCode, files: readonly string[]): OwnCode {
  const isMeant = ({place}: Pick<OwnLine, 'place'>): boolean =>
    files.includes(FILE.exec(place)?.[1] ?? '');
  const functions = new Map([...own.functions].filter(([, one]) => isMeant(one)));
  return {...own, lines: own.lines.filter(isMeant), functions};
}

/** Lines that ran, in a drawn order in which those of the lab come first. */
export function drawLinesThatRan(
  ran: ReadonlySet<number>, {own, lab, chance}: AskingCode,
): readonly OwnLine[] {
  const lines = chance.shuffle(own.lines.filter(({number}) => ran.has(number)));
  const ofLab = lines.filter(line => isInLab(line, lab));
  return [...ofLab, ...lines.filter(line => !ofLab.includes(line))];
}
