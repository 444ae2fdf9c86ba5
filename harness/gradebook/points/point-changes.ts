/**
 * Compares two states of a class: whose points differ, and why.
 *
 * Promises: a student is found again by id, e-mail, name or submission, in this order, so a renamed
 * grade is no change. Every cell that a gradebook could get is compared. A missed lab's 0 is no
 * change if it comes from the lab's first grading.
 * Read next: commands/moved-elsewhere.ts, reports/compare.ts and reports/moved-points.ts, which
 * print this.
 */
import type {StudentReference} from '../journal/acts';
import {isAwaitingTime} from '../../grade/model/awaiting-time';
import {gradedExtras} from '../../grade/model/extras';
import {finalPoints, roundPoints, settledPoints, sumOf} from '../../grade/model/grade';
import type {Grade, LabGrade} from '../../grade/model/grade';
import {isScaled, scaleTotal} from '../../grade/model/score-sheet';
import type {ClassGrades} from './class-grades';
import {mayHaveSameName} from '../people/id-history';
import {CERTAIN, StudentIndex} from '../people/student-index';
import type {WordKind} from '../people/student-index';
import {referenceTo, studentLabel} from '../people/student-label';

export interface StudentPoints {
  readonly who: StudentReference;
  /** 'Ada Lovelace (s17)'. */
  readonly label: string;
  /** All ids that the student has had. */
  readonly ids?: readonly string[];
  /** Names of the student's submissions. */
  readonly submissions: readonly string[];
  /** Points by 'lab 1', 'quiz' or the name of a column. A missed lab has no cell here. */
  readonly cells: ReadonlyMap<string, number>;
  readonly total: number | undefined;
  readonly isHeld: boolean;
  readonly grade: Grade;
  readonly source: Pick<ClassGrades, 'run' | 'strictLabs'>;
}

/** One side is absent if the student has joined the class, or left it. */
export interface StudentPair {
  readonly before?: StudentPoints | undefined;
  readonly after?: StudentPoints;
  /** The labs that could be missed in both states of the class. */
  readonly strictLabs: readonly number[];
}

export interface PointChange {
  readonly student: StudentPoints;
  /** A key of `cells`, SCALED_TOTAL, or 'total' if the cells do not explain that change. */
  readonly cell: string;
  readonly before: number | undefined;
  readonly after: number | undefined;
}

export const SCALED_TOTAL = 'scaled total';

const PAIRING_WORDS =
  [['id', 'id'], ['account', 'email'], ['number', 'canvasId'], ['name', 'name']] as const;

export function pointsByStudent(classGrades: ClassGrades | undefined): readonly StudentPoints[] {
  return classGrades?.grades.flatMap(grade => {
    const {handIns, names} = classGrades.standingOf(grade);
    const submissions = [...new Set([...names, ...handIns.map(({submission}) => submission)])];
    return classGrades.peopleOf(grade).map(person => ({
      who: referenceTo(person, names), label: studentLabel(person, names), submissions,
      cells: cellsIn(grade), total: finalPoints(grade), isHeld: grade.held !== undefined,
      grade, source: classGrades, ids: person.ids,
    }));
  }) ?? [];
}

function cellsIn(grade: Grade): ReadonlyMap<string, number> {
  const labs = new Set([...grade.labs, ...grade.adjustments ?? []].map(({lab}) => lab));
  // A 0 for a missing line reaches no gradebook until the student has a total.
  const extras = settledPoints(grade) === undefined ? [] : gradedExtras(grade);
  return new Map([
    ...[...labs].filter(lab => !isAwaitingTime(grade, lab))
      .map(lab => [`lab ${lab}`, settledPoints(grade, lab) ?? 0] as const),
    ...extras.map(({kind, points}) => [kind, points] as const),
  ]);
}

