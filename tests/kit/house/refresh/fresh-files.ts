/**
 * Lets a spec check a generated file. Under `npm run refresh`, the same spec rewrites the file.
 *
 * Read next: kinds.ts, which must list the spec and the file.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {toKitPath} from '../../../../harness/parts/kit-files';
import {KINDS} from './kinds';
import type {KindName} from './kinds';

/** refresh.ts sets this variable for the specs that it runs. */
export const IS_REFRESHING = process.env['UPDATE_GOLDENS'] === '1';

/** @param file is absolute, or starts at the kit's root, here and below. */
export function describeStale(kind: KindName, file: string): string {
  return `${toKitPath(path.resolve(root, file))} is stale. Run: npm run refresh ${kind}`;
}

export function isFresh(file: string, content: string | Buffer): boolean {
  const place = path.resolve(root, file);
  return fs.existsSync(place) && fs.readFileSync(place).equals(Buffer.from(content));
}

/** Writes only under `npm run refresh`. A file of another kind is refused in any run. */
export function refreshFile(kind: KindName, file: string, content: string | Buffer): void {
  const place = path.resolve(root, file);
  const name = toKitPath(place);
  if (!KINDS[kind].files.some(glob => path.matchesGlob(name, glob))) {
    throw new Error(`house/refresh/kinds.ts does not list ${name} under "${kind}"`);
  }
  if (!IS_REFRESHING || isFresh(place, content)) return;
  fs.mkdirSync(path.dirname(place), {recursive: true});
  fs.writeFileSync(place, content);
}

export function expectFresh(kind: KindName, file: string, text: string): void {
  refreshFile(kind, file, text);
  const place = path.resolve(root, file);
  const stored = fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : '';
  expect(text, describeStale(kind, file)).to.equal(stored);
}
