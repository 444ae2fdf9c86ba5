/**
 * Fetches an assignment as a folder with the names of Moodle's own download, and a record.
 *
 * Promises: no name in Moodle leads outside the folders. A student whose due date Moodle hides
 * gets neither files nor a status, so she gets no points and no 0.
 * Read next: record.ts; fetched-work.ts; commands/course/course-fetch.ts;
 * grade/intake/platforms/moodle.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {ARCHIVE_BYTES_MOST} from '../../runner/submission/intake/file-tree';
import {partsOfName, unpackedPath} from '../course-folder/class-zip';
import {momentIn} from '../model/calendar';
import {oneLine} from '../model/plain-text';
import {naming} from '../people/name-list';
import {listFiles} from './answers';
import type {FileAnswer, SubmissionAnswer} from './answers';
import type {Assignment} from './assignment';
import type {Fetched} from './fetched-work';
import {
  describeParticipant, hasWork, listParticipants, readDueSeconds, readStatus,
} from './participants';
import type {Participant} from './participants';
import {findStamps, recordFetch} from './record';
import type {FetchedParticipant} from './record';
import {mapRequests} from './site';

interface WantedFile {
  readonly file: FileAnswer;
  /** The folder that has the sender's own folder for this attempt. */
  readonly folder: string;
  /** Its path in there. */
  readonly name: string;
}

/** @param folder is empty. Earlier attempts go into new folders beside it. @throws WrongUse */
export async function fetchDownload(
  assignment: Assignment, folder: string, timeZone: string | undefined,
): Promise<Omit<Fetched, 'startedAt'>> {
  const senders = await readSenders(assignment);
  const participants = senders.flat();
  const record = recordFetch(assignment, participants, timeZone);
  const entryOf = new Map(participants.map((one, position) => [one, record.entries[position]!]));
  const files: WantedFile[] = [];
  const works = senders.filter(([first]) => first!.attempts.length > 0).map(members => {
    const name = nameFolder(members[0]!);
    const attempts = members[0]!.attempts.map((attempt, position, {length}) => {
      const parent = position === length - 1 ? folder : `${folder}-${attempt.attemptnumber}`;
      files.push(...listFiles(attempt.plugins)
        .map(file => ({file, folder: parent, name: `${name}${file.filepath}${file.filename}`})));
      const at = momentIn(attempt.timemodified * 1000, timeZone);
      return {folder: unpackedPath(parent, name), at};
    });
    const shown = path.basename(attempts[0]!.folder).normalize('NFC');
    return {name: shown, members: members.map(one => entryOf.get(one)!), attempts};
  });
  // A submission without a file gets an empty folder, so it is refused like any other without code.
  for (const attempt of works.flatMap(({attempts}) => attempts)) makeFolder(attempt.folder);
  const hidden = participants.filter(({dueSeconds}) => dueSeconds === undefined);
  const ofHidden = naming('Not fetched, because a saved filter of your table of submissions in ' +
    'Moodle hides them or a partner (clear "Status", the initials and all other filters there, ' +
    'and grade again)', hidden.map(one => oneLine(describeParticipant(one))));
  return {record, works, warnings: [...ofHidden, ...await saveFiles(assignment, files)]};
}

/** Lists the members of each group, or else each student by herself. */
async function readSenders(
  assignment: Assignment,
): Promise<readonly (readonly FetchedParticipant[])[]> {
  const dated = await mapRequests(await listParticipants(assignment), async participant => ({
    ...participant, dueSeconds: await readDueSeconds(assignment, participant),
    ownSeconds: await readOwnSeconds(assignment, participant),
  }), 'Reading due dates');
  return mapRequests([...Map.groupBy(dated, nameFolder).values()], async members => {
    // A group's upload would otherwise count for only some of its members.
    if (members.some(({dueSeconds}) => dueSeconds === undefined)) {
      return members.map(member => ({...member, dueSeconds: undefined, attempts: []}));
    }
    const attempts = await readAttempts(assignment, members[0]!);
    return members.map(member => ({...member, attempts}));
  }, 'Reading attempts');
}

/** Her own row shows whether she was in this group, or in another, when it saved its work. */
async function readOwnSeconds(
  assignment: Assignment, participant: Participant,
): Promise<number | undefined> {
  if (findStamps(assignment) === undefined) return undefined;
  const {submission: own} = (await readStatus(assignment, participant)).lastattempt;
  return own === undefined || own.status === 'new' ? 0 : own.timemodified;
}

/** Moodle escapes a group's name for HTML, and then drops what no file name may hold. */
function nameFolder({group, name, number}: Participant): string {
  const escaped = group?.name.replaceAll('&', 'amp;').replaceAll('<', 'lt;').replaceAll('>', 'gt;');
  const owner = (escaped ?? name).replaceAll('_', ' ').replace(/[\p{Cc}&<>"`|':\\/]/gu, '');
  const ownerNumber = group?.id ?? number;
  return `${owner}${ownerNumber === 0 ? '' : `_${ownerNumber}`}_assignsubmission_file`;
}

async function readAttempts(
  assignment: Assignment, participant: Participant,
): Promise<readonly SubmissionAnswer[]> {
  const {submission} = participant;
  if (submission === undefined) return [];
  if (submission.attemptnumber === 0) return [submission].filter(hasWork);
  const {previousattempts = []} = await readStatus(assignment, participant);
  const earlier = previousattempts
    .filter(({attemptnumber}) => attemptnumber < submission.attemptnumber)
    .toSorted((a, b) => a.attemptnumber - b.attemptnumber);
  return [...earlier.map(attempt => attempt.submission), submission].filter(hasWork);
}

/** Returns warnings about the files that it has left out. */
async function saveFiles(
  assignment: Assignment, files: readonly WantedFile[],
): Promise<readonly string[]> {
  const large = files.filter(({file}) => file.filesize > ARCHIVE_BYTES_MOST);
  const unusable = await mapRequests(files.filter(file => !large.includes(file)),
    async file => (await saveFile(assignment, file) ? [] : [file]), 'Fetching files');
  const listNames = (some: readonly WantedFile[]): string[] => some.map(({name}) => oneLine(name));
  return [
    ...naming(`Not fetched, because they have more than ${ARCHIVE_BYTES_MOST / 2 ** 20} MB`,
      listNames(large)),
    ...naming('Not fetched, because they have unusable names', listNames(unusable.flat())),
  ];
}

/** If the name is too long, its files are reported as unusable. */
function makeFolder(folder: string): void {
  try {
    fs.mkdirSync(folder, {recursive: true});
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENAMETOOLONG') throw error;
  }
}

/** Returns false if no file can have that name. */
async function saveFile({site}: Assignment, {file, folder, name}: WantedFile): Promise<boolean> {
  if (partsOfName(name).includes('..') || /[\0\\]/.test(name)) return false;
  const content = await site.download(file);
  const place = unpackedPath(folder, name);
  try {
    fs.mkdirSync(path.dirname(place), {recursive: true});
    fs.writeFileSync(place, content);
    fs.utimesSync(place, file.timemodified, file.timemodified);
    return true;
  } catch (error) {
    // One student's odd name must not stop the class.
    const {code = ''} = error as NodeJS.ErrnoException;
    if (['ENAMETOOLONG', 'EEXIST', 'EISDIR', 'ENOTDIR'].includes(code)) return false;
    throw error;
  }
}
