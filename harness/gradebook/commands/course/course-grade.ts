/**
 * `flotilla course grade` and `course merge`: `grade` with a course's settings.
 *
 * Promises: a shard writes only its own journal, so many may share the folder.
 * Read next: grade/grade.ts, which does the grading; course-reports.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {exitOnSignals} from '../../../system/processes/exit-on-signals.js';
import {leave} from '../../../cli/leave';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {currentGrades} from '../../course-folder/course-journal';
import {openDownload, withScratchFolder} from '../../course-folder/download';
import {conflictedCopies} from '../../course-folder/sharing';
import {copyFindings} from '../../reports/findings';
import {listClassRows} from '../../reports/anonymous-view';
import {labStatesInWords} from '../../reports/lab-states';
import {newAct} from '../../journal/acts';
import type {ClassGrades} from '../../points/class-grades';
import {controlAhead} from '../../grading/grade-class';
import type {ClassOptions, GradedClass} from '../../grading/grade-class';
import {journalFile, lockResults} from '../../journal/journal';
import {FETCHED_SOURCE, isFetched} from '../../journal/worksheets';
import {copyKeptFiles, keptFolderBeside, readNamedChecksums} from '../../journal/kept-files';
import {kitDigest} from '../../grading/kit-digest';
import {makeSandboxPlanner} from '../../grading/sandbox-plan';
import type {SandboxPlanner} from '../../grading/sandbox-plan';
import {findOutdated, notesOnOutdated} from '../../grading/outdated';
import type {Today} from '../../grading/outdated';
import {areReportsBehind} from '../../reports/writing/report-stamp';
import {writeReports} from '../../reports/reports';
import {labNamesIn} from '../../../handout/choice';
import {allLabs} from '../../../scenario/labs';
import {checksumOf} from '../../../runner/submission/checksum';
import {takeMoodleToken} from '../../../system/moodle-token';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import {labsWorthPoints} from '../../grading/run-line';
import {notesOnDateOrder} from '../../inputs/lists/date-order';
import {
  isYearless, makeDueDateLister, notesOnYears, readYearless,
} from '../../inputs/lists/yearless-times';
import {CourseClock} from '../../model/course-clock';
import {courseMoment, labClock} from '../../model/lateness';
import {worthOf} from '../../../grade/model/policy';
import {VERDICTS} from '../../../grade/verdicts/verdicts-folder';
import type {Fetched} from '../../moodle/fetched-work';
import {naming} from '../../people/name-list';
import {itemTexts} from '../../reports/items/wording';
import {journalFilesOf, merge} from '../../upkeep/merge';
import {absorbShards, gatherInto, shardJournalsBeside} from '../../upkeep/one-journal';
import {actInWords} from '../act-words';
import {dueDateFrom} from './course-adjust';
import {findConfirmedScope} from './course-confirm';
import {withFetchedDownload} from './course-fetch';
import {notesOnClass} from '../items/course-notes';
import {copyForPreview, COURSE_UNCHANGED, tellPreview} from './course-preview';
import {gradeOutdated, listKept} from './course-regrade';
import {reportCourse} from './course-report';
import {CourseChange, reportingOptionsFor} from './course-reports';
import {listLeftBehind, notesOnDownload} from './course-withdraw';
import {doubtsAboutDownload} from './download-doubts';
import {keepDoubtsAboutTests, keepDownloadFindings} from '../items/download-findings';
import {checkComparison, compareCode, gradedNames, runGrading} from '../grade/grade';
import {tellFilesToGrade} from '../grade/grade-dry-run';
import {labsAsked} from '../grade-options';
import {report, reportMoved} from '../grade/grade-report';
import type {Reporting} from '../grade/grade-reporting';
import {setUp} from '../grade/grade-setup';
import type {CourseSource, GradeOptions, Setup} from '../grade/grade-setup';
import {withJudgedRoster} from '../grade/old-roster';
import {notesOnJoiners} from '../items/joiners';
import {bringsWitness} from '../items/missing-work';
import {gradedScope, mergedScope} from '../moved-elsewhere';
import type {Scope} from '../moved-elsewhere';
import {checkRun, isAtTerminal, isConfirmed, warn} from '../run-checks';
import {findTeamItems} from '../items/team-items';
import {adviseOnFailure} from '../unfinished-acts';
import {withDownloadWarnings} from '../items/download-warnings';
import {notesOnFetch} from '../items/fetch-items';
import {withTimedAbsences} from './timed-absences';
import {releasedVersions} from '../handout/unreleased';
import type {CheckOptions} from '../run-checks';
import {askAboutZeros} from './zero-question';
import type {Dialogue} from './zero-question';

export interface CourseGradeOptions
  extends CourseOption, CheckOptions, Omit<GradeOptions, 'out' | 'lab' | 'policy'> {
  readonly at?: string;
}

export interface GradeRequest extends CourseGradeOptions {
  /** '1', '1-2' or 'log,network'. */
  readonly labs: string;
  readonly download: string;
  /** It is present if the kit has fetched the download from the assignment with this title. */
  readonly fetched?: Fetched & {readonly title: string};
  /** It is present if somebody is there to answer. */
  readonly ask?: Dialogue['ask'];
}

