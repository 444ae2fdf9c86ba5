/**
 * What grading a submission came to: plain data, the only thing that reports are made from.
 *
 * Promises: the same submission gets the same grade on every run, on any machine, with any number
 * of jobs; nothing in it comes from the wall clock but `times`. It holds all there is to know, for
 * the instructor; feedback.ts makes of it what a student may see.
 * Read next: policy.ts, which says what counts; engine/, which makes grades.
 */
import type {PastedCode} from '../../handout/pasted/find-pasted';
import type {FailureCard} from '../../feedback/failure/failure-card';
import type {Verdict} from '../../scenario/outcome';
import {roundPoints} from '../../scenario/points';
import type {StepGain} from '../../scenario/points';
import {hasConfirmedZero} from './cells';
import type {GradeCell} from './cells';
import {gradedExtras} from './extras';
import type {ColumnGrade, ExtraGrade} from './extras';
import type {LabAccount, LabRefusal} from './lab-account';
import type {LateHours} from './late-rule';
import {isAwaitingTime} from './awaiting-time';
import type {Reveal, Visibility} from './policy';
import {labLines, sumOfLines} from './score-sheet';

/** Why a scenario did not pass. */
export type Cause =
  /** A rule of the paper or of the lab was broken: `reason` says which. */
  | 'rule'
  /** The code threw, looped, or did what no server may. */
  | 'fault'
  /** Its process took too long, took too much memory, said too much, or ended. */
  | 'time' | 'memory' | 'output' | 'process'
  /** A server behaved differently when it ran in a process of its own. */
  | 'unconfirmed'
  /** An error of the grader: never points, never the student's fault. */
  | 'grader';

export interface ScenarioGrade {
  /** As in replay tokens. */
  readonly name: string;
  /** The letter of the lab's part, if it has parts. */
  readonly part?: string;
  readonly section: string;
  readonly group: string;
  readonly title: string;
  /** Whether it is one of tests/hidden. */
  readonly isHidden: boolean;
  /** Only the public tests of a lab with step points have it. */
  readonly step?: number;
  readonly points: number;
  readonly pointsMost: number;
  readonly verdict: Verdict;
  readonly seedsRun: number;
  readonly seedsPassed: number;
  /** The first seed that failed. */
  readonly seedFailed?: number;
  readonly cause?: Cause;
  /** The rules that protect data and broke in any of its seeds, as safety.ts names them. */
  readonly broke?: readonly string[];
  /** The id of the rule that broke, 'one-vote'; docs/rules.md lists all of them. */
  readonly rule?: string;
  /** Which of the rule's claims it was: those with the same form say the same, names aside. */
  readonly form?: string;
  /** True if the broken rule protects data, but nothing can be lost in the run that is told. */
  readonly isLucky?: true;
  /** True if it failed because the student's code does not load. Kits before 0.13.0 lack it. */
  readonly isOfLoading?: true;
  /** True for a failure on stand-ins that the student's own run does not show. */
  readonly isRuleOnly?: true;
  /** True if the test passes on the student's own files, but not on stand-ins. */
  readonly isMasked?: true;
  /** The claim that broke, or what is not written yet. */
  readonly reason?: string;
  /** What a student runs at home to see it; absent where they have no such scenario. */
  readonly token?: string;
  /** The failure as the student would read it. */
  readonly text?: string;
  /** The same in parts, for a page. Results of earlier kits lack it. */
  readonly card?: FailureCard;
  /** The picture of the failing run: an SVG element. Only a few failures have one. */
  readonly picture?: string;
  /** The end of the failing run for the player, as feedback/picture/packed-run.ts packs it. */
  readonly recording?: string;
  /** What the policy lets a student see of it, and when. */
  readonly reveal: Reveal;
  readonly visibility: Visibility;
}

