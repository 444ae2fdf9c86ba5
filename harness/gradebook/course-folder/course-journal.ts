/**
 * Brings course.json, students.csv and the files of teams into the course's journal.
 *
 * The files are the truth, and the journal keeps the version that the reports were made from.
 * So a command can tell which points an edit has moved. Such a line belongs to no act, and an undo
 * leaves it alone.
 * Read next: journal/journal.ts; class-list.ts.
 */
import fs from 'node:fs';
import {isDeepStrictEqual} from 'node:util';
import {namedStudents} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import {wholeClassGrades} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {RUBRIC} from '../points/marks/entries';
import type {Person} from '../people/register';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {RulesChange} from '../journal/former-rules';
import type {GivenLine} from '../journal/given';
import {HandIns} from '../journal/hand-ins';
import {Journal, journalFile, lockResults} from '../journal/journal';
import type {JournalLine, PeopleLine, RunLine} from '../journal/journal';
import {readActLines, readLines} from '../journal/journal-lines';
import {policyLine} from '../journal/last-policy';
import {classListsIn, hasSamePolicy, inTime, policyThatStands} from '../journal/telling-runs';
import {kitBuild} from '../../parts/build';
import {computedOnce} from '../../system/computed-once';
import {WrongUse} from '../../system/wrong-use';
import {stateOf} from '../../grade/model/cells';
import type {Grade} from '../../grade/model/grade';
import {hasDigest, runDigestOf} from '../../grade/model/policy';
import {listUpgrades} from '../points/former-confirms';
import type {CourseFolder} from './course';
import {refuseMergedIds, refuseUnclearIdEdits} from './id-edits';
import {findRulesChange, recordedRulesChange} from './rules-change';
import {conflictedCopies, notesOnConflictedFiles, reuniteJournal, setUpGit} from './sharing';
import {findOwnerChanges, mayChangeTeams, refuseOwnerChanges} from './team-edits';
import type {OwnerChange} from './team-edits';

interface JournalState {
  /** It changes whenever the file does. */
  readonly stamp: string;
  readonly handIns: HandIns;
  readonly filter: ForgottenFilter;
  grades(): ClassGrades | undefined;
  /** The grades include these acts, which the file and `handIns` still lack. */
  listUpgrades(): readonly ActLine[];
}

interface JournalOptions {
  /** If true, an edit of the teams may give graded work to other students. */
  readonly acceptsNewOwners?: boolean;
  /** A new course takes over the results in this folder, so the earlier reports are there. */
  readonly takenOver?: string;
}

const CHANGING_OTHER_LINES: readonly ActLine['type'][] = ['undo', 'forget', 'readmit'];

/** A course's journal during one command. It is read again only after it has changed. */
export class CourseJournal {
  readonly file: string;
  private readonly notes: string[] = [];
  private state: JournalState | undefined;
  /** With this stamp, the journal has no lines of forgotten students. */
  private reunitedStamp: string | undefined;
  private isLocked = false;
  /** It is found once, so that it has nothing that the command itself has moved. */
  private unrecorded: {readonly rulesChange: RulesChange | undefined} | undefined;

  constructor(
    private readonly course: CourseFolder, private readonly options: JournalOptions = {},
  ) {
    this.file = journalFile(course.resultsFolder);
  }

  /** The grades that the reports were made from; undefined if nothing is recorded yet. */
  recordedGrades(): ClassGrades | undefined {
    return this.read().grades();
  }

  /** The grades by today's files. Nothing is written. @throws WrongUse */
  currentGrades(): ClassGrades {
    const edits = this.listEdits();
    if (edits.length === 0) return this.recordedGrades()!;
    this.refuseNewOwners();
    return this.gradesAfter(edits);
  }

