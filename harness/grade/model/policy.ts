/**
 * What counts, and what students are told: an instructor's rules for one course.
 *
 * Promises: nothing here reads a file or a clock; what is absent has a default.
 * Read next: docs/policy.md, for people; gradebook/inputs/policy-file.ts, which reads and checks a
 * file; gradebook/points/shares.ts, which says what each scenario is worth;
 * gradebook/points/settle.ts.
 */
import crypto from 'node:crypto';
import type {Languages} from '../../scenario/programs/languages';
import type {ScoringRules} from '../../scenario/course/default-rules';
import {gradesSnapshots, leftOutLabs} from './left-out-labs';

/** What a failure tells a student: its whole text, its claim alone, or only that there is one. */
export type Reveal = 'full' | 'claim' | 'nothing';

/** When a student may see a verdict; Gradescope's words. */
export type Visibility = 'visible' | 'hidden' | 'after_due_date' | 'after_published';

export interface LabPolicy {
  /** What the lab is worth, if not what its lab.ts says. 0: not graded. */
  readonly points?: number;
  /** ISO 8601 with an offset. */
  readonly due?: string;
}

export interface LatePolicy {
  /** Late days a student has for the whole course. */
  readonly daysFree: number;
  /** Of the lab's points, for each further day begun: 0.1. */
  readonly penaltyPerDay: number;
  /** Later than this, a lab is worth nothing. */
  readonly daysMost: number;
  /** Not yet late. */
  readonly graceMinutes: number;
  /** Any setting in hours makes the course count lateness by the hour. */
  readonly hoursFree?: number;
  readonly penaltyPerHour?: number;
  readonly hoursMost?: number;
  /** These replace a penalty per day or hour. A lab later than the last step is worth nothing. */
  readonly steps?: readonly LateStep[];
  /** The points that a penalty is a share of. The default is 'worth'. */
  readonly of?: 'worth' | 'earned';
  /** The way in which free time is spread over the labs. The default is 'in order'. */
  readonly spend?: 'in order' | 'best';
}

/** A lab that is at most this late loses this share. A step without a limit covers the rest. */
export interface LateStep {
  readonly days?: number;
  readonly hours?: number;
  readonly penalty: number;
}

/** An extension of one lab. The later of the two dates counts. */
export interface Extension {
  /** ISO 8601 with an offset. */
  readonly due?: string;
  /** Days by the course's clock, added to the date that the student would have without it. */
  readonly extraDays?: number;
  /** Only `course extend` gives hours. */
  readonly extraHours?: number;
}

export interface SectionPolicy {
  /** Labs by number: '5'. Each due date replaces that of the class. */
  readonly labs: Readonly<Record<string, Pick<LabPolicy, 'due'>>>;
}

export interface StudentPolicy {
  /** Extensions by the lab's number: '5'. */
  readonly labs?: Readonly<Record<string, Extension>>;
  /** The reason why no student and no platform gets this grade yet. */
  readonly held?: string;
  readonly excusedDays?: number;
  /** Numbers of labs that count neither for nor against the student. */
  readonly excused?: readonly number[];
  readonly override?: {readonly points: number; readonly why: string};
  /** True if the override, the hold and the excused labs do not reach the student's partners. */
  readonly alone?: boolean;
}

/** Points for an exam or a hunt. */
export interface ExtraPolicy {
  readonly points: number;
  /** Where the answers are counted, as the policy names it: 'exam/points.csv'. */
  readonly file: string;
  /** Lines of that file; absent if it was not there. */
  readonly lines?: readonly ExtraLine[];
  /** It decides nothing, but the digests of recorded policies include it. */
  readonly followsOwners?: true;
}

export interface ExtraLine {
  /** All that a line says of who it is: a submission, an id, an email, a name. */
  readonly names: readonly string[];
  /** True if no name is from the column of submissions. */
  readonly isPersonal?: true;
  readonly right: number;
  readonly questions: number;
}

export interface Policy extends ScoringRules {
  /** By number: '5'. */
  readonly labs: Readonly<Record<string, LabPolicy>>;
  /**
   * How many known seeds every random scenario runs on, if not its own: see engine/tasks.ts.
   */
  readonly seeds?: number;
  /** Seeds of every random scenario that nobody can know: drawn from `secret`. */
  readonly hiddenSeeds: {readonly count: number; readonly secret: string};
  /** Of a lab's points, what its tests in tests/hidden are worth: 0 to 1. */
  readonly hiddenShare: number;
  /** Single scenarios by name ('5-random-five'): the others of the lab share the rest. */
  readonly scenarioPoints?: Readonly<Record<string, number>>;
  /** Whether a lab may be judged with earlier labs stood in; yes if absent. */
  readonly standIns?: boolean;
  /** Labs that a release of the course supplied as compiled files. No file states this field. */
  readonly compiledLabs?: readonly number[];
  /** Whether the released copies test snapshots, if the points say otherwise. No file states it. */
  readonly hasSnapshots?: boolean;
  /** The languages in which lab 12 may be written. The default is Python and Go. */
  readonly languages?: Languages;
  /** By whose clock days are counted: 'Europe/Berlin'. */
  readonly timeZone?: string;
  /** Describes the downloads of a platform that the kit does not know: '{email}_{file}'. */
  readonly fileNames?: string;
  /** For public tests, for hidden ones, and by name ('5-random-five'). */
  readonly reveal: {
    readonly public: Reveal; readonly hidden: Reveal;
    readonly scenarios: Readonly<Record<string, Reveal>>;
  };
  readonly visibility: {
    readonly public: Visibility; readonly hidden: Visibility;
    readonly scenarios: Readonly<Record<string, Visibility>>;
  };
  readonly late: LatePolicy;
  /** Keys are names of submissions, or ids or emails of students. */
  readonly students: Readonly<Record<string, StudentPolicy>>;
  /** Keys are names of tutor groups, as in the roster. */
  readonly sections?: Readonly<Record<string, SectionPolicy>>;
  /** Points for each type error, and the most that all cost together. */
  readonly typeErrors: {readonly each: number; readonly most: number};
  readonly quiz?: ExtraPolicy;
  readonly hunt?: ExtraPolicy;
  /** The course's own columns by name. `course adjust` fills them. */
  readonly columns?: Readonly<Record<string, ColumnPolicy>>;
}

