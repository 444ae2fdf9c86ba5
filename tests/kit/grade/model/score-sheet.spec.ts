/** Over random terms, the lines of a score sheet add up to the total in every format. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import * as fc from 'fast-check';
import {roundPoints, settledPoints, sumOf} from '../../../../harness/grade/model/grade';
import type {Grade} from '../../../../harness/grade/model/grade';
import {scoreSheet} from '../../../../harness/grade/model/score-sheet';
import {anonymizeGrade} from '../../../../harness/gradebook/reports/anonymous-grade';
import {AT_ONCE, feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {gradesCsv} from '../../../../harness/gradebook/reports/formats/grades-csv';
import {labArithmetic} from '../../../../harness/gradebook/reports/html/student/lab-points';
import {totalTab} from '../../../../harness/gradebook/reports/html/student/total-tab';
import {html} from '../../../../harness/feedback/report/markup';
import {bySize} from '../../full-size';
import {PLAIN_TERM, anyTerm, gradeTerm} from './drawn-terms';
import {context} from '../../gradebook/reports/formats/example-grades';
import {oneFormat} from '../../gradebook/reports/formats/one-format';

type Row = Readonly<Record<string, string>>;

const RUNS = {seed: 1, numRuns: bySize({usual: 120, full: 3_000})};
const READER = {isStaff: false, studentName: 'Kim', replayCommand: () => undefined};

const addUp = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const write = (format: string, grade: Grade): string => oneFormat(format).write(grade).text;

function readCsv(name: string, grade: Grade): Row {
  const file = gradesCsv.write([grade], context()).get(name) as string;
  return parse<Row>(file, {columns: true})[0]!;
}

/** Returns the cells between the submission and this column. */
function listBefore(title: string, row: Row): readonly string[] {
  return Object.values(row).slice(1, Object.keys(row).indexOf(title));
}

/** Returns the numbers in a page's table of sums. The last one is the sum. */
function readSums(markup: ReturnType<typeof totalTab>): number[] {
  const [table] = /<table class="sums">.*?<\/table>/s.exec(String(html`${markup}`))!;
  return [...table.matchAll(/<td class="number">([^ <]+)/g)]
    .map(([, number]) => Number(number!.replace('−', '-')));
}

/** A page rounds each row, which shows if an adjustment or an override has more digits. */
function expectSums(markup: ReturnType<typeof totalTab>, sum: number, grade: Grade): void {
  const rows = readSums(markup);
  const finer = [...grade.adjustments ?? [], grade.override ?? []].flat()
    .filter(({points}) => points !== roundPoints(points));
  expect(rows.pop()).to.equal(roundPoints(sum));
  expect(addUp(rows)).to.be.closeTo(roundPoints(sum), 0.01 * finer.length + 1e-9);
}

/** This follows docs/policy.md, and uses nothing of the sheet. */
function totalByManual(grade: Grade): number {
  const cells = [1, 2, 3].map(lab => {
    const ofLab = (list: readonly {lab: number; points: number}[] = []): number =>
      sumOf(list.filter(own => own.lab === lab), 'points');
    const sum = ofLab(grade.labs) - ofLab(grade.late) + ofLab(grade.adjustments);
    return Math.max(0, roundPoints(sum));
  });
  const extras = sumOf([grade.quiz ?? [], grade.columns ?? []].flat(), 'points');
  return grade.override?.points ??
    Math.max(0, roundPoints(addUp(cells) + extras - grade.typePenalty));
}

function holds(law: (grade: Grade) => void): () => Promise<void> {
  return async () => {
    await fc.assert(fc.property(anyTerm, term => law(gradeTerm(term))), RUNS);
  };
}

