/**
 * The journal of a run: one line of JSON for each submission that is finished, appended and synced.
 *
 * It holds what was found, and when it was handed in; what that is worth is settled whenever it is
 * read. Everything else in a folder of results is made from it, so a run that ended in the middle
 * of anything goes on from here. Old lines stay: a regrade adds a line and hides none.
 * Promises: a failed write leaves nothing. Earlier bytes always stay, also a torn last line.
 * Read next: packed-lines.ts, which stores lines; journal-lines.ts, which reads them;
 * points/class-grades.ts, which says what they amount to.
 */
import fs from 'node:fs';
import path from 'node:path';
import {BytesOnDisk} from '../../system/bytes-on-disk';
import {statsOf} from '../../system/folder-entries';
import {lockFolder} from '../../system/folder-lock';
import {syncFolder} from '../../system/sync-folder';
import {COURSE_FILE} from '../inputs/policy-file';
import type {PlatformName, PlatformScores} from '../../grade/intake/submission';
import type {LabFiles, SubmissionFound} from '../../grade/model/found';
import type {Student} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import {authorIn} from './acts';
import type {ActLine, ActStamps} from './acts';
import type {DoubtLine} from './doubts';
import type {FailureFile} from './failure-files';
import type {RulesChange} from './former-rules';
import type {GivenLine} from './given';
import {LinePacker} from './packed-lines';
import type {KitDigests} from './same-tests';
import type {Shard} from './shards';

/** Written when a run begins: what it was asked to do. */
export interface RunLine extends ActStamps, KitDigests {
  readonly kind: 'run';
  /**
   * 1 in journals of kit 0.1.0 before they kept what was found: schema-1.ts reads them. Before 4,
   * a run replaced the members of earlier runs of its labs. Since then it only adds members.
   */
  readonly schema: 1 | 2 | 4;
  /** Runs without this have copied each folder's excuses from earlier runs. */
  readonly hasOwnExcuses?: true;
  /** Kits before 0.12.0 lack this. Under their late rule, a file's date counted as a time. */
  readonly needsTimes?: true;
  /** True if the run graded the kit's own samples. */
  readonly isSample?: true;
  /** True if the line only records a course's class list and policy. It has no labs. */
  readonly isClassList?: true;
  /** In a class list: staff have accepted that its teams give graded work to other students. */
  readonly hasNewOwners?: true;
  /** In a class list: what moved when the course took up today's rules. */
  readonly rulesChange?: RulesChange;
  /** Only in memory: the older version of the kit's rules that the stored policy has. */
  readonly formerRules?: number;
  /** ISO 8601: when the run began. Schema 1 does not say. */
  readonly at?: string;
  readonly kit: string;
  /** Its secret left out. */
  readonly policy: Policy;
  readonly policyDigest: string;
  /** Where it was read, and its secret with it; absent if it is the default, or not known. */
  readonly policyFile?: string;
  /** ISO 8601: when a merge named the policy, if the run itself did not. */
  readonly policyAt?: string;
  readonly runDigest: string;
  /** By number. */
  readonly labs: readonly number[];
  readonly shard?: Shard;
  /** Stands for the folder of results that it was merged from; absent if it began in this one. */
  readonly mergedFrom?: string;
  /** Everybody in the folder of submissions and on the roster, other shards' too. */
  readonly members: readonly Member[];
}

export interface Member {
  readonly name: string;
  readonly platformName?: PlatformName;
  readonly student?: Student;
  readonly students?: readonly Student[];
  /** True for somebody on the roster of whom nothing was in the folder. */
  readonly handedInNothing?: boolean;
  /** In a course's run: the checksum of the files that it was to grade. */
  readonly checksum?: string;
  /** The names of its files in a download of Canvas or Moodle, which take feedback under them. */
  readonly uploads?: readonly string[];
  /** Numbers of labs from which the roster excuses them; absent if it says nothing of that. */
  readonly excused?: readonly number[];
  /** These are true if the roster's line only said what stood. Kits before 0.14.0 lack them. */
  readonly repeatsOwners?: true;
  readonly repeatsExcuse?: true;
  /** In a class list: the student's other names on platforms, such as a login. */
  readonly accounts?: readonly string[];
  /** In a class list: the name of the student's declared team, by lab. */
  readonly teams?: Readonly<Record<string, string>>;
  /** In a correction or a worksheet since schema 4: the labs that it is for. */
  readonly labs?: readonly number[];
  /** Schema 1 only: ISO 8601. Later journals say it beside what was handed in. */
  readonly submittedAt?: string;
}

