/** A temporary folder for tests that write thousands of small files. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** Linux has this folder in memory, where files and syncs cost much less. */
const IN_MEMORY = '/dev/shm';

export function makeScratchFolder(prefix: string): string {
  return fs.mkdtempSync(path.join(fs.existsSync(IN_MEMORY) ? IN_MEMORY : os.tmpdir(), prefix));
}
