/**
 * Collects the licences of the packages that a site's scripts contain.
 *
 * Some packages ship with others inside their files. Those are not installed, so
 * inlined-licences.json has copies of their licences.
 * Read next: site-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../host/folders.js';
import {readKitFile} from '../../parts/kit-files';

const PACKAGE_FOLDER = /^.*\/node_modules\/(@[^/]+\/)?[^/]+/;
const NOTICE = /^(licen[cs]e|copying|notice|thirdpartynotice)/i;
/** A bundler names each file that it has inlined: '// node_modules/loupe/lib/array.js'. */
const INLINED_PACKAGE = /^\s*\/\/(?:#region)? \S*node_modules\/((?:@[\w.-]+\/)?[\w.-]+)\/\S+$/gm;
const COPIES_FILE = 'harness/extras/site/inlined-licences.json';

type CopiesByName = Readonly<Record<string, {readonly license: string; readonly text: string}>>;

/** @param bundled the absolute paths of all files in the scripts. */
export function licenceText(bundled: readonly string[]): string {
  const files = [...new Set(bundled)].map(file => file.replaceAll('\\', '/'))
    .filter(file => PACKAGE_FOLDER.test(file));
  const folders = files.map(file => PACKAGE_FOLDER.exec(file)![0]);
  // A package's file may already contain its dependencies, as sinon's does.
  const packages = new Set(folders.map(folder => fs.realpathSync(folder)));
  for (const folder of packages) {
    const names = Object.keys(readManifest(folder)['dependencies'] ?? {});
    for (const name of names) packages.add(packageFolder(name, folder));
  }
  const notices = new Set([...[...packages].map(packageNotice), ...files.flatMap(inlinedNotices)]);
  const own = `Flotilla\n\n${readKitFile('LICENSE')}`;
  return [own, ...[...notices].sort()].join(`\n${'-'.repeat(80)}\n`);
}

function inlinedNotices(file: string): readonly string[] {
  if (!/\.[cm]?js$/.test(file) || !fs.existsSync(file)) return [];
  const comments = [...fs.readFileSync(file, 'utf8').matchAll(INLINED_PACKAGE)];
  if (comments.length === 0) return [];
  const copies = JSON.parse(readKitFile(COPIES_FILE)) as CopiesByName;
  const folder = PACKAGE_FOLDER.exec(file)![0];
  const outer = readManifest(folder)['name'];
  return [...new Set(comments.map(comment => comment[1]!))].map(name => {
    const copy = copies[name];
    if (copy !== undefined) return `${name} inside ${outer} (${copy.license})\n\n${copy.text}`;
    try {
      return packageNotice(packageFolder(name, folder));
    } catch (cause) {
      throw new Error(`${outer} contains ${name}: add its licence to ${COPIES_FILE}`, {cause});
    }
  });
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
