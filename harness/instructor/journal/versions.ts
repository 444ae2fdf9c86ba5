/**
 * Each lab as it was handed in over a term: its versions, how each was graded, and when it came.
 *
 * A version is the files that matter for a lab. Handing in others around them makes no new one, so
 * who hands in lab 5 in December is not late for lab 1.
 * Promises: pure. A version came in when it first did. A list's time belongs to the labs that were
 * graded with it, and a newer list corrects it. It counts more than the times of files, and a
 * list's time for a single lab counts most.
 * Read next: grader/engine/lab-files.ts; points/late-days.ts, which says which version counts.
 */
import type {LabFound} from '../grader/found';
import type {Grading, HandIn} from './hand-ins';
import {filesOf} from './hand-ins';
import {byFirstArrival} from './hand-in-order';
import {timeWithoutList} from './hand-in-times';
import type {HandInTime} from './hand-in-times';
import {wholeDigest} from './schema-1';

export interface Version extends HandInTime {
  readonly found: LabFound;
  readonly grading: Grading;
  readonly isByFileTimes: boolean;
}

/**
 * Lists the versions of each lab. The one that was graded or seen last is at the end. A version is
 * there once for each time that it was handed in.
 */
export function versionsOf(handIns: readonly HandIn[]): readonly (readonly Version[])[] {
  const keyOf = keysIn(handIns);
  const labs = new Set(handIns.flatMap(handIn => handIn.labs.map(({lab}) => lab)));
  return [...labs].sort((a, b) => a - b).map(lab => {
    const ofLab = handIns.filter(({asked}) => asked.includes(lab));
    const isDated = ofLab.some(handIn => handIn.isDated);
    const keys = [...new Set(ofLab.map(handIn => keyOf(handIn, lab)).reverse())].reverse();
    return keys.flatMap(files => {
      const same = handIns.filter(handIn => keyOf(handIn, lab) === files);
      const graded = gradingThatStands(lab, same, isDated);
      if (graded === undefined) return [];
      const first = cameIn(lab, same);
      if (!isDated) return [{...graded, ...first}];
      const writtenAt = earliest(same.flatMap(({labFiles}) => labFiles[lab]?.writtenAt ?? []));
      const dated = {files, writtenAt};
      return [first, ...cameAgain(lab, same, first)].map(time => ({...graded, ...time, dated}));
    });
  });
}

/**
 * A version may have been graded several times, with different files around it.
 * The newest tests count, and among their gradings the one of the last hand-in.
 */
function gradingThatStands(
  lab: number, handIns: readonly HandIn[], isDated: boolean,
): Pick<Version, 'found' | 'grading'> | undefined {
  const all = handIns.flatMap(handIn => handIn.labs.filter(found => found.lab === lab)
    .map(found => ({handIn, found, grading: handIn.grading!})));
  const sound = all.filter(({found}) => found.slips === undefined);
  let usable = sound.length > 0 ? sound : all;
  if (isDated) {
    usable.sort((a, b) => a.grading.at.localeCompare(b.grading.at));
    const {kitDigest, runDigest} = usable.at(-1)?.grading ?? {};
    const compare = byFirstArrival(handIns);
    usable = usable
      .filter(({grading}) => grading.kitDigest === kitDigest && grading.runDigest === runDigest)
      .sort((a, b) => compare(a.handIn, b.handIn));
  }
  const last = usable.at(-1);
  return last && {found: last.found, grading: last.grading};
}

/** A student may go back to earlier files. Only a list can tell that from a repeated download. */
function cameAgain(
  lab: number, handIns: readonly HandIn[], {submittedAt: first = ''}: HandInTime,
): readonly ReturnType<typeof cameIn>[] {
  if (handIns.some(({stated}) => stated.submittedAtByLab?.[lab] !== undefined)) return [];
  const timed = handIns.filter(({asked, stated}) => asked.includes(lab) && stated.submittedAt);
  return uncorrected(timed)
    .map(({stated}) => ({submittedAt: stated.submittedAt!, isByFileTimes: false}))
    .filter(({submittedAt}) => Date.parse(submittedAt) > (Date.parse(first) || 0));
}

function uncorrected(handIns: readonly HandIn[]): readonly HandIn[] {
  return handIns.filter((one, n) => !handIns.slice(n + 1).some(next => corrects(next, one)));
}

/** Schema 1 knew only the whole of a submission; the same bytes, seen later, tell its labs. */
function keysIn(handIns: readonly HandIn[]): (handIn: HandIn, lab: number) => string {
  const known = new Map<string, HandIn>();
  for (const handIn of handIns) {
    const whole = wholeDigest(handIn.digest);
    const hasLabs = Object.values(handIn.labFiles).some(({digest}) => digest !== whole);
    if (hasLabs) known.set(handIn.digest, handIn);
  }
  return (handIn, lab) =>
    filesOf(handIn.isDated ? handIn : known.get(handIn.digest) ?? handIn, lab);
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
  const standing = uncorrected(timed);
  const ofLab = standing.findLast(({stated}) => stated.submittedAtByLab?.[lab] !== undefined);
  const own = ofLab?.stated.submittedAtByLab?.[lab];
  if (own !== undefined) return {submittedAt: own, isByFileTimes: false};
  const stated = earliest(standing.flatMap(handIn => handIn.stated.submittedAt ?? []));
  if (stated !== undefined) return {submittedAt: stated, isByFileTimes: false};
  const graded = handIns.filter(({asked}) => asked.includes(lab));
  const time = timeWithoutList(
    graded.map(one => one.stated.isMarkedLate), handIns.map(({labFiles}) => labFiles[lab]));
  if (time.isTimeUnknown !== true) return time;
  return {...time, gradedAt: earliest(graded.flatMap(({at}) => at ?? []))};
}

/** Whether a newer list dates the very same hand-in again. A platform never corrects a roster. */
function corrects(newer: HandIn, older: HandIn): boolean {
  const isByRoster = ({stated}: HandIn): boolean =>
    stated.isTimeByRoster === true || stated.submittedAtByLab !== undefined;
  const isSameAttempt = older.isOldFormat || newer.stated.attemptAt === older.stated.attemptAt;
  // A platform's time is corrected only by reading its clock in another zone.
  const [newClock, oldClock] = [newer, older].map(({stated}) => stated.submittedAt?.slice(0, 19));
  const isSameClock = !newer.isDated || newClock === oldClock;
  return !newer.isOldFormat && newer.submission === older.submission && isSameAttempt &&
    newer.digest === older.digest && newer.asked.every(lab => older.asked.includes(lab)) &&
    (isByRoster(newer) || !isByRoster(older) && !older.isOldFormat && isSameClock);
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
