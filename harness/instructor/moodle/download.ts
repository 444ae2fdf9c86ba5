/**
 * Fetches an assignment as a folder and a worksheet, with the names of Moodle's own download.
 *
 * Promises: nothing is written outside the folder. A student whose due date Moodle hides gets
 * neither files nor a row, so she gets no points and no 0.
 * Read next: worksheet.ts; commands/course-fetch.ts; intake/platforms/moodle.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {ARCHIVE_BYTES_MOST} from '../../submission/intake/file-tree';
import {partsOfName, unpackedPath} from '../course-folder/class-zip';
import {oneLine} from '../model/plain-text';
import {naming} from '../people/name-list';
import {listFiles} from './answers';
import type {FileAnswer, SubmissionAnswer} from './answers';
import type {Assignment} from './assignment';
import {
  describeParticipant, hasWork, listParticipants, readDueSeconds, readStatus,
} from './participants';
import type {Participant} from './participants';
import {mapRequests} from './site';
import {writeWorksheet} from './worksheet';
import type {WorksheetRow} from './worksheet';

export interface Fetched {
  readonly worksheet: string;
  /** Each says what the download lacks. */
  readonly warnings: readonly string[];
}

interface WantedFile {
  readonly file: FileAnswer;
  /** Its path in the download. */
  readonly name: string;
}

/** @param folder is empty. @throws WrongUse */
export async function fetchDownload(
  assignment: Assignment, folder: string, timeZone: string | undefined,
): Promise<Fetched> {
  const dated = await mapRequests(await listParticipants(assignment), async participant =>
    ({...participant, dueSeconds: await readDueSeconds(assignment, participant)}));
  const senders = [...Map.groupBy(dated, nameFolder).values()];
  // A group's upload would otherwise count for only some of its members.
  const hidden = senders.filter(members => members.some(one => one.dueSeconds === undefined));
  const rows = await mapRequests(senders.filter(one => !hidden.includes(one)), async members => {
    const work = await findWork(assignment, members[0]!);
    return members.map((one): WorksheetRow => ({...one, dueSeconds: one.dueSeconds!, work}));
  });
  const files = rows.flatMap(([first]) => listFiles(first!.work?.plugins)
    .map(file => ({file, name: `${nameFolder(first!)}${file.filepath}${file.filename}`})));
  const large = files.filter(({file}) => file.filesize > ARCHIVE_BYTES_MOST);
  const unusable = await mapRequests(files.filter(file => !large.includes(file)),
    async file => (await saveFile(assignment, file, folder) ? [] : [file]));
  const listNames = (some: readonly WantedFile[]): string[] => some.map(({name}) => oneLine(name));
  return {
    worksheet: writeWorksheet(rows.flat(), timeZone),
    warnings: [
      ...naming('Not fetched, because a saved filter of your table of submissions in Moodle ' +
        'hides them or a partner (clear "Status", the initials and all other filters there, and ' +
        'grade again)', hidden.flat().map(one => oneLine(describeParticipant(one)))),
      ...naming(`Not fetched, because they have more than ${ARCHIVE_BYTES_MOST / 2 ** 20} MB`,
        listNames(large)),
      ...naming('Not fetched, because they have unusable names', listNames(unusable.flat())),
    ],
  };
}

/** Moodle escapes a group's name for HTML, and then drops what no file name may hold. */
function nameFolder({group, name, number}: Participant): string {
  const escaped = group?.name.replaceAll('&', 'amp;').replaceAll('<', 'lt;').replaceAll('>', 'gt;');
  const owner = (escaped ?? name).replaceAll('_', ' ').replace(/[\p{Cc}&<>"`|':\\/]/gu, '');
  const ownerNumber = group?.id ?? number;
  return `${owner}${ownerNumber === 0 ? '' : `_${ownerNumber}`}_assignsubmission_file`;
}

/** If the newest attempt is still empty, the work is in an earlier one. */
async function findWork(
  assignment: Assignment, participant: Participant,
): Promise<SubmissionAnswer | undefined> {
  const {submission} = participant;
  if ((submission?.attemptnumber ?? 0) === 0 && !hasWork(submission)) return undefined;
  if (hasWork(submission)) return submission;
  const {previousattempts = []} = await readStatus(assignment, participant);
  return previousattempts.toSorted((a, b) => b.attemptnumber - a.attemptnumber)
    .map(attempt => attempt.submission).find(hasWork);
}

/** Returns false if no file can have that name. */
async function saveFile(
  {site}: Assignment, {file, name}: WantedFile, folder: string,
): Promise<boolean> {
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