  /** Returns the change of the kit's rules that `record` would add to the journal. */
  findRulesChange(): RulesChange | undefined {
    if (this.unrecorded !== undefined) return this.unrecorded.rulesChange;
    const {takenOver} = this.options;
    const grades = this.recordedGrades();
    const found = grades && findRulesChange(takenOver ?? this.course.resultsFolder, grades);
    const inherited =
      takenOver === undefined ? undefined : recordedRulesChange(this.read().handIns.runs);
    const hasNews = found !== undefined && found.moves?.length !== 0;
    this.unrecorded = {rulesChange: hasNews ? found : inherited ?? found};
    return this.unrecorded.rulesChange;
  }

  /** The graded work that today's teams give to other students. @throws WrongUse */
  findOwnerChanges(): readonly OwnerChange[] {
    const state = this.read();
    const lists = classListsIn(state.handIns.runs);
    const {members} = withoutForgotten(this.course, state).classList();
    if (!mayChangeTeams(lists, members)) return [];
    return findOwnerChanges(this.gradesAfter(this.listEdits()).people, lists);
  }

  /** @throws WrongUse */
  refuseNewOwners(): void {
    if (this.options.acceptsNewOwners !== true) refuseOwnerChanges(this.findOwnerChanges());
  }

  /** True if `record` would add an edit of the course's files to the journal. */
  hasUnrecordedEdits(): boolean {
    return this.listEdits().length > 0;
  }

  /**
   * Records the files if they have changed, and then the act with its list of people.
   *
   * @param nextAct the files are dated before this act, which the caller may record itself.
   * @throws WrongUse, CannotWrite, FolderInUse
   */
  record(act?: ActLine, list?: PeopleLine, nextAct = act): void {
    this.whileLocked(() => {
      this.notes.push(...setUpGit(this.course.resultsFolder), ...this.reunite());
      const state = this.read();
      const edits = this.listEdits(nextAct && Date.parse(nextAct.at) - 1);
      // Another command may have recorded the newer files, and these edits would take that back.
      if (edits.length > 0 && this.course.isOutdated()) {
        throw new WrongUse('the course\'s files have changed while this command ran: run it again');
      }
      if (changesClassList(edits, state)) this.gradesAfter(edits);
      const ownerChanges = this.findOwnerChanges();
      if (this.options.acceptsNewOwners !== true) refuseOwnerChanges(ownerChanges);
      const lists = ownerChanges.length === 0
        ? edits : edits.map(edit => ({...edit, hasNewOwners: true as const}));
      const lines =
        [...state.listUpgrades(), ...lists, act, list].filter(line => line !== undefined);
      if (lines.length === 0) return;
      this.append(lines);
      this.unrecorded = {rulesChange: undefined};
      if (act !== undefined && lines.length === 1) this.noteAct(state, act);
    });
  }

  /** These lines change no grade, so nothing is read again. @throws CannotWrite, FolderInUse */
  recordGiven(lines: readonly GivenLine[]): void {
    this.whileLocked(() => {
      const state = this.read();
      this.append(lines);
      state.handIns.given.push(...lines);
      this.state = {...state, stamp: this.stamp()};
      if (this.reunitedStamp === state.stamp) this.reunitedStamp = this.state.stamp;
    });
  }

  /** The journal stays locked during the work. @throws CannotWrite, FolderInUse */
  whileLocked<Result>(work: () => Result): Result {
    if (this.isLocked) return work();
    const unlock = lockResults(this.file);
    this.isLocked = true;
    try {
      return work();
    } finally {
      this.isLocked = false;
      unlock();
    }
  }

  /** Notes on the shared folder, for the command to print. */
  takeNotes(): readonly string[] {
    const conflicts = notesOnConflictedFiles(this.course);
    return [...this.notes.splice(0), ...conflicts, ...this.notesOnForgotten()];
  }

  /** Removes forgotten students from a text. */
  filterText(text: string): string {
    return this.read().filter.filterText(text);
  }