/** What the roster or the platform says of a hand-in. */
export interface Stated {
  /** The platform's own verdict, where it gives one and no time. */
  readonly isMarkedLate?: boolean;
  /** The labs for which that verdict holds. One from before 0.13.0 holds for all of its run. */
  readonly markedFor?: readonly number[];
  /** No points depend on these. */
  readonly platformScores?: PlatformScores;
  readonly platformName?: PlatformName;
  readonly students?: readonly Student[];
  /** True if the roster's line only named the owners who stood. */
  readonly repeatsOwners?: true;
  /** ISO 8601. */
  readonly submittedAt?: string;
  readonly submittedAtByLab?: Readonly<Record<string, string>>;
  /** True if `submittedAt` comes from a roster. A platform's time never replaces such a time. */
  readonly isTimeByRoster?: true;
  /** Tells a roster's times from that of --at, since 0.14.0. old-times.ts needs it. */
  readonly timeFrom?: 'roster' | 'typed';
  /** Tells a platform's attempts apart, even if they have the same bytes. */
  readonly attemptAt?: string;
  /** Only the last attempt of a download has this, since schema 9. */
  readonly record?: AttemptRecord;
}

/** A class may have 100,000 of these, so they are short. An unreadable one has the checksum ''. */
export type RecordedAttempt = readonly [attemptAt: string, checksum: string, doubt?: string];

/** All attempts that a download had of one submission, graded or not. */
export interface AttemptRecord {
  /** The oldest is first. */
  readonly attempts: readonly RecordedAttempt[];
  /** Each attempt has a number in each lab. Equal numbers mean that the lab runs the same code. */
  readonly codeByLab: Readonly<Record<string, readonly number[]>>;
}

/** Written when a submission is finished. */
export interface FoundLine extends ActStamps, KitDigests {
  readonly kind: 'found';
  /**
   * Absent in earlier schemas, where names and times counted for all labs. Before 5, the hand-in
   * that was graded last counted as the newest. Before 8, a later result on a lab's unchanged files
   * replaced the earlier result, and kept its time. Before 9, ungraded attempts left no record.
   */
  readonly schema?: 4 | 5 | 8 | 9;
  /** The labs of its run. Absent in earlier schemas. */
  readonly labs?: readonly number[];
  /** ISO 8601: when its grading was over. */
  readonly at?: string;
  /** ISO 8601. A regrade repeats the hand-in's line, with its `at`, and has its own time here. */
  readonly regradedAt?: string;
  readonly submission: string;
  readonly stated: Stated;
  /** The same key: the same bytes, graded in the same way. */
  readonly key: string;
  readonly runDigest: string;
  readonly found: SubmissionFound;
  /** This file has the long texts of the failures. Before schema 7 they are in `found`. */
  readonly failures?: FailureFile;
}

/** Written when somebody handed in, or is said to have handed in, what was graded before. */
export interface SeenLine extends ActStamps {
  readonly kind: 'seen';
  readonly schema?: 4 | 5 | 8 | 9;
  readonly at?: string;
  readonly submission: string;
  readonly stated: Stated;
  /** By number: those that were asked for, and are known. */
  readonly labs: readonly number[];
  readonly digest: string;
  readonly labFiles: Readonly<Record<string, LabFiles>>;
  readonly refused?: string;
}

/** Written when a list names people: a platform's gradebook, or a roster given to a merge. */
export interface PeopleLine extends ActStamps {
  readonly kind: 'people';
  readonly schema: 3 | 4;
  readonly at?: string;
  /** True for a roster that corrects: it also counts for earlier hand-ins. */
  readonly isCorrection?: true;
  /** A member without a submission has the name ''. */
  readonly members: readonly Member[];
}

/** The newest schema that this kit reads. */
export const SCHEMA_MOST = 14;

export type JournalLine =
  RunLine | FoundLine | SeenLine | PeopleLine | ActLine | DoubtLine | GivenLine;

/** The disk is full, or the folder cannot be written to: nothing to do with any submission. */
export class CannotWrite extends Error {
  override readonly name = 'CannotWrite';

  constructor(what: string, cause: unknown) {
    super(`${what}: ${(cause as Error).message}`);
  }
}

export function journalFile(folder: string, shard?: Shard): string {
  const name = shard === undefined ? 'journal' : `journal-${shard.index}-of-${shard.count}`;
  return path.join(folder, `${name}.jsonl`);
}

/** Earlier kits left merged results there, beside the journal. */
export const MERGED = 'merged.jsonl';

