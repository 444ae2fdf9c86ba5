/**
 * Explains the points that move when a lab gets step points, or loses them.
 *
 * Promises: pure.
 * Read next: commands/moved-elsewhere.ts, which prints this.
 */
import type {LabGrade} from '../../grade/model/grade';
import {naming} from '../people/name-list';
import type {StudentPair} from './point-changes';

/** Returns a line per lab whose points have moved because `stepPoints` has changed. */
export function explainStepPoints(pairs: readonly StudentPair[]): readonly string[] {
  const moves = pairs.flatMap(({before, after}) => (after?.grade.labs ?? []).flatMap(lab => {
    const old = before?.grade.labs.find(candidate => candidate.lab === lab.lab);
    if (old === undefined || old.points === lab.points) return [];
    const hasGains = old.stepGains !== undefined || lab.stepGains !== undefined;
    if (!hasGains || hasSteps(old) === hasSteps(lab)) return [];
    const change = hasSteps(lab) ? 'now has step points' : 'has no step points any more';
    return {cause: `Lab ${lab.lab} ${change}`, label: after!.label};
  }));
  return [...Map.groupBy(moves, ({cause}) => cause)].flatMap(([cause, ofLab]) =>
    naming(`${cause}. That moves the points of`, ofLab.map(({label}) => label)));
}

function hasSteps({scenarios}: LabGrade): boolean {
  return scenarios.some(({step}) => step !== undefined);
}
