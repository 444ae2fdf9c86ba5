/**
 * Puts a site's files into a folder.
 *
 * Promises: only files that an earlier run wrote, and that nobody has changed since, are replaced
 * or removed. Other files, such as `.git` and `CNAME`, stay. An interrupted run can be repeated.
 * Read next: site-command.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from '../../system/folder-entries';
import {rename} from '../../system/held-files.js';
import {removeFolder} from '../../system/remove-folder.js';
import {WrongUse} from '../../system/wrong-use';

const RECORD_FILE = '.flotilla-site.json';
/** A repository for a site may have these before its first build. */
const HOST_FILES = /^(\..*|CNAME|README\.md|LICENSE|Thumbs\.db|desktop\.ini)$/;
const SITE_FILE = /^(\w+\/)?[\w-]*\.\w+$/;

export type SiteFiles = ReadonlyMap<string, string>;
type DigestsByFile = Record<string, readonly string[]>;

/** @throws WrongUse */
export function checkSiteFolder(folder: string): void {
  const parent = path.dirname(path.resolve(folder));
  if (folder.trim() === '') throw new WrongUse('name a folder for the site, such as ../site');
  if (!statsOf(parent)?.isDirectory()) {
    throw new WrongUse(`there is no folder "${parent}" to put the site in`);
  }
  if (!fs.existsSync(folder)) return;
  if (!statsOf(folder)?.isDirectory()) {
    throw new WrongUse(`"${folder}" is a file: name a folder for the site`);
  }
  const names = fs.readdirSync(folder);
  if (names.includes(RECORD_FILE) || names.every(name => HOST_FILES.test(name))) return;
  throw new WrongUse(`"${folder}" is neither empty nor a site of the kit: name a new folder`);
}

/** @throws WrongUse */
export function writeSite(folder: string, files: ReadonlyMap<string, string | Buffer>): void {
  const before = readRecord(folder);
  const now: DigestsByFile = {};
  const owned = {...before};
  for (const [name, content] of files) {
    now[name] = [digestBytes(Buffer.from(content))];
    owned[name] = [...before[name] ?? [], ...now[name]];
  }
  const isOwn = (name: string): boolean => hasDigest(path.join(folder, name), owned[name]!);
  for (const name of files.keys()) {
    const file = path.join(folder, name);
    if (!fs.existsSync(file) || isOwn(name)) continue;
    throw new WrongUse(`"${file}" has your changes, so nothing was written: move it away`);
  }
  writeWhole(path.join(folder, RECORD_FILE), JSON.stringify(owned));
  for (const [name, content] of files) writeWhole(path.join(folder, name), content);
  for (const name of Object.keys(before)) {
    if (!files.has(name) && isOwn(name)) removeFolder(path.join(folder, name));
  }
  writeWhole(path.join(folder, RECORD_FILE), `${JSON.stringify(now, null, 2)}\n`);
}

function readRecord(folder: string): DigestsByFile {
  const file = path.join(folder, RECORD_FILE);
  if (!fs.existsSync(file)) return {};
  try {
    const entries = Object.entries(JSON.parse(fs.readFileSync(file, 'utf8')) as DigestsByFile);
    return Object.fromEntries(entries.filter(([name, digests]) =>
      SITE_FILE.test(name) && Array.isArray(digests)));
  } catch {
    throw new WrongUse(`"${file}" is damaged: restore it, or name a new folder`);
  }
}

function hasDigest(file: string, digests: readonly string[]): boolean {
  if (!fs.existsSync(file) || statsOf(file)?.isDirectory()) return false;
  return digests.includes(digestBytes(fs.readFileSync(file)));
}

export function digestText(text: string): string {
  return digestBytes(Buffer.from(text));
}

/** Line ends make no difference, because git may change them. Latin-1 keeps all other bytes. */
function digestBytes(bytes: Buffer): string {
  const text = bytes.toString('latin1').replaceAll('\r\n', '\n');
  const hash = crypto.createHash('sha256').update(text, 'latin1');
  return hash.digest('hex').slice(0, 16);
}

function writeWhole(file: string, content: string | Buffer): void {
  fs.mkdirSync(path.dirname(file), {recursive: true});
  fs.writeFileSync(`${file}.part`, content);
  rename(`${file}.part`, file);
}
