/**
 * Remembers which code a replay token was printed for.
 *
 * Promises: losing the note costs only the sentence "same code: the same run".
 * Read next: cli/replay.ts.
 */
import {fileSystem, hexDigest, notes, path} from '../../host/surroundings';
import {modulesOf, subjectForLab} from '../../scenario/subject';
import type {Subject} from '../../scenario/subject';
import {isProgramSource} from '../../system/source-names';

const folder = notes.folderFor('tokens');

/** A digest of the files a lab runs. */
export function digestOf(subject: Subject, lab: number): string {
  const pieces: (string | Uint8Array)[] = [];
  for (const [name, {file}] of Object.entries(modulesOf(subject, lab)).sort()) {
    pieces.push(name, '\0', fileSystem.readBytes(file), '\0');
  }
  const {program} = subjectForLab(subject, lab);
  if (program === undefined) return hexDigest('sha1', pieces);
  // A program that the kit has built has a digest of its sources in its path.
  pieces.push(program.words[0], '\0', program.folder);
  const sources = fileSystem.listEntries(program.folder)
    .filter(entry => entry.isFile() && isProgramSource(entry.name)).map(({name}) => name);
  for (const name of sources.sort()) {
    const bytes = fileSystem.readBytes(path.join(program.folder, name));
    pieces.push(`${program.command}\0${name}\0`, bytes);
  }
  return hexDigest('sha1', pieces);
}

export function noteDigest(token: string, digest: string): void {
  notes.write(path.join(folder, path.basename(token)), digest);
}

/** The digest noted for a token, or undefined. */
export function writtenDigest(token: string): string | undefined {
  return notes.read(path.join(folder, path.basename(token)));
}
