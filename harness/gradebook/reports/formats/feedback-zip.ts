/**
 * feedback.zip: the students' pages, named so that Canvas or Moodle gives each to its student.
 *
 * Moodle finds a student by the participant's number in a folder's name. Canvas needs the whole
 * name of a file that the student handed in. It then shows the answer under that file's name, so
 * the answer is a file of the same kind: an archive with the page, or a TypeScript comment.
 * Promises: the same grades and names give the same bytes. The report names every student who gets
 * no page. A file has only its assignment's labs, unless that gets the total. A group's upload gets
 * one file, which has nothing that is one member's own.
 * Read next: ../html/html-report.ts, for pages; grade/intake/downloads.ts, for the names.
 */
import zlib from 'node:zlib';
import type {HandIn} from '../../journal/hand-ins';
import {studentsOf} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import {ClassRows} from '../anonymous-view';
import {findOwnPart} from '../assignment-part';
import type {AssignmentPart} from '../assignment-part';
import {describeUnseenTests, feedbackOf, releasedOf} from '../feedback';
import {fileNamesOf} from '../html/file-names';
import {assignmentPage, feedbackFile, studentPage} from '../html/html-report';
import {ALL_LABS} from '../items/item';
import type {FileItem} from '../items/item';
import {findSharedPart, listPersonalParts} from './shared-feedback';
import {summarizeCells} from './file-items';
import {groupText, groupsOf} from './groups';
import {listed} from './match-students';
import type {GroupUpload, ReportContext} from './report-maker';
import {makerInTurn, wholeOf} from './report-maker';
import {summarizePart, summaryOf} from './summary';
import {ZipDirectory, zipEntry, zipOfOneFile} from './zip-parts';

const PAGE = 'feedback.html';
const MOODLE = /^.+_assignsubmission_[a-z]+/s;
/** Moodle writes 'Default group_assignsubmission_file' for students without a group. */
export const UNNUMBERED = /(?<!_\d+)_assignsubmission_/;
/** 'lovelaceada_1234_5678_log.zip', also with LATE, or with 'anon' and letters for a name. */
const CANVAS = /^(?:.+_\d+|(?:LATE_)?anon_[A-Za-z0-9]+)_\d+_.+$/s;

/** Both are made only on demand. */
interface Feedback {
  page(): Uint8Array;
  text(): string;
}

/** Makes an answer to a file of one kind, by the ending of its name. */
type Answering = (feedback: Feedback) => Uint8Array;

/** An upload has either one grade, or a group. */
interface Upload extends Pick<GroupUpload, 'members' | 'files'> {
  readonly group?: GroupUpload;
}

