/**
 * The file names under which a platform takes a lab's pages, from all downloads of that lab.
 *
 * Promises: a student's own page never goes under a name that somebody else can open. Downloads of
 * different assignments are never joined, because one number may mean different students in them.
 * Read next: ./formats/feedback-zip.ts; ./shared-feedback.ts.
 */
import {checksumOf} from '../../submission/checksum';
import {groupedBy} from '../../system/grouped-by';
import type {HandIn} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import {fullNameKey} from '../people/identity-keys';
import {hasMoodleName} from '../people/moodle-download';
import {ANONYMOUS} from '../people/people';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import type {Grade} from '../points/grade';
import type {GroupUpload, ReportContext} from './formats/report-maker';

/** One submission in a download of Canvas or Moodle. */
export interface PlatformUpload {
  readonly name: string;
  readonly files: readonly string[];
  readonly owners: readonly Person[];
  /** The platform gives the answer to all other owners, but not to these. */
  readonly partners?: readonly Person[];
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
  return acts.flatMap(act => (act.type === 'grade' ? [act.labs] : []));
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

type FoundUploads = Required<
  Pick<ReportContext, 'uploads' | 'groupUploads' | 'uploadLabs' | 'passedOver' | 'nameUnreached'>
>;

/** @param askedLabs defaults to the labs that were graded last. */
export function findUploads(
  classGrades: ClassGrades, askedLabs: readonly number[] = chooseUploadLabs(classGrades),
): FoundUploads {
  const {grades, rowOf} = classGrades;
  const gradeByPerson = new Map(grades.flatMap(grade =>
    (rowOf(grade)?.people ?? []).map(person => [person, grade] as const)));
  const uploads = new Map<string, readonly string[]>();
  const groupUploads: GroupUpload[] = [];
  const uploadLabs = findDownloads(classGrades, askedLabs).at(-1)?.labs ?? askedLabs;
  const newest = listNewestUploads(classGrades, askedLabs);
  for (const upload of newest) {
    const {name, files, owners} = upload;
    const members = [...new Set(owners.flatMap(person => gradeByPerson.get(person) ?? []))];
    const hasOutsider = owners.some(person => !gradeByPerson.has(person));
    const [first] = members;
    if (first === undefined) continue;
    // Partners who share a grade may each have uploaded, and each upload gets an answer.
    if (members.length > 1 || hasOutsider || uploads.has(first.submission)) {
      const commonLabs = uploadLabs
        .filter(lab => members.every(member => isJointWork(classGrades, upload, {member, lab})));
      groupUploads.push({name, files, members, labs: uploadLabs, commonLabs, hasOutsider});
    } else {
      // A later hand-in by mail may have given the grade another name.
      uploads.set(first.submission, files);
    }
  }
  const reached = new Set(newest.flatMap(({owners, partners = []}) =>
    owners.filter(person => !partners.includes(person))));
  const passedOver = new Set(newest.flatMap(({partners = []}) => partners)
    .filter(person => !reached.has(person))
    .flatMap(person => gradeByPerson.get(person)?.submission ?? []));
  const nameUnreached = (grade: Grade): readonly string[] => {
    const {teams} = classGrades.people;
    const lab = Math.max(...uploadLabs);
    if (!teams.isDeclared(lab) && !passedOver.has(grade.submission)) return [grade.submission];
    return rowOf(grade)!.people.filter(person => !reached.has(person)).map(person => {
      const name = person.student?.name ?? person.student?.id ?? grade.submission;
      const team = teams.teamOf(person, lab);
      return team !== undefined && team.members.length > 1 ? `${team.name} (${name})` : name;
    });
  };
  return {uploads, groupUploads, uploadLabs, passedOver, nameUnreached};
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
  const handInsByName = groupedBy([...people.owners.keys()], ({submission}) => submission);
  return members.flatMap(({name, uploads: files}) => {
    const handIns = handInsByName.get(name) ?? [];
    const handIn = handIns.findLast(({assignment}) => assignment.some(lab => labs.includes(lab)));
    if (files === undefined || handIn === undefined) return [];
    // Moodle gives a group's file to today's members, and some may have joined for a later lab.
    const later = hasMoodleName([name]) && !ANONYMOUS.test(name)
      ? handIns.filter(({assignment}) => Math.max(...assignment) > Math.max(...labs)) : [];
    const owners = new Set([handIn, ...later].flatMap(own => people.ownersOf(own)));
    const partners = hasMoodleName([name]) ? listPartners(people, handIn) : [];
    return {name, files, owners: [...owners], partners, digest: handIn.digest};
  });
}

/** A folder of an individual assignment is one student's, even if her work counts for a team. */
function listPartners({parts}: People, handIn: HandIn): readonly Person[] {
  const {owners, named, sighting} = parts.findLast(part => part.handIn === handIn)!;
  const folderKey = fullNameKey(sighting.name ?? '');
  const uploader =
    named.find(({student}) => student?.name && fullNameKey(student.name) === folderKey);
  const receivers = uploader === undefined ? named : [uploader];
  return owners.filter(person => !receivers.includes(person));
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
  const copiesByKey = groupedBy(downloads.flat(), keyOf);
  return downloads.map(uploads => [...groupedBy(uploads, keyOf)].map(([key, copies]) => {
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
  {people, rowOf}: ClassGrades, {owners, copiedDigest}: PlatformUpload,
  {member, lab}: {readonly member: Grade; readonly lab: number},
): boolean {
  const {handIns} = rowOf(member)!;
  const checksum = member.labs.find(own => own.lab === lab)?.checksum;
  const deciding = checksum === undefined
    ? handIns.filter(({assignment}) => assignment.includes(lab)).slice(-1)
    : handIns.filter(({digest, asked}) => asked.includes(lab) && checksumOf(digest) === checksum);
  return deciding.some(handIn => handIn.digest === copiedDigest ||
    owners.every(owner => people.ownersOf(handIn).includes(owner)));
}
