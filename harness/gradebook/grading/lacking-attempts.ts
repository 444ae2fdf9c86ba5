/**
 * Finds the attempts that may count under today's policy, but have no result.
 *
 * Promises: pure. Grading the same download again supplies every attempt that is found here.
 * Read next: attempt-record.ts; earlier-attempts.ts, which chooses the attempts to grade.
 */
import {checksumOf} from '../../runner/submission/checksum';
import type {HandIn} from '../journal/hand-ins';
import {CourseClock} from '../model/course-clock';
import type {Policy} from '../../grade/model/policy';
import {chargesTypeErrors} from '../points/type-penalty';
import {isBeforeDueDates} from './push-history';

interface TimedAttempt {
  readonly attemptAt: string;
  readonly checksum: string;
  readonly doubt: string | undefined;
  /** ISO 8601, by today's clock of the course. */
  readonly submittedAt: string | undefined;
  /** Attempts with the same value earn the same points. */
  readonly code: number | string;
}

export interface LabTerms {
  readonly lab: number;
  readonly policy: Policy;
  /** The student's own due date. */
  readonly dueAt: string | undefined;
}

/** The attempts of one student in one lab. */
export class LabAttempts {
  private readonly clock: CourseClock | undefined;
  /** These lines have a record that no newer one repeats. */
  private readonly recorded: readonly HandIn[];
  /** The newest line of each submission that was graded and is not withdrawn. */
  private readonly standing: readonly HandIn[];
  private readonly withdrawnChecksums: ReadonlySet<string>;

  /** @param lines are the student's for this lab, the oldest first, with the withdrawn ones. */
  constructor(
    private readonly lines: readonly HandIn[],
    private readonly terms: LabTerms,
    isWithdrawn: (line: HandIn) => boolean,
  ) {
    this.clock = CourseClock.of(terms.policy);
    const recorded = lines.filter(({stated}) => stated.record?.codeByLab[terms.lab] !== undefined);
    this.recorded = recorded.filter((line, position) =>
      !recorded.slice(position + 1).some(newer => repeatsRecord(newer, line)));
    const withdrawn = lines.filter(line => line.digest !== '' && isWithdrawn(line));
    this.withdrawnChecksums = new Set(withdrawn.map(({digest}) => checksumOf(digest)));
    this.standing = lines.filter(line => line.digest !== '' && !isWithdrawn(line))
      .filter(line => lines.findLast(other => isSameAttempt(other, line)) === line);
  }

  /** Returns a line of the newest download that has to be graded again. */
  findLacking(): HandIn | undefined {
    return this.recorded.findLast(line => {
      const readable = this.listAttempts(line).filter(({checksum}) => checksum !== '');
      return this.listCandidates(readable).some(attempt => !this.hasResult(attempt, readable));
    });
  }

  /** Lists the pushes that may count, but are unreadable or late by an estimated time. */
  listDoubts(): readonly {readonly why: string; readonly push: string}[] {
    return this.recorded.flatMap(line => this.listCandidates(this.listAttempts(line)))
      .filter(attempt => attempt.checksum === '' || this.isLateByPlatform(attempt))
      .flatMap(({attemptAt, checksum, doubt}) =>
        (doubt === undefined ? [] : {why: doubt, push: `${attemptAt} ${checksum}`}));
  }

  /** Returns a line of a download whose other attempts, if it had any, are not on record. */
  findUnrecorded(): HandIn | undefined {
    if (this.recorded.length > 0 || this.terms.dueAt === undefined) return undefined;
    return this.lines.findLast(({schema = 0, stated}) => schema < 9 && stated.attemptAt);
  }

  lacksPunctualResult(): boolean {
    return this.standing.length + this.withdrawnChecksums.size > 0 &&
      this.standing.every(line => !this.isPunctual(this.statedTime(line)));
  }

  /** A withdrawal takes out every attempt with the same code. */
  private listAttempts(line: HandIn): readonly TimedAttempt[] {
    const {lab, policy} = this.terms;
    const {attempts, codeByLab} = line.stated.record!;
    const codes = codeByLab[lab]!;
    const withdrawnCodes = attempts.flatMap(([, checksum], position) =>
      (this.withdrawnChecksums.has(checksum) ? [codes[position]] : []));
    const timed = attempts.flatMap(([attemptAt, checksum, doubt], position) => {
      if (withdrawnCodes.includes(codes[position])) return [];
      const byRoster = position === attempts.length - 1 ? this.rosterTime(line) : undefined;
      const submittedAt = byRoster ?? this.platformTime(attemptAt);
      // A type error may be in any file.
      const code = chargesTypeErrors(policy) ? checksum : codes[position]!;
      return {attemptAt, checksum, doubt, submittedAt, code};
    });
    // A roster may move the last push before others. On other platforms, attempts add up in order.
    if (!isUtc(line.stated.attemptAt ?? '')) return timed;
    return timed.sort((a, b) => toMs(a.submittedAt) - toMs(b.submittedAt));
  }

