/**
 * The course that a student's copy was made for: what its labs are worth, and when they are due.
 *
 * Promises: only package.json says it, and the kit itself has none. Then points are those of the
 * tests. Nothing of a policy is here but what every student may know.
 * Read next: language.ts, which states points; gradebook/points/course-labs.ts, which writes this.
 */
import {fileSystem, path, root} from '../../host/surroundings';
import type {Languages} from '../programs/languages';
import {computedOnce} from '../../system/computed-once';
import type {Versions} from '../programs/versions';
import type {ScoringRules} from './default-rules';
import type {Lab} from '../labs';
import {weighPoints} from '../points';

export interface CourseLab {
  /** The lab's points in the course; 0 if it is not graded. */
  readonly points: number;
  /** The worth in the course of one point of its tests. */
  readonly share: number;
  /** Scenarios with points of their own, by name. */
  readonly scenarios?: Readonly<Record<string, number>>;
  /** As people read it: '10 November 2026, 23:59 UTC+01:00'. */
  readonly due?: string;
  /** The course's rule for late work, in sentences. */
  readonly late?: readonly string[];
  /** The languages for lab 12, if the course names its own. */
  readonly languages?: Languages;
  /** The grader's versions of the languages. */
  readonly versions?: Versions;
  /** The share of its points that the lab keeps at most, if it breaks a rule that protects data. */
  readonly cap?: number;
  /** True if its public tests earn at least their step points. */
  readonly hasStepPoints?: true;
  /** True if no policy names this lab, so that its points are those of its tests. */
  readonly isWithoutPolicy?: true;
}

/** Keys are numbers of labs. */
export type Course = Readonly<Record<string, CourseLab>>;

/** The tests of one lab that a copy does not run. */
export interface LeftOutTests {
  readonly names: readonly string[];
  /** These tests share the points of the others. The numbers replace those that they state. */
  readonly weights: Readonly<Record<string, number>>;
}

export const NO_SNAPSHOTS = 'Your copy does not have lab 7, so your Raft takes no snapshots. ' +
  'Tests that need one are left out, and the other tests of this part share their points.';

export interface CopySettings {
  readonly role?: string;
  readonly build?: string;
  readonly course?: Course;
  /** The names of the labs that the copy was made without, by their numbers. */
  readonly absentLabs?: Readonly<Record<string, readonly string[]>>;
  /** Keys are numbers of labs. */
  readonly leftOutTests?: Readonly<Record<string, LeftOutTests>>;
  readonly handout?: {
    readonly guidance?: string;
    readonly selfStudy?: boolean;
    /** The way that a learner takes until they choose one; see feedback/progress/ways.ts. */
    readonly way?: string;
  };
}

/** package.json does not change while a process runs. */
export const copySettings = computedOnce((): CopySettings => {
  const text = fileSystem.readText(path.join(root, 'package.json')).trimStart();
  return (JSON.parse(text) as {readonly flotilla?: CopySettings}).flotilla ?? {};
});

function courseHere(): Course {
  return copySettings().course ?? {};
}

/** False if the copy was handed out with `--guidance less`. */
export function allowsTrialEdits(): boolean {
  return copySettings().handout?.guidance !== 'less';
}

/** True in a copy that `learn` has made. */
export function isSelfStudy(): boolean {
  return copySettings().handout?.selfStudy === true;
}

/** True in a copy that an instructor has handed out. */
export function isCourseCopy(): boolean {
  return copySettings().role === 'student' && !isSelfStudy();
}

/** A course also grades hidden tests, so its copy says which points it shows. */
export function describeHomePoints(): string {
  return isCourseCopy() ? 'points on the public tests' : 'points';
}

/** @param points as its test states them. */
export function pointsInCourse(
  {lab, name, points}: {readonly lab: number; readonly name: string; readonly points: number},
  course: Course = courseHere(),
): number {
  return weighPoints({name, points}, course[lab] ?? {});
}

/** 'Lab 1 is due 10 November 2026, 23:59 UTC+01:00'; nothing where the course says nothing. */
export function courseLines(
  labs: readonly number[], course: Course = courseHere(),
): readonly string[] {
  const dates = labs.flatMap(lab => {
    const {points, due} = course[lab] ?? {};
    if (points === 0) return [`Lab ${lab} is not graded in your course`];
    return due === undefined ? [] : [`Lab ${lab} is due ${due}`];
  });
  const graded = labs.map(lab => course[lab]).filter(lab => lab?.points !== 0);
  return [...dates, ...graded.find(lab => lab?.late !== undefined)?.late ?? []];
}

/** Undefined if the course has no cap on this lab. */
export function capInCourse(lab: number, course: Course = courseHere()): number | undefined {
  return course[lab]?.cap;
}

export function hasStepPoints(lab: number, course: Course = courseHere()): boolean {
  return course[lab]?.hasStepPoints === true;
}

export function capInWords(cap: number): string {
  return 'In your course, a lab that breaks a rule which protects data earns at most ' +
    `${percent(cap)} of its points. In a lab with parts, each part has this cap by itself.`;
}

/** '70 %'. */
export function percent(share: number): string {
  return `${Math.round(share * 1000) / 10} %`;
}

export function versionsOfCourse(lab: number): Versions {
  return courseHere()[lab]?.versions ?? {};
}

export function languagesOfCourse(lab: number): Languages | undefined {
  return courseHere()[lab]?.languages;
}

/** A lab that no policy names has the points of its tests, under these rules. */
export function scoreWithoutPolicy({number, points}: Lab, rules: ScoringRules): CourseLab {
  const {safety: {labAtMost: cap = 1} = {}, stepPoints = []} = rules;
  return {
    points, share: 1, isWithoutPolicy: true,
    ...cap < 1 && {cap},
    ...stepPoints.includes(number) && {hasStepPoints: true},
  };
}
