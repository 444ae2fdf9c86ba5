/**
 * Decides which submissions are anonymous, from all that the journal knows.
 *
 * Canvas and Moodle give a student's submission a pseudonym until they show the names. Moodle's has
 * a word in the instructor's language. A group's submission keeps its name, so only the worksheet
 * shows that its members are hidden.
 * Promises: pure. A name that a list gives to a student is no pseudonym, however many share it.
 * Read next: settled-names.ts; reports/anonymous-view.ts.
 */
import {computedOnce} from '../../system/computed-once';
import {readableName} from '../../runner/submission/intake/readable-name';
import {findHiddenName, HIDDEN_NAME} from '../../grade/intake/platforms/moodle';
import type {RecordedName} from '../../grade/intake/platforms/platform';
import type {HandIn, HandIns} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import {listWorksheets, worksheetIn} from '../journal/worksheets';
import type {WorksheetRecord} from '../journal/worksheets';
import {studentsOf} from '../../grade/model/grade';
import {fullNameKey, isFullName, platformNameIn} from './identity-keys';
import {groupNamesByLab} from './recorded-names';

/** The pseudonyms of Canvas and of an English Moodle need no further evidence. */
export const PSEUDONYM = /^(?:anon_[A-Za-z0-9]+$|Participant_\d+_)/;

type Evidence = Pick<HandIns, 'runs' | 'lists' | 'all' | 'acts'>;
type Upload = Pick<HandIn, 'submission' | 'assignment'>;

export class Anonymity {
  private readonly listedKeys = computedOnce(() => findListedKeys(this.journal));
  private readonly hiddenNames = computedOnce(() => new Set([
    HIDDEN_NAME, ...listSuspectedNames(this.journal).filter(name => !this.isRealName(name)),
  ]));
  private readonly hidingWorksheets = computedOnce(() => listHidingWorksheets(this.journal));
  private readonly newestWorksheetByLab = new Map<number, WorksheetRecord | undefined>();

  constructor(private readonly journal: Evidence) {}

  /** Says whether Moodle writes this in place of every student's name. */
  isHiddenName(name: string | undefined): boolean {
    return name !== undefined && this.hiddenNames().has(readableName(name));
  }

  /** A pseudonym gives way to the student's name once the platform shows it. */
  isPseudonym(submission: string): boolean {
    return PSEUDONYM.test(submission) || this.isHiddenName(platformNameIn(submission)?.name);
  }

  hides(handIn: Upload): boolean {
    return this.isPseudonym(handIn.submission) || this.hidesMembers(handIn);
  }

  /**
   * A group has the same name in every lab, so its assignment's newest worksheet decides. Several
   * assignments may grade a lab, and their highest lab tells them apart.
   */
  hidesMembers({submission, assignment}: Upload): boolean {
    const lab = Math.max(...assignment);
    const worksheet = this.findNewestWorksheet(lab);
    if (worksheet?.hidesNames !== true || Math.max(...worksheet.labs) !== lab) return false;
    const name = platformNameIn(submission)?.name;
    return name !== undefined && isOfGroups(worksheet) && !this.listedKeys().has(fullNameKey(name));
  }

  /** A student is anonymous if her standing is named after an anonymous submission. */
  hidesStudent({title, handIns}: {title: string; handIns: readonly HandIn[]}): boolean {
    return this.isPseudonym(title) ||
      handIns.some(handIn => handIn.submission === title && this.hides(handIn));
  }

  /** Says whether a submission of this name is anonymous in any lab, or ever was. */
  hasHidden(submission: string): boolean {
    return this.isPseudonym(submission) || this.hidingWorksheets().filter(isOfGroups)
      .some(({entries}) => entries.some(({who}) => who.submission === submission));
  }

  private isRealName(name: string): boolean {
    return this.listedKeys().has(fullNameKey(name)) ||
      this.journal.runs.some(run => isAmongOtherNames(name, run));
  }

  private findNewestWorksheet(lab: number): WorksheetRecord | undefined {
    if (!this.newestWorksheetByLab.has(lab)) {
      this.newestWorksheetByLab.set(lab, listWorksheets(this.journal.acts, lab).at(-1));
    }
    return this.newestWorksheetByLab.get(lab);
  }
}

function listHidingWorksheets({acts}: Evidence): readonly WorksheetRecord[] {
  return acts.flatMap(act => worksheetIn(act) ?? []).filter(({hidesNames}) => hidesNames);
}

function isOfGroups({entries}: WorksheetRecord): boolean {
  return entries.length > 0 && entries.every(({participant}) => participant === undefined);
}

function listSuspectedNames(journal: Evidence): readonly string[] {
  const suspected = [
    ...[...groupNamesByLab(journal).values()].flatMap(listSharedNames),
    ...listHidingWorksheets(journal).flatMap(listOnlyName),
  ].map(name => readableName(name));
  return [...new Set(suspected)].filter(name => name !== HIDDEN_NAME);
}

/** Moodle may have shown the names since, so each participant counts with her first one. */
function listSharedNames(names: readonly RecordedName[]): readonly string[] {
  // The submission's own name has the word even if a run has recorded it as hidden.
  const participants = names.flatMap(({submission, platformName}) => {
    const participant = platformNameIn(submission);
    if (participant === undefined) return [];
    const {number, name = HIDDEN_NAME} = participant;
    return {number, name, wasHidden: platformName.name === undefined};
  });
  const firstNames = [...Map.groupBy(participants, ({number}) => number).values()]
    .map(([first]) => first!.name);
  const recorded = participants.filter(({wasHidden}) => wasHidden).map(({name}) => name);
  // One student has several numbers in a lab that several assignments grade.
  const shared = findHiddenName(firstNames);
  return shared === undefined || isFullName(shared) ? recorded : [...recorded, shared];
}

/** A download with real names may come with an old worksheet, so only a single word counts. */
function listOnlyName(worksheet: WorksheetRecord): readonly string[] {
  if (isOfGroups(worksheet)) return [];
  const names = worksheet.entries.flatMap(({who}) => platformNameIn(who.submission)?.name ?? []);
  return new Set(names).size === 1 && !isFullName(names[0]!) ? names : [];
}

function findListedKeys({runs, lists}: Evidence): ReadonlySet<string> {
  const listed = [...runs, ...lists].flatMap(({members}) => members.flatMap(studentsOf));
  const names = new Set(listed.flatMap(student => student.name ?? []));
  return new Set([...names].map(fullNameKey));
}

/**
 * Moodle hides all names of a download, or none. A number occurs twice only if two downloads were
 * unpacked into one folder, and a few named folders may have been added by hand.
 */
function isAmongOtherNames(name: string, {members}: RunLine): boolean {
  const participants = members.flatMap(({platformName}) =>
    (platformName?.platform === 'moodle' ? platformName : []));
  if (new Set(participants.map(({number}) => number)).size < participants.length) return false;
  const count = participants.filter(participant => participant.name === name).length;
  return count > 0 && count <= participants.length - count;
}
