/**
 * Notes which labs canvas.csv, the worksheet and feedback.zip in a course's results are for.
 *
 * The note also has the worksheet's warnings, because the kit does not keep Moodle's export.
 * Promises: no grade and no later gradebook depends on it. A file that has left the results has no
 * entry when it is read.
 * Read next: reports.ts, which writes it; commands/upload-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ClassGrades} from '../../points/class-grades';
import type {LabsNote} from '../formats/canvas-labs';
import type {AskedUploads} from '../formats/report-maker';
import {locateReports} from './held-uploads';
import type {Item} from '../items/item';
import {readStoredWarning} from '../items/stored-warnings';
import type {StoredWarning} from '../items/stored-warnings';
import {listLatestLabs} from '../lab-downloads';
import {writeIfChanged} from './whole-files';

/** Git ignores its ending. */
export const NOTE_FILE = '.answers.json';
export const WORKSHEET_FILE = 'moodle-worksheet.csv';
export const FEEDBACK_FILE = 'feedback.zip';

interface NotedFile {
  readonly labs: readonly number[];
  readonly items: readonly Item[];
}

export interface UploadNote {
  readonly [WORKSHEET_FILE]?: NotedFile | undefined;
  readonly [FEEDBACK_FILE]?: Pick<NotedFile, 'labs'> | undefined;
  readonly canvasLabs?: LabsNote | undefined;
}

interface StoredNote extends Omit<UploadNote, typeof WORKSHEET_FILE> {
  readonly [WORKSHEET_FILE]?: NotedFile | {
    readonly labs: readonly number[];
    readonly matters: readonly StoredWarning[];
  };
}

interface WrittenReports {
  readonly names: ReadonlySet<string>;
  readonly items: readonly Item[];
  readonly zipLabs: readonly number[];
  readonly asked: AskedUploads;
  readonly canvasLabs: LabsNote | undefined;
}

function findWorksheetLabs(
  grades: ClassGrades, {moodle, uploadLabs}: AskedUploads,
): readonly number[] {
  if (moodle?.lab !== undefined) return [moodle.lab];
  return uploadLabs ?? listLatestLabs(grades);
}

/** @throws CannotWrite */
export function noteUploads(
  outFolder: string, grades: ClassGrades,
  {names, items, zipLabs, asked, canvasLabs}: WrittenReports,
): void {
  const worksheet = {
    labs: findWorksheetLabs(grades, asked),
    items: items.filter(({file}) => file === WORKSHEET_FILE),
  };
  const kept = asked.keepsWorksheet === true ? readUploadNote(outFolder) : {};
  const note: UploadNote = {
    [WORKSHEET_FILE]: names.has(WORKSHEET_FILE) ? worksheet : kept[WORKSHEET_FILE],
    [FEEDBACK_FILE]: names.has(FEEDBACK_FILE) ? {labs: zipLabs} : undefined,
    canvasLabs,
  };
  const text = JSON.stringify(note);
  const file = path.join(outFolder, NOTE_FILE);
  if (text !== '{}' || fs.existsSync(file)) writeIfChanged(file, Buffer.from(text));
}

export function readUploadNote(outFolder: string): UploadNote {
  const isThere = (name: string): boolean => fs.existsSync(locateReports(outFolder)(name));
  try {
    const note = JSON.parse(fs.readFileSync(path.join(outFolder, NOTE_FILE), 'utf8')) as StoredNote;
    const worksheet = isThere(WORKSHEET_FILE) ? note[WORKSHEET_FILE] : undefined;
    return {
      [WORKSHEET_FILE]: worksheet && {
        labs: worksheet.labs,
        items: 'items' in worksheet ? worksheet.items : worksheet.matters.map(readStoredWarning),
      },
      [FEEDBACK_FILE]: isThere(FEEDBACK_FILE) ? note[FEEDBACK_FILE] : undefined,
      canvasLabs: note.canvasLabs,
    };
  } catch {
    return {};
  }
}
