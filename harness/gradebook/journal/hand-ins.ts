/**
 * What journals hold of each hand-in of a class: which files it had, and what was found in them.
 *
 * Promises: long texts stay on the disk, each with its place, and what many submissions have in
 * common is in memory once; so a class of a thousand fits. Of two gradings of the same files of a
 * lab the newer one is kept, except that one on which the grader failed replaces no other.
 * Read next: people/people.ts, which says whose they are; points/class-grades.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {crc32} from 'node:zlib';
import {allLabs} from '../../scenario/labs';
import {withoutText} from '../../grade/model/found';
import type {LabFiles, LabFound, ScenarioFound, SubmissionFound} from '../../grade/model/found';
import type {Policy} from '../../grade/model/policy';
import {slipsInTodaysWords} from '../../grade/model/slip-codes';
import {isCancelled, undoneIds, withNumbers} from './acts';
import type {ActLine, NumberedAct} from './acts';
import {CommonValues} from './common-values';
import type {DoubtLine} from './doubts';
import type {FailureFile} from './failure-files';
import type {GivenLine} from './given';
import type {
  FoundLine, JournalLine, PeopleLine, RunLine, SeenLine, Stated,
} from './journal';
import {readActLines, readLines} from './journal-lines';
import type {Place, ReadJournal} from './journal-lines';
import {digestsIn} from './same-tests';
import type {KitDigests} from './same-tests';
import {isSampleRun} from './sample-runs';
import {wholeDigest} from './schema-1';

/** What grading a submission came to, its labs apart; `slips` are those of its labs, too. */
export interface Grading extends Omit<SubmissionFound, 'labs' | 'labFiles'>, KitDigests {
  /** The schema of its line, which says by which rules it counts. */
  readonly schema?: FoundLine['schema'];
  readonly key: string;
  readonly runDigest: string;
  readonly place: Place;
  readonly failures?: FailureFile | undefined;
  /** Present if the line itself has the long texts. It changes when they do. */
  readonly inlineHash?: string | undefined;
  /** ISO 8601: when it was graded, or '' if the journal does not say. */
  readonly at: string;
}

export interface HandIn {
  readonly schema?: FoundLine['schema'];
  readonly submission: string;
  /** Among all that were read. */
  readonly position: number;
  /** ISO 8601: when a run saw it; absent in some journals of schema 1. */
  readonly at?: string;
  readonly stated: Stated;
  /** Only a copy from old-times.ts has this. It is `stated` as the journal has it. */
  readonly asGiven?: Stated;
  /** The line's time also stands for these earlier lines of the same files. See old-times.ts. */
  readonly standsFor?: readonly HandIn[];
  /** Such a copy leaves out these old times of a roster. The keys are labs. */
  readonly skippedTimes?: Readonly<Record<string, string>>;
  /** Of all files; empty if it was refused. */
  readonly digest: string;
  readonly labFiles: Readonly<Record<string, LabFiles>>;
  readonly refused?: string;
  /** By number: those that were asked for then. */
  readonly asked: readonly number[];
  /** Equals `asked`, except that a refused hand-in has the labs of its run. */
  readonly assignment: readonly number[];
  /** This keeps all labs when a copy is cut down to those of one team, or loses a withdrawn one. */
  readonly wholeAssignment: readonly number[];
  /** True before schema 4, when its names and times counted for all labs. */
  readonly isOldFormat: boolean;
  /** True since schema 5: its time, and not the order of the runs, says whether it counts. */
  readonly isDated: boolean;
  /** The acts that brought it: its grading, and then a merge. */
  readonly actIds: readonly string[];
  readonly isSample: boolean;
  /** Absent if it was only seen, having been graded before. */
  readonly grading?: Grading;
  /** Those that no newer grading of the same files replaces. */
  readonly labs: readonly LabFound[];
}

interface Source {
  readonly place: Place;
  readonly text: Buffer;
}

/** What a run of schema 1 says that later journals say elsewhere. */
interface FormerRun {
  readonly times: ReadonlyMap<string, string>;
  readonly policy: Policy;
}

