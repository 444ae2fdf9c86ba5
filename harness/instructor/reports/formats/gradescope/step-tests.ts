/**
 * Gives step points their own tests on Gradescope, which shows points only beside a test.
 *
 * Gradescope reveals tests in stages, and a later test can change what the cap leaves of the step
 * points. So each stage gets a test for the change that it brings.
 * Promises: these tests add up to the lab's step rows. Each follows from the tests of its own stage
 * and of earlier ones.
 * Read next: ../../step-gains.ts.
 */
import {roundPoints} from '../../../points/grade';
import type {LabGrade} from '../../../points/grade';
import type {Visibility} from '../../../points/policy';
import {scoreSeenTests} from '../../feedback';
import {listStepRows} from '../../step-gains';
import type {StepRow} from '../../step-gains';
import type {GradescopeTest} from './results';

const STAGES: readonly Visibility[] = ['visible', 'after_due_date', 'after_published', 'hidden'];

export function listStepTests(lab: LabGrade): readonly GradescopeTest[] {
  const tests: GradescopeTest[] = [];
  const seen = new Set<Visibility>();
  let earlierRows: readonly StepRow[] = [];
  for (const visibility of STAGES) {
    seen.add(visibility);
    const rows = listStepRows(scoreSeenTests(lab, seen));
    for (const {name, points, reason} of listChanges(earlierRows, rows)) {
      tests.push({
        name, score: points, max_score: 0, status: points > 0 ? 'passed' : 'failed',
        output: reason, visibility, tags: [`lab ${lab.lab}`, 'step points'],
      });
    }
    earlierRows = rows;
  }
  return tests;
}

function listChanges(earlier: readonly StepRow[], later: readonly StepRow[]): readonly StepRow[] {
  const added = later.filter(row => earlier.every(({part}) => part !== row.part));
  const corrections = earlier.map(row => {
    const kept = later.find(({part}) => part === row.part)?.points ?? 0;
    return {
      ...row,
      name: `${row.name}, with the later tests`,
      points: roundPoints(kept - row.points),
      reason: `With the tests that are shown later, the safety cap leaves ${kept} of them.`,
    };
  });
  return [...added, ...corrections.filter(({points}) => points !== 0)];
}
