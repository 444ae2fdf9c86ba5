/**
 * Stores a run with a newer schema, because older kits would report other totals for it.
 *
 * Kits before 0.9.0 do not check `rulesVersion`, and kits before 0.10.0 ignore a stored
 * `stepPoints`. Kits before 0.12.0 give a 0 without a witness, and kits before 0.14.0 let a
 * column ignore its lab. But all refuse a newer schema. The line's own schema still says how it is
 * read.
 * Read next: journal-lines.ts.
 */
import type {Policy} from '../../grade/model/policy';
import {withStoredRules} from './former-rules';

const FENCE = 14;
/** A line of earlier rules keeps the fence that it had when it is stored again. */
const FORMER_FENCE = 12;
const FIRST_FENCED_RULES = 3;
const FENCES: readonly (number | undefined)[] = [10, 11, FORMER_FENCE, FENCE];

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
  if (formerRules === undefined) return {...run, schema: FENCE, fencedSchema: schema};
  const needsFence = formerRules >= FIRST_FENCED_RULES || Boolean(policy.stepPoints?.length);
  return needsFence ? {...run, schema: FORMER_FENCE, fencedSchema: schema} : run;
}

export function unfenced<Line extends StoredLine>(stored: Line): Line {
  if (!FENCES.includes(stored.schema) || stored.fencedSchema === undefined) return stored;
  const {fencedSchema, ...line} = stored;
  return {...line, schema: fencedSchema} as Line;
}
