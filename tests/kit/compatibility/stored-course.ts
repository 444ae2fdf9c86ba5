/** A stored course in a folder of its own, on which any kit can run commands. */
import fs from 'node:fs';
import path from 'node:path';
import {expect} from 'chai';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import type {Ran} from '../cli/run-flotilla';
import type {KitProcess} from '../gradebook/trials/kit-process';
import {makeScratchFolder} from '../runner/submission/scratch-folder';
import {unpack} from './archive';
import {fixture} from './fixtures';

const MINUTE_MS = 60_000;

export class StoredCourse {
  readonly folder = makeScratchFolder('flotilla-stored-');
  private now = Date.parse('2021-01-01');

  static async unpack(release: string, archive: string): Promise<StoredCourse> {
    const course = new StoredCourse();
    await unpack(fixture(release, `${archive}.tar.br`), course.folder);
    return course;
  }

  get journalFile(): string {
    return path.join(this.folder, 'results/journal.jsonl');
  }

  readJournal(): string {
    return fs.readFileSync(this.journalFile, 'utf8');
  }

  attempt(kit: KitProcess, ...words: readonly string[]): Promise<Ran> {
    this.now += MINUTE_MS;
    return kit.flotilla(['course', ...words, '--course', this.folder], {now: this.now});
  }

  /** The command must succeed. Returns what it has printed. */
  async run(kit: KitProcess, ...words: readonly string[]): Promise<string> {
    const {code, out, err} = await this.attempt(kit, ...words);
    expect(code, `course ${words.join(' ')}\n${out}${err}`).to.equal(0);
    return out;
  }

  [Symbol.dispose](): void {
    removeFolder(this.folder);
  }
}
