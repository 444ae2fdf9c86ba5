/**
 * Writes the zip with all of a student's files and versions, and parses its texts again.
 *
 * Read next: ../../engine/backup-search.ts, which unpacks the zip; ../open-work.ts.
 */
import {strToU8, zipSync} from 'fflate';
import type {WayName} from '../../../../feedback/progress/ways';
import {
  CHECKSUM_FILE, FOLDER, PREDICTIONS_FILE, PROGRESS_FILE, TIME_FILE, UNTOUCHED_FILE, VERSIONS_FILE,
  WAY_FILE, digestEntries,
} from '../../engine/backup-format';
import type {BackupTexts} from '../../engine/messages';
import type {Texts} from '../../site-data';
import {selectChoices} from '../stored-predictions';
import {readWayName} from '../way-choice';
import {isVersion} from './version-store';
import type {Version} from './version-store';

const SKIPPED_SHOWN = 10;

export interface Progress {
  /** These are the names of the rules whose challenges are solved. */
  readonly challenges: readonly string[];
  /** The id of the unit that was open. */
  readonly lab: string | undefined;
  readonly screensByLab: Texts;
}

export interface Backup {
  readonly files: Texts;
  readonly versions: readonly Version[];
  /** A backup has none if its site did not offer the short way. */
  readonly way?: WayName | undefined;
  /** These are the reader's choices, by the ids of their predictions. */
  readonly predictions?: Texts;
  readonly progress?: Progress;
  /** These files were as their release gave them. */
  readonly untouched?: readonly string[];
  /** These sentences tell how it differs from the download. */
  readonly remarks?: readonly string[];
}

export function zipBackup(backup: Backup, madeAt?: Date): Uint8Array {
  const {files, versions, way, predictions = {}, progress, untouched} = backup;
  const entries = new Map([[VERSIONS_FILE, strToU8(JSON.stringify(versions))]]);
  for (const [name, text] of Object.entries(files)) entries.set(FOLDER + name, strToU8(text));
  if (way !== undefined) entries.set(WAY_FILE, strToU8(way));
  if (Object.keys(predictions).length > 0) {
    entries.set(PREDICTIONS_FILE, strToU8(JSON.stringify(predictions)));
  }
  if (progress !== undefined) entries.set(PROGRESS_FILE, strToU8(JSON.stringify(progress)));
  if (untouched !== undefined) entries.set(UNTOUCHED_FILE, strToU8(untouched.join('\n')));
  if (madeAt !== undefined) entries.set(TIME_FILE, strToU8(madeAt.toISOString()));
  entries.set(CHECKSUM_FILE, strToU8(digestEntries(entries)));
  return zipSync(Object.fromEntries(entries));
}

export function parseBackup(texts: BackupTexts): Backup {
  const {files, isUnchanged} = texts;
  const versions = parseVersions(texts.versions);
  const way = readWayName(texts.way.trim());
  const predictions = parsePredictions(texts.predictions);
  const progress = parseProgress(texts.progress);
  // She may have worked in the unpacked folder since.
  const untouched = isUnchanged ? texts.untouched.match(/.+/g) : null;
  const backup = {
    files, versions: versions ?? [], ...way && {way}, ...predictions && {predictions},
    ...progress && {progress}, ...untouched && {untouched},
  };
  if (isUnchanged && versions !== undefined) return backup;

  const remarks = ['Files in this backup were changed, added or removed after its download.'];
  if (versions === undefined) {
    remarks.push(`No versions came back, because ${VERSIONS_FILE} is missing or unreadable.`);
  }
  const skipped = texts.skipped.slice(0, SKIPPED_SHOWN);
  if (texts.skipped.length > SKIPPED_SHOWN) skipped.push('and more');
  if (skipped.length > 0) remarks.push(`Skipped: ${skipped.join(', ')}.`);
  return {...backup, remarks};
}

function parsePredictions(text: string): Texts | undefined {
  try {
    return selectChoices(JSON.parse(text.trim()));
  } catch {
    return undefined;
  }
}

function parseProgress(text: string): Progress | undefined {
  try {
    const {challenges, lab, screensByLab} = JSON.parse(text.trim()) as Progress;
    return {challenges: challenges.map(String), lab, screensByLab: selectChoices(screensByLab)};
  } catch {
    return undefined;
  }
}

function parseVersions(text: string): readonly Version[] | undefined {
  try {
    return (JSON.parse(text.trim()) as Version[]).filter(isVersion);
  } catch {
    return undefined;
  }
}
