/**
 * Turns a JSON schema into a function that checks values against it.
 *
 * Loading ajv and compiling a schema take much longer than checking a policy. So the generated code
 * is kept on disk, and is made again when the schema, the formats' names, ajv or this file changes.
 * Read next: policy-file.ts.
 */
import type {ValidateFunction} from 'ajv';
import fs from 'node:fs';
import vm from 'node:vm';
import {cachedOnDisk} from '../../host/register.js';

/** Checks of strings, by the name that a schema gives under `format`. */
type FormatChecks = Readonly<Record<string, (text: string) => boolean>>;

/** The validator reports all errors, each with its value and its part of the schema. */
export function compileValidator(schema: object, formats: FormatChecks): ValidateFunction {
  const {version} = require('ajv/package.json') as {readonly version: string};
  const inputs = [
    fs.readFileSync(__filename, 'utf8'), version, JSON.stringify([schema, Object.keys(formats)]),
  ];
  const code = cachedOnDisk(inputs, () => generateCode(schema, formats));
  const generated: {exports?: ValidateFunction} = {};
  const run = vm.compileFunction(code, ['module', 'require', 'formats']) as
    (module: object, load: NodeJS.Require, checks: FormatChecks) => void;
  run(generated, require, formats);
  return generated.exports!;
}

function generateCode(schema: object, formats: FormatChecks): string {
  const {Ajv, Name} = require('ajv') as typeof import('ajv');
  const standalone = require('ajv/dist/standalone') as typeof import('ajv/dist/standalone');
  const ajv = new Ajv({
    allErrors: true, verbose: true, formats, code: {source: true, formats: new Name('formats')},
    // The kit's tests check the schema itself.
    validateSchema: false,
  });
  return standalone.default(ajv, ajv.compile(schema));
}
