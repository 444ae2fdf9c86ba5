/**
 * Writes a course's reports after a command, with the options that course.json gives.
 *
 * Promises: a gradebook that cannot be filled in is refused before the command changes anything.
 * Read next: grade/grade-reporting.ts; moved-elsewhere.ts.
 */
import path from 'node:path';
import type {CourseFolder} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {findMarkingItems} from '../../marking/marking-items';
import {makeAdviceLines} from '../../reports/formats/canvas-labs';
import type {AskedUploads, ReportedCourse} from '../../reports/formats/report-maker';
import type {ActLine} from '../../journal/acts';
import type {ClassGrades} from '../../points/class-grades';
import {keptFolderBeside, readKeptFiles} from '../../journal/kept-files';
import {changesIn, isRejudged, pairStudents, pointsByStudent} from '../../points/point-changes';
import type {StudentPair, StudentPoints} from '../../points/point-changes';
import {STAMP_FILE} from '../../reports/writing/report-files';
import {findGradebook, writeReports} from '../../reports/reports';
import {retryWhileInUse} from '../../reports/writing/reports-lock';
import {FEEDBACK_FILE, readUploadNote} from '../../reports/writing/upload-note';
import {tidy} from '../../../feedback/report/look';
import {removeNow} from '../../../system/remove-folder.js';
import {WrongUse} from '../../../system/wrong-use';
import {naming} from '../../people/name-list';
import {ALL_LABS} from '../../reports/items/item';
import {completeItems} from '../../reports/items/flag-items';
import type {Item} from '../../reports/items/item';
import {joinedItem} from '../../reports/items/make';
import {describeItem} from '../../reports/items/wording';
import {canvasGradebook, chooseColumns, findColumnItems} from '../items/course-columns';
import {courseItems} from '../items/course-items';
import {findUploadItems} from '../items/gradebook-items';
import {setUpReporting} from '../grade/grade-reporting';
import type {Reporting, ReportingOptions} from '../grade/grade-reporting';
import {movesSince} from '../moved-elsewhere';
import type {MoveOptions, Scope} from '../moved-elsewhere';
import {findOthersMarks} from '../items/others-marks';
import {findRulesItems} from '../items/rules-items';
import {adviseInCourse, saysUpload} from '../upload-advice';
import {findDirectUpload, findUploadFiles} from '../upload-files';

/** @throws WrongUse */
export function reportingOptionsFor(
  course: CourseFolder, {moodle: worksheet}: Pick<ReportingOptions, 'moodle'> = {},
): ReportingOptions {
  const canvas = canvasGradebook(course);
  const {moodle, platform = moodle ? 'moodle' : canvas && 'canvas', gradebook} = course.settings;
  const isByFiles = moodle === undefined || worksheet !== undefined;
  const needsZip = platform === 'canvas' || platform === 'moodle' && isByFiles;
  const {formats = needsZip ? ['feedback'] : []} = course.settings;
  const chosen = [...chooseColumns(course)].flatMap(([part, {title}]) =>
    (title === undefined ? [] : [[String(part), title] as const]));
  const columns = [...chosen, ...Object.entries(gradebook?.columns ?? {})]
    .map(([part, title]) => (part === 'total' ? title : `${part}=${title}`));
  return {
    out: course.resultsFolder,
    format: [...formats, ...platform === 'moodle' || platform === 'gradescope' ? [platform] : []],
    ...canvas === undefined || columns.length === 0 ? {} : {canvas, canvasColumn: columns},
    ownColumns: Object.keys(course.policy.columns ?? {}), reportedCourse: reportedCourse(course),
  };
}

export function reportedCourse(course: CourseFolder): ReportedCourse {
  return {
    name: course.name,
    findItems: (grades, writing) => [
      ...courseItems(course, grades), ...findColumnItems(course, grades),
      ...findGradebookItems(course, grades, writing), ...findMarkingItems(grades),
      ...findOthersMarks(grades),
    ],
    readFiles: checksum => readKeptFiles(keptFolderBeside(course.resultsFolder), checksum),
  };
}

/** Lists all that `course status` and the class page have, and that the last line counts. */
export function findAllItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  return completeItems(reportedCourse(course).findItems(grades), grades);
}

function findGradebookItems(
  course: CourseFolder, grades: ClassGrades, writing?: AskedUploads,
): readonly Item[] {
  const {moodle, uploadLabs, labsRequest} = writing ?? {};
  try {
    const options = reportingOptionsFor(course);
    const format = [...options.format ?? [], ...moodle === undefined ? [] : ['moodle']];
    const reporting = setUpReporting({...options, format, dryRun: true});
    const files = {
      ...reporting.files, ...moodle && {moodle}, ...uploadLabs && {uploadLabs},
      ...labsRequest && {labsRequest},
    };
    const isWriting = writing !== undefined && writing.keepsWorksheet !== true;
    return findUploadItems({...reporting, files}, grades, {isWriting});
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
    const text = `No report can be written: ${error.message}`;
    const remedy = 'Correct that, and run: course report';
    return joinedItem([text], {kind: 'settings', labs: ALL_LABS}, remedy);
  }
}

function listMovedLabs(pairs: readonly StudentPair[], grades: ClassGrades): readonly number[] {
  const cells = pairs.flatMap(changesIn).map(({cell}) => cell);
  return grades.labs.map(({lab}) => lab).filter(lab => cells.includes(`lab ${lab}`));
}

