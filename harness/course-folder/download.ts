/**
 * Turns a download into a folder of submissions: a zip or a folder, of a class or of one student.
 *
 * Read next: class-zip.ts; grade/intake/class-folder.ts, which finds the submissions.
 */
import fs from 'node:fs';
import path from 'node:path';
import {downloadsIn} from '../grade/intake/downloads';
import {isArchive, stemOf} from '../grade/intake/open-file-tree';
import type {Submission} from '../grade/intake/submission';
import {nameList} from '../grade/run/name-list';
import {allLabs} from '../scenario/labs';
import {WrongUse} from '../system/wrong-use';
import {unzipClass, visitZip} from './class-zip';

export interface Download {
  readonly folder: string;
  /** Set if the download is one student's submission, which lies in `folder`. */
  readonly alone?: Submission;
  readonly notes: readonly string[];
}

/** @param scratch an empty folder, which the caller removes. @throws WrongUse */
export async function openDownload(named: string, scratch: string): Promise<Download> {
  const place = path.resolve(named);
  if (!fs.existsSync(place)) throw new WrongUse(`there is no download "${named}"`);
  const name = stemOf(path.basename(place)).normalize('NFC');
  const alone = {folder: path.dirname(place), alone: {name, path: place}, notes: []};
  if (fs.statSync(place).isDirectory()) {
    return isOneSubmission(fs.readdirSync(place)) ? alone : {folder: classIn(place), notes: []};
  }
  if (!/\.zip$/i.test(place)) {
    throw new WrongUse(`"${named}" is neither a zip nor a folder` +
      (isArchive(place) ? ': unpack it first' : ''));
  }
  const tops: string[] = [];
  await visitZip(named, async entry => void tops.push(entry.name.split('/')[0] ?? ''));
  if (isOneSubmission(tops)) return alone;
  const skipped = await unzipClass(named, scratch);
  return {
    folder: classIn(scratch),
    notes: skipped.length === 0 ? []
      : [`Not unpacked, because they are links or have unusable names: ${nameList(skipped)}`],
  };
}

function isOneSubmission(names: readonly string[]): boolean {
  const labFiles = allLabs().flatMap(({files}) => files.map(({file}) => file));
  const own = new Set(names.filter(name => name === 'skeleton' || labFiles.includes(name)));
  // A class may have one stray file of a lab beside many folders.
  const others = new Set(names.filter(name => !name.includes('.') || isArchive(name)));
  return own.has('skeleton') || own.size > 1 || own.size === 1 && others.size < 2;
}

/** Gradescope, and people who zip a folder, put the class into one more folder. */
function classIn(folder: string): string {
  const entries = visibleEntries(folder);
  const [only] = entries;
  if (entries.length !== 1 || !only!.isDirectory() || downloadsIn(folder, entries).length > 0) {
    return folder;
  }
  const inner = path.join(folder, only!.name);
  const below = visibleEntries(inner);
  const isClass = !isOneSubmission(below.map(({name}) => name)) &&
    (below.filter(entry => entry.isDirectory() || isArchive(entry.name)).length > 1 ||
      downloadsIn(inner, below).length > 0);
  return isClass ? inner : folder;
}

function visibleEntries(folder: string): readonly fs.Dirent[] {
  return fs.readdirSync(folder, {withFileTypes: true})
    .filter(({name}) => !name.startsWith('.') && name !== '__MACOSX');
}
