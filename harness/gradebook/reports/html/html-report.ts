/**
 * The HTML report: the class's pages, two for each mistake, and two for each student.
 *
 * Promises: no page needs a network or a script. The same grades give the same bytes. The page of
 * a student or of a mistake does not depend on anybody else's points, or on settings that do not
 * concern it.
 * Read next: class/class-page.ts; student/student-page.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import {studentsOf} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import {gradeForStaff, isAnonymous, itemForStaff} from '../anonymous-view';
import type {AssignmentPart} from '../assignment-part';
import {makeContent, makerInTurn, wholeOf} from '../formats/report-maker';
import type {LazyFile, ReportContext} from '../formats/report-maker';
import type {Item} from '../items/item';
import {rankClassMistakes} from '../mistakes';
import type {ClassMistake, MadeMistake} from '../mistakes';
import {findExampleRun} from '../shown-run';
import {nameForStaff, viewOf} from './class-view';
import type {ClassView, Entry} from './class-view';
import {classPage} from './class/class-page';
import type {ClassScope} from './class/class-page';
import {listAnswers, mistakeFile} from './class/mistake-list';
import {mistakePage} from './class/mistake-page';
import type {Progress} from './class/progress-part';
import {hasRunForClass, runPage} from './class/run-page';
import {SubmittedCode} from './code/submitted-code';
import {fileNamesOf} from './file-names';
import {feedbackPage, partPage, staffPage} from './student/student-page';
import type {PageSetting} from './student/student-page';

type PageContext = Pick<ReportContext, 'kit' | 'course' | 'readFiles' | 'keptCode'>;
type ReportFile = readonly [string, string | LazyFile];
type StudentFile = readonly [Grade, ReportFile];

export const htmlReport = makerInTurn('html', function* write(grades, given) {
  if (grades.length === 0) return;
  const context = withLastWholeGrade(given);
  const view = viewOf(grades, context);
  const setting = pageSetting(context);
  const ofAllLabs = scopeOf(view, view.labs.map(({lab}) => lab));
  for (const [name, make] of classFiles(view, ofAllLabs)) yield [name, make()];
  for (const mistake of ofAllLabs.mistakes) yield* mistakeFiles(mistake, {view, context, setting});
  const feedbackByGrade = new Map(feedbackFiles(grades, context, setting));
  // A student's two pages follow each other, so her texts are read and her code is parsed once.
  for (const [grade, file] of staffFiles(view, context, setting)) {
    yield file;
    if (feedbackByGrade.has(grade)) yield feedbackByGrade.get(grade)!;
    feedbackByGrade.delete(grade);
  }
  yield* feedbackByGrade.values();
});

function withLastWholeGrade(context: ReportContext): ReportContext {
  let last: {readonly grade: Grade; readonly whole: Grade} | undefined;
  const whole = (grade: Grade): Grade => {
    if (last?.grade !== grade) last = {grade, whole: wholeOf(grade, context)};
    return last.whole;
  };
  return {...context, whole};
}

export interface DrawnPage {
  readonly kind: 'class' | 'mistake' | 'run' | 'student' | 'feedback';
  readonly text: string;
}

/**
 * Returns a function that draws one page of the report, such as 'report/all.html', and no other.
 * The staff read these pages, so an anonymous student's feedback comes from the anonymous view too.
 *
 * @param findItems is slow, so it is called only for a page of the class.
 */
export function pagesOnDemand(
  grades: readonly Grade[], context: ReportContext, findItems: () => readonly Item[],
): (name: string) => DrawnPage | undefined {
  const view = viewOf(grades, context);
  const setting = pageSetting(context);
  const ofStaff = {...context, whole: (grade: Grade) => gradeForStaff(wholeOf(grade, context))};
  const files = [...staffFiles(view, context, setting), ...feedbackFiles(grades, ofStaff, setting)];
  const studentPages = new Map(files.map(([, file]) => file));
  const ofAllLabs = computedOnce(() => scopeOf(view, view.labs.map(({lab}) => lab)));
  return name => {
    const ofStudent = studentPages.get(name);
    if (ofStudent !== undefined) {
      const kind = name.startsWith('report/') ? 'student' : 'feedback';
      return {kind, text: String(makeContent(ofStudent))};
    }
    for (const mistake of ofAllLabs().mistakes) {
      const isRun = name === `report/${mistakeFile(mistake, 'run')}`;
      if (!isRun && name !== `report/${mistakeFile(mistake, 'code')}`) continue;
      const file = new Map(mistakeFiles(mistake, {view, context, setting})).get(name);
      if (file === undefined) return undefined;
      return {kind: isRun ? 'run' : 'mistake', text: String(makeContent(file))};
    }
    if (!new Map(classFiles(view, ofAllLabs())).has(name)) return undefined;
    const items = findItems().map(item => itemForStaff(item, grades));
    const classPages = new Map(classFiles({...view, items}, ofAllLabs()));
    return {kind: 'class', text: classPages.get(name)!()};
  };
}

/** The class's page alone, while a run is under way. */
export function pageUnderWay(
  grades: readonly Grade[],
  {kit, policy, progress}: Pick<ReportContext, 'kit' | 'policy'> & {readonly progress: Progress},
): string {
  const view = viewOf(grades, {kit, policy});
  const entries = view.entries.map(entry => (
    progress.hasPage(entry.file) ? entry : {...entry, file: ''}));
  return classPage({...view, entries, progress}, scopeOf(view, view.latestLabs));
}

/** A student's page for the whole term. Without `readFiles` it has no code. */
export function studentPage(
  grade: Grade, kit: string, context: Pick<ReportContext, 'course' | 'readFiles'> = {},
): string {
  return feedbackPage(grade, pageSetting({...context, kit}));
}

