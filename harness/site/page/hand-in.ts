/**
 * Downloads a student's work as hand-in.zip, and opens such a zip.
 *
 * Read next: ../../submission/zip-format.ts, which the command line uses too.
 */
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex, utf8ToBytes} from '@noble/hashes/utils.js';
import {weighArchive} from '../../submission/intake/file-tree';
import {whyNameIsUngraded, whyRefused} from '../../submission/names-and-sizes';
import {addToHash, checksumOf, zipHandIn} from '../../submission/zip-format';
import {counted} from '../../world/text-layout';
import type {Answer, WorkerRequest} from '../engine/messages';
import type {StartData, Texts} from '../site-data';
import {makeTag, paragraph, showDialog} from './elements';
import {loadEngine} from './engine-pieces';
import type {SavedWork} from './saved-work';
import {SealedWorker} from './sealed-worker';

export function downloadHandIn(work: SavedWork, site: StartData): void {
  const texts = encodeTexts(work.texts);
  for (const name of texts.keys()) {
    if (whyNameIsUngraded(name, site.gradedNames) !== undefined) texts.delete(name);
  }
  const refusal = whyRefused([...texts].map(([name, text]) => ({name, bytes: text.length})));
  if (refusal !== undefined) {
    return showDialog('No zip was made', paragraph(`The grader would refuse it: ${refusal}.`));
  }
  const hash = sha256.create();
  addToHash(hash, texts);
  const checksum = checksumOf(bytesToHex(hash.digest()));
  const files = new Map([...texts].map(([name, bytes]) =>
    [name, {bytes, modifiedMs: work.modifiedMs(name)}]));
  const zip = zipHandIn(files, encodeTexts(site.releaseNotes), {checksum, kit: site.kit});
  const href = URL.createObjectURL(new Blob([zip.slice()], {type: 'application/zip'}));
  const link = makeTag('a', {href, download: 'hand-in.zip'}, 'hand-in.zip');
  const upload = site.isCourse ? 'Upload the zip to your course.' : 'In a course, upload it.';
  showDialog('Your zip is ready',
    paragraph(link, ` has ${counted(files.size, 'file')}. Its checksum is `,
      makeTag('code', {id: 'checksum'}, checksum), '.'),
    paragraph(makeTag('strong', {}, 'Nothing has been sent. '), upload,
      ' Your feedback will show this checksum if these files were graded.'),
    paragraph('The zip is also your backup, except for the warm-up. Open it here under Files, ',
      'or in a local copy with ',
      makeTag('code', {}, 'npx flotilla unpack hand-in.zip'), '.'));
  link.click();
}

export async function openHandIn(zip: File, work: SavedWork): Promise<void> {
  try {
    weighArchive(zip.size);
    const {files, remarks} = await unpackInWorker(new Uint8Array(await zip.arrayBuffer()));
    const changed = Object.entries(files).filter(([name, text]) => text !== work.texts[name]);
    for (const [name, text] of changed) work.replace(name, text);
    const lines = [`Changed: ${changed.map(([name]) => name).join(', ') || 'nothing'}.`];
    if (changed.length > 0) lines.push('Your earlier versions are kept under Files.');
    showDialog('The zip is open', ...[...lines, ...remarks].map(line => paragraph(line)));
  } catch (error) {
    showDialog('Nothing was changed', paragraph(`${zip.name}: ${(error as Error).message}.`));
  }
}

function encodeTexts(texts: Texts): Map<string, Uint8Array> {
  return new Map(Object.entries(texts).map(([name, text]) => [name, utf8ToBytes(text)]));
}

/** This worker runs no code of the student, so it needs no compiler. */
async function unpackInWorker(zip: Uint8Array): Promise<Extract<Answer, {kind: 'unpacked'}>> {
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