export interface LabGrade extends Pick<BrokenLab, 'missingFiles'> {
  readonly lab: number;
  readonly name: string;
  readonly title: string;
  readonly points: number;
  readonly pointsMost: number;
  /** The checksum of the hand-in that counts, as `flotilla hand-in` prints it. */
  readonly checksum?: string;
  /** The better of the two runs below, part by part; `scenarios` are its scenarios. */
  readonly counted: 'own' | 'stand-ins';
  /** Points on the student's own earlier labs. */
  readonly ownPoints: number;
  /**
   * With earlier labs stood in for the scenarios that failed on the student's own; null if these or
   * this lab lost nothing, and nothing was run. A lab that was not begun wins nothing so: it has as
   * many as on their own, without a run.
   */
  readonly standInPoints: number | null;
  /** The labs that stand-ins replaced. Absent if none ran, and in gradings of earlier kits. */
  readonly brokenEarlier?: readonly BrokenLab[];
  readonly scenarios: readonly ScenarioGrade[];
  /** The rules that protect data and broke in its scenarios; absent if none. */
  readonly safetyBroken?: readonly string[];
  /** Where the policy lets an unsafe lab earn only so much, and its scenarios came to more. */
  readonly capped?: Capped;
  /** The points that step points add to those of `scenarios`, per part. Absent if none. */
  readonly stepGains?: readonly StepGain[];
  /** Absent if nobody can tell, or if the failures are an earlier lab's. */
  readonly fixFirst?: FunctionToFix;
  /** The kit's compiled code in any file of the hand-in that counts. It changes no points. */
  readonly pastedCode?: readonly PastedCode[];
  /** All graded hand-ins of this lab, the earliest first; absent if there was only one. */
  readonly handIns?: readonly HandInGrade[];
  /** The lab, graded without the tests that are shown last. Absent if all are shown at once. */
  readonly earlierStage?: LabGrade;
  /** Only an earlier stage has this. It is set for everybody if the policy has a safety cap. */
  readonly mayBeCappedLater?: true;
}

export interface BrokenLab {
  /** The lab or its part: '1', '7a'. */
  readonly name: string;
  /** Present if it fails without these files, which were not handed in. */
  readonly missingFiles?: readonly string[];
  /** True if it has no known mistake, and only lacks code. */
  readonly isUnwritten?: true;
  /** True if a correct version of it changes a verdict of the graded lab. */
  readonly changesVerdict: boolean;
  /** Naming it gives away the failure of a test with this visibility. */
  readonly visibility: Visibility;
}

/** The function that most likely has the mistake, found by what ran in the tests that failed. */
export interface FunctionToFix {
  /** 'becomeLeader (skeleton/election.ts:120)'. */
  readonly place: string;
  /** The student's code at that place, as numbered lines. */
  readonly quote?: string;
  /** Places to look at if that function is right, the most likely first. */
  readonly otherPlaces?: readonly string[];
  /** True if `place` is only the most likely of several places. */
  readonly isUnsure?: boolean;
  /** Names of the failed public tests whose problem it was named for. */
  readonly scenarios: readonly string[];
}

export interface Capped {
  /** What the scenarios came to. */
  readonly points: number;
  /** What the lab earns at most. */
  readonly atMost: number;
  /** In a lab with parts each has a cap of its own. These parts came to more than theirs. */
  readonly parts?: readonly CappedPart[];
}

export interface CappedPart extends Pick<Capped, 'points' | 'atMost'> {
  /** Its letter, or '' for the tests that belong to no part. */
  readonly part: string;
}

/** What one hand-in of a lab came to. */
export interface HandInGrade {
  /** ISO 8601, if it is known. */
  readonly submittedAt?: string;
  /** Before anything is taken off for lateness. */
  readonly points: number;
  /** Whether this is the one that counts. */
  readonly isCounted: boolean;
}

