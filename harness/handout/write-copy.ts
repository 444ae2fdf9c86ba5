/**
 * Puts a release on a disk: a commit in the repository of the students' copy, and a zip beside it.
 *
 * Promises: the same files give the same commit and the same bytes in the zip, on any machine.
 * A release is built beside its place, so a failure on the way changes nothing there.
 * Read next: work-folder.ts; copy-zip.ts; proof.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {realFolder} from '../host/folders.js';
import {root} from '../host/register.js';
import {namesInUse, statsOf} from '../system/folder-entries';
import {rename} from '../system/held-files.js';
import {setAside} from '../system/others-files';
import {removeFolder, removeNow} from '../system/remove-folder.js';
import {makeTemporaryFolder} from '../system/temporary-folder';
import type {CopyFiles} from './copy-files';
import {gitBytes, GitFailed, PlaceRefused, runGit} from './copy-git';
import {EXECUTABLE, fileMode, isZipOfKit, zipOfCopy} from './copy-zip';
import {mergeRelease} from './merge-release';
import type {NextRelease} from './next-release';
import {readLastRelease} from './releases';
import type {LastRelease} from './releases';
import {takeWorkFolder} from './work-folder';
import type {WorkFolder} from './work-folder';

export interface Building {
  /** The copy's place, as the instructor named it. */
  readonly out: string;
  /** Undefined if the place has no copy yet. */
  readonly last: LastRelease | undefined;
  readonly folder: string;
  /** Where it may be tried: far from any packages of the instructor's. */
  readonly trial: string;
  /** The folder and the zip come to their places. */
  finish(): void;
  /** Leaves nothing behind; does nothing after `finish`. */
  clean(): void;
}

/** @throws PlaceRefused */
export function beginAt(out: string, {mayBeInKit = false} = {}): Building {
  const place = path.resolve(out);
  const parent = path.dirname(place);
  if (!fs.existsSync(parent)) throw new PlaceRefused(`there is no folder "${parent}" to put it in`);
  if (!mayBeInKit) refuseInsideKit(out);
  const last = readLastRelease(out);
  if (last === undefined) refuseTaken(out);
  const trial = makeTemporaryFolder('flotilla-handout-');
  let work: WorkFolder;
  try {
    work = takeWorkFolder(place);
  } catch (error) {
    removeFolder(trial);
    throw error;
  }
  const folder = work.copy;
  const clean = (): void => {
    work.remove();
    removeFolder(trial);
  };
  return {
    out, last, folder, trial, clean,
    finish: () => {
      if (last === undefined) moveIntoPlace(folder, place);
      else pullIntoPlace(folder, out);
      clean();
    },
  };
}

function moveIntoPlace(folder: string, place: string): void {
  rename(`${folder}.zip`, `${place}.zip`);
  try {
    // Only an empty folder is taken away.
    const target = realFolder(place);
    if (fs.existsSync(target) && namesInUse(target).length === 0) removeNow(target);
    rename(folder, target);
  } catch (error) {
    removeFolder(`${place}.zip`);
    throw error;
  }
}

/** If the zip cannot be moved afterwards, the same command writes it again. */
function pullIntoPlace(folder: string, out: string): void {
  try {
    runGit(out, ['fetch', '--quiet', '--no-tags', folder, 'HEAD']);
    runGit(out, ['merge', '--quiet', '--ff-only', 'FETCH_HEAD']);
  } catch (error) {
    if (!(error instanceof GitFailed)) throw error;
    throw new PlaceRefused(`nothing was released, because git cannot update "${out}": ${
      error.said}`);
  }
  const zip = `${path.resolve(out)}.zip`;
  const isOthers = statsOf(zip)?.isFile() === true && !isZipOfKit(fs.readFileSync(zip));
  if (isOthers) process.stdout.write(`${setAside(zip)}\n`);
  rename(`${folder}.zip`, zip);
}

function refuseInsideKit(out: string): void {
  const place = path.resolve(out);
  const kit = fs.realpathSync(root);
  const real = path.join(fs.realpathSync(path.dirname(place)), path.basename(place));
  if (real === kit || real.startsWith(kit + path.sep)) {
    throw new PlaceRefused(`"${out}" is inside the kit: name a folder beside it, such as ` +
      '../student-kit');
  }
}

function refuseTaken(out: string): void {
  if (fs.existsSync(out) && (!fs.statSync(out).isDirectory() || namesInUse(out).length > 0)) {
    throw new PlaceRefused(`"${out}" is there already, and is not the git repository of a ` +
      'students\' copy: put a clone of that there, or name a new folder');
  }
  if (fs.existsSync(`${path.resolve(out)}.zip`)) {
    throw new PlaceRefused(`"${out}.zip" is there already, but its repository is not: clone the ` +
      `students' repository to "${out}", or move the zip away to start afresh`);
  }
}

interface WrittenCopy {
  readonly commit: string;
  /** Lines for the instructor about their own files. */
  readonly notes: readonly string[];
}

/** Writes the repository and the zip. @throws PlaceRefused */
export function writeCopy(release: NextRelease, building: Building): WrittenCopy {
  const {out, last, folder} = building;
  if (last === undefined) {
    fs.mkdirSync(folder);
    runGit(folder, ['init', '--quiet', '--template=']);
    runGit(folder, ['symbolic-ref', 'HEAD', 'refs/heads/main']);
  } else {
    runGit(out, ['clone', '--quiet', '--no-checkout', '--template=', '.', folder]);
    runGit(folder, ['read-tree', 'HEAD']);
  }
  const notes = release.isNew ? commitRelease(release, building) : [];
  const name = path.basename(path.resolve(out));
  fs.writeFileSync(`${folder}.zip`, zipOfCopy(folder, name, release.number));
  return {commit: runGit(folder, ['rev-parse', 'HEAD']), notes};
}

export function writeFiles(files: CopyFiles, folder: string): void {
  for (const [file, content] of files) {
    const place = path.join(folder, file);
    fs.mkdirSync(path.dirname(place), {recursive: true});
    fs.writeFileSync(place, content, {mode: fileMode(file)});
  }
}

/** The folder gets only the files that change, so all others keep their modes too. */
function commitRelease(release: NextRelease, {last, folder}: Building): readonly string[] {
  const {number, changes} = release;
  const {written, removed, notes} = mergeRelease(release, last);
  gitBytes(folder, ['update-index', '--force-remove', '-z', '--stdin'], removed.join('\0'));
  writeFiles(written, folder);
  runGit(folder, ['add', '--ignore-removal', '--force', '.']);
  if (written.has(EXECUTABLE)) runGit(folder, ['update-index', '--chmod=+x', EXECUTABLE]);
  const message = number === 1 ? 'The lab kit' : `Release ${number}\n\n${changes.join('\n')}`;
  runGit(folder, ['commit', '--quiet', '--no-verify', '--message', message]);
  return notes;
}
