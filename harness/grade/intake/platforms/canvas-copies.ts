/**
 * Finds the copies of one upload in a download of Canvas.
 *
 * If a group assignment grades its students individually, Canvas writes each file of a team once
 * per member. All copies have the same file number.
 * Promises: an instructor's own numbers make no team, because copies also have the same bytes.
 * Read next: canvas.ts, which makes one submission of them.
 */
import fs from 'node:fs';
import path from 'node:path';

interface NumberedFile {
  readonly entry: fs.Dirent;
  /** Canvas's number of the file. */
  readonly upload?: string;
  /** The file as its student called it. */
  readonly file: string;
}

/** A shorter number may be that of a lab or an attempt. */
const FILE_NUMBER = /^\d{3,}$/;

/** Returns a list of copies for each file that is there more than once. */
export function findCopies<File extends NumberedFile>(
  files: readonly File[], folder: string,
): readonly (readonly File[])[] {
  const numbered = files.filter(({upload = ''}) => FILE_NUMBER.test(upload));
  const placeOf = ({entry}: File): string => path.join(folder, entry.name);
  return [...Map.groupBy(numbered, ({upload, file}) => `${upload} ${file}`).values()]
    .filter(copies => copies.length > 1)
    .filter(([first, ...others]) =>
      others.every(other => haveSameContent(placeOf(first!), placeOf(other))));
}

/** Maps each owner of a copy to all who share a file with them, directly or through others. */
export function joinOwners(
  ownersOfCopies: readonly (readonly string[])[],
): ReadonlyMap<string, readonly string[]> {
  const teams = new Map<string, readonly string[]>();
  for (const owners of ownersOfCopies) {
    const team = [...new Set(owners.flatMap(owner => teams.get(owner) ?? owner))].sort();
    if (team.length < 2) continue;
    for (const owner of team) teams.set(owner, team);
  }
  return teams;
}

/** An instructor may have unpacked each archive into a folder. Links are not followed. */
function haveSameContent(one: string, other: string): boolean {
  try {
    const [first, second] = [fs.lstatSync(one), fs.lstatSync(other)];
    if (first.isFile() && second.isFile()) {
      return first.size === second.size && fs.readFileSync(one).equals(fs.readFileSync(other));
    }
    if (!first.isDirectory() || !second.isDirectory()) {
      return first.isSymbolicLink() && second.isSymbolicLink();
    }
    const names = fs.readdirSync(one);
    return names.length === fs.readdirSync(other).length &&
      names.every(name => haveSameContent(path.join(one, name), path.join(other, name)));
  } catch {
    // A file that cannot be read is refused when it is graded.
    return false;
  }
}
