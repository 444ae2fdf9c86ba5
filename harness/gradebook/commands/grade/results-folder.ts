/**
 * Checks the folder of results before any work, so that no report costs somebody a file.
 *
 * Promises: the checks write nothing.
 * Read next: reports/writing/own-files.ts, which guards each single file.
 */
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from '../../../system/folder-entries';
import {isSideFile} from '../../../system/source-names';
import {WrongUse} from '../../../system/wrong-use';
import {journalsIn} from '../../journal/journal';
import {keptFolderWithin} from '../../journal/kept-files';
import type {ReportMaker} from '../../reports/formats/report-maker';
import {FORMER, IN_THE_WAY} from '../../reports/writing/own-files';
import {
  listReportPlaces, MOVED_POINTS, ownReports, REPORTS,
} from '../../reports/writing/report-files';

/** These files have the same names in every class. */
const FILES_BY_FORMAT: Readonly<Record<string, readonly string[]>> = {
  csv: ['grades.csv', 'totals.csv'], html: ['report/index.html', 'report/all.html'],
  canvas: ['canvas.csv'], moodle: ['moodle.csv'], junit: ['junit.xml'], feedback: ['feedback.zip'],
};

/** @param inputs are the files that the command reads. @throws WrongUse */
export function checkResultsFolder(
  out: string, makers: readonly ReportMaker[], inputs: readonly (string | undefined)[],
): void {
  if (statsOf(out)?.isDirectory() !== true) return;
  const own = ownReports(out);
  const show = (name: string): string => path.relative('.', path.join(out, name));
  if (!own.hasRecord() && journalsIn(out).length === 0) {
    const taken = listReportPlaces(out).filter(name => !isSideFile(path.basename(name)))
      .find(name => [...REPORTS, MOVED_POINTS].includes(name.split('/')[0]!));
    if (taken === undefined) return;
    throw new WrongUse(`${show(taken)} stands where the reports go, and its folder has no ` +
      'journal of the kit. Move your files away, or use another folder for the results');
  }
  const names = makers.flatMap(({name}) => FILES_BY_FORMAT[name] ?? []);
  const blocked = names.find(name => own.isBlocked(name));
  if (blocked !== undefined) throw new WrongUse(`${show(blocked)}: ${IN_THE_WAY}`);
  for (const input of inputs) {
    const name = input === undefined ? undefined : nameWithin(out, input);
    if (name === undefined || !REPORTS.includes(name)) continue;
    if (own.hasRecord() && own.isAsRecorded(name)) continue;
    throw new WrongUse(`${show(name)} is an input, and a report has that name: move it away`);
  }
}

/** Reports among the submissions would be graded the next time. @throws WrongUse */
export function refuseResultsInClass(out: string, classFolder: string): void {
  const name = nameWithin(out, classFolder);
  if (name === undefined) return;
  const isKeptFolder = name === path.basename(keptFolderWithin(out));
  if (!isKeptFolder && !['', FORMER, ...REPORTS].includes(name.split('/')[0]!)) return;
  const shown = path.relative('.', classFolder) || '.';
  throw new WrongUse(`the reports would be written into "${shown}", which holds the submissions. ` +
    'Use another folder for the results');
}

/** A place outside the folder gets a name that begins with '..'. */
function nameWithin(folder: string, place: string): string | undefined {
  if (!fs.existsSync(folder) || !fs.existsSync(place)) return undefined;
  const name = path.relative(fs.realpathSync.native(folder), fs.realpathSync.native(place));
  return name.replaceAll(path.sep, '/');
}
