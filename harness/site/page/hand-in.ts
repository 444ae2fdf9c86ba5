/**
 * Downloads a student's work as hand-in.zip or as a backup, and opens both.
 *
 * Read next: ../../submission/zip-format.ts, which the command line uses too.
 */
import {utf8ToBytes} from '@noble/hashes/utils.js';
import {weighArchive} from '../../submission/intake/file-tree';
import {whyNameIsUngraded, whyRefused} from '../../submission/names-and-sizes';
import {checksumOf, zipHandIn} from '../../submission/zip-format';
import {counted} from '../../world/text-layout';
import type {Answer, WorkerRequest} from '../engine/messages';
import type {StartData, Texts} from '../site-data';
import {button, makeTag, paragraph, reportFailure, showDialog} from './elements';
import {loadEngine} from './engine-pieces';
import type {SavedWork} from './saved-work';
import {SealedWorker} from './sealed-worker';
import {BACKUP_BYTES_MAX, digestEntries, unzipBackup, zipBackup} from './versions/backup-zip';

export function downloadHandIn(work: SavedWork, site: StartData): void {
  const texts = encodeTexts(work.texts);
  for (const name of texts.keys()) {
    if (whyNameIsUngraded(name, site.gradedNames) !== undefined) texts.delete(name);
  }
  const refusal = whyRefused([...texts].map(([name, text]) => ({name, bytes: text.length})));
  if (refusal !== undefined) {
    return showDialog('No zip was made', paragraph(`The grader would refuse it: ${refusal}.`),
      button('Download all my work', () => downloadBackup(work)));
  }
  const checksum = checksumOf(digestEntries(texts));
  const files = new Map([...texts].map(([name, bytes]) =>
    [name, {bytes, modifiedMs: work.modifiedMs(name)}]));
  const zip = zipHandIn(files, encodeTexts(site.releaseNotes), {checksum, kit: site.kit});
  const link = linkZip('hand-in.zip', zip);
  const upload = site.isCourse ? 'Upload the zip to your course.' : 'In a course, upload it.';
  showDialog('Your zip is ready',
    paragraph(link, ` has ${counted(files.size, 'file')}. Its checksum is `,
      makeTag('code', {id: 'checksum'}, checksum), '.'),
    paragraph(makeTag('strong', {}, 'Nothing has been sent. '), upload,
      ' Your feedback will show this checksum if these files were graded.'),
    paragraph('The zip has only the files that are graded. You can open it here again, ',
      'or in a local copy with ',
      makeTag('code', {}, 'npx flotilla unpack hand-in.zip'), '.'));
  link.click();
  work.noteDownload();
}

export function downloadBackup(work: SavedWork): void {
  const zip = zipBackup({files: work.texts, versions: work.versions.list()});
  linkZip('flotilla-work.zip', zip).click();
  work.noteDownload();
}

export function zipChooser(work: SavedWork): HTMLElement {
  const input = makeTag('input', {type: 'file', accept: '.zip', hidden: true});
  input.onchange = () => {
    const zip = input.files?.[0];
    if (zip !== undefined) reportFailure(openHandIn(zip, work));
  };
  return makeTag('span', {}, button('Open a zip', () => input.click()), input);
}

export async function openHandIn(zip: File, work: SavedWork): Promise<void> {
  try {
    if (zip.size > BACKUP_BYTES_MAX) throw new Error('this zip is too large');
    const bytes = new Uint8Array(await zip.arrayBuffer());
    const backup = unzipBackup(bytes);
    const {files, remarks} = backup ? {...backup, remarks: []} : await unpackInWorker(bytes);
    const changed = work.replaceAll(files, 'Before a zip was opened');
    work.versions.addMissing(backup?.versions ?? []);
    const names = makeTag('span', {translate: false}, changed.join(', '));
    const summary = changed.length === 0
      ? paragraph('Changed: nothing.')
      : paragraph('Changed: ', names, '. Any text of yours that it replaced is kept as a version.');
    showDialog('The zip is open', summary, ...remarks.map(remark => paragraph(remark)));
  } catch (error) {
    showDialog('Nothing was changed', paragraph(`${zip.name}: ${(error as Error).message}.`));
  }
}

function linkZip(name: string, zip: Uint8Array): HTMLElement {
  const href = URL.createObjectURL(new Blob([zip.slice()], {type: 'application/zip'}));
  return makeTag('a', {href, download: name, translate: false}, name);
}

function encodeTexts(texts: Texts): Map<string, Uint8Array> {
  return new Map(Object.entries(texts).map(([name, text]) => [name, utf8ToBytes(text)]));
}

/** This worker runs no code of the student, so it needs no compiler. */
async function unpackInWorker(zip: Uint8Array): Promise<Extract<Answer, {kind: 'unpacked'}>> {
  weighArchive(zip.length);
  const {engine, additions} = await loadEngine(['labs']);
  let worker: SealedWorker<WorkerRequest, Answer> | undefined;
  try {
    return await new Promise((resolve, reject) => {
      worker = new SealedWorker([engine], {
        onAnswer(answer) {
          if (answer.kind === 'unpacked') resolve(answer);
          if (answer.kind === 'refused') reject(new Error(answer.reason));
        },
        onError: message => reject(new Error(message)),
      });
      worker.post({kind: 'unpack', zip, id: 1, files: {}, ...additions});
    });
  } finally {
    worker?.end();
  }
}
