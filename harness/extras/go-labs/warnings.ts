/**
 * Collects labgob's warnings from all processes of a solution, for the report.
 *
 * Read next: go/server/warnings.go, which writes them.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ServerProgram} from '../../scenario/subject';
import {uniqueName} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {escapeControls} from '../../world/text-layout';

export class WarningFile {
  /** This is the same program, but it writes to the file. */
  readonly program: ServerProgram;
  private readonly file: string;

  constructor(program: ServerProgram) {
    this.file = path.join(program.folder, uniqueName('warnings'));
    fs.writeFileSync(this.file, '');
    this.program = {...program, words: [...program.words, `-warnings=${this.file}`]};
  }

  /** Gives each warning once, with one of its places. */
  read(): readonly string[] {
    const linesByWarning = new Map<string, string>();
    for (const line of fs.readFileSync(this.file, 'utf8').split('\n').sort()) {
      if (line !== '') linesByWarning.set(line.replace(/, in .*/, ''), escapeControls(line));
    }
    return [...linesByWarning.values()];
  }

  remove(): void {
    removeNow(this.file);
  }
}
