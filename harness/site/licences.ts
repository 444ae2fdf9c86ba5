/**
 * Collects the licences of the packages that a site's scripts contain.
 *
 * Read next: site-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../parts/kit-files';

const PACKAGE_FOLDER = /^.*\/node_modules\/(@[^/]+\/)?[^/]+/;
const NOTICE = /^(licen[cs]e|copying|notice|thirdpartynotice)/i;

/** @param bundled the absolute paths of all files in the scripts. */
export function licenceText(bundled: readonly string[]): string {
  const folders = bundled.map(file => file.replaceAll('\\', '/'))
    .flatMap(file => PACKAGE_FOLDER.exec(file)?.[0] ?? []);
  const notices = [...new Set(folders)].map(packageNotice).sort();
  return [`Flotilla\n\n${readKitFile('LICENSE')}`, ...notices].join(`\n${'-'.repeat(80)}\n`);
}

function packageNotice(folder: string): string {
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  const {name, version, license} = JSON.parse(read('package.json')) as Record<string, string>;
  const texts = fs.readdirSync(folder).filter(file => NOTICE.test(file)).sort().map(read);
  return [`${name} ${version} (${license})`, ...texts].join('\n\n');
}
