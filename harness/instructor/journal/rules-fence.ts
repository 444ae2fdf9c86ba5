/**
 * Stores a run with a newer schema if older kits would misread its policy.
 *
 * Kits before 0.9.0 do not check `rulesVersion`, and kits before 0.10.0 ignore a stored
 * `stepPoints`. Both would report other totals, but they refuse a newer schema. The line's own
 * schema still says how it is read.
 * Read next: journal-lines.ts.
 */
import type {Policy} from '../points/policy';
import {withStoredRules} from './former-rules';

const RULES_3_SCHEMA = 10;
const STEP_POINTS_SCHEMA = 11;

interface StoredLine {
  readonly kind: string;
  readonly schema?: number;
  readonly fencedSchema?: number;
  readonly policy?: Policy;
  readonly formerRules?: number;
}

export function fenced(line: StoredLine): object {
  const {kind, schema, policy, formerRules} = line;
  if (kind !== 'run' || policy === undefined) return line;
  const run = withStoredRules({...line, policy});
  if (policy.stepPoints?.length) return {...run, schema: STEP_POINTS_SCHEMA, fencedSchema: schema};
  return formerRules === undefined ? {...run, schema: RULES_3_SCHEMA, fencedSchema: schema} : run;
}

export function unfenced<Line extends StoredLine>(stored: Line): Line {
  const isFence = stored.schema === RULES_3_SCHEMA || stored.schema === STEP_POINTS_SCHEMA;
  if (!isFence || stored.fencedSchema === undefined) return stored;
  const {fencedSchema, ...line} = stored;
  return {...line, schema: fencedSchema} as Line;
}
