/**
 * `flotilla grade`: a folder of submissions in, a table and reports out.
 *
 * Promises: exit 0 when every submission was graded or refused with a reason, whatever their
 * scores; 1 when the grader itself failed on one.
 * Stopped by Ctrl-C it leaves no process and no folder, and says how to go on.
 * Read next: grade-setup.ts, for the options; grading/grade-class.ts.
 */
import os from 'node:os';
import {classGradesInFolder} from '../../points/class-grades';
import {earlierRounds} from '../../grading/earlier-attempts';
import {gradeClass} from '../../grading/grade-class';
import type {GradedClass} from '../../grading/grade-class';
import {makeSandboxPlanner, planRun} from '../../grading/sandbox-plan';
import {journalFile} from '../../journal/journal';
import {pointsByStudent} from '../../points/point-changes';
import type {StudentPoints} from '../../points/point-changes';
import type {ClassGrades} from '../../points/class-grades';
import {RunningPage, watchedBy} from '../../reports/running-page';
import {counted} from '../../../world/text-layout';
import {FolderInUse} from '../../../system/folder-lock';
import {notesOnSuggestions} from '../items/match-items';
import {keepDoubtsAboutTests, keepDownloadFindings} from '../items/download-findings';
import {tellDryRun} from './grade-dry-run';
import {GradeProgress} from './grade-progress';
import {
  classPagePath, findOpenDoubts, nameGradesFile, report, reportMoved, sayWhatIsNext,
} from './grade-report';
import type {Reporting} from './grade-reporting';
import {setUp} from './grade-setup';
import type {GradeOptions, Setup} from './grade-setup';
import {gradedScope, movesSince} from '../moved-elsewhere';
import {notesOnRules} from '../items/rules-items';
import {checkRun, warn} from '../run-checks';
import {withJudgedRoster} from './old-roster';
import {TourTable, tourEnding, tourIntroduction} from './sample-tour';
import {definedFields} from '../../../host/json';
import {tidy} from '../../../feedback/report/look';
import {exitOnSignals, STOP_SIGNALS} from '../../../system/processes/exit-on-signals.js';
import {leave, print} from '../../../cli/leave';
import {nameList} from '../../people/name-list';
import {WrongUse} from '../../../system/wrong-use';
import {labsWorthPoints} from '../../grading/run-line';
import {adviseOnFailure} from '../unfinished-acts';
import {withDownloadWarnings} from '../items/download-warnings';

/** A step that cannot be cut short, such as a trial build, gets this long after a signal. */
const STOPPING_MS = 5_000;

type Comparison = Pick<GradeOptions, 'similarity' | 'past'>;

export async function gradeCommand(
  named: string | undefined, options: GradeOptions,
): Promise<void> {
  const asked = withPlanner(await withDownloadWarnings(setUp(named, options)));
  const setup = withJudgedRoster(asked, () => classGradesInFolder(asked.outFolder));
  await adviseOnFailure(journalFile(setup.outFolder), () => gradeAndLeave(setup, options));
}

function withPlanner<Given extends Grading>(setup: Given): Given {
  const {planner = makeSandboxPlanner(setup.submissions, setup.run)} = setup.run;
  return {...setup, run: {...setup.run, planner}};
}

async function gradeAndLeave(setup: Setup, options: GradeOptions): Promise<void> {
  checkComparison(options, setup);
  const {submissions, folderShown, run: {only, shard, hasOneSeed}} = setup;
  const isTour = hasOneSeed === true && shard === undefined && options.dryRun !== true;
  if (isTour) print(...tourIntroduction(submissions.length, folderShown));
  else print(`Subject: ${counted(submissions.length, 'submission')} in ${folderShown}`);
  for (const note of setup.notes) print(note);
  const before = shard === undefined ? readEarlierPoints(setup) : [];
  if (options.dryRun === true) {
    warn(setup.rosterDoubts ?? []);
    await tellDryRun(setup);
    await leave(0);
  }
  const aboutTests = await checkRun(setup.run, options, setup.rosterDoubts);
  const tour = isTour ? new TourTable(submissions.map(({name}) => name)) : undefined;
  const graded = await runGrading(setup, tour);
  const classGrades = keepDownloadFindings(
    setup,
    keepDoubtsAboutTests(setup.run, graded, aboutTests),
    {doubts: [], warnings: setup.warnings, leftBehind: []});
  const tellSimilar = await compareCode(options, setup, classGrades);
  const code = report(
    classGrades, options.questions === true ? await withQuestions(setup, classGrades) : setup,
    {...definedFields({only}), ...tour && {table: all => tour.finish(all), countsFiles: false}});
  if (shard === undefined) reportMoved(classGrades.moved, setup);
  if (shard === undefined && !isTour) tellMoves(before, classGrades, setup);
  tellSimilar();
  if (isTour) {
    print(...tourEnding(classPagePath(setup.outFolder), nameGradesFile(setup.outFolder)));
  } else {
    const doubts = findOpenDoubts(classGrades, setup);
    sayWhatIsNext(classGrades, setup, {doubts, isInEarnest: !setup.isSample});
  }
  await leave(code);
}

