/**
 * Lines of journals of schema 1, as the later schema says them.
 *
 * Schema 1 kept grades that were settled already. What was found can be told from them: scenarios
 * of the run that counted, with their shares of the points, and of the other run only its points.
 * Promises: pure, line by line, and the file stays as it is; a grade read through this comes to
 * what it was, as long as the policy is the same.
 * Read next: journal-lines.ts.
 */
import {SAFETY_PROPERTIES} from '../../world/lab-failure';
import type {LabFound, ScenarioFound} from '../../grade/model/found';
import type {Grade, LabGrade, ScenarioGrade} from '../../grade/model/grade';
import type {FoundLine} from './journal';

/** Written when a submission was finished. */
export interface GradeLine {
  readonly kind: 'grade';
  readonly key: string;
  readonly runDigest: string;
  readonly kitDigest: string;
  /** By number: which labs were graded. */
  readonly labs: readonly number[];
  /** ISO 8601: when its newest file was written, if that is known. */
  readonly newestAt?: string;
  readonly grade: Grade;
}

export function foundLineFrom(
  {grade, newestAt, labs, key, runDigest, kitDigest}: GradeLine,
): FoundLine {
  const {
    kit, sandbox, submission, student, digest, refused, files, passedOver, typeErrors, slips, times,
  } = grade;
  const ofLabs = grade.labs.map(lab => labFoundFrom(lab, slips));
  const known = new Set(ofLabs.flatMap(lab => lab.slips ?? []));
  const ofWhole = {
    digest: wholeDigest(digest), ...newestAt === undefined ? {} : {writtenAt: newestAt},
  };
  return {
    kind: 'found', ...times === undefined ? {} : {at: times.startedAt}, submission,
    stated: student === undefined ? {} : {students: [student]}, key, runDigest, kitDigest,
    found: {
      kit, sandbox, digest, ...refused === undefined ? {} : {refused},
      files, passedOver, typeErrors,
      slips: slips.filter(slip => !known.has(slip)), ...times === undefined ? {} : {times},
      // It did not tell the files of one lab from those of another.
      labFiles: Object.fromEntries(labs.map(lab => [lab, ofWhole])),
      labs: ofLabs,
    },
  };
}

/** Stands for the files of any lab in a submission of which only the whole is known. */
export function wholeDigest(digest: string): string {
  return `whole ${digest}`;
}

function labFoundFrom(lab: LabGrade, slips: readonly string[]): LabFound {
  const {name, title, pointsMost, ownPoints, standInPoints} = lab;
  const sum = (isHidden: boolean): number => withoutResidue(lab.scenarios
    .filter(one => one.isHidden === isHidden).reduce((all, one) => all + one.pointsMost, 0));
  const own = slips.filter(slip => slip.startsWith(`${lab.lab}-`));
  return {
    lab: lab.lab, name, title, points: pointsMost,
    weights: {public: sum(false), hidden: sum(true)}, scenarios: lab.scenarios.map(scenarioFrom),
    standIns: standInPoints === null ? 'not needed' : 'judged',
    ...own.length === 0 ? {} : {slips: own},
    former: {pointsMost, ownPoints, standInPoints},
  };
}

/** Hundreds of shares with nine decimals each do not quite add up. */
function withoutResidue(sum: number): number {
  return Math.round(sum * 1e6) / 1e6;
}

function scenarioFrom(
  {points: _points, pointsMost, reveal: _reveal, visibility: _visibility, ...run}: ScenarioGrade,
): ScenarioFound {
  const broke = run.cause === 'rule'
    ? SAFETY_PROPERTIES.filter(one => run.reason?.startsWith(`${one} is broken:`)) : [];
  return {...run, weight: pointsMost, ...broke.length === 0 ? {} : {broke}};
}