describe('the lines of a score sheet', () => {
  it('are of every kind in the random terms', async () => {
    const terms = await fc.sample(anyTerm, RUNS);
    const lines = terms.flatMap(term => scoreSheet(gradeTerm(term)).lines);
    const kinds = lines.map(({kind, lab}) => (lab === undefined ? kind : `lab's ${kind}`));
    expect([...new Set(kinds)]).to.have.members([
      ...['tests', 'ungraded', 'lateness', 'adjustment', 'rounding', 'floor']
        .map(kind => `lab's ${kind}`),
      'extra', 'type errors', 'floor', 'override',
    ]);
  });

  it('add up to the total and to each cell, also in feedback', holds(whole => {
    for (const grade of [whole, feedbackOf(whole, AT_ONCE), anonymizeGrade(whole)]) {
      const {lines} = scoreSheet(grade);
      expect(grade.total).to.equal(totalByManual(grade));
      expect(sumOf(lines, 'points')).to.be.closeTo(grade.total, 1e-8);
      for (const lab of [1, 2, 3]) {
        expect(sumOf(lines.filter(line => line.lab === lab), 'points'))
          .to.be.closeTo(settledPoints(grade, lab) ?? 0, 1e-8);
      }
    }
  }));

  it('have the maximum, with a missed lab and without the tests that are not shown', async () => {
    await fc.assert(fc.property(anyTerm, term => {
      const grade = gradeTerm(term);
      const maximum = term.hasExtras ? 39 : 30;
      expect(scoreSheet(anonymizeGrade(grade)).pointsMost).to.equal(maximum);
      expect(readCsv('totals.csv', grade)['out of']).to.equal(String(maximum));
      const shown = maximum - (term.isStaged ? 2 * grade.labs.length : 0);
      expect(JSON.parse(write('classroom', grade)).max_score).to.equal(shown);
    }), {seed: 1, numRuns: bySize({usual: 20, full: 1_000})});
  });

  it('add up in both CSV files, where a penalty has one size', holds(grade => {
    const [totals, grades] = [readCsv('totals.csv', grade), readCsv('grades.csv', grade)];
    const cell = (title: string): number => Number(grades[title] ?? 0);
    expect(addUp(listBefore('total', totals).map(Number)))
      .to.be.closeTo(grade.total, 1e-8);
    const given = addUp(['points', 'by hand', 'raised to 0'].map(cell));
    expect(given - cell('type penalty') - cell('late penalty'))
      .to.be.closeTo(totalByManual({...grade, override: undefined!}), 1e-8);
    expect(Math.abs(Number(totals['type penalty'] ?? 0)))
      .to.equal(cell('type penalty')).and.equal(grade.typePenalty);
  }));

  it('add up on the pages of students and staff, also without names', holds(whole => {
    for (const grade of [whole, feedbackOf(whole, AT_ONCE), anonymizeGrade(whole)]) {
      expectSums(totalTab(grade, READER), grade.total, grade);
      for (const lab of grade.labs) {
        expectSums(labArithmetic(grade, lab), settledPoints(grade, lab.lab)!, grade);
      }
    }
  }));

  it('add up in Classroom and JUnit', holds(grade => {
    const {total} = feedbackOf(grade, AT_ONCE);
    const {tests} = JSON.parse(write('classroom', grade)) as {tests: {score: number}[]};
    expect(sumOf(tests, 'score')).to.be.closeTo(roundPoints(total), 1e-8);
    const points = write('junit', grade).matchAll(/name="(?:points|line: [^"]+)" value="(.+?)"/g);
    expect(addUp([...points].map(([, value]) => Number(value)))).to.be.closeTo(total, 1e-8);
  }));

  it('add up in the summary on Gradescope', async () => {
    await fc.assert(fc.property(anyTerm, term => {
      const grade = gradeTerm({...term, isStaged: false, override: undefined});
      const {output, score} = JSON.parse(write('gradescope', grade)) as Row;
      const read = (pattern: RegExp): number =>
        addUp([...output!.matchAll(pattern)].map(([, points]) => Number(points)));
      const given = read(/ {2}([\d.]+) of \d+\b(?! answers)/g) + read(/(\S+) from the instr/g) +
        read(/gives back (\S+)/g);
      const rounding = 0.005 * (output!.match(/is rounded/g)?.length ?? 0);
      expect(score).to.equal(grade.total);
      expect(given - read(/([\d.]+) points? off/g)).to.be.closeTo(grade.total, rounding + 1e-8);
    }), RUNS);
  });

  it('tell nothing of the tests that are not shown yet', async () => {
    await fc.assert(fc.property(anyTerm, term => {
      const [passing, failing] = [true, false].map(passesHidden => {
        // Hidden tests may decide which late lab gets the free days, so nobody is late here.
        const labs = term.labs.map(lab => lab && {...lab, passesHidden, days: -Math.abs(lab.days)});
        const grade = gradeTerm({...term, labs, isStaged: true});
        const {output} = JSON.parse(write('gradescope', grade)) as Row;
        return [output, write('classroom', grade), write('junit', grade)];
      });
      expect(passing).to.deep.equal(failing);
    }), RUNS);
  });
});

describe('a type penalty above the points', () => {
  const grade = gradeTerm({...PLAIN_TERM, typeErrorCount: 3});

  it('has its whole size in totals.csv, beside the floor', () => {
    expect(readCsv('totals.csv', grade))
      .to.include({'type penalty': '-12', 'raised to 0': '2', 'total': '0'});
  });

  it('is the reason that Classroom gives, and a free late day is not', () => {
    const labs = [{...PLAIN_TERM.labs[0]!, days: 1}];
    const late = gradeTerm({...PLAIN_TERM, labs, daysFree: 1, typeErrorCount: 1});
    expect(write('classroom', late)).to.include('"message": "1 type error: 4 points off"');
  });
});

describe('an adjustment with ten decimals, as a spreadsheet may save it', () => {
  it('leaves a cell of whole hundredths, which is never below 0', () => {
    for (let step = 0; step < 200; step++) {
      const points = Number((-12.0000000005 + step * 0.061027671).toFixed(10));
      const grade = gradeTerm({...PLAIN_TERM, adjustments: [{lab: 1, points}]});
      expect(settledPoints(grade, 1)).to.equal(Math.max(0, roundPoints(10 + points)));
    }
  });
});

describe('an override of a total that waits for a time', () => {
  it('still makes the row of totals.csv add up', () => {
    const grade = {...gradeTerm({...PLAIN_TERM, override: 7}), awaitingTime: [1]};
    expect(listBefore('note', readCsv('totals.csv', grade))).to.deep.equal(['', '7', '7']);
  });
});
