/**
 * What a format is to a run: grades in, files out.
 *
 * Promises: a maker is a pure function of grades and context, so that the end of a run and a merge
 * of shards write the same bytes. It opens no file and knows no clock.
 * Read next: formats.ts, the list of them; docs/formats.md.
 */
import type {GradedTexts} from '../../../runner/submission/checksum';
import type {AskedAbout} from '../../model/asked-about';
import type {ExtraKind} from '../../../grade/model/extras';
import type {Grade, LabGrade, Student} from '../../../grade/model/grade';
import type {Policy} from '../../../grade/model/policy';
import type {Standing} from '../../people/standings';
import type {Doubt} from '../../points/confirmations';
import type {ClassGrades} from '../../points/class-grades';
import type {CanvasLabs, LabsRequest} from './canvas-labs';
import type {CanvasWork} from './canvas-work';
import type {KeptCode} from '../html/code/submitted-code';
import type {FlaggedSubject} from '../html/flags';
import type {FileItem, Item, Subject} from '../items/item';
import type {UsedItem} from '../rubric-use';

export interface ReportContext {
  readonly policy: Policy;
  /** The kit's version. */
  readonly kit: string;
  /** The gradebook to fill in, if the instructor named one. */
  readonly canvas?: CanvasGradebook;
  /** The worksheet to fill in, if the instructor named one. */
  readonly moodle?: MoodleWorksheet;
  /** The labs whose downloads feedback.zip answers. The default is those that were graded last. */
  readonly uploadLabs?: readonly number[];
  /** True if the cell of that assignment is the total. Its pages are then the whole term's. */
  readonly uploadsTotal?: boolean;
  /** A course's grading or report says which labs canvas.csv is for. */
  readonly labsRequest?: LabsRequest;
  /** Without it, canvas.csv has every lab. */
  readonly canvasLabs?: CanvasLabs;
  /** True if the worksheet in the results is still right, and stays. */
  readonly keepsWorksheet?: boolean;
  /** Names of files or folders in those downloads, by submission. */
  readonly uploads?: ReadonlyMap<string, readonly string[]>;
  /** The other uploads of those downloads, each of which belongs to more than one grade. */
  readonly groupUploads?: readonly GroupUpload[];
  /** These are about teams whose page may reach only the member who uploaded. */
  readonly partnerItems?: readonly Item[];
  readonly canvasWork?: CanvasWork;
  readonly rubric?: readonly UsedItem[];
  /** Questions to ask in person, by submission, if the instructor wants them. */
  readonly questions?: ReadonlyMap<string, AskedAbout>;
  readonly course?: ReportedCourse | undefined;
  /** Results without a course keep the submitted files themselves. */
  readonly readFiles?: ReportedCourse['readFiles'] | undefined;
  /** These need a look in the course as a whole. */
  readonly items?: readonly Item[] | undefined;
  /** The labs of the newest grading. */
  readonly latestLabs?: readonly number[];
  /** These students have no row yet, and are only counted. */
  readonly unreached?: readonly Grade[] | undefined;
  /** Returns the student's standing, which knows her team. */
  standingOf?(grade: Grade): Standing;
  /** Returns the labs in which staff have marked the submission that counts. */
  findMarkedLabs?(grade: Grade): readonly number[];
  /** Returns the flags that staff have not settled. */
  findFlags?(grade: Grade): readonly FlaggedSubject[];
  /** Gives an item its code, and returns no item once staff have confirmed it. */
  unlessConfirmed?(item: Subject, doubt: Doubt): readonly Subject[];
  /** A grade with its long texts and pictures, if the grades given are without them. */
  whole?(grade: Grade): Grade;
  /** Returns a report that this run has already written, which spares making it twice. */
  readWritten?(name: string): Buffer | undefined;
  readonly keptCode?: KeptCode | undefined;
  /** An input for a lazy file that shows a lab's long texts or code, but not the whole grade. */
  readonly stampLab?: ((grade: Grade, lab: LabGrade) => string) | undefined;
  /**
   * Told what an instructor should know of the report, a line each: students without a row.
   *
   * @param gist is given if staff should settle the line, which makes it an item of the course.
   */
  tell(line: string, gist?: FileItem): void;
  /** Gets the lines that must be read before an upload. The default is `tell`. */
  warn?(line: string, gist?: FileItem): void;
  readonly memory?: GivenMarks;
}

/** A submission of several students who have a grade each. */
export interface GroupUpload {
  /** The name of the submission. */
  readonly name: string;
  /** The names of its files or folders in the download. */
  readonly files: readonly string[];
  readonly members: readonly Grade[];
  readonly labs: readonly number[];
  /** In these of its labs, the work that counts for each member was handed in by all of them. */
  readonly commonLabs: readonly number[];
  /** True if a further member has no grade, for example after leaving the class. */
  readonly hasOutsider: boolean;
  /** The members' grades as one, if nothing in them is one member's own. */
  readonly result?: Grade | undefined;
}

