/**
 * `flotilla unpack`: brings the files of a hand-in.zip into a copy, for example from the site.
 * The name of a language, in place of a zip, brings its starter for lab 12.
 *
 * Promises: no text is lost. Files that would change are first saved in a zip of their own, which
 * the same command brings back. The grader could mistake loose copies for the submission.
 * Read next: runner/submission/take-zip.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {kitBuild} from '../parts/build';
import {languageLine} from '../scenario/programs/home-language';
import {STARTER_LANGUAGES} from '../scenario/programs/languages';
import {findProgramLab, gradedLanguage} from '../scenario/programs/own-language';
import {isStarterName, readStarterFiles} from '../scenario/programs/starter-files';
import {findSubject} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import {checksumOf, submissionDigest} from '../runner/submission/checksum';
import {gradedText} from '../scenario/course/file-rule';
import {Refused} from '../runner/submission/intake/refused';
import {takeZip} from '../runner/submission/take-zip';
import type {TakenZip} from '../runner/submission/take-zip';
import {zipHandIn} from '../runner/submission/zip-format';
import {BytesOnDisk} from '../system/bytes-on-disk';
import {statsOf} from '../system/folder-entries';
import {testCommandHere} from '../system/npm-test';
import {writeFilesInto} from '../system/write-files';
import {WrongUse} from '../system/wrong-use';
import {counted, escapeControls} from '../world/text-layout';
import {EXIT} from './exit-codes';
import {leave, print} from './leave';

export async function unpackCommand(
  zip: string, options: {readonly subject?: string},
): Promise<void> {
  const subject = findSubject(options.subject ?? 'skeleton');
  const isStarter = isStarterName(zip) && !isFile(zip);
  const lines = isStarter ? unpackStarter(subject, zip) : await unpackInto(subject.folder, zip);
  for (const line of lines) print(escapeControls(line));
  await leave(EXIT.passed);
}

/** Returns lines for the student. @throws WrongUse */
export async function unpackInto(folder: string, zip: string): Promise<readonly string[]> {
  const {texts, remarks} = await readZip(zip);
  const lines = writeKeepingBackup(folder, texts, 'Your files are already the same as in the zip.');
  return [...lines, ...remarks];
}

function unpackStarter({folder, named}: Subject, language: string): readonly string[] {
  const files = readStarterFiles(folder, language);
  const lines = writeKeepingBackup(folder, files, 'You have this starter already.');
  const lab = findProgramLab()!;
  const grading = languageLine({folder}, lab);
  const {file} = STARTER_LANGUAGES[language.toLowerCase()]!;
  // The commands run another language by default, if the course prefers it or lacks this one.
  const program = gradedLanguage({folder}, lab)?.file === file ? undefined : file;
  const options = subjectOptions(named, program);
  const next = `Next: ${testCommandHere({words: ['12a'], step: 1, options})}`;
  return [...lines, ...grading === undefined ? [] : [grading], next];
}

function writeKeepingBackup(
  folder: string, files: ReadonlyMap<string, Buffer>, nothingNew: string,
): readonly string[] {
  const changed = new Map(files);
  const replaced = new Map<string, Buffer>();
  for (const [name, bytes] of files) {
    const file = path.join(folder, name);
    if (!fs.existsSync(file)) continue;
    if (!isFile(file)) throw new WrongUse(`"${file}" is a folder: move it away first`);
    const own = gradedText(fs.readFileSync(file));
    if (own.equals(bytes)) changed.delete(name);
    else replaced.set(name, own);
  }
  const lines = [changed.size === 0 ? nothingNew
    : `Unpacked ${counted(changed.size, 'file')}: ${[...changed.keys()].join(', ')}`];
  if (replaced.size > 0) {
    const backup = saveBackup(path.join(folder, '../replaced'), packBackup(folder, replaced));
    lines.push(`To get the replaced files back: npx flotilla unpack "${backup}"`);
  }
  writeFilesInto(folder, changed);
  return lines;
}

async function readZip(file: string): Promise<TakenZip> {
  if (statsOf(file)?.isDirectory()) {
    throw new WrongUse(`"${file}" is no file but a folder. If a browser has unpacked your zip, ` +
      'zip that folder again, and name the new zip');
  }
  if (!isFile(file)) throw new WrongUse(`there is no file "${file}"`);
  try {
    return await takeZip(new BytesOnDisk(file));
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    throw new WrongUse(escapeControls(`cannot unpack "${file}": ${error.message}`));
  }
}

/** A backup has a checksum, so its files come back under exactly their names. */
function packBackup(folder: string, texts: ReadonlyMap<string, Buffer>): Uint8Array {
  const files = new Map([...texts].map(([name, bytes]) =>
    [name, {bytes, modifiedMs: fs.statSync(path.join(folder, name)).mtimeMs}]));
  const checksum = checksumOf(submissionDigest(texts));
  return zipHandIn(files, new Map(), {checksum, kit: kitBuild()});
}

function isFile(file: string): boolean {
  return statsOf(file)?.isFile() === true;
}

function saveBackup(folder: string, zip: Uint8Array): string {
  fs.mkdirSync(folder, {recursive: true});
  for (let number = 1; ; number++) {
    const file = path.join(folder, `${number}.zip`);
    if (fs.existsSync(file)) continue;
    fs.writeFileSync(file, zip, {flag: 'wx'});
    return path.relative(process.cwd(), file);
  }
}