  /** These notes have names, so they are for the terminal and for no report. */
  notesOnForgotten(): readonly string[] {
    return this.read().filter.notesOnLeftOut(this.course.classList().members, 'students.csv');
  }

  /** True if course.json or students.csv said something else when this act was recorded. */
  isEditedSince({id, at}: ActLine): boolean {
    const lists: RunLine[] = [];
    let isAbove = true;
    readLines(this.file, line => {
      if (line.kind === 'act' && line.id === id) isAbove = false;
      if (line.kind !== 'run' || line.isClassList !== true) return;
      // A merge reorders the lines. But kits before 0.12.0 dated a command's list after its act.
      const goesByPlace = line.needsTimes !== true || line.at === at;
      if (line.at! < at || goesByPlace && isAbove) lists.push(line);
    });
    return lists.length > 0 && !isRecorded(withoutForgotten(this.course, this.read()), lists);
  }

  private append(lines: readonly JournalLine[]): void {
    const journal = new Journal(this.file);
    try {
      journal.appendAll(lines);
    } finally {
      journal.close();
    }
  }

  private listEdits(atMs = Date.now()): readonly RunLine[] {
    return changedFiles(this.course, this.read(), this.findRulesChange(), atMs);
  }

  /** @throws WrongUse if the new class list leaves in doubt who is who. */
  private gradesAfter(edits: readonly RunLine[]): ClassGrades {
    const handIns = withActs(readJournal(this.file, '').handIns, this.read().listUpgrades());
    handIns.runs.push(...edits);
    const grades = wholeClassGrades(handIns);
    if (changesClassList(edits, this.read())) {
      const before = this.recordedGrades()!;
      refuseMergedIds(before, this.course.classList());
      refuseUnclearIdEdits(before, grades);
    }
    return grades;
  }

  private reunite(): readonly string[] {
    const isDone = this.reunitedStamp === this.stamp() && conflictedCopies(this.file).length === 0;
    const notes = isDone ? [] : reuniteJournal(this.file);
    this.reunitedStamp = this.stamp();
    return notes;
  }

  /** Most acts leave all earlier lines as they are, so these need not be read again. */
  private noteAct(before: JournalState, {id, type}: ActLine): void {
    if (CHANGING_OTHER_LINES.includes(type) || before.handIns.runs.length === 0) return;
    const act = readActLines(this.file).findLast(line => line.id === id)!;
    if (!isDeepStrictEqual(before.filter.filterLine(act, Buffer.alloc(0)), act)) return;
    const handIns = before.handIns.withAct(act);
    const changesPeople = ['withdraw', 'worksheet', 'confirm'].includes(type);
    const people = changesPeople ? undefined : before.grades()!.people;
    const unchanged = findUnchangedGrades(before.grades()!, act);
    this.state = {
      ...before, stamp: this.stamp(), handIns,
      grades: computedOnce(() => wholeClassGrades(handIns, people, unchanged)),
    };
    this.reunitedStamp = this.state.stamp;
  }

  private stamp(): string {
    const {ino, size, mtimeMs} = fs.statSync(this.file, {throwIfNoEntry: false}) ?? {};
    return `${ino} ${size} ${mtimeMs}`;
  }

  private read(): JournalState {
    const stamp = this.stamp();
    if (this.state?.stamp !== stamp) this.state = readJournal(this.file, stamp);
    return this.state;
  }
}

/** The grades by today's files. Nothing is written. */
export function currentGrades(course: CourseFolder): ClassGrades {
  return new CourseJournal(course).currentGrades();
}

/**
 * A mark for some students leaves the grades of all others as they are. A column's first mark and
 * the removal of its last one are exceptions, because they give or take the 0 for a missed lab.
 */
