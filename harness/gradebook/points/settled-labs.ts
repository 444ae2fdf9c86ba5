/**
 * Settles each grading of a lab once per policy. A command settles its class several times.
 *
 * Promises: the points equal those of `labGrade`. Students share one object for each test that did
 * not fail, so nobody may change a result.
 * Read next: settle-lab.ts; student-grade.ts.
 */
import {CommonValues} from '../journal/common-values';
import type {LabFound} from '../../grade/model/found';
import type {LabGrade} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import {findMissingFiles, withMissingFiles} from './missing-files';
import {labGrade} from './settle-lab';

interface SettledLabs {
  readonly common: CommonValues;
  /** The inner key has the lab's other fields. Students who pass a lab share its `scenarios`. */
  readonly grades: WeakMap<LabFound['scenarios'], Map<string, LabGrade>>;
}

const byPolicy = new WeakMap<Policy, SettledLabs>();
/** Each reading of a journal has its own objects for the same policy. */
const byPolicyText = new Map<string, SettledLabs>();

/** @param taken has the names of the graded files, if they are known. */
export function sharedLabGrade(
  found: LabFound, policy: Policy, taken?: readonly string[],
): LabGrade {
  const {common, grades} = settledUnder(policy);
  const {scenarios, checksum, ...others} = found;
  const missingFiles = taken === undefined ? [] : findMissingFiles(found, taken);
  const key = JSON.stringify([others, checksum === undefined, missingFiles]);
  const byKey = grades.get(scenarios) ?? new Map<string, LabGrade>();
  grades.set(scenarios, byKey);
  let grade = byKey.get(key);
  if (grade === undefined) {
    grade = withSharedTests(withMissingFiles(labGrade(found, policy), missingFiles), common);
    byKey.set(key, grade);
  }
  return checksum === undefined ? grade : {...grade, checksum};
}

function withSharedTests({earlierStage, ...lab}: LabGrade, common: CommonValues): LabGrade {
  const scenarios =
    lab.scenarios.map(test => (test.verdict === 'failed' ? test : common.shareNamed(test)));
  if (earlierStage === undefined) return {...lab, scenarios};
  return {...lab, scenarios, earlierStage: withSharedTests(earlierStage, common)};
}

function settledUnder(policy: Policy): SettledLabs {
  let settled = byPolicy.get(policy);
  if (settled === undefined) {
    const text = JSON.stringify(policy);
    settled = byPolicyText.get(text) ?? {common: new CommonValues(), grades: new WeakMap()};
    byPolicyText.set(text, settled);
    byPolicy.set(policy, settled);
  }
  return settled;
}