export function pairStudents(
  before: readonly StudentPoints[], after: readonly StudentPoints[],
): readonly StudentPair[] {
  const unpaired = new Set(before);
  const partners = new Map<StudentPoints, StudentPoints>();
  const index = new StudentIndex(before.map(old => [old, old.who.student ?? {}, old.submissions]));
  const hasId = ({who}: StudentPoints): boolean => who.student?.id !== undefined;
  const pairBy = (kind: WordKind, listWords: (now: StudentPoints) => readonly string[]): void => {
    for (const now of after.filter(student => !partners.has(student))) {
      const isCertain = kind === 'id' || kind === 'account' || !hasId(now);
      const found = listWords(now).flatMap(word => index.find(word, [[kind]]))
        .find(old => unpaired.has(old) && (isCertain || !hasId(old)));
      if (found !== undefined && unpaired.delete(found)) partners.set(now, found);
    }
  };
  for (const [now, old] of pairCorrectedIds(index, after)) {
    if (unpaired.delete(old)) partners.set(now, old);
  }
  for (const [kind, field] of PAIRING_WORDS) pairBy(kind, ({who}) => [who.student?.[field] ?? '']);
  pairBy('submission', ({submissions}) => submissions);
  // A sender who had only a name has not left the class if her uploads have found their student.
  const current = new Set(after.flatMap(({submissions}) => submissions));
  for (const old of unpaired) {
    const isListed = (old.who.student?.id ?? old.who.student?.email) !== undefined;
    if (!isListed && old.submissions.every(name => current.has(name))) unpaired.delete(old);
  }
  const strictLabs = (before[0]?.source.strictLabs ?? [])
    .filter(lab => after[0]?.source.strictLabs.includes(lab));
  return [
    ...after.map(now => ({before: partners.get(now), after: now, strictLabs})),
    ...[...unpaired].map(old => ({before: old, strictLabs})),
  ];
}

/** Pairs the students whose id was corrected. Another student may have got their former id. */
function pairCorrectedIds(
  before: StudentIndex<StudentPoints>, after: readonly StudentPoints[],
): ReadonlyMap<StudentPoints, StudentPoints> {
  const findBefore = ({who}: StudentPoints, words: readonly string[]): readonly StudentPoints[] =>
    words.flatMap(word => before.find(word, CERTAIN))
      .filter(old => mayHaveSameName(old.who.student ?? {}, who.student ?? {}));
  const withSameId = new Map(after.map(now => {
    const {id = '', logins = []} = now.who.student ?? {};
    const found = findBefore(now, [id]);
    const added = logins.filter(login => !found[0]?.who.student?.logins?.includes(login));
    const namesFormerId = added.some(login => login !== id && before.findOne(login, [['id']]));
    return [now, namesFormerId ? [] : found];
  }));
  const unchanged = new Set([...withSameId.values()].flat());
  const pairs = new Map<StudentPoints, StudentPoints>();
  for (const now of after) {
    if (withSameId.get(now)!.length > 0) continue;
    const {email = '', logins = []} = now.who.student ?? {};
    const old = findBefore(now, [email, ...logins, ...now.ids ?? []])
      .find(candidate => !unchanged.has(candidate));
    if (old !== undefined) pairs.set(now, old);
  }
  return pairs;
}

export function changesIn({before, after, strictLabs}: StudentPair): readonly PointChange[] {
  const student = (after ?? before)!;
  const was = addZeros(before, strictLabs);
  const is = addZeros(after, strictLabs);
  const changes = [...new Set([...was.keys(), ...is.keys()])]
    .map(cell => ({student, cell, before: was.get(cell), after: is.get(cell)}))
    .filter(change => change.before !== change.after);
  const explained = changes.reduce((sum, one) => sum + (one.after ?? 0) - (one.before ?? 0), 0);
  const rest = roundPoints((after?.total ?? 0) - (before?.total ?? 0) - explained);
  const isWaiting = [before, after].some(side => side && isAwaitingTime(side.grade));
  if (isWaiting) return changes;
  const ofTotal = {student, cell: 'total', before: before?.total, after: after?.total};
  const scaled = findScaledMove({before: before?.grade, after: after?.grade});
  return [
    ...changes, ...rest === 0 ? [] : [ofTotal],
    ...scaled === undefined ? [] : [{student, cell: SCALED_TOTAL, ...scaled}],
  ];
}

/** Returns the totals for a platform, if they differ and an excuse scales one of them. */
export function findScaledMove(pair: GradePair): Pick<PointChange, 'before' | 'after'> | undefined {
  const grades = [pair.before, pair.after];
  if (!grades.some(grade => grade !== undefined && isScaled(grade))) return undefined;
  const [before, after] = grades.map(grade => {
    const total = grade && finalPoints(grade) !== undefined ? scaleTotal(grade) : undefined;
    return total === 'excused' ? undefined : total;
  });
  return before === after ? undefined : {before, after};
}

