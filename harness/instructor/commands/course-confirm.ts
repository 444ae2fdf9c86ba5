/**
 * `flotilla course confirm`: settles the items of `course status` that staff have found right.
 *
 * It records the comment "checked CODE" for each student whom the item concerns, in one act.
 * Promises: no points change, and the files for upload stay those of the same lab. One unknown code
 * refuses the whole command.
 * Read next: points/confirmations.ts.
 */
import {leave} from '../../cli/leave';
import {WrongUse} from '../../system/wrong-use';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {CourseJournal} from '../course-folder/course-journal';
import {makeAdjustAct} from '../marking/adjust-entries';
import type {AdjustLine} from '../marking/adjust-entries';
import {StudentFinder} from '../people/find-student';
import type {ClassGrades} from '../points/class-grades';
import {confirmationText} from '../points/confirmations';
import {pointsByStudent} from '../points/point-changes';
import {oneLine} from '../reports/formats/plain-text';
import type {CodedItem, Matter} from '../reports/formats/report-maker';
import {areReportsBehind} from '../reports/report-stamp';
import {readUploadNote, WORKSHEET_FILE} from '../reports/upload-note';
import {actInWords} from './act-words';
import {setUpLabReporting} from './course-report';
import {CourseChange, findAllMatters} from './course-reports';
import type {Reporting} from './grade-reporting';
import {movesSince} from './moved-elsewhere';
import {recordOnce} from './unfinished-acts';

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
  const change = new CourseChange(course, {journal, reporting: keepUploads(course, journal)});
  const grades = change.journal.currentGrades();
  const matters = findAllMatters(course, grades);
  recordOnce(change.journal.file, {
    request: ['confirm', ...codes],
    record(id) {
      const lines = codes.flatMap(code => listLines(code, matters, grades));
      change.record({...makeAdjustAct(lines, grades, () => undefined).act, id});
    },
    finish: act => change.finish(change.record(), `${actInWords(act)}.`, () => false),
  });
}

/** The worksheet cannot be filled in again, so it stays only if nothing else has changed. */
function keepUploads(course: CourseFolder, journal: CourseJournal): Reporting {
  const {askedLabs = [], [WORKSHEET_FILE]: worksheet} = readUploadNote(course.resultsFolder);
  const reporting = setUpLabReporting(course, {}, askedLabs);
  if (worksheet === undefined) return reporting;
  const [recorded, current] = [journal.recordedGrades(), journal.currentGrades()];
  const keepsWorksheet =
    [recorded, current].every(grades => !areReportsBehind(course.resultsFolder, grades)) &&
    movesSince(pointsByStudent(recorded), current).lines.length === 0;
  return {...reporting, files: {...reporting.files, keepsWorksheet}};
}

/** @throws WrongUse */
function listLines(
  code: string, matters: readonly Matter[], grades: ClassGrades,
): readonly AdjustLine[] {
  const finder = new StudentFinder(grades.people);
  const items = matters.flatMap(matter => findItems(code, matter));
  const lines = items.flatMap(({code: ofItem, submission, labs}) => {
    // Any student can hold the confirmation of an item without a submission.
    const holder = grades.grades.find(one => (submission === undefined
      ? one.labs.some(own => labs?.includes(own.lab) ?? true) : one.submission === submission));
    const grade = holder ?? grades.grades[0];
    if (grade === undefined) return [];
    // A code counts in any lab, but a comment needs one.
    const lab = labs?.[0] ?? (grade.labs.at(-1) ?? grades.labs.at(-1))?.lab ?? 1;
    const points = {lab, points: 0, reason: confirmationText(ofItem)};
    return grades.rowOf(grade)!.people.map(person => ({...finder.describe(person), points}));
  });
  if (lines.length > 0) return [...new Map(lines.map(line => [line.person, line])).values()];
  throw new WrongUse(`no open item has the code "${oneLine(code)}", so nothing was confirmed. ` +
    'An item gets a new code when its facts change. For today\'s codes, run: course status');
}

function findItems(code: string, matter: Matter): readonly CodedItem[] {
  const {codedItems = [], text, labs} = matter;
  // The code of a matter with coded items stands for all of them.
  if (matter.code === code && codedItems.length > 0) return codedItems;
  const isOfWhole = matter.code === code ||
    /^[0-9a-f]{6}$/.test(code) && text.includes(`course confirm ${code}`);
  if (isOfWhole) return [{code, submission: undefined, labs}];
  return codedItems.filter(item => item.code === code);
}
