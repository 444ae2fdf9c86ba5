/**
 * What Gradescope says of the submissions it exports: who handed in, when, and for what score.
 *
 * An export of a class has `submission_metadata.yml` beside the folders, outside of what students
 * handed in, so it is Gradescope's word.
 * Promises: what cannot be read of it is told; a file that is made to grow when it is read does no
 * harm.
 * Read next: roster.ts, whose word counts more.
 */
import fs from 'node:fs';
import path from 'node:path';
import {definedFields, isRecord} from '../../../host/json';
import type {PlatformScores, Submission} from '../../../grade/intake/submission';
import type {Student} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {studentFrom} from './roster';

type About = Pick<Submission, 'student' | 'students' | 'submittedAt' | 'platformScores'>;
type Tell = (line: string) => void;

const EXPORT = 'submission_metadata.yml';
const BYTES_MOST = 256 * 1024 * 1024;
/** Members of a group. */
const STUDENTS_MOST = 100;
const NOTE_LENGTH_MAX = 400;
/** What Gradescope writes between submissions now and then. Aliases reach beyond it. */
const DOCUMENT_MARK = /^(?:\.\.\.|---)[ \t]*\r?$/gm;

/** @param tell told a line for whatever is missing in the export. */
export function withPlatformExport(
  submissions: readonly Submission[], folder: string, tell: Tell = () => undefined,
  {hasLateRule = false} = {},
): readonly Submission[] {
  const file = path.join(folder, EXPORT);
  const found = fs.existsSync(file) ? read(file, tell) : undefined;
  if (found === undefined) return submissions;
  const unknown = submissions.filter(({path: own}) =>
    aboutOf(found[path.basename(own)]).student === undefined);
  if (unknown.length > 0) {
    tell(`${EXPORT} does not say who handed in, and when: ` +
      unknown.map(({name}) => name).join(', '));
  }
  const names = new Set(submissions.map(({path: own}) => path.basename(own)));
  const missing = Object.keys(found).filter(name =>
    /^submission_\d+$/.test(name) && !names.has(name) && !fs.existsSync(path.join(folder, name)));
  if (missing.length > 0) {
    tell(`${EXPORT} names submissions that are not in the folder: ${missing.join(', ')}`);
  }
  if (hasLateRule) {
    for (const line of notesOnExtensions(submissions, found)) tell(line);
  }
  return submissions.map(submission => ({
    ...submission, ...aboutOf(found[path.basename(submission.path)]),
  }));
}

/**
 * An export has no due dates, but it has the results of the kit's autograder. Student code may have
 * written those, so an extension in them is shown and never granted.
 */
function notesOnExtensions(
  submissions: readonly Submission[], entries: Readonly<Record<string, unknown>>,
): readonly string[] {
  const lines = submissions.flatMap(submission => {
    const entry = entries[path.basename(submission.path)];
    const extensions = textOf(valueAt(entry, [':results', 'extra_data', 'extensions']));
    if (extensions === undefined) return [];
    const {student = {}} = aboutOf(entry);
    return oneLine(`${student.email ?? submission.name}: ${extensions}`, NOTE_LENGTH_MAX);
  });
  const advice = 'Gradescope\'s export has no due dates. An extension given there counts here ' +
    'only if you repeat it, with course extend or in the policy';
  if (lines.length === 0) return [advice];
  return [`${advice}. The autograder saw these:`, ...lines.map(line => `  ${line}`)];
}

function valueAt(value: unknown, keys: readonly string[]): unknown {
  return keys.reduce((inner, key) => (isRecord(inner) ? inner[key] : undefined), value);
}

function read(file: string, tell: Tell): Readonly<Record<string, unknown>> | undefined {
  try {
    if (fs.statSync(file).size > BYTES_MOST) throw new Error('it is too long (over 256 MB)');
    const text = fs.readFileSync(file, 'utf8').replace(DOCUMENT_MARK, '');
    // Loaded only where there is such a file.
    const {parseDocument} = require('yaml') as typeof import('yaml');
    const parsed = parseDocument(text, {logLevel: 'silent', uniqueKeys: false});
    const [mistake] = parsed.errors;
    if (mistake !== undefined) throw mistake;
    // An alias stands for the same object, not for a copy, so that any number of them is cheap.
    const value: unknown = parsed.toJS({maxAliasCount: -1});
    if (isRecord(value)) return value;
    throw new Error('it holds no submissions');
  } catch (error) {
    tell(`${EXPORT} cannot be used, so it gives no names and no times of submission: ` +
      `${(error as Error).message.split('\n', 1)[0]}`);
    return undefined;
  }
}

function aboutOf(entry: unknown): About {
  if (!isRecord(entry)) return {};
  const submitters = entry[':submitters'];
  const students = (Array.isArray(submitters) ? submitters.slice(0, STUDENTS_MOST) : [])
    .map(studentIn).filter(student => student !== undefined);
  const [student] = students;
  const moment = momentOf(entry[':created_at']);
  return {
    ...student === undefined ? {} : {student}, ...students.length < 2 ? {} : {students},
    ...definedFields({submittedAt: moment, platformScores: readScores(entry)}),
  };
}

/** Keeps only the scores that were the best so far, because any due date needs one of those. */
function readScores(entry: Readonly<Record<string, unknown>>): PlatformScores | undefined {
  const history = entry[':history'];
  const scored = (Array.isArray(history) ? history : []).flatMap((attempt: unknown) => {
    const submittedAt = momentOf(valueAt(attempt, [':created_at']));
    const score = readScore(attempt);
    return submittedAt === undefined || score === undefined ? [] : {submittedAt, score};
  });
  const earlier: typeof scored = [];
  for (const attempt of scored.sort((a, b) => a.submittedAt.localeCompare(b.submittedAt))) {
    if (attempt.score > (earlier.at(-1)?.score ?? 0)) earlier.push(attempt);
  }
  return earlier.length === 0 ? undefined : {...definedFields({active: readScore(entry)}), earlier};
}

function readScore(attempt: unknown): number | undefined {
  const given = valueAt(attempt, [':score']) ?? valueAt(attempt, [':results', 'score']);
  const score = Number.parseFloat(textOf(given) ?? '');
  return Number.isFinite(score) ? score : undefined;
}

function studentIn(submitter: unknown): Student | undefined {
  if (!isRecord(submitter)) return undefined;
  return studentFrom({
    id: textOf(submitter[':sid']), name: textOf(submitter[':name']),
    email: textOf(submitter[':email']),
  }).student;
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

/** `2026-11-20 21:04:11.123456000 Z`, as Ruby writes it, or ISO 8601. YAML's default is UTC. */
function momentOf(value: unknown): string | undefined {
  if (typeof value !== 'string') return undefined;
  const iso = value.replace(/[ T]\d\d:[\d:.]+$/, '$&Z')
    .replace(/^(\S+) (\S+) ?(Z|UTC|[+-]\d\d:?\d\d)$/, '$1T$2$3')
    .replace(/UTC$/, 'Z').replace(/(\.\d{3})\d+/, '$1');
  const ms = Date.parse(iso);
  return Number.isNaN(ms) ? undefined : new Date(ms).toISOString();
}
