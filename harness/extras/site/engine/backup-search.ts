/**
 * Finds the backup in a zip, and reads its texts.
 *
 * Promises: a backup is also found after it was unpacked and zipped again, in any folder or zip.
 * The grader's limits on names and sizes do not apply. A damaged zip is refused whole.
 * Read next: ../page/versions/backup-zip.ts, which parses the texts.
 */
import {Buffer} from '../../../host/surroundings';
import {Refused} from '../../../runner/submission/intake/refused';
import {zipEntries} from '../../../runner/submission/intake/zip-entries';
import type {ZipEntry} from '../../../runner/submission/intake/zip-entries';
import {decodeSavedText, isUtf8} from '../../../system/saved-text';
import {
  BYTES_MAX, CHECKSUM_FILE, FOLDER, PREDICTIONS_FILE, PROGRESS_FILE, TIME_FILE, UNTOUCHED_FILE,
  VERSIONS_FILE, WAY_FILE, digestEntries, isOwnFile,
} from './backup-format';
import type {BackupTexts, ZipDate} from './messages';

const NESTING_MAX = 3;
const MINUTE_MS = 60_000;
/** A program that stores no dates writes 1980. */
const EARLIEST_DATE_MS = Date.UTC(2000, 0);
const SOURCE_FILE = /(^|\/)[^./][^/]*\.ts$/;
const INNER_ZIP = /\.zip$/i;
const BESIDE_FOLDER =
  [VERSIONS_FILE, WAY_FILE, PREDICTIONS_FILE, PROGRESS_FILE, UNTOUCHED_FILE, TIME_FILE];

type Entries = ReadonlyMap<string, Buffer>;

interface FoundBackup {
  /** The path of its folder, through any inner zips. */
  readonly place: string;
  readonly texts: BackupTexts;
}

/** Returns undefined for any other file, such as a hand-in. @throws Refused */
export async function findBackup(zip: Uint8Array): Promise<BackupTexts | undefined> {
  const [first, ...others] = await findBackups(zip, [], {bytes: BYTES_MAX});
  if (first === undefined) return undefined;
  const withoutTime = ({texts}: FoundBackup): string => JSON.stringify({...texts, time: ''});
  const rival = others.find(other => withoutTime(other) !== withoutTime(first));
  if (rival === undefined) return first.texts;
  throw new Refused(`it has different backups in "${first.place}" and "${rival.place}". ` +
    'Open one of them');
}

/**
 * Returns the time that an unchanged backup states, or else that of the zip's newest file. A time
 * without a zone is read as local time, so that the page shows it as it was written.
 */
export async function findZipDate(
  zip: Uint8Array, backup: BackupTexts | undefined,
): Promise<ZipDate | undefined> {
  const statedMs = backup?.isUnchanged ? Date.parse(backup.time) : NaN;
  if (!Number.isNaN(statedMs)) return {atMs: statedMs, isExact: true};
  let atMs = 0;
  // A backup's files have no zone, so a tool that has zipped them again has guessed one.
  let isExact = backup === undefined;
  for (const {modifiedAt, isWallTime} of (await listOwnFiles(zip)).values()) {
    const offsetMs = isWallTime ? modifiedAt.getTimezoneOffset() * MINUTE_MS : 0;
    atMs = Math.max(atMs, modifiedAt.getTime() + offsetMs || 0);
    isExact &&= !isWallTime;
  }
  return atMs < EARLIEST_DATE_MS ? undefined : {atMs, isExact};
}

/** @param outerNames lead to this zip. @param allowance is shared by all inner zips. */
async function findBackups(
  zip: Uint8Array, outerNames: readonly string[], allowance: {bytes: number},
): Promise<readonly FoundBackup[]> {
  const filesByName = await listOwnFiles(zip);
  const names = [...filesByName.keys()].sort();
  const roots = findRoots(names);
  // Loose files count before those in an inner zip, as they do for the grader.
  const hasCode = names.some(name => SOURCE_FILE.test(name));
  const mayGoDeeper = roots.length === 0 && !hasCode && outerNames.length < NESTING_MAX;
  const innerNames = mayGoDeeper ? names.filter(name => INNER_ZIP.test(name)) : [];
  if (roots.length + innerNames.length === 0) return [];

  for (const {bytes} of filesByName.values()) allowance.bytes -= bytes;
  if (allowance.bytes < 0) throw new Refused('this zip is too large');
  const entries = new Map<string, Buffer>();
  for (const name of names) entries.set(name, await unpackFile(filesByName.get(name)!));

  const found: FoundBackup[] = [];
  for (const name of innerNames) {
    found.push(...await findBackups(entries.get(name)!, [...outerNames, name], allowance));
  }
  for (const root of roots) {
    const place = [...outerNames, `${root}${FOLDER}`].join('/');
    found.push({place, texts: readTexts(selectFolder(entries, root))});
  }
  return found;
}

/** An unreadable zip has no files. It is tried as a hand-in next, which names the damage. */
async function listOwnFiles(zip: Uint8Array): Promise<ReadonlyMap<string, ZipEntry>> {
  const filesByName = new Map<string, ZipEntry>();
  try {
    for await (const entry of zipEntries(zip, Infinity)) {
      const name = entry.name.normalize('NFC').replace(/^\.?\//, '');
      if (isOwnFile(name)) filesByName.set(name, entry);
    }
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    filesByName.clear();
  }
  return filesByName;
}

async function unpackFile(entry: ZipEntry): Promise<Buffer> {
  if (entry.kind === 'encrypted') throw new Refused('this zip is damaged, or has a password');
  const chunks: Uint8Array[] = [];
  await entry.unpack(chunk => chunks.push(chunk));
  return Buffer.concat(chunks);
}

/** A backup's folder has the checksum, or at least the versions beside a skeleton. */
function findRoots(names: readonly string[]): readonly string[] {
  const roots = new Set<string>();
  for (const name of names) {
    const root = name.slice(0, name.lastIndexOf('/') + 1);
    if (name === root + CHECKSUM_FILE) roots.add(root);
    if (name !== root + VERSIONS_FILE) continue;
    if (names.some(other => other.startsWith(root + FOLDER))) roots.add(root);
  }
  return [...roots];
}

function selectFolder(entries: Entries, folder: string): Entries {
  const inside = [...entries].filter(([name]) => name.startsWith(folder));
  return new Map(inside.map(([name, bytes]) => [name.slice(folder.length), bytes]));
}

function readTexts(entries: Entries): BackupTexts {
  const readText = (name: string): string => decodeSavedText(entries.get(name) ?? Buffer.of());
  const summed = new Map([...entries].filter(([name]) => name !== CHECKSUM_FILE));
  const isUnchanged = readText(CHECKSUM_FILE) === digestEntries(summed);

  const files: Record<string, string> = {};
  const skipped: string[] = [];
  for (const [name, bytes] of summed) {
    if (BESIDE_FOLDER.includes(name)) continue;
    const isWork = name.startsWith(FOLDER) && (isUnchanged || SOURCE_FILE.test(name));
    if (isWork && isUtf8(bytes)) files[name.slice(FOLDER.length)] = bytes.toString();
    else skipped.push(isWork ? `${name} (not UTF-8)` : name);
  }
  return {
    files, skipped, isUnchanged,
    versions: readText(VERSIONS_FILE),
    way: readText(WAY_FILE),
    predictions: readText(PREDICTIONS_FILE),
    progress: readText(PROGRESS_FILE),
    untouched: readText(UNTOUCHED_FILE),
    time: readText(TIME_FILE),
  };
}
