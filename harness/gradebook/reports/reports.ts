/**
 * Everything people read of a class, written from its grades.
 *
 * Promises: a file is written whole or not at all; the same grades give the same files, whether
 * they come from one run or from shards that were merged; no report of an earlier run is left to be
 * taken for one of this, and no grade is lost by that. Other people's files stay. One file is in
 * memory at a time.
 * Read next: ./formats/report-maker.ts; writing/report-writer.ts, which skips what has not changed;
 * points/class-grades.ts, which says what the grades are.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeNow} from '../../system/remove-folder.js';
import {Findings, forgetFindings} from './findings';
import {feedbackZip} from './formats/feedback-zip';
import {FORMATS} from './formats/formats';
import type {ReportContext, ReportMaker} from './formats/report-maker';
import {htmlReport} from './html/html-report';
import {similarPage} from './html/similar-page';
import type {ClassGrades} from '../points/class-grades';
import {findMarkedLabs} from '../points/marks/marked-by-hand';
import {findOpenFlags} from './html/flags';
import {appendGivenLines} from '../journal/given';
import type {RecordGiven} from '../journal/given';
import {CannotWrite, journalFile} from '../journal/journal';
import {tidyKeptWithin} from '../journal/kept-files';
import {
  areUploadsHeld, heldFolder, holdUploads, locateReports, releaseUploads,
} from './writing/held-uploads';
import {InputDigests} from './writing/input-digests';
import {findCanvasWork} from './formats/canvas-work';
import {findUploads, isTotalUploaded, listGradedLabs} from './lab-downloads';
import {notesOnLostFailures} from './lost-failures';
import {FORMER} from './writing/own-files';
import type {OwnFiles} from './writing/own-files';
import {
  listReportPlaces, MOVED_POINTS, ownReports, REPLAYS, STAMP_FILE, submissionIn,
} from './writing/report-files';
import {ReportMemory} from './report-memory';
import {hasUnreportedForget, stampText} from './writing/report-stamp';
import {retryWhileInUse, waitForReportsLock} from './writing/reports-lock';
import {findPairItems, listStandingPairs, pairsCsv, SIMILAR_PAGE} from './similar-pairs';
import type {StandingPair} from './similar-pairs';
import {SAMPLE_NAMES} from '../journal/sample-runs';
import {removeUnusedFailures} from '../journal/unused-failures';
import type {Grade} from '../../grade/model/grade';
import {removeVerdicts, VERDICTS} from '../../grade/verdicts/verdicts-folder';
import {completeItems} from './items/flag-items';
import {confirmationsOf} from './items/make';
import {ReportWriter} from './writing/report-writer';
import type {Remembered} from './writing/report-writer';
import {listUsedItems} from './rubric-use';
import {listTimesMakers} from './times-roster';
import {NOTE_FILE, noteUploads, WORKSHEET_FILE} from './writing/upload-note';
import {UNFINISHED, writeIfChanged} from './writing/whole-files';
import {WrittenFiles} from './writing/written-files';
import {WritingProgress} from './writing/writing-progress';

/** By the name that `--format` takes. */
export const REPORT_MAKERS: readonly ReportMaker[] = [...FORMATS, htmlReport];

/** Written whether asked for or not. */
export const ALWAYS: ReadonlySet<string> = new Set(['json', 'csv', 'html']);

/** Where a person begins to read. */
export const REPORT_PAGE = 'report/index.html';

const GRADEBOOKS = ['moodle-worksheet.csv', 'canvas.csv', 'moodle.csv'];

/** Returns the name of the gradebook to upload, if the results have one. */
export function findGradebook(outFolder: string): string | undefined {
  const own = ownReports(outFolder);
  const present = GRADEBOOKS.filter(name => fs.existsSync(own.placeOf(name)));
  return present.find(name => !own.hasRecord() || own.knows(name));
}

export interface ReportOptions {
  readonly outFolder: string;
  readonly makers: readonly ReportMaker[];
  readonly context: Omit<ReportContext, 'policy' | 'kit' | 'whole' | 'uploads'>;
  /** Another command, or a page that is open for marking, may have added to the journal since. */
  readonly readLatest?: (() => ClassGrades | undefined) | undefined;
  /** The default appends the lines to the folder's journal. */
  readonly recordGiven?: RecordGiven | undefined;
}

export interface Written {
  /** How many files each report came to, in the order of makers. */
  readonly counts: ReadonlyMap<string, number>;
  /** Submissions of which an earlier report was there, and which have none now. */
  readonly setAside: readonly string[];
}

