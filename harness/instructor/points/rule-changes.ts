/**
 * Explains the points that move when a journal takes up version 2 of the kit's rules.
 *
 * Promises: pure. Both sides have the same facts and settings, so only the rules can be the cause.
 * Read next: policy.ts, for `rulesVersion`; commands/moved-elsewhere.ts, which prints this.
 */
import {isDeepStrictEqual} from 'node:util';
import {naming} from '../people/who-is-who';
import type {ClassGrades} from './class-grades';
import {EXTRAS} from './extras';
import type {Grade} from './grade';
import {changesIn, pairStudents, pointsByStudent} from './point-changes';
import type {StudentPoints} from './point-changes';

interface RuleChange {
  readonly text: string;
  /** Picks the parts of a grade that this rule decides. */
  decides(grade: Grade): unknown;
}

const RULE_CHANGES: readonly RuleChange[] = [
  {
    text: 'a due day lasts until midnight',
    decides: ({labs, late}) =>
      [labs.map(({checksum}) => checksum), late.map(({lab, points}) => [lab, points])],
  },
  {
    text: 'a line that names a student in the list of an exam or a hunt is for that student alone',
    decides: grade => EXTRAS.map(({kind}) => grade[kind]?.points),
  },
  {
    text: 'equal items of a rubric count once',
    decides: ({adjustments = []}) => adjustments.map(({points}) => points).filter(Boolean).sort(),
  },
];

/** Returns a line per rule that has moved points. There are none unless the rules have changed. */
export function explainNewRules(
  before: readonly StudentPoints[], after: ClassGrades | undefined,
): readonly string[] {
  if (after?.run.policy.rulesVersion === undefined) return [];
  if (!before.some(({hasFormerRules}) => hasFormerRules)) return [];
  const now = pointsByStudent(after);
  const shown = new Set(pairStudents(before, now)
    .filter(pair => changesIn(pair).length > 0)
    .map(pair => pair.after));
  if (shown.size === 0) return [];
  const moved = pairStudents(pointsByStudent(after.byFormerRules()), now)
    .filter(pair => shown.has(pair.after) && changesIn(pair).length > 0);
  return RULE_CHANGES.flatMap(({text, decides}) => {
    const labels = moved.flatMap(({before: was, after: is}) => {
      if (was === undefined || is === undefined) return [];
      return isDeepStrictEqual(decides(was.grade), decides(is.grade)) ? [] : [is.label];
    });
    return naming(`In this version of the kit, ${text}. That moves the points of`, labels);
  });
}
