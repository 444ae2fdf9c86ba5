/**
 * Which reports `flotilla grade` and `grade merge` were asked for, checked before any grading.
 *
 * Read next: grade-report.ts, which writes them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {checkCanvas} from '../../reports/formats/canvas';
import {checkMoodle} from '../../reports/formats/moodle';
import {UnusableFile} from '../../reports/formats/report-maker';
import type {
  CanvasColumn, CanvasGradebook, GradePart, MoodleWorksheet, ReportContext, ReportMaker,
} from '../../reports/formats/report-maker';
import type {ClassGrades} from '../../points/class-grades';
import type {RecordGiven} from '../../journal/given';
import {keptFolderWithin, readKeptFiles} from '../../journal/kept-files';
import {ALWAYS, REPORT_MAKERS} from '../../reports/reports';
import {chooseLook} from '../../../feedback/report/look';
import type {Look} from '../../../feedback/report/look';
import {wholeLab} from '../grade-options';
import {checkResultsFolder} from './results-folder';
import {returnToOwnerAtExit} from '../../../system/folder-owner';
import {WrongUse} from '../../../system/wrong-use';
import {readGivenFile} from '../../inputs/lists/given-file';
import {EXTRAS} from '../../../grade/model/extras';
import {CannotMerge, merge} from '../../upkeep/merge';

export interface ReportingOptions {
  readonly out: string;
  readonly format?: readonly string[];
  readonly canvas?: string;
  readonly canvasColumn?: readonly string[];
  /** Names of the course's own columns, which `canvasColumn` may name like labs. */
  readonly ownColumns?: readonly string[];
  readonly reportedCourse?: ReportContext['course'];
  readonly moodle?: string;
  readonly moodleLab?: string;
  readonly roster?: string;
  readonly compare?: string;
  readonly plain?: boolean;
  /** Nothing is written, so no folder is made. */
  readonly dryRun?: boolean;
}

/** How a person is told, and where the reports go. */
export interface Reporting {
  readonly look: Look;
  /** Whether a person's terminal takes what is printed. */
  readonly isWatched: boolean;
  readonly outFolder: string;
  readonly outShown: string;
  readonly makers: readonly ReportMaker[];
  readonly files: Pick<
    ReportContext,
    | 'canvas' | 'moodle' | 'uploadLabs' | 'labsRequest' | 'keepsWorksheet' | 'questions'
    | 'course' | 'readFiles'>;
  /** Returns the grades in a course's journal, at the moment when its reports are written. */
  readonly readLatest?: () => ClassGrades | undefined;
  readonly recordGiven?: RecordGiven;
  /** An earlier grading, to be compared with. */
  readonly former?: ClassGrades;
}

export function setUpReporting(options: ReportingOptions): Reporting {
  const {out, plain = false, compare} = options;
  const isTerminal = Boolean(process.stdout.isTTY);
  const makers = makersAsked(options);
  const readFiles: ReportContext['readFiles'] =
    checksum => readKeptFiles(keptFolderWithin(out), checksum);
  const files = {...filesFrom(options), course: options.reportedCourse, readFiles};
  const former = compare === undefined ? undefined : formerFrom(compare);
  checkResultsFolder(out, makers, [options.canvas, options.moodle, options.roster]);
  // --out may name a folder that has other uses, such as a home folder.
  returnToOwnerAtExit(out, {onlyNewFiles: true});
  const outFolder = options.dryRun === true ? path.resolve(out)
    : makeWritableFolder(out, 'write results to');
  return {
    look: chooseLook({plain, terminal: isTerminal}, process.env), isWatched: isTerminal && !plain,
    outFolder, outShown: path.relative(process.cwd(), outFolder) || '.', makers, files,
    ...former === undefined ? {} : {former},
  };
}

/** `--format junit,gradescope`, once or more often; a gradebook asks for its format itself. */
function makersAsked({format = [], canvas, moodle}: ReportingOptions): readonly ReportMaker[] {
  const names = [
    ...format.flatMap(text => text.split(',')).map(name => name.trim()),
    ...canvas === undefined ? [] : ['canvas'], ...moodle === undefined ? [] : ['moodle'],
  ];
  const known = REPORT_MAKERS.map(({name}) => name);
  const unknown = names.find(name => !known.includes(name));
  if (unknown !== undefined) {
    throw new WrongUse(`--format knows no "${unknown}"; it knows ${known.join(', ')}`);
  }
  if (names.includes('canvas') && canvas === undefined) {
    throw new WrongUse('--format canvas fills in a gradebook that Canvas exported: name it with ' +
      '--canvas gradebook.csv, and its column with --canvas-column');
  }
  return REPORT_MAKERS.filter(({name}) => ALWAYS.has(name) || names.includes(name));
}

function filesFrom(options: ReportingOptions): Reporting['files'] {
  const {canvas, canvasColumn = [], moodle, moodleLab, ownColumns} = options;
  if (canvas === undefined && canvasColumn.length > 0) {
    throw new WrongUse('--canvas-column is a column of a gradebook: name that with --canvas');
  }
  if (canvas !== undefined && canvasColumn.length === 0) {
    throw new WrongUse('--canvas needs --canvas-column, the title of the column that takes the ' +
      'points, such as "Raft (12345)", or "5=Raft lab 5 (12345)" for one lab\'s');
  }
  return {
    ...canvas === undefined ? {} : {canvas: checked(checkCanvas, {
      text: readGivenFile(canvas, 'list'),
      columns: canvasColumn.map(text => columnFrom(text, ownColumns)),
      isForTerm: ownColumns !== undefined,
    })},
    ...moodle === undefined ? {} : {moodle: checked(checkMoodle, {
      text: readGivenFile(moodle, 'list'),
      ...moodleLab === undefined ? {} : partFrom(moodleLab, '--moodle-lab'),
    })},
  };
}

function columnFrom(text: string, ownColumns: readonly string[] = []): CanvasColumn {
  const [, lab, title] = /^(\w+)=(.+)$/.exec(text) ?? [];
  if (lab === undefined || title === undefined) return {title: text};
  return {title, ...ownColumns.includes(lab) ? {column: lab} : partFrom(lab, '--canvas-column')};
}

function partFrom(word: string, option: string): GradePart {
  const extra = EXTRAS.find(({kind}) => kind === word)?.kind;
  return extra === undefined ? {lab: wholeLab(word, option).number} : {extra};
}

function checked<File extends CanvasGradebook | MoodleWorksheet>(
  check: (file: File) => void, file: File,
): File {
  try {
    check(file);
  } catch (error) {
    if (error instanceof UnusableFile) throw new WrongUse(error.message);
    throw error;
  }
  return file;
}

/** Read before the run, which may well add to the same folder. */
function formerFrom(folder: string): ClassGrades {
  try {
    return merge([folder]);
  } catch (error) {
    if (error instanceof CannotMerge) throw new WrongUse(`--compare: ${error.message}`);
    throw error;
  }
}

/** Before anything is graded, so that nothing is graded in vain. */
export function makeWritableFolder(named: string, purpose: string): string {
  const folder = path.resolve(named);
  try {
    fs.mkdirSync(folder, {recursive: true});
    fs.accessSync(folder, fs.constants.W_OK);
  } catch (error) {
    throw new WrongUse(`cannot ${purpose} "${named}": ${(error as Error).message}`);
  }
  return folder;
}
