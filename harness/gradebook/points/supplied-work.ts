/**
 * Finds the labs and parts whose points are in doubt because they have code in a broken lab's file.
 *
 * A stand-in replaces a whole file, and a part may continue in an earlier lab's file. The kit
 * cannot tell which of the two has a mistake. So the stand-in may cure the part's own mistake, and
 * the earlier lab's mistake may fail a direct test of the file, which is never rerun. In any lab, a
 * test may fail on a stand-in only because that cannot keep a member that the student has added.
 * A part may also test an earlier part's files further. A stand-in then cures mistakes that cost
 * nothing in the earlier part.
 * Promises: pure. The points still count. Gradings before schema 8 do not say what was replaced.
 * Read next: grade/engine/stand-ins.ts; commands/items/guess-items.ts, which lists them.
 */
import {definedFields} from '../../host/json';
import {allLabs} from '../../scenario/labs';
import type {LabPart} from '../../scenario/labs';
import {versionsOf} from '../journal/versions';
import type {LabFound, ScenarioFound} from '../../grade/model/found';
import {roundPoints} from '../../grade/model/grade';
import type {Grade, LabGrade} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import type {ClassGrades} from './class-grades';
import {labGrade} from './settle-lab';
import {comesBefore, findRepeatedFailures} from '../../grade/model/stand-in-runs';

export interface SuppliedWork {
  readonly submission: string;
  readonly checksum: string;
  readonly lab: number;
  readonly part: string;
  readonly files: readonly string[];
  /** The points that the part won on stand-ins, before any penalty for lateness. */
  readonly gain: number;
  readonly notRerunCount: number;
  /** The number of tests that fail on stand-ins too, but not in the same way. */
  readonly changedCount: number;
  /** The number of tests that may need an addition which a stand-in cannot keep. */
  readonly lackingCount: number;
}

type Part = Pick<LabPart, 'goesOnIn' | 'testsFurther'> & {readonly letter?: string};

const WHOLE_LAB: Part = {};

export function findSuppliedWork({grades, standingOf, run}: ClassGrades): readonly SuppliedWork[] {
  if (run.policy.standIns === false) return [];
  return grades.flatMap(grade => grade.labs.flatMap(graded => {
    const {lab, checksum, brokenEarlier} = graded;
    const parts = allLabs().find(({number}) => number === lab)?.parts ?? [WHOLE_LAB];
    if (brokenEarlier === undefined || checksum === undefined) return [];
    if (isChecked(grade, graded)) return [];
    const {handIns} = standingOf(grade);
    // Listing the versions is slow, and a marking page asks this for the whole class.
    const hasAnyDoubt = handIns.flatMap(({labs}) => labs)
      .filter(result => result.lab === lab)
      .some(result => parts.some(part => findDoubt(result, part, run.policy) !== undefined));
    if (!hasAnyDoubt) return [];
    const found = versionsOf(handIns).flat()
      .map(version => version.found)
      .findLast(candidate => candidate.lab === lab && candidate.checksum === checksum);
    if (found === undefined) return [];
    return parts.flatMap(part => {
      const doubt = findDoubt(found, part, run.policy);
      return doubt === undefined ? [] : {submission: grade.submission, checksum, lab, ...doubt};
    });
  }));
}

/** Staff name the checksum, so a mark on something else or on other files settles nothing. */
function isChecked({adjustments = [], comments = [], override}: Grade, graded: LabGrade): boolean {
  if (override !== undefined) return true;
  const texts = [
    ...adjustments.filter(({lab}) => lab === graded.lab).map(({reason}) => reason),
    ...comments.filter(({lab}) => lab === graded.lab).map(({text}) => text),
  ];
  return texts.some(text => text.includes(graded.checksum!));
}

function findDoubt(
  found: LabFound, {letter, goesOnIn = [], testsFurther = []}: Part, policy: Policy,
): Omit<SuppliedWork, 'submission' | 'checksum' | 'lab'> | undefined {
  const scenarios = found.scenarios.filter(test => test.part === letter);
  const brokenFiles = (found.brokenEarlier ?? [])
    .filter(broken => comesBefore(broken, found.lab, definedFields({part: letter})))
    .flatMap(({files}) => files);
  const sharedFiles = [...goesOnIn, ...testsFurther].filter(file => brokenFiles.includes(file));
  const isShared = goesOnIn.some(file => brokenFiles.includes(file));
  const counts = {
    gain: sharedFiles.length > 0 ? countGain(found, letter, policy) : 0,
    notRerunCount: isShared ? countNotRerun(scenarios) : 0,
    changedCount: isShared ? countChangedFailures({...found, scenarios}) : 0,
    lackingCount: countLacking(found, letter, policy),
  };
  if (Object.values(counts).every(count => count === 0)) return undefined;
  const files = counts.lackingCount > 0 ? [...new Set(brokenFiles)] : sharedFiles;
  return {part: letter ?? '', files, ...counts};
}

/** An unwritten function may be the earlier lab's, so it counts once the part passes a test. */
function countNotRerun(tests: readonly ScenarioFound[]): number {
  const isBegun = tests.some(test => (test.stoodIn ?? test).verdict === 'passed');
  return tests
    .filter(({stoodIn}) => stoodIn === undefined)
    .filter(({verdict}) => verdict === 'failed' || (isBegun && verdict === 'not written'))
    .length;
}

function countChangedFailures(found: LabFound): number {
  const repeated = findRepeatedFailures(found);
  return found.scenarios
    .filter(test => test.stoodIn?.verdict === 'failed' && !repeated.has(test))
    .length;
}

/** Returns 0 if the lab would earn no more, even if all those tests passed on stand-ins. */
function countLacking(found: LabFound, letter: Part['letter'], policy: Policy): number {
  const lacking = found.scenarios
    .filter(test => test.part === letter)
    .filter(test => test.stoodIn?.lacksMember ?? test.stoodIn?.mayLackChange);
  if (lacking.length === 0) return 0;
  const stoodIn = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
  const scenarios = found.scenarios.map(test => lacking.includes(test) ? {...test, stoodIn} : test);
  const atBest = labGrade({...found, scenarios}, policy);
  return atBest.points > labGrade(found, policy).points ? lacking.length : 0;
}

function countGain(found: LabFound, letter: Part['letter'], policy: Policy): number {
  const scenarios = found.scenarios.map(test => {
    const {stoodIn: _stoodIn, ...own} = test;
    return test.part === letter ? own : test;
  });
  const withoutStandIns = labGrade({...found, scenarios}, policy);
  return roundPoints(labGrade(found, policy).points - withoutStandIns.points);
}