export interface ReadingOptions {
  /** ISO 8601: lines of that time and later are left out. */
  readonly before?: string;
  /** It may change a line, or leave it out. */
  readonly filter?: {filterLine(line: JournalLine, text: Buffer): JournalLine | undefined};
  /** Called with each line that no journal before had. */
  readonly onNew?: (line: JournalLine) => void;
}

export interface ReadHandIns extends ReadJournal {
  /** How many runs the journal has, whether others had them, too, or not. */
  readonly runs: number;
}

const LAB_POINTS: ReadonlyMap<number, number> =
  new Map(allLabs().map(({number, points}) => [number, points]));

export class HandIns {
  /** In the order in which they were read. */
  readonly runs: RunLine[] = [];
  /** Lists of people, who may have handed in nothing. */
  readonly lists: PeopleLine[] = [];
  /** Acts that are not undone, in the order in which they were read. */
  readonly acts: ActLine[] = [];
  readonly doubts: DoubtLine[] = [];
  /** Copies share this list, so a line that is added later reaches all their grades. */
  given: GivenLine[] = [];
  /** The numbers of the lines that could not be read. */
  readonly damaged: number[] = [];
  /** The folder of the first journal: runs of others say so. */
  home: string | undefined;
  /** Lines that were read: merged results hold some of them twice. */
  private readonly known = new Set<string>();
  private readonly bySubmission = new Map<string, readonly HandIn[]>();
  private readonly common = new CommonValues();
  private readonly allActs: ActLine[] = [];
  private count = 0;

  /** In the order of time; those without one as they were read. */
  get all(): readonly HandIn[] {
    return [...this.bySubmission.values()].flat().sort((a, b) =>
      Number((a.at ?? '') > (b.at ?? '')) - Number((a.at ?? '') < (b.at ?? '')) ||
      a.position - b.position);
  }

  /** All acts, also those that were undone. */
  get history(): readonly NumberedAct[] {
    return withNumbers(this.allActs);
  }

  /** Names of all submissions. */
  get submissions(): readonly string[] {
    return [...this.bySubmission.keys()];
  }

  of(submission: string): readonly HandIn[] {
    return this.bySubmission.get(submission) ?? [];
  }

  /** A copy with one more act, which undoes nothing. The copy shares the objects of all lines. */
  withAct(act: ActLine): HandIns {
    const copy = new HandIns();
    copy.runs.push(...this.runs);
    copy.lists.push(...this.lists);
    copy.doubts.push(...this.doubts);
    copy.given = this.given;
    copy.damaged.push(...this.damaged);
    copy.acts.push(...this.acts, act);
    copy.allActs.push(...this.allActs, act);
    copy.home = this.home;
    copy.count = this.count;
    for (const key of [...this.known, act.id]) copy.known.add(key);
    for (const [name, handIns] of this.bySubmission) copy.bySubmission.set(name, handIns);
    return copy;
  }

  /** Removes the kit's samples, which never count beside a real class. */
  dropSamples(): void {
    this.runs.splice(0, this.runs.length, ...this.runs.filter(run => !isSampleRun(run)));
    for (const [name, handIns] of this.bySubmission) {
      const real = handIns.filter(({isSample}) => !isSample);
      if (real.length === 0) this.bySubmission.delete(name);
      else this.bySubmission.set(name, real);
    }
  }

  /**
   * Reads a journal after those that were read before. It skips the lines that they had, too, and
   * the lines of acts that were undone.
   */
  read(file: string, {before, filter, onNew}: ReadingOptions = {}): ReadHandIns {
    let former: FormerRun | undefined;
    let runs = 0;
    const own = new Set<string>();
    const folder = path.dirname(path.resolve(file));
    this.home ??= folder;
    const isHome = this.home === folder;
    this.allActs.push(...readActLines(file).filter(({id}) => !this.known.has(id)));
    const undone = undoneIds(this.allActs);
    const about = readLines(file, (written, place, text) => {
      const read = filter === undefined ? written : filter.filterLine(written, text);
      if (read === undefined || isCancelled(read, undone)) return;
      const line = isHome ? read : mergedFrom(folder, read);
      const key = lineKey(line);
      if (line.kind === 'run') runs++;
      if (this.known.has(key) || before !== undefined && writtenAt(line) >= before) return;
      if (line.kind === 'act' && own.has(key)) return;
      own.add(key);
      onNew?.(line);
      if (line.kind === 'people') this.lists.push(line);
      else if (line.kind === 'act') this.acts.push(line);
      else if (line.kind === 'doubt') this.doubts.push(line);
      else if (line.kind === 'given') this.given.push(line);
      else if (line.kind !== 'run') this.add(line, {place, text}, former);
      else {
        this.runs.push(line);
        former = line.schema === 1 ? this.addFormer(line) : undefined;
      }
    });
    for (const key of own) this.known.add(key);
    this.damaged.push(...about.damaged);
    if (this.runs.some(isSampleRun) && !this.runs.every(isSampleRun)) this.dropSamples();
    return {...about, runs};
  }

