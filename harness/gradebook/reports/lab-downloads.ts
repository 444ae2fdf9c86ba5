/**
 * The file names under which a platform takes a lab's pages, from all downloads of that lab.
 *
 * Promises: a student's own page never goes under a name that somebody else can open. Downloads of
 * different assignments are never joined, because one number may mean different students in them.
 * Read next: ./formats/feedback-zip.ts; ./formats/shared-feedback.ts.
 */
import {checksumOf} from '../../runner/submission/checksum';
import type {RunLine} from '../journal/journal';
import {inTime} from '../journal/telling-runs';
import {listWorksheets} from '../journal/worksheets';
import type {WorksheetEntry} from '../journal/worksheets';
import type {Grade} from '../../grade/model/grade';
import {platformNameIn} from '../people/identity-keys';
import {hasMoodleName} from '../people/moodle-download';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import {findMoodleEntries} from '../points/time/moodle-dates';
import {isTotal} from './formats/match-students';
import type {GroupUpload, ReportContext} from './formats/report-maker';
import type {Item} from './items/item';
import {listingItem, offerConfirmation} from './items/make';

/** One submission in a download of Canvas or Moodle. */
export interface PlatformUpload {
  readonly name: string;
  readonly files: readonly string[];
  readonly owners: readonly Person[];
  /** These owners have joined for a later lab, which matters only if the folder is a group's. */
  readonly laterMembers?: readonly Person[];
  /** Moodle may not give the page to these owners. */
  readonly unsure?: readonly Person[];
  /** The digest of a team's files, if the journal has them under several names. */
  readonly copiedDigest?: string;
}

interface StoredUpload extends PlatformUpload {
  readonly digest: string;
}

/** The part of a name from Canvas that a team's copies share: the file's number and its name. */
const CANVAS_FILE = /^(?:(?:LATE_)?anon_[A-Za-z0-9]+|.+?_\d+)_(\d{3,}_.+)$/s;

/** Returns the labs of each grading, with the newest last. */
export function listGradedLabs({acts}: ClassGrades): readonly (readonly number[])[] {
  return inTime(acts.filter(act => act.type === 'grade')).map(({labs}) => labs);
}

/** Returns the labs of the newest grading. */
export function listLatestLabs(grades: ClassGrades): readonly number[] {
  return listGradedLabs(grades).at(-1) ?? [];
}

/** Returns the labs that were graded last, among those that have a download. */
function chooseUploadLabs(grades: ClassGrades): readonly number[] {
  const latest = listGradedLabs(grades).findLast(labs => findDownloads(grades, labs).length > 0);
  return latest ?? grades.downloads.at(-1)?.labs ?? [];
}

/** @param askedLabs defaults to the labs that were graded last. */
export function findUploads(
  classGrades: ClassGrades, askedLabs: readonly number[] = chooseUploadLabs(classGrades),
): Required<Pick<ReportContext, 'uploads' | 'groupUploads' | 'uploadLabs' | 'partnerItems'>> {
  const {gradeOf, findGroupResult} = classGrades;
  const uploads = new Map<string, readonly string[]>();
  const groupUploads: GroupUpload[] = [];
  const uploadLabs = findDownloads(classGrades, askedLabs).at(-1)?.labs ?? askedLabs;
  const newest = listNewestUploads(classGrades, askedLabs);
  const doubted: PlatformUpload[] = [];
  for (const upload of addPartnerFolders(classGrades, newest, Math.max(...uploadLabs))) {
    const {name, files, owners, unsure = []} = upload;
    const members = [...new Set(owners.flatMap(person => gradeOf(person) ?? []))];
    const hasOutsider = owners.some(person => gradeOf(person) === undefined);
    const [first] = members;
    if (first === undefined) continue;
    const isHeld = members.some(({held}) => held !== undefined);
    if (!isHeld && unsure.length > 0) doubted.push(upload);
    // Partners with one result may each have uploaded, and each upload gets an answer.
    if (members.length > 1 || hasOutsider || uploads.has(first.submission)) {
      const commonLabs = uploadLabs
        .filter(lab => members.every(member => isJointWork(classGrades, upload, {member, lab})));
      const result = hasOutsider ? undefined : findGroupResult(members);
      groupUploads.push({name, files, members, labs: uploadLabs, commonLabs, hasOutsider, result});
    } else {
      // A later hand-in by mail may have given the grade another name.
      uploads.set(first.submission, files);
    }
  }
  const partnerItems = doubtPartners(classGrades, doubted, uploadLabs);
  return {uploads, groupUploads, uploadLabs, partnerItems};
}

