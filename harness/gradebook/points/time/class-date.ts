/**
 * Finds which of the due dates in a fetch from Moodle is the class's. The others are overrides.
 *
 * Moodle tells only each person's own date. Even the assignment's date has the override of the
 * login that fetched, such as a tutor's in her group. So the students' dates must bear it out.
 * Promises: pure.
 * Read next: fetched-dates.ts; commands/items/moodle-items.ts, which says if the course's date
 * differs.
 */
import type {WorksheetRecord} from '../../journal/worksheets';

/** Returns null if the class has no date. @param courseDate is the lab's date in the course. */
export function findClassDate(record: WorksheetRecord, courseDate?: string): string | null {
  const ofLogin = record.fetched!.dueAt;
  const dates = record.entries.map(({fetched}) => fetched!.dueAt)
    .filter(date => date !== undefined);
  const datesByValue = Map.groupBy(dates, date => date);
  const count = (date: string | null): number => datesByValue.get(date)?.length ?? 0;
  const commonest = datesByValue.keys()
    .reduce((best, date) => (count(date) > count(best) ? date : best), ofLogin);
  if (courseDate === undefined) {
    // The login's override must not vouch for a date that may be last year's.
    const isUnkept = commonest !== null && !hasWorkBefore(record, Date.parse(commonest));
    return count(ofLogin) === 0 || isUnkept ? commonest : ofLogin;
  }
  const agrees = (date: string | null): boolean => date !== null && isSameMinute(date, courseDate);
  const agreeing = [ofLogin, ...datesByValue.keys()].find(agrees);
  if (agreeing !== undefined && count(agreeing) >= count(ofLogin)) return agreeing;
  return count(ofLogin) > 0 ? ofLogin : commonest;
}

export function hasWorkBefore({entries}: WorksheetRecord, dueMs: number): boolean {
  return entries.some(({fetched}) => fetched!.attempts.some(({at}) => Date.parse(at) <= dueMs));
}

export function isSameMinute(one: string, other: string): boolean {
  const minuteOf = (moment: string): number => Math.floor(Date.parse(moment) / 60_000);
  return minuteOf(one) === minuteOf(other);
}
