/**
 * Recorded runs of the kit's mutants, for mistakes that can lose data.
 *
 * A page shows one if the student has no public run in which data is at risk. They are stored in
 * example-runs/, because writing a report runs no tests.
 * Promises: each run is of a public test, and has no code and no place in a file.
 * Read next: shown-run.ts; tests/kit/gradebook/reports/record-examples.ts, which records them.
 */
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import type {ScenarioGrade} from '../../grade/model/grade';

export interface ExampleRun
  extends Pick<ScenarioGrade, 'name' | 'title' | 'reason' | 'card' | 'picture'> {
  readonly lab: number;
  /** The mistake's id without its lab, such as 'counts-its-own-term'. */
  readonly mistake: string;
  readonly mutant: string;
  /** The recording as plain JSON, because many of these compress far better together. */
  readonly timelines?: string;
}

const examplesByLab = new Map<number, readonly ExampleRun[]>();

export function exampleRunsFile(lab: number): string {
  return path.join(__dirname, 'example-runs', `lab-${lab}.json.br`);
}

/** A course's own lab has no examples. */
export function readExampleRuns(lab: number): readonly ExampleRun[] {
  let examples = examplesByLab.get(lab);
  if (examples === undefined) {
    const file = exampleRunsFile(lab);
    if (!fs.existsSync(file)) return [];
    const json = zlib.brotliDecompressSync(fs.readFileSync(file)).toString();
    examples = JSON.parse(json) as readonly ExampleRun[];
    examplesByLab.set(lab, examples);
  }
  return examples;
}

export function packExample({timelines}: ExampleRun): string | undefined {
  return timelines && zlib.deflateSync(timelines).toString('base64');
}
