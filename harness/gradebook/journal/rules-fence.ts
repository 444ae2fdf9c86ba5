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
import {RULES_VERSION, withStoredRules} from './former-rules';

/**
 * A line's own rules decide its fence, so it keeps that fence when it is stored again. The newest
 * entry is first, and holds for all later rules too.
 */
const FENCE_SINCE_RULES = [{rules: 5, fence: 14}, {rules: 3, fence: 12}] as const;
const STEP_POINTS_FENCE = 12;
const FENCES: readonly (number | undefined)[] =
  [10, 11, ...FENCE_SINCE_RULES.map(({fence}) => fence)];

interface StoredLine {
  readonly kind: string;
  readonly schema?: number;
  readonly fencedSchema?: number;
  readonly policy?: Policy;
  readonly formerRules?: number;
}

export function fenced(line: StoredLine): object {
  const {kind, schema, policy, formerRules = RULES_VERSION} = line;
  if (kind !== 'run' || policy === undefined) return line;
  const run = withStoredRules({...line, policy});
  const fence = FENCE_SINCE_RULES.find(({rules}) => formerRules >= rules)?.fence ??
    (policy.stepPoints?.length ? STEP_POINTS_FENCE : undefined);
  return fence === undefined ? run : {...run, schema: fence, fencedSchema: schema};
}

export function unfenced<Line extends StoredLine>(stored: Line): Line {
  if (!FENCES.includes(stored.schema) || stored.fencedSchema === undefined) return stored;
  const {fencedSchema, ...line} = stored;
  return {...line, schema: fencedSchema} as Line;
}
