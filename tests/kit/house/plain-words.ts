/**
 * Finds names that several exported functions of the harness share.
 *
 * ESLint cannot do this, because it sees one file at a time.
 * Read next: plain-words.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {isOfOwnLab} from '../shipped-labs';

/** Every program that runs in a box exports it. */
const BOOT = 'boot';
/** An export begins its line, so a pattern finds it. Parsing the harness takes seconds. */
const EXPORTED_FUNCTION = /^export (?:async )?function[ *]+([\w$]+)/gm;

export interface PlainWords {
  /** Names that several exported functions have, with how many. */
  readonly sharedNames: Readonly<Record<string, number>>;
}

export function filesOfHarness(): readonly string[] {
  return fs.readdirSync(path.join(root, 'harness'), {recursive: true, encoding: 'utf8'})
    .filter(file => file.endsWith('.ts') && !file.endsWith('.d.ts')).sort()
    .map(file => `harness/${file.split(path.sep).join('/')}`);
}

export function wordsOfHarness(): PlainWords {
  const functionsByName = new Map<string, number>();
  for (const file of filesOfHarness().filter(name => !isOfOwnLab(name))) {
    const text = fs.readFileSync(path.join(root, file), 'utf8');
    // The overloads of a function count once.
    for (const name of new Set([...text.matchAll(EXPORTED_FUNCTION)].map(found => found[1]!))) {
      if (name !== BOOT) functionsByName.set(name, (functionsByName.get(name) ?? 0) + 1);
    }
  }
  const shared = [...functionsByName].filter(([, count]) => count > 1).sort();
  return {sharedNames: Object.fromEntries(shared)};
}
