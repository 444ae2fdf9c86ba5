/** Writes files below a folder, and makes the folders that their names need. */
import fs from 'node:fs';
import path from 'node:path';

export function writeFilesInto(
  folder: string, files: Iterable<readonly [name: string, content: string | Uint8Array]>,
): void {
  for (const [name, content] of files) {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, content);
  }
}
