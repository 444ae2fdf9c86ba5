/**
 * Reports in a folder of results, as scripts of instructors read them.
 */
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import path from 'node:path';
import type {ValueRecord} from './kept-fields';

/** The JSON files, by the name of the submission. */
export function gradesIn(folder: string): ReadonlyMap<string, ValueRecord> {
  return new Map(fs.readdirSync(folder).filter(file => file.endsWith('.json')).sort().map(file => {
    const grade = JSON.parse(fs.readFileSync(path.join(folder, file), 'utf8')) as ValueRecord;
    // What a refused submission could have won was counted in the labs of one run.
    return [String(grade['submission']),
      grade['refused'] === undefined ? grade : without(grade, 'pointsMost')];
  }));
}

/** grades.csv by row and column: scripts read both by their place. */
export function cellsIn(folder: string): ValueRecord {
  const rows: string[][] = parse(fs.readFileSync(path.join(folder, 'grades.csv')));
  const [refused = 0, pointsMost = 0] = ['refused', 'points most']
    .map(title => rows[0]?.indexOf(title));
  return Object.fromEntries(rows.map((cells, row) => {
    const record = Object.fromEntries(cells.entries());
    const isRefused = row > 0 && cells[refused] !== '';
    return [row, isRefused ? without(record, String(pointsMost)) : record];
  }));
}

export function without(record: ValueRecord, field: string): ValueRecord {
  const {[field]: _left, ...rest} = record;
  return rest;
}
