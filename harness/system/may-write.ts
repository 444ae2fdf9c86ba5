/** Asks the system whether this user may change a file or a folder. */
import fs from 'node:fs';
import path from 'node:path';

/** For a path that does not exist yet, the nearest folder above it decides. */
export function mayWrite(place: string): boolean {
  try {
    fs.accessSync(place, fs.constants.R_OK | fs.constants.W_OK);
    return true;
  } catch (error) {
    const above = path.dirname(place);
    return (error as NodeJS.ErrnoException).code === 'ENOENT' && above !== place && mayWrite(above);
  }
}
