/**
 * Packs the graded files into the zip that a student hands in.
 *
 * Promises: the grader takes exactly these files from it, under these names. Each file's time is
 * stored in UTC, too, so it means the same moment in every time zone.
 * Read next: ../../cli/hand-in.ts; home-files.ts, which chooses the files.
 */
import fs from 'node:fs';
import path from 'node:path';
import {kitBuild} from '../../parts/build';
import {newestRelease, releaseNamedBy, RELEASES_FOLDER} from '../../scenario/course/release-notes';
import {isCourseCopy} from '../../scenario/course/course';
import type {Subject} from '../../scenario/subject';
import {WrongUse} from '../../system/wrong-use';
import {checksumOf, sortedByName, submissionDigest} from './checksum';
import type {GradedTexts} from './checksum';
import {gradedText, isFileOfLab, whyRefused} from '../../scenario/course/file-rule';
import {lookAtHome} from './home-files';
import {zipHandIn} from './zip-format';

export interface HandInZip {
  readonly zip: Buffer;
  readonly texts: GradedTexts;
  readonly checksum: string;
  /** This checksum differs if a file has Windows line ends. */
  readonly checksumInGit: string;
  readonly warnings: readonly string[];
}

/** @throws WrongUse if the grader would refuse these files. */
export function packHandIn(subject: Pick<Subject, 'name' | 'folder'>): HandInZip {
  const {graded, refusal, warnings, omissions} = lookAtHome(subject);
  const refuseFor = (reason: string | undefined): void => {
    if (reason === undefined) return;
    const problem = isCourseCopy() ? `the grader would refuse ${subject.name}/`
      : `${subject.name}/ cannot be packed`;
    throw new WrongUse(`${problem}, so no zip is written: ${reason}`);
  };
  refuseFor(refusal);
  if (!graded.some(({name}) => isFileOfLab(name))) refuseFor('none of the labs\' files is in it');
  const saved = graded.map(({name, path: file}) => ({name, bytes: fs.readFileSync(file)}));
  const texts = sortedByName(new Map(saved.map(({name, bytes}) => [name, gradedText(bytes)])));
  // A file may grow when it is converted to UTF-8.
  refuseFor(whyRefused([...texts].map(([name, text]) => ({name, bytes: text.length}))));
  const checksum = checksumOf(submissionDigest(texts));
  const textsInGit =
    new Map(saved.map(({name, bytes}) => [name, gradedText(asStoredByGit(bytes))]));
  const checksumInGit = checksumOf(submissionDigest(sortedByName(textsInGit)));
  const files = new Map(graded.map(({name, modifiedMs}) =>
    [name, {bytes: texts.get(name)!, modifiedMs}]));
  const notes = new Map(newestReleaseNotes(subject.folder).map(name =>
    [name, fs.readFileSync(path.join(subject.folder, name))]));
  const zip = zipHandIn(files, notes, {checksum, kit: kitBuild()});
  return {
    zip: Buffer.from(zip), texts, checksum, checksumInGit,
    warnings: isCourseCopy() ? warnings : omissions,
  };
}

/** The kit's .gitattributes turns CRLF into LF, except in a file that git takes for binary. */
function asStoredByGit(saved: Buffer): Buffer {
  const text = saved.toString('latin1');
  const isBinary = /\0|\r(?!\n)/.test(text);
  return isBinary ? saved : Buffer.from(text.replaceAll('\r\n', '\n'), 'latin1');
}

/** The name of this file tells the grader in which release the code was written. */
function newestReleaseNotes(folder: string): readonly string[] {
  const notes = path.join(folder, RELEASES_FOLDER);
  const files = fs.existsSync(notes) ? fs.readdirSync(notes) : [];
  const newest = newestRelease(files) ?? 0;
  return files.filter(file => releaseNamedBy(file) === newest)
    .map(file => `${RELEASES_FOLDER}/${file}`);
}
