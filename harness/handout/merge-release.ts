/**
 * Merges a release with the instructor's own changes to the students' copy, file by file.
 *
 * Promises: a file is replaced or removed only if an earlier release brought it and nobody has
 * changed it since. An edited file is merged. A conflict stops the release.
 * Read next: release-record.ts; write-copy.ts.
 */
import type {KitPath} from '../parts/declaration';
import type {CopyFiles} from './copy-files';
import {PlaceRefused} from './copy-git';
import type {NextRelease} from './next-release';
import {RECORD_FILE, releaseRecord, textId} from './release-record';
import type {LastRelease} from './releases';
import {mergeTexts} from './text-merge';

interface MergedRelease {
  readonly written: CopyFiles;
  readonly removed: readonly KitPath[];
  readonly notes: readonly string[];
}

/** @throws PlaceRefused */
export function mergeRelease(
  {files, ownPages, ownEditorFiles = []}: NextRelease, last: LastRelease | undefined,
): MergedRelease {
  const written = new Map<KitPath, Buffer>();
  const edited = new Set<KitPath>();
  const [removed, notes, conflicts]: [KitPath[], string[], KitPath[]] = [[], [], []];
  for (const file of new Set([...files.keys(), ...last?.ids.keys() ?? []])) {
    const [own, fresh] = [last?.headFiles.get(file), files.get(file)];
    const releasedId = last?.ids.get(file);
    if (textId(own) === textId(fresh)) continue;
    if (textId(fresh) === releasedId) edited.add(file);
    else if (own === undefined || textId(own) === releasedId) {
      if (fresh === undefined) removed.push(file);
      else written.set(file, fresh);
    } else if (fresh === undefined) {
      notes.push(`${file} is no longer part of the kit. It stays because you changed it`);
    } else {
      const merged = mergedText(file, {own, fresh, last: last!});
      if (merged === undefined) conflicts.push(file);
      else written.set(file, merged);
      edited.add(file);
    }
  }
  if (conflicts.length > 0) {
    throw new PlaceRefused('your own commits in the copy conflict with this release ' +
      `(${conflicts.join(', ')}): remove those files in a commit, release, and edit them again`);
  }
  for (const file of ownEditorFiles) {
    notes.push(`${file} stays, so students do not get the kit's file of that name. ` +
      'To give them that one, remove yours in a commit, and release again');
  }
  if (last?.isOutdated === true) {
    notes.push(`release ${last.number} was rewritten in git, so the kit cannot tell your edits ` +
      'in it from its own text. Before you push, check them with git show in the copy');
  }
  written.set(RECORD_FILE, releaseRecord(files, edited, ownPages));
  return {written, removed, notes};
}

interface Versions {
  readonly own: Buffer;
  readonly fresh: Buffer;
  readonly last: LastRelease;
}

/** Returns undefined for a conflict. Against an outdated original, the kit's text wins. */
function mergedText(file: KitPath, {own, fresh, last}: Versions): Buffer | undefined {
  // Code that is merged from three kits might not work.
  if (last.isOutdated && /\.(ts|js|json)$/.test(file)) return fresh;
  const original = last.original(file);
  if (original === undefined) return undefined;
  const merge = mergeTexts({own, original, fresh}, {prefersFresh: last.isOutdated});
  return merge.hasConflict ? undefined : merge.text;
}
