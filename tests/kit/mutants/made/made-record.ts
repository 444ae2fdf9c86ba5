/**
 * The results of the last run of all made mutants. A test need run only what has changed since.
 *
 * Read next: changed-since.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {findLab, folderOf} from '../../../../harness/scenario/labs';
import {nameOf} from './listed';
import type {Entry} from './listed';
import {digestOf} from './made-mutants';
import type {MadeFunction} from './made-mutants';
import type {Fate} from './made-run';

/** Functions by file and name: 'log.ts RaftLog.append'. */
export type MadeRecord = Readonly<Record<string, FunctionRecord>>;

export interface FunctionRecord {
  /** A digest of the function, its mutants, and its survivors in the list. */
  readonly digest: string;
  /** A digest of the tests of each lab that caught something. */
  readonly tests: string;
  /** Places of the mutants that each scenario was the first to catch. */
  readonly caughtBy: Readonly<Record<string, readonly number[]>>;
}

const recordFile = path.join(__dirname, 'record.json');

export function readRecord(): MadeRecord {
  if (!fs.existsSync(recordFile)) return {};
  return JSON.parse(fs.readFileSync(recordFile, 'utf8')) as MadeRecord;
}

/** A function has a line of its own, so that Git shows which have changed. */
export function writeRecord(record: MadeRecord): void {
  const lines = Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, found]) => `${JSON.stringify(name)}: ${JSON.stringify(found)}`);
  fs.writeFileSync(recordFile, `{\n${lines.join(',\n')}\n}\n`);
}

export function keyOf({file, inside}: Pick<MadeFunction, 'file' | 'inside'>): string {
  return `${file} ${inside}`;
}

export function recordOf(
  made: MadeFunction, fates: readonly Pick<Fate, 'mutant' | 'caughtBy'>[],
  entries: readonly Entry[],
): FunctionRecord {
  const caughtBy: Record<string, number[]> = {};
  for (const {mutant, caughtBy: by} of fates) {
    if (by !== undefined) (caughtBy[by] ??= []).push(made.mutants.indexOf(mutant));
  }
  return {digest: digestWithList(made, entries), tests: digestOfTests(caughtBy), caughtBy};
}

export function digestWithList(made: MadeFunction, entries: readonly Entry[]): string {
  const listed = entries.filter(entry => keyOf(entry) === keyOf(made));
  return digestOf([made.digest, ...listed.map(entry => `${entry.reason} ${nameOf(entry)}`)]);
}

/** The text of a lab's spec files and of what stands beside them, hidden or not. */
const testsOfLabs = new Map<string, string>();

export function digestOfTests(caughtBy: FunctionRecord['caughtBy']): string {
  const labs = new Set(Object.keys(caughtBy).flatMap(by => /^\d+/.exec(by) ?? []));
  return digestOf([...labs].sort().map(lab => {
    const known = testsOfLabs.get(lab) ?? digestOf(textsOfTests(lab));
    testsOfLabs.set(lab, known);
    return known;
  }));
}

function textsOfTests(lab: string): readonly string[] {
  return ['tests', 'tests/hidden'].map(folder => path.join(root, folder, folderOf(findLab(lab))))
    .filter(folder => fs.existsSync(folder))
    .flatMap(folder => fs.readdirSync(folder, {recursive: true, encoding: 'utf8'}).sort()
      // Direct tests are not graded, so they catch nothing here.
      .filter(file => file.endsWith('.ts') && !file.startsWith(`direct${path.sep}`))
      .map(file => fs.readFileSync(path.join(folder, file), 'utf8')));
}
