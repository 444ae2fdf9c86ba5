/**
 * Types a version of docs/first-term.md into today's kit, and compares what the page shows.
 *
 * Read next: terminal-session.ts.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {marked} from 'marked';
import type {Tokens} from 'marked';
import fs from 'node:fs';
import path from 'node:path';
import {expectQuoted, runInTerminal, splitWords} from './terminal-session';

/**
 * Each block of commands must have a block with its output after it.
 * @param home is an empty folder, which gets `clone/` and `tutorial/`.
 */
export async function typeTutorial(page: string, home: string): Promise<void> {
  const blocks = marked.lexer(page).filter(token => token.type === 'code') as Tokens.Code[];
  let folder = path.join(home, 'clone');
  fs.mkdirSync(folder);
  while (blocks.length > 0) {
    const [typed, output] = blocks.splice(0, 2);
    expect([typed?.lang, output?.lang], typed?.text).to.deep.equal(['', 'text']);
    let screen = '';
    for (const line of typed!.text.split('\n')) {
      const [first, second, ...words] = splitWords(line);
      if (first === 'cd') {
        folder = path.resolve(folder, second!);
        continue;
      }
      expect([first, second]).to.deep.equal(['npx', 'flotilla']);
      if (words[1] === 'release') words.push('--no-proof');
      screen += await runInTerminal(words, {folder, quoted: output!.text});
    }
    expectQuoted(screen, output!.text);
  }
}

export function expectTotalsOfPage(page: string, home: string): void {
  const text = fs.readFileSync(path.join(home, 'tutorial/course/results/totals.csv'), 'utf8');
  const totals = parse<Record<string, string>>(text, {columns: true});
  expect(readTable(page, 'student name'))
    .to.deep.equal(totals.map(row => [row['student name'], row['total'], row['note']]));
}

export function readTable(page: string, firstTitle: string): string[][] {
  const tables = marked.lexer(page).filter(token => token.type === 'table') as Tokens.Table[];
  const {rows} = tables.find(({header}) => header[0]!.text === firstTitle)!;
  return rows.map(row => row.map(({text}) => text));
}
