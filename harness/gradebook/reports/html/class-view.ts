/**
 * A class as its pages see it: each submission with its file and its flags.
 *
 * Promises: its grades, flags and items have passed through the anonymous view.
 * Read next: ../anonymous-view.ts; class/class-page.ts.
 */
import {allLabs} from '../../../scenario/labs';
import {studentsOf} from '../../../grade/model/grade';
import type {Grade, LabGrade} from '../../../grade/model/grade';
import {courseMoment, labClock} from '../../model/lateness';
import {DEFAULT_POLICY, worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {listTutorGroupsOf} from '../../people/listed-sections';
import type {StaffGrade} from '../anonymous-grade';
import {ClassRows, flagsForStaff, gradeForStaff, itemForStaff} from '../anonymous-view';
import type {ReportContext} from '../formats/report-maker';
import {makeFlagItems} from '../items/flag-items';
import type {Item} from '../items/item';
import type {Progress} from './class/progress-part';
import {fileNamesOf} from './file-names';
import type {FlaggedSubject} from './flags';
import {flagsOf, listSettledFlags} from './flags';
import type {Content} from './markup';
import {brief, html, joined, pointsText} from './markup';

const SECTION_LENGTH_MAX = 80;

export interface Entry {
  readonly grade: StaffGrade;
  /** The class's own grade, from which `grade` was made. Only this one leads to the texts. */
  readonly source: Grade;
  /** Of its page, without folder and ending; empty while it has none. */
  readonly file: string;
  /** A word such as the student's id. It is set only if somebody else has the same name. */
  readonly distinction?: string | undefined;
  /** The name of the team with which its student has handed in everything. */
  readonly team?: string | undefined;
  readonly sections: readonly string[];
  /** What sets it apart from the rest of the class. */
  readonly flags: readonly FlaggedSubject[];
  /** These need no look any more, because staff have marked the submission by hand. */
  readonly settledFlags?: readonly FlaggedSubject[];
}

export interface ViewedLab extends Pick<LabGrade, 'lab' | 'name' | 'title' | 'pointsMost'> {
  /** ISO 8601, if the policy says when. */
  readonly due?: string;
}

export interface ClassView {
  readonly courseName: string | undefined;
  readonly kit: string;
  readonly items: readonly Item[];
  readonly rubric?: ReportContext['rubric'];
  /** The page opens on these labs. */
  readonly latestLabs: readonly number[];
  /** Only while a run is under way. */
  readonly progress?: Progress;
  /** In the order of the run. */
  readonly entries: readonly Entry[];
  /** These include the students who have no entry yet, and are only counted. */
  readonly rows: ClassRows;
  /** Labs that anybody was graded or refused in, in order. */
  readonly labs: readonly ViewedLab[];
  /** Lists the tutor groups of a grade's students. */
  readonly sectionsOf: (grade: Grade) => readonly string[];
}

export function viewOf(
  grades: readonly Grade[],
  context: Pick<ReportContext, 'kit'> & Partial<ReportContext>,
): ClassView {
  const {kit, policy, course, items, latestLabs = [], unreached = []} = context;
  const files = fileNamesOf(grades.map(({submission}) => submission));
  const rows = new ClassRows([...grades, ...unreached]);
  const distinctions = distinguishNamesakes([...grades, ...unreached]);
  const markedLabs = grades.map(grade => context.findMarkedLabs?.(grade) ?? []);
  const flags = grades.map(grade => context.findFlags?.(grade) ?? flagsOf(grade));
  const run = grades.filter(({handedInNothing}) => handedInNothing !== true);
  const isWeak = run.length > 1 && run.every(({sandbox}) => !sandbox.isSecure);
  const labs = new Map([...refusedLabs(grades, policy), ...grades.flatMap(grade => grade.labs)]
    .map(lab => [lab.lab, lab] as const));
  const latest = latestLabs.filter(lab => labs.has(lab));
  const sectionsOf = (grade: Grade): readonly string[] => listShownSections(grade, policy);
  const entries = grades.flatMap((whole, position) => {
    if (!rows.hasAnyRow(whole, [...labs.keys()])) return [];
    const grade = rows.show(whole);
    // A flag that all have says something about the run, so it marks no row.
    const own = flags[position]!.filter(({flag}) => !isWeak || flag !== 'sandbox');
    const {constantTeam = studentsOf(grade), title = grade.submission} =
      context.standingOf?.(whole) ?? {};
    return {
      grade, source: whole, file: files[position] ?? '', distinction: distinctions.get(whole),
      sections: sectionsOf(grade), flags: flagsForStaff(own, grade),
      team: constantTeam.length > 1 ? title : undefined,
      settledFlags: listSettledFlags(grade, markedLabs[position]!),
    };
  });
  return {
    courseName: course?.name, kit, entries, rows, rubric: context.rubric,
    items: items?.map(item => itemForStaff(item, grades)) ?? listOwnItems(grades, flags),
    latestLabs: latest.length > 0 ? latest : [...labs.keys()],
    labs: [...labs.values()].sort((a, b) => a.lab - b.lab).map(lab => {
      const due = policy?.labs[lab.lab]?.due;
      return due === undefined ? lab : {...lab, due};
    }),
    sectionsOf,
  };
}

/** A page without a journal, such as that of a run under way, knows only the grades' flags. */
function listOwnItems(
  grades: readonly Grade[], flags: readonly (readonly FlaggedSubject[])[],
): readonly Item[] {
  return makeFlagItems(grades.flatMap((grade, position) => {
    const own = flags[position]!.map(subject => ({...subject, submission: grade.submission}));
    return own.length === 0 ? [] : flagsForStaff(own, gradeForStaff(grade));
  }));
}

function listShownSections(grade: Grade, policy: Policy = DEFAULT_POLICY): readonly string[] {
  const sections = studentsOf(grade).flatMap(student => listTutorGroupsOf(student, policy))
    .map(section => brief(section, SECTION_LENGTH_MAX));
  return [...new Set(sections)].filter(section => section !== '');
}

function refusedLabs(grades: readonly Grade[], policy: Policy = DEFAULT_POLICY): ViewedLab[] {
  const numbers = new Set(grades.flatMap(({refusals = []}) => refusals.map(({lab}) => lab)));
  return allLabs().filter(({number}) => numbers.has(number)).map(lab =>
    ({lab: lab.number, name: lab.name, title: lab.title, pointsMost: worthOf(policy, lab)}));
}

/** Returns a label for a tab, such as '4 Commit'. */
export function shortLabName({lab, name}: Pick<LabGrade, 'lab' | 'name'>): string {
  // A name of two letters, such as 'kv', is an abbreviation.
  return `${lab} ${brief(name.replace(/^..$|^./, letters => letters.toUpperCase()), 16)}`;
}

/** Returns '4 → 9', with the dates where they are known. The one that counts is marked. */
export function submissionsInWords(grade: Grade, {lab, handIns = []}: LabGrade): Content {
  const counts = html`<span class="passed"> ✔<span class="unseen"> counts</span></span>`;
  return joined(handIns.map(({submittedAt, points, isCounted}) => {
    const day = submittedAt === undefined ? ''
      : ` (${courseMoment(submittedAt, labClock(grade, lab)).replace(/ \d{4},.*/, '')})`;
    return html`${pointsText(points)}${isCounted ? counts : ''}${day}`;
  }), ' → ');
}

/** The names of all its students. The submission's name stands in for any that is not known. */
export function nameOf({submission, student, students = []}: Grade): string {
  const name = brief(submission, 80) || '(no name)';
  const names = students.length > 1
    ? students.map(member => member.name ?? member.email) : [student?.name];
  const known = names.map(own => brief(own ?? '', 80)).filter(own => own !== '');
  if (known.length === 0) return name;
  return known.length === names.length ? known.join(', ') : `${known.join(', ')} (${name})`;
}

/** @param lengthMax cuts the name, but never the word that tells namesakes apart. */
export function nameForStaff(
  {grade, distinction}: Pick<Entry, 'grade' | 'distinction'>, lengthMax = Infinity,
): string {
  const whole = nameOf(grade);
  const name = whole.length > lengthMax ? brief(whole, lengthMax) : whole;
  return distinction === undefined ? name : `${name} (${brief(distinction, 80)})`;
}

/** Namesakes are told apart by their ids, or else by their addresses or their submissions. */
function distinguishNamesakes(grades: readonly Grade[]): ReadonlyMap<Grade, string> {
  const groups = [...Map.groupBy(grades, grade => lettersOf(nameOf(grade))).values()];
  return new Map(groups.filter(group => group.length > 1).flatMap(group => {
    const field = (['id', 'email'] as const).find(key =>
      new Set(group.flatMap(({student}) => student?.[key] ?? [])).size === group.length);
    return group
      .map(grade => [grade, field ? grade.student![field]! : grade.submission] as const)
      .filter(([grade, word]) => brief(word, 80) !== nameOf(grade) && word !== '');
  }));
}

/** 'Ada Lovelace' and 'ada_lovelace' say the same. */
function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '');
}

export interface LinkOptions {
  /** The way from the linking page to the report's folder: '' or '../'. */
  readonly up?: string;
  /** The link opens this lab's tab, if the student has one. */
  readonly lab?: number | undefined;
}

export function linkTo(entry: Entry, {up = '', lab}: LinkOptions = {}): Content {
  const {grade, file} = entry;
  const name = html`<bdi translate="no">${nameForStaff(entry)}</bdi>`;
  const tab = grade.labs.some(graded => graded.lab === lab) ? `#lab-${lab}` : '';
  return file === '' ? name : html`<a href="${up}submissions/${file}.html${tab}">${name}</a>`;
}

/** A few by name, many behind a click. */
export function namesOf(entries: readonly Entry[], fewest: number): Content {
  const links = joined(entries.map(entry => linkTo(entry)), ', ');
  return entries.length <= fewest ? links
    : html`<details><summary>Names</summary>${links}</details>`;
}
