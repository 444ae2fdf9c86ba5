/**
 * The files that the kit owns in a students' copy, as its last release brought them.
 *
 * Each release records them in the copy. Earlier kits left no record, but their release commits
 * held only the kit's files.
 * Read next: merge-release.ts.
 */
import {deflateSync, inflateSync} from 'fflate';
import {RECORD_FILE} from '../cli/changed-given-files';
import {gitId} from '../cli/finish-update.js';
import type {KitPath} from '../parts/declaration';
import {newestRelease} from '../scenario/course/release-notes';
import type {CopyFiles} from './copy-files';
import {
  committedFiles, gitBytes, GitFailed, PlaceRefused, RELEASE_AUTHOR, runGit,
} from './copy-git';

export {RECORD_FILE};

interface ReleaseRecord {
  /** An earlier kit would drop a course's own pages, so it must refuse a record that has any. */
  readonly schema: 1 | 2;
  readonly ownPages?: readonly KitPath[];
  readonly ids: Readonly<Record<KitPath, string>>;
  /** Texts that git may not have after a rebase, deflated and in base64. */
  readonly originals: Readonly<Record<KitPath, string>>;
  /** A student's test run compares package.json with this text, field by field. */
  readonly packageText?: string | undefined;
}

export interface OwnedFiles {
  /** The released files. If an original is lost, the copy's text takes its place. */
  readonly files: CopyFiles;
  readonly ids: ReadonlyMap<KitPath, string>;
  /** These files came from the course's pages/. */
  readonly ownPages: readonly KitPath[];
  /** True if an old kit's last commit was rewritten, so `ids` are those of an earlier release. */
  readonly isOutdated: boolean;
  /** Returns the text that has the file's id, if it can still be found. */
  original(file: KitPath): Buffer | undefined;
}

/** Git stores Unix line ends, whatever the kit's checkout has. The result is in latin1. */
export function withUnixLines(text: Buffer): string {
  return text.toString('latin1').replaceAll('\r\n', '\n');
}

export function textId(text: Buffer | undefined): string | undefined {
  return text && gitId(withUnixLines(text));
}

export function isSameText(one: Buffer | undefined, other: Buffer | undefined): boolean {
  return textId(one) === textId(other);
}

/** @param edited files that the instructor has changed. Pages are likely to be next. */
export function releaseRecord(
  files: CopyFiles, edited: ReadonlySet<KitPath>, ownPages: readonly KitPath[] = [],
): Buffer {
  const saved = [...files].filter(([file]) => edited.has(file) || file.endsWith('.md'));
  const packageFile = files.get('package.json');
  const record: ReleaseRecord = {
    ...ownPages.length === 0 ? {schema: 1} : {schema: 2, ownPages},
    ids: Object.fromEntries([...files].map(([file, text]) => [file, textId(text)!])),
    originals: Object.fromEntries(saved.map(([file, text]) => {
      const unix = Buffer.from(withUnixLines(text), 'latin1');
      return [file, Buffer.from(deflateSync(unix)).toString('base64')];
    })),
    packageText: packageFile?.toString().replaceAll('\r\n', '\n'),
  };
  return Buffer.from(`${JSON.stringify(record, null, 1)}\n`);
}

/** @throws PlaceRefused */
export function readOwnedFiles(folder: string, headFiles: CopyFiles, number: number): OwnedFiles {
  if (!headFiles.has(RECORD_FILE)) return ownedByOldKit(folder, headFiles, number);
  const {ids, originals, ownPages = []} = parseRecord(String(headFiles.get(RECORD_FILE)), folder);
  const original = (file: KitPath): Buffer | undefined => {
    const [id, saved] = [ids[file], originals[file]];
    if (id === undefined) return undefined;
    if (textId(headFiles.get(file)) === id) return headFiles.get(file);
    if (saved === undefined) return readBlob(folder, id);
    return Buffer.from(inflateSync(Buffer.from(saved, 'base64')));
  };
  const files = new Map<KitPath, Buffer>();
  for (const file of Object.keys(ids)) {
    const text = original(file) ?? headFiles.get(file);
    if (text !== undefined) files.set(file, text);
  }
  return {files, ids: new Map(Object.entries(ids)), ownPages, isOutdated: false, original};
}

function parseRecord(text: string, folder: string): ReleaseRecord {
  try {
    const record = JSON.parse(text) as ReleaseRecord;
    if (record.schema === 1 || record.schema === 2) return record;
  } catch {
    // The message below covers this case.
  }
  throw new PlaceRefused(`${RECORD_FILE} in "${folder}" is damaged, or was written by a newer ` +
    'kit: restore it with git, or update the kit');
}

/** A rebase, an amend or a squash changes the committer. The reflog may still have the commit. */
function ownedByOldKit(folder: string, headFiles: CopyFiles, number: number): OwnedFiles {
  const list = ['rev-list', '--no-merges', `--committer=${RELEASE_AUTHOR.email}`];
  let found = {commit: '', number: 0};
  for (const start of ['HEAD', '--reflog']) {
    for (const commit of runGit(folder, [...list, start]).match(/\w+/g) ?? []) {
      const names = runGit(folder, ['ls-tree', '-r', '--name-only', commit]).split('\n');
      const own = names.includes(RECORD_FILE) ? 0 : newestRelease(names) ?? 1;
      if (own > found.number && own <= number) found = {commit, number: own};
    }
  }
  const released: CopyFiles = found.number === 0 ? new Map() : committedFiles(folder, found.commit);
  const isOutdated = found.number < number;
  const firstText = (file: KitPath): Buffer | undefined => readBlob(folder,
    `${runGit(folder, ['log', '-1', '--diff-filter=A', '--format=%H', '--', file])}:${file}`);
  return {
    files: isOutdated ? headFiles : released, isOutdated, ownPages: [],
    ids: new Map([...released].map(([file, text]) => [file, textId(text)!])),
    original: file => released.get(file) ?? (isOutdated ? firstText(file) : undefined),
  };
}

function readBlob(folder: string, name: string): Buffer | undefined {
  try {
    return gitBytes(folder, ['cat-file', 'blob', name]);
  } catch (error) {
    if (error instanceof GitFailed) return undefined;
    throw error;
  }
}
