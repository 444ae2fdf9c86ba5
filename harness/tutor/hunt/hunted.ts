/**
 * Servers with a planted mistake, as a hunt gets them: compiled builds, and what is told of them.
 *
 * A students' copy has them in a packed file for each lab, so that nobody reads by accident what
 * the mistakes are. The kit makes them when they are needed.
 * Read next: handout/hunt/planted.ts, which no copy has; hunted-servers.ts, which runs
 * them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {isSelfStudy} from '../../scenario/course/course';
import {folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {shellOption} from '../../system/shell-option';
import {WrongUse} from '../../system/wrong-use';

/** Compiled files by their names: 'log.ts'. */
export type Builds = Readonly<Record<string, string>>;

export interface HuntedMistake {
  /** A sentence, for the person who has caught it. */
  readonly told: string;
  /** Says what to watch, and not the answer. */
  readonly hint: string;
  /** Files that differ from those of the right servers. */
  readonly builds: Builds;
}

/** All mistakes of a lab, from easy to hard. */
export interface HuntedLab {
  /** The files of servers that keep the rules. */
  readonly right: Builds;
  readonly mistakes: readonly HuntedMistake[];
}

export type HuntedLabs = (lab: Lab) => HuntedLab;

const FOLDER = 'harness/tutor/hunt/packed';
/** A release that an earlier kit made has its hunts here. */
const FORMER_FOLDER = 'harness/hunt/packed';

export function packedFileOf(lab: Lab): string {
  return `${FOLDER}/${folderOf(lab)}.txt`;
}

export function isPackedFile(file: string): boolean {
  return [FOLDER, FORMER_FOLDER].some(folder => file.startsWith(`${folder}/`));
}

export function pack(hunted: HuntedLab): string {
  const packed = Buffer.from(JSON.stringify(hunted)).toString('base64');
  return `${packed.match(/.{1,100}/g)!.join('\n')}\n`;
}

export function unpack(text: string): HuntedLab {
  return JSON.parse(Buffer.from(text, 'base64').toString('utf8')) as HuntedLab;
}

/** @throws WrongUse if this students' copy has no hunts at all. It says how to get them. */
export function expectHunts(): void {
  if (fs.existsSync(path.join(root, FOLDER))) return;
  if (!isSelfStudy()) throw new WrongUse('your course has not released any hunts');
  // A copy from a website has no repository to update.
  const advice = fs.existsSync(path.join(root, '.git'))
    ? 'To add them, commit your work, and run this in the kit that made the copy: ' +
      `npx flotilla handout --hunts ${shellOption('--out', root)}`
    : 'To make a copy with them, run this in a clone of the kit: npx flotilla learn FOLDER --hunts';
  throw new WrongUse(`this copy has no hunts, because they contain compiled solutions. ${advice}`);
}

/** The mistakes that a students' copy has. @throws WrongUse */
export const inThisCopy: HuntedLabs = lab => {
  const file = path.join(root, packedFileOf(lab));
  if (fs.existsSync(file)) return unpack(fs.readFileSync(file, 'utf8'));
  throw new WrongUse(`your course has not released the hunts of lab ${lab.number} yet`);
};
