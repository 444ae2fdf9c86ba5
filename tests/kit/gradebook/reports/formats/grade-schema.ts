/**
 * The JSON Schema of a grade, and what a value has that it does not allow.
 *
 * Read next: schema.long.spec.ts; ../../commands/grade/samples.long.spec.ts, for grades as the
 * engine makes them.
 */
import Ajv from 'ajv/dist/2020';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';

export interface Definition {
  readonly properties?: Readonly<Record<string, Definition>>;
  readonly required?: readonly string[];
  readonly description?: string;
  readonly additionalProperties?: boolean;
  readonly enum?: readonly unknown[];
  readonly items?: Definition;
  readonly $defs?: Readonly<Record<string, Definition>>;
}

const file = path.join(root, 'harness/grade/reports/formats/result.schema.json');
const text = fs.readFileSync(file, 'utf8');
export const schema = JSON.parse(text) as Definition;

/** The published schema allows any field. The kit itself writes only those that it describes. */
const closedSchema = JSON.parse(text, (_key, value: Definition | null) =>
  (value?.properties === undefined ? value : {...value, additionalProperties: false})) as object;

/** Returns a function that lists the schema's complaints about a value. */
export function validatorFor(definition: object): (value: unknown) => readonly string[] {
  const ajv = new Ajv({allErrors: true, strict: true, allowUnionTypes: true});
  const validate = ajv.compile(definition);
  return value => {
    validate(value);
    return (validate.errors ?? []).map(({instancePath, message, params}) =>
      `${instancePath} ${message} ${JSON.stringify(params)}`);
  };
}

/** None for a grade. */
export const problemsOf = validatorFor(closedSchema);