/** How well the code was shut in. */
export interface SandboxReport {
  /** 1 is the best, 4 the least. */
  readonly tier: 1 | 2 | 3 | 4;
  /** In a few words: 'own user, own namespaces'. */
  readonly name: string;
  readonly isSecure: boolean;
  /** The runtime that confined the students' TypeScript on tier 3 or 4, such as 'Deno 2.9.6'. */
  readonly wall?: string;
  /** Why there was no better one: 'bubblewrap is not installed: apt install bubblewrap'. */
  readonly why?: string;
}

export interface Student {
  readonly id?: string;
  readonly name?: string;
  readonly email?: string;
  /** The tutor group or section. */
  readonly section?: string;
  /** Canvas's own number of the student, which names of downloads have: no other platform's. */
  readonly canvasId?: string;
  /** The number of her account in the course's Moodle. It stays when her e-mail changes. */
  readonly moodleId?: string;
  /** Other names of the student in a course's class list. */
  readonly logins?: readonly string[];
}

export interface Lateness {
  readonly lab: number;
  /** ISO 8601, both. */
  readonly submittedAt: string;
  readonly dueAt: string;
  /** Whole days begun since it was due. */
  readonly daysLate: number;
  /** Of these, how many cost nothing: late days of the student's, or excused ones. */
  readonly daysFree: number;
  /** What is taken off. */
  readonly points: number;
  /** The full penalty by the day or hour. Present only if it takes all that the lab earned. */
  readonly pointsOwed?: number;
  /** The most days that a lab may be late; only where it was later, and is worth nothing. */
  readonly daysMost?: number;
  /** Only a course that counts by the hour has these. They are exact, and the days are rounded. */
  readonly hours?: LateHours;
  /** The share that was taken off, where the policy has steps or takes it from earned points. */
  readonly penalty?: {readonly share: number; readonly of: 'worth' | 'earned'};
  /** True where only the files' own times say when it was handed in. */
  readonly isByFileTimes?: boolean;
  /** True if Canvas marks it late and gives no time. `submittedAt` is then the earliest one. */
  readonly isTimeUnknown?: boolean;
  /** True if the lab earns nothing, because spending free days on it would not raise the total. */
  readonly isForfeited?: boolean;
  /** The course's time zone, by which days are counted; absent if the policy names none. */
  readonly timeZone?: string;
}

/** A date of the student's own, where it is not the one of the class. */
export interface OwnDueDate {
  readonly lab: number;
  /** ISO 8601. */
  readonly dueAt: string;
  /** An override is a date in Moodle that is earlier than her usual one, or is `NEVER_DUE`. */
  readonly because: 'extension' | 'tutor group' | 'override';
  /** True if the date is from Moodle, and no other extension is later. */
  readonly isFromMoodle?: true;
}

/** Points that the instructor has added to a lab, or taken off. */
export interface LabAdjustment {
  readonly lab: number;
  readonly points: number;
  readonly reason: string;
  /** True if the points come from the rubric. A comment then has the same text and points. */
  readonly isRubric?: true;
}

/** A text from the staff. */
export interface StaffComment {
  readonly lab: number;
  /** Plain text. It may have several lines. */
  readonly text: string;
  /** Only a comment from the rubric has points. The grade's adjustments already include them. */
  readonly points?: number;
  /** The id of the mistake that it answers, if it was written for everybody who made that. */
  readonly mistake?: string;
  /** The line that it is about, in the submission that counts: 'commit.ts' and 31. */
  readonly place?: {readonly file: string; readonly line: number};
  /** Present if its author saw another submission than the one that counts. */
  readonly writtenOn?:
    'an earlier submission' | 'a submission that does not count' | 'a missing submission';
}

