/**
 * Packs the graded files into the zip that a student hands in.
 *
 * Promises: the grader takes exactly these files from it, under these names. Each file's time is
 * stored in UTC, too, so it means the same moment in every time zone.
 * Read next: ../cli/hand-in.ts; home-files.ts, which chooses the files.
 */
import {zipSync} from 'fflate';
import type {Zippable} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {kitBuild} from '../parts/build';
import {newestRelease, releaseNamedBy, RELEASES_FOLDER} from '../scenario/release-notes';
import type {Subject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';
import {checksumOf, RECEIPT_FILE, sortedByName, submissionDigest} from './checksum';
import type {GradedTexts} from './checksum';
import {gradedText, isFileOfLab, whyRefused} from './file-rule';
import {lookAtHome} from './home-files';

export interface HandInZip {
  readonly zip: Buffer;
  readonly texts: GradedTexts;
  readonly checksum: string;
  readonly warnings: readonly string[];
}

/** The id of the extra field that holds a time in UTC. */
const UNIVERSAL_TIME = 0x5455;
/** A zip can store the times from 1980 until 2038. */
const [EARLIEST_MS, LATEST_MS] = [Date.UTC(1980, 0, 3), Date.UTC(2038, 0, 1)];

/** @throws WrongUse if the grader would refuse these files. */
export function packHandIn(subject: Pick<Subject, 'name' | 'folder'>): HandInZip {
  const {graded, refusal, warnings} = lookAtHome(subject);
  const refuseFor = (reason: string | undefined): void => {
    if (reason === undefined) return;
    throw new WrongUse(`the grader would refuse ${subject.name}/, so no zip is written: ${reason}`);
  };
  refuseFor(refusal);
  if (!graded.some(({name}) => isFileOfLab(name))) refuseFor('none of the labs\' files is in it');
  const texts = sortedByName(new Map(graded.map(({name, path: file}) =>
    [name, gradedText(fs.readFileSync(file))])));
  // A file may grow when it is converted to UTF-8.
  refuseFor(whyRefused([...texts].map(([name, text]) => ({name, bytes: text.length}))));
  const checksum = checksumOf(submissionDigest(texts));
  const newestMs = Math.max(...graded.map(({modifiedMs}) => modifiedMs));
  const receipt = Buffer.from(`${JSON.stringify({checksum, kit: kitBuild()}, null, 2)}\n`);
  const entries = Object.fromEntries([
    ...graded.map(({name, modifiedMs}) => zipEntry(name, texts.get(name)!, modifiedMs)),
    ...newestReleaseNotes(subject.folder).map(name =>
      zipEntry(name, fs.readFileSync(path.join(subject.folder, name)), newestMs)),
    zipEntry(RECEIPT_FILE, receipt, newestMs),
  ]);
  return {zip: Buffer.from(zipSync(entries)), texts, checksum, warnings};
}

/** The name of this file tells the grader in which release the code was written. */
function newestReleaseNotes(folder: string): readonly string[] {
  const notes = path.join(folder, RELEASES_FOLDER);
  const files = fs.existsSync(notes) ? fs.readdirSync(notes) : [];
  const newest = newestRelease(files) ?? 0;
  return files.filter(file => releaseNamedBy(file) === newest)
    .map(file => `${RELEASES_FOLDER}/${file}`);
}

function zipEntry(
  name: string, bytes: Buffer, modifiedMs: number,
): readonly [string, Zippable[string]] {
  const mtime = Math.min(Math.max(modifiedMs, EARLIEST_MS), LATEST_MS);
  return [`skeleton/${name}`, [bytes, {mtime, extra: universalTimeField(mtime)}]];
}

export function universalTimeField(ms: number): Record<number, Uint8Array> {
  const field = Buffer.from([1, 0, 0, 0, 0]);
  field.writeInt32LE(Math.floor(Math.min(ms, LATEST_MS) / 1000), 1);
  return {[UNIVERSAL_TIME]: field};
}
