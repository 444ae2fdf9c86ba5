/**
 * The text of what students read, as sentences are looked for in it.
 *
 * Read next: permissions.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {Sentence} from './freedom';

/** Without the breaks of its lines, and without the stars of comments. */
export function textOfPage(page: string): string {
  return inOneLine(fs.readFileSync(path.join(root, page), 'utf8'));
}

export function stands({page, says}: Sentence): boolean {
  return textOfPage(page).includes(inOneLine(says));
}

/** Sentences of a page's "Rules" that say `may`. */
export function permissionsOn(page: string): readonly string[] {
  const [, rules = ''] = /^## Rules\n([^]*?)(?=^## |(?![^]))/m
    .exec(fs.readFileSync(path.join(root, page), 'utf8').replaceAll('\r\n', '\n')) ?? [];
  return rules.split(/^- /m).flatMap(rule => inOneLine(rule).trim().split(/(?<=[.:]) (?=[A-Z])/))
    .filter(sentence => /\bmay\b/.test(sentence));
}

/** Sentences anywhere in a page or in a file's comments that say `you may` or `you need not`. */
export function offersOn(page: string): readonly string[] {
  const sentences = textOfPage(page).split(/(?<=[.:]) (?=[A-Z*-])/);
  return sentences.filter(sentence => /\byou (?:may|need not)\b/i.test(sentence));
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+(?:\*\s+)?/g, ' ');
}
