/**
 * Compares the files that staff upload or send with totals.csv, student by student.
 *
 * Read next: laws/any-teams.long.spec.ts.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {scaleTotal} from '../../../../harness/grade/model/score-sheet';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {computedOnce} from '../../../../harness/system/computed-once';
import {emailOf, idOf, LABS, NAMES} from './trial-course';
import type {TrialCourse} from './trial-course';

type Line = Readonly<Record<string, string>>;

interface Gradebook {
  readonly file: string;
  readonly emailTitle: string;
  readonly totalTitle: string;
  /** A lab's title starts with this word, and goes on with its number. */
  readonly labWord: string;
}

const TOTALS: Gradebook =
  {file: 'totals.csv', emailTitle: 'student email', totalTitle: 'total', labWord: 'lab'};
const GRADEBOOKS: readonly Gradebook[] = [
  {file: 'canvas.csv', emailTitle: 'SIS Login ID', totalTitle: 'Raft', labWord: 'Lab'},
  {file: 'moodle.csv', emailTitle: 'Email address', totalTitle: 'Total', labWord: 'Lab'},
];
const WORKSHEET = {file: 'moodle-worksheet.csv', emailTitle: 'Email address'};
const GRADES = {file: 'grades.csv', emailTitle: 'student email'};

/** It reads each file once, so make a new one after each command. */
export class Exports {
  private readonly linesByFile = new Map<string, readonly Line[]>();
  private readonly readCanvasRows = computedOnce(() => this.trial.readCanvasRows());

  constructor(private readonly trial: TrialCourse) {}

  /** The trial must write the report 'csv', and the course the format 'moodle'. */
  expectEqualGradebooks(): void {
    for (const who of NAMES.keys()) {
      const expected = this.readPoints(TOTALS, who);
      const uploaded = expected.with(-1, this.scaleForExcuse(expected.at(-1)!, who));
      for (const gradebook of GRADEBOOKS) {
        expect(this.readPoints(gradebook, who).join(), `${idOf(who)} in ${gradebook.file}`)
          .to.equal(uploaded.join());
      }
      if (this.isHeld(who)) expect(expected.join(''), `the held ${idOf(who)}`).to.equal('');
      else this.expectTotalInDetails(who);
    }
  }

  expectEqualWorksheet(lab: number): void {
    for (const who of NAMES.keys()) {
      expect(this.findLine(WORKSHEET, who)['Grade'] ?? '', `${idOf(who)} in ${WORKSHEET.file}`)
        .to.equal(this.readPoints(TOTALS, who)[lab - 1]);
    }
  }

  /** The trial must write the report 'html'. */
  expectOwnPages(): void {
    for (const who of NAMES.keys()) {
      const page = this.findLine(GRADES, who)['feedback page'] ?? '';
      const total = this.readPoints(TOTALS, who).at(-1);
      if (this.isHeld(who)) expect(page, `the page of the held ${idOf(who)}`).to.equal('');
      else if (total !== '') {
        const text = this.trial.read(`results/feedback/${page}`);
        expect(readPageTotal(text), `the page of ${idOf(who)}`).to.equal(total);
      }
    }
  }

  /** @param teamsByFolder has the members of each submission in the last download. */
  expectAnswersInZip(teamsByFolder: ReadonlyMap<string, readonly number[]>): void {
    const file = this.locate('feedback.zip');
    const names = fs.existsSync(file) ? Object.keys(unzipSync(fs.readFileSync(file))) : [];
    for (const [folder, members] of teamsByFolder) {
      const answers = names.filter(name => name.startsWith(folder));
      const hasHold = members.some(who => this.isHeld(who));
      expect(answers.length, `the answers to ${folder} in feedback.zip`).to.equal(hasHold ? 0 : 1);
    }
  }

  /** totals.csv has the plain total. laws/any-cells.long.spec.ts checks the scaling by itself. */
  private scaleForExcuse(total: string, who: number): string {
    if (total === '' || !this.findLine(TOTALS, who)['note']!.includes('Excused')) return total;
    const {grades} = currentGrades(this.trial.open());
    const scaled = scaleTotal(grades.find(({student}) => student?.email === emailOf(who))!);
    return scaled === 'excused' ? '' : String(scaled);
  }

  private expectTotalInDetails(who: number): void {
    const total = this.readPoints(TOTALS, who).at(-1);
    if (total === '') return;
    expect(this.findLine(GRADES, who)['total'], `${idOf(who)} in ${GRADES.file}`).to.equal(total);
  }

  private isHeld(who: number): boolean {
    return this.findLine(TOTALS, who)['note'] === 'Held back.';
  }

  /** Returns the cells of the labs and of the total. A dash and an excuse are empty cells. */
  private readPoints(gradebook: Gradebook, who: number): readonly string[] {
    const line = gradebook.file === 'canvas.csv'
      ? this.readCanvasRows().find(row => row[gradebook.emailTitle] === emailOf(who)) ?? {}
      : this.findLine(gradebook, who);
    const labTitles = LABS.map(lab =>
      Object.keys(line).find(title => title.startsWith(`${gradebook.labWord} ${lab}`)) ?? '');
    const cells = [...labTitles, gradebook.totalTitle].map(title => line[title] ?? '');
    return cells.map(cell => (cell === '-' || cell === 'EX' ? '' : cell));
  }

  private findLine({file, emailTitle}: typeof GRADES, who: number): Line {
    const lines = this.linesByFile.getOrInsertComputed(file, () => this.readLines(file))
      .filter(line => line[emailTitle] === emailOf(who));
    expect(lines.length, `the lines of ${idOf(who)} in ${file}`).to.be.at.most(1);
    return lines[0] ?? {};
  }

  private readLines(file: string): readonly Line[] {
    if (!fs.existsSync(this.locate(file))) return [];
    return parse<Line>(fs.readFileSync(this.locate(file)), {columns: true, bom: true});
  }

  private locate(file: string): string {
    return path.join(this.trial.folder, 'results', file);
  }
}

function readPageTotal(page: string): string | undefined {
  return /Total · ([\d.]+)/.exec(page.replaceAll(/<[^>]*>/g, ''))?.[1];
}
