/**
 * Reads the moves in what `course status rules` prints.
 *
 * Read next: courses/cells.long.spec.ts; oracle/stored-cells.long.spec.ts.
 */

/** A move is a text such as '28 -> 24'. Only a scaled total is listed even if it stays. */
export interface Moves {
  readonly total?: string;
  readonly maximum?: string;
  readonly uploaded?: string;
}

const STUDENT = /^ *- [^()\n]*\((\S+)\): (.*(?:\n {6,}[^ -].*)*)/gm;
const MOVE = /(maximum |scaled total )?(\S+) -> ([\w.]+)/g;
const FIELD_BY_WORDS: Readonly<Record<string, keyof Moves>> =
  {'': 'total', 'maximum ': 'maximum', 'scaled total ': 'uploaded'};

export function readListedMoves(status: string): Readonly<Record<string, Moves>> {
  return Object.fromEntries([...status.matchAll(STUDENT)].map(([, id = '', text = '']) => {
    const moves = [...text.replace(/\s+/g, ' ').matchAll(MOVE)]
      .map(([, words = '', before, after]) => [FIELD_BY_WORDS[words], `${before} -> ${after}`]);
    return [id, Object.fromEntries(moves) as Moves];
  }));
}
