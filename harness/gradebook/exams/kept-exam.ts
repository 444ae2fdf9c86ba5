/**
 * The exam that a folder already has, and the check that a new run changes none of its sheets.
 *
 * Promises: a sheet that may have been printed is never drawn again, and a key is never lost.
 * Read next: exam.ts, which adds sheets to it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {letterOf} from '../../tutor/quiz/question-text';
import {takenOf} from '../../runner/submission/intake/taken';
import {withoutFormulaMark} from '../inputs/extra-points';
import {readJson} from '../inputs/json-text';
import {readGivenFile} from '../inputs/lists/given-file';
import {Refused, take} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import {plainCell} from '../model/plain-text';
import {readAnswers} from './answer-lists';
import {EXAM_FILE, KEY_FILE, keyFilesIn} from './exam-files';
import type {Sheet} from './sheet';

export interface KeptSheet extends Sheet {
  readonly codeDigest: string;
}

export interface Exam {
  /** Its six letters. They stay the same when a sheet is added. */
  readonly id: string;
  readonly secret: string;
  /** The number of questions that was asked for. */
  readonly count: number;
  /** The labs that the instructor chose, in order. Without them, all labs that run are asked. */
  readonly labs?: readonly number[];
  readonly sheets: readonly KeptSheet[];
}

export class ExamWouldChange extends Error {
  override readonly name = 'WrongUse';
}

const ELSEWHERE = 'name another folder with --out';

/** @returns undefined if the folder has no exam. @throws ExamWouldChange, ListMistake */
export function readKeptExam(folder: string): Exam | undefined {
  if (keyFilesIn(folder).length === 0) return undefined;
  const exam = parseExam(path.join(folder, EXAM_FILE));
  if (exam === undefined) {
    throw new ExamWouldChange(`${folder} has an exam, whose key would be lost, because its ` +
      `${EXAM_FILE} is missing or damaged: ${ELSEWHERE}`);
  }
  refuseEditedKey(path.join(folder, KEY_FILE), exam);
  return exam;
}

function parseExam(file: string): Exam | undefined {
  try {
    const exam = readJson(readGivenFile(file, 'records')) as Exam;
    const isWhole = typeof exam.secret === 'string' && exam.sheets.length > 0 &&
      exam.sheets.every(sheet => sheet.exam === exam.id &&
        sheet.questions.every(({choices, right}) => choices[right] !== undefined));
    return isWhole ? exam : undefined;
  } catch {
    return undefined;
  }
}

/** Answers are counted against the CSV file, so an instructor may have corrected a letter there. */
function refuseEditedKey(file: string, {sheets}: Exam): void {
  if (!fs.existsSync(file)) return;
  const lettersByName = new Map(sheets.map(({submission, questions}) => [
    withoutFormulaMark(plainCell(submission)),
    new Map(questions.map(({right}, n) => [n + 1, letterOf(right)])),
  ]));
  const edited = readAnswers(file).find(({submission, letters}) =>
    !isDeepStrictEqual(letters, lettersByName.get(submission)));
  if (edited === undefined) return;
  throw new ExamWouldChange(`${edited.place}: the key of ${edited.submission} was edited, and ` +
    `the edit would be lost: ${ELSEWHERE}`);
}

export interface WantedExam extends Pick<Exam, 'secret' | 'count' | 'labs'> {
  readonly digestsBySubmission: ReadonlyMap<string, string>;
}

/** @throws ExamWouldChange */
export function refuseChangedSheets(kept: Exam, wanted: WantedExam): void {
  const changes = kept.sheets.flatMap(sheet => {
    const why = whyChanged(sheet, kept, wanted);
    return why === undefined ? [] : [{name: sheet.submission, why}];
  });
  const [first] = changes;
  if (first === undefined) return;
  const others = changes.length === 1 ? '' : ` (and ${changes.length - 1} more)`;
  throw new ExamWouldChange(`exam ${kept.id} would lose the sheet of ${first.name}${others}, ` +
    `because ${first.why}, or ${ELSEWHERE}`);
}

function whyChanged(sheet: KeptSheet, kept: Exam, wanted: WantedExam): string | undefined {
  const digest = wanted.digestsBySubmission.get(sheet.submission);
  if (wanted.secret !== kept.secret) {
    return `it was made with another secret: give the --secret that is in its ${EXAM_FILE}`;
  }
  if (wanted.count !== kept.count) {
    return `it was made with --questions ${kept.count}: give the same number`;
  }
  if (!isDeepStrictEqual(wanted.labs, kept.labs)) {
    return `it asks about ${kept.labs ? `labs ${kept.labs.join(', ')}` : 'all labs'}: keep to that`;
  }
  if (digest === undefined) {
    return 'that submission is missing: put it back, with the same list of students';
  }
  return digest === sheet.codeDigest ? undefined
    : 'that submission has other code now: put the earlier code back';
}

/** A digest leaves out the student's own tests and stories, because they change no question. */
export async function codeDigests(
  submissions: readonly Submission[],
): Promise<ReadonlyMap<string, string>> {
  const digests = new Map<string, string>();
  for (const submission of submissions) {
    try {
      const {texts, digest: _whole, ...about} = await take(submission);
      const code = new Map([...texts].filter(([file]) => !file.startsWith('tests/')));
      digests.set(submission.name, takenOf(code, about).digest);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      digests.set(submission.name, '');
    }
  }
  return digests;
}
