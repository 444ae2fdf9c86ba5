/**
 * A class as the staff's pages and sheets see it while a platform hides names.
 *
 * Promises: a class without anonymous submissions is seen as it is. In a lab that has some, each
 * student counts once, because only submissions have rows. A student's own feedback, the JSON
 * results and the gradebooks do not come from here.
 * Read next: anonymous-grade.ts; html/class-view.ts.
 */
import {definedFields} from '../../host/json';
import type {Grade} from '../../grade/model/grade';
import {PSEUDONYM} from '../people/anonymity';
import {platformNameIn} from '../people/identity-keys';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {anonymizeFile, anonymizeGrade} from './anonymous-grade';
import type {StaffGrade} from './anonymous-grade';
import {flagsOf} from './html/flags';
import type {FlaggedSubject} from './html/flags';
import type {Item} from './items/item';
import {countStudents, labState} from './lab-states';
import type {StandingPair} from './similar-pairs';
import {isUnmatched, isWaitingSender} from './senders';

const WORD_BREAK = /[^\w-]+/;
const HIDDEN_DETAILS = 'The details may name a student, so only the terminal shows them. In a ' +
  'course, run: course status';

export function isAnonymous(grade: Pick<Grade, 'isAnonymous'>): boolean {
  return grade.isAnonymous === true;
}

export function gradeForStaff(grade: Grade): StaffGrade {
  return isAnonymous(grade) ? anonymizeGrade(grade) : grade;
}

/** Says who has a row in which lab. An anonymous submission may be any listed student's. */
export class ClassRows {
  private readonly unmatched: ReadonlySet<string>;
  private readonly anonymousLabs: ReadonlySet<number>;

  /** @param everybody includes the students whom no run has reached. */
  constructor(private readonly everybody: readonly Grade[]) {
    const unmatched = everybody.filter(isUnmatched);
    this.unmatched = new Set(unmatched.map(({submission}) => submission));
    this.anonymousLabs = new Set(unmatched.flatMap(({labs, refusals = [], pending = []}) =>
      [...[...labs, ...refusals].map(({lab}) => lab), ...pending]));
  }

  hidesNames(lab: number): boolean {
    return this.anonymousLabs.has(lab);
  }

  hasRow(grade: Grade, lab: number): boolean {
    const isExpected = !grade.isUnlisted && !this.unmatched.has(grade.submission);
    if (isExpected && !this.hidesNames(lab)) return true;
    const {withdrawn = [], adjustments = []} = grade;
    const hasNoWork = ['handed in nothing', 'not due yet'].includes(labState(grade, lab));
    return !hasNoWork || withdrawn.includes(lab) ||
      adjustments.some(adjustment => adjustment.lab === lab);
  }

  hasAnyRow(grade: Grade, labs: readonly number[]): boolean {
    return labs.length === 0 || labs.some(lab => this.hasRow(grade, lab));
  }

  /** Lists the rows that count as the class. A waiting sender has a row, and does not count. */
  listRows(labs: readonly number[]): readonly Grade[] {
    return this.everybody.filter(grade => !isWaitingSender(grade) && this.hasAnyRow(grade, labs));
  }

  /** Rows of different labs may be one student's, so this is the count of the largest lab. */
  countClass(): number {
    const named = this.listRows([]).filter(({submission}) => !this.unmatched.has(submission));
    const ofLabs = [...this.anonymousLabs].map(lab => this.listRows([lab]));
    return Math.max(...[named, ...ofLabs].map(countStudents));
  }

  /** Returns the grade for the staff. It does not lack the labs in which it has no row. */
  show(whole: Grade): StaffGrade {
    const grade = gradeForStaff(whole);
    if (this.unmatched.size === 0) return grade;
    const {notGraded, missed, overdue, ...rest} = grade;
    const withRow = (labs: readonly number[] = []): readonly number[] | undefined => {
      const kept = labs.filter(lab => this.hasRow(grade, lab));
      return kept.length === 0 ? undefined : kept;
    };
    const lacking =
      {notGraded: withRow(notGraded), missed: withRow(missed), overdue: withRow(overdue)};
    return {...rest, ...definedFields(lacking)};
  }
}

export function listClassRows({grades, unreached = []}: ClassGrades): ClassRows {
  return new ClassRows([...grades, ...unreached]);
}

/** @param flags were found in the whole grade, because confirmations depend on its texts. */
export function flagsForStaff(
  flags: readonly FlaggedSubject[], grade: StaffGrade,
): readonly FlaggedSubject[] {
  if (grade.isAnonymized !== true) return flags;
  const reworded = flagsOf(grade);
  return flags.map(subject =>
    ({...subject, detail: reworded.find(({flag}) => flag === subject.flag)?.detail ?? ''}));
}

/** Words about an anonymous submission may quote it, unless they only list its name. */
export function itemForStaff(item: Item, grades: readonly Grade[]): Item {
  if (item.quotesNobody === true) return item;
  const anonymous = new Set(grades.filter(isAnonymous).map(({submission}) => submission));
  const moodleNames = [...anonymous].flatMap(submission => platformNameIn(submission)?.name ?? []);
  // A file of a download begins with the submission's name.
  const mayQuote = (words = ''): boolean => moodleNames.some(name => words.includes(`${name}_`)) ||
    words.split(WORD_BREAK).some(word => PSEUDONYM.test(word) || word.startsWith('anon_'));
  const list = nameList([...new Set(item.about.flatMap(({submission, other}) =>
    (other === undefined ? submission ?? [] : `${submission} and ${other}`)))]);
  const hide = (words: string): string =>
    (mayQuote(words.replace(`: ${list}`, ' ')) ? HIDDEN_DETAILS : words);
  const about = item.about.flatMap(subject => {
    const {submission, other, name, shown, detail, labs} = subject;
    const isOwnWord = (words?: string): boolean => words !== submission && mayQuote(words);
    if (!anonymous.has(submission ?? '') && ![name, shown, detail].some(isOwnWord)) return subject;
    return submission === undefined ? [] : {submission, labs, ...definedFields({other})};
  });
  const details = item.details && [...new Set(item.details.map(hide))];
  const remedy = mayQuote(item.remedy) ? undefined : item.remedy;
  return {...item, text: hide(item.text), about, remedy, ...definedFields({details})};
}

export function pairForStaff(pair: StandingPair, grades: readonly Grade[]): StandingPair {
  const names = [pair.one.name, pair.other.name];
  if (!grades.some(grade => isAnonymous(grade) && names.includes(grade.submission))) return pair;
  const {one, other, shared, shareOfOne, shareOfOther, labs, file, files} = pair;
  const withoutCode = ({file: name, from, to}: StandingPair['regions'][number]['one']) =>
    ({file: anonymizeFile(name), from, to, code: ''});
  return {
    one, other, shared, shareOfOne, shareOfOther, labs, file, isAnonymized: true,
    files: files && [anonymizeFile(files[0]), anonymizeFile(files[1])],
    regions: pair.regions.map(region =>
      ({tokens: region.tokens, one: withoutCode(region.one), other: withoutCode(region.other)})),
  };
}
