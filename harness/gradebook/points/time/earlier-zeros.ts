/**
 * Says whether a student had a 0 in a lab before her first upload came.
 *
 * Promises: pure. Such a 0 only vetoes the dates of her files. It never says how late she was,
 * because staff may have given it by mistake.
 * Read next: file-times.ts; witnesses.ts.
 */
import type {ActLine} from '../../journal/acts';
import {firstGradedAt} from '../../journal/arrivals';
import type {People} from '../../people/people';
import type {Standing} from '../../people/standings';
import type {FileTimes} from './file-times';
import {Witnesses} from './witnesses';

export class EarlierZeros {
  /** A class's uploads come with a few gradings, so most students share these. */
  private readonly witnessesByTime = new Map<string, Witnesses>();

  constructor(
    private readonly acts: readonly ActLine[], private readonly people: People,
    private readonly fileTimes: FileTimes,
  ) {}

  has({person, handIns}: Standing, lab: number, deadlineMs: number): boolean {
    const gradedAt = firstGradedAt(handIns.filter(({assignment}) => assignment.includes(lab)));
    const cameAt = this.fileTimes.findGrading(lab, gradedAt ?? '')?.at;
    if (cameAt === undefined || Date.parse(cameAt) <= deadlineMs) return false;
    const witnesses = this.witnessesByTime.getOrInsertComputed(cameAt,
      () => new Witnesses(this.acts.filter(({at}) => at < cameAt), this.people));
    const isWithdrawn = this.people.withdrawnLabs(person).includes(lab);
    return witnesses.has(person, {lab, deadlineMs, isWithdrawn});
  }
}
