/** Opens a backup as the site's worker and page do together. */
import {findBackup} from '../../../../../../harness/extras/site/engine/backup-search';
import {parseBackup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import type {Backup} from '../../../../../../harness/extras/site/page/versions/backup-zip';

export async function unzipBackup(zip: Uint8Array): Promise<Backup | undefined> {
  const texts = await findBackup(zip);
  return texts && parseBackup(texts);
}
