/**
 * Records how long each of the kit's spec files takes.
 *
 * Each run updates the local record. `.ci/costs` copies that into the committed one.
 * Promises: a damaged record counts as missing. A run of another size than usual records nothing.
 * Read next: spec-processes.ts, which measures the files, and starts the dearest first.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {writeSharedFile} from '../../system/cache-file.js';
import {isLong} from '../../runner/spec-choice';

export interface SpecCost {
  /** This is wall time, while other files ran too. */
  readonly seconds: number;
  /** This includes all child processes. It is absent where cpu-meter.ts cannot count. */
  readonly cpuSeconds?: number | undefined;
}

export type SpecCosts = ReadonlyMap<KitPath, SpecCost>;

export const COMMITTED_COSTS = path.join(root, '.ci/spec-costs.json');
export const LOCAL_COSTS = path.join(buildFolder, 'spec-costs.json');

/** These variables change how much a spec file does. */
const SIZE_VARIABLES = [
  'FULL_SIZE', 'ATTACKS', 'TERM_COUNT', 'JOB_STUDENTS', 'SINGLE_STUDENTS', 'CONTAINER_LAB',
];

/** A file without a record counts as a dear one of its kind, so it starts early. */
const UNKNOWN_SECONDS = {long: 60, quick: 10};

/** Files that took at least so long are named at the end of a run. */
const NAMED_FROM_S = 20;

export function readCosts(record: string): SpecCosts {
  try {
    const entries = Object.entries<SpecCost>(JSON.parse(fs.readFileSync(record, 'utf8')));
    return new Map(entries.every(([, cost]) => isValidCost(cost)) ? entries : []);
  } catch {
    return new Map();
  }
}

function isValidCost({seconds, cpuSeconds = 0}: SpecCost): boolean {
  return [seconds, cpuSeconds].every(figure => Number.isFinite(figure) && figure >= 0);
}

/** Writes one line per file, so that a diff is easy to read. */
export function writeCosts(record: string, costs: SpecCosts): void {
  const toTenths = (_key: string, value: unknown): unknown =>
    (typeof value === 'number' ? Number(value.toFixed(1)) : value);
  const lines = [...costs]
    .map(([file, cost]) => `  ${JSON.stringify(file)}: ${JSON.stringify(cost, toTenths)}`);
  writeSharedFile(record, `{\n${lines.toSorted().join(',\n')}\n}\n`);
}

/** This machine's own figures replace the committed ones. */
export function knownCosts(): SpecCosts {
  return new Map([...readCosts(COMMITTED_COSTS), ...readCosts(LOCAL_COSTS)]);
}

/** Files that did not run keep their figures. */
export function recordCosts(
  measured: SpecCosts, record = LOCAL_COSTS, variables = process.env,
): void {
  if (measured.size === 0 || SIZE_VARIABLES.some(name => variables[name])) return;
  try {
    writeCosts(record, new Map([...readCosts(record), ...measured]));
  } catch {
    // A read-only kit still runs its tests.
  }
}

export function expectedSeconds(file: KitPath, costs: SpecCosts): number {
  return costs.get(file)?.seconds ?? UNKNOWN_SECONDS[isLong(file) ? 'long' : 'quick'];
}

export function describeDearestFiles(costs: SpecCosts): readonly string[] {
  const named = [...costs].filter(([, {seconds}]) => seconds >= NAMED_FROM_S)
    .toSorted(([, a], [, b]) => b.seconds - a.seconds);
  if (named.length === 0) return [];
  const lines = named.map(([file, {seconds, cpuSeconds}]) => {
    const cpu = cpuSeconds === undefined ? '' : ` (${cpuSeconds.toFixed()} CPU s)`;
    return `${seconds.toFixed().padStart(6)} s  ${file}${cpu}`;
  });
  return ['Files that took longest:', ...lines];
}
