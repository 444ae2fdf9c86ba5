/**
 * Finds when files arrived, from all lines of the journal that mention them.
 *
 * Promises: pure. A list's time belongs to the labs that were graded with it, and a newer list
 * corrects it. It counts more than the times of files, and a list's time for one lab counts most.
 * Read next: versions.ts, which asks; hand-in-times.ts, for files that no list dates.
 */
import {timeWithoutList} from './hand-in-times';
import type {HandInTime, UploadTimes} from './hand-in-times';
import type {HandIn} from './hand-ins';
import {listInputLabs} from './lab-inputs';

export interface Arrival extends HandInTime {
  readonly isByFileTimes: boolean;
}

/** Copying makes the dates of files later, so the earliest date counts. */
export function firstWrittenAt(lab: number, handIns: readonly HandIn[]): string | undefined {
  return earliest(handIns.flatMap(({labFiles}) => labFiles[lab]?.writtenAt ?? []));
}

/** Dates a whole upload, to break a tie. The lines are about one submission. */
export function findUploadTimes(handIns: readonly HandIn[]): UploadTimes {
  const newestMs = (moments: readonly (string | undefined)[]): number =>
    Math.max(0, ...moments.map(moment => Date.parse(moment ?? '') || 0));
  const dates = handIns
    .map(({labFiles}) => newestMs(Object.values(labFiles).map(({writtenAt}) => writtenAt)))
    .filter(ms => ms > 0);
  return {
    statedMs: newestMs(uncorrected(handIns).map(({stated}) => stated.submittedAt)),
    writtenMs: dates.length === 0 ? 0 : Math.min(...dates),
  };
}

/** Finds the date of the newest file on which a lab runs. */
export function inputsWrittenAt(lab: number, handIns: readonly HandIn[]): string | undefined {
  return latestMoment(listInputLabs(lab).map(input => firstWrittenAt(input, handIns)));
}

/** Finds when all code on which a lab runs was there. The lines are about one submission. */
export function inputsCameAt(lab: number, handIns: readonly HandIn[]): string | undefined {
  const {submittedAt, isByFileTimes} = cameIn(lab, handIns);
  if (isByFileTimes) return inputsWrittenAt(lab, handIns);
  const columns = uncorrected(handIns).map(({stated}) => stated.submittedAtByLab)
    .findLast(times => times?.[lab] !== undefined);
  if (columns === undefined || columns[lab] !== submittedAt) return submittedAt;
  return latestMoment(listInputLabs(lab).map(input => columns[input]));
}

function latestMoment(moments: readonly (string | undefined)[]): string | undefined {
  const known = moments.filter(moment => moment !== undefined);
  return known.sort((a, b) => Date.parse(a) - Date.parse(b)).at(-1);
}

/** @param handIns those with the same files of this lab, in the order of time. */
export function cameIn(lab: number, handIns: readonly HandIn[]): Arrival {
  const timed = handIns.filter(handIn => {
    const {stated: {submittedAt: at, submittedAtByLab}, asked, isOldFormat} = handIn;
    return submittedAtByLab?.[lab] !== undefined || at !== undefined &&
      (isOldFormat || asked.includes(lab)) && !isOfLater(handIn, at, handIns[0]);
  });
  const standing = uncorrected(timed);
  const ofLab = standing.findLast(({stated}) => stated.submittedAtByLab?.[lab] !== undefined);
  const own = ofLab?.stated.submittedAtByLab?.[lab];
  if (own !== undefined) return {submittedAt: own, isByFileTimes: false};
  const stated = earliest(standing.flatMap(handIn => handIn.stated.submittedAt ?? []));
  if (stated !== undefined) return {submittedAt: stated, isByFileTimes: false};
  const graded = handIns.filter(({asked}) => asked.includes(lab));
  const time = timeWithoutList(
    lab, graded.map(one => one.stated), handIns.map(({labFiles}) => labFiles[lab]));
  if (time.isUndated) return {...time, gradedAt: firstGradedAt(handIns)};
  if (time.isTimeUnknown !== true) return time;
  return {...time, gradedAt: firstGradedAt(graded)};
}

export function firstGradedAt(handIns: readonly HandIn[]): string | undefined {
  return earliest(handIns.flatMap(({at}) => at ?? []));
}

/** Whether a newer list dates the very same hand-in again. A platform never corrects a roster. */
function corrects(newer: HandIn, older: HandIn): boolean {
  const isByRoster = ({stated}: HandIn): boolean =>
    stated.isTimeByRoster === true || stated.submittedAtByLab !== undefined;
  const isSame = isSameAttempt(newer, older) ||
    newer.standsFor?.some(own => isSameAttempt(own, older)) === true ||
    older.standsFor?.some(own => isSameAttempt(newer, own)) === true;
  // A platform's time is corrected only by reading its clock in another zone.
  const [newClock, oldClock] = [newer, older].map(({stated}) => stated.submittedAt?.slice(0, 19));
  const isSameClock = !newer.isDated || newClock === oldClock;
  return !newer.isOldFormat && isSame &&
    newer.digest === older.digest && newer.asked.every(lab => older.asked.includes(lab)) &&
    (isByRoster(newer) || !isByRoster(older) && !older.isOldFormat && isSameClock);
}

function isSameAttempt(newer: HandIn, older: HandIn): boolean {
  return newer.submission === older.submission &&
    (older.isOldFormat || newer.stated.attemptAt === older.stated.attemptAt);
}

/**
 * Whether a list speaks of a later hand-in of files that were graded before.
 *
 * Graded in October without a list, and in December with one that says December: the files were
 * there in October. A time that lies ahead of the run that was told it is a mistake or a trial, and
 * is taken at its word.
 */
function isOfLater({at: saidAt}: HandIn, submittedAt: string, first: HandIn | undefined): boolean {
  if (saidAt === undefined || first?.at === undefined) return false;
  const [said, submitted, seen] = [saidAt, submittedAt, first.at].map(iso => Date.parse(iso));
  return seen! < submitted! && submitted! <= said!;
}

function earliest(moments: readonly string[]): string | undefined {
  return [...moments].sort((a, b) => Date.parse(a) - Date.parse(b))[0];
}

/** A student may go back to earlier files. Only a list can tell that from a repeated download. */
export function cameAgain(
  lab: number, handIns: readonly HandIn[], {submittedAt: first = ''}: HandInTime,
): readonly Arrival[] {
  if (handIns.some(({stated}) => stated.submittedAtByLab?.[lab] !== undefined)) return [];
  const timed = handIns.filter(({asked, stated}) => asked.includes(lab) && stated.submittedAt);
  return uncorrected(timed)
    .map(({stated}) => ({submittedAt: stated.submittedAt!, isByFileTimes: false}))
    .filter(({submittedAt}) => Date.parse(submittedAt) > (Date.parse(first) || 0));
}

function uncorrected(handIns: readonly HandIn[]): readonly HandIn[] {
  return handIns.filter((one, n) => !handIns.slice(n + 1).some(next => corrects(next, one)));
}
