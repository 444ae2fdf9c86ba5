/**
 * The text of what students read, as sentences are looked for in it.
 *
 * Read next: permissions.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {Sentence} from './freedom';

const FOLD = /<summary>What the tests allow<\/summary>([^]*?)<\/details>/g;

/** Without the breaks of its lines, and without the stars of comments. */
function textOfPage(page: string): string {
  return inOneLine(readPage(page));
}

export function stands({page, says}: Sentence): boolean {
  return textOfPage(page).includes(inOneLine(says));
}

/** Sentences of a page's "Rules" that say `may`. */
export function permissionsOn(page: string): readonly string[] {
  const [, rules = ''] = /^## Rules\n([^]*?)(?=^## |(?![^]))/m.exec(readPage(page)) ?? [];
  return rules.split(/^- /m).flatMap(rule => inOneLine(rule).trim().split(/(?<=[.:]) (?=[A-Z])/))
    .filter(sentence => /\bmay\b/.test(sentence));
}

/** The bullets of a page's folds "What the tests allow", and any other paragraph in them. */
export function bulletsOn(page: string): readonly string[] {
  const folds = [...readPage(page).matchAll(FOLD)].map(([, inside = '']) => inside);
  return folds.flatMap(fold => fold.split(/^- |\n\n/m))
    .map(bullet => inOneLine(bullet).trim())
    .filter(bullet => bullet !== '');
}

/** Sentences outside those folds, or in a file's comments, that say `you may` or `you need not`. */
export function offersOn(page: string): readonly string[] {
  const sentences = inOneLine(readPage(page).replaceAll(FOLD, '')).split(/(?<=[.:]) (?=[A-Z*-])/);
  return sentences.filter(sentence => /\byou (?:may|need not)\b/i.test(sentence));
}

function readPage(page: string): string {
  return fs.readFileSync(path.join(root, page), 'utf8').replaceAll('\r\n', '\n');
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+(?:\*\s+)?/g, ' ');
}
