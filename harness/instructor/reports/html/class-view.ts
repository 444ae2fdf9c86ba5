/**
 * A class as its pages see it: each submission with its file, its flags and its first failure.
 *
 * Read next: class-page.ts.
 */
import {allLabs} from '../../../scenario/labs';
import type {Grade, LabGrade, ScenarioGrade} from '../../points/grade';
import {DEFAULT_POLICY, worthOf} from '../../points/policy';
import type {Policy} from '../../points/policy';
import type {ReportContext} from '../formats/report-maker';
import {fileNamesOf} from './file-names';
import type {Flag} from './flags';
import {flagsOf} from './flags';
import type {Content} from './markup';
import {brief, html, joined} from './markup';
import {failuresIn} from './mistakes';
import type {Progress} from './progress-part';

export interface Entry {
  readonly grade: Grade;
  /** Of its page, without folder and ending; empty while it has none. */
  readonly file: string;
  /** What sets it apart from the rest of the class. */
  readonly flags: readonly Flag[];
  readonly first?: {readonly lab: number; readonly scenario: ScenarioGrade};
}

export interface ViewedLab extends Pick<LabGrade, 'lab' | 'name' | 'title' | 'pointsMost'> {
  /** ISO 8601, if the policy says when. */
  readonly due?: string;
}

export interface ClassView {
  readonly courseName: string | undefined;
  readonly matters: readonly string[];
  /** The page opens on these labs. */
  readonly latestLabs: readonly number[];
  /** Only while a run is under way. */
  readonly progress?: Progress;
  /** In the order of the run. */
  readonly entries: readonly Entry[];
  /** These students have no entry yet, and are only counted. */
  readonly unreached?: readonly Grade[];
  /** Labs that anybody was graded or refused in, in order. */
  readonly labs: readonly ViewedLab[];
  /** A flag that all have says something about the run, not about a submission. */
  readonly common: readonly Flag[];
}

export function viewOf(
  grades: readonly Grade[],
  {policy, course, matters = [], latestLabs = [], unreached = []}: Partial<ReportContext> = {},
): ClassView {
  const files = fileNamesOf(grades.map(({submission}) => submission));
  const flags = grades.map(flagsOf);
  const run = grades.filter(({handedInNothing}) => handedInNothing !== true);
  const isWeak = run.length > 1 && run.every(({sandbox}) => !sandbox.isSecure);
  const labs = new Map([...refusedLabs(grades, policy), ...grades.flatMap(grade => grade.labs)]
    .map(lab => [lab.lab, lab] as const));
  const common = isWeak ? flagsOf(run[0]!).filter(({kind}) => kind === 'sandbox') : [];
  const latest = latestLabs.filter(lab => labs.has(lab));
  return {
    courseName: course?.name, matters: matters.map(({text}) => text),
    latestLabs: latest.length > 0 ? latest : [...labs.keys()],
    entries: grades.map((grade, position) => ({
      grade, file: files[position] ?? '', ...firstFailure(grade),
      flags: (flags[position] ?? []).filter(({kind}) => !isWeak || kind !== 'sandbox'),
    })),
    labs: [...labs.values()].sort((a, b) => a.lab - b.lab).map(lab => {
      const due = policy?.labs[lab.lab]?.due;
      return due === undefined ? lab : {...lab, due};
    }),
    common, unreached,
  };
}

function refusedLabs(grades: readonly Grade[], policy: Policy = DEFAULT_POLICY): ViewedLab[] {
  const numbers = new Set(grades.flatMap(({refusals = []}) => refusals.map(({lab}) => lab)));
  return allLabs().filter(({number}) => numbers.has(number)).map(lab =>
    ({lab: lab.number, name: lab.name, title: lab.title, pointsMost: worthOf(policy, lab)}));
}

function firstFailure(grade: Grade): Pick<Entry, 'first'> {
  const lab = grade.labs.find(graded => failuresIn(graded).length > 0);
  return lab === undefined ? {} : {first: {lab: lab.lab, scenario: failuresIn(lab)[0]!}};
}

/** The names of all its students, and the submission's where it says more. */
export function nameOf({submission, student, students = []}: Grade): string {
  const name = brief(submission, 80) || '(no name)';
  const names = students.length > 1
    ? students.flatMap(one => one.name ?? one.email ?? []) : [student?.name ?? ''];
  const own = names.map(one => brief(one, 80)).filter(one => one !== '').join(', ');
  if (own === '') return name;
  return lettersOf(own) === lettersOf(name) ? own : `${own} (${name})`;
}

/** 'Ada Lovelace' and 'ada_lovelace' say the same. */
function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '');
}

/** @param up from the page that links to the report's folder: '' or '../'. */
export function linkTo({grade, file}: Entry, up: string): Content {
  const name = html`<bdi translate="no">${nameOf(grade)}</bdi>`;
  return file === '' ? name : html`<a href="${up}submissions/${file}.html">${name}</a>`;
}

/** A few by name, many behind a click. */
export function namesOf(entries: readonly Entry[], fewest: number): Content {
  const links = joined(entries.map(one => linkTo(one, '')), ', ');
  return entries.length <= fewest ? links
    : html`<details><summary>${entries.length} submissions</summary>${links}</details>`;
}