const JOURNAL_LINE = /"kind":"(run|act|found|people|seen|grade)"/;
const JOURNAL_START_BYTES = 64 * 1024;

/** Other programs write files with such names too. */
export function holdsJournal(file: string): boolean {
  if (statsOf(file)?.isFile() !== true) return false;
  const start = new BytesOnDisk(file).subarray(0, JOURNAL_START_BYTES);
  return JOURNAL_LINE.test(Buffer.from(start).toString('latin1'));
}

/** All journals in a folder: its own, those of shards, and what a merge of earlier kits left. */
export function journalsIn(folder: string): readonly string[] {
  return fs.readdirSync(folder)
    .filter(name => /^journal(-\d+-of-\d+)?\.jsonl$/.test(name) ||
      name === MERGED && holdsJournal(path.join(folder, name)))
    .sort().map(name => path.join(folder, name));
}

/**
 * Keeps others from writing to a journal, and from making reports of it, until it is called back.
 *
 * @throws CannotWrite, FolderInUse
 */
export function lockResults(file: string): () => void {
  const folder = path.dirname(file);
  const shard = /-\d+-of-\d+(?=\.jsonl$)/.exec(file)?.[0] ?? '';
  try {
    fs.mkdirSync(folder, {recursive: true});
    return lockFolder(folder, `lock${shard}`);
  } catch (error) {
    if (error instanceof Error && 'code' in error) {
      throw new CannotWrite(`cannot write to ${folder}`, error);
    }
    throw error;
  }
}

/** The text of a line. A course's journal holds no absolute path, so its folder can be moved. */
export function lineText(line: JournalLine, file: string, packer = new LinePacker(file)): string {
  const policyFile = `../${COURSE_FILE}`;
  const isOfCourse = line.kind === 'run' && line.policyFile !== undefined &&
    fs.existsSync(path.join(path.dirname(file), policyFile));
  return packer.text(isOfCourse ? {...line, policyFile} : line);
}

/** A crash or an editor may leave a file so, and the next line must not join that one. */
function lacksLastLineEnd(file: string): boolean {
  const bytes = new BytesOnDisk(file);
  const [last] = bytes.subarray(bytes.length - 1, bytes.length);
  return last !== undefined && String.fromCharCode(last) !== '\n';
}

/** Appends to a journal. One process at a time. */
export class Journal {
  private readonly handle: number;
  private readonly opening: JournalLine[];
  private packer: LinePacker;

  /** @param act stamps all lines. Its own line is written with the first. @throws CannotWrite */
  constructor(private readonly file: string, private readonly act?: ActLine) {
    this.packer = new LinePacker(file);
    this.opening = act === undefined ? [] : [act];
    try {
      this.handle = fs.openSync(file, 'a');
      syncFolder(path.dirname(file));
    } catch (error) {
      throw new CannotWrite(`cannot write ${file}`, error);
    }
  }

  /** Writes this line only if another one follows. */
  prepare(line: JournalLine): void {
    this.opening.push(line);
  }

  /** It is on the disk when this returns. @throws CannotWrite, and then nothing of it is there. */
  append(line: JournalLine): void {
    this.appendAll([line]);
  }

  /** Syncs once, behind the last line. @throws CannotWrite, and then none of them is there. */
  appendAll(lines: Iterable<JournalLine>): void {
    const before = fs.fstatSync(this.handle).size;
    try {
      if (lacksLastLineEnd(this.file)) this.write(Buffer.from('\n'));
      for (const line of [...this.opening, ...lines]) {
        this.write(Buffer.from(lineText(this.stamped(line), this.file, this.packer)));
      }
      fs.fsyncSync(this.handle);
      this.opening.length = 0;
    } catch (error) {
      fs.ftruncateSync(this.handle, before);
      // The lines that are gone may have included a list of tests.
      this.packer = new LinePacker(this.file);
      throw new CannotWrite(`cannot write ${this.file}`, error);
    }
  }

  private stamped(line: JournalLine): JournalLine {
    const {act} = this;
    if (line.kind === 'act' && line.schema >= 5 && line.by === undefined) {
      return {...line, by: authorIn(path.dirname(this.file))};
    }
    if (act === undefined || line.kind === 'act' || line.kind === 'given') return line;
    return line.merge === act.id ? line : {...line, act: act.id};
  }

  private write(text: Buffer): void {
    for (let written = 0; written < text.length;) {
      written += fs.writeSync(this.handle, text, written);
    }
  }

  close(): void {
    fs.closeSync(this.handle);
  }
}