  /** Schema 1 says with the run, and not beside the files, when something was handed in. */
  private addFormer({members, policy}: RunLine): FormerRun {
    const times = new Map(members.flatMap(({name, submittedAt}) =>
      (submittedAt === undefined ? [] : [[name, submittedAt] as const])));
    for (const [name, submittedAt] of times) {
      const known = this.of(name);
      const newest = known.at(-1);
      if (newest === undefined) continue;
      this.bySubmission.set(name, [
        ...known.slice(0, -1), {...newest, stated: {...newest.stated, submittedAt}},
      ]);
    }
    return {times, policy};
  }

  private add(line: FoundLine | SeenLine, source: Source, former: FormerRun | undefined): void {
    const {submission, schema} = line;
    const run = this.runs.at(-1);
    // Schema 1 does not say when a run began.
    if (run !== undefined && run.at === undefined && line.at !== undefined) {
      this.runs[this.runs.length - 1] = {...run, at: line.at};
    }
    const submittedAt = former?.times.get(submission);
    const stated = submittedAt === undefined ? line.stated : {submittedAt, ...line.stated};
    const graded = line.kind === 'found' ? line.found.labs.map(({lab}) => lab) : [];
    const isDated = schema !== undefined && schema >= 5;
    const assignment = graded.length > 0 && !isDated ? graded : line.labs ?? run?.labs ?? [];
    const about = {
      schema, isDated,
      actIds: line.origin ?? [line.act, line.merge].filter(id => id !== undefined),
      submission, position: this.count++, ...line.at === undefined ? {} : {at: line.at}, stated,
      assignment, wholeAssignment: assignment,
      isOldFormat: line.schema === undefined, isSample: run !== undefined && isSampleRun(run),
    };
    const {refused} = line.kind === 'found' ? line.found : line;
    const handIn: HandIn = line.kind === 'found' ? this.graded(line, source, {...about, former})
      : {...about, asked: line.labs, digest: line.digest, labFiles: line.labFiles, labs: []};
    this.bySubmission.set(submission, withNewer(
      this.of(submission), refused === undefined ? handIn : {...handIn, refused}));
  }

  private graded(
    line: FoundLine, {place, text}: Source,
    {former, ...about}: Omit<HandIn, 'asked' | 'digest' | 'labFiles' | 'labs'> & {
      readonly former: FormerRun | undefined;
    },
  ): HandIn {
    const {found, key, runDigest, failures} = line;
    const isInline = place.lists === undefined;
    const {labs, labFiles, slipCode: _code, ...rest} = found;
    return {
      ...about, digest: found.digest, labFiles,
      asked: about.isDated && found.digest !== '' ? about.assignment : labs.map(({lab}) => lab),
      grading: {
        ...rest, slips: [...slipsInTodaysWords(found), ...labs.flatMap(({slips = []}) => slips)],
        schema: line.schema, key, ...digestsIn(line), runDigest, place,
        files: isInline ? this.common.share(found.files) : found.files,
        at: writtenAt(line), failures,
        inlineHash: isInline ? `${text.length} ${crc32(text)}` : undefined,
      },
      labs: labs.map(lab => withKitPoints(isInline ? this.slim(lab) : lab, former)),
    };
  }

  private slim(lab: LabFound): LabFound {
    return {
      ...lab, scenarios: lab.scenarios.map(scenario => {
        const {stoodIn, ...own} = scenario;
        const slim = stoodIn === undefined
          ? withoutText(own) : {...withoutText(own), stoodIn: withoutText(stoodIn)};
        return own.verdict === 'failed' ? this.withSharedTexts(slim) : this.common.shareNamed(slim);
      }),
    };
  }

