/**
 * `flotilla grade history`, `grade undo` and `grade forget`, for a folder of results.
 *
 * Read next: upkeep/undo.ts; upkeep/forget.ts; course/course-undo.ts, which uses the same bodies.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {filesMentioning} from '../../course-folder/forget-files';
import type {ActLine} from '../../journal/acts';
import {classGradesInFolder} from '../../points/class-grades';
import type {ClassGrades} from '../../points/class-grades';
import {findStudent} from '../../people/find-student';
import {ForgottenFilter} from '../../people/forgotten-filter';
import type {SoughtStudent} from '../../people/forgotten-student';
import {journalFile} from '../../journal/journal';
import type {Member} from '../../journal/journal';
import {pointsByStudent} from '../../points/point-changes';
import {forgetFindings} from '../../reports/findings';
import {MEMORY_FILE} from '../../reports/writing/report-files';
import {clearReports, removeTraces} from '../../reports/reports';
import {notesOnUndo} from '../../marking/mark-notes';
import {tidy} from '../../../feedback/report/look';
import {decodeSavedText} from '../../../system/saved-text';
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';
import {forgetInResults, readmitInResults} from '../../upkeep/forget';
import {widenPeople} from '../../upkeep/former-students';
import {historyIn, undoAct} from '../../upkeep/undo';
import {actInWords, historyLines} from '../act-words';
import {report} from './grade-report';
import {setUpReporting} from './grade-reporting';
import type {ReportingOptions} from './grade-reporting';
import {movesSince} from '../moved-elsewhere';
import {notesOnRules} from '../items/rules-items';
import type {Scope} from '../moved-elsewhere';
import {isAtTerminal, isConfirmed} from '../run-checks';
import {adviseOnFailure, recordOnce} from '../unfinished-acts';

/** A course, or a plain folder of results. */
export interface Results {
  readonly folder: string;
  readonly journal: string;
  readonly classList?: readonly Member[];
  grades(): ClassGrades | undefined;
  readonly isEditedSince?: (act: ActLine) => boolean;
  recordEdits?(): void;
  /** @throws WrongUse if a rewrite of the journal would lose something. */
  refuseRewriting?(): void;
  /** Follows the journal's rewrite. Returns files outside the folder that name the student. */
  forgetElsewhere(student: SoughtStudent): Promise<readonly string[]>;
  /** Writes the reports, and prints the points that have moved. */
  readonly finish: (summary: string, scope?: Scope) => void;
}

export interface ForgetOptions {
  readonly yes?: boolean;
  readonly readmit?: boolean;
}

const ACTS_MAX = 1_000_000;

export async function gradeHistoryCommand({out}: Pick<ReportingOptions, 'out'>): Promise<void> {
  const history = historyIn(journalIn(out));
  historyLines(history, Intl.DateTimeFormat().resolvedOptions().timeZone).forEach(print);
  await leave(0);
}

export async function gradeUndoCommand(
  number: string | undefined, options: ReportingOptions,
): Promise<void> {
  undoIn(plainResults(options), actNumberFrom(number));
  await leave(0);
}

export async function gradeForgetCommand(
  word: string, options: ReportingOptions & ForgetOptions,
): Promise<void> {
  await leave(await forgetIn(plainResults(options), word, options));
}

/** @throws WrongUse */
export function undoIn(results: Results, asked: number | undefined): void {
  const {journal, isEditedSince, finish} = results;
  recordOnce(journal, {
    request: ['undo', asked],
    record: id => undoAct(journal, asked, isEditedSince, id),
    finish(undo) {
      const history = historyIn(journal);
      const undone = history.findLast(({act}) => undo.type === 'undo' && act.id === undo.undoes)!;
      const {number} = history.findLast(({act}) => act.id === undo.id)!;
      notesOnUndo(results.grades(), undo).forEach(print);
      finish(`Undid change ${undone.number} (${actInWords(undone.act, history)}).`);
      print(`If that was a mistake, repeat this command as "undo ${number}".`);
    },
  });
}