/** @throws CannotWrite, FolderInUse */
export function writeReports(classGrades: ClassGrades, options: ReportOptions): Written {
  const {outFolder, context} = options;
  const isCourse = context.course !== undefined;
  const unlock = isCourse ? waitForReportsLock(outFolder, context.warn ?? context.tell) : undefined;
  try {
    const written = writeReportFiles(options.readLatest?.() ?? classGrades, options);
    if (areUploadsHeld(outFolder)) releaseUploads(outFolder);
    return written;
  } finally {
    unlock?.();
  }
}

/** The caller has locked the reports. Files that are held back stay so. @throws CannotWrite */
export function writeReportFiles(classGrades: ClassGrades, options: ReportOptions): Written {
  const {outFolder, makers, context} = options;
  const {run, grades, whole, standingOf} = classGrades;
  // A kill may have come when only some files were moved.
  if (areUploadsHeld(outFolder)) holdUploads(outFolder);
  const own = ownReports(outFolder);
  const memory = new ReportMemory(outFolder, classGrades, context);
  const {canvasLabs} = memory;
  const pairs = listStandingPairs(new Findings(outFolder), classGrades);
  const items = completeItems(context.course?.findItems(classGrades, context) ??
    [...context.items ?? [], ...findPairItems(pairs)], classGrades);
  const remembered = context.course && recallFiles(classGrades, options, context.course.name);
  const around = {
    ...context, ...findUploads(classGrades, context.uploadLabs), ...confirmationsOf(classGrades),
    uploadsTotal: isTotalUploaded(classGrades, context),
    memory, canvasLabs, whole, standingOf, rubric: listUsedItems(classGrades),
    policy: run.policy, kit: run.kit, items,
    unreached: classGrades.unreached, canvasWork: findCanvasWork(classGrades),
    findMarkedLabs: (grade: Grade) => findMarkedLabs(classGrades, grade),
    findFlags: (grade: Grade) => findOpenFlags(grade, classGrades),
    stampLab: remembered?.digests.stampLab.bind(remembered.digests),
    latestLabs: listGradedLabs(classGrades).at(-1) ?? run.labs,
  };
  const allMakers = [...makers, ...listSimilarityMakers(pairs), ...listTimesMakers(classGrades)];
  const record = (): void => recordMemory(memory, options);
  const {names, counts} = runMakers(allMakers, grades, {own, remembered, context: around, record});
  for (const note of notesOnLostFailures(classGrades)) (context.warn ?? context.tell)(note);
  const formerNames = new Set([
    ...grades.flatMap(grade => standingOf(grade).names),
    ...classGrades.people.teams.all.map(({name}) => name),
  ]);
  const kept = context.keepsWorksheet === true ? [WORKSHEET_FILE] : [];
  let setAside = tidied(own, new Set([...names, ...kept]), formerNames);
  remembered?.written.save();
  if (context.course !== undefined) {
    if (hasUnreportedForget(outFolder, classGrades)) {
      removeTraces(outFolder);
      forgetFindings(outFolder, classGrades);
      setAside = [];
    }
    noteUploads(outFolder, classGrades, {
      names, items, zipLabs: around.uploadLabs, asked: context, canvasLabs: canvasLabs.toNote(),
    });
    writeIfChanged(path.join(outFolder, STAMP_FILE), Buffer.from(stampText(classGrades)));
  }
  return {counts, setAside};
}

function recallFiles(
  classGrades: ClassGrades, {outFolder, context}: ReportOptions, courseName: string,
): Remembered {
  const written = new WrittenFiles(outFolder);
  return {
    written,
    digests: new InputDigests(classGrades, outFolder, courseName),
    progress: new WritingProgress(context.warn ?? context.tell, written),
  };
}

function recordMemory(memory: ReportMemory, {outFolder, recordGiven}: ReportOptions): void {
  const lines = memory.takeLines();
  if (lines.length === 0) return;
  retryWhileInUse(() =>
    (recordGiven ? recordGiven(lines) : appendGivenLines(journalFile(outFolder), lines)));
}

