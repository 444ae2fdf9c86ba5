/**
 * Skips the times in rosters that only repeat a time which staff have changed since.
 *
 * This is decided when the journal is read, because a clone may get a roster before it has pulled
 * the appeal.
 * Promises: pure. A line without `timeFrom` stays as it is, so no time of an older kit moves.
 * Read next: arrivals.ts, which says which time stands; commands/items/old-time-items.ts.
 */
import {cameIn} from './arrivals';
import {filesOf} from './hand-ins';
import type {HandIn} from './hand-ins';

/** ISO 8601. */
type TimeByLab = Readonly<Record<string, string>>;

const MINUTE_MS = 60_000;

/**
 * Returns a copy in place of each line that does not count as it was stated.
 *
 * @param handIns are one student's, in the order of time.
 */
export function withoutOldTimes(handIns: readonly HandIn[]): readonly HandIn[] {
  if (handIns.length < 2 || handIns.every(({stated}) => !stated.timeFrom)) return handIns;
  const counting: HandIn[] = [];
  for (const handIn of handIns) counting.push(settleLine(handIn, counting));
  return counting;
}

/** Returns the time that a roster or --at has given a lab in this line. */
export function findGivenTime({stated, asked}: HandIn, lab: number): string | undefined {
  const isForLab = stated.isTimeByRoster === true && asked.includes(lab);
  return stated.submittedAtByLab?.[lab] ?? (isForLab ? stated.submittedAt : undefined);
}

export function listGivenTimes(handIns: readonly HandIn[], lab: number): readonly string[] {
  return handIns.flatMap(line => findGivenTime(line, lab) ?? []);
}

/** A lab's column also dates that lab's files when they come with another lab. */
export function isSameCell(one: HandIn, other: HandIn, lab: number): boolean {
  if (!one.asked.includes(lab) || !other.asked.includes(lab)) {
    return filesOf(one, lab) === filesOf(other, lab);
  }
  // A plain folder with --at does not say which attempt on the platform it is.
  const fitsAnyAttempt = ({stated}: HandIn): boolean =>
    stated.timeFrom === 'typed' && stated.attemptAt === undefined;
  return one.digest === other.digest &&
    (one.stated.attemptAt === other.stated.attemptAt || [one, other].some(fitsAnyAttempt));
}

function settleLine(handIn: HandIn, earlier: readonly HandIn[]): HandIn {
  const {stated, asked} = handIn;
  if (stated.timeFrom === undefined) return handIn;
  const labs = new Set([...asked, ...Object.keys(stated.submittedAtByLab ?? {}).map(Number)]);
  const timeByLab: Record<string, string> = {};
  const skippedTimes: Record<string, string> = {};
  const standsFor: HandIn[] = [];
  for (const lab of labs) {
    const time = findGivenTime(handIn, lab);
    if (time === undefined) continue;
    const cell = earlier.filter(other => isSameCell(handIn, other, lab));
    if (stated.timeFrom === 'typed') {
      // Only a column outranks an earlier column.
      if (cell.some(other => other.stated.submittedAtByLab?.[lab])) timeByLab[lab] = time;
    } else {
      const standing = findNewerTime(time, lab, cell);
      if (standing === undefined) continue;
      timeByLab[lab] = standing;
      skippedTimes[lab] = time;
    }
    // A typed time, or one that a skip keeps, is the whole cell's, whatever its folders are called.
    standsFor.push(...cell.filter(other => findGivenTime(other, lab) !== undefined));
  }
  const settled = standsFor.length === 0 ? handIn : {...handIn, standsFor};
  if (Object.keys(timeByLab).length === 0) return settled;
  return {...settled, stated: withTimes(handIn, timeByLab), asGiven: stated, skippedTimes};
}

/** Returns the time that stands, if it has replaced this one. */
function findNewerTime(time: string, lab: number, cell: readonly HandIn[]): string | undefined {
  const given = listGivenTimes(cell, lab);
  if (given.every(other => other === time)) return undefined;
  const standing = cameIn(lab, cell).submittedAt;
  if (standing === undefined || repeatsMoment(time, standing)) return undefined;
  const history = cell.flatMap((line, position) => (findGivenTime(line, lab) === undefined
    ? [] : cameIn(lab, cell.slice(0, position + 1)).submittedAt ?? []));
  // An appeal also overrules a time that never counted, because an earlier one did.
  const overruled = listGivenTimes(cell.flatMap(({standsFor = []}) => standsFor), lab);
  // A new time zone gives every line another offset, and leaves its clock.
  const isOld = [...history, ...overruled].some(other =>
    repeatsMoment(time, other) || repeatsClock(time, other) && !repeatsClock(time, standing));
  return isOld ? standing : undefined;
}

/** A line keeps its one time for all labs if it can, because a column counts more. */
function withTimes({stated, asked}: HandIn, timeByLab: TimeByLab): HandIn['stated'] {
  const times = new Set(asked.map(lab => timeByLab[lab]));
  const [submittedAt] = times;
  const hasOneTime = stated.timeFrom === 'roster' && stated.submittedAtByLab === undefined &&
    times.size === 1 && submittedAt !== undefined;
  if (hasOneTime) return {...stated, submittedAt};
  return {...stated, submittedAtByLab: {...stated.submittedAtByLab, ...timeByLab}};
}

/** Spreadsheets drop the seconds, so a whole minute repeats any time in it. */
function repeatsMoment(time: string, earlier: string): boolean {
  const [ms, earlierMs] = [Date.parse(time), Date.parse(earlier)];
  return ms === earlierMs || ms === Math.floor(earlierMs / MINUTE_MS) * MINUTE_MS;
}

function repeatsClock(time: string, earlier: string): boolean {
  const readClock = (iso: string): string => iso.replace(/(?:Z|[+-]\d\d:?\d\d)$/, 'Z');
  return repeatsMoment(readClock(time), readClock(earlier));
}