export interface ColumnPolicy {
  readonly points: number;
  readonly title?: string;
  /** Only this lab's sheet and pages show the column. By default those of every lab do. */
  readonly lab?: number;
}

/** The cap and the step points depend on the folder, so `withDefaultRules` adds them. */
export const DEFAULT_POLICY: Policy = {
  labs: {},
  hiddenSeeds: {count: 2, secret: 'set a secret of your own'},
  hiddenShare: 0.2,
  reveal: {public: 'full', hidden: 'claim', scenarios: {}},
  visibility: {public: 'visible', hidden: 'visible', scenarios: {}},
  late: {daysFree: 0, penaltyPerDay: 0, daysMost: 10_000, graceMinutes: 0},
  students: {},
  typeErrors: {each: 0, most: 0},
};

/** What a test's failure may tell its student. */
export function revealOf(policy: Policy, lab: number, name: string, isHidden: boolean): Reveal {
  return policy.reveal.scenarios[`${lab}-${name}`] ?? policy.reveal[isHidden ? 'hidden' : 'public'];
}

/** When its student may see a test's verdict. */
export function visibilityOf(
  policy: Policy, lab: number, name: string, isHidden: boolean,
): Visibility {
  return policy.visibility.scenarios[`${lab}-${name}`] ??
    policy.visibility[isHidden ? 'hidden' : 'public'];
}

/** Due dates of the class and of its tutor groups, for one lab or for all. */
export function dueDatesIn(
  {labs, sections = {}}: Pick<Policy, 'labs' | 'sections'>, lab?: number,
): readonly string[] {
  return [{labs}, ...Object.values(sections)].flatMap(({labs: rules}) =>
    (lab === undefined ? Object.values(rules) : [rules[lab] ?? {}]).flatMap(({due}) => due ?? []));
}

/** What a lab is worth in this course: an elective nothing, unless the policy says so. */
export function worthOf(policy: Policy, lab: Worth & {readonly number: number}): number {
  return policy.labs[lab.number]?.points ?? worthByDefault(lab);
}

/** As lab.ts states it. */
interface Worth {
  readonly points: number;
  readonly elective?: string;
}

export function worthByDefault({points, elective}: Worth): number {
  return elective === undefined ? points : 0;
}

/**
 * Whether anybody who has the kit can work out the hidden seeds.
 *
 * @param digest the policy's own; of one that is kept without its secret, only this tells.
 */
export function hasOpenSeeds(policy: Policy, digest = digestOf(policy)): boolean {
  const {hiddenSeeds: {secret}} = DEFAULT_POLICY;
  const open = {...policy, hiddenSeeds: {...policy.hiddenSeeds, secret}};
  return policy.hiddenSeeds.count > 0 && hasDigest(open, digest);
}

/** A mark in such a column, such as a midterm, is personal and says nothing about a submission. */
export function isColumnOfNoLab({columns}: Policy, column: string | undefined): boolean {
  return column !== undefined && columns?.[column]?.lab === undefined;
}

function withoutPersonalMarks(policy: Policy): Policy {
  const lists = (['quiz', 'hunt'] as const).flatMap(kind => {
    const lines = policy[kind]?.lines?.map(({isPersonal: _isPersonal, ...line}) => line);
    return lines === undefined ? [] : [[kind, {...policy[kind], lines}] as const];
  });
  return {...policy, ...Object.fromEntries(lists)};
}

/** True if a digest stands for these settings, even if it was made without `isPersonal`. */
export function hasDigest(policy: Policy, digest: string | undefined): boolean {
  return digest === digestOf(policy) || digest === digestOf(withoutPersonalMarks(policy));
}

/** What may be written where students might read it. */
export function withoutSecret(policy: Policy): Policy {
  return {...policy, hiddenSeeds: {...policy.hiddenSeeds, secret: ''}};
}

/** Results name their policy by this. */
export function digestOf(policy: Policy): string {
  return digestOfParts(policy);
}

/**
 * Of what decides how a submission is run. The rest of a policy (what things are worth, dates,
 * penalties, overrides, what is revealed) is settled at every report, so it changes without a
 * regrade.
 */
export function runDigestOf(policy: Policy): string {
  const {seeds, hiddenSeeds, languages} = policy;
  const leftOut = leftOutLabs(policy);
  return digestOfParts({
    seeds, hiddenSeeds, languages,
    ...leftOut.length === 0 ? {} : {leftOut},
    ...gradesSnapshots(policy) ? {} : {hasSnapshots: false},
  });
}

function digestOfParts(parts: object): string {
  return crypto.createHash('sha256').update(JSON.stringify(sorted(parts))).digest('hex')
    .slice(0, 12);
}

/** The order in which an instructor wrote things down does not matter. */
function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, inner]) => [key, sorted(inner)]));
}
