/**
 * Finds the students whose points an item can change, lab by lab.
 *
 * An item reaches the whole class, unless its kind withholds only its students. Then it reaches
 * them and their partners. It can change their points in its own labs, and in each lab that is
 * joined to those. Free time and a type penalty join a student's late labs to all her others,
 * because her attempts are chosen for the best total.
 * Read next: withholding.ts; points/time/late-days.ts; points/type-penalty.ts.
 */
import type {Grade} from '../../../grade/model/grade';
import {lateRuleFrom} from '../../../grade/model/late-rule';
import {coveredTime} from '../../model/lateness';
import type {ClassGrades} from '../../points/class-grades';
import {teamIn} from '../../points/reach';
import {chargesTypeErrors} from '../../points/type-penalty';
import {ALL_LABS, listSubmissions, touchesLab} from './item';
import type {Item, ItemLabs} from './item';
import {ITEM_KINDS} from './kinds';
import {isNote, listDoubts} from './withholding';

/** The items that keep `course upload` from sending one lab. */
export interface Withheld {
  /** Nothing is sent while there is one of these. */
  readonly ofLab: readonly Item[];
  /** These students wait for their items, and the rest of the class is sent. */
  readonly itemsByGrade: ReadonlyMap<Grade, readonly Item[]>;
}

/** A student whom an item reaches, and the labs in which it does. */
interface Reached {
  readonly grade: Grade;
  readonly labs: ItemLabs;
}

export function findWithheld(items: readonly Item[], grades: ClassGrades, lab: number): Withheld {
  const search = new ReachSearch(grades);
  const ofLab: Item[] = [];
  const itemsByGrade = new Map<Grade, Item[]>();
  for (const item of listDoubts(items, {files: []})) {
    const named = search.listNamed(item);
    if (named === undefined && touchesLab(item.labs, lab)) {
      ofLab.push(item);
      continue;
    }
    const changed = (named ?? search.listEverybody(item))
      .filter(one => touchesLab(one.labs, lab) || search.listJoinedLabs(one).includes(lab));
    for (const grade of new Set(changed.map(one => one.grade))) {
      itemsByGrade.getOrInsert(grade, []).push(item);
    }
  }
  return {ofLab, itemsByGrade};
}

/** Gives each item the other labs that it can change for some student. */
export function withJoinedLabs(items: readonly Item[], grades: ClassGrades): readonly Item[] {
  const search = new ReachSearch(grades);
  if (!search.hasJoinedLabs) return items;
  return items.map(item => {
    if (isNote(item) || item.file !== undefined) return item;
    const reached = search.listNamed(item) ?? search.listEverybody(item);
    const joinedLabs = [...new Set(reached.flatMap(one => search.listJoinedLabs(one)))]
      .filter(lab => !touchesLab(item.labs, lab)).sort((a, b) => a - b);
    return joinedLabs.length === 0 ? item : {...item, joinedLabs};
  });
}

class ReachSearch {
  readonly hasJoinedLabs: boolean;
  private readonly gradeByName: ReadonlyMap<string, Grade>;
  private readonly lateLabsByGrade: ReadonlyMap<Grade, readonly number[]>;

  constructor(private readonly grades: ClassGrades) {
    const {policy} = grades.run;
    const joinsAll = lateRuleFrom(policy.late).free > 0 || chargesTypeErrors(policy);
    const joined = grades.grades.filter(grade => joinsAll || hasExcusedTime(grade));
    this.gradeByName = new Map(grades.grades.map(grade => [grade.submission, grade]));
    this.lateLabsByGrade = new Map(joined.map(grade => [grade, listLateLabs(grade)]));
    this.hasJoinedLabs = this.lateLabsByGrade.values().some(labs => labs.length > 0);
  }

  /** Returns the item's students and their partners, or undefined if it can change anybody. */
  listNamed({kind, about, labs}: Item): readonly Reached[] | undefined {
    if (ITEM_KINDS[kind].withholds !== 'students' || about.length === 0) return undefined;
    const reached: Reached[] = [];
    for (const subject of about) {
      const named = listSubmissions({about: [subject]}).map(name => this.gradeByName.get(name));
      // A sender who is not in the class list may be anybody.
      if (named.length === 0 || named.some(grade => !grade || grade.isUnlisted)) return undefined;
      const team = named.flatMap(grade => this.listTeam(grade!, labs));
      reached.push(...team.map(grade => ({grade, labs: findOwnLabs(subject.labs, {about, labs})})));
    }
    return reached;
  }

  listEverybody({labs}: Item): readonly Reached[] {
    return this.grades.grades.map(grade => ({grade, labs}));
  }

  /** A column without a lab has no part in the choice of attempts. */
  listJoinedLabs({grade, labs}: Reached): readonly number[] {
    return labs.length === 0 ? [] : this.lateLabsByGrade.get(grade) ?? [];
  }

  /** Work that is not graded yet may go to the declared team, or to those who have handed in. */
  private listTeam(grade: Grade, labs: ItemLabs): readonly Grade[] {
    const {people, standingOf, gradeOf} = this.grades;
    const standing = standingOf(grade);
    const numbers = labs === ALL_LABS ? this.grades.labs.map(({lab}) => lab) : labs;
    const partners = numbers.flatMap(lab => [
      ...teamIn(standing, lab, people), ...people.teams.teamOf(standing.person, lab)?.members ?? [],
    ]);
    return [...new Set([grade, ...partners.flatMap(person => gradeOf(person) ?? [])])];
  }
}

/** A lab of the item that none of its subjects has counts for all of them. */
function findOwnLabs(own: ItemLabs, {about, labs}: Pick<Item, 'about' | 'labs'>): ItemLabs {
  if (own === ALL_LABS || labs === ALL_LABS) return labs;
  return labs.filter(lab => own.includes(lab) || !about.some(one => touchesLab(one.labs, lab)));
}

function hasExcusedTime({late}: Grade): boolean {
  return late.some(lateness => coveredTime(lateness) > 0);
}

/** A late attempt that does not count today may count once another lab has changed. */
function listLateLabs({accounts = []}: Grade): readonly number[] {
  return accounts
    .filter(({attempts}) => attempts.some(({delay}) => delay !== undefined))
    .map(({lab}) => lab);
}