export interface MarkOwner {
  readonly grade: Grade;
  /** The grade's member, as the gradebook's row names her. */
  readonly student: Student;
  readonly lab?: number | undefined;
}

/** The marks that earlier gradebooks of these results had. */
export interface GivenMarks {
  /** Answers for a mark or a column. */
  hasGiven(mark: string, owner?: MarkOwner): boolean;
  noteMark(mark: string, owner: MarkOwner): void;
  noteColumn(column: string): void;
  /** Lists the students who have had a row in moodle.csv. */
  listImported(): readonly Student[];
  noteImported(owner: MarkOwner): void;
  /** An older kit's hashes may still have the marks of a student who was forgotten. */
  isForgotten(student: Student): boolean;
}

export type AskedUploads =
  Pick<ReportContext, 'moodle' | 'uploadLabs' | 'labsRequest' | 'keepsWorksheet'>;

export interface ReportedCourse {
  readonly name: string;
  /** @param writing is given if the reports are about to be written. */
  findItems(grades: ClassGrades, writing?: AskedUploads): readonly Item[];
  /** The kept files of a hand-in. */
  readFiles(checksum: string): GradedTexts | undefined;
}

export interface ReportMaker {
  /** As `--format` names it: 'canvas'. */
  readonly name: string;
  /** Path below the folder of results, with '/', to what it holds. Empty if there is no need. */
  write(grades: readonly Grade[], context: ReportContext): ReadonlyMap<string, string | Buffer>;
  /** The same, one file at a time: for makers whose files of a large class fill the memory. */
  files?: WriteInTurn;
}

type WriteInTurn = (
  grades: readonly Grade[], context: ReportContext,
) => Iterable<readonly [string, ReportFile]>;

export type ReportFile = string | Buffer | LazyFile | JoinedFile;

/** A file that need not be made again while its inputs and the kit stay the same. */
export interface LazyFile {
  /**
   * A grade stands for itself with its long texts, except for `policy`, which changes with every
   * edit of the policy. A file that shows that digest must list it too.
   */
  readonly inputs: readonly (Grade | string)[];
  make(): string | Buffer;
}

/** A file of the whole class. A change for one student makes only their part of it again. */
export interface JoinedFile {
  /** The file begins with these. There is at least one. */
  readonly parts: readonly LazyFile[];
  /** A text file ends with a fixed text, and a zip with a directory of its parts. */
  readonly ending: string | (() => Ending);
}

export interface Ending {
  /** Gets each part in its order. */
  add(part: Buffer): void;
  make(): Buffer;
}

export function isLazy(file: ReportFile): file is LazyFile {
  return typeof file === 'object' && 'inputs' in file;
}

export function isJoined(file: ReportFile): file is JoinedFile {
  return typeof file === 'object' && 'parts' in file;
}

export function* joinParts(
  {parts, ending}: JoinedFile, makePart: (part: LazyFile, position: number) => Buffer,
): Generator<Buffer> {
  const end: Ending = typeof ending === 'string'
    ? {add: () => undefined, make: () => Buffer.from(ending)} : ending();
  for (const [position, part] of parts.entries()) {
    const content = makePart(part, position);
    end.add(content);
    yield content;
  }
  yield end.make();
}

export function makeContent(file: ReportFile): string | Buffer {
  if (isLazy(file)) return file.make();
  if (!isJoined(file)) return file;
  const whole = Buffer.concat([...joinParts(file, part => Buffer.from(part.make()))]);
  return typeof file.ending === 'string' ? whole.toString('utf8') : whole;
}

export function makerInTurn(name: string, files: WriteInTurn): ReportMaker {
  const write: ReportMaker['write'] = (grades, context) => new Map(
    Array.from(files(grades, context), ([file, content]) => [file, makeContent(content)]));
  return {name, files, write};
}

export function wholeOf(grade: Grade, {whole}: Pick<ReportContext, 'whole'>): Grade {
  return whole?.(grade) ?? grade;
}

/** A gradebook as Canvas exports it, and which of its columns take which points. */
export interface CanvasGradebook {
  /** Bytes are given back as they were, in whatever encoding; text is UTF-8. */
  readonly text: string | Uint8Array;
  readonly columns: readonly CanvasColumn[];
  /** True if `columns` also names labs that are still to be graded. */
  readonly isForTerm?: boolean;
}

/** The points that a gradebook takes: those of a lab, of an exam or a hunt, or else the total. */
export interface GradePart {
  readonly lab?: number;
  readonly extra?: ExtraKind;
  /** The name of one of the course's own columns. */
  readonly column?: string;
}

export interface CanvasColumn extends GradePart {
  /** Its title in the header, 'Raft (12345)', or the number alone. */
  readonly title: string;
}

/** Moodle's offline grading worksheet. */
export interface MoodleWorksheet extends GradePart {
  /** As a gradebook's. */
  readonly text: string | Uint8Array;
}

/** An instructor's file is not what it should be. One line says why; wrong use, not a bug. */
export class UnusableFile extends Error {
  override readonly name = 'UnusableFile';
}
