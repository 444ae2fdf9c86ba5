/**
 * Downloads a student's work as hand-in.zip or as a backup.
 *
 * Read next: open-work.ts; ../../../runner/submission/zip-format.ts, which the command line uses
 * too.
 */
import {utf8ToBytes} from '@noble/hashes/utils.js';
import {button, makeTag, paragraph, showDialog} from '../../../tutor/player/page/elements';
import {whyNameIsUngraded, whyRefused} from '../../../scenario/course/names-and-sizes';
import {checksumOf, zipHandIn} from '../../../runner/submission/zip-format';
import {counted} from '../../../world/text-layout';
import {digestEntries} from '../engine/backup-format';
import type {StartData, Texts} from '../site-data';
import type {SavedWork} from './saved-work';
import {zipBackup} from './versions/backup-zip';
import {readProgress} from './versions/stored-progress';

export function downloadHandIn(work: SavedWork, site: StartData): void {
  const texts = encodeTexts(work.texts);
  for (const name of texts.keys()) {
    if (whyNameIsUngraded(name, site.gradedNames) !== undefined) texts.delete(name);
  }
  const refusal = whyRefused([...texts].map(([name, text]) => ({name, bytes: text.length})));
  if (refusal !== undefined) {
    const problem = site.isCourse ? 'The grader would refuse it' : 'Your files cannot be packed';
    return showDialog('No zip was made', paragraph(`${problem}: ${refusal}.`),
      button('Download all my work', () => downloadBackup(work)));
  }
  const checksum = checksumOf(digestEntries(texts));
  const files = new Map([...texts].map(([name, bytes]) =>
    [name, {bytes, modifiedMs: work.modifiedMs(name)}]));
  const zip = zipHandIn(files, encodeTexts(site.releaseNotes), {checksum, kit: site.kit});
  const link = linkZip('hand-in.zip', zip);
  const upload = site.isCourse ? 'Upload the zip to your course. Your feedback will show this ' +
    'checksum if these files were graded.' : '';
  const contents = site.isCourse ? 'the files that are graded' : 'the labs\' files';
  showDialog('Your zip is ready',
    paragraph(link, ` has ${counted(files.size, 'file')}. Its checksum is `,
      makeTag('code', {id: 'checksum'}, checksum), '.'),
    paragraph(makeTag('strong', {}, 'Nothing has been sent. '), upload),
    paragraph(`The zip has only ${contents}. You can open it here again, `,
      'or in a local copy with ',
      makeTag('code', {}, 'npx flotilla unpack hand-in.zip'), '.'));
  link.click();
}

export function downloadBackup(work: SavedWork): void {
  const zip = zipBackup({
    files: work.texts,
    versions: work.versions.list(),
    way: work.way.chosen,
    predictions: work.predictions.choicesById,
    progress: readProgress(work.storage),
    untouched: Object.keys(work.given).filter(name => work.isAsGiven(name)),
  }, new Date());
  linkZip('flotilla-work.zip', zip).click();
  work.noteDownload();
}

function linkZip(name: string, zip: Uint8Array): HTMLElement {
  const href = URL.createObjectURL(new Blob([zip.slice()], {type: 'application/zip'}));
  return makeTag('a', {href, download: name, translate: false}, name);
}

function encodeTexts(texts: Texts): Map<string, Uint8Array> {
  return new Map(Object.entries(texts).map(([name, text]) => [name, utf8ToBytes(text)]));
}