/** Returns the exit code: 1 if files still mention the student. @throws WrongUse */
export async function forgetIn(
  results: Results, word: string, {yes = false, readmit = false}: ForgetOptions,
): Promise<number> {
  const {journal} = results;
  if (readmit) {
    readmitIn(results, word);
    return 0;
  }
  // Today's class list may have a namesake, whose files must stay.
  const [forgotten] = new ForgottenFilter([journal], results.classList).find(word);
  if (forgotten !== undefined) {
    clearReports(path.dirname(journal), [MEMORY_FILE]);
    removeTraces(path.dirname(journal));
    return finishForgetting(results, forgotten, `${word} was forgotten before.`);
  }
  const {people, journal: {damaged = []} = {}} = results.grades() ?? {};
  const {label} = findStudent(people && widenPeople(people, word, journal), word);
  results.refuseRewriting?.();
  const question = `Remove all data of ${escapeControls(label)}? It cannot be undone.`;
  if (!yes && isAtTerminal() && !await isConfirmed(question)) {
    throw new WrongUse('nothing was removed');
  }
  results.recordEdits?.();
  return adviseOnFailure(journal, () => {
    const student = forgetInResults(journal, word);
    if (damaged.length > 0) {
      print(`Removed the journal's lines that cannot be read: ${damaged.join(', ')}`);
    }
    return finishForgetting(results, student, `Forgot ${label}.`);
  });
}

function readmitIn({journal, finish}: Results, word: string): void {
  recordOnce(journal, {
    request: ['readmit', word],
    record(id) {
      const lifts = new ForgottenFilter([journal]).find(word).map(({tombstone}) => tombstone.id);
      if (lifts.length === 0) {
        throw new WrongUse(`nobody called "${word}" is kept out: give an id, an e-mail or a name`);
      }
      readmitInResults(journal, lifts, id);
    },
    finish: () => finish(`Readmitted ${word}: list and grade them again.`),
  });
}

async function finishForgetting(
  results: Results, student: SoughtStudent, summary: string,
): Promise<number> {
  const {folder} = results;
  const outside = await results.forgetElsewhere(student);
  forgetFindings(path.dirname(results.journal), results.grades(), student);
  results.finish(summary, () => false);
  if (fs.existsSync(path.join(folder, '.git'))) print('Git\'s history still has the data.');
  const left = [...await filesMentioning(folder, student), ...outside];
  if (left.length > 0) print('These files still mention the student. Edit or delete them by hand:');
  for (const file of left) print(`  ${file}`);
  return left.length === 0 ? 0 : 1;
}

/** The next run reads the policy's file again, and would record the student's entry. */
function policyNaming(student: SoughtStudent, file: string | undefined): readonly string[] {
  return file !== undefined && fs.existsSync(file) &&
    student.isMentionedIn(decodeSavedText(fs.readFileSync(file))) ? [path.relative('.', file)] : [];
}

export function actNumberFrom(text: string | undefined): number | undefined {
  return text === undefined ? undefined : wholeNumber(text, 'undo', 1, ACTS_MAX);
}

function journalIn(folder: string): string {
  if (fs.existsSync(journalFile(folder))) return journalFile(folder);
  throw new WrongUse(`there is no journal in "${folder}": name the results with --out`);
}

function plainResults(options: ReportingOptions): Results {
  const {out: folder} = options;
  const journal = journalIn(folder);
  const reporting = setUpReporting(options);
  const grades = (): ClassGrades | undefined => classGradesInFolder(folder);
  const first = grades();
  let before = pointsByStudent(first);
  const aboutRules = notesOnRules(folder, first);
  for (const note of aboutRules) print(tidy(note, reporting.look));
  return {
    folder, journal, grades,
    async forgetElsewhere(student) {
      const after = grades();
      before = pointsByStudent(after);
      return policyNaming(student, after?.run.policyFile);
    },
    finish(summary, scope = aboutRules.length === 0 ? undefined : () => false) {
      const after = grades();
      if (after === undefined) clearReports(reporting.outFolder);
      else report(after, reporting);
      const {lines, verdict} = movesSince(before, after, {scope});
      for (const line of [...lines, `${summary} ${verdict}`]) print(tidy(line, reporting.look));
    },
  };
}

function print(line: string): void {
  process.stdout.write(`${escapeControls(line)}\n`);
}
