/**
 * `flotilla similarity <folder>`: which submissions share code.
 *
 * Promises: exit 0 whatever the list says, since it is no verdict; 2 if there is nothing to compare
 * or the list cannot be written.
 * Read next: similarity/report.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {openDownload, withScratchFolder} from '../../course-folder/download';
import {similarityReport} from '../../similarity/report';
import type {SimilarityOptions, SimilarityReport} from '../../similarity/report';
import {similarityCsv, similarityLines} from '../../similarity/similarity-text';
import {leave, print} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {refuseInputAsOutput} from '../../../system/others-files';
import {WrongUse} from '../../../system/wrong-use';
import {submissionsIn} from '../../../grade/intake/class-folder';
import {submissionsNamed} from '../class-named';
import {fileNamesAsked} from '../grade-options';

export interface SimilarityCommandOptions {
  readonly past?: readonly string[];
  readonly top: string;
  /** A file. */
  readonly csv?: string;
  readonly fileNames?: string;
}

export async function similarityCommand(
  folder: string, {past = [], top, csv, fileNames: given}: SimilarityCommandOptions,
): Promise<void> {
  const count = wholeNumber(top, '--top', 1, 10_000);
  if (csv !== undefined) refuseInputAsOutput('--csv', csv, [folder, ...past]);
  const fileNames = fileNamesAsked(given, folder);
  for (const each of [folder, ...past]) requireSubmissions(each, fileNames);
  if (given !== undefined && !isZip(folder)) submissionsNamed(folder, folder, undefined, given);
  await tellSimilarity({folder, past, fileNames, top: count, ...csv === undefined ? {} : {csv}});
  await leave(0);
}

export interface Asked extends Pick<SimilarityOptions, 'choose' | 'teams'> {
  readonly folder: string;
  readonly past: readonly string[];
  readonly fileNames: string | undefined;
  readonly top: number;
  readonly csv?: string;
}

/** Prints the list, and writes it if it has somewhere to go. @throws WrongUse */
export async function tellSimilarity(asked: Asked): Promise<void> {
  const report = await compareFolders(asked);
  if (asked.csv !== undefined) write(asked.csv, similarityCsv(report));
  print(...similarityLines(report));
}

/** @throws WrongUse */
export function compareFolders(
  {folder, past, fileNames, top, choose, teams}: Asked,
): Promise<SimilarityReport> {
  return withScratchFolder(async scratch => {
    const folders: string[] = [];
    for (const [n, named] of [folder, ...past].entries()) {
      folders.push(await unzipped(named, path.join(scratch, String(n)), fileNames));
    }
    return similarityReport({submissions: folders[0]!, past: folders.slice(1), fileNames},
      {top, choose, teams});
  });
}

function isZip(named: string): boolean {
  return /\.zip$/i.test(named) && fs.statSync(named, {throwIfNoEntry: false})?.isFile() === true;
}

/** The folder is named after the zip, because the list shows that name. @throws WrongUse */
async function unzipped(
  named: string, scratch: string, fileNames: string | undefined,
): Promise<string> {
  if (!isZip(named)) return named;
  const into = path.join(scratch, path.parse(named).name);
  fs.mkdirSync(into, {recursive: true});
  const {folder, alone} = await openDownload(named, into, {fileNames, clock: undefined});
  if (alone === undefined && submissionsIn(folder, fileNames).length > 0) return folder;
  throw new WrongUse(`"${named}" holds no submissions of a class`);
}

/** @throws WrongUse */
export function requireSubmissions(folder: string, fileNames: string | undefined): void {
  if (isZip(folder)) return;
  if (!fs.existsSync(folder) || !fs.statSync(folder).isDirectory()) {
    throw new WrongUse(`there is no folder "${folder}"`);
  }
  if (submissionsIn(folder, fileNames).length > 0) return;
  throw new WrongUse(`no submission (a folder, a zip or a tarball) is in "${folder}"`);
}

function write(file: string, text: string): void {
  try {
    fs.writeFileSync(file, text);
  } catch (error) {
    throw new WrongUse(`cannot write the list to "${file}": ${(error as Error).message}`);
  }
}