export interface Grade {
  /** The version of this shape. */
  readonly schema: 1;
  /** The kit's version. */
  readonly kit: string;
  /** Of the policy it was graded by. */
  readonly policy: string;
  readonly sandbox: SandboxReport;
  readonly submission: string;
  /** True if the platform hides whose submission it is. Only a grade of a class has this. */
  readonly isAnonymous?: true;
  /** True if a course has a class list, and its sender is not on it. */
  readonly isUnlisted?: true;
  readonly student?: Student;
  /** All members of the group, if several students handed it in; `student` is the first. */
  readonly students?: readonly Student[];
  /** Other submissions that may be this student's, so points may be missing. Never empty. */
  readonly maybeAlso?: readonly string[];
  /** Of the names and bytes of the files that were taken. */
  readonly digest: string;
  /** Why nothing of it was graded, if so. */
  readonly refused?: string;
  /** Why the newest hand-in was refused; the grades of earlier ones stand. */
  readonly newestRefused?: string;
  /** The labs whose newest hand-in was refused. One that is in `labs` keeps its earlier grade. */
  readonly refusals?: readonly LabRefusal[];
  /** True for somebody who is on the roster and never handed in anything. */
  readonly handedInNothing?: boolean;
  /** Files that were graded, and what was handed in beside them and passed over. */
  readonly files: readonly string[];
  readonly passedOver: readonly string[];
  /** Files that were taken for those of labs: 'log (1).ts was taken as log.ts'. */
  readonly renamedFiles?: readonly string[];
  /** Files of labs for which there were several, and none by its own name. */
  readonly unclearFiles?: readonly string[];
  /** The release of the students' copy that it was written in, if it says so. */
  readonly release?: number;
  /** Sentences that say which attempt each file is from; absent if all are from one. */
  readonly fileOrigins?: readonly string[];
  readonly labs: readonly LabGrade[];
  /** The state of each lab, column, exam and hunt. The lists of labs below follow from these. */
  readonly cells?: readonly GradeCell[];
  /** Present only if `grade-one` was stopped before its end. The finished labs count. */
  readonly unfinished?: Unfinished;
  /** Numbers of labs in which others were graded and this submission never was. */
  readonly notGraded?: readonly number[];
  /** In a course, those of them that are known not to be handed in. Only these are 0 points. */
  readonly missed?: readonly number[];
  /** In a course, the overdue labs without a submission, for whose 0 the journal has no witness. */
  readonly unwitnessed?: readonly number[];
  /** In a course, the labs of `notGraded` that were due. They count in `pointsMost`. */
  readonly overdue?: readonly number[];
  /** In a course, the other labs without a submission. Some have a deadline that is to come. */
  readonly notOverdue?: readonly Readonly<{lab: number; isOpen: boolean; extendedTo?: string}>[];
  /** The labs of `notGraded` with a hand-in that the grader has not reached, or has failed on. */
  readonly pending?: readonly number[];
  /** The labs from which the staff withdrew a hand-in. */
  readonly withdrawn?: readonly number[];
  /** Numbers of labs from which the student is excused: neither in `labs` nor in the sums. */
  readonly excused?: readonly number[];
  /** The sum over the labs, the quiz, the hunt and the course's own columns. */
  readonly points: number;
  /** The maximum of the score sheet (score-sheet.ts). */
  readonly pointsMost: number;
  /** Absent unless the policy gives points for it, and some students have answers. */
  readonly quiz?: ExtraGrade;
  /** Absent unless the policy gives points for it, and some students have stories. */
  readonly hunt?: ExtraGrade;
  /** The course's own columns in which the student has a mark, or a 0 with her missed lab. */
  readonly columns?: readonly ColumnGrade[];
  /** They are in `total`, and not in `points`. */
  readonly adjustments?: readonly LabAdjustment[];
  readonly comments?: readonly StaffComment[];
  readonly typeErrors: readonly string[];
  /** The student's code around the first type error, as numbered lines. */
  readonly typeErrorQuote?: string;
  /** The cost of type errors by the policy. It may be more than the student has earned. */
  readonly typePenalty: number;
  readonly late: readonly Lateness[];
  /** These labs are graded, but lack a hand-in time. Their points here are before lateness. */
  readonly awaitingTime?: readonly number[];
  /** Days that the student may still be late without a penalty, if the policy gives any. */
  readonly daysLeft?: number;
  /** This replaces `daysLeft` in a course that counts lateness by the hour. */
  readonly hoursLeft?: number;
  /** Due dates that are not those of the class, in the order of labs; absent if there is none. */
  readonly ownDueDates?: readonly OwnDueDate[];
  /** Each lab's attempts and due date, for the pages. A submission graded alone has none. */
  readonly accounts?: readonly LabAccount[];
  /** Pages tell times by this zone of the course. */
  readonly timeZone?: string;
  /** Why the instructor holds the grade back. While it is there, no report for students has any. */
  readonly held?: string;
  /** An instructor's word, which counts instead. */
  readonly override?: {readonly points: number; readonly why: string};
  /** The sum of the score sheet (score-sheet.ts). */
  readonly total: number;
  /** Errors of the grader itself, for which nobody should lose points. */
  readonly slips: readonly string[];
  /** Not the same on every run. */
  readonly times?: Times;
}