  /** Failures differ from one submission to the next, but not in what was to be seen. */
  private withSharedTexts(failed: ScenarioFound): ScenarioFound {
    const {name, section, group, title, reason} = failed;
    const share = (text: string): string => this.common.shareText(text);
    return {
      ...failed, name: share(name), section: share(section), group: share(group),
      title: share(title), ...reason === undefined ? {} : {reason: share(reason)},
    };
  }
}

/** Schema 1 kept the policy's points for a lab, if it had any, and not the kit's. */
function withKitPoints(lab: LabFound, former: FormerRun | undefined): LabFound {
  if (former?.policy.labs[lab.lab]?.points === undefined) return lab;
  return {...lab, points: LAB_POINTS.get(lab.lab) ?? lab.points};
}

/** A merge into the other folder may have named a policy, which does not count here. */
function mergedFrom(folder: string, line: JournalLine): JournalLine {
  if (line.kind !== 'run') return line;
  const {policyAt: _at, ...run} = line;
  return {mergedFrom: crypto.hash('sha256', folder).slice(0, 8), ...run};
}

function writtenAt(line: JournalLine): string {
  return (line.kind === 'found' ? line.regradedAt : undefined) ?? line.at ?? '';
}

/** One key for two lines about the same event, also if one of them was compacted since. */
function lineKey(line: JournalLine): string {
  const {kind, at} = line;
  switch (kind) {
    case 'run': {
      const {labs, shard, kitDigest, policyDigest, formerRules, members} = line;
      return JSON.stringify([kind, at, labs, shard, kitDigest, policyDigest, formerRules,
        members.map(({name, teams}) => [name, teams])]);
    }
    case 'act': return line.id;
    case 'doubt': return JSON.stringify([kind, at, line.finding]);
    case 'given': return crypto.hash('sha256', JSON.stringify(line));
    case 'people': return JSON.stringify([kind, at, line.isCorrection, line.members]);
    case 'found': case 'seen': {
      const {digest, labs} = line.kind === 'found' ? line.found : line;
      return JSON.stringify([line.submission, digest,
        writtenAt(line) || labs.map(lab => (typeof lab === 'number' ? lab : lab.lab))]);
    }
  }
}

/** Leaves each lab with one grading of the same files, if the same students handed them in. */
function withNewer(known: readonly HandIn[], newer: HandIn): readonly HandIn[] {
  // Equal gradings share their objects, so a lab is outdated only in a certain hand-in.
  const outdated = new Map<HandIn, readonly number[]>();
  const students = JSON.stringify(newer.stated.students);
  for (const other of known) {
    if ((other.isDated || newer.isDated) && other.digest !== newer.digest) continue;
    if (JSON.stringify(other.stated.students) !== students) continue;
    for (const lab of newer.labs) {
      const former = other.labs.find(one => one.lab === lab.lab);
      // Schema 8 has other digests for some labs of the very same submission.
      const isSame = filesOf(other, lab.lab) === filesOf(newer, lab.lab) ||
        Math.max(other.schema ?? 0, newer.schema ?? 0) >= 8;
      if (former === undefined || !isSame) continue;
      const isNewer = newer.grading!.at >= other.grading!.at || newer.at === undefined;
      const isReplaced = isNewer ? replaces(lab, former) : !replaces(former, lab);
      const loser = isReplaced ? other : newer;
      outdated.set(loser, [...outdated.get(loser) ?? [], lab.lab]);
    }
  }
  if (outdated.size === 0) return [...known, newer];
  return [...known, newer].map(handIn => {
    const numbers = outdated.get(handIn);
    if (numbers === undefined) return handIn;
    return {...handIn, labs: handIn.labs.filter(({lab}) => !numbers.includes(lab))};
  });
}

/** Whether a newer grading of the same files counts. */
export function replaces(newer: LabFound, former: LabFound): boolean {
  return newer.slips === undefined || former.slips !== undefined;
}

/** Stands for the files that matter for a lab. */
export function filesOf({labFiles, digest}: HandIn, lab: number): string {
  return labFiles[lab]?.digest ?? wholeDigest(digest);
}
