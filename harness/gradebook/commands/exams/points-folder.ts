/**
 * Checks the folder that `--out` names for an exam or a hunt, before any work is done.
 *
 * Promises: an exam and a hunt never share a list of points. The check creates nothing.
 * Read next: write-count.ts, which writes that list.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isCountedList, POINTS_FILE} from '../../exams/counted-points';
import {keyFilesIn} from '../../exams/exam-files';
import {WrongUse} from '../../../system/wrong-use';
import {EXTRAS} from '../../../grade/model/extras';
import type {ExtraKind} from '../../../grade/model/extras';

const NOUNS: Readonly<Record<ExtraKind, string>> = {quiz: 'an exam', hunt: 'a hunt'};

/** @throws WrongUse, ListMistake */
export function checkPointsFolder(kind: ExtraKind, out: string): void {
  refuseUnwritable(out);
  const owner = ownerOf(out);
  if (owner === undefined || owner === kind) return;
  throw new WrongUse(`"${out}" is the folder of ${NOUNS[owner]}, and ${NOUNS[kind]} needs its ` +
    `own ${POINTS_FILE}: name another folder with --out`);
}

function refuseUnwritable(out: string): void {
  let existing = out;
  while (!fs.existsSync(existing) && existing !== path.dirname(existing)) {
    existing = path.dirname(existing);
  }
  if (!fs.statSync(existing).isDirectory()) {
    throw new WrongUse(`"${existing}" is a file: name a folder with --out`);
  }
  try {
    fs.accessSync(existing, fs.constants.W_OK);
  } catch {
    throw new WrongUse(`cannot write to "${existing}": name another folder with --out`);
  }
}

/** @throws ListMistake if the folder has a list of points that cannot be read. */
function ownerOf(out: string): ExtraKind | undefined {
  const list = path.resolve(out, POINTS_FILE);
  const isCounted = isCountedList(path.join(out, POINTS_FILE));
  if (keyFilesIn(out).length > 0) return 'quiz';
  // A policy reads the default lists, even if they were typed by hand or are still to come.
  const byDefault = EXTRAS.find(({file}) => path.resolve(file) === list)?.kind;
  // An exam cannot be counted without its key, so any other count is a hunt's.
  return byDefault ?? (isCounted ? 'hunt' : undefined);
}
