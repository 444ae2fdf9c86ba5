/**
 * Two laws about the marks on the platform, on drawn terms with several uploads.
 *
 * 1. After an upload that the kit advises, each cell equals totals.csv, or an item names it. The
 *    total is scaled after an excuse. The exceptions are held grades, an omitted lab whose upload
 *    was skipped, and a person's marks that no export shows. No term removes a column. Moodle also
 *    skips a row that was graded since its worksheet was downloaded, and the kit cannot see that.
 * 2. No upload clears a person's mark that the export showed, unless the kit gave the same value.
 *
 * random-runs.ts says how to draw more.
 * Read next: trials/trial-uploads.ts; trials/platform-models.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import {COLUMNS, findTitle, readLines} from '../trials/platform-models';
import type {Column, Mark} from '../trials/platform-models';
import {findPlatformTotal} from '../trials/platform-total';
import {randomRuns, SEED} from '../trials/random-runs';
import {emailOf, NAMES, tickOnEachLook} from '../trials/trial-course';
import {COMMANDS, ROUTES, UploadStaff} from '../trials/trial-uploads';
import type {Command} from '../trials/trial-uploads';

const anyStudent = fc.constantFrom(0, 0, 1, 1, 2);
const anyStep = fc.record({
  type: fc.constantFrom(...COMMANDS, 'grade', 'excuse', 'excuse', 'extend', 'undo', 'undo'),
  who: anyStudent,
  lab: fc.constantFrom(1, 1, 2),
  amount: fc.constantFrom(3, 4, 5),
  /** A tutor enters this before the export, if there is one. */
  mark: fc.option(fc.record({
    who: anyStudent,
    column: fc.constantFrom<Column>('lab 1', 'lab 1', ...COLUMNS),
    text: fc.constantFrom('6.5', '6.5', '0', 'EX'),
  }), {freq: 2, nil: undefined}),
  isExported: fc.boolean(),
  isUploaded: fc.constantFrom(true, true, true, false),
});

type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

const anyTerm = fc.array(anyStep, {minLength: 6, maxLength: 12})
  .map(steps => steps.with(0, {...steps[0]!, type: 'grade', lab: 1}));

interface Cell {
  readonly who: number;
  readonly column: Column;
}

const CELLS: readonly Cell[] =
  [...NAMES.keys()].flatMap(who => COLUMNS.map(column => ({who, column})));

function nameCell({who, column}: Cell): string {
  return `${column} of ${NAMES[who]}`;
}

class Term {
  uploadCount = 0;
  /** The kit has had these marks in totals.csv. */
  private readonly given = new Set<string>();
  private readonly gradedLabs = new Set<number>();
  private readonly skippedLabs = new Set<Column>();

  constructor(private readonly staff: UploadStaff) {}

  async take(step: Step): Promise<void> {
    const {staff} = this;
    const {mark, lab} = step;
    if (mark) staff.markOnPlatform(mark.who, mark.column, mark.text);
    if (step.isExported) staff.exportAgain();
    let printed = await this.run(step);
    if (staff.route === 'worksheet') printed = await this.run({...step, type: 'report'});
    if (printed === '' || !step.isUploaded) return;
    if (!/ Upload .*\n$/.test(printed)) printed += await staff.confirmAll();
    // A confirmation may have given zeros.
    this.noteGiven();
    if (/ Upload .*\n$/.test(printed)) this.upload(lab, printed);
  }

  private async run(command: Command): Promise<string> {
    const printed = await this.staff.run(command);
    if (printed === '') return '';
    const {type, lab} = command;
    const isFirstGrading = type === 'grade' && !this.gradedLabs.has(lab);
    if (type === 'grade') this.gradedLabs.add(lab);
    if (isFirstGrading || type === 'report') this.skippedLabs.add(`lab ${lab}` as Column);
    this.noteGiven();
    return printed;
  }

  private noteGiven(): void {
    const totals = this.readTotals();
    for (const cell of CELLS) this.given.add(`${nameCell(cell)}: ${totals(cell)?.at(-1)}`);
  }

  /** Gives the texts that are right for a cell, or undefined for a grade that is held back. */
  private readTotals(): (cell: Cell) => readonly string[] | undefined {
    const lines = readLines(this.staff.trial.read('results/totals.csv'));
    return ({who, column}) => {
      const line = lines.find(one => one['student email'] === emailOf(who)) ?? {};
      if (line['note'] === 'Held back.') return undefined;
      const title = findTitle(line, column);
      if (title === undefined) return this.staff.isOnCanvas ? ['', 'EX'] : [''];
      const {trial: {folder: course}, isOnCanvas} = this.staff;
      if (column === 'total') return [findPlatformTotal({course, line, isOnCanvas})];
      const isExcused = isOnCanvas && line['note']!.includes(`Excused: ${column}.`);
      return [line[title] || (isExcused ? 'EX' : '')];
    };
  }

  private upload(lab: number, printed: string): void {
    const {platform, route} = this.staff;
    const before = CELLS.map(({who, column}) => platform.read(who, column));
    const skippedRows = this.staff.upload(lab);
    this.uploadCount++;
    const omitted = /without the unchanged (lab \d)/.exec(printed.trimEnd().split('\n').at(-1)!);
    for (const column of this.skippedLabs) {
      if (column !== omitted?.[1]) this.skippedLabs.delete(column);
    }
    const named = printed.split('\n').filter(line => line.includes('leaves marks')).join();
    const totals = this.readTotals();
    for (const [index, cell] of CELLS.entries()) {
      const mark = platform.read(cell.who, cell.column);
      this.expectKept(cell, before[index]!, mark);
      if (route === 'worksheet' && cell.column !== `lab ${lab}`) continue;
      if (skippedRows.includes(cell.who) || this.skippedLabs.has(cell.column)) continue;
      if (named.includes(nameCell(cell)) || this.isUnseen(mark)) continue;
      const right = totals(cell) ?? [mark.text];
      expect(mark.text, `law 1, ${nameCell(cell)}`).to.be.oneOf(right);
    }
  }

  private isUnseen({at, isByPerson}: Mark): boolean {
    return at > this.staff.exportedAt && isByPerson === true;
  }

  /** Points may replace a mark, once staff have confirmed the item that says so. */
  private expectKept(cell: Cell, before: Mark, after: Mark): void {
    if (before.isByPerson !== true || before.at > this.staff.exportedAt) return;
    if (this.given.has(`${nameCell(cell)}: ${before.text}`)) return;
    const isReplaced = [before, after].every(({text}) => /^\d/.test(text));
    if (!isReplaced) expect(after.text, `law 2, ${nameCell(cell)}`).to.equal(before.text);
  }
}

describe('any term with several uploads', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  for (const route of ROUTES) {
    it(`leaves the platform right, by the route "${route}"`, async () => {
      const counts = {steps: 0, uploads: 0};
      await fc.assert(fc.property(anyTerm, async steps => {
        const staff = new UploadStaff(route);
        const term = new Term(staff);
        try {
          for (const step of steps) await term.take(step);
          counts.steps += steps.length;
          counts.uploads += term.uploadCount;
        } catch (cause) {
          throw new Error([String(cause), ...staff.diary].join('\n'), {cause});
        } finally {
          staff.trial.remove();
        }
      }), {...randomRuns({usual: 5, full: 100}), seed: SEED});
      expect(counts.uploads, 'uploads that the kit advised').to.be.above(counts.steps / 3);
    });
  }
});
