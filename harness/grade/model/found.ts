/**
 * What grading found in a submission, before anybody says what it is worth.
 *
 * Promises: plain data, and nothing in it depends on dates, penalties, or what a lab or a scenario
 * is worth in a course. A journal keeps this, and a report settles it by the newest policy.
 * Read next: gradebook/points/settle.ts, which makes a grade of it; engine/, which finds it.
 */
import type {Verdict} from '../../scenario/outcome';
import type {FunctionToFix, Grade, LabGrade, ScenarioGrade} from './grade';
import type {SlipCode} from './slip-codes';

/** What a scenario came to in one run. */
export interface RunFound extends Pick<ScenarioGrade,
  'seedsRun' | 'seedsPassed' | 'seedFailed' | 'cause' | 'broke' | 'rule' | 'form' | 'reason' |
  'token' | 'text' | 'card' | 'picture' | 'recording' | 'isLucky' | 'isOfLoading'> {
  readonly verdict: Verdict;
  /** True if it failed on stand-ins, because they cannot keep a member that the student added. */
  readonly lacksMember?: true;
  /** True if it failed on stand-ins that drop another change of hers, which may be the cause. */
  readonly mayLackChange?: true;
}

/** These fields only explain a failure, and they are most of its size. */
export type LongField = 'text' | 'card' | 'picture' | 'recording';

export function withoutText<Run extends Pick<RunFound, LongField>>(run: Run): Omit<Run, LongField> {
  const {text: _text, card: _card, picture: _picture, recording: _recording, ...rest} = run;
  return rest;
}

/** A scenario, as it went on the student's own earlier labs. */
export interface ScenarioFound extends RunFound, Pick<ScenarioGrade,
  'name' | 'part' | 'section' | 'group' | 'title' | 'isHidden'> {
  /** Its share of the points, beside the other scenarios of its kind: public or hidden. */
  readonly weight: number;
  /** A public test's step when it was graded. Kits before 0.10.0 stored none. */
  readonly step?: number;
  /** With earlier labs stood in; absent if that was not run. */
  readonly stoodIn?: RunFound;
}

/** What all scenarios of a lab weigh together, whether they were run or not. */
export interface Weights {
  readonly public: number;
  readonly hidden: number;
}

/** A lab, or a part of one, that fails its own tests, so that stand-ins replace its files. */
export interface BrokenLabFound {
  readonly lab: number;
  readonly part?: string;
  readonly files: readonly string[];
  /** These files were not handed in. Absent if the lab broke a rule, and in older journals. */
  readonly missingFiles?: readonly string[];
  /** True if the lab is not begun, or only meets a `todo`. Older journals lack it. */
  readonly isUnwritten?: true;
  /** One test that it fails, a public one if possible. */
  readonly test: Pick<ScenarioGrade, 'name' | 'isHidden'>;
}

export interface LabFound extends Pick<LabGrade, 'pastedCode'> {
  readonly lab: number;
  readonly name: string;
  readonly title: string;
  /** What its lab.ts says that it is worth. */
  readonly points: number;
  /** The checksum of the hand-in that it was found in. Older journals lack it. */
  readonly checksum?: string;
  readonly weights: Weights;
  readonly scenarios: readonly ScenarioFound[];
  /**
   * Whether the lab was also judged with earlier labs stood in. 'not needed': there was nothing
   * to win. 'left out': the policy wanted none. Kits before 0.7.0 repeated only failed tests.
   */
  readonly standIns: 'judged' | 'not needed' | 'left out';
  /**
   * Present if stand-ins were judged, or if a failed test calls a broken lab's file directly.
   * Gradings before schema 8 lack it, and their runs on stand-ins name no rule.
   */
  readonly brokenEarlier?: readonly BrokenLabFound[];
  /**
   * True if each part is capped and stood in by itself. Older journals lack it, so their labs keep
   * the points that they had.
   */
  readonly isByPart?: true;
  /** The lab's files that were handed in as they were given. A lab that passes lists none. */
  readonly untouchedFiles?: readonly string[];
  /** Absent if nobody can tell whose mistake the failures are. */
  readonly fixFirst?: FunctionToFix;
  /** Errors of the grader in this lab. */
  readonly slips?: readonly string[];
  /** Only of a lab from a journal of schema 1, which kept the scenarios of one run alone. */
  readonly former?: FormerLab;
}

export interface FormerLab {
  readonly pointsMost: number;
  readonly ownPoints: number;
  readonly standInPoints: number | null;
}

/** The files that matter for a lab, as they were handed in. */
export interface LabFiles {
  /** Of their names and bytes. */
  readonly digest: string;
  /** The digest without the earlier labs' files in which this lab continues, if it has any. */
  readonly ownDigest?: string;
  /** ISO 8601: when the newest of them was written, if that is known. */
  readonly writtenAt?: string;
  /** True if that is the time on the student's clock, written as if it were UTC. */
  readonly isWallTime?: true;
}

export interface SubmissionFound extends Pick<Grade,
  'kit' | 'sandbox' | 'digest' | 'refused' | 'files' | 'passedOver' |
  'renamedFiles' | 'unclearFiles' | 'fileOrigins' | 'release' | 'typeErrors' | 'slips' |
  'typeErrorQuote' | 'times' | 'unfinished'> {
  /** The code of the only slip, if that has one. Kits before 0.9.0 stored none. */
  readonly slipCode?: SlipCode;
  /** By number: every lab, whether it was graded or not. */
  readonly labFiles: Readonly<Record<string, LabFiles>>;
  /** Those that were graded. */
  readonly labs: readonly LabFound[];
}

/** What a failure tells. */
export type Told = Pick<RunFound,
  'seedFailed' | 'cause' | 'broke' | 'rule' | 'form' | 'reason' | 'token' | 'text' | 'card' |
  'picture' | 'recording' | 'isLucky' | 'isOfLoading' | 'lacksMember' | 'mayLackChange'>;
