/** Runs a course with the program of any installed kit, and packs it as a fixture. */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {filesBelow, pack} from '../archive';

const KEPT = ['course.json', 'students.csv', 'pairs.csv', 'results/journal.jsonl'];

export class CourseMaker {
  readonly root = makeScratchFolder('flotilla-course-');
  readonly folder = path.join(this.root, 'course');

  constructor(readonly kit: string) {}

  write(name: string, text: string): void {
    writeFilesInto(this.root, [[name, Buffer.from(text)]]);
  }

  handInLab1(folder: string): void {
    const log = fs.readFileSync(path.join(this.kit, 'reference/log.ts'), 'utf8');
    this.write(`${folder}/log.ts`, log);
  }

  /** Runs a command of `course`, and returns what it has printed. */
  run(words: readonly string[], cwd = this.folder): string {
    const program = path.join(this.kit, 'harness/cli/flotilla.js');
    const printed =
      execFileSync(process.execPath, [program, 'course', ...words], {cwd, encoding: 'utf8'});
    process.stdout.write(printed);
    return printed;
  }

  grade(lab: string, download: string, options: readonly string[]): void {
    this.run(['grade', lab, `../${download}`, ...options, '--jobs', '1', '--anyway']);
  }

  /** Keeps the course's own files and its journal, and removes the folder. */
  async packInto(archive: string, more: readonly string[] = []): Promise<void> {
    for (const name of filesBelow(this.folder)) {
      if (![...KEPT, ...more].includes(name)) fs.rmSync(path.join(this.folder, name));
    }
    fs.mkdirSync(path.dirname(archive), {recursive: true});
    await pack(this.folder, archive);
    removeFolder(this.root);
  }
}
