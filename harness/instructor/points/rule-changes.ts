/**
 * Explains the points that move when a journal takes up newer rules of the kit, or step points.
 *
 * Promises: pure. Both sides have the same facts and settings, so only the rules can be the cause.
 * Read next: policy.ts, for `rulesVersion`; commands/moved-elsewhere.ts, which prints this.
 */
import {isDeepStrictEqual} from 'node:util';
import {groupedBy} from '../../system/grouped-by';
import {naming} from '../people/who-is-who';
import type {ClassGrades} from './class-grades';
import {EXTRAS} from './extras';
import type {Grade, LabGrade} from './grade';
import type {Policy} from './policy';
import {changesIn, pairStudents, pointsByStudent} from './point-changes';
import type {StudentPair, StudentPoints} from './point-changes';

type Moves = readonly StudentPair[];

interface RuleChange {
  readonly text: string;
  /** Picks the parts of a grade that this rule decides. */
  decides(grade: Grade): unknown;
}

const CHANGES_IN_2: readonly RuleChange[] = [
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

/** Each of these can change what the later ones decide, so only the first that fits is named. */
const CHANGES_IN_3: readonly RuleChange[] = [
  {
    text: 'a withdrawal holds for everybody who owns the submission now',
    decides: ({withdrawn}) => withdrawn,
  },
  {
    text: 'an excuse stays with the student, or with the team that had the name in that lab',
    decides: ({excused}) => excused,
  },
  {
    text: 'a folder\'s name needs no space to be a student\'s, and the order of its numbers counts',
    decides: ({notGraded}) => notGraded,
  },
  {
    text: 'an id, an e-mail or a name in the policy means that student, and not a folder',
    decides: ({override, held}) => [override, held],
  },
  {
    text: 'an extension is for the students whom it names, and for their partners in that lab',
    decides: ({ownDueDates}) => ownDueDates,
  },
  {
    text: 'a name without a space counts in the list of an exam or a hunt',
    decides: grade => EXTRAS.map(({kind}) => grade[kind]?.points),
  },
  {
    text: 'work that earns no points neither adds nor removes a penalty for type errors',
    decides: ({typePenalty}) => typePenalty,
  },
  {
    text: 'excused days cover each submission of the students whom the policy names',
    decides: ({late, daysLeft, hoursLeft}) => [late, daysLeft, hoursLeft],
  },
];

/** Returns a line per rule that has moved points. There are none unless the rules have changed. */
export function explainNewRules(
  before: readonly StudentPoints[], after: ClassGrades | undefined,
): readonly string[] {
  const from = before[0]?.source.run.policy.rulesVersion;
  const to = after?.run.policy.rulesVersion;
  if (after === undefined || before.length === 0 || (from ?? 1) >= (to ?? 1)) return [];
  const now = pointsByStudent(after);
  const shown = new Set(pairStudents(before, now).filter(hasMoved).map(pair => pair.after?.label));
  if (shown.size === 0) return [];
  const listMoves = (older: Policy['rulesVersion'], newer: Policy['rulesVersion']): Moves => {
    const [was, is] = [older, newer].map(version => pointsByStudent(after.byFormerRules(version)));
    return pairStudents(was!, is!).filter(pair => shown.has(pair.after?.label) && hasMoved(pair));
  };
  const movesIn2 = from === undefined ? listMoves(undefined, 2) : [];
  const movesIn3 = to === 3 ? listMoves(2, 3) : [];
  const isFirstCause = (change: RuleChange, pair: StudentPair): boolean =>
    CHANGES_IN_3.find(candidate => isCause(candidate, pair)) === change;
  return [
    ...CHANGES_IN_2.flatMap(change =>
      describe(change, movesIn2.filter(pair => isCause(change, pair)))),
    ...CHANGES_IN_3.flatMap(change =>
      describe(change, movesIn3.filter(pair => isFirstCause(change, pair)))),
  ];
}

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
  return [...groupedBy(moves, ({cause}) => cause)].flatMap(([cause, ofLab]) =>
    naming(`${cause}. That moves the points of`, ofLab.map(({label}) => label)));
}

function hasSteps({scenarios}: LabGrade): boolean {
  return scenarios.some(({step}) => step !== undefined);
}

function hasMoved(pair: StudentPair): boolean {
  return changesIn(pair).length > 0 || pair.before?.isHeld !== pair.after?.isHeld;
}

function isCause({decides}: RuleChange, {before, after}: StudentPair): boolean {
  if (before === undefined || after === undefined) return false;
  return !isDeepStrictEqual(decides(before.grade), decides(after.grade));
}

function describe({text}: RuleChange, moves: Moves): readonly string[] {
  const labels = moves.map(({after}) => after!.label);
  return naming(`In this version of the kit, ${text}. That moves the points of`, labels);
}