/** True if the assignment that feedback.zip answers is known to get the total as its grade. */
export function isTotalUploaded(
  grades: ClassGrades,
  {moodle, canvas, uploadLabs}: Pick<ReportContext, 'moodle' | 'canvas' | 'uploadLabs'>,
): boolean {
  if (moodle !== undefined) return isTotal(moodle);
  const lab = Math.max(...uploadLabs ?? chooseUploadLabs(grades));
  // A course's worksheet of several labs gets the total, but most commands do not have the file.
  const labs = listWorksheets(grades.acts, lab).at(-1)?.labs;
  if (labs !== undefined) return labs.length > 1 && Math.max(...labs) === lab;
  // If any lab has a column, this one may have an assignment that the export lacks.
  const columns = canvas?.columns ?? [];
  return columns.some(isTotal) && columns.every(column => column.lab === undefined);
}

/** In an individual assignment, a partner gets the page only in a folder with her own number. */
function addPartnerFolders(
  grades: ClassGrades, uploads: readonly PlatformUpload[], lab: number,
): readonly PlatformUpload[] {
  const {acts, people} = grades;
  const entries = findMoodleEntries(acts, people, lab);
  const worksheets = listParticipants(grades, lab);
  const answered = new Set(uploads.map(({name}) => platformNameIn(name)?.number));
  const uploadsByOwner = Map.groupBy(uploads.flatMap(({owners}) => owners), person => person);
  return uploads.map(upload => {
    const {name = '', number} = platformNameIn(upload.name) ?? {};
    if (number === undefined) return upload;
    // Each assignment has other numbers, so a worksheet counts only if it has the uploader's.
    const fitting = worksheets
      .filter(numbers => upload.owners.some(person => numbers.get(person) === number));
    if (fitting.length === 0 && people.teams.findNamesakes(name, lab).length > 0) return upload;
    const owners = upload.owners
      .filter(person => fitting.length === 0 || !upload.laterMembers?.includes(person));
    const haveAllUploaded =
      owners.every(person => uploadsByOwner.get(person)!.length >= owners.length);
    const files = [...upload.files];
    const unsure: Person[] = [];
    for (const person of owners.filter(owner => grades.gradeOf(owner) !== undefined)) {
      const participant = fitting.findLast(numbers => numbers.has(person))?.get(person);
      if (participant === undefined) {
        if (!haveAllUploaded && !isInSubmission(entries.get(person))) unsure.push(person);
      } else if (!answered.has(participant)) {
        answered.add(participant);
        files.push(`Participant_${participant}_assignsubmission_file`);
      }
    }
    return {...upload, files, owners, unsure};
  });
}

/** Lists the students' numbers in each worksheet of a lab's assignment, the oldest first. */
function listParticipants(
  {acts, people}: ClassGrades, lab: number,
): readonly ReadonlyMap<Person, string>[] {
  return listWorksheets(acts, lab)
    .filter(({labs}) => Math.max(...labs) === lab)
    .map(({entries}) => new Map(entries.flatMap(({who, participant}) => {
      if (participant === undefined || who.student === undefined) return [];
      return people.find(who).map(person => [person, participant] as const);
    })));
}

/** A group's worksheet has no numbers, and shows its submission in the row of each member. */
function isInSubmission(entry: WorksheetEntry | undefined): boolean {
  return entry?.participant === undefined && entry?.submittedAt !== undefined;
}

function doubtPartners(
  grades: ClassGrades, uploads: readonly PlatformUpload[], labs: readonly number[],
): readonly Item[] {
  const what = 'feedback.zip: the kit cannot tell whether these pages reach the whole team';
  const remedy = 'In an individual assignment, only the student who handed in gets a page. To ' +
    `reach all, run course report ${labs.join()} --moodle worksheet.csv, with a worksheet that ` +
    'has the class list\'s e-mails or ids. Or mail the partners whom Moodle lists with "No ' +
    'submission" the page that grades.csv names. A group assignment avoids this';
  const people = [...new Set(uploads.flatMap(({unsure = []}) => unsure))];
  const uploadByGrade = new Map(uploads.flatMap(({name, unsure = []}) =>
    unsure.flatMap(person => grades.gradeOf(person) ?? []).map(grade => [grade, name] as const)));
  const about = [...uploadByGrade]
    .map(([{submission}, name]) => ({submission, detail: `handed in as ${name}`, labs}));
  const doubt = {kind: 'partners', people, lab: Math.max(...labs), facts: []};
  return listingItem(what, uploads.map(({name}) => ({name, labs})), 'no-page', remedy)
    .flatMap(item => offerConfirmation({...item, about, file: 'feedback.zip'}, doubt, grades));
}

