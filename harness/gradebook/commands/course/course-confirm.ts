/**
 * `flotilla course confirm`: settles the items of `course status` that staff have found right.
 *
 * Promises: all items go into one act, and the files for upload stay those of the same lab. One
 * unknown code refuses the whole command.
 * Read next: points/confirmations.ts.
 */
import {leave} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {newActAfter} from '../../journal/acts';
import type {ActLine, ConfirmedItem} from '../../journal/acts';
import {findAskedLabs} from '../../journal/given';
import {oneLine} from '../../model/plain-text';
import type {ClassGrades} from '../../points/class-grades';
import {pointsByStudent} from '../../points/point-changes';
import {REOPENED_ROW} from '../../reports/formats/moodle-states';
import type {Item} from '../../reports/items/item';
import {areReportsBehind} from '../../reports/writing/report-stamp';
import {readUploadNote, WORKSHEET_FILE} from '../../reports/writing/upload-note';
import {actInWords} from '../act-words';
import {setUpLabReporting} from './course-report';
import {CourseChange, findAllItems} from './course-reports';
import type {Reporting} from '../grade/grade-reporting';
import {movesSince} from '../moved-elsewhere';
import type {Scope} from '../moved-elsewhere';
import {recordOnce} from '../unfinished-acts';

export async function courseConfirmCommand(
  codes: readonly string[], options: CourseOption,
): Promise<void> {
  confirmItems(openCourse(options), codes);
  await leave(0);
}

/** @param words are codes, which may still have their brackets. @throws WrongUse */
export function confirmItems(course: CourseFolder, words: readonly string[]): void {
  const codes = [...new Set(words.map(word => word.toLowerCase().replace(/^\[|\]?,?$/g, '')))];
  const journal = new CourseJournal(course);
  const reporting = keepUploads(course, journal);
  const files = {...reporting.files};
  const change = new CourseChange(course, {journal, reporting: {...reporting, files}});
  const grades = change.journal.currentGrades();
  const open = findAllItems(course, grades);
  recordOnce(change.journal.file, {
    request: ['confirm', ...codes],
    record(id) {
      const all = codes.flatMap(code => listConfirmedItems(code, open));
      const items = [...new Map(all.map(item => [JSON.stringify(item), item])).values()];
      change.record({...newActAfter(grades.acts, {type: 'confirm', items, codes}), id});
    },
    finish(act) {
      const after = change.record();
      // The filled-in worksheet lacks a confirmed 0, and the row of a reopened attempt.
      const addsRow = act.type === 'confirm' && act.items.some(({kind}) => kind === REOPENED_ROW);
      if (addsRow || movesSince(change.before, after).lines.length > 0) {
        files.keepsWorksheet = false;
      }
      change.finish(after, `${actInWords(act)}.`, findConfirmedScope(act, grades));
    },
  });
}

/** A confirmation may give a 0 or accept a time, and such a move is no side effect. */
export function findConfirmedScope(act: ActLine, {people}: ClassGrades): Scope {
  const items = (act.type === 'confirm' ? act.items : [])
    .map(({lab, who}) => ({lab, named: new Set(who.flatMap(one => people.find(one)))}));
  return ({who}, cell) => items.some(({lab, named}) => ['total', `lab ${lab}`].includes(cell) &&
    people.find(who).some(person => named.has(person)));
}

/** The worksheet cannot be filled in again, so it stays only if nothing else has changed. */
function keepUploads(course: CourseFolder, journal: CourseJournal): Reporting {
  const recorded = journal.recordedGrades();
  const askedLabs = recorded && findAskedLabs(recorded.journal?.given, recorded.acts);
  const reporting = setUpLabReporting(course, {}, askedLabs ?? []);
  const labs = readUploadNote(course.resultsFolder)[WORKSHEET_FILE]?.labs;
  // A colleague may have asked for another lab since.
  if (labs === undefined || String(askedLabs ?? labs) !== String(labs)) return reporting;
  const current = journal.currentGrades();
  const keepsWorksheet =
    [recorded, current].every(grades => !areReportsBehind(course.resultsFolder, grades)) &&
    movesSince(pointsByStudent(recorded), current).lines.length === 0;
  return {...reporting, files: {...reporting.files, keepsWorksheet}};
}

/** @throws WrongUse */
function listConfirmedItems(code: string, open: readonly Item[]): readonly ConfirmedItem[] {
  const items = open.flatMap(item => findConfirmedItems(code, item));
  if (items.length > 0) return items;
  throw new WrongUse(`no open item has the code "${oneLine(code)}", so nothing was confirmed. ` +
    'An item gets a new code when its facts change. For today\'s codes, run: course status KIND');
}

function findConfirmedItems(code: string, item: Item): readonly ConfirmedItem[] {
  const {codedItems = [], confirms = []} = item;
  const isOfWhole = item.code === code;
  if (isOfWhole && codedItems.length === 0) return confirms;
  // The code of an item with coded parts stands for all of them.
  return codedItems.filter(part => isOfWhole || part.code === code).flatMap(part => part.confirms);
}
