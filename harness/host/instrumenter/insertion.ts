/**
 * Inserts probes into a compiled file. Limits, coverage, trial edits and values all use this.
 *
 * Promises: the code keeps its lines. Probes that were chosen separately nest correctly. It needs
 * no parser, so a run whose probes are cached loads none.
 * Read next: probe-places.ts, which makes probes; counters.ts, which every run has.
 */
import type {SourceMapMappings} from '@jridgewell/sourcemap-codec';
import {Buffer} from '../surroundings';

/** The name under which counted code finds its `WorkLimit`. */
export const WORK = '$countedWork';

/** A probe is text around a range of the code. An empty range is a single position. */
export interface Probe {
  readonly start: number;
  readonly end: number;
  readonly before: string;
  readonly after: string;
}

interface Insert {
  readonly at: number;
  readonly text: string;
}

const MAP_DATA = ';base64,';

/** @param probes of two probes around the same range, the earlier one is outside. */
export function instrument(code: string, probes: readonly Probe[]): string {
  let instrumented = '';
  let copiedUntil = 0;
  for (const {at, text} of orderedInserts(probes)) {
    instrumented += code.slice(copiedUntil, at) + text;
    copiedUntil = at;
  }
  return instrumented + code.slice(copiedUntil);
}

function orderedInserts(probes: readonly Probe[]): readonly Insert[] {
  const reach = ({start, end}: Probe): number => (start === end ? Number.MAX_SAFE_INTEGER : end);
  const outermostFirst = probes.toSorted((a, b) => a.start - b.start || reach(b) - reach(a));
  const inserts: Insert[] = [];
  const open: Probe[] = [];
  const closeUntil = (position: number): void => {
    for (let last = open.at(-1); last !== undefined && last.end <= position; last = open.at(-1)) {
      inserts.push({at: last.end, text: last.after});
      open.pop();
    }
  };
  for (const probe of outermostFirst) {
    closeUntil(probe.start);
    inserts.push({at: probe.start, text: probe.before});
    open.push(probe);
  }
  closeUntil(Infinity);
  return inserts;
}

/**
 * Returns the code with a source map for its instrumented form.
 *
 * The compiler joins some lines of a statement, so a moved column could name the wrong line.
 */
export function withMovedColumns(code: string, probes: readonly Probe[]): string {
  const dataAt = code.lastIndexOf(MAP_DATA) + MAP_DATA.length;
  if (dataAt < MAP_DATA.length) return code;
  const {decode, encode} =
    require('@jridgewell/sourcemap-codec') as typeof import('@jridgewell/sourcemap-codec');
  const mapText = Buffer.from(code.slice(dataAt), 'base64').toString('utf8');
  const map = JSON.parse(mapText) as {mappings: string};
  const segmentsByLine = decode(map.mappings);
  moveColumns(segmentsByLine, code, orderedInserts(probes));
  map.mappings = encode(segmentsByLine);
  return code.slice(0, dataAt) + Buffer.from(JSON.stringify(map)).toString('base64');
}

/** Inserted text is mapped to the code that follows it. */
function moveColumns(
  segmentsByLine: SourceMapMappings, code: string, inserts: readonly Insert[],
): void {
  let lineStart = 0;
  for (const segments of segmentsByLine) {
    const nextLineStart = code.indexOf('\n', lineStart) + 1;
    const onLine = inserts.filter(({at}) => lineStart <= at && at < nextLineStart);
    for (const segment of segments) {
      const position = lineStart + segment[0];
      for (const {at, text} of onLine) {
        if (at < position) segment[0] += text.length;
      }
    }
    lineStart = nextLineStart;
  }
}
