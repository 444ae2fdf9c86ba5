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

type PlacedCode = Pick<OwnLine, 'place' | 'importers'>;

export function isInLab(code: PlacedCode, lab: number): boolean {
  const files = allLabs().filter(({number}) => number === lab).flatMap(one => one.files);
  return belongsTo(code, files.map(({file}) => file));
}

/** The code of an added file belongs to the files that import it. */
function belongsTo({place, importers}: PlacedCode, files: readonly string[]): boolean {
  const owners = importers ?? [FILE.exec(place)?.[1] ?? ''];
  return owners.some(owner => files.includes(owner));
}

/** Keeps only the lines and functions of these files to ask about. */
export function onlyLinesOf(own: OwnCode, files: readonly string[]): OwnCode {
  const isMeant = (code: PlacedCode): boolean => belongsTo(code, files);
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
