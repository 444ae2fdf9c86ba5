/**
 * Takes from a zip the files that the grader would take, for `unpack` and the site.
 *
 * Does not: open a tarball inside the zip, as the grader does.
 * Read next: intake/parts.ts.
 */
import type {GradedTexts} from './checksum';
import {shownName} from './intake/choose';
import {weighArchive} from './intake/file-tree';
import type {FileTree} from './intake/file-tree';
import {Allowance, takeWithArchives} from './intake/parts';
import {NoCode, Refused} from './intake/refused';
import {takeFrom} from './intake/taken';
import type {Taken} from './intake/taken';
import type {ZipBytes} from './intake/zip-entries';
import {Zip} from './intake/zip-file';

export interface TakenZip {
  readonly texts: GradedTexts;
  /** These lines name the files that were renamed or left out. */
  readonly remarks: readonly string[];
}

/** @throws Refused */
export async function takeZip(bytes: ZipBytes): Promise<TakenZip> {
  weighArchive(bytes.length);
  const {texts, renamed, unclear, passedOver} = await takeHandInOrBackup(new Zip(bytes));
  const remarks = [...renamed, ...unclear];
  if (passedOver.length > 0) {
    remarks.push(`Skipped, as no lab here uses them: ${passedOver.join(', ')}`);
  }
  return {texts, remarks};
}

/** A backup of `unpack` may hold only helpers. It is read like an addition to a hand-in. */
async function takeHandInOrBackup(zip: Zip): Promise<Taken> {
  try {
    return await takeWithArchives(zip, {allowance: new Allowance(), openWithin: openInnerZip});
  } catch (error) {
    if (!(error instanceof NoCode)) throw error;
    const files = await zip.list();
    if (!files.every(({name}) => name.startsWith('skeleton/'))) throw error;
    return takeFrom(zip, new Map());
  }
}

async function openInnerZip(outer: FileTree, name: string, allowance: Allowance): Promise<Zip> {
  if (!/\.zip$/i.test(name)) throw new Refused(`${shownName(name)} is no zip: unpack it first`);
  const bytes = await (outer as Zip).archive(name);
  allowance.takeBytes(bytes.length);
  return new Zip(bytes);
}