/** An older download adds only the uploads of students whom no newer one has. */
export function listNewestUploads(
  grades: ClassGrades, labs: readonly number[],
): readonly PlatformUpload[] {
  const reached = new Set<Person>();
  const takenFiles = new Set<string>();
  const newest: PlatformUpload[] = [];
  const downloads = findDownloads(grades, labs).map(download => listUploads(grades, download));
  for (const uploads of joinCopies(downloads).toReversed()) {
    const added = uploads
      .filter(({owners}) => owners.some(person => !reached.has(person)))
      .filter(({files}) => !files.some(file => takenFiles.has(file)));
    for (const person of added.flatMap(({owners}) => owners)) reached.add(person);
    for (const file of added.flatMap(({files}) => files)) takenFiles.add(file);
    newest.push(...added);
  }
  return newest;
}

/**
 * Returns the downloads of one assignment, with the newest last. An assignment goes by its highest
 * lab, because a course may grade the earlier labs again with each new one.
 */
function findDownloads({downloads}: ClassGrades, labs: readonly number[]): readonly RunLine[] {
  const lab = Math.max(...labs);
  const withLab = downloads.filter(download => download.labs.includes(lab));
  const highestLab = Math.min(...withLab.map(download => Math.max(...download.labs)));
  return withLab.filter(download => Math.max(...download.labs) === highestLab);
}

function listUploads({people}: ClassGrades, {members, labs}: RunLine): readonly StoredUpload[] {
  const handInsByName = Map.groupBy([...people.owners.keys()], ({submission}) => submission);
  return members.flatMap(({name, uploads: files}) => {
    const handIns = handInsByName.get(name) ?? [];
    const handIn = handIns.findLast(({assignment}) => assignment.some(lab => labs.includes(lab)));
    if (files === undefined || handIn === undefined) return [];
    // Moodle gives a group's file to today's members, and some may have joined for a later lab.
    const later = hasMoodleName([name]) && !people.anonymity.isPseudonym(name)
      ? handIns.filter(({assignment}) => Math.max(...assignment) > Math.max(...labs)) : [];
    const owners = new Set([handIn, ...later].flatMap(own => people.ownersOf(own)));
    const laterMembers = [...owners].filter(person => !people.ownersOf(handIn).includes(person));
    return {name, files, owners: [...owners], laterMembers, digest: handIn.digest};
  });
}

/**
 * Gives each copy of a team's upload on Canvas to the whole team. A newer download may lack one
 * member's copy, and kits before 0.9.0 stored each copy as a submission of its own.
 */
function joinCopies(
  downloads: readonly (readonly StoredUpload[])[],
): readonly (readonly PlatformUpload[])[] {
  const keyOf = ({files, digest}: StoredUpload): string =>
    JSON.stringify([digest, files.map(file => CANVAS_FILE.exec(file)?.[1] ?? file).sort()]);
  const copiesByKey = Map.groupBy(downloads.flat(), keyOf);
  return downloads.map(uploads => [...Map.groupBy(uploads, keyOf)].map(([key, copies]) => {
    const {digest, ...first} = copies[0]!;
    const all = copiesByKey.get(key)!;
    if (all.every(({name}) => name === first.name)) return first;
    return {
      name: copies.map(({name}) => name).join('+'), files: copies.flatMap(({files}) => files),
      owners: [...new Set(all.flatMap(({owners}) => owners))], copiedDigest: digest,
    };
  }));
}

/** True if all of the upload's owners have handed in the work that counts for this member. */
function isJointWork(
  {people, standingOf}: ClassGrades, {owners, copiedDigest}: PlatformUpload,
  {member, lab}: {readonly member: Grade; readonly lab: number},
): boolean {
  const {handIns} = standingOf(member);
  const checksum = member.labs.find(own => own.lab === lab)?.checksum;
  const deciding = checksum === undefined
    ? handIns.filter(({assignment}) => assignment.includes(lab)).slice(-1)
    : handIns.filter(({digest, asked}) => asked.includes(lab) && checksumOf(digest) === checksum);
  return deciding.some(handIn => handIn.digest === copiedDigest ||
    owners.every(owner => people.ownersOf(handIn).includes(owner)));
}
