/**
 * Keeps the records of one subject's runs in build/progress/, a file for each unit.
 *
 * Promises: a damaged record counts as no run, and one that cannot be saved stops no test.
 * Read next: feedback/progress/records.ts; run-progress.ts.
 */
import {fileSystem, hexDigest, notes, path, root} from '../host/surroundings';
import {nextOf} from '../feedback/progress/next';
import type {Next} from '../feedback/progress/next';
import {brokenStepLines, closingLines} from '../feedback/progress/progress-lines';
import {DIGEST_LENGTH, KIT_TESTS, findCodesOfFiles} from '../feedback/progress/records';
import type {DigestsByFile, UnitRecord} from '../feedback/progress/records';
import {standingOf} from '../feedback/progress/standing';
import type {Standing} from '../feedback/progress/standing';
import {isFinale, unitsOf} from '../feedback/progress/units';
import type {Unit} from '../feedback/progress/units';
import {hasShortWay, isShortWayFinished} from '../feedback/progress/way-progress';
import {LAST_LAB_OF_SHORT_WAY, isLabOnShortWay} from '../feedback/progress/ways';
import type {WayName} from '../feedback/progress/ways';
import type {Look} from '../feedback/report/look';
import {copySettings, isCourseCopy, pointsInCourse} from '../scenario/course/course';
import {scoringHere} from '../scenario/course/home-score';
import {absentFiles, allLabs, specFilesOf, warmUp} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {defaultSubjectName, findReference, modulesOf, subjectFiles} from '../scenario/subject';
import type {ServerProgram, Subject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import {isProgramSource} from '../system/source-names';
import {StepCode, digestProgramSteps, listWorkFiles} from '../feedback/progress/step-code';
import type {CodesByStep} from '../feedback/progress/step-code';

/** Its points are those of the spec files, because a course may change its own. */
export interface StoredRecord extends UnitRecord {
  readonly program?: ServerProgram | undefined;
  readonly namedProgram?: string | undefined;
}

const WAY_FILE = 'way.v1';

type ProgramSources = Pick<ServerProgram, 'folder' | 'sources'>;

export class ProgressStore {
  readonly units = unitsOf(
    [warmUp, ...allLabs()], page => readText(path.join(root, page)), scoringHere());
  readonly records = new Map<Unit, StoredRecord>();
  readonly warnings = new Set<string>();
  readonly folder: string;
  /** The records of these units have seen newer code than their files on disk. */
  readonly unsavedUnits = new Set<Unit>();
  readonly savedUnits = new Set<Unit>();
  readonly stepCode: StepCode;
  private chosenWay: WayName | undefined;
  /** Each record's text, as this store last read or wrote it. */
  private readonly textsByUnit = new Map<Unit, string | undefined>();
  private readonly testDigestsByLab = new Map<Lab, string>();
  private readonly fileNamesByUnit = new Map<Unit, readonly string[]>();

  constructor(private readonly subject: Subject) {
    const place = path.relative(root, fileSystem.realPath(subject.folder));
    this.folder = path.join(notes.folderFor('progress'), digest(place));
    this.stepCode = new StepCode(this.units, subject.folder);
  }

  load(): this {
    for (const unit of this.units) {
      const text = notes.read(this.fileOf(unit));
      this.textsByUnit.set(unit, text);
      if (text !== undefined) this.records.set(unit, JSON.parse(text) as StoredRecord);
      else if (fileSystem.exists(this.fileOf(unit))) {
        this.warnings.add(`The record of ${unit.heading} is damaged. Its next run replaces it.`);
      }
    }
    return this;
  }

  /** Returns false if the disk did not take it. */
  save(unit: Unit, record: StoredRecord): boolean {
    const text = JSON.stringify(record);
    this.records.set(unit, record);
    this.unsavedUnits.delete(unit);
    this.savedUnits.add(unit);
    notes.write(this.fileOf(unit), text);
    this.textsByUnit.set(unit, text);
    return !this.hasChangedOnDisk(unit);
  }

  /** True if another run has saved the unit's record since this store read or wrote it. */
  hasChangedOnDisk(unit: Unit): boolean {
    return notes.read(this.fileOf(unit)) !== this.textsByUnit.get(unit);
  }

  /** The learner's choice decides, and then the copy's default. A course has the full order. */
  get way(): WayName {
    this.chosenWay ??= this.canTakeShortWay() ? this.readWay() : 'full';
    return this.chosenWay;
  }

  canTakeShortWay(): boolean {
    if (isCourseCopy() || this.subject.name === 'reference') return false;
    return hasShortWay(this.units.map(unit => ({unit})));
  }

  /** Returns false if the disk did not take it. */
  saveWay(way: WayName): boolean {
    const text = JSON.stringify({way});
    this.chosenWay = way;
    notes.write(path.join(this.folder, WAY_FILE), text);
    return notes.read(path.join(this.folder, WAY_FILE)) === text;
  }

  private readWay(): WayName {
    const text = notes.read(path.join(this.folder, WAY_FILE));
    const choice = text === undefined ? copySettings().handout : JSON.parse(text) as {way: string};
    return choice?.way === 'short' ? 'short' : 'full';
  }

  standings(): readonly Standing[] {
    return this.units.map(unit => this.standing(unit));
  }

  standing(unit: Unit): Standing {
    let record = this.records.get(unit);
    if (record === undefined) return standingOf(unit, undefined, {}, this.way);
    const program = this.findProgramSources(unit, record);
    const files = markUnbuiltSources(this.digestFiles(unit, program), record.program);
    if (findCodesOfFiles(record, files) === undefined) {
      const codes = [...this.digestSteps(unit, files, program).values()].flat();
      record = {...record, lastSeen: {files, codes}};
      this.records.set(unit, record);
      this.unsavedUnits.add(unit);
    }
    const tests = record.tests
      .map(test => ({...test, points: pointsInCourse({...test, lab: unit.lab.number})}));
    return standingOf(unit, {...record, tests}, files, this.way);
  }

  digestSteps(unit: Unit, files: DigestsByFile, program?: ProgramSources): CodesByStep {
    return program ? digestProgramSteps(unit, files) : this.stepCode.digestSteps(unit, files);
  }

  /** Notes the functions of the unit's steps, up to the first step that is not done. */
  withPassedFunctions(unit: Unit, record: StoredRecord, files: DigestsByFile): StoredRecord {
    let lastDone: number | undefined;
    const {steps} = standingOf(unit, record, files, this.way);
    for (const {step, total, state, isOutdated} of steps) {
      if (total === 0) continue;
      if (state !== 'done' || isOutdated) break;
      lastDone = step.number;
    }
    if (lastDone === undefined) return record;
    const brokenFiles = this.listBrokenFiles(unit);
    const digests = Object.entries(this.stepCode.digestFunctions(files, {unit, step: lastDone}))
      .filter(([key]) => !brokenFiles.some(file => key.startsWith(`${file} `)));
    const passedFunctions = {...record.passedFunctions, ...Object.fromEntries(digests)};
    return {...record, passedFunctions};
  }

  /** A unit can pass although an edit has broken an earlier one. That edit must stay a change. */
  private listBrokenFiles(unit: Unit): readonly string[] {
    const ownFiles = listWorkFiles(unit);
    return this.units.slice(0, this.units.indexOf(unit))
      .filter(earlier => this.standing(earlier).brokenSteps.length > 0)
      .flatMap(listWorkFiles)
      .filter(file => !ownFiles.includes(file));
  }

  /** The command names this subject, and the program that the lab ran last. */
  next(standings: readonly Standing[]): Next | undefined {
    const next = nextOf(standings, this.way);
    if (next === undefined) return undefined;
    return {...next, commandOptions: this.commandOptions(next.standing.unit)};
  }

  /** Tells what comes next, or that the course is finished. */
  closingLines(
    standings: readonly Standing[], look: Look, {isWatched = false} = {},
  ): readonly string[] {
    const finale = this.units.find(isFinale);
    const setting = {
      way: this.way,
      next: this.next(standings),
      isWatched,
      isInCourse: isCourseCopy(),
      subjectOptions: subjectOptions(this.subject.named, undefined),
      finaleOptions: finale === undefined ? [] : this.commandOptions(finale),
    };
    const closing = closingLines(standings, look, setting);
    const hasWholeRaft = standings.some(({unit, state}) =>
      unit.lab.number === LAST_LAB_OF_SHORT_WAY && state === 'done');
    if (this.subject.name === 'reference' || (this.way === 'full' && !hasWholeRaft)) return closing;
    const {wayLines} = require('../feedback/progress/way-lines') as
      typeof import('../feedback/progress/way-lines');
    return [...wayLines(standings, look, setting), ...closing];
  }

  commandOptions(unit: Unit): readonly string[] {
    return subjectOptions(this.subject.named, this.programOf(unit));
  }

  /** Warns of an old build of the program that ran last, or else reminds of building it. */
  buildLines(next: Next | undefined): readonly string[] {
    const unit = this.units.find(isFinale);
    const program = unit && this.findNewestRecord(unit)?.program;
    if (program === undefined) return [];
    const {remindOfBuild, warnOfStaleBuild} = loadStaleBuild();
    const warning = warnOfStaleBuild(program);
    const runsNext = next?.standing.unit.lab.isFromScratch === true;
    return warning.length === 0 && runsNext ? remindOfBuild(program) : warning;
  }

  /** Tells of the steps that were done, and fail now. */
  brokenLines(all: readonly Standing[], look: Look): readonly string[] {
    const standings = all.filter(({unit}) => !this.isSetAside(unit));
    const first = standings.find(({brokenSteps}) => brokenSteps.length > 0);
    return first ? brokenStepLines(standings, look, this.commandOptions(first.unit)) : [];
  }

  /** Until the short way is finished, nothing reminds a learner of a core lab that it skips. */
  isSetAside(unit: Unit): boolean {
    if (this.way === 'full' || unit.kind !== 'core' || isLabOnShortWay(unit.lab.number)) {
      return false;
    }
    return !isShortWayFinished(this.standings());
  }

  programOf(unit: Unit): string | undefined {
    const newest = this.findNewestRecord(unit);
    return newest && findNamedProgram(newest);
  }

  private findNewestRecord({lab}: Unit): StoredRecord | undefined {
    const ofLab = [...this.records].filter(([unit]) => unit.lab === lab);
    return ofLab.sort(([, a], [, b]) => b.order - a.order)[0]?.[1];
  }

  /** A record is compared with the code that its command would test today, in any language. */
  private findProgramSources({lab}: Unit, record: StoredRecord): ProgramSources | undefined {
    if (lab.isFromScratch !== true) return undefined;
    if (findNamedProgram(record) !== undefined) return record.program;
    const {defaultLanguage, programFolder} =
      require('../scenario/programs/own-language') as
        typeof import('../scenario/programs/own-language');
    if (defaultLanguage(this.subject, lab) === undefined) return undefined;
    return {folder: programFolder(this.subject, lab)};
  }

  /** Digests all that a unit's verdicts depend on. */
  digestFiles(unit: Unit, program?: ProgramSources): DigestsByFile {
    const folder = program?.sources ?? program?.folder ?? this.subject.folder;
    const files = program && fileSystem.exists(folder)
      ? fileSystem.list(folder).filter(isProgramSource) : this.listTestedFiles(unit);
    const digests: Record<string, string> = {[KIT_TESTS]: this.digestTests(unit.lab)};
    for (const file of files) digests[file] = digest(readText(path.join(folder, file)));
    return digests;
  }

  /** The list may be kept, because an import that is added during a run changes a listed file. */
  private listTestedFiles(asked: Unit): readonly string[] {
    const known = this.fileNamesByUnit.get(asked);
    if (known !== undefined) return known;
    const {lab, part} = asked;
    const {folder} = this.subject;
    const laterFiles = lab.parts?.slice(lab.parts.indexOf(part!) + 1).flatMap(({files}) => files);
    const modules = Object.values(modulesOf(this.subject, lab.number))
      .filter(({file}) => file.startsWith(folder + path.sep))
      .map(({file}) => path.relative(folder, file).replaceAll(path.sep, '/'));
    const labFiles = this.units.flatMap(unit => unit.lab.files.map(({file}) => file));
    labFiles.push(...absentFiles().keys());
    const ownFiles = lab.files.map(({file}) => file);
    const usedFiles = modules.filter(file => labFiles.includes(file));
    const testedFiles = [...ownFiles, ...usedFiles].filter(file => !laterFiles?.includes(file));
    const files = subjectFiles(this.subject, testedFiles);
    this.fileNamesByUnit.set(asked, files);
    return files;
  }

  private digestTests(lab: Lab): string {
    const testDigest = this.testDigestsByLab.get(lab) ??
      digest([copySettings().build, ...specFilesOf({lab}).map(readText)].join());
    this.testDigestsByLab.set(lab, testDigest);
    return testDigest;
  }

  private fileOf(unit: Unit): string {
    return path.join(this.folder, `${unit.id}.v1`);
  }
}

/**
 * A source that is newer than its program's build gets another digest. The next build then counts
 * as a change, so verdicts of the old build do not stay done.
 */
export function markUnbuiltSources(
  files: DigestsByFile, program: ServerProgram | undefined,
): DigestsByFile {
  const stale = program && loadStaleBuild().findStaleBuild(program);
  const marked = {...files};
  for (const source of stale?.newerSources ?? []) marked[source] = digest(`old ${files[source]}`);
  return marked;
}

/** Only lab 12's programs need it. */
export function loadStaleBuild(): typeof import('../scenario/programs/stale-build') {
  return require('../scenario/programs/stale-build') as
    typeof import('../scenario/programs/stale-build');
}

/** Records of earlier releases have no `namedProgram`, because every program was named then. */
function findNamedProgram({namedProgram, program}: StoredRecord): string | undefined {
  if (namedProgram !== undefined || program?.language !== undefined) return namedProgram;
  return program?.command;
}

function digest(text: string): string {
  return hexDigest('sha1', [text]).slice(0, DIGEST_LENGTH);
}

/** A file that is missing or unreadable counts as empty. */
function readText(file: string): string {
  try {
    return fileSystem.readText(file).replaceAll('\r\n', '\n');
  } catch {
    return '';
  }
}

/** Another folder may be called `reference` too, even in a students' copy. */
export function isKitSolution({folder}: Subject): boolean {
  return folder === findReference()?.folder && defaultSubjectName() === 'reference';
}
