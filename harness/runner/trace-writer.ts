/**
 * Writes traces: a picture and a text in columns for each failure, or for every claim.
 *
 * Promises: a failing world is run once more with every step kept. A folder that cannot be written
 * to is no reason to fail a test.
 * Read next: report/trace-columns.ts, report/trace-picture.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Host} from '../host/box';
import {userFolder} from '../host/folders.js';
import {PLAIN} from '../report/look';
import type {ScenarioDefinition} from '../scenario/definition';
import type {ScenarioResult} from '../scenario/outcome';
import {runSeed} from '../scenario/run';
import type {Subject} from '../scenario/subject';
import {kitVersion, writeToken} from '../scenario/token';
import {digestOf, noteDigest} from './subject-digest';

export interface TraceWriterOptions {
  readonly subject: Subject;
  readonly host: Host;
  /** Also for claims that passed. */
  readonly all: boolean;
}

/** A trace of more steps than this is of no use to a person as a picture: then its end is drawn. */
const STEPS_IN_PICTURE = 4_000;
const STEPS_AT_END = 500;

export class TraceWriter {
  private readonly paths = new Map<ScenarioResult, string>();

  constructor(private readonly options: TraceWriterOptions) {}

  /** Where the trace of a result was written, relative to the project; null if it was not. */
  pathOf(result: ScenarioResult): string | null {
    return this.paths.get(result) ?? null;
  }

  async write(definition: ScenarioDefinition, result: ScenarioResult): Promise<void> {
    if (result.verdict === 'not written') return;
    if (result.verdict === 'passed' && !this.options.all) return;
    const {subject, host} = this.options;
    const {lab, name} = definition;
    const {seed} = result.shown;
    const {trace} = await runSeed(definition, {subject, host, seed, wholeTrace: true});
    const token = writeToken({lab, name, seed, off: [], version: kitVersion()});
    noteDigest(token, digestOf(subject, lab));
    // Most runs draw nothing.
    const {renderTrace} =
      require('../report/trace-columns') as typeof import('../report/trace-columns');
    const {tracePicture} =
      require('../report/trace-picture') as typeof import('../report/trace-picture');
    const text = `${renderTrace(trace, PLAIN).join('\n')}\n`;
    const written = keepTrace(`${token}.txt`, text);
    const picture = keepTrace(`${token}.html`, trace.length <= STEPS_IN_PICTURE
      ? tracePicture(result, trace)
      : tracePicture(result, trace.last(STEPS_AT_END), {whole: `${token}.txt`}));
    const shown = picture ?? written;
    if (shown !== null) this.paths.set(result, shown);
  }
}

/** Where it was written, relative to the project; null if it could not be. */
export function keepTrace(name: string, text: string): string | null {
  const folder = path.join(userFolder, 'traces');
  try {
    fs.mkdirSync(folder, {recursive: true});
    fs.writeFileSync(path.join(folder, name), text);
  } catch {
    return null;
  }
  return `traces/${name}`;
}
