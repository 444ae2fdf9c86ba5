/**
 * The address of a moment in a lecture: `#step-7`, or between two steps `#step-7-at-23ms`.
 *
 * Steps are counted through all endings, so a step also names its ending.
 * Read next: ../page/player/lecture-view.ts.
 */
import type {ShownRun} from '../../../feedback/picture/packed-run';

/** No lecture is this long. */
const TIME_MS_MAX = 60_000;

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
  if (Number(time) > TIME_MS_MAX) return undefined;
  // A step's times differ a little between the model and the kit's solution, so the step decides.
  const nextMs = runs[step.run]!.stops![step.stop + 1]?.atMs ?? step.atMs;
  return {...step, atMs: Math.max(step.atMs, Math.min(Number(time), nextMs - 1))};
}