type Grader = typeof runGrading;

export async function courseGradeCommand(
  labs: string, download: string | undefined, options: CourseGradeOptions,
): Promise<void> {
  exitOnSignals();
  const course = openCourse(options);
  const request = {...options, labs, controlAhead, ...isAtTerminal() && {ask: isConfirmed}};
  const grade = (whole: GradeRequest): Promise<number> =>
    adviseOnFailure(journalFile(course.resultsFolder), () => gradeCourse(course, whole));
  await leave(await (download === undefined
    ? withFetchedDownload(course, {...request, token: takeMoodleToken()}, grade)
    : grade({...request, download})));
}

/** Returns the exit code. @param grade is replaced in tests. */
export function gradeCourse(
  course: CourseFolder, request: GradeRequest, grade = runGrading,
): Promise<number> {
  return withScratchFolder(async scratch => {
    const asked = await withDownloadWarnings(await setUpCourse(course, request, scratch));
    checkComparison(request, asked);
    const change = new CourseChange(course, {reporting: asked});
    const setup = withJudgedRoster(asked, () => change.journal.currentGrades());
    const source = request.fetched ? `Moodle's ${request.fetched.title}` : request.download;
    change.say(`${counted(setup.submissions.length, 'submission')} in ${source}`);
    for (const note of setup.notes) change.say(note);
    const doubts = await doubtsAboutDownload(setup, course.classList().members);
    const stopping = [...doubts, ...setup.rosterDoubts ?? []];
    if (request.dryRun === true) {
      warn(stopping);
      if (stopping.length > 0) change.say('The real run needs --anyway.');
      await previewGrading(course, setup, {request, grade});
      return 0;
    }
    const aboutTests = await checkRun(setup.run, request, stopping);
    const warned = {doubts, warnings: setup.warnings};
    if (setup.run.shard !== undefined) {
      const graded =
        await grade({...setup, run: withMissingWork(setup, change.journal.currentGrades())});
      const listing = setup.isOneSubmission === true ? {} : {listedAt: graded.run.at!};
      keepDoubtsAboutTests(setup.run, graded, aboutTests);
      keepDownloadFindings(setup, graded, {...warned, ...listing, leftBehind: []});
      change.say('This shard is done. When all are: npx flotilla course merge');
      return graded.grades.some(({slips}) => slips.length > 0) ? 1 : 0;
    }
    if (change.journal.hasUnrecordedEdits()) {
      await request.controlAhead?.(setup.run, setup.submissions);
    }
    change.journal.record(undefined, undefined, setup.run.act);
    const {grades: graded, run, moved} = await gradeAndUpdate(course, setup, {change, grade});
    const grades = keepDownloadFindings(setup, keepDoubtsAboutTests(setup.run, graded, aboutTests),
      {...warned, leftBehind: listLeftBehind(graded, setup)});
    const tellSimilar = await compareCode(request, setup, grades);
    const code = report(grades, askForGradedLabs(setup, change), {only: gradedNames(setup)});
    reportMoved(moved, setup);
    for (const note of notesOnGrading(grades, setup, run)) change.say(note);
    for (const line of request.fetched ? notesOnJoiners(course, grades) : []) change.say(line);
    tellSimilar();
    await finishGrading(grades, setup, {change, ask: request.ask});
    return code;
  });
}