/** The pages come first, so that feedback.zip can take them from the disk, or their code. */
function runMakers(
  makers: readonly ReportMaker[], grades: readonly Grade[], {own, remembered, context, record}: {
    readonly own: OwnFiles; readonly remembered: Remembered | undefined;
    readonly context: ReportContext; readonly record: () => void;
  },
): Pick<Written, 'counts'> & {readonly names: ReadonlySet<string>} {
  const names = new Set<string>();
  const counts = new Map(makers.map(({name}) => [name, 0]));
  const writer = new ReportWriter(own, remembered);
  const locate = locateReports(own.folder);
  const readWritten = (name: string): Buffer | undefined =>
    (names.has(name) ? fs.readFileSync(locate(name)) : undefined);
  const hasParts = makers.includes(feedbackZip) && context.uploadsTotal !== true;
  const keptCode = hasParts ? {labs: context.uploadLabs ?? [], files: new Map()} : undefined;
  const pagesFirst = makers.toSorted((a, b) => Number(b === htmlReport) - Number(a === htmlReport));
  record();
  for (const maker of pagesFirst) {
    const before = names.size;
    const files = (maker.files ?? maker.write)(grades, {...context, readWritten, keptCode});
    // A kill must leave no gradebook with a mark that the journal lacks.
    record();
    for (const name of writer.writeAll(maker.name, files)) names.add(name);
    counts.set(maker.name, names.size - before);
  }
  return {names, counts};
}

function listSimilarityMakers(pairs: readonly StandingPair[]): readonly ReportMaker[] {
  return pairs.length === 0 ? [] : [{
    name: 'similarity',
    write: (_, {kit}) => new Map([
      ['similarity.csv', pairsCsv(pairs)], [`report/${SIMILAR_PAGE}`, similarPage(pairs, kit)],
    ]),
  }];
}

/** Removes all reports. The grades' own files go to the folder of former ones. */
export function clearReports(outFolder: string, kept: readonly string[] = []): void {
  tidied(ownReports(outFolder), new Set(kept), new Set());
  if (areUploadsHeld(outFolder)) releaseUploads(outFolder);
}

/** Removes the files that outlast the reports, and may tell of a forgotten student. */
export function removeTraces(outFolder: string): void {
  const own = ownReports(outFolder);
  own.adoptEarlier();
  for (const name of listReportPlaces(outFolder).filter(outlastsReports)) own.remove(name);
  forgetRemoved(own);
  removeNow(path.join(outFolder, NOTE_FILE));
  removeVerdicts(path.join(outFolder, VERDICTS));
  removeUnusedFailures(outFolder);
  tidyKeptWithin(outFolder);
}

function outlastsReports(name: string): boolean {
  return [FORMER, MOVED_POINTS, REPLAYS].includes(name.split('/')[0]!);
}

/** @param formerNames of submissions whose students have a report under their newest name. */
function tidied(
  own: OwnFiles, names: ReadonlySet<string>, formerNames: ReadonlySet<string>,
): readonly string[] {
  try {
    own.adoptEarlier();
    const setAside = setFormerAside(own, names);
    for (const top of [own.folder, heldFolder(own.folder)]) removeOutdated(own, top, names);
    forgetRemoved(own);
    return setAside.filter(name => !isRenamed(name, formerNames));
  } catch (error) {
    throw new CannotWrite(`cannot tidy up ${own.folder}`, error);
  }
}

function forgetRemoved(own: OwnFiles): void {
  own.keepOnly([own.folder, heldFolder(own.folder)].flatMap(listReportPlaces));
}

/** Partners have names such as 'otters (Ada Lovelace)'. */
function isRenamed(name: string, knownNames: ReadonlySet<string>): boolean {
  return knownNames.has(name) || knownNames.has(name.replace(/ \(.*\)$/, ''));
}

/** What an earlier run was asked for would be out of date: nobody may upload that by mistake. */
function removeOutdated(own: OwnFiles, top: string, names: ReadonlySet<string>): void {
  for (const name of listReportPlaces(top)) {
    if (names.has(name) || outlastsReports(name)) continue;
    // A killed command leaves such a file, and the next one may have no need to write it again.
    if (name.endsWith(UNFINISHED)) removeNow(path.join(top, name));
    else own.remove(name, path.join(top, name));
  }
}

/** A grade may be all that is left of somebody who has left the class, so it is not removed. */
function setFormerAside(own: OwnFiles, names: ReadonlySet<string>): readonly string[] {
  return fs.readdirSync(own.folder).sort().flatMap(file => {
    if (!file.endsWith('.json') || names.has(file) || !own.isUnchanged(file)) return [];
    const submission = submissionIn(own.placeOf(file));
    if (submission === undefined || SAMPLE_NAMES.has(submission)) return [];
    own.moveToFormer(file);
    return [submission];
  });
}
