/**
 * `flotilla course regrade`: brings the grades up to date from the files that the course keeps.
 *
 * Promises: a regrade changes verdicts, and never whose a hand-in is or when it came.
 * Read next: grading/outdated.ts; course-grade.ts, which ends with the same step.
 */
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {withScratchFolder} from '../../course-folder/download';
import {newAct} from '../../journal/acts';
import type {ClassGrades} from '../../points/class-grades';
import {findStudent} from '../../people/find-student';
import {nameList} from '../../people/name-list';
import {controlAhead} from '../../grading/grade-class';
import type {ClassOptions, GradedClass, Regrade} from '../../grading/grade-class';
import {journalFile} from '../../journal/journal';
import {keptFolderBeside} from '../../journal/kept-files';
import {kitDigest} from '../../grading/kit-digest';
import {findOutdated, notesOnOutdated} from '../../grading/outdated';
import type {Outdated, Today} from '../../grading/outdated';
import {findPrograms, makeSandboxPlanner, planRun} from '../../grading/sandbox-plan';
import {howToRunPrograms} from '../../grading/sandbox-tier';
import {labNamesIn} from '../../../handout/choice';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {checksumOf} from '../../../runner/submission/checksum';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import type {Submission} from '../../../grade/intake/submission';
import {forbidsPrograms} from '../../../grade/model/sandbox-identity';
import {VERDICTS} from '../../../grade/verdicts/verdicts-folder';
import {compare} from '../../reports/compare';
import {itemTexts} from '../../reports/items/wording';
import {copyForPreview, tellPreview} from './course-preview';
import {CourseChange, reportingOptionsFor} from './course-reports';
import {keepDoubtsAboutTests} from '../items/download-findings';
import {findDownloadGaps} from '../items/download-gaps';
import {runGrading} from '../grade/grade';
import type {Grading} from '../grade/grade';
import {labsAsked} from '../grade-options';
import {notesOnPrograms, reportMoved} from '../grade/grade-report';
import {setUpReporting} from '../grade/grade-reporting';
import {workersAsked} from '../grade/grade-setup';
import type {GradeOptions} from '../grade/grade-setup';
import {notesOnLostReaders} from '../items/lost-readers';
import {checkRun} from '../run-checks';
import {adviseOnFailure} from '../unfinished-acts';
import {releasedVersions} from '../handout/unreleased';
import type {CheckOptions} from '../run-checks';

export interface RegradeRequest extends CourseOption, CheckOptions, Partial<GradeOptions> {
  readonly labs?: string | undefined;
  /** This student's hand-ins are graded again even if nothing has changed. */
  readonly student?: string;
  /** Replaces the kit's own digest in tests. */
  readonly kitDigest?: string;
}

export async function courseRegradeCommand(
  labs: string | undefined, options: RegradeRequest,
): Promise<void> {
  const course = openCourse(options);
  await leave(await adviseOnFailure(journalFile(course.resultsFolder),
    () => regradeCourse(course, {...options, labs, controlAhead})));
}

/** Returns the exit code: 1 if a hand-in is still outdated. @param grade is replaced in tests. */
export function regradeCourse(
  course: CourseFolder, request: RegradeRequest, grade = runGrading,
): Promise<number> {
  const {resultsFolder, policy, file: policyFile} = course;
  const {student} = request;
  const isDryRun = request.dryRun === true;
  return withScratchFolder(async scratch => {
    const trial = isDryRun ? copyForPreview(course, scratch) : course;
    const outFolder = trial.resultsFolder;
    const labs = labsAsked(request.labs === undefined ? undefined : labNamesIn(request.labs));
    const orders = {
      ...workersAsked(request), labs, outFolder, policy, policyFile, force: student !== undefined,
      kitDigest: request.kitDigest ?? kitDigest(), keptFolder: keptFolderBeside(resultsFolder),
      verdictsFolder: path.join(resultsFolder, VERDICTS),
      isPreview: isDryRun,
      releasedVersions: releasedVersions(course.studentKitFolder),
    };
    const reporting = setUpReporting({...request, ...reportingOptionsFor(trial)});
    const change = new CourseChange(trial, {reporting});
    const before = change.journal.currentGrades();
    const choose = (grades: ClassGrades): readonly Outdated[] => (student === undefined
      ? findOutdated(grades, orders) : findOwnHandIns(grades, student, orders));
    const planner = makeSandboxPlanner([], orders, some => listKept(choose(before), some, orders));
    const run = {...orders, planner};
    const toRun = labsToRun(choose(before), labs);
    if (toRun.length > 0) await checkRegrade({...run, labs: toRun}, request, change);
    const graded = await gradeOutdated(choose(change.record()), {change, run, grade});
    const grades = change.record();
    const outdated = findOutdated(grades, isDryRun ? {...run, labs: allLabs()} : run);
    const left = choose(grades).filter(({handIn, lab, isKept}) =>
      !isKept || outdated.some(other => other.handIn === handIn && other.lab === lab));
    const untried = [...outdated, ...left];
    for (const note of [...notesOnPrograms(grades), ...notesOnGaps(grades, run)]) change.say(note);
    const summary = graded === undefined ? describeIdleRun(untried, grades) : 'Graded again.';
    if (isDryRun) {
      const reasons = graded === undefined ? [] : compare(before, grades);
      // The last line would count the untried hand-ins as unchanged.
      for (const line of reasons.slice(0, -1)) change.say(line);
      tellPreview(change, {grades, untried, summary});
    } else {
      for (const note of notesOnOutdated(untried, grades)) change.say(note);
      if (graded !== undefined) reportMoved(graded.moved, change.reporting);
      change.finish(grades, summary);
    }
    return left.length === 0 ? 0 : 1;
  });
}