/** The reports are written before the question, because the answer may take hours. */
async function finishGrading(
  graded: ClassGrades, setup: Setup,
  {change, ask}: {readonly change: CourseChange; readonly ask: GradeRequest['ask']},
): Promise<void> {
  const labs = labsWorthPoints(setup.run);
  const scopes = [gradedScope(labs, gradedNames(setup))];
  const zeros = ask && await askAboutZeros(setup, graded, {ask, say: line => change.say(line)});
  const grades = zeros === undefined ? graded : change.record(zeros);
  if (zeros !== undefined) {
    const {outFolder, makers, files, readLatest, recordGiven} = askForGradedLabs(setup, change);
    const context = {...files, tell: () => undefined};
    writeReports(grades, {outFolder, makers, context, readLatest, recordGiven});
    change.say(`${actInWords(zeros)}. To take these zeros back, run: course undo`);
    scopes.push(findConfirmedScope(zeros, grades));
  }
  const scope: Scope = (student, cell) => scopes.some(includes => includes(student, cell));
  change.tellMoves(grades, countsInWords(grades, labs), {scope});
}

/** @param grades are those before the grading, with today's class list and policy. */
function withMissingWork(setup: Setup, grades: ClassGrades): ClassOptions {
  if (setup.run.act === undefined) return setup.run;
  const act = withTimedAbsences(setup.run.act, setup, grades);
  return {...setup.run, act, bringsWitness: bringsWitness(act, grades)};
}

function askForGradedLabs(setup: Setup, {reporting}: CourseChange): Reporting {
  const labsRequest = {labs: labsWorthPoints(setup.run)};
  return {...reporting, files: {...reporting.files, labsRequest}};
}

function notesOnGrading(grades: ClassGrades, setup: Setup, today: Today): readonly string[] {
  const labs = labsWorthPoints(setup.run);
  const hint = labs.every(lab => isFetched(grades.acts, lab)) ? '' : ' (--at corrects a time)';
  return [
    ...notesOnClass(grades, gradedNames(setup)), ...notesOnDownload(grades, setup),
    ...notesOnFetch(grades, setup), ...itemTexts(findTeamItems(grades)),
    ...notesOnOutdated(findOutdated(grades, today), grades),
    ...naming(`Another submission counts instead of the one just graded${hint}`,
      [...gradedNames(setup)].flatMap(name => describeOutranked(name, labs, grades))),
  ];
}

/** Grades the download, and then the outdated hand-ins of its labs. It writes no reports. */
async function gradeAndUpdate(
  course: CourseFolder, setup: Setup, {change, grade}: {change: CourseChange; grade: Grader},
): Promise<{grades: ClassGrades; run: Today; moved: GradedClass['moved']}> {
  takeInShards(course);
  const readGrades = (): ClassGrades => change.journal.recordedGrades()!;
  const graded =
    await grade({...setup, run: {...withMissingWork(setup, readGrades()), readGrades}});
  const run = {...setup.run, keptFolder: setup.run.keptFolder!, kitDigest: graded.kitDigest};
  const outdated = run.only === undefined ? findOutdated(graded, run) : [];
  const regraded = await gradeOutdated(outdated, {change, run, grade});
  return {grades: change.record(), run, moved: regraded?.moved ?? graded.moved};
}