function findUnchangedGrades(before: ClassGrades, act: ActLine): ReadonlyMap<Person, Grade> {
  const unchanged = new Map<Person, Grade>();
  // A use repeats a known version of its item, which changes nothing for anybody else.
  const isPersonal = act.type === 'edit' && act.changes.every(({who, id}) =>
    who !== undefined || before.entries.versions(RUBRIC, [id]).length > 0);
  if (!isPersonal) return unchanged;
  const marked = new Set(namedStudents(act).flatMap(who => before.people.find(who)));
  for (const grade of before.grades) {
    const {person} = before.standingOf(grade);
    if (!marked.has(person) && grade.students === undefined) unchanged.set(person, grade);
  }
  const columns = new Set(act.changes.flatMap(({column}) => column ?? []));
  const staysBegun = (column: string): boolean =>
    unchanged.values().some(grade => stateOf(grade, column) === 'graded');
  return columns.values().every(staysBegun) ? unchanged : new Map();
}

function readJournal(file: string, stamp: string): JournalState {
  const handIns = new HandIns();
  const filter = new ForgottenFilter([file]);
  handIns.read(file, {filter});
  handIns.dropSamples();
  const upgraded = computedOnce(() => {
    const stored = handIns.runs.length === 0 ? undefined : wholeClassGrades(handIns);
    const acts = stored === undefined ? [] : listUpgrades(stored);
    return {acts, grades: acts.length === 0 ? stored : wholeClassGrades(withActs(handIns, acts))};
  });
  return {
    stamp, handIns, filter,
    grades: () => upgraded().grades, listUpgrades: () => upgraded().acts,
  };
}

function withActs(handIns: HandIns, acts: readonly ActLine[]): HandIns {
  return acts.reduce((all, act) => all.withAct(act), handIns);
}

function withoutForgotten(course: CourseFolder, {filter}: JournalState): CourseFolder {
  const list = course.classList();
  const members = filter.filterClassList(list.members);
  const policy = filter.filterPolicy(course.policy);
  return {...course, policy, classList: () => ({...list, members})};
}

/** A new version of the kit's rules is no edit of the files. */
function isRecorded(course: CourseFolder, runs: readonly RunLine[]): boolean {
  const list = classListsIn(runs).at(-1);
  return hasDigest(course.policy, policyThatStands(runs)?.policyDigest) &&
    list?.mergedFrom === undefined &&
    JSON.stringify(list?.members) === JSON.stringify(course.classList().members);
}

function changesClassList(edits: readonly RunLine[], {handIns}: JournalState): boolean {
  const recorded = classListsIn(handIns.runs).at(-1);
  return recorded !== undefined &&
    edits.some(({members}) => JSON.stringify(members) !== JSON.stringify(recorded.members));
}

/** The line also records the time, so it is due again when somebody has missed a date. */
function changedFiles(
  files: CourseFolder, state: JournalState, rulesChange: RulesChange | undefined, atMs: number,
): readonly RunLine[] {
  const course = withoutForgotten(files, state);
  const {runs} = state.handIns;
  const policy = policyLine({policy: course.policy, policyFile: course.file});
  const isCurrent = isRecorded(course, runs) && hasSamePolicy(policy, policyThatStands(runs));
  const isNewlyDue = ({grades, unreached = [], listNewlyDue}: ClassGrades): boolean =>
    [...grades, ...unreached].some(grade => listNewlyDue(grade, Date.now()).length > 0);
  if (isCurrent && rulesChange === undefined && !isNewlyDue(state.grades()!)) return [];
  const {members} = course.classList();
  const newest = inTime(runs).at(-1);
  // The line must be the newest, even if another machine's clock was ahead.
  const ms = Math.max(atMs, ...runs.map(run => Date.parse(run.policyAt ?? run.at ?? '') || 0));
  return [state.filter.filterMoves({
    kind: 'run', schema: 4, at: new Date(ms).toISOString(), isClassList: true,
    kit: newest?.kit ?? kitBuild(), kitDigest: newest?.kitDigest ?? '', ...policy,
    runDigest: runDigestOf(course.policy), labs: [], members, ...rulesChange && {rulesChange},
  })];
}
