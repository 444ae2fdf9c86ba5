/**
 * Reads the file of `mutants --json`, which has a JSON object per mutant and line.
 *
 * Read next: mutant-points.ts and slowest/screen.ts, which append to it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {WrongUse} from '../system/wrong-use';

/** @throws WrongUse */
export function readRows<Row extends {readonly lab: string; readonly id: string}>(
  file: string,
): readonly Row[] {
  if (!fs.existsSync(path.dirname(file))) {
    throw new WrongUse(`--json: there is no folder "${path.dirname(file)}"`);
  }
  if (!fs.existsSync(file)) return [];
  try {
    const rows = fs.readFileSync(file, 'utf8').split('\n').filter(line => line.trim() !== '')
      .map(line => JSON.parse(line) as Row);
    if (rows.every(({lab, id}) => typeof lab === 'string' && typeof id === 'string')) return rows;
  } catch {
    // A folder, or text that is no JSON, gets the message below too.
  }
  throw new WrongUse(`--json: "${file}" does not hold figures of mutants`);
}