/** Also prints what today's rules change in them. */
function readEarlierPoints({outFolder, isSample, look}: Setup): readonly StudentPoints[] {
  const grades = classGradesInFolder(outFolder, {withSamples: isSample});
  if (isSample) return pointsByStudent(grades);
  print(...notesOnRules(outFolder, grades).map(note => tidy(note, look)));
  return pointsByStudent(grades);
}

function tellMoves(before: readonly StudentPoints[], classGrades: GradedClass, setup: Setup): void {
  const names = gradedNames(setup);
  const {lines, verdict} =
    movesSince(before, classGrades, {scope: gradedScope(labsWorthPoints(setup.run), names)});
  const said = [...notesOnSuggestions(classGrades, names), ...lines];
  for (const line of [...said, ...before.length === 0 ? [] : [verdict]]) {
    print(tidy(line, setup.look));
  }
}

/** The names of the submissions that a run looks at. */
export function gradedNames({submissions, run}: Setup): ReadonlySet<string> {
  return run.only ?? new Set(submissions.map(({name}) => name));
}

async function withQuestions(setup: Setup, {grades}: GradedClass): Promise<Setup> {
  const {askForInterviews} = require('./interviews') as typeof import('./interviews');
  return {...setup, files: {...setup.files, questions: await askForInterviews(setup, grades)}};
}

/** @throws WrongUse */
export function checkComparison({similarity, past = []}: Comparison, {fileNames}: Setup): void {
  if (past.length > 0 && similarity !== true) {
    throw new WrongUse('--past names former classes to compare code with: give --similarity, too');
  }
  for (const folder of past) comparing().requireSubmissions(folder, fileNames);
}

/** Keeps the similar pairs for the reports, and returns a function that prints them. */
export async function compareCode(
  {similarity, past = []}: Comparison, setup: Setup, grades: ClassGrades,
): Promise<() => void> {
  if (similarity !== true) return () => undefined;
  const {keepSimilarPairs} = require('./grade-similarity') as typeof import('./grade-similarity');
  return await keepSimilarPairs(past, setup, grades);
}

/** Loaded only where code is compared: it takes a compiler with it. */
function comparing(): typeof import('./similarity') {
  return require('./similarity') as typeof import('./similarity');
}

export type Grading = Pick<Setup, 'submissions' | 'run' | keyof Reporting>;

/** Ends the process when the run was stopped or could not write. */
export async function runGrading(given: Grading, tour?: TourTable): Promise<GradedClass> {
  const setup = withPlanner(given);
  const stopper = new AbortController();
  const progress = new GradeProgress(setup.look, setup.isWatched, tour);
  const leaveStopped = (): Promise<never> => {
    const kept = `What is done (${progress.done}) is kept in ${setup.outShown}/: the same ` +
      'command goes on from there.';
    print(`Stopped. ${setup.run.isPreview ? 'This was a dry run: nothing is recorded.' : kept}`);
    return leave(128 + os.constants.signals[stopper.signal.reason as NodeJS.Signals]);
  };
  const stop = (signal: NodeJS.Signals): void => {
    stopper.abort(signal);
    setTimeout(() => void leaveStopped(), STOPPING_MS);
  };
  exitOnSignals();
  for (const signal of STOP_SIGNALS) process.on(signal, stop);
  try {
    progress.onSandboxSearch();
    const earlier = await earlierRounds(setup.submissions, setup.run);
    if (earlier.length > 0) {
      // A run without a sandbox stops here, before it announces any grading.
      await planRun(setup.run);
      print('Earlier submissions are graded first, because a later one is late, unreadable, ' +
        `withdrawn, untouched or of another lab: ${nameList([...earlier.at(-1)!.only])}`);
    }
    for (const [index, {submissions, only}] of earlier.entries()) {
      const watcher = progress.watchEarlierRound(index + 1, earlier.length);
      await gradeClass(submissions, {...setup.run, only, watcher, signal: stopper.signal});
    }
    return await gradeClass(setup.submissions, {
      ...setup.run, signal: stopper.signal,
      // Shards have no report of their own.
      watcher: setup.run.shard === undefined
        ? watchedBy(progress, new RunningPage(setup.outFolder)) : progress,
    });
  } catch (error) {
    if (stopper.signal.aborted) return await leaveStopped();
    if (error instanceof FolderInUse) {
      throw new WrongUse(`another run is writing to ${setup.outShown}/ (${error.message})`);
    }
    throw error;
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, stop);
  }
}
