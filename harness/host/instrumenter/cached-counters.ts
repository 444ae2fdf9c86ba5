/**
 * Keeps the counters of each compiled text, so that a file is parsed only after it has changed.
 *
 * Read next: counters.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {cachedOnDisk} from '../register.js';
import {withoutSourceMap} from '../source-scan';
import type {Probe} from './insertion';

/** The grader writes a file with this ending beside a .ts file, because a sandbox has no cache. */
export const COUNTERS_ENDING = '.counters';

const CHEAP_CHARACTERS_MAX = 200_000;

const MAKERS = ['counters.ts', 'probe-places.ts', 'insertion.ts'];
const makerTexts: string[] = [];

/** @throws SyntaxError */
export function cachedCounters(file: string, compiled: string): readonly Probe[] {
  const beside = file + COUNTERS_ENDING;
  if (fs.existsSync(beside)) return JSON.parse(fs.readFileSync(beside, 'utf8')) as Probe[];
  if (makerTexts.length === 0) {
    makerTexts.push(...MAKERS.map(name => fs.readFileSync(path.join(__dirname, name), 'utf8')));
  }
  const code = withoutSourceMap(compiled);
  return JSON.parse(cachedOnDisk([...makerTexts, code], () => countersText(code))) as Probe[];
}

/** Returns undefined for code that is huge or cannot be parsed. Its box then deals with it. */
export function countersIfCheap(compiled: string): string | undefined {
  if (compiled.length > CHEAP_CHARACTERS_MAX) return undefined;
  try {
    return countersText(withoutSourceMap(compiled));
  } catch {
    return undefined;
  }
}

function countersText(code: string): string {
  const {countersFor} = require('./counters') as typeof import('./counters');
  return JSON.stringify(countersFor(code));
}