function previewGrading(
  course: CourseFolder, setup: Setup, {request, grade}: {request: GradeRequest; grade: Grader},
): Promise<void> {
  return withScratchFolder(async scratch => {
    const names = new Set(await tellFilesToGrade(setup, {isCourse: true}));
    const copy = copyForPreview(course, scratch);
    const outFolder = copy.resultsFolder;
    const {shard, ...wholeRun} = setup.run;
    const trial: Setup = {...setup, outFolder, run: {
      ...wholeRun, outFolder, keptFolder: keptFolderBeside(outFolder), isPreview: true,
      verdictsFolder: path.resolve(request.verdicts ?? path.join(course.resultsFolder, VERDICTS)),
      ...shard === undefined ? {} : {only: names},
    }};
    const change = new CourseChange(copy, {reporting: trial});
    try {
      await checkRun(trial.run, {...request, anyway: true});
      change.journal.record();
      const {grades, run, moved = []} = await gradeAndUpdate(copy, trial, {change, grade});
      for (const {submission, lab, because} of moved) {
        for (const reason of because) change.say(`${submission}, lab ${lab}: ${reason}`);
      }
      const notes = [
        ...notesOnClass(grades, names), ...notesOnDownload(grades, trial),
        ...notesOnFetch(grades, trial),
      ];
      for (const note of notes) change.say(note);
      const untried = findOutdated(grades, {...run, labs: allLabs()});
      const summary = countsInWords(grades, labsWorthPoints(setup.run));
      tellPreview(change, {grades, untried, summary});
    } catch (error) {
      // The list of files is also of use on a machine that cannot grade.
      if (!(error instanceof WrongUse)) throw error;
      change.say(`The points are unknown: ${error.message}`);
      change.say(COURSE_UNCHANGED);
    }
  });
}

async function setUpCourse(
  course: CourseFolder, {labs, download, at, fetched, ...options}: GradeRequest, scratch: string,
): Promise<Setup> {
  const asked = labsAsked(labNamesIn(labs));
  const free = asked.find(lab => worthOf(course.policy, lab) === 0);
  if (free !== undefined) {
    throw new WrongUse(`lab ${free.number} is worth 0 points: set labs.${free.number}.points in ` +
      'course.json');
  }
  const lab = asked.map(({number}) => String(number));
  const time = readGivenTime(at, asked.map(({number}) => number), course);
  const {members, staff = [], notes, exportNotes = [], teamNotes = []} = course.classList();
  const {fileNames = course.policy.fileNames} = options;
  const {folder, alone, notes: ofOpening} = await openDownload(download, scratch, {
    fileNames, clock: CourseClock.of(course.policy), classList: members, roster: options.roster,
    listSenders: () => [...currentGrades(course).people.everybody.values()].flat(),
  });
  const ofZip = [...ofOpening, ...fetched?.warnings ?? []];
  if (alone !== undefined && options.similarity === true) {
    throw new WrongUse('--similarity needs the download of the whole class');
  }
  const setup = setUp(folder, {
    ...reportingOptionsFor(course, options), ...options, lab,
    policy: path.relative(process.cwd(), course.file),
    ...options.moodle !== undefined && lab.length === 1 ? {moodleLab: lab[0]!} : {},
  }, {
    classList: members, staff, labs: lab.map(Number), ...time,
    shown: fetched ? FETCHED_SOURCE : download, fetched,
    ...alone === undefined ? {} : {alone},
  });
  const run = {
    ...setup.run, keptFolder: keptFolderBeside(course.resultsFolder),
    releasedVersions: releasedVersions(course.studentKitFolder),
    planner: makeCoursePlanner(course, setup),
  };
  const ofDate = notesOnDateOrder([{cells: [{place: '--at', text: at ?? ''}]}], asked, run.policy);
  const warnings = [...ofZip, ...ofDate, ...setup.warnings];
  const allNotes = [...notes, ...exportNotes, ...teamNotes, ...ofZip, ...ofDate, ...setup.notes];
  return {...setup, run, warnings, notes: [...allNotes, ...notesOnYears(time.yearless ?? [])]};
}

/** @throws ListMistake */
function readGivenTime(
  at: string | undefined, labs: readonly number[], {policy}: CourseFolder,
): Pick<CourseSource, 'submittedAt' | 'yearless'> {
  if (at === undefined) return {};
  if (!isYearless(at)) return {submittedAt: dueDateFrom(at, '--at', policy)};
  const dueDates = makeDueDateLister(policy, labs)();
  const time = readYearless({place: '--at', text: at}, {clock: CourseClock.of(policy), dueDates});
  return {submittedAt: time.moment, yearless: [time]};
}

/** The plan also covers the outdated hand-ins, which are graded after the download. */
function makeCoursePlanner(course: CourseFolder, {submissions, run}: Setup): SandboxPlanner {
  return makeSandboxPlanner(submissions, run, labs => {
    if (run.only !== undefined || run.shard !== undefined) return [];
    const keptFolder = keptFolderBeside(course.resultsFolder);
    const today = {labs, keptFolder, policy: run.policy, kitDigest: kitDigest()};
    return listKept(findOutdated(currentGrades(course), today), labs, today);
  });
}