/** Returns her cells, with a 0 for each of these labs that she has missed. */
function addZeros(
  own: StudentPoints | undefined, strictLabs: readonly number[],
): ReadonlyMap<string, number> {
  if (own === undefined) return new Map();
  const missed = (own.grade.missed ?? []).filter(lab => strictLabs.includes(lab));
  return new Map([...missed.map(lab => [`lab ${lab}`, 0] as const), ...own.cells]);
}

interface GradePair {
  readonly before: Grade | undefined;
  readonly after: Grade | undefined;
}

/** A group has one pair, where `pairStudents` has one for each member. Sorted by name. */
export function pairGrades(before: ClassGrades, after: ClassGrades): readonly GradePair[] {
  const pairs = new Map<Grade, GradePair>();
  for (const pair of pairStudents(pointsByStudent(before), pointsByStudent(after))) {
    const {grade} = (pair.after ?? pair.before)!;
    if (pairs.get(grade)?.before !== undefined) continue;
    pairs.set(grade, {before: pair.before?.grade, after: pair.after?.grade});
  }
  return [...pairs].sort(([a], [b]) => (a.submission < b.submission ? -1 : 1))
    .map(([, pair]) => pair);
}

/** True if a student's files now have other points or other failures in this lab. */
export function isRejudged({before, after}: StudentPair, lab: number): boolean {
  const [old, now] = [before, after].map(side => side?.grade.labs.find(own => own.lab === lab));
  if (old === undefined || now === undefined || old.checksum !== now.checksum) return false;
  const describe = ({points, scenarios}: LabGrade): string =>
    [points, ...scenarios.flatMap(({name, verdict, reason}) => [name, verdict, reason])].join();
  return describe(old) !== describe(now);
}

interface LabReason {
  /** 'vote-table-3 passes now', 'no longer capped'. */
  readonly text: string;
  /** Set for a test whose verdict has changed: the reason why it fails or failed, or ''. */
  readonly failure?: string;
}

/** Empty if only the shares of the tests differ. */
export function reasonsForChange(old: LabGrade, lab: LabGrade): readonly LabReason[] {
  const ofLab = [changedCap, changedStandIns, changedStepGains]
    .flatMap(describe => describe(old, lab)).map(text => ({text}));
  const formerTests = new Map(old.scenarios.map(test => [test.name, test]));
  const ofTests = lab.scenarios.flatMap(({name, verdict, reason}): readonly LabReason[] => {
    const former = formerTests.get(name);
    formerTests.delete(name);
    const does = verdict === 'passed' ? 'passes' : 'fails';
    if (former === undefined) return [{text: `${name} is new and ${does}`}];
    if (former.verdict === verdict) return [];
    return [{text: `${name} ${does} now`, failure: reason ?? former.reason ?? ''}];
  });
  const gone = [...formerTests.keys()].map(name => ({text: `${name} is gone`}));
  return [...ofLab, ...ofTests, ...gone];
}

function changedCap(old: LabGrade, now: LabGrade): readonly string[] {
  const {lab, points, capped, safetyBroken = []} = now;
  if (capped === undefined) {
    // The end of a cap is no reason for points that fell.
    return old.capped === undefined || points < old.points ? [] : ['the safety cap is lifted'];
  }
  const parts = capped.parts?.map(({part}) => `${lab}${part}`).join(' and ');
  const news = safetyBroken.filter(name => old.safetyBroken?.includes(name) !== true);
  if (old.capped === undefined) {
    return [`${parts === undefined ? 'capped' : `${parts} capped`} now, because it broke ` +
      (news.length > 0 ? news : safetyBroken).join(', ')];
  }
  return parts !== undefined && old.capped.parts === undefined
    ? [`the cap covers only ${parts} now`] : [];
}

function changedStepGains(old: LabGrade, lab: LabGrade): readonly string[] {
  const [before, now] = [old, lab].map(({stepGains = []}) => roundPoints(sumOf(stepGains, 'kept')));
  return before === now ? [] : [`step points add ${now} now, and added ${before}`];
}

function changedStandIns(old: LabGrade, lab: LabGrade): readonly string[] {
  if (old.counted === lab.counted) return [];
  return [lab.counted === 'own' ? 'stand-ins no longer count' : 'stand-ins count now'];
}
