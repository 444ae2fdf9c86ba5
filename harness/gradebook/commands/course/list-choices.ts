/**
 * Chooses the lines that `course adjust` records, and says why it leaves out the others.
 *
 * Promises: if staff have not decided every unclear line of a list, none of it is recorded.
 * Read next: marking/list-lines.ts, which judges each line; list-questions.ts, for a terminal.
 */
import {shellWord} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import type {AdjustLine} from '../../marking/adjust-entries';
import {isRepeated, judgeListLine} from '../../marking/list-lines';
import type {LineVerdict, OldLine, UnclearLine} from '../../marking/list-lines';
import {oneLine} from '../../model/plain-text';
import {nameList, naming} from '../../people/name-list';
import type {ClassGrades} from '../../points/class-grades';
import {signed} from '../../reports/remarks';

/** A replacement has the id of the earlier line. */
export type LineChoice = 'add' | 'skip' | {readonly replaces: string};

export interface ListChoices {
  /** Takes the lines whose reason no earlier line had. */
  readonly add?: boolean | undefined;
  /** Takes the lines that have the reason of an earlier line. */
  readonly replace?: boolean | undefined;
  /** The answers from a terminal, by the student's label. */
  readonly answers?: ReadonlyMap<string, LineChoice> | undefined;
}

export interface ChosenLines {
  readonly fresh: readonly AdjustLine[];
  readonly notes: readonly string[];
}

/** A typed command always counts, but a repeat gets a warning. */
export function chooseTypedLines(lines: readonly AdjustLine[], grades: ClassGrades): ChosenLines {
  const repeated = lines.filter(line => isRepeated(line, grades)).map(describeLine);
  if (repeated.length === 0) return {fresh: lines, notes: []};
  const warning = 'Warning: these students already had the same adjustment, and it now counts ' +
    `again: ${nameList(repeated)}.`;
  return {fresh: lines, notes: [warning, 'If you did not mean that, run course undo.']};
}

/** @throws WrongUse */
export function chooseListLines(
  lines: readonly AdjustLine[], grades: ClassGrades, choices: ListChoices,
): ChosenLines {
  refuseUndecided(listUndecided(lines, grades, choices));
  const verdicts = judgeList(lines, grades);
  const fresh = verdicts.flatMap((verdict): readonly AdjustLine[] => {
    if (verdict.kind !== 'unclear') return verdict.kind === 'new' ? [verdict.line] : [];
    const choice = findChoice(verdict, choices)!;
    if (choice === 'skip') return [];
    return [choice === 'add' ? verdict.line : {...verdict.line, corrects: choice.replaces}];
  });
  const repeated = verdicts
    .filter(({kind, line}) => kind === 'standing' && line.points.replaces !== true)
    .map(({line}) => describeLine(line));
  const corrected = fresh.filter(({corrects}) => corrects !== undefined).map(describeLine);
  const notes = [
    ...naming('Skipped, because these students already have the same adjustment', repeated)
      .map(note => `${note}. To give the points again, give another reason.`),
    ...naming('These lines replace earlier ones', corrected),
    ...notesOnOldLines(verdicts.filter(verdict => verdict.kind === 'old')),
  ];
  return {fresh, notes};
}

/** @throws WrongUse */
export function listUndecided(
  lines: readonly AdjustLine[], grades: ClassGrades, choices: ListChoices,
): readonly UnclearLine[] {
  return judgeList(lines, grades)
    .filter(verdict => verdict.kind === 'unclear')
    .filter(verdict => findChoice(verdict, choices) === undefined);
}

/** Skipping an unsigned line is not enough, because a latecomer's has lost its sign too. */
function judgeList(lines: readonly AdjustLine[], grades: ClassGrades): readonly LineVerdict[] {
  const verdicts = lines.map(line => judgeListLine(line, grades));
  const unsigned = verdicts.filter(({kind}) => kind === 'unsigned').map(({line}) => line);
  if (unsigned.length === 0) return verdicts;
  throw new WrongUse('nothing was recorded, because the list seems to have lost its plus signs. ' +
    `An earlier list added the same points: ${nameList(unsigned.map(describeLine))}. ` +
    'Put the signs back in a text editor. To set the marks instead, give another reason');
}

function findChoice(
  {line, replaceable, hasKnownReason, namesake}: UnclearLine, {add, replace, answers}: ListChoices,
): LineChoice | undefined {
  const answer = answers?.get(line.label);
  // Another command may have changed the earlier line while the question was open.
  const isStale = typeof answer === 'object' && !replaceable.some(({id}) => id === answer.replaces);
  if (answer !== undefined) return isStale ? undefined : answer;
  if (!hasKnownReason) return add === true ? 'add' : undefined;
  return replace === true && namesake !== undefined ? {replaces: namesake.id} : undefined;
}

/** @throws WrongUse */
function refuseUndecided(undecided: readonly UnclearLine[]): void {
  if (undecided.length === 0) return;
  const name = (what: string, isMeant: (verdict: UnclearLine) => boolean): readonly string[] =>
    naming(what, undecided.filter(isMeant).map(({line}) => describeLine(line)));
  throw new WrongUse([
    'nothing was recorded, because these students have already been given points',
    ...name('Give --replace if these lines correct the earlier ones with the same reason',
      ({namesake}) => namesake !== undefined),
    ...name('Give --add if these lines, which have another reason, are further points',
      ({hasKnownReason}) => !hasKnownReason),
    ...name('These lines have the reason of typed points, of several earlier lines, or of one ' +
      'that was edited since, so take them out and type the difference with course adjust',
    ({hasKnownReason, namesake}) => hasKnownReason && namesake === undefined),
    'In a terminal, the command asks about each student, and can also correct a reason',
  ].join('. '));
}

function notesOnOldLines(old: readonly OldLine[]): readonly string[] {
  if (old.length === 0) return [];
  const heading = 'Skipped, because these were changed since. To force a line, run its command:';
  return [heading, ...old.map(describeOldLine)];
}

function describeOldLine({line, entry, forcingPoints}: OldLine): string {
  const {lab, column, points, reason, replaces} = line.points;
  const format = replaces === true ? String : signed;
  const {id, email, name} = line.person.student ?? {};
  const words = [
    id ?? email ?? name ?? line.label, String(column ?? lab), format(forcingPoints),
    ...reason === '' ? [] : [oneLine(reason, Infinity)],
  ];
  const formatCell = column === undefined ? signed : String;
  const standing = entry.points === undefined ? 'nothing' : formatCell(entry.points);
  const difference = entry.kind === 'comment' ? 'no longer has this comment'
    : `has ${standing}, and the list says ${format(points)}`;
  return `  ${line.label} ${difference}: course adjust ${words.map(shellWord).join(' ')}`;
}

function describeLine({label, points}: AdjustLine): string {
  return `${label} ${signed(points.points)}`;
}
