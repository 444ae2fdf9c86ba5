/**
 * The rules of a policy that give a lab further points, or take some off.
 *
 * A rule's points become a line of the score sheet, which every format prints.
 * Promises: pure. A rule is asked again for each stage of a lab's tests, so its points cannot give
 * away a test that the student may not see.
 * Read next: grade/model/score-sheet.ts; docs/architecture.md, "A new rule in the policy".
 */
import {definedFields} from '../../host/json';
import type {HandedIn} from '../journal/hand-in-order';
import {roundPoints} from '../../grade/model/grade';
import type {LabGrade} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import type {RulePoints} from '../../grade/model/score-sheet';

/** One attempt at a lab, as a rule sees it. */
interface RuledAttempt {
  /** Its points are before lateness. */
  readonly lab: LabGrade;
  /** ISO 8601. It is undefined unless a platform, a roster or `--at` gives the time. */
  readonly submittedAt: string | undefined;
  /** ISO 8601: the student's own due date, if the lab has one. */
  readonly dueAt: string | undefined;
}

/** A rule returns undefined if the policy does not ask for it, or if it does not apply. */
export type LabRule = (attempt: RuledAttempt, policy: Policy) => RulePoints | undefined;

/** Lateness is no such rule, because free days join the labs (late-days.ts). */
export const LAB_RULES: readonly LabRule[] = [];

/** @param policy has the student's own due dates. */
export function applyLabRules(
  handIn: HandedIn, policy: Policy, rules: readonly LabRule[],
): LabGrade {
  const {grade, isUndated, isByFileTimes, isTimeUnknown} = handIn;
  const submittedAt = isUndated || isByFileTimes || isTimeUnknown ? undefined : handIn.submittedAt;
  const dueAt = policy.labs[grade.lab]?.due;
  const applyTo = (lab: LabGrade): LabGrade => {
    const rulePoints = rules
      .flatMap(rule => rule({lab, submittedAt, dueAt}, policy) ?? [])
      .map(given => ({...given, points: roundPoints(given.points)}))
      .filter(({points}) => points !== 0);
    const earlierStage = lab.earlierStage && applyTo(lab.earlierStage);
    // Students share equal labs, so an unchanged one is not copied.
    if (rulePoints.length === 0 && earlierStage === lab.earlierStage) return lab;
    return {...lab, ...definedFields({earlierStage}), ...rulePoints.length > 0 && {rulePoints}};
  };
  return applyTo(grade);
}
