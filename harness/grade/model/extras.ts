/**
 * Parts of a grade beside the labs: an exam about one's own code, and a hunt for planted mistakes.
 *
 * Each has a setting in the policy, a list with a line per student, and a field in a grade, all
 * under the same name. Reports take their words from here.
 * Read next: gradebook/inputs/extra-points.ts, which reads such a list;
 * gradebook/points/extra-results.ts.
 */
import {counted} from '../../world/text-layout';
import {stateOf} from './cells';
import type {WithCells} from './cells';

export type ExtraKind = 'quiz' | 'hunt';

/** In a hunt, `questions` counts the planted mistakes, and `right` those that were caught. */
export interface ExtraAnswers {
  readonly right: number;
  readonly questions: number;
}

export interface ExtraGrade {
  readonly points: number;
  readonly pointsMost: number;
  /** Absent if the list has no line for this student. */
  readonly answers?: ExtraAnswers;
}

/** Points by hand in one of the course's own columns, such as a design document. */
export interface ColumnGrade {
  readonly name: string;
  readonly title: string;
  readonly points: number;
  readonly pointsMost: number;
  readonly reason: string;
  /** Absent if the column belongs to the whole course. */
  readonly lab?: number;
}

export type ExtraGrades = {readonly [kind in ExtraKind]?: ExtraGrade} & {
  readonly columns?: readonly ColumnGrade[];
};

export interface Extra {
  readonly kind: ExtraKind;
  /** The list that its command writes by default. */
  readonly file: string;
  /** The title of its column. */
  readonly heading: string;
  /** Its subject, on pages that instructors read too. */
  readonly subject: string;
  /** Its name in texts for the student. */
  readonly title: string;
  /** The things that students hand in for it, in the plural. */
  readonly handedIn: string;
  /** The reason for 0 points where the list has no line. */
  readonly whyNothing: string;
  /** Titles for `right` and `questions` in grades.csv. */
  readonly countTitles: readonly [string, string];
  countInWords(answers: ExtraAnswers): string;
}

export const EXTRAS: readonly Extra[] = [
  {
    kind: 'quiz', file: 'exam/points.csv', heading: 'Quiz', subject: 'questions about the code',
    title: 'Questions about your code', handedIn: 'answers',
    whyNothing: 'there are no answers to the questions about the code',
    countTitles: ['right', 'questions'],
    countInWords: ({right, questions}) => `${right} of ${counted(questions, 'answer')} right`,
  },
  {
    kind: 'hunt', file: 'hunt/points.csv', heading: 'Hunt', subject: 'planted mistakes',
    title: 'Planted mistakes', handedIn: 'stories',
    whyNothing: 'there are no stories that catch planted mistakes',
    countTitles: ['caught', 'mistakes'],
    countInWords: ({right, questions}) => `${right} of ${counted(questions, 'mistake')} caught`,
  },
];

export type GradedExtra = Pick<Extra, 'heading' | 'subject' | 'title' | 'whyNothing'> &
  ExtraGrade & {
  /** An `ExtraKind`, or the name of a column. */
  readonly kind: string;
  /** '7 of 8 answers right', or 'no answers'. */
  readonly result: string;
};

/** The exam, the hunt, and the course's own columns. */
export function gradedExtras(grade: ExtraGrades & WithCells): readonly GradedExtra[] {
  const extras = EXTRAS.flatMap(extra => {
    const part = grade[extra.kind];
    if (part === undefined) return [];
    const {answers} = part;
    const result = answers === undefined ? `no ${extra.handedIn}` : extra.countInWords(answers);
    return [{...extra, ...part, result}];
  });
  return [...extras, ...(grade.columns ?? []).map(({name, title, points, pointsMost, reason}) => {
    const subject = stateOf(grade, name) === 'missed' ? 'missed' : 'by hand';
    return {
      kind: name, heading: title, title: `${title} (${subject})`, subject, whyNothing: '',
      points, pointsMost, answers: {right: points, questions: pointsMost}, result: reason,
    };
  })];
}

/** The course's own columns in which anybody has points. */
export function columnsOfClass(grades: readonly ExtraGrades[]): readonly ColumnGrade[] {
  return [...new Map(grades.flatMap(({columns = []}) => columns).map(one => [one.name, one]))
    .values()];
}

export function columnPoints({columns}: ExtraGrades, name: string): number | undefined {
  return columns?.find(column => column.name === name)?.points;
}

/** Extras that count for somebody in a class, each with its worth. */
export function extrasOfClass(
  grades: readonly ExtraGrades[],
): readonly (Extra & Pick<ExtraGrade, 'pointsMost'>)[] {
  return EXTRAS.flatMap(extra => {
    const part = grades.find(grade => grade[extra.kind] !== undefined)?.[extra.kind];
    return part === undefined ? [] : [{...extra, pointsMost: part.pointsMost}];
  });
}
