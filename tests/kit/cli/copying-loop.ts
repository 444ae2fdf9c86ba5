/** A log whose endless loop copies an array in each turn. No counter sees such a copy. */
import {readKitFile} from '../../../harness/parts/kit-files';

const LOOP = '    while (this.entries.length > position) this.entries.slice(0, -1);';

export const COPYING_LOG =
  readKitFile('reference/log.ts').replace('    this.entries.length = position;', LOOP);
export const LOOP_LINE = COPYING_LOG.split('\n').indexOf(LOOP) + 1;

const BEFORE_ADDING = '    let position = this.positionOf(prevLogIndex + 1);';

/** Returns the reference's log with one more line in `appendEntries`, after its check. */
export function logWithLine(line: string): {text: string; lineNumber: number} {
  const text = readKitFile('reference/log.ts').replace(BEFORE_ADDING, `${line}\n$&`);
  return {text, lineNumber: text.split('\n').indexOf(line) + 1};
}

export const GROWING_LOG = logWithLine(
  'let i = 0; while (i < entries.length) this.entries = [...this.entries, entries[i]!];');
