/**
 * Recognises a test that did not run, because one of the student's files does not load.
 *
 * Read next: reports/html/flags.ts, which lists such work; reports/mistakes.ts.
 */
import {BAD_IMPORT, MISSING_FILE, UNREADABLE} from '../../scenario/errors/fault-watch';
import {labNumbered} from '../../scenario/labs';
import type {LabGrade, ScenarioGrade} from '../../grade/model/grade';
import {needsMissingFile} from './missing-files';

/** Earlier versions name no rule, and end with 'nothing in it can run'. */
const CANNOT_LOAD =
  /^.+? cannot load (.+?)(?: — (?:no code in this file|nothing in it) can run\.?)?$/s;
/** Kits before 0.13.0 stored no `isOfLoading`. Their other load errors have one of these claims. */
const FORMER_CLAIM =
  /^The program cannot run: |(?:these tests need it|imports it|needs this file can run)\.$/;

/** This covers a syntax error, a wrong import, a missing export, and a top level that fails. */
export function hasBrokenFile(test: ScenarioGrade): boolean {
  if (test.verdict !== 'failed') return needsMissingFile(test);
  const {isOfLoading, card, rule, reason = ''} = test;
  return isOfLoading === true || card?.brokenFile !== undefined ||
    rule === MISSING_FILE || rule === BAD_IMPORT || readSyntaxError(test) !== undefined ||
    needsMissingFile(test) || FORMER_CLAIM.test(reason);
}

/**
 * Lists the tests that could not judge a lab, because its code does not load. A student who hands
 * in no tests of her own, or no file of some part, has only left that work undone.
 */
export function listUnloadedTests(lab: LabGrade): readonly ScenarioGrade[] {
  return lab.scenarios.filter(test =>
    test.verdict === 'failed' && hasBrokenFile(test) && !needsAbsentPart(test, lab));
}

function needsAbsentPart(test: ScenarioGrade, {lab, missingFiles}: LabGrade): boolean {
  if (missingFiles === undefined || test.rule !== MISSING_FILE) return false;
  const {files = [], parts = []} = labNumbered(lab) ?? {};
  const ofTest = parts.filter(({letter}) => letter === (test.part ?? letter));
  return [files.map(({file}) => file), ...ofTest.map(part => part.files)]
    .some(names => names.length > 0 && names.every(name => missingFiles.includes(name)));
}

/** Returns a text such as 'skeleton/terms.ts:37: Parameter declaration expected'. */
export function readSyntaxError({cause, rule, reason = ''}: ScenarioGrade): string | undefined {
  if (rule === UNREADABLE) return CANNOT_LOAD.exec(reason)?.[1] ?? reason;
  return rule === undefined && cause === 'fault' ? CANNOT_LOAD.exec(reason)?.[1] : undefined;
}