  /** Lists the attempts that no readable and punctual submission has replaced. */
  private listCandidates(attempts: readonly TimedAttempt[]): readonly TimedAttempt[] {
    const lastPunctual = attempts.findLastIndex(({checksum, submittedAt}) =>
      checksum !== '' && this.isPunctual(submittedAt));
    const punctualMs = this.standing
      .map(line => this.timeToday(line))
      .filter(time => this.isPunctual(time))
      .map(toMs);
    return attempts.slice(Math.max(0, lastPunctual))
      .filter(({submittedAt}) => !punctualMs.some(ms => ms > toMs(submittedAt)));
  }

  /** An attempt that changes nothing in this lab has the result of the one before it. */
  private hasResult(attempt: TimedAttempt, all: readonly TimedAttempt[]): boolean {
    for (const earlier of all.slice(0, all.indexOf(attempt) + 1).reverse()) {
      if (earlier.code !== attempt.code) return false;
      if (this.isGraded(earlier)) return true;
    }
    return false;
  }

  private isGraded({attemptAt, checksum, submittedAt}: TimedAttempt): boolean {
    // An error of the grader leaves no digest, and is reported elsewhere.
    const line = this.lines.findLast(({stated, digest, refused}) =>
      (stated.attemptAt ?? '') === attemptAt && refused === undefined &&
      (digest === '' || checksumOf(digest) === checksum));
    if (line === undefined) return false;
    if (submittedAt === undefined || this.terms.dueAt === undefined) return true;
    if (this.rosterTime(line) !== undefined) return true;
    // The course may have had another clock then, or none.
    const then = line.stated.submittedAt;
    if (then === undefined) return false;
    if (toMs(then) === toMs(submittedAt)) return true;
    return this.isPunctual(then) && this.isPunctual(submittedAt);
  }

  private isLateByPlatform({attemptAt, submittedAt}: TimedAttempt): boolean {
    return submittedAt === attemptAt && !this.isPunctual(submittedAt);
  }

  private statedTime(line: HandIn): string | undefined {
    return this.rosterTime(line) ?? line.stated.submittedAt;
  }

  private timeToday(line: HandIn): string | undefined {
    const {attemptAt = '', submittedAt} = line.stated;
    return this.rosterTime(line) ?? this.platformTime(attemptAt) ?? submittedAt;
  }

  /** A roster's time stays if the same attempt is graded again without the roster. */
  private rosterTime(line: HandIn): string | undefined {
    const {lab} = this.terms;
    const same = this.lines.filter(other => isSameAttempt(other, line)).map(({stated}) => stated);
    const dated = same.findLast(stated => stated.submittedAtByLab?.[lab] ?? stated.isTimeByRoster);
    return dated?.submittedAtByLab?.[lab] ?? dated?.submittedAt;
  }

  private platformTime(attemptAt: string): string | undefined {
    if (attemptAt === '') return undefined;
    return isUtc(attemptAt) ? attemptAt : this.clock?.momentAt(Date.parse(`${attemptAt}Z`));
  }

  private isPunctual(submittedAt: string | undefined): boolean {
    const {dueAt, policy} = this.terms;
    if (submittedAt === undefined || dueAt === undefined) return true;
    return isBeforeDueDates(submittedAt, [dueAt], policy);
  }
}

/** Staff may have deleted an unreadable attempt, or renamed one whose time was an estimate. */
function repeatsRecord(newer: HandIn, older: HandIn): boolean {
  const {attempts} = newer.stated.record!;
  return older.stated.record!.attempts.every(([at, checksum, doubt]) =>
    checksum === '' || doubt !== undefined || attempts.some(([newAt]) => newAt === at));
}

function isSameAttempt(line: HandIn, other: HandIn): boolean {
  return line.digest === other.digest && line.stated.attemptAt === other.stated.attemptAt;
}

/** Only pushes have such times. */
function isUtc(attemptAt: string): boolean {
  return attemptAt.endsWith('Z');
}

/** An unknown time is NaN, which is neither before nor after any other. */
function toMs(time: string | undefined): number {
  return Date.parse(time ?? '');
}
