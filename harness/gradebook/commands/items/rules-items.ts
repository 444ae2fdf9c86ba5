/**
 * Tells staff what today's rules have changed in results that older rules had settled.
 *
 * Promises: each change of rules is one item until somebody confirms it. It names every student
 * whose total, maximum or scaled total moved, or else every rule that changed. Results without a
 * course print the same text.
 * Read next: course-folder/rules-change.ts; journal/former-rules.ts.
 */
import {kitVersion, withoutBuild} from '../../../parts/build';
import {findFormerRules, listRulesChanges, withCellMoves} from '../../course-folder/rules-change';
import type {RecordedChange} from '../../course-folder/rules-change';
import {hasGradingBeforeSchema8, RULES_VERSION} from '../../journal/former-rules';
import type {MovedTotal, RulesChange} from '../../journal/former-rules';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {TOTALS_FILE} from '../../reports/formats/totals-csv';
import {ALL_LABS} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {offerConfirmation} from '../../reports/items/make';
import {findMovedTotals} from '../../reports/reported-totals';

const RULES_BY_VERSION: ReadonlyMap<number, readonly string[]> = new Map([
  [2, [
    'a due day lasts until midnight',
    'a line that names a student in the list of an exam or a hunt is for that student alone',
    'equal items of a rubric count once',
  ]],
  [3, [
    'a withdrawal holds for everybody who owns the submission now',
    'an excuse stays with the student, or with the team that had the name in that lab',
    'a folder\'s name needs no space to be a student\'s, and the order of its numbers counts',
    'an id, an e-mail or a name in the policy means that student, and not a folder',
    'an extension is for the students whom it names, and for their partners in that lab',
    'a name without a space counts in the list of an exam or a hunt',
    'work that earns no points neither adds nor removes a penalty for type errors',
    'excused days cover each submission of the students whom the policy names',
  ]],
  [4, ['a student is in each tutor group of a cell such as "A and B" or "A, B, and C"']],
  [5, [
    'a lab\'s column is excused with its lab, and is 0 if the lab was missed',
    'the total for a platform is scaled up to make up for an excuse',
  ]],
]);

const RULES_FOR_OLD_GRADINGS = [
  'late work counts only if it raises the total, with its type errors and the points by hand',
  'partners who have split keep their excused days for the work that they shared',
];

const OPENING = 'This version of the kit grades by corrected rules';
const TOTALS_DIFFER = 'These totals differ from those in the earlier reports';

export function findRulesItems(grades: ClassGrades): readonly Item[] {
  return listRulesChanges(grades.journal?.runs ?? []).flatMap(one => toItems(one, grades));
}

function toItems({version, change}: RecordedChange, grades: ClassGrades): readonly Item[] {
  const text = describeChange(change, version, grades);
  if (text === undefined) return [];
  const about = (change.moves ?? []).map(move => describeMovedStudent(move, grades));
  const item: Item = {
    kind: 'rules', labs: ALL_LABS, about, text, remedy: adviseChecking(change),
    details: [about.length === 0 ? text : `${OPENING}. ${TOTALS_DIFFER}`],
  };
  // The code has no student in it, so that it is the same in all clones, and after `forget`.
  return offerConfirmation(item, {kind: 'rules', facts: [version]}, grades);
}

function describeMovedStudent(move: MovedTotal, {people, gradeOf}: ClassGrades): Subject {
  const {who} = move;
  const [grade] = people.find(who).flatMap(person => gradeOf(person) ?? []);
  const student = grade === undefined
    ? {name: studentLabel(who, [who.submission])} : {submission: grade.submission};
  return {...student, detail: describeTotals(move), labs: ALL_LABS};
}

/**
 * Returns the note for results without a course. A command prints it before it changes anything,
 * because no later one could know of it.
 */
export function notesOnRules(folder: string, grades: ClassGrades | undefined): readonly string[] {
  if (grades === undefined) return [];
  const change = withCellMoves(compareFolder(folder, grades), grades);
  if (change === undefined) return [];
  const text = describeChange(change, RULES_VERSION, grades);
  return text === undefined ? [] : [`${text}. ${adviseChecking(change)}.`];
}

function compareFolder(folder: string, grades: ClassGrades): RulesChange | undefined {
  const from = findFormerRules(grades);
  // A run of this kit that was stopped has also left reports that differ from the journal.
  const mayHaveMoved = hasGradingBeforeSchema8(grades.people.owners.keys()) &&
    withoutBuild(grades.run.kit) !== kitVersion();
  if (from === undefined && !mayHaveMoved) return undefined;
  const moves = findMovedTotals(folder, grades);
  if (from === undefined && moves === undefined) return undefined;
  return {from: from ?? RULES_VERSION, ...moves && {moves}};
}

/** Returns undefined if the reports show that no total has moved. */
function describeChange(
  {from, moves}: RulesChange, to: number, {people}: ClassGrades,
): string | undefined {
  if (moves?.length === 0) return undefined;
  if (moves !== undefined) {
    return `${OPENING}. ${TOTALS_DIFFER}: ${moves.map(describeMove).join('; ')}`;
  }
  const rules = [
    ...[...RULES_BY_VERSION]
      .flatMap(([version, texts]) => (version > from && version <= to ? texts : [])),
    ...hasGradingBeforeSchema8(people.owners.keys()) ? RULES_FOR_OLD_GRADINGS : [],
  ];
  if (rules.length === 0) return undefined;
  return `${OPENING}, and found no earlier reports to show whose totals moved. These rules are ` +
    `new: ${rules.join('; ')}`;
}

function describeMove(move: MovedTotal): string {
  return `${studentLabel(move.who, [move.who.submission])} ${describeTotals(move)}`;
}

function describeTotals({before, after, maximum, scaled}: MovedTotal): string {
  const old = before ?? 'none';
  return [
    ...before === after ? [] : [`${old} -> ${after ?? 'none'}`],
    ...maximum === undefined ? [] : [`maximum ${maximum.before} -> ${maximum.after}`],
    ...scaled === undefined ? [] : [`scaled total ${old} -> ${scaled}`],
  ].join(', ');
}

function adviseChecking({moves}: RulesChange): string {
  return moves === undefined ? `Compare the new ${TOTALS_FILE} with your gradebook`
    : 'Check these students in your gradebook';
}