/** The page that goes to one assignment. */
export function assignmentPage(part: AssignmentPart, context: PageContext): string {
  // No later page needs this code, so none is added to the kept files.
  const keptCode = context.keptCode && {...context.keptCode, labs: []};
  // The newest grading may be another lab's, and its kit must not change this page.
  return partPage(part, pageSetting({...context, keptCode, kit: part.kit}));
}

/** @param file as file-names.ts names a submission. */
export function feedbackFile(file: string): string {
  return `feedback/${file}.html`;
}

function pageSetting({kit, course, readFiles, keptCode}: PageContext): PageSetting {
  return {kit, course, code: new SubmittedCode(course?.readFiles ?? readFiles, keptCode)};
}

function scopeOf({entries}: ClassView, labs: readonly number[]): ClassScope {
  return {labs, mistakes: rankClassMistakes(entries.map(({grade}) => grade), ...labs)};
}

/** The first page is that of the labs that were graded last. */
function* classFiles(
  view: ClassView, ofAllLabs: ClassScope,
): Generator<readonly [string, () => string]> {
  const narrowed = (labs: readonly number[]): ClassScope =>
    ({labs, mistakes: ofAllLabs.mistakes.filter(({lab}) => labs.includes(lab))});
  const {latestLabs} = view;
  if (latestLabs.length !== 1) {
    yield ['report/index.html', () => classPage(view, narrowed(latestLabs))];
  }
  yield ['report/all.html', () => classPage(view, ofAllLabs)];
  for (const lab of ofAllLabs.labs) {
    const make = computedOnce(() => classPage(view, {...narrowed([lab]), lab}));
    yield [`report/lab-${lab}.html`, make];
    if (latestLabs.length === 1 && latestLabs[0] === lab) yield ['report/index.html', make];
  }
}

function* mistakeFiles(mistake: ClassMistake, {view, context, setting}: {
  readonly view: ClassView; readonly context: ReportContext; readonly setting: PageSetting;
}): Generator<ReportFile> {
  const withTexts = (made: MadeMistake): MadeMistake => {
    const {source} = view.entries.find(({grade}) => grade === made.grade)!;
    const {labs} = view.rows.show(wholeOf(source, context));
    const {scenarios} = labs.find(({lab}) => lab === mistake.lab)!;
    const testsByName = new Map(scenarios.map(test => [test.name, test]));
    return {...made, failures: made.failures.map(({name}) => testsByName.get(name)!)};
  };
  const parts = {view, code: setting.code, withTexts};
  const inputs = [describeInputs(mistake, view, context)];
  const file = (kind: 'code' | 'run', write: typeof runPage): ReportFile =>
    [`report/${mistakeFile(mistake, kind)}`, {inputs, make: () => write(mistake, parts)}];
  yield file('code', mistakePage);
  if (hasRunForClass(mistake)) yield file('run', runPage);
}

function describeInputs(mistake: ClassMistake, view: ClassView, {stampLab}: ReportContext): string {
  const entriesByGrade = new Map(view.entries.map(entry => [entry.grade, entry]));
  const cases = mistake.cases.map(({grade, lab, isFirst, failures}) => [
    describeLink(entriesByGrade.get(grade)), stampLab?.(entriesByGrade.get(grade)!.source, lab),
    studentsOf(grade).map(({id, name, email}) => [id, name, email]),
    lab.checksum, lab.fixFirst, isFirst,
    failures.map(({points: _points, pointsMost: _pointsMost, ...failure}) => failure),
  ]);
  const labs = view.labs.map(({lab, name}) => [lab, name]);
  const example = findExampleRun(mistake, mistake.cases[0]!.lab)?.name;
  return JSON.stringify(
    [view.courseName, labs, mistake.harm, listAnswers(mistake), cases, example]);
}

function describeLink(entry: Entry | undefined): unknown {
  return entry && [entry.file, nameForStaff(entry)];
}

/** Neighbours follow tutor groups and names, so a change of points changes nobody else's page. */
function* staffFiles(
  {entries, rows, courseName = ''}: ClassView, context: ReportContext, setting: PageSetting,
): Generator<StudentFile> {
  const entriesBySection = Map.groupBy(entries, ({sections}) => sections[0] ?? '');
  const ordered = [...entriesBySection.values()].flat()
    .sort((a, b) => Number(isAnonymous(a.grade)) - Number(isAnonymous(b.grade)));
  for (const [position, entry] of ordered.entries()) {
    const {grade, source, file, flags} = entry;
    const [previous, next] = [ordered[position - 1], ordered[position + 1]]
      .map(other => (other?.grade.isAnonymous === grade.isAnonymous ? other : undefined));
    // Questions quote the code.
    const asked = isAnonymous(grade) ? undefined : context.questions?.get(grade.submission);
    const ofStaff = JSON.stringify([...[previous, entry, next].map(describeLink), asked, flags,
      grade.notGraded, grade.missed, grade.overdue]);
    const whole = (): Grade => rows.show(wholeOf(source, context));
    yield [source, [`report/submissions/${file}.html`, {
      inputs: [source, courseName, ofStaff],
      make: () => staffPage({...entry, grade: whole()}, {...setting, previous, next, asked}),
    }]];
  }
}

function* feedbackFiles(
  grades: readonly Grade[], context: ReportContext, setting: PageSetting,
): Generator<StudentFile> {
  const files = fileNamesOf(grades.map(({submission}) => submission));
  for (const [position, grade] of grades.entries()) {
    if (grade.held !== undefined) continue;
    yield [grade, [feedbackFile(files[position]!), {
      inputs: [grade, context.course?.name ?? ''],
      make: () => feedbackPage(wholeOf(grade, context), setting),
    }]];
  }
}
