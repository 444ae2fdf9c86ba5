/**
 * Stores each run under version 3 of the rules, or a later one, with schema 10.
 *
 * Kits before 0.9.0 do not check `rulesVersion`, and would settle such a journal by their own
 * rules. They do refuse a newer schema. The line's own schema still says how it is read.
 * Read next: journal-lines.ts.
 */
import {hasRules3} from '../points/policy';
import type {Policy} from '../points/policy';

const FENCE_SCHEMA = 10;

interface StoredLine {
  readonly kind: string;
  readonly schema?: number;
  readonly fencedSchema?: number;
  readonly policy?: Pick<Policy, 'rulesVersion'>;
}

export function fenced(line: StoredLine): object {
  const {kind, schema, policy = {}} = line;
  if (kind !== 'run' || !hasRules3(policy)) return line;
  return {...line, schema: FENCE_SCHEMA, fencedSchema: schema};
}

export function unfenced<Line extends StoredLine>(stored: Line): Line {
  if (stored.schema !== FENCE_SCHEMA || stored.fencedSchema === undefined) return stored;
  const {fencedSchema, ...line} = stored;
  return {...line, schema: fencedSchema} as Line;
}
