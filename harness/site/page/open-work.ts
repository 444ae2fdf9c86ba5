/**
 * Opens a backup or a hand-in, as a zip or as the folder that Safari has unpacked it to.
 *
 * Read next: ../engine/backup-search.ts and ../../submission/take-zip.ts, which the worker calls.
 */
import {counted} from '../../world/text-layout';
import {BYTES_MAX} from '../engine/backup-format';
import {describeMissingModule} from '../engine/messages';
import type {Additions, Answer, WorkerRequest} from '../engine/messages';
import {button, makeTag, paragraph, reportFailure, showDialog} from './elements';
import {loadEngine} from './engine-pieces';
import type {SavedWork} from './saved-work';
import {SealedWorker} from './sealed-worker';
import {parseBackup} from './versions/backup-zip';
import type {Backup} from './versions/backup-zip';
import {zipFolder} from './versions/folder-zip';
import {NAMES_BY_WAY} from './way-choice';

type Unpacked = Extract<Answer, {kind: 'unpacked' | 'backup'}>;

interface Source {
  readonly kind: 'zip' | 'folder';
  readonly name: string;
  readZip(): Promise<Uint8Array>;
}

export function drawOpenButtons(work: SavedWork): HTMLElement {
  const zipInput = makeTag('input', {type: 'file', accept: '.zip', hidden: true});
  zipInput.onchange = () => {
    const zip = zipInput.files?.[0];
    if (zip === undefined) return;
    reportFailure(openWork({kind: 'zip', name: zip.name, readZip: () => readFile(zip)}, work));
  };
  const folderInput = makeTag('input', {type: 'file', webkitdirectory: true, hidden: true});
  folderInput.onchange = () => {
    const files = Array.from(folderInput.files ?? []);
    const name = files[0]?.webkitRelativePath.split('/')[0] ?? 'The folder';
    reportFailure(openWork({kind: 'folder', name, readZip: () => zipFolder(files)}, work));
  };
  return makeTag('span', {className: 'row'},
    button('Open a zip', () => zipInput.click()), zipInput,
    button('Open a folder', () => folderInput.click()), folderInput);
}

async function readFile(zip: File): Promise<Uint8Array> {
  if (zip.size > BYTES_MAX) throw new Error('this zip is too large');
  return new Uint8Array(await zip.arrayBuffer());
}

async function openWork(source: Source, work: SavedWork): Promise<void> {
  try {
    const answer = await unpackZip(await source.readZip());
    const opened = answer.kind === 'backup' ? parseBackup(answer.texts) : answer;
    const backup = 'versions' in opened ? opened : undefined;
    const {files, remarks = []} = opened;
    const aboutWay = backup === undefined ? [] : takeWay(backup, work);
    const changed = work.replaceAll(files, `Before a ${source.kind} was opened`);
    work.versions.addMissing(backup?.versions ?? []);
    work.predictions.addMissing(backup?.predictions ?? {});
    const names = makeTag('span', {translate: false}, changed.join(', '));
    const summary = changed.length === 0
      ? paragraph('Changed: nothing.')
      : paragraph('Changed: ', names, '. Any text of yours that it replaced is kept as a version.');
    const aboutVersions = backup === undefined
      ? 'It has no versions. Only the whole of flotilla-work has them.'
      : `It has ${counted(backup.versions.length, 'version')}.`;
    showDialog(`The ${source.kind} is open`,
      summary, ...[aboutVersions, ...aboutWay, ...remarks].map(sentence => paragraph(sentence)));
  } catch (error) {
    showDialog('Nothing was changed', paragraph(`${source.name}: ${(error as Error).message}.`));
  }
}

/** A backup without a way was made in the full order. It decides only in a browser without work. */
function takeWay(backup: Backup, {way: choice}: SavedWork): readonly string[] {
  const way = backup.way ?? (choice.hasSavedWork ? choice.current : 'full');
  const hasChanged = choice.choose(way);
  return hasChanged ? [`The site now follows ${NAMES_BY_WAY[way]}, as in this backup.`] : [];
}

/** A backup or an unchanged hand-in needs no transpiler. In other zips, imports are parsed. */
async function unpackZip(zip: Uint8Array): Promise<Unpacked> {
  try {
    return await unpackInWorker(zip, ['labs']);
  } catch (error) {
    if ((error as Error).message !== describeMissingModule('typescript')) throw error;
    return unpackInWorker(zip, ['transpiler', 'labs']);
  }
}

/** No code of the student has run in this worker. */
async function unpackInWorker(
  zip: Uint8Array, scripts: readonly (keyof Additions)[],
): Promise<Unpacked> {
  const {engine, additions} = await loadEngine(scripts);
  let worker: SealedWorker<WorkerRequest, Answer> | undefined;
  try {
    return await new Promise((resolve, reject) => {
      worker = new SealedWorker([engine], {
        onAnswer(answer) {
          if (answer.kind === 'unpacked' || answer.kind === 'backup') resolve(answer);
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
