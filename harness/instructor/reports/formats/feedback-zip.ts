/**
 * feedback.zip: the students' pages, named so that Canvas or Moodle gives each to its student.
 *
 * Moodle finds a student by the name of a folder in its own download. Canvas finds one by the whole
 * name of a file that the student handed in. It then shows the answer under that file's name, so
 * the answer is a file of the same kind: an archive with the page, or a TypeScript comment.
 * Promises: the same grades and names give the same bytes. Whoever gets no page is told.
 * Read next: ../html/html-report.ts, for pages; ../../grader/intake/downloads.ts, for the names.
 */
import zlib from 'node:zlib';
import type {Grade} from '../../points/grade';
import {feedbackOf, releasedOf} from '../feedback';
import {fileNamesOf} from '../html/file-names';
import {feedbackFile, studentPage} from '../html/html-report';
import {summarizeItems} from '../matters';
import {groupText, groupsOf} from './groups';
import {listed} from './match-students';
import type {ReportContext} from './report-maker';
import {makerInTurn, wholeOf} from './report-maker';
import {summaryOf} from './summary';
import {ZipDirectory, zipEntry, zipOfOneFile} from './zip-parts';

const PAGE = 'feedback.html';
const MOODLE = /^.+_assignsubmission_[a-z]+/s;
/** Moodle writes 'Default group_assignsubmission_file' for students without a group. */
const UNNUMBERED = /(?<!_\d+)_assignsubmission_/;
/** 'lovelaceada_1234_5678_log.zip', also with LATE, or with 'anon' and letters for a name. */
const CANVAS = /^(?:.+_\d+|(?:LATE_)?anon_[A-Za-z0-9]+)_\d+_.+$/s;

/** Both are made only on demand. */
interface Feedback {
  page(): Uint8Array;
  grade(): Grade;
}

/** Makes an answer to a file of one kind, by the ending of its name. */
type Answering = (feedback: Feedback) => Uint8Array;

interface PlannedAnswer {
  readonly grade: Grade;
  readonly name: string;
  readonly answering: Answering;
}

/** In the order in which the files of one student are answered. */
const KINDS: readonly (readonly [RegExp, Answering])[] = [
  [/\.zip$/i, zippedPage],
  [/\.(?:tar\.gz|tgz)$/i, feedback => zlib.gzipSync(tarredPage(feedback))],
  [/\.tar$/i, tarredPage],
  [/\.ts$/i, commentFile],
  [/\.ts(?![a-z0-9])|\.(?:txt|md|js)$/i, commentFile],
  // Programs that open these archives go by the content, so they also open a zip.
  [/\.(?:rar|7z)$/i, zippedPage],
];

export function isPlatformUpload(name: string): boolean {
  return MOODLE.test(name) || CANVAS.test(name);
}

function barePage({page}: Feedback): Uint8Array {
  return page();
}

function zippedPage({page}: Feedback): Uint8Array {
  return zipOfOneFile(PAGE, page());
}

function tarredPage({page}: Feedback): Uint8Array {
  return tarOf(PAGE, page());
}

function commentFile({grade}: Feedback): Uint8Array {
  return Buffer.from(commentWith(grade()));
}

export const feedbackZip = makerInTurn('feedback', function* write(grades, context) {
  const files = fileNamesOf(grades.map(({submission}) => submission));
  const feedbackFor = (grade: Grade): Feedback => ({
    grade: () => wholeOf(grade, context),
    page: () => context.readWritten?.(feedbackFile(files[grades.indexOf(grade)]!)) ??
      Buffer.from(studentPage(wholeOf(grade, context), context.kit, context)),
  });
  const parts = chooseAnswered(grades, context).map(({grade, name, answering}) => ({
    inputs: [grade, name],
    make: () => zipEntry(name, answering(feedbackFor(grade))),
  }));
  if (parts.length > 0) yield ['feedback.zip', {parts, ending: () => new ZipDirectory()}];
});

