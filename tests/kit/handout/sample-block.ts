/**
 * The block of a page that shows output of the kit: cut to what the page explains, and compared.
 *
 * Read next: page-samples.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {allLabs, folderOf} from '../../../harness/scenario/labs';
import {expectFresh} from '../house/refresh/fresh-files';
import {allMutants} from '../mutants/lay-over';
import type {Mutant} from '../mutants/mutant';
import type {Shown} from './page-samples';

export function readKit(...parts: readonly string[]): string {
  return fs.readFileSync(path.join(root, ...parts), 'utf8');
}

export function mutantNamed(id: string, page: string): Mutant {
  const mutant = allMutants().find(one => one.id === id && isAbout(one.lab, page));
  if (mutant === undefined) throw new Error(`there is no mutant ${id} for ${page}`);
  return mutant;
}

/** HANDOUT.md is about all labs. */
function isAbout(number: number, page: string): boolean {
  const lab = allLabs().find(one => one.number === number)!;
  return !page.startsWith('labs/') || page.startsWith(`labs/${folderOf(lab)}/`);
}

/** @param behind Text of the page that ends where the block's output begins. */
export function expectShown(page: string, behind: RegExp, lines: readonly string[]): void {
  const text = readKit(page);
  const place = behind.exec(text);
  if (place === null) throw new Error(`${page} has no place for the sample: ${behind}`);
  const from = place.index + place[0].length;
  const to = text.indexOf('```', from);
  const sample = `${lines.join('\n')}\n`;
  expectFresh('samples', page, text.slice(0, from) + sample + text.slice(to));
}

/** The lines to show, with `…` in place of those between them; an empty line stays one. */
export function excerpt(lines: readonly string[], shown: readonly Shown[]): readonly string[] {
  const taken: string[] = [];
  let next = 0;
  const find = (words: string, from: number): number => {
    const at = lines.findIndex((line, n) => n >= from && line.includes(words));
    if (at < 0) throw new Error(`no line behind line ${from} has "${words}":\n${lines.join('\n')}`);
    return at;
  };
  for (const range of shown) {
    const [first, last] = typeof range === 'string' ? [range, range] : range;
    const from = find(first, next);
    const to = find(last, from);
    const between = lines.slice(next, from);
    if (taken.length > 0 && between.length > 0) {
      taken.push(between.every(line => line === '') ? '' : '…');
    }
    taken.push(...lines.slice(from, to + 1));
    next = to + 1;
  }
  return taken;
}
