/**
 * Each lab as it was handed in over a term: its versions, how each was graded, and when it came.
 *
 * A version is the files that matter for a lab. Handing in others around them makes no new one, so
 * who hands in lab 5 in December is not late for lab 1.
 * Promises: pure. A version came in when it first did. A list's time belongs to the labs that were
 * graded with it, and a newer list corrects it. It counts more than the times of files, and a
 * list's time for a single lab counts most.
 * Read next: engine/lab-files.ts; late-days.ts, which says which version counts.
 */
import type {LabFound} from '../found';
import type {Grading, HandIn} from './hand-ins';
import {filesOf, replaces} from './hand-ins';
import {timeWithoutList} from './hand-in-times';
import type {HandInTime} from './hand-in-times';
import {wholeDigest} from './schema-1';

export interface Version extends HandInTime {
  readonly found: LabFound;
  readonly grading: Grading;
  readonly isByFileTimes: boolean;
}

/** By lab, in order; its versions, the one that was graded or seen last at the end. */
export function versionsOf(handIns: readonly HandIn[]): readonly (readonly Version[])[] {
  const keyOf = keysIn(handIns);
  const labs = new Set(handIns.flatMap(handIn => handIn.labs.map(({lab}) => lab)));
  return [...labs].sort((a, b) => a - b).map(lab => {
    // A key that is set again keeps its place, unless it is taken out first.
    const versions = new Map<string, Omit<Version, 'isByFileTimes'> | undefined>();
    for (const handIn of handIns) {
      if (!handIn.asked.includes(lab)) continue;
      const key = keyOf(handIn, lab);
      const former = versions.get(key);
      const found = handIn.labs.find(one => one.lab === lab);
      versions.delete(key);
      const isNews = found !== undefined && (former === undefined || replaces(found, former.found));
      versions.set(key, isNews && handIn.grading !== undefined
        ? {found, grading: handIn.grading} : former);
    }
    return [...versions].flatMap(([key, version]) => (version === undefined ? [] : [{
      ...version, ...cameIn(lab, handIns.filter(handIn => keyOf(handIn, lab) === key)),
    }]));
  });
}

/** Schema 1 knew only the whole of a submission; the same bytes, seen later, tell its labs. */
function keysIn(handIns: readonly HandIn[]): (handIn: HandIn, lab: number) => string {
  const known = new Map<string, HandIn>();
  for (const handIn of handIns) {
    const whole = wholeDigest(handIn.digest);
    const hasLabs = Object.values(handIn.labFiles).some(({digest}) => digest !== whole);
    if (hasLabs) known.set(handIn.digest, handIn);
  }
  return (handIn, lab) => filesOf(known.get(handIn.digest) ?? handIn, lab);
}

/** @param handIns those with the same files of this lab, in the order of time. */
function cameIn(
  lab: number, handIns: readonly HandIn[],
): Omit<Version, 'found' | 'grading'> {
  const timed = handIns.filter(handIn => {
    const {stated: {submittedAt: at, submittedAtByLab}, asked, isOldFormat} = handIn;
    return submittedAtByLab?.[lab] !== undefined || at !== undefined &&
      (isOldFormat || asked.includes(lab)) && !isOfLater(handIn, at, handIns[0]);
  });
  const standing = timed.filter((one, n) => !timed.slice(n + 1).some(next => corrects(next, one)));
  const ofLab = standing.findLast(({stated}) => stated.submittedAtByLab?.[lab] !== undefined);
  const own = ofLab?.stated.submittedAtByLab?.[lab];
  if (own !== undefined) return {submittedAt: own, isByFileTimes: false};
  const stated = earliest(standing.flatMap(handIn => handIn.stated.submittedAt ?? []));
  if (stated !== undefined) return {submittedAt: stated, isByFileTimes: false};
  return timeWithoutList(
    handIns.filter(({asked}) => asked.includes(lab)).map(one => one.stated.isMarkedLate),
    handIns.map(({labFiles}) => labFiles[lab]));
}

/** Whether a newer list dates the very same hand-in again. A platform never corrects a roster. */
function corrects(newer: HandIn, older: HandIn): boolean {
  const isByRoster = ({stated}: HandIn): boolean =>
    stated.isTimeByRoster === true || stated.submittedAtByLab !== undefined;
  const isSameAttempt = older.isOldFormat || newer.stated.attemptAt === older.stated.attemptAt;
  return !newer.isOldFormat && newer.submission === older.submission && isSameAttempt &&
    newer.digest === older.digest && newer.asked.every(lab => older.asked.includes(lab)) &&
    (isByRoster(newer) || !isByRoster(older) && !older.isOldFormat);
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