/** @throws WrongUse, ControlFailed */
async function checkRegrade(
  run: ClassOptions, request: RegradeRequest, {journal}: CourseChange,
): Promise<void> {
  const doubts = await checkRun(run, request);
  if (journal.hasUnrecordedEdits()) await request.controlAhead?.(run);
  if (doubts.length > 0) keepDoubtsAboutTests(run, journal.currentGrades(), doubts);
}

/** A real run ends with the gaps that every command lists, so those are left out here. */
function notesOnGaps(grades: ClassGrades, {isPreview}: ClassOptions): readonly string[] {
  const listedLater = isPreview === true ? [] : itemTexts(findDownloadGaps(grades));
  return itemTexts(findDownloadGaps(grades, {listsAllOlder: true}))
    .filter(text => !listedLater.includes(text));
}

function describeIdleRun(untried: readonly Outdated[], grades: ClassGrades): string {
  const gaps = findDownloadGaps(grades, {listsAllOlder: true});
  const isUpToDate = [...untried, ...notesOnPrograms(grades), ...gaps].length === 0;
  return isUpToDate ? 'The grades are up to date.' : 'Nothing was graded again.';
}

/** @throws WrongUse */
function findOwnHandIns(grades: ClassGrades, student: string, today: Today): readonly Outdated[] {
  const {person, label} = findStudent(grades.people, student);
  // Every hand-in is outdated for a kit that has graded none.
  const all = findOutdated(grades, {...today, kitDigest: 'none'});
  const own = all.filter(({handIn}) => grades.people.ownersOf(handIn).includes(person));
  if (own.length === 0) throw new WrongUse(`${label} has no graded submission in these labs`);
  return own;
}

function labsToRun(outdated: readonly Outdated[], labs: readonly Lab[]): readonly Lab[] {
  return labs.filter(({number}) => outdated.some(({lab, isKept}) => isKept && lab === number));
}

/** The submissions that would be graded again on one of these labs. */
export function listKept(
  outdated: readonly Outdated[], labs: readonly Lab[], {keptFolder}: Pick<Today, 'keptFolder'>,
): readonly Submission[] {
  return outdated
    .filter(({lab, isKept}) => isKept && labs.some(({number}) => number === lab))
    .map(({handIn}) => keptSubmission(handIn, keptFolder));
}

function keptSubmission({submission, digest}: Outdated['handIn'], keptFolder: string): Submission {
  return {name: submission, path: path.join(keptFolder, checksumOf(digest))};
}

interface Means {
  readonly change: CourseChange;
  readonly run: ClassOptions & {readonly keptFolder: string};
  readonly grade: (grading: Grading) => Promise<GradedClass>;
}

/** Grades those whose files are kept. Returns undefined if there are none. */
export async function gradeOutdated(
  outdated: readonly Outdated[], {change, run, grade}: Means,
): Promise<GradedClass | undefined> {
  const kept = outdated.filter(({isKept}) => isKept);
  const regrades = new Map<Submission, Regrade>();
  for (const own of Map.groupBy(kept, ({handIn}) => String(handIn.position)).values()) {
    const {handIn} = own[0]!;
    regrades.set(keptSubmission(handIn, run.keptFolder), {handIn, labs: own.map(({lab}) => lab)});
  }
  if (regrades.size === 0) return undefined;
  const labs = labsToRun(outdated, run.labs);
  const {act = newAct({type: 'regrade', labs: labs.map(({number}) => number)})} = run;
  const {only: _only, missing: _missing, listed: _listed, ...orders} = run;
  const why = run.force === true ? '' : ', because the tests, the seeds or the kit have changed';
  change.say(`Grading ${counted(regrades.size, 'kept submission')} again${why}`);
  const before = change.journal.currentGrades().grades;
  const graded = await grade({
    ...change.reporting, submissions: [...regrades.keys()], run: {...orders, labs, act, regrades},
  });
  const after = change.journal.currentGrades().grades;
  for (const note of notesOnLostReaders(before, after, run)) change.say(note);
  for (const note of await notesOnKeptPrograms([...regrades.keys()], {...run, labs})) {
    change.say(note);
  }
  return graded;
}

/** Such a submission keeps its points and stays outdated, so its grade does not tell why. */
async function notesOnKeptPrograms(
  kept: readonly Submission[], run: ClassOptions,
): Promise<readonly string[]> {
  if (!run.labs.some(lab => lab.isFromScratch === true)) return [];
  const names = await findPrograms(kept, run);
  if (names.length === 0 || !forbidsPrograms((await planRun(run)).expected)) return [];
  return [`Not graded again, because lab 12 is not in TypeScript: ${nameList(names)}. To grade ` +
    `it, ${howToRunPrograms()}`];
}
