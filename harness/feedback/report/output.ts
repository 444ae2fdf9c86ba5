/**
 * The output of a run: the terminal, and the folder traces/.
 *
 * The site's bundle has extras/site/engine/worker-output.ts in place of this file.
 * Read next: host/surroundings.ts, the same for the simulator.
 */
import fs from 'node:fs';
import path from 'node:path';
import {userFolder} from '../../host/folders.js';
import type {ScenarioResult} from '../../scenario/outcome';
import {computedOnce} from '../../system/computed-once';
import {progress} from '../../system/progress';
import {toAscii} from '../../world/text-layout';
import type {Trace} from '../../world/trace';
import {chooseLook, writeErasure} from './look';
import type {Look} from './look';
import type {TracePageOptions} from '../failure/trace-picture';

export interface DrawnRun extends TracePageOptions {
  readonly result: ScenarioResult;
  readonly trace: Trace;
  /** This token or file replays the run. The default is the token of the result's seed. */
  readonly token?: string;
}

export interface TraceFiles {
  /** Returns the file's path as a report shows it, or null if it could not be written. */
  keepTrace(name: string, text: string): string | null;
  keepPicture(name: string, run: DrawnRun): string | null;
}

/** A server that gives pictures an address. */
export interface PictureLinks {
  /** This must have finished before `linkTo` can give an address. */
  open(): Promise<void>;
  linkTo(file: string): string | undefined;
}

export interface Output extends TraceFiles {
  /** A watch sets this at a terminal. `keepPicture` then returns a link in place of a path. */
  pictureLinks?: PictureLinks | undefined;
  /** Says how to open a picture that a report names so, unless a click does that. */
  adviseOnPicture?(shownAs: string): string | undefined;
  /** Says what to do, if this user may not write to build/ or traces/. */
  adviseOnAccess?(): readonly string[] | undefined;
  /** The folder that has traces/. */
  readonly folder: string;
  isTerminal(): boolean;
  /** Undefined unless the output is a terminal that knows its size. */
  size(): {readonly columns: number; readonly rows: number} | undefined;
  /** Removes the lines that were printed last, if the terminal can do that. */
  erase(lines: readonly string[]): void;
  look(asked: {readonly plain?: boolean}): Look;
  print(text: string): void;
  /** Waits until a pipe has taken all that was printed. */
  flush(): Promise<void>;
  showProgress(text: string): void;
}

const TRACES = 'traces';
const traceFiles = traceFilesIn(path.join(userFolder, TRACES), TRACES, computedOnce(warnOfTraces));

export const output: Output = {
  folder: userFolder,
  isTerminal: () => process.stdout.isTTY === true,
  size: () => {
    const {isTTY, columns, rows} = process.stdout;
    return isTTY && columns > 0 && rows > 0 ? {columns, rows} : undefined;
  },
  erase: eraseLines,
  look: asked => chooseLook({...asked, terminal: process.stdout.isTTY}, process.env),
  print: text => process.stdout.write(text),
  flush: () => new Promise(resolve => process.stdout.write('', () => resolve())),
  showProgress: text => progress.show(toAscii(text)),
  ...traceFiles,
  keepPicture: keepLinkedPicture,
  adviseOnPicture,
  adviseOnAccess,
};

function adviseOnAccess(): readonly string[] | undefined {
  return (require('./write-access') as typeof import('./write-access')).adviseOnAccess();
}

function warnOfTraces(): void {
  const lines = [`A file could not be saved in ${TRACES}/.`, ...adviseOnAccess() ?? []];
  progress.hide();
  process.stderr.write(`${lines.join('\n')}\n`);
}

function keepLinkedPicture(name: string, run: DrawnRun): string | null {
  const shownAs = traceFiles.keepPicture(name, run);
  if (shownAs === null) return null;
  return output.pictureLinks?.linkTo(path.join(userFolder, shownAs)) ?? shownAs;
}

/** An editor would open the file as source code. */
function adviseOnPicture(shownAs: string): string | undefined {
  const isPage = shownAs.startsWith(`${TRACES}/`) && shownAs.endsWith('.html');
  return isPage ? 'open it in a browser' : undefined;
}

function eraseLines(lines: readonly string[]): void {
  const {isInForeground} = require('../../system/processes/foreground') as
    typeof import('../../system/processes/foreground');
  // Below a background job's lines, the terminal shows the work of others.
  if (!output.isTerminal() || process.env['TERM'] === 'dumb' || !isInForeground()) return;
  output.print(writeErasure(lines, output.size()?.columns));
}

/** People edit stories. A hidden copy of each shows whether somebody has. */
function saveEditedStory(file: string, text: string): void {
  const copy = path.join(path.dirname(file), `.${path.basename(file)}.written`);
  const read = (place: string): string | undefined =>
    (fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : undefined);
  const present = read(file);
  const isEdited = present !== undefined && present !== text && present !== read(copy);
  if (isEdited) {
    const {setAside} = require('../../system/others-files') as
      typeof import('../../system/others-files');
    setAside(file);
  }
  fs.writeFileSync(copy, text);
}

export function traceFilesIn(folder: string, shownAs: string, warn?: () => void): TraceFiles {
  return {
    keepTrace(name, text) {
      try {
        fs.mkdirSync(folder, {recursive: true});
        if (name.endsWith('.story')) saveEditedStory(path.join(folder, name), text);
        fs.writeFileSync(path.join(folder, name), text);
      } catch {
        warn?.();
        return null;
      }
      return `${shownAs}/${name}`;
    },
    keepPicture(name, {result, trace, ...options}) {
      const {tracePicture} = require('../failure/trace-picture') as
        typeof import('../failure/trace-picture');
      return this.keepTrace(name, tracePicture(result, trace, options));
    },
  };
}
