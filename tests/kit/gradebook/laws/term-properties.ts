/**
 * Properties of any term: a student has one row, with all points and nobody else's.
 *
 * Read next: made-terms.ts, which makes terms.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {studentsOf} from '../../../../harness/grade/model/grade';
import type {Grade} from '../../../../harness/grade/model/grade';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {writtenJournal} from '../grading/made-grades';
import {linesOf, madeTerm, pointsOf, rosterFor, totalsOf} from './made-terms';
import type {MadeTerm} from './made-terms';

/** Grades of the term's own folder, into which the others were merged. */
function gradesOf(term: MadeTerm, later: readonly JournalLine[] = []): readonly Grade[] {
  const files = [0, 1, 2].map(folder => writtenJournal(term.labs
    .filter(lab => lab.folder === folder).flatMap(lab => linesOf(term, lab))));
  const [own] = files as [string, ...string[]];
  gatherInto(own, [...term.merges.map(folder => files[folder]!), writtenJournal(later)]);
  return classGradesIn(own).grades;
}

/** Totals of the rows with a student, by the student's address. */
function rowsByEmail(grades: readonly Grade[]): Readonly<Record<string, readonly number[]>> {
  const found: Record<string, number[]> = {};
  for (const grade of grades) {
    for (const {email = ''} of studentsOf(grade)) (found[email] ??= []).push(grade.total);
  }
  return found;
}

export const TERM_PROPERTIES: Readonly<Record<string, fc.Property<[MadeTerm]>>> = {
  'a late roster gives each student one row with all their points': fc.property(
    madeTerm({namesakes: true, groups: true}), term => {
      const members = term.labs.flatMap(lab => rosterFor(term, lab));
      const totals = totalsOf(term);
      const rows = rowsByEmail(gradesOf(term, [
        {kind: 'people', schema: 3, at: '2026-12-20T08:00:00Z', members},
      ]));
      term.students.forEach(({email}, n) => {
        expect(rows[email] ?? [0], email).to.deep.equal([totals[n] ?? 0]);
      });
    }),

  'names are enough where no two students share one and platforms tell them': fc.property(
    madeTerm({namesakes: false, groups: false}), drawn => {
      const term = {...drawn, labs: drawn.labs.map((lab, n) => ({
        ...lab, platform: n % 2 === 0 ? 'moodle' as const : 'canvas' as const,
      }))};
      const graded = gradesOf(term).filter(({handedInNothing}) => handedInNothing !== true);
      expect(sorted(graded.map(({total}) => total)))
        .to.deep.equal(sorted(totalsOf(term).filter(total => total !== undefined)));
    }),

  'no points are lost, and no row has those of two students, also of one name': fc.property(
    madeTerm({namesakes: true, groups: false}), drawn => {
      const [first, ...others] = drawn.labs;
      // Nothing else says for sure that there are two.
      const term = {...drawn, labs: [{...first!, hasRoster: true}, ...others]};
      const grades = gradesOf(term);
      expect(sum(grades.map(({total}) => total))).to.equal(sum(totalsOf(term)));
      for (const {submission, labs} of grades) {
        const isOne = term.students.some((_, n) => labs.every(({lab, points}) =>
          pointsOf(term.labs.find(one => one.lab === lab)!, n) === points));
        expect(isOne, submission).to.equal(true);
      }
    }),
};

function sorted(numbers: readonly number[]): readonly number[] {
  return [...numbers].sort((a, b) => a - b);
}

function sum(numbers: readonly (number | undefined)[]): number {
  return numbers.reduce<number>((all, one = 0) => all + one, 0);
}
