/**
 * Keeps the counters of each compiled text, so that a file is parsed only after it has changed.
 *
 * Read next: counters.ts.
 */
import {withoutSourceMap} from '../loading/source-scan';
import {fileSystem, path, root, scripts} from '../surroundings';
import type {Probe} from './insertion';

/** The grader writes a file with this ending beside a .ts file, because a sandbox has no cache. */
export const COUNTERS_ENDING = '.counters';

const CHEAP_CHARACTERS_MAX = 200_000;

const MAKERS = ['counters.ts', 'probe-places.ts', 'insertion.ts'];
const makerTexts: string[] = [];

/** @throws SyntaxError */
export function cachedCounters(file: string, compiled: string): readonly Probe[] {
  const beside = file + COUNTERS_ENDING;
  if (fileSystem.exists(beside)) return JSON.parse(fileSystem.readText(beside)) as Probe[];
  if (makerTexts.length === 0) {
    const folder = path.join(root, 'harness/host/instrumenter');
    makerTexts.push(...MAKERS.map(name => fileSystem.readText(path.join(folder, name))));
  }
  const code = withoutSourceMap(compiled);
  return JSON.parse(scripts.cached([...makerTexts, code], () => countersText(code))) as Probe[];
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
