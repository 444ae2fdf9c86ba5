/**
 * Words the lines of a score sheet for all formats, with one row for each kind of line.
 *
 * Promises: plain text. A name or a title has no text of the staff's, and no student's name.
 * Read next: grade/model/score-sheet.ts; summary.ts and html/student/total-tab.ts, which print
 * these.
 */
import {counted} from '../../../world/text-layout';
import {roundPoints} from '../../../grade/model/grade';
import type {Grade, Lateness} from '../../../grade/model/grade';
import {datesInWords, daysInWords} from '../../model/lateness';
import {oneLine} from '../../model/plain-text';
import {exactPoints, isChange, scoreSheet} from '../../../grade/model/score-sheet';
import type {LineKind, ScoreLine} from '../../../grade/model/score-sheet';
import {adjustmentInWords, signed} from '../remarks';

interface LineWords {
  /** The name of a column, or of a short note. Lines with one name are shown as one number. */
  readonly name: string;
  /** The heading of a row in a table of sums. */
  readonly title: string;
  /** The line with its points and its reason. */
  sentence(): string;
}

export const LATE = 'late';
export const BY_HAND = 'by hand';
export const TYPE_PENALTY = 'type penalty';
export const OVERRIDE = 'change by override';
const FLOOR = 'raised to 0';

const WORDS: {readonly [Kind in LineKind]: (line: ScoreLine<Kind>) => LineWords} = {
  'tests': ({lab, points, pointsMost, reason}) => ({
    name: `lab ${lab}`,
    title: `Lab ${lab} · ${reason.title}`,
    sentence: () => `Lab ${lab}: ${points} of ${pointsMost} points.`,
  }),
  'ungraded': ({lab, state}) => {
    const title = `Lab ${lab} ${state === 'final' ? 'was not handed in' : 'has no points yet'}`;
    return {name: `lab ${lab}`, title, sentence: () => `${title}.`};
  },
  'extra': ({points, pointsMost, reason}) => ({
    name: reason.kind,
    title: `${reason.heading} · ${reason.subject}`,
    sentence: () => `${reason.heading}: ${points} of ${pointsMost} points.`,
  }),
  'lateness': ({lab, reason}) =>
    ({name: LATE, title: `Lab ${lab} was late`, sentence: () => lateLine(reason)}),
  'adjustment': ({reason}) =>
    ({name: BY_HAND, title: 'From your instructor', sentence: () => adjustmentInWords(reason)}),
  'rounding': ({lab}) => ({
    name: BY_HAND,
    title: 'From your instructor',
    sentence: () => `Lab ${lab} is rounded to two decimals.`,
  }),
  'type errors': ({points, reason}) => {
    const title = counted(reason.count, 'type error');
    const sentence = (): string => `${title}: ${counted(-points, 'point')} off`;
    return {name: TYPE_PENALTY, title, sentence};
  },
  'floor': ({lab, points}) => {
    const title = `${lab === undefined ? 'The total' : `Lab ${lab}`} cannot go below 0`;
    const sentence = (): string => `${title}, which gives back ${counted(points, 'point')}.`;
    return {name: FLOOR, title, sentence};
  },
  'override': ({reason: {points, why}}) => ({
    name: OVERRIDE,
    title: `Set by the instructor to ${points}`,
    sentence: () => `Your instructor has set ${points} points: ${oneLine(why)}`,
  }),
};

export function wordLine<Kind extends LineKind>(line: ScoreLine<Kind>): LineWords {
  return WORDS[line.kind](line);
}

export function lateLine(late: Lateness): string {
  return oneLine(`Lab ${late.lab}: ${daysInWords(late)}; ${counted(late.points, 'point')} off ` +
    `(${datesInWords(late)})`);
}

/** Lists the lines that come on top of a grade's earned points. */
export function listChanges(grade: Grade): readonly ScoreLine[] {
  return scoreSheet(grade).lines.filter(isChange);
}

/** Joins the lines that have the same name or title, in the order of the sheet. */
export function joinLines(
  lines: readonly ScoreLine[], word: 'name' | 'title',
): ReadonlyMap<string, number> {
  const pointsByWord = new Map<string, number>();
  for (const line of lines) {
    const key = wordLine(line)[word];
    pointsByWord.set(key, exactPoints((pointsByWord.get(key) ?? 0) + line.points));
  }
  return pointsByWord;
}

/** Returns short notes such as 'late: -2'. */
export function noteLines(lines: readonly ScoreLine[], format = signed): readonly string[] {
  return [...joinLines(lines, 'name')]
    .filter(([, points]) => roundPoints(points) !== 0)
    .map(([name, points]) => `${name}: ${format(points)}`);
}