/** feedback.zip is for one assignment, so the platform keeps the old pages of the others. */
function adviseOtherFeedback(
  pairs: readonly StudentPair[], grades: ClassGrades, outFolder: string,
): readonly string[] {
  const zipLabs = readUploadNote(outFolder)[FEEDBACK_FILE]?.labs;
  if (zipLabs === undefined) return [];
  return [...new Set(grades.downloads.flatMap(({labs}) => labs))]
    .filter(lab => !zipLabs.includes(lab) && pairs.some(pair => isRejudged(pair, lab)))
    .map(lab => `Lab ${lab} has new feedback. To write it for upload, run: course report ${lab}`);
}

interface ChangeOptions {
  readonly reporting?: Reporting;
  readonly journal?: CourseJournal;
  /** The default is what the course's journal says. */
  readonly before?: readonly StudentPoints[];
  /** True if the command has recorded a change of the kit's rules already. */
  readonly takesUpRules?: boolean;
}

/** One command's change to a course: it remembers the points before, and reports at the end. */
export class CourseChange {
  readonly reporting: Reporting;
  readonly journal: CourseJournal;
  readonly before: readonly StudentPoints[];
  private readonly takesUpRules: boolean;

  /** @throws WrongUse */
  constructor(private readonly course: CourseFolder, options: ChangeOptions = {}) {
    const {reporting, journal, before, takesUpRules = false} = options;
    this.reporting = {
      ...reporting ?? setUpReporting(reportingOptionsFor(course)),
      readLatest: () => this.journal.recordedGrades(),
      recordGiven: lines => this.journal.recordGiven(lines),
    };
    this.journal = journal ?? new CourseJournal(course);
    this.takesUpRules = this.journal.findRulesChange() !== undefined || takesUpRules;
    this.journal.refuseNewOwners();
    this.before = before ?? pointsByStudent(this.journal.recordedGrades());
  }

  /** The points that have moved in the journal so far, before today's files are recorded. */
  scopeOfJournal(since = this.before): Scope | undefined {
    const now = pointsByStudent(this.journal.recordedGrades());
    const moved = new Set(pairStudents(since, now).flatMap(changesIn)
      .map(({student, cell}) => `${student.label} ${cell}`));
    return moved.size === 0 ? undefined : ({label}, cell) => moved.has(`${label} ${cell}`);
  }

  /** Prints the points that edits of the course's files have moved. */
  tellMovesOfEdits(grades: ClassGrades): void {
    for (const line of movesSince(this.before, grades).lines) this.say(line);
  }

  /** Returns the item about the kit's rules, if this command is the first to go by them. */
  notesOnRules(grades: ClassGrades): readonly string[] {
    return this.takesUpRules ? findRulesItems(grades).map(describeItem) : [];
  }

  /** Records today's files and the act, and returns the grades that count now. */
  record(act?: ActLine): ClassGrades {
    this.journal.record(act);
    return this.journal.recordedGrades()!;
  }

  /** Writes all reports, and prints each grade that moved and then one last line. */
  finish(grades: ClassGrades, summary: string, scope?: Scope): void {
    const {outFolder, makers, files, readLatest, recordGiven} = this.reporting;
    const context = {...files, tell: () => undefined, warn: (line: string) => this.say(line)};
    writeReports(grades, {outFolder, makers, context, readLatest, recordGiven});
    this.tellMoves(grades, summary, {scope, listsFirstGrades: true});
  }

  tellMoves(grades: ClassGrades, summary: string, options?: MoveOptions): void {
    const {outFolder, outShown} = this.reporting;
    const aboutRules = this.notesOnRules(grades);
    // Both sides have today's rules, so the verdict can speak only of other moves.
    const scope = options?.scope ?? (aboutRules.length === 0 ? undefined : () => false);
    const {lines, verdict} = movesSince(this.before, grades, {...options, scope});
    for (const note of [...this.journal.takeNotes(), ...aboutRules]) this.say(note);
    // The moves are this command's own, but the files also have those of an overlapping one.
    const latest = this.journal.recordedGrades() ?? grades;
    const items = findAllItems(this.course, latest);
    for (const {text} of items.filter(({isRepeated}) => isRepeated)) this.say(text);
    const others = 'Graded by other tests than the rest (run: course regrade)';
    for (const note of naming(others, grades.others)) this.say(note);
    const pairs = pairStudents(this.before, pointsByStudent(grades));
    const findUpload = this.course.settings.moodle ? findDirectUpload : findUploadFiles;
    const upload = findUpload(this.reporting, latest, listMovedLabs(pairs, grades));
    if (saysUpload(items, upload)) this.recordAdvisedLabs(latest);
    const advice = adviseInCourse(items, upload, outShown);
    const next = [advice, ...adviseOtherFeedback(pairs, grades, outFolder)].join('. ');
    for (const line of [...lines, `${summary} ${verdict} ${next}`]) this.say(line);
  }

  say(line: string): void {
    process.stdout.write(`${tidy(line, this.reporting.look)}\n`);
  }

  private recordAdvisedLabs(grades: ClassGrades): void {
    const {outFolder} = this.reporting;
    const lines = makeAdviceLines(readUploadNote(outFolder).canvasLabs ?? {}, grades);
    if (lines.length === 0 || findGradebook(outFolder) !== 'canvas.csv') return;
    try {
      retryWhileInUse(() => this.journal.recordGiven(lines));
    } catch (error) {
      // Without the stamp, `course status` asks for the report that will record these lines.
      removeNow(path.join(outFolder, STAMP_FILE));
      throw error;
    }
  }
}
