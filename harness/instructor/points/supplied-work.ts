/**
 * Finds the parts whose points are in doubt because a stand-in replaced some of their own code.
 *
 * A stand-in replaces a whole file, and a part may continue in an earlier lab's file. The kit
 * cannot tell which of the two has a mistake. So the stand-in may cure the part's own mistake, and
 * the earlier lab's mistake may fail a direct test of the file, which is never rerun.
 * Promises: pure. The points still count. Gradings before schema 8 do not say what was replaced.
 * Read next: grader/engine/stand-ins.ts; commands/guess-matters.ts, which lists them.
 */
import {allLabs} from '../../scenario/labs';
import type {LabPart} from '../../scenario/labs';
import type {LabFound} from '../grader/found';
import {versionsOf} from '../journal/versions';
import type {ClassGrades} from './class-grades';
import {roundPoints} from './grade';
import type {Grade, LabGrade} from './grade';
import type {Policy} from './policy';
import {labGrade} from './settle-lab';
import {comesBefore} from './stand-in-runs';

export interface SuppliedWork {
  readonly submission: string;
  readonly checksum: string;
  readonly lab: number;
  readonly part: string;
  readonly files: readonly string[];
  /** The points that the part won on stand-ins, before any penalty for lateness. */
  readonly gain: number;
  readonly notRerunCount: number;
}

export function findSuppliedWork({grades, rowOf, run}: ClassGrades): readonly SuppliedWork[] {
  return grades.flatMap(grade => grade.labs.flatMap(graded => {
    const {lab, checksum, standInPoints} = graded;
    const parts = allLabs().find(({number}) => number === lab)?.parts;
    if (standInPoints === null || parts === undefined || checksum === undefined) return [];
    if (isChecked(grade, graded)) return [];
    const found = versionsOf(rowOf(grade)?.handIns ?? []).flat()
      .map(version => version.found)
      .findLast(candidate => candidate.lab === lab && candidate.checksum === checksum);
    if (found === undefined) return [];
    return parts.flatMap(part => {
      const files = listReplacedFiles(found, part);
      if (files.length === 0) return [];
      const gain = countGain(found, part, run.policy);
      const notRerunCount = found.scenarios.filter(test =>
        test.part === part.letter && test.verdict === 'failed' && !test.stoodIn).length;
      if (gain === 0 && notRerunCount === 0) return [];
      const {submission} = grade;
      return [{submission, checksum, lab, part: part.letter, files, gain, notRerunCount}];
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

function listReplacedFiles(
  {lab, brokenEarlier = []}: LabFound, {letter, goesOnIn = []}: LabPart,
): readonly string[] {
  const replaced = brokenEarlier
    .filter(broken => comesBefore(broken, lab, {part: letter}))
    .flatMap(({files}) => files);
  return goesOnIn.filter(file => replaced.includes(file));
}

function countGain(found: LabFound, {letter}: LabPart, policy: Policy): number {
  const scenarios = found.scenarios.map(test => {
    const {stoodIn: _stoodIn, ...own} = test;
    return test.part === letter ? own : test;
  });
  const withoutStandIns = labGrade({...found, scenarios}, policy);
  return roundPoints(labGrade(found, policy).points - withoutStandIns.points);
}
