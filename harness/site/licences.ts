/**
 * Collects the licences of the packages that a site's scripts contain.
 *
 * Read next: site-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../host/folders.js';
import {readKitFile} from '../parts/kit-files';

const PACKAGE_FOLDER = /^.*\/node_modules\/(@[^/]+\/)?[^/]+/;
const NOTICE = /^(licen[cs]e|copying|notice|thirdpartynotice)/i;

/** @param bundled the absolute paths of all files in the scripts. */
export function licenceText(bundled: readonly string[]): string {
  const folders = bundled.map(file => file.replaceAll('\\', '/'))
    .flatMap(file => PACKAGE_FOLDER.exec(file)?.[0] ?? []);
  // A package's file may already contain its dependencies, as sinon's does.
  const packages = new Set(folders.map(folder => fs.realpathSync(folder)));
  for (const folder of packages) {
    const names = Object.keys(readManifest(folder)['dependencies'] ?? {});
    for (const name of names) packages.add(packageFolder(name, folder));
  }
  const notices = [...packages].map(packageNotice).sort();
  return [`Flotilla\n\n${readKitFile('LICENSE')}`, ...notices].join(`\n${'-'.repeat(80)}\n`);
}

function readManifest(folder: string): Readonly<Record<string, unknown>> {
  return JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));
}

function packageNotice(folder: string): string {
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  const {name, version, license} = readManifest(folder);
  const texts = fs.readdirSync(folder).filter(file => NOTICE.test(file)).sort().map(read);
  return [`${name} ${version} (${license})`, ...texts].join('\n\n');
}
