/**
 * Tells the loss of a key named __proto__ from every other loss. The usual hand-written deep copy
 * drops that key. This fails the tests that have the key, under a rule that brings no cap.
 *
 * Promises: the key is blamed only if the whole test passes when the key has another name. A test
 * that passes runs once.
 * Read next: harness/guests/awkward-values.ts.
 */
import type {Json} from '#raft';
import {PROTO_KEY, withProtoKeyRenamed} from '../../harness/guests/awkward-values';
import {isRecord} from '../../harness/host/json';
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Scene} from '../../harness/scenario';
import {shortJson} from '../../harness/scenario/extremes';
import {LabFailure} from '../../harness/world/lab-failure';
import type {CodeName, Comparison, Fact, FailureParts} from '../../harness/world/lab-failure';

export interface ValueTest {
  readonly values: readonly Json[];
  /** The functions that copy the values, if the test can tell. */
  readonly functions?: readonly CodeName[];
}

type ValueSteps = (scene: Scene, values: readonly Json[]) => Promise<void>;

/** Assigning an object to the key sets the prototype, and a box refuses that with these words. */
const REPLACED_PROTOTYPE = 'an object whose __proto__ was replaced';
const PASSES_RENAMED: Fact = {who: 'the test', what: 'passes if this key has another name'};

/** Runs a test's steps with values of which some have a key named __proto__. @throws LabFailure */
export async function runWithValues(
  scene: Scene, {values, functions}: ValueTest, steps: ValueSteps,
): Promise<void> {
  if (!values.some(hasProtoKey)) return steps(scene, values);
  const firstLoss = await findKeyLoss(steps(scene, values));
  if (firstLoss === undefined) return;

  // The lost key ended the steps early, so it may hide a worse mistake.
  const runAgain = (some: readonly Json[]): Promise<void> =>
    scene.again(other => steps(other, some));
  await runAgain(values.map(withProtoKeyRenamed));

  // Each value with the key also runs alone, because a failure shows only its first difference.
  let failure = describeKeyLoss(firstLoss, functions);
  for (const value of values.filter(hasProtoKey)) {
    const loss = await findKeyLoss(runAgain([value]));
    if (loss === undefined) continue;
    const facts = [{who: 'the value', what: shortJson(value)}, PASSES_RENAMED];
    failure = {...describeKeyLoss(loss, functions), facts};
  }
  throw new LabFailure(failure);
}

function hasProtoKey(value: Json): boolean {
  return !isDeepStrictEqual(value, withProtoKeyRenamed(value));
}

/** Returns the failure of a run if the lost key can explain it. Any other failure is thrown. */
async function findKeyLoss(run: Promise<void>): Promise<FailureParts | undefined> {
  try {
    await run;
    return undefined;
  } catch (error) {
    if (error instanceof LabFailure && fitsKeyLoss(error.parts)) return error.parts;
    throw error;
  }
}

function fitsKeyLoss(parts: FailureParts): boolean {
  const {claim, facts = [], compared} = parts;
  const texts = [claim, ...facts.map(fact => fact.what)];
  if (texts.some(text => text.includes(REPLACED_PROTOTYPE))) return true;
  if (compared !== undefined) return differsFirstByKey(compared);
  // Some checks say that data was changed, but do not give the two values.
  const {protectedBy} = require('../../harness/scenario/protection') as
    typeof import('../../harness/scenario/protection');
  return protectedBy(parts) === 'data';
}

function differsFirstByKey({actual, expected}: Comparison): boolean {
  if (Array.isArray(actual) && Array.isArray(expected)) {
    if (actual.length !== expected.length) return false;
    const position = actual.findIndex((part, n) => !isDeepStrictEqual(part, expected[n]));
    if (position === -1) return false;
    return differsFirstByKey({actual: actual[position], expected: expected[position]});
  }
  // If two servers are compared, either of them may have lost the key.
  return isCopyWithoutKey(actual, expected) || isCopyWithoutKey(expected, actual);
}

function isCopyWithoutKey(copy: unknown, original: unknown): boolean {
  return isDeepStrictEqual(copy, withoutKey(original, {keepsItsFields: false})) ||
    isDeepStrictEqual(copy, withoutKey(original, {keepsItsFields: true}));
}

/** A second copy with `for…in` takes the fields under the lost key for the object's own. */
function withoutKey(value: unknown, options: {readonly keepsItsFields: boolean}): unknown {
  if (Array.isArray(value)) return value.map(part => withoutKey(part, options));
  if (!isRecord(value)) return value;
  const fields: [string, unknown][] = [];
  for (const [key, field] of Object.entries(value)) {
    if (key !== PROTO_KEY) fields.push([key, withoutKey(field, options)]);
    else if (options.keepsItsFields && isRecord(field)) fields.push(...Object.entries(field));
  }
  return Object.fromEntries(fields);
}

function describeKeyLoss(
  {code, compared}: FailureParts, functions?: readonly CodeName[],
): FailureParts {
  return {
    kind: 'contract',
    rule: 'keeps-a-key-named-proto',
    claim: 'Your code lost a key named __proto__ — a copy of a value must keep all its keys.',
    facts: [PASSES_RENAMED],
    compared,
    why: {
      source: 'harness/raft/messages.ts',
      text: 'A command or a message may be any JSON value, and any string may be a key in it.',
    },
    hint: 'Do you copy objects with `copy[key] = value` or Object.assign? Neither creates a key ' +
      'named __proto__. structuredClone(value) makes a deep copy that keeps it.',
    ...code === undefined ? {} : {code},
    ...functions === undefined ? {namesItsMistake: true} : {functions},
  };
}
