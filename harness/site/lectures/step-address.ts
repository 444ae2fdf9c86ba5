/**
 * The address of a moment in a lecture: `#step-7`, or between two steps `#step-7-at-23ms`.
 *
 * Steps are counted through all endings, so a step also names its ending.
 * Read next: lecture-script.js.
 */
import type {ShownRun} from '../../picture/packed-run';

export interface LectureMoment {
  /** `run` and `stop` are positions, from 0. */
  readonly run: number;
  readonly stop: number;
  readonly atMs: number;
}

export function lectureSteps(runs: readonly ShownRun[]): readonly LectureMoment[] {
  return runs.flatMap(({stops = []}, run) => stops.map(({atMs}, stop) => ({run, stop, atMs})));
}

export function stepNumber(runs: readonly ShownRun[], {run, stop}: LectureMoment): number {
  return lectureSteps(runs.slice(0, run)).length + stop + 1;
}

export function writeStepAddress(runs: readonly ShownRun[], moment: LectureMoment): string {
  const number = stepNumber(runs, moment);
  if (lectureSteps(runs)[number - 1]?.atMs === moment.atMs) return `#step-${number}`;
  return `#step-${number}-at-${Math.floor(moment.atMs)}ms`;
}

/** Returns undefined if the lecture has no such moment. */
export function readStepAddress(
  runs: readonly ShownRun[], hash: string,
): LectureMoment | undefined {
  const [, number, time] = /^#step-(\d+)(?:-at-(\d+)ms)?$/.exec(hash) ?? [];
  const step = lectureSteps(runs)[Number(number) - 1];
  if (step === undefined || time === undefined) return step;
  const atMs = Number(time);
  if (atMs > runs[step.run]!.timeline.endMs) return undefined;
  return {...step, atMs};
}
