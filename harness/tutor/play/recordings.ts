/**
 * Reads the lectures as the reference played them. They need no lab and no solution.
 *
 * Promises: a recording holds what the picture draws, and no code or disk records.
 * Read next: lecture-trial.ts; tests/kit/tutor/play/lectures.long.spec.ts, which writes the
 * recordings.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ShownRun} from '../../feedback/picture/packed-run';
import {html} from '../../feedback/report/markup';
import {WrongUse} from '../../system/wrong-use';
import {LECTURES, lectureTitle} from './lectures';
import {pageOfRuns} from './saved-page';

export const WHOSE_RUN = "This is a recording of the kit's solution, not your code.";

export interface Recording {
  readonly name: string;
  readonly title: string;
  readonly lab: number;
  /** Each ending has one run. */
  readonly runs: readonly Required<ShownRun>[];
  /** Replaces `WHOSE_RUN` if other code than the reference has played it. */
  readonly whoseRun?: string;
}

export function recordingFile(name: string): string {
  return path.join(__dirname, 'recorded', `${name}.json`);
}

/** @throws WrongUse if no lecture has this name. */
export function readRecording(name: string): Recording {
  if (!LECTURES.has(name)) {
    throw new WrongUse(`only the lectures are recorded: ${[...LECTURES.keys()].join(', ')}`);
  }
  const text = fs.readFileSync(recordingFile(name), 'utf8');
  const {lab, runs} = JSON.parse(text) as Pick<Recording, 'lab' | 'runs'>;
  return {name, title: lectureTitle(name), lab, runs};
}

export function allRecordings(): readonly Recording[] {
  return [...LECTURES.keys()].map(readRecording);
}

/** @param reason says why the student's code is not shown. */
export function recordingPage(recording: Recording, reason = '', atMs?: number): string {
  const {title, runs, whoseRun = WHOSE_RUN} = recording;
  return pageOfRuns(runs, {
    title,
    header: html`<div><h1>${title}</h1><p class="quiet">${whoseRun} ${reason}</p></div>`,
    startsRunning: atMs === undefined,
    atMs: Math.min(atMs ?? 0, runs[0]!.timeline.endMs),
  });
}