export interface Unfinished {
  /** The numbers of the labs that may earn more than they have here. */
  readonly labs: readonly number[];
  /** The place of an endless loop: 'takeCommitted (skeleton/commit.ts:75)'. */
  readonly loop?: string;
  /** The number of late pushes that are left. It is present once all punctual ones are graded. */
  readonly latePushes?: number;
  /** The time limit, if that stopped the grading. */
  readonly seconds?: number;
}

export interface Times {
  /** ISO 8601. */
  readonly startedAt: string;
  readonly wallSeconds: number;
  /**
   * By number of the lab, how many of its verdicts were known already, from another run or from
   * somebody who handed in the same files; absent if all were found anew.
   */
  readonly known?: Readonly<Record<string, number>>;
}

/** All who handed it in together, as far as a list or a platform names them. */
export function studentsOf(
  {student, students}: Pick<Grade, 'student' | 'students'>,
): readonly Student[] {
  return students ?? (student === undefined ? [] : [student]);
}

/**
 * What a gradebook is told: the total, or the points of one lab less its lateness.
 *
 * Undefined says that the gradebook keeps what it has: nothing was graded, all was refused, the
 * grader failed, a time is missing, or the instructor holds the grade back. None of these is a 0.
 */
export function gradebookPoints(grade: Grade, lab?: number): number | undefined {
  return grade.held === undefined ? finalPoints(grade, lab) : undefined;
}

/** Points for the instructor, who also sees grades that are held back. */
export function finalPoints(grade: Grade, lab?: number): number | undefined {
  return isAwaitingTime(grade, lab) ? undefined : settledPoints(grade, lab);
}

/** Points for marking. Work that waits for its time counts as punctual here. */
export function settledPoints(grade: Grade, lab?: number): number | undefined {
  const {labs, override, total, refused, missed = []} = grade;
  if (lab === undefined) {
    const hasAnswers =
      gradedExtras(grade).some(({answers}) => answers !== undefined) && refused === undefined;
    const isByHand =
      (override ?? grade.adjustments ?? grade.columns) !== undefined || hasConfirmedZero(grade);
    return labs.length + missed.length > 0 || isByHand || hasAnswers ? total : undefined;
  }
  const lines = labLines(grade, lab);
  return lines.some(({state}) => state !== 'open') ? sumOfLines(lines) : undefined;
}

/** A lab's points before lateness and adjustments. */
export function earnedPoints({labs, missed}: Grade, lab: number): number | undefined {
  return missed?.includes(lab) ? 0 : labs.find(graded => graded.lab === lab)?.points;
}

export {roundPoints};

export function sumOf<Key extends string>(items: readonly Record<Key, number>[], key: Key): number {
  return items.reduce((sum, item) => sum + item[key], 0);
}