interface PlannedAnswer {
  readonly upload: Upload;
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

/** No text in the comment can end it. */
function commentFile({text}: Feedback): Uint8Array {
  return Buffer.from(`/*\n${text().replaceAll('*/', '* /')}\n*/\n`);
}

export const feedbackZip = makerInTurn('feedback', function* write(grades, context) {
  const files = fileNamesOf(grades.map(({submission}) => submission));
  const feedbackFor = (upload: Upload): Feedback => {
    const {members, group} = upload;
    const isSplit = group !== undefined && group.result === undefined;
    if (isSplit || context.uploadsTotal !== true) return partFeedback(upload, context);
    const grade = group?.result ?? members[0]!;
    if (members.length > 1 || studentsOf(grade).length > 1) {
      return wholeFeedback(() => {
        // A lab's account may have an attempt that only one member has made.
        const {accounts: _personal, ...shared} = wholeOf(grade, context);
        return shared;
      }, context);
    }
    const {page, text} = wholeFeedback(() => wholeOf(grade, context), context);
    const written = feedbackFile(files[grades.indexOf(grade)]!);
    return {text, page: () => context.readWritten?.(written) ?? page()};
  };
  const scope = JSON.stringify([context.uploadLabs, context.uploadsTotal]);
  const parts = chooseAnswered(grades, context).map(({upload, name, answering}) => ({
    inputs: [
      ...upload.members, name, scope,
      // A part describes the files of its own labs, and a grade may lack those facts.
      JSON.stringify(upload.members.map(member => stampHandIns(member, context))),
      JSON.stringify(
        {...upload.group, members: undefined, result: upload.group?.result?.submission}),
    ],
    make: () => zipEntry(name, answering(feedbackFor(upload))),
  }));
  if (parts.length > 0) yield ['feedback.zip', {parts, ending: () => new ZipDirectory()}];
});

function wholeFeedback(makeGrade: () => Grade, context: ReportContext): Feedback {
  return {
    page: () => Buffer.from(studentPage(makeGrade(), context.kit, context)),
    text: () => pageInWords(makeGrade(), seen => summaryOf(seen, {showsTotal: true})),
  };
}

function partFeedback(upload: Upload, context: ReportContext): Feedback {
  const part = findPart(upload, context);
  return {
    page: () => Buffer.from(assignmentPage(part, context)),
    text: () => pageInWords(part, seen => summarizePart(part, seen)),
  };
}

/** Partners get the shared part even if their grades are equal, since any lab may end that. */
function findPart({members, files, group}: Upload, context: ReportContext): AssignmentPart {
  const labs = context.uploadLabs ?? members[0]!.labs.map(({lab}) => lab);
  const parts = members.map(member =>
    findOwnPart(wholeOf(member, context), labs, listHandIns(member, context)));
  const first = parts[0]!;
  const hasPartners = parts.length > 1 || studentsOf(first).length > 1 || group?.hasOutsider;
  if (!hasPartners) return first;
  const ofOneResult = {name: first.submission, files, labs, commonLabs: labs, hasOutsider: false};
  return findSharedPart({...group ?? ofOneResult, members: parts});
}

function listHandIns(grade: Grade, context: ReportContext): readonly HandIn[] {
  return context.standingOf?.(grade).handIns ?? [];
}

function stampHandIns(grade: Grade, context: ReportContext): unknown {
  return listHandIns(grade, context)
    .map(({submission, grading}) => [submission, grading?.key, grading?.at]);
}

/** Tells who gets no page, or only a part of it. It makes no page, so it is quick. */
export function chooseAnswered(
  all: readonly Grade[], context: ReportContext,
): readonly PlannedAnswer[] {
  const grades = releasedOf(all).filter(grade => grade.handedInNothing !== true);
  const uploads: readonly Upload[] = [
    ...grades.map(grade =>
      ({members: [grade], files: context.uploads?.get(grade.submission) ?? []})),
    ...(context.groupUploads ?? []).map(group => ({...group, group})),
  ];
  // The points that a group shares would give away a member's held grade.
  const held = uploads.filter(({members}) => members.some(member => member.held !== undefined));
  const answers = uploads.filter(upload => !held.includes(upload)).flatMap(planAnswer);
  const answered = listMembers(answers.map(({upload}) => upload));
  const without = grades.filter(grade => !answered.has(grade));
  const named = (pattern: RegExp): ReadonlySet<Grade> =>
    listMembers(uploads.filter(({files}) => files.some(name => pattern.test(name))));
  const [ofCanvas, unnumbered, withHeld] = [named(CANVAS), named(UNNUMBERED), listMembers(held)];
  const tell = (why: string, some: readonly Grade[]): void =>
    tellItem({why, grades: some, all, confirmsAs: 'no page'}, context);
  tell('no page for these, because a partner\'s grade is held back',
    without.filter(grade => withHeld.has(grade)));
  const unexplained = without.filter(grade => !withHeld.has(grade));
  tell('no page for these, because Canvas would show it as a file of their kind, such as a PDF',
    unexplained.filter(grade => ofCanvas.has(grade)));
  tell('Moodle drops the page of a folder without a number',
    grades.filter(grade => unnumbered.has(grade)));
  const others = unexplained.filter(grade => !ofCanvas.has(grade));
  if (answers.length > 0 || held.length > 0) tellMissing(others, all, context);
  else if (others.length > 0) {
    context.tell('feedback.zip: not written, because nothing that was graded is named as in ' +
      'a download of Canvas or Moodle. grades.csv has the name of each student\'s page');
  }
  for (const {text, ...gist} of context.partnerItems ?? []) {
    context.tell(text, {...gist, file: 'feedback.zip', confirmsAs: 'partners'});
  }
  tellPersonalParts(answers, all, context);
  return answers;
}

function listMembers(uploads: readonly Upload[]): ReadonlySet<Grade> {
  return new Set(uploads.flatMap(({members}) => members));
}

interface Unanswered extends Pick<FileItem, 'confirmsAs' | 'facts'> {
  readonly why: string;
  readonly grades: readonly Grade[];
  /** The names of the pages depend on the whole class. */
  readonly all: readonly Grade[];
}

/** Each student's detail is the file to send her. */
function tellItem({why, grades, all, ...identity}: Unanswered, context: ReportContext): void {
  if (grades.length === 0) return;
  const files = fileNamesOf(all.map(({submission}) => submission));
  const labs = context.uploadLabs ?? ALL_LABS;
  const subjects = grades.map(grade =>
    ({submission: grade.submission, detail: feedbackFile(files[all.indexOf(grade)]!), labs}));
  const names = listed(grades.map(({submission}) => submission));
  context.tell(`feedback.zip: ${why}. Send them their page in feedback/: ${names}`, {
    ...summarizeCells(subjects, 'no-page'), ...identity, isConfirmedWithoutLabs: true,
    file: 'feedback.zip', details: [`feedback.zip: ${why}`],
  });
}

function tellMissing(
  grades: readonly Grade[], all: readonly Grade[], context: ReportContext,
): void {
  const hasLab = ({labs}: Grade): boolean =>
    labs.some(({lab}) => context.uploadLabs?.includes(lab) !== false);
  const why = 'no page for these, because nothing of theirs is in this download';
  const waiting = grades.filter(hasLab);
  tellItem({why, grades: waiting, all, confirmsAs: 'not in the download'}, context);
  // Any student may be the author of an anonymous upload.
  const rows = new ClassRows(all);
  if (context.uploadLabs?.some(lab => rows.hidesNames(lab))) return;
  // A student who missed the lab has no page of it to wait for.
  const missing = grades.filter(grade => !hasLab(grade)).map(grade => {
    const names = studentsOf(grade).flatMap(({name}) => name ?? []);
    return names.join(', ') || grade.submission;
  });
  if (missing.length > 0) context.tell(`feedback.zip: ${why}: ${listed(missing)}`);
}

function tellPersonalParts(
  answers: readonly PlannedAnswer[], all: readonly Grade[], context: ReportContext,
): void {
  const uploads = [...new Set(answers.map(({upload}) => upload))];
  const withOwnFile = listMembers(uploads.filter(({group}) => group === undefined));
  const parts = uploads
    .flatMap(({group}) => group ?? [])
    .filter(({result}) => result === undefined)
    .flatMap(listPersonalParts)
    .filter(({member}) => !withOwnFile.has(member));
  const members = parts.map(({member}) => member);
  tellItem({
    why: 'a group\'s file has only what its members share. These have a personal part too',
    grades: [...new Set(members)], all, confirmsAs: 'personal part',
    facts: parts.map(({facts}) => facts),
  }, context);
}

function planAnswer(upload: Upload): PlannedAnswer | readonly PlannedAnswer[] {
  const folders = upload.files.flatMap(name => MOODLE.exec(name)?.[0] ?? []);
  const foldersByOwner = Map.groupBy(folders, name => name.replace(/[a-z]+$/, ''));
  const answers = [...foldersByOwner.values()]
    .map(own => own.find(name => name.endsWith('_file')) ?? own[0]!)
    .map(folder => ({upload, name: `${folder}/${PAGE}`, answering: barePage}));
  if (answers.length > 0) return answers;
  const files = upload.files.filter(name => CANVAS.test(name));
  for (const [ending, answering] of KINDS) {
    const name = files.find(file => ending.test(file));
    if (name !== undefined) return {upload, name, answering};
  }
  return [];
}

function pageInWords(grade: Grade, summarize: (seen: Grade) => string): string {
  const seen = feedbackOf(grade);
  const unseen = describeUnseenTests(grade, seen);
  return [
    summarize(seen),
    ...unseen === undefined ? [] : [unseen],
    ...seen.labs.flatMap(groupsOf).filter(({hasPassed}) => !hasPassed)
      .map(group => `${group.name}: ${group.points} of ${group.pointsMost}\n${groupText(group)}`),
  ].join('\n\n');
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
