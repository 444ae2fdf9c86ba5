/**
 * Finds the files that a lab was graded on.
 *
 * Promises: a file is parsed once for pages that follow each other, such as a student's two pages.
 * Kept files are also parsed once for pages that come later.
 * Read next: code-file.ts.
 */
import {findLab} from '../../../../scenario/labs';
import type {GradedTexts} from '../../../../runner/submission/checksum';
import {PROGRAM_FOLDERS, isFileOfLab, isProgramFile} from '../../../../scenario/course/file-rule';
import type {LabGrade} from '../../../../grade/model/grade';
import {belongsToLab} from '../../../../grade/model/lab-files';
import type {StaffGrade} from '../../anonymous-grade';
import {CodeFile} from './code-file';

const FILES_REMEMBERED = 32;

export type FileReader = (checksum: string) => GradedTexts | undefined;

/** The files of the submission that counts for one lab. */
export interface LabCode {
  /** The lab's own files come first, and then the files that the student has added. */
  readonly names: readonly string[];
  /** Takes any file of the submission, with or without 'skeleton/'. */
  open(name: string): CodeFile | undefined;
}

/** Parsing is most of a page's cost, and feedback.zip shows its labs again after all pages. */
export interface KeptCode {
  /** The files that are opened for these labs join the map. */
  readonly labs: readonly number[];
  readonly files: Map<string, CodeFile>;
}

export class SubmittedCode {
  private readonly filesByContent = new Map<string, CodeFile>();
  private last: {readonly checksum: string; readonly texts: GradedTexts | undefined} | undefined;

  constructor(
    private readonly readFiles: FileReader = () => undefined, private readonly kept?: KeptCode,
  ) {}

  /** Returns undefined if the files were not kept, or if names are hidden. */
  ofLab(grade: StaffGrade, {lab, checksum}: LabGrade): LabCode | undefined {
    if (checksum === undefined || grade.isAnonymized) return undefined;
    if (this.last?.checksum !== checksum) this.last = {checksum, texts: this.readFiles(checksum)};
    const {texts} = this.last;
    if (texts === undefined) return undefined;
    const declared = findLab(String(lab));
    const own = [...texts.keys()].filter(name => belongsToLab(declared, name));
    const added = [...texts.keys()].filter(name => !own.includes(name) && !isFileOfLab(name));
    const open = (name: string): CodeFile | undefined => {
      const key = `${checksum} ${name}`;
      const file = this.kept?.files.get(key) ?? this.openFile(name, texts);
      if (file !== undefined && this.kept?.labs.includes(lab)) this.kept.files.set(key, file);
      return file;
    };
    return {names: [...own, ...added], open};
  }

  private openFile(place: string, texts: GradedTexts): CodeFile | undefined {
    const bare = place.replace(/^skeleton\//, '');
    // A program names its files without their folder.
    const inPrograms = [...PROGRAM_FOLDERS].map(folder => folder + bare).filter(isProgramFile);
    const name = [bare, ...inPrograms].find(candidate => texts.has(candidate));
    if (name === undefined) return undefined;
    const bytes = texts.get(name)!;
    const content = `${name}\0${bytes.toString('latin1')}`;
    const file = this.filesByContent.get(content) ?? new CodeFile(name, bytes);
    // The map keeps its files in the order of their last use.
    this.filesByContent.delete(content);
    this.filesByContent.set(content, file);
    const [oldest] = this.filesByContent.keys();
    if (this.filesByContent.size > FILES_REMEMBERED) this.filesByContent.delete(oldest!);
    return file;
  }
}
