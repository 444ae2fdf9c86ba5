/**
 * `flotilla course status` and `course history`: how the course stands, and how it got there.
 *
 * Promises: neither writes to the results.
 * Read next: status-overview.ts; items/course-items.ts; act-words.ts.
 */
import {leave, print} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {listReleases} from '../../../handout/releases';
import {journalFile} from '../../journal/journal';
import {oneLine} from '../../model/plain-text';
import type {ClassGrades} from '../../points/class-grades';
import {pointsByStudent} from '../../points/point-changes';
import {fitLines} from '../../reports/items/fit-lines';
import {explainItems} from '../../reports/items/item-lines';
import {ITEM_KINDS} from '../../reports/items/kinds';
import type {ItemKind} from '../../reports/items/kinds';
import {nameSubjects} from '../../reports/items/subject-names';
import {narrowToCode} from '../../reports/items/wording';
import {areReportsBehind} from '../../reports/writing/report-stamp';
import {historyIn} from '../../upkeep/undo';
import {historyLines} from '../act-words';
import {findAllItems} from './course-reports';
import {movesSince} from '../moved-elsewhere';
import {describeStatus} from './status-overview';
import type {Status} from './status-overview';
import {describeTeamEdit} from '../items/team-items';

const CODE = /^[0-9a-f]{6}$/;
const REPORTS_BEHIND =
  'The reports may be older than the journal. Before you upload, run: course report';

export async function courseStatusCommand(
  word: string | undefined, options: CourseOption,
): Promise<void> {
  await printAndLeave(statusLines(openCourse(options), word));
}

export async function courseHistoryCommand(options: CourseOption): Promise<void> {
  await printAndLeave(courseHistory(openCourse(options)));
}

export function courseHistory(course: CourseFolder): readonly string[] {
  const {resultsFolder, studentKitFolder, policy} = course;
  const history = historyIn(journalFile(resultsFolder));
  const {waiting = []} = new CourseJournal(course).recordedGrades() ?? {};
  const unfinished = new Set(waiting.map(({act}) => act));
  return [
    ...listReleases(studentKitFolder).map(({number, newLabs, kit}) => `Release ${number}: ` +
      `${newLabs.length === 0 ? 'no new lab' : `lab ${newLabs.join(', ')}`}, from kit ${kit}`),
    ...historyLines(history, policy.timeZone).map((line, index) =>
      (unfinished.has(history[index]?.act.id ?? '') ? `${line} (unfinished)` : line)),
  ];
}

/** @param word is a kind or a code, which may still have its brackets. @throws WrongUse */
export function statusLines(course: CourseFolder, word?: string): readonly string[] {
  const status = readStatus(course);
  return fitLines(word === undefined ? describeStatus(status) : explainWord(status, word));
}

/** @internal */
export function readStatus(course: CourseFolder): Status {
  const journal = new CourseJournal(course, {acceptsNewOwners: true});
  const grades = journal.currentGrades();
  const isBehind = areReportsBehind(course.resultsFolder, journal.recordedGrades());
  return {
    course, grades, items: findAllItems(course, grades), notes: journal.notesOnForgotten(),
    pending: [...isBehind ? [REPORTS_BEHIND] : [], ...describeEdits(course, journal, grades)],
  };
}

function explainWord({grades, items}: Status, typed: string): readonly string[] {
  const word = typed.toLowerCase().replace(/^\[|\]?,?$/g, '');
  const name = nameSubjects(grades);
  if (Object.hasOwn(ITEM_KINDS, word)) {
    return explainItems(word as ItemKind, items.filter(({kind}) => kind === word), name);
  }
  const own = items.flatMap(item => narrowToCode(item, word));
  if (own.length > 0) return explainItems(own[0]!.kind, own, name);
  if (CODE.test(word)) {
    throw new WrongUse(`no open item has the code "${word}". It is settled, or its facts have ` +
      'changed. Run: course status');
  }
  const kinds = [...new Set(items.map(({kind}) => kind))];
  throw new WrongUse(`"${oneLine(typed)}" is neither a kind of item nor a code. ` +
    (kinds.length === 0 ? 'No item is open' : `The open kinds are: ${kinds.join(', ')}`));
}

function describeEdits(
  course: CourseFolder, journal: CourseJournal, grades: ClassGrades,
): readonly string[] {
  const recorded = pointsByStudent(journal.recordedGrades());
  const edits = recorded.length === 0 ? [] : movesSince(recorded, grades).lines;
  const ownerChanges = journal.findOwnerChanges();
  if (ownerChanges.length > 0) return describeTeamEdit(course, ownerChanges, edits);
  if (edits.length === 0) return [];
  return [
    'The reports are older than your edits. Write them again with: course report',
    ...edits.map(line => `  ${line}`),
  ];
}

async function printAndLeave(lines: readonly string[]): Promise<void> {
  for (const line of lines) print(escapeControls(line));
  await leave(0);
}
