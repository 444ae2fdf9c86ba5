/**
 * Tells the diagnosis which functions the student has worked on since the tests last passed.
 *
 * Promises: only the diagnosis reads this, so it changes advice and never a verdict.
 * Read next: progress-store.ts, which notes the passed functions;
 * feedback/diagnosis/ranking/ranking.ts.
 */
import type {DigestsByFile} from '../feedback/progress/records';
import type {Unit} from '../feedback/progress/units';
import type {History} from '../scenario/diagnosis';
import type {ProgressStore} from './progress-store';

interface FailedStep {
  readonly unit: Unit;
  readonly files: DigestsByFile;
  readonly step: number;
  /** True if the student has named a step with --step. */
  readonly isStepAsked: boolean;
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
