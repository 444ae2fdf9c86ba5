/**
 * The files of a release: a fresh copy, changed so that it never meets a student's work.
 *
 * Promises: every file that an earlier release put into `skeleton/` stays byte for byte. If the kit
 * has another text for it now, that text goes to `unlocked/` or `revised/`.
 * Read next: copy-files.ts; write-copy.ts.
 */
import {kitBuild} from '../parts/build';
import type {KitPath} from '../parts/declaration';
import {folderOf} from '../scenario/labs';
import {releaseNotesFile} from '../scenario/course/release-notes';
import {wrap} from '../world/text-layout';
import {isUnlocked, scoringOf} from './choice';
import type {Choice} from './choice';
import {copyFiles} from './copy-files';
import type {CopyFiles} from './copy-files';
import {EDITOR_PROJECTS, EDITOR_TASKS} from './editor-settings';
import {changedFiles, changesOfLab, changesOfText, newVersions} from './release-changes';
import {isSameText} from './release-record';
import {readCopyRecord} from './releases';
import type {LastRelease} from './releases';

export interface NextRelease {
  /** This is the last release's number if nothing has changed. */
  readonly number: number;
  readonly isNew: boolean;
  readonly files: CopyFiles;
  /** Sentences for students. */
  readonly changes: readonly string[];
  /** These files come from the course's pages/. */
  readonly ownPages?: readonly KitPath[];
  /** The release leaves these files out, because the instructor has her own in their place. */
  readonly ownEditorFiles?: readonly KitPath[];
}

export const SKELETON = 'skeleton/';
const WIDTH = 98;
const HAND_IN_NOTE =
  'Leave this file here and hand it in with the rest. It tells the grader which release you have.';

export function nextRelease(choice: Choice, last?: LastRelease): NextRelease {
  const kept = new Map([...last?.files ?? []].filter(([file]) => file.startsWith(SKELETON)));
  const files = new Map(copyFiles(choice, kept));
  for (const [file, content] of kept) {
    const fresh = files.get(file);
    const name = file.slice(SKELETON.length);
    if (fresh !== undefined && !isSameText(fresh, content)) {
      files.set(`${isUnlocked(choice, name) ? 'unlocked' : 'revised'}/${name}`, fresh);
    }
    files.set(file, content);
  }
  const ownEditorFiles = last === undefined ? [] : listOwnEditorFiles(last, files);
  for (const file of ownEditorFiles) files.delete(file);
  const changed = changedFiles(last?.files ?? new Map(), files);
  if (last !== undefined && changed.length === 0) {
    return {number: last.number, isNew: false, files, changes: []};
  }
  const number = (last?.number ?? 0) + 1;
  const newLabs = choice.labs.filter(lab => last?.labs.includes(lab.number) !== true);
  const changes = [
    ...newLabs
      .map(lab => `New: lab ${lab.number}, ${lab.title} (labs/${folderOf(lab)}/README.md).`),
    ...newLabs.flatMap(lab => newVersions(choice.course?.[lab.number])
      .map(change => `Lab ${lab.number} ${change}.`)),
    ...last === undefined ? [] : changesSince(last, {choice, files, changed}),
  ];
  files.set(releaseNotesFile(number), Buffer.from(releaseNotes(number, changes, choice)));
  const ownPages = [...choice.ownPages?.keys() ?? []].filter(file => files.has(file));
  const sorted = new Map([...files].sort(byName));
  return {number, isNew: true, changes, ownPages, ownEditorFiles, files: sorted};
}

/** Earlier kits brought none of these files, and the labs work without the kit's versions. */
function listOwnEditorFiles({headFiles, ids}: LastRelease, files: CopyFiles): readonly KitPath[] {
  return [EDITOR_TASKS, ...EDITOR_PROJECTS.keys()].filter(file =>
    headFiles.has(file) && !ids.has(file) && !isSameText(headFiles.get(file), files.get(file)));
}

function byName([a]: readonly [string, Buffer], [b]: readonly [string, Buffer]): number {
  return a < b ? -1 : 1;
}

interface Difference {
  readonly choice: Choice;
  readonly files: CopyFiles;
  readonly changed: readonly KitPath[];
}

function changesSince(last: LastRelease, {choice, files, changed}: Difference): readonly string[] {
  const below = (folder: string): readonly string[] =>
    changed.filter(file => file.startsWith(`${folder}/`));
  const packageOf = (copy: CopyFiles): string => copy.get('package.json')?.toString() ?? '{}';
  const {course, pages} = readCopyRecord(packageOf(last.files));
  const ofLabs = choice.labs.filter(({number}) => last.labs.includes(number))
    .flatMap(lab => changesOfLab(lab, {before: course, now: scoringOf(choice), changed}));
  const beside = (folder: string, sentence: (own: string) => string): readonly string[] =>
    below(folder).filter(file => files.has(file))
      .map(file => `${file} ${sentence(SKELETON + file.slice(folder.length + 1))}`);
  return [
    ...ofLabs,
    ...changesOfText(pages, readCopyRecord(packageOf(files)).pages),
    ...beside('unlocked', own => `is a finished solution. To go on with it, copy it to ${own}.`),
    ...beside('revised', own => `is a newer version of the given ${own}. Compare it with yours.`),
    ...last.kit === kitBuild() ? [] : [`The kit is now ${kitBuild()}.`],
    ...changed.includes('package-lock.json') ? ['The packages have changed: run npm ci.'] : [],
  ];
}

function releaseNotes(number: number, changes: readonly string[], {isSelfStudy}: Choice): string {
  const points = changes.length === 0 ? ['Pages or settings of the copy have changed.'] : changes;
  return `# Release ${number}

${points.map(point => `- ${wrap(point, WIDTH).join('\n  ')}`).join('\n')}

${isSelfStudy === true ? 'Leave this file here. Updates need it.' : HAND_IN_NOTE}
`;
}