/** Tells who gets no page. It makes no page, so it is quick. */
export function chooseAnswered(
  all: readonly Grade[], context: ReportContext,
): readonly PlannedAnswer[] {
  const grades = releasedOf(all).filter(grade => grade.handedInNothing !== true);
  const namesOf = ({submission}: Grade): readonly string[] =>
    context.uploads?.get(submission) ?? [];
  const answers = grades.map(grade => planAnswer(grade, namesOf(grade)));
  const without = grades.filter((_, position) => answers[position] === undefined);
  const tell = (why: string, some: readonly Grade[]): void => {
    if (some.length === 0) return;
    const gist = summarizeItems(some.map(({submission}) => ({submission})),
      ['student gets no page from feedback.zip', 'students get no page from feedback.zip']);
    context.tell(`feedback.zip: ${why}: ${listed(some.map(({submission}) => submission))}`, gist);
  };
  const odd = without.filter(grade => namesOf(grade).some(name => CANVAS.test(name)));
  tell('no page for these, because Canvas would show it as a file of their kind, such as a ' +
    'PDF. Send them their page in feedback/', odd);
  tell('Moodle drops the page of a folder without a number. Send these their page in feedback/',
    grades.filter(grade => namesOf(grade).some(name => UNNUMBERED.test(name))));
  if (without.length === grades.length) {
    if (grades.length > odd.length) {
      context.tell('feedback.zip: not written, because nothing that was graded is named as in ' +
        'a download of Canvas or Moodle. grades.csv has the name of each student\'s page');
    }
    return [];
  }
  const others = without.filter(grade => !odd.includes(grade));
  const hasLatestLab = ({labs}: Grade): boolean =>
    labs.some(({lab}) => context.latestLabs?.includes(lab) !== false);
  const why = 'no page for these, because nothing of theirs is in this download';
  tell(why, others.filter(hasLatestLab));
  // A student who missed the lab has no page of it to wait for.
  const missing = others.filter(grade => !hasLatestLab(grade)).map(({submission}) => submission);
  if (missing.length > 0) context.tell(`feedback.zip: ${why}: ${listed(missing)}`);
  return answers.filter(answer => answer !== undefined);
}

/**
 * Only names of the last download count. Those of another assignment may have the
 * number that somebody else has in this one.
 */
function planAnswer(grade: Grade, names: readonly string[]): PlannedAnswer | undefined {
  const folders = names.flatMap(name => MOODLE.exec(name)?.[0] ?? []);
  const folder = folders.find(name => name.endsWith('_file')) ?? folders[0];
  if (folder !== undefined) return {grade, name: `${folder}/${PAGE}`, answering: barePage};
  const files = names.filter(name => CANVAS.test(name));
  for (const [ending, answering] of KINDS) {
    const name = files.find(file => ending.test(file));
    if (name !== undefined) return {grade, name, answering};
  }
  return undefined;
}

/** The page in words, as a comment that no text in it can end. */
function commentWith(grade: Grade): string {
  const seen = feedbackOf(grade);
  const text = [
    summaryOf(seen, {showsTotal: true}),
    ...seen.labs.flatMap(groupsOf).filter(({hasPassed}) => !hasPassed)
      .map(group => `${group.name}: ${group.points} of ${group.pointsMost}\n${groupText(group)}`),
  ].join('\n\n');
  return `/*\n${text.replaceAll('*/', '* /')}\n*/\n`;
}

const TAR_BLOCK = 512;
const TAR_SECONDS = Date.UTC(2026, 0, 1) / 1000;

/** An archive of one file, in the format that all programs for tarballs read. */
function tarOf(name: string, content: Uint8Array): Uint8Array {
  const header = Buffer.alloc(TAR_BLOCK);
  const write = (text: string, at: number): unknown => header.write(text, at, 'latin1');
  const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0');
  write(name, 0);
  write(octal(0o644, 7), 100);
  write(octal(0, 7), 108);
  write(octal(0, 7), 116);
  write(octal(content.length, 11), 124);
  write(octal(TAR_SECONDS, 11), 136);
  write(' '.repeat(8), 148);
  write('0', 156);
  write('ustar\u000000', 257);
  write(`${octal(header.reduce((sum, byte) => sum + byte, 0), 6)}\0 `, 148);
  const padding = (TAR_BLOCK - content.length % TAR_BLOCK) % TAR_BLOCK;
  return Buffer.concat([header, content, Buffer.alloc(padding + 2 * TAR_BLOCK)]);
}
