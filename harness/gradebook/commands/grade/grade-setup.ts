/**
 * What `flotilla grade` was asked to do, checked before anything is graded.
 *
 * Promises: whatever is wrong with an option is said in one line that says what would be right.
 * Read next: grade.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {defaultJobs, JOBS_MAX} from '../../grading/default-jobs';
import {
  FIRST_SAMPLE, isSampleGradedOn, isSamplesFolder, SAMPLE_LABS, samplesFolder,
} from '../../grading/make-samples';
import {studentsListedIn} from '../../reports/formats/gradebook-people';
import {recordWorksheet} from '../../reports/formats/moodle-record';
import {newAct} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {RosterWarning} from '../../journal/doubts';
import {notesOnSharedAddresses, refuseContradictions} from '../../people/contradictions';
import {ForgottenFilter} from '../../people/forgotten-filter';
import {HandIns} from '../../journal/hand-ins';
import {journalFile, journalsIn} from '../../journal/journal';
import {readActLines} from '../../journal/journal-lines';
import {isSampleRun} from '../../journal/sample-runs';
import {hasReplacedWorksheet, REPLACED_WORKSHEET} from '../../journal/worksheets';
import {withLooseFiles} from '../../people/loose-files';
import {gatherRecords} from '../../people/recorded-names';
import {withoutStaff} from '../../people/staff-uploads';
import {makeTeamWorkTest} from '../../people/team-uploads';
import type {Sources, WhoIsWho} from '../../people/who-is-who';
import type {Lab} from '../../../scenario/labs';
import type {Member} from '../../journal/journal';
import type {ClassOptions} from '../../grading/grade-class';
import {tidy} from '../../../feedback/report/look';
import {fittingPattern, notesOnFolder, submissionsNamed} from '../class-named';
import {labsAsked, notesOnOffsets, notesOnWorth, policyHere} from '../grade-options';
import {makeWritableFolder, setUpReporting} from './grade-reporting';
import type {Reporting, ReportingOptions} from './grade-reporting';
import {nameList, naming} from '../../people/name-list';
import {definedFields} from '../../../host/json';
import {wholeNumber} from '../../../cli/options';
import {notesOnCopies, whoIsWho} from '../../people/who-is-who';
import type {TimeFlags} from './required-times';
import {foreseeRun} from '../course/coming-run';
import {computedOnce} from '../../../system/computed-once';
import {makeDeadlineFinder} from './own-deadlines';
import {refuseResultsInClass} from './results-folder';
import {sandboxAsked} from '../sandbox-options';
import type {SandboxFlags} from '../sandbox-options';
import {WrongUse} from '../../../system/wrong-use';
import {notesOnDateOrder} from '../../inputs/lists/date-order';
import {refuseDistantTimes} from '../../inputs/lists/yearless-times';
import type {YearlessTime} from '../../inputs/lists/yearless-times';
import {isCalled, readWithRecords} from '../../../grade/intake/class-folder';
import type {Submission} from '../../../grade/intake/submission';
import {parseShard, shardFrom} from '../../journal/shards';
import {listGivenTimes} from '../../journal/old-times';
import {studentsOf} from '../../../grade/model/grade';
import {dueDatesIn, worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {
  namedAs, notesOnLostSettings, notesOnStudents, notesOnTimes, withOwnNames,
} from '../../points/policy-notes';
import {withWorksheet} from '../../reports/formats/moodle-times';
import {listFetchedStudents, withFetchedTimes} from '../../moodle/fetched-work';
import type {Fetched} from '../../moodle/fetched-work';

/** Such a note says how the download was read, or tells what the reports show anyway. */
const MERE_INFORMATION = [
  /^(?:Ignored, |In the roster, |Gradescope's export| )| are those of | are not used: |--readmit/,
  / has no year, and is read as |^Without a year, /,
];

export interface GradeOptions extends ReportingOptions, SandboxFlags, TimeFlags {
  readonly jobs?: string;
  readonly only?: readonly string[];
  readonly lab?: readonly string[];
  readonly force?: boolean;
  readonly verdicts?: string;
  readonly shard?: string;
  readonly policy?: string;
  readonly roster?: string;
  readonly fileNames?: string;
  readonly similarity?: boolean;
  readonly anyway?: boolean;
  /** Questions to ask in person, on the instructor's pages. */
  readonly questions?: boolean;
  readonly past?: readonly string[];
}

export interface Setup extends Reporting {
  readonly submissions: readonly Submission[];
  readonly folder: string;
  readonly folderShown: string;
  /** The pattern by which the folder's names were read. */
  readonly fileNames: string | undefined;
  /** Whether they are the kit's own, which nobody grades in earnest. */
  readonly isSample: boolean;
  /** True if a course was given one submission, and no download of the class. */
  readonly isOneSubmission?: boolean;
  /** The roster's lines for which the download has nothing. */
  readonly unusedLines?: WhoIsWho['unused'];
  /** The roster's times that had no year. */
  readonly yearless?: WhoIsWho['yearless'];
  readonly run: ClassOptions;
  /** To be said before the run. */
  readonly notes: readonly string[];
  /** These of the notes say that a part of the download may be misread. */
  readonly warnings: readonly string[];
  /** These stop the run, because its roster would bring back an earlier owner or excuse. */
  readonly rosterDoubts?: readonly string[];
  readonly notInRoster?: RosterWarning | undefined;
}

/** The facts that `course grade` adds to the options of `grade`. */
export interface CourseSource {
  /** The numbers of the labs to grade. */
  readonly labs?: readonly number[];
  readonly classList: readonly Member[];
  /** Their uploads are ignored. */
  readonly staff?: readonly Member[];
  /** The download as the instructor named it. */
  readonly shown: string;
  /** The one submission to grade, whatever else its folder holds. */
  readonly alone?: Submission;
  /** ISO 8601: the time that --at gives to all submissions. */
  readonly submittedAt?: string | undefined;
  /** It has that time too, if --at gave no year. */
  readonly yearless?: readonly YearlessTime[];
  /** It is present if the kit has fetched the download from Moodle. */
  readonly fetched?: Fetched | undefined;
}

export function setUp(
  named: string | undefined, given: GradeOptions, course?: CourseSource,
): Setup {
  const setup = readSetup(named, given, course);
  const {submissions, run, yearless = []} = setup;
  const foresee = computedOnce(() => foreseeRun(setup, course?.classList ?? []));
  refuseDistantTimes([...yearless, ...course?.yearless ?? []],
    {submissions, labs: run.labs.map(({number}) => number)},
    makeDeadlineFinder(setup, foresee),
    ({name}, lab) => listGivenTimes(foresee().handIns.of(name), lab));
  return setup;
}

function readSetup(named: string | undefined, given: GradeOptions, course?: CourseSource): Setup {
  const {isSample, folder, options} = findClass(named, given);
  const {policy: asked, notes: ofPolicy, ...from} = policyHere(options.policy, options.out);
  const {fileNames = fittingPattern(folder, asked.fileNames)} = given;
  const {classList = [], staff = [], fetched} = course ?? {};
  const labs = labsAsked(options.lab ?? (isSample ? SAMPLE_LABS : undefined));
  const numbers = labs.map(({number}) => number);
  const sources = {folder, roster: options.roster, policy: asked, classList, labs: numbers};
  const {all, notes: ofFolder} = listFolder(named, sources, {course, fileNames, labs, options});
  const only = onlyThose(all.submissions, options.only);
  const shard = options.shard === undefined ? shardFrom(process.env) : parseShard(options.shard);
  const [workers, reporting] = [workersAsked(options), setUpReporting(options)];
  const {files} = reporting;
  const inGradebooks =
    [...fetched ? listFetchedStudents(fetched) : [], ...studentsListedIn(files, all.submissions)];
  const filter = forgottenIn(options.out, [...classList, ...all.submissions, ...inGradebooks]);
  const download = withoutStaff(filter.filterDownload(all), {classList, staff, inGradebooks});
  const {submissions: known, absent, elsewhere} = download;
  const policy = withOwnNames(filter.filterPolicy(asked), known);
  const {submissions, notes: ofTimes} = withTimes(known, {files, policy, course, labs});
  const listed = filter.filterList(inGradebooks);
  checkAgainstLists(download, listed, course);
  const ofEntries = course ? [] : notesOnLostSettings(filter.filterPolicy(asked), known);
  const ofDates = notesOnDateOrder(all.timeColumns ?? [], labs, policy);
  const ofDownload = [...ofFolder, ...notesOnOwners(download, course), ...ofDates];
  const grading = gradingAct(course?.shown ?? folder, labs, policy, options);
  const {act, notes: ofSheet} =
    withDates(grading, reporting, {fetched, submissions, policy, filter});
  const said = [
    ...shard === undefined ? [] : [`Shard ${shard.index} of ${shard.count}`],
    ...ofPolicy, ...notesOnWorth(options.lab, policy), ...notesOnOffsets(policy), ...ofDownload,
    ...course ? [] : notesOnStudents(policy, [...submissions, ...listed].map(namedAs)),
    ...ofEntries, ...ofTimes, ...notesOnTimes(submissions, labs, policy), ...ofSheet,
  ];
  return {
    ...reporting, submissions, folder, isOneSubmission: course?.alone !== undefined, fileNames,
    folderShown: path.relative(process.cwd(), folder) || '.', isSample, unusedLines: all.unused,
    run: {
      ...from, labs, policy, outFolder: reporting.outFolder, ...workers, listed, isSample, act,
      ...isSample ? sampleSettings(options, from.policyFile) : {},
      ...options.roster === undefined ? {} : {missing: [...absent, ...elsewhere]},
      ...verdictsAsked(options), keepsCopies: true,
      ...definedFields({shard, only: only && withAliases(only, filter)}),
    },
    notes: said.map(line => tidy(line, reporting.look)),
    warnings: chooseWarnings([...ofDownload, ...ofEntries, ...ofTimes], filter),
    notInRoster: findNotInRoster(download, course), yearless: all.yearless,
  };
}

/** Without a folder's name, the class is the kit's samples. */
function findClass(
  named: string | undefined, given: GradeOptions,
): Pick<Setup, 'isSample' | 'folder'> & {readonly options: GradeOptions} {
  if (named === undefined || isSamplesFolder(path.resolve(named))) {
    return {isSample: true, folder: samplesFolder(), options: besideRealClass(given)};
  }
  const folder = path.resolve(named);
  return {isSample: false, folder, options: outsideClass(given, folder)};
}

function checkAgainstLists(
  download: WhoIsWho, listed: readonly Member[], course: CourseSource | undefined,
): void {
  refuseContradictions(download, listed, 'the gradebook');
  refuseContradictions(download, course?.classList ?? [], 'students.csv');
}

function sampleSettings(
  {lab}: GradeOptions, policyFile: string | undefined,
): Pick<ClassOptions, 'isGradedOn' | 'hasOneSeed' | 'firstName'> {
  if (lab !== undefined) return {};
  return {
    isGradedOn: isSampleGradedOn, hasOneSeed: policyFile === undefined, firstName: FIRST_SAMPLE,
  };
}

/** The journal keeps the warnings, so none may name a forgotten student. */
function chooseWarnings(notes: readonly string[], filter: ForgottenFilter): readonly string[] {
  return notes.filter(note =>
    !MERE_INFORMATION.some(form => form.test(note)) && filter.filterText(note) === note);
}

function verdictsAsked({verdicts, dryRun}: GradeOptions): Pick<ClassOptions, 'verdictsFolder'> {
  if (verdicts === undefined || dryRun === true) return {};
  return {verdictsFolder: makeWritableFolder(verdicts, 'keep verdicts in')};
}

function withAliases(names: ReadonlySet<string>, filter: ForgottenFilter): ReadonlySet<string> {
  const named = [...names].map(name => ({name}));
  return new Set(filter.filterList(named).map(({name}) => name));
}

function notesOnOwners(
  download: WhoIsWho, course: CourseSource | undefined,
): readonly string[] {
  const {submissions, notes, absent} = download;
  const hasTeamWork = makeTeamWorkTest(submissions, course);
  const idle = absent.filter(line => !studentsOf(line).some(hasTeamWork));
  return [
    ...notesOnCopies(submissions), ...notes,
    ...naming('In the roster, but nothing was handed in', idle.map(({name}) => name)),
    ...[findNotInRoster(download, course)?.warning ?? []].flat(),
    ...notesOnSharedAddresses([...submissions, ...absent].flatMap(studentsOf)),
  ];
}

/** The class list says who the others are, and a course lists the senders whom it lacks. */
function findNotInRoster(
  {unknown}: WhoIsWho, course: CourseSource | undefined,
): RosterWarning | undefined {
  const names = course?.classList.length ? [] : unknown;
  const [warning] = naming('Handed in, but not in the roster', names);
  return warning === undefined ? undefined : {warning, names};
}

export function forgottenIn(
  results: string, known: readonly (Member | Submission)[],
): ForgottenFilter {
  const isFolder = fs.existsSync(results) && fs.statSync(results).isDirectory();
  return new ForgottenFilter(isFolder ? journalsIn(results) : [], known);
}

/** Canvas marks work by one due date. That is the last lab's, which earlier labs may share. */
function listMarkedLabs(labs: readonly Lab[], policy: Policy): readonly number[] {
  const graded = labs.filter(lab => worthOf(policy, lab) > 0).map(({number}) => number);
  const findDueMs = (lab: number): number => Date.parse(dueDatesIn(policy, lab)[0] ?? '') || 0;
  return graded.filter(lab => findDueMs(lab) === findDueMs(Math.max(...graded)));
}

function withTimes(download: readonly Submission[], {files, policy, course, labs}: {
  files: Reporting['files']; policy: Policy; course: CourseSource | undefined; labs: readonly Lab[];
}): Pick<Setup, 'submissions' | 'notes'> {
  const markedFor = listMarkedLabs(labs, policy);
  const known = download.map(one => (one.isMarkedLate === undefined ? one : {...one, markedFor}));
  const submittedAt = course?.submittedAt;
  if (submittedAt === undefined) return withWorksheet(known, files.moodle, policy);
  const submissions = known.map(({submittedAtByLab: _byLab, ...submission}) =>
    ({...submission, submittedAt, isTimeByRoster: true as const, isTimeTyped: true as const}));
  return {submissions, notes: []};
}

interface Reading {
  readonly course: CourseSource | undefined;
  readonly fileNames: string | undefined;
  readonly labs: readonly Lab[];
  readonly options: GradeOptions;
}

function listFolder(
  named: string | undefined, sources: Sources, {course, fileNames: pattern, labs, options}: Reading,
): {readonly all: WhoIsWho; readonly notes: readonly string[]} {
  const records = gatherRecords(options.out, course?.classList ?? [], labs);
  const identify = (submissions: readonly Submission[]): WhoIsWho => {
    const all = whoIsWho(submissions, sources);
    if (course?.fetched === undefined) return all;
    return {...all, submissions: withFetchedTimes(all.submissions, course.fetched)};
  };
  if (course?.alone !== undefined) {
    return {all: identify([readWithRecords(course.alone, pattern, records)]), notes: []};
  }
  const {folder} = sources;
  const found = submissionsNamed(course?.shown ?? named, folder, undefined, pattern, records);
  const submissions = withLooseFiles(found, sources, course);
  const notes = notesOnFolder(folder, submissions, pattern, records);
  return {all: identify(submissions), notes};
}

export function workersAsked(
  options: Partial<GradeOptions>,
): Pick<ClassOptions, 'jobs' | 'sandbox' | 'force'> {
  return {
    jobs: options.jobs === undefined
      ? defaultJobs() : wholeNumber(options.jobs, '--jobs', 1, JOBS_MAX),
    sandbox: sandboxAsked(options),
    force: options.force === true,
  };
}

function gradingAct(
  download: string, labs: readonly Lab[], policy: Policy, {fileTimes}: TimeFlags,
): ActLine {
  const source = path.basename(path.resolve(download));
  const graded = labs.filter(lab => worthOf(policy, lab) > 0).map(({number}) => number);
  const labsLeftOut = labs.map(({number}) => number).filter(lab => !graded.includes(lab));
  return newAct({
    type: 'grade', labs: graded, source, ...labsLeftOut.length > 0 && {labsLeftOut},
    ...fileTimes === true && {acceptsFileTimes: true},
  });
}

/** Adds the dates of a fetch or a worksheet to a grading. They count in the lab that it is for. */
function withDates(act: ActLine, {outFolder, files}: Reporting, {filter, fetched, ...use}: {
  fetched: Fetched | undefined; submissions: readonly Submission[]; policy: Policy;
  filter: ForgottenFilter;
}): {readonly act: ActLine; readonly notes: readonly string[]} {
  if (act.type !== 'grade') return {act, notes: []};
  if (fetched !== undefined) {
    const worksheet = {labs: act.labs, ...fetched.record};
    const recorded = filter.filterAct({...act, worksheet, fetchedAt: fetched.startedAt});
    return {act: recorded ?? act, notes: []};
  }
  const given = files.moodle;
  if (given === undefined) return {act, notes: []};
  const labs = given.lab === undefined ? act.labs : [given.lab];
  const worksheet = recordWorksheet(given, {...use, labs});
  const dated = filter.filterAct({...act, worksheet}) ?? act;
  const isReplaced = hasReplacedWorksheet(dated, readActLines(journalFile(outFolder)));
  return isReplaced ? {act, notes: [REPLACED_WORKSHEET]} : {act: dated, notes: []};
}

/** @throws WrongUse */
function outsideClass(options: GradeOptions, classFolder: string): GradeOptions {
  refuseResultsInClass(options.out, classFolder);
  return options;
}

/** The samples go to a folder of their own if the results hold a real class. */
function besideRealClass(options: GradeOptions): GradeOptions {
  const {out} = options;
  const isFolder = fs.statSync(out, {throwIfNoEntry: false})?.isDirectory() === true;
  const handIns = new HandIns();
  for (const file of isFolder ? journalsIn(out) : []) handIns.read(file);
  return handIns.runs.every(isSampleRun) ? options : {...options, out: path.join(out, 'samples')};
}

function onlyThose(
  submissions: readonly Submission[], only: readonly string[] | undefined,
): ReadonlySet<string> | undefined {
  if (only === undefined || only.length === 0) return undefined;
  const names = submissions.map(({name}) => name);
  const isMeant = (submission: Submission, name: string): boolean =>
    [submission, ...submission.copies ?? []].some(form => isCalled(form, name));
  const unknown = only.find(name => !submissions.some(submission => isMeant(submission, name)));
  if (unknown === undefined) {
    return new Set(submissions.filter(submission => only.some(name => isMeant(submission, name)))
      .map(({name}) => name));
  }
  throw new WrongUse(`no submission in the folder is called "${unknown}"; there are ` +
    nameList(names));
}
