/**
 * Remembers the student's functions as they were when the tests last passed.
 *
 * Promises: only the diagnosis reads this, so it changes advice and never a verdict.
 * Read next: step-code.ts, which digests the functions; diagnosis/ranking/ranking.ts.
 */
import type {DigestsByFile} from '../progress/records';
import {standingOf} from '../progress/standing';
import type {Unit} from '../progress/units';
import type {History} from '../scenario/diagnosis';
import type {ProgressStore, StoredRecord} from './progress-store';
import {listWorkFiles} from './step-code';

interface UnitFiles {
  readonly unit: Unit;
  readonly files: DigestsByFile;
}

interface FailedStep extends UnitFiles {
  readonly step: number;
  /** True if the student has named a step with --step. */
  readonly isStepAsked: boolean;
}

/** Notes the functions of the unit's steps, up to the first step that is not done. */
export function withPassedFunctions(
  record: StoredRecord, store: ProgressStore, {unit, files}: UnitFiles,
): StoredRecord {
  let lastDone: number | undefined;
  for (const {step, total, state, isOutdated} of standingOf(unit, record, files).steps) {
    if (total === 0) continue;
    if (state !== 'done' || isOutdated) break;
    lastDone = step.number;
  }
  if (lastDone === undefined) return record;
  const brokenFiles = listBrokenFiles(store, unit);
  const digests = Object.entries(store.stepCode.digestFunctions(files, {unit, step: lastDone}))
    .filter(([key]) => !brokenFiles.some(file => key.startsWith(`${file} `)));
  return {...record, passedFunctions: {...record.passedFunctions, ...Object.fromEntries(digests)}};
}

/** A unit can pass although an edit has broken an earlier one. That edit must stay a change. */
function listBrokenFiles(store: ProgressStore, unit: Unit): readonly string[] {
  const ownFiles = listWorkFiles(unit);
  return store.units.slice(0, store.units.indexOf(unit))
    .filter(earlier => store.standing(earlier).brokenSteps.length > 0)
    .flatMap(listWorkFiles)
    .filter(file => !ownFiles.includes(file));
}

/** Undefined if the student has neither named a step nor passed one. */
export function readHistory(store: ProgressStore, failed: FailedStep): History | undefined {
  const {unit, step, files, isStepAsked} = failed;
  const passed = [...store.records.values()].map(record => record.passedFunctions)
    .filter(digests => digests !== undefined);
  if (passed.length === 0 && !isStepAsked) return undefined;
  const unchanged = Object.entries(store.stepCode.digestFunctions(files))
    .filter(([key, digest]) => passed.some(digests => digests[key] === digest))
    .map(([key]) => key);
  // A step that was done lacks no code. An edit has broken it.
  const wasDone = store.standing(unit).passedSteps.includes(step);
  const ofStep = wasDone ? [] : store.stepCode.listFunctionsOfStep(files, {unit, step});
  return {ofStep: new Set(ofStep), unchanged: new Set(unchanged)};
}
