/**
 * Verdicts that are known, in a folder: a file for each lab of each set of files, a line a verdict.
 *
 * Only the trusted side writes here, and nothing that runs a submission can read it.
 * Promises: a line counts only if it is as it was written; what is torn, edited or unreadable is
 * not known, and is found again. A line is only ever appended, so any number of graders may share a
 * folder. What cannot be written is not kept, and nothing else comes of it.
 * Read next: known-verdicts.ts, which says what is kept.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {FolderInUse, lockFolder} from '../../system/folder-lock';
import {isFolder} from '../../system/held-files.js';
import {removeFolder} from '../../system/remove-folder.js';
import {removeVerdicts} from './verdicts-folder';
import type {Finding} from '../engine/finding';

/** A finding, whoever's it is. */
export type Verdict = Omit<Finding, 'task'>;

const CHECK_CHARACTERS = 16;

/** Removes what another kit has found: no name of today's can be the name of such a verdict. */
export function forgetOtherKits(folder: string, rooms: string): void {
  removeVerdicts(folder, kitFolder(rooms));
}

function kitFolder(rooms: string): string {
  return rooms.slice(0, 12);
}

export class VerdictStore<Entry = Verdict> {
  private readonly folder: string;

  /**
   * @param rooms of the kit's code: each kit has a folder of its own.
   * @param seal lines count only if they were written with the same one.
   */
  constructor(folder: string, rooms: string, private readonly seal = '') {
    this.folder = path.join(folder, kitFolder(rooms));
  }

  /** By name. Of two with one name the later counts. */
  read(place: string): ReadonlyMap<string, Entry> {
    const verdicts = new Map<string, Entry>();
    for (const line of this.textOf(place).split('\n')) {
      const text = line.slice(CHECK_CHARACTERS);
      if (text === '' || line.slice(0, CHECK_CHARACTERS) !== this.checkOf(place, text)) continue;
      const [name, verdict] = JSON.parse(text) as [string, Entry | null];
      if (verdict === null) verdicts.delete(name);
      else verdicts.set(name, verdict);
    }
    return verdicts;
  }

  /** @param verdicts by name; null takes back what was known. */
  add(place: string, verdicts: ReadonlyMap<string, Entry | null>): void {
    if (verdicts.size === 0) return;
    const lines = [...verdicts].map(entry => {
      const text = JSON.stringify(entry);
      return `${this.checkOf(place, text)}${text}\n`;
    });
    try {
      fs.mkdirSync(this.folder, {recursive: true});
      if (isFolder(this.fileOf(place))) removeFolder(this.fileOf(place));
      // The line before may have been torn.
      fs.appendFileSync(this.fileOf(place), `\n${lines.join('')}`);
    } catch {
      // It will be found again.
    }
  }

  /**
   * Says to all who share this folder that these verdicts are being found, until it is called back.
   * Undefined if somebody else is at it.
   */
  claim(place: string): (() => void) | undefined {
    try {
      fs.mkdirSync(this.folder, {recursive: true});
      return lockFolder(this.folder, `${place}.lock`);
    } catch (error) {
      // Where nothing can be written nobody can say so, and each finds its own.
      return error instanceof FolderInUse ? undefined : () => undefined;
    }
  }

  private textOf(place: string): string {
    try {
      return fs.readFileSync(this.fileOf(place), 'utf8');
    } catch {
      return '';
    }
  }

  private fileOf(place: string): string {
    return path.join(this.folder, `${place}.jsonl`);
  }

  /** A line that was moved to another file is as wrong as one that was edited. */
  private checkOf(place: string, text: string): string {
    return crypto.hash('sha256', `${this.seal}\n${place}\n${text}`).slice(0, CHECK_CHARACTERS);
  }
}
