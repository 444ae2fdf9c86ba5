/**
 * Reads the courses' names for the parts of the Raft lab, and chooses the parts that can run.
 *
 * Read next: command.ts.
 */
import type {GoLabsParts} from '../../scenario/programs/go-labs-build';
import {WrongUse} from '../../system/wrong-use';

const MISSING_BY_PART: Readonly<Record<string, string>> = {
  a: 'no RPC handler has a body',
  b: 'nothing sends an ApplyMsg',
  c: 'nothing saves to the Persister',
  d: 'Snapshot(index, snapshot) is empty or missing',
};

/** COS 418 has elections in assignment 3, and the log and persistence in assignment 4. */
const PARTS_BY_ASSIGNMENT: Readonly<Record<string, readonly string[]>> = {3: ['a'], 4: ['b', 'c']};

interface ChosenParts {
  readonly letters: readonly string[];
  /** Each line says why a part does not run. */
  readonly notes: readonly string[];
}

/** @throws WrongUse */
export function readPartName(word: string): readonly string[] {
  const name = word.toLowerCase();
  const letter = /^(?:2|3|12)?([a-d])$/.exec(name)?.[1];
  if (letter !== undefined) return [letter];
  const assignment = /^(?:a|assignment)(\d)$/.exec(name)?.[1];
  const letters = PARTS_BY_ASSIGNMENT[assignment ?? ''];
  if (letters !== undefined) return letters;
  throw new WrongUse(`there is no part "${word}": name 3A to 3D, 2A to 2D, or COS 418's A3 or A4`);
}

/** @param named no letters mean all parts. */
export function chooseParts(
  named: readonly string[], {unwrittenParts, hasSnapshots}: GoLabsParts,
): ChosenParts {
  const letters: string[] = [];
  const notes: string[] = [];
  for (const [letter, missing] of Object.entries(MISSING_BY_PART)) {
    if (named.length > 0 && !named.includes(letter)) continue;
    const part = `Part ${letter.toUpperCase()}`;
    if (letter === 'd' && !hasSnapshots) {
      notes.push(`${part} is left out: your labs' ApplyMsg has no SnapshotValid.`);
    } else if (!unwrittenParts.includes(letter)) {
      letters.push(letter);
    } else if (unwrittenParts.startsWith(letter)) {
      notes.push(`${part} is not written yet: ${missing}.`);
    } else {
      notes.push(`${part} waits for the parts before it.`);
    }
  }
  return {letters, notes};
}