/** Names the submissions that count instead of the newest one under this name, if any do. */
function describeOutranked(
  name: string, labs: readonly number[], grades: ClassGrades,
): readonly string[] {
  const counting = grades.grades.flatMap(grade => grade.labs.flatMap(({lab, checksum, handIns}) => {
    if (handIns === undefined || !labs.includes(lab)) return [];
    const given = grades.standingOf(grade).handIns.findLast(({submission}) => submission === name);
    if (given?.asked.includes(lab) !== true || checksumOf(given.digest) === checksum) return [];
    const time = handIns.find(({isCounted}) => isCounted)?.submittedAt;
    const when = time === undefined ? '' : ` from ${courseMoment(time, labClock(grade, lab))}`;
    return `lab ${lab} counts checksum ${checksum}${when}`;
  }));
  return counting.length === 0 ? [] : [`${name} (${[...new Set(counting)].join('; ')})`];
}

function countsInWords(grades: ClassGrades, labs: readonly number[]): string {
  const counts = labStatesInWords(listClassRows(grades).listRows(labs), labs);
  return `${labs.length === 1 ? 'Lab' : 'Labs'} ${labs.join(', ')}: ${counts}.`;
}

/** @param others journals from elsewhere. */
function takeInShards({resultsFolder}: CourseFolder, others: readonly string[] = []): void {
  const file = journalFile(resultsFolder);
  const act = newAct({type: 'merge'});
  const unlock = lockResults(file);
  try {
    absorbShards(file, act);
    gatherInto(file, others, [], act);
  } finally {
    unlock();
  }
}

export async function courseMergeCommand(
  folders: readonly string[], options: CourseOption,
): Promise<void> {
  const course = openCourse(options);
  await leave(await adviseOnFailure(journalFile(course.resultsFolder),
    () => mergeIntoCourse(course, folders)));
}

/** Returns the exit code. @param folders of results, or copies of the course. */
export function mergeIntoCourse(course: CourseFolder, folders: readonly string[]): number {
  const change = new CourseChange(course);
  const file = journalFile(course.resultsFolder);
  const others = folders.flatMap(folder => journalFilesOf(
    fs.existsSync(path.join(folder, 'results')) ? path.join(folder, 'results') : folder));
  const copies = conflictedCopies(file);
  const beside = shardJournalsBeside(file);
  const all = [...new Set([...beside, ...others.map(one => path.resolve(one))])]
    .filter(one => one !== file && !copies.includes(one));
  if (all.length + copies.length === 0) {
    // A merge that failed on its reports has used up the shards' journals.
    const isBehind = areReportsBehind(course.resultsFolder, change.journal.recordedGrades());
    if (isBehind) return reportCourse(course);
    throw new WrongUse('there is nothing to merge: no shard has left a journal in results/, and ' +
      'no other folder was named');
  }
  const shards = all.filter(one => path.basename(one) !== path.basename(file));
  const {missingShards = [], notes = []} = shards.length === 0 ? {} : merge(shards);
  for (const note of notes) change.say(note);
  if (missingShards.length > 0) {
    change.say(`Missing shards: ${missingShards.join(', ')}. Nothing was merged.`);
    return 1;
  }
  const scope = mergedScope(file, [...all, ...copies]);
  change.journal.record();
  takeInShards(course, all.filter(one => !beside.includes(one)));
  const keptFolder = keptFolderBeside(course.resultsFolder);
  const named = readNamedChecksums([file]);
  for (const other of all) copyKeptFiles(keptFolderBeside(path.dirname(other)), keptFolder, named);
  const grades = change.record();
  copyFindings(all.map(other => path.dirname(other)), course.resultsFolder, grades);
  const code = report(grades, change.reporting);
  for (const note of notesOnClass(grades)) change.say(note);
  for (const note of itemTexts(findTeamItems(grades))) change.say(note);
  change.tellMoves(grades, `Merged ${counted(all.length + copies.length, 'journal')}.`, {scope});
  return grades.absent.length > 0 ? 1 : code;
}
