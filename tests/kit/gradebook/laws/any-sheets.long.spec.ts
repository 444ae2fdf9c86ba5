/**
 * Three assistants edit, copy and give back sheets. random-runs.ts says how to draw more.
 *
 * Read next: copies-model.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import {markFromSheet} from '../../../../harness/gradebook/commands/course/course-mark';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {CELLS, CopiesModel, isEdited, STUDENTS} from './copies-model';
import type {Cell, GivenFile, Values, WrittenSheet} from './copies-model';
import {randomRuns, redrawTerm, SEED} from '../trials/random-runs';
import {idOf, NAMES, printedBy, tickOnEachLook} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {makeGradedTrial, readReviews, REASON, REVIEW, TrialSheet} from '../trials/trial-sheet';

const STEPS_MAX = 14;
/** Cleo and Dan are a pair, and each has a row of their own. */
const TEST_POINTS = [8, 6, 10, 10];
const TITLES = {adjustment: 'adjustment', review: REVIEW};

/** Adjustments are drawn most, so that assistants often agree or disagree in a cell. */
const anyCell = fc.oneof(
  fc.constantFrom(...CELLS.filter(({column}) => column === 'adjustment')),
  fc.constantFrom(...CELLS));
const marking = fc.record({
  assistant: fc.nat(2),
  startsFrom: fc.constantFrom('own file', 'own file', 'own file', 'colleague\'s file', 'new sheet'),
  fills: fc.array(fc.tuple(anyCell, fc.constantFrom('1', '2', '4')), {maxLength: 3}),
  empties: fc.oneof(fc.constant([]), fc.array(fc.nat(9), {maxLength: 2})),
  path: fc.constantFrom('shared', 'shared', 'own'),
  answer: fc.constantFrom('copy', 'correction'),
  afterwards: fc.constantFrom('nothing', 'nothing', 'correct', 'repeat', 'undo', 'remove missing'),
});
/** Two halves make very short markings rare, and still shrink to nothing. */
const half = fc.array(marking, {maxLength: STEPS_MAX / 2, size: 'max'});
const steps = fc.tuple(half, half).map(halves => halves.flat());

type Drawn<Of> = Of extends fc.Arbitrary<infer Value> ? Value : never;

interface Copy {
  readonly sheet: WrittenSheet;
  readonly csv: TrialSheet;
  readonly values: Values;
}

const rowName = ({row}: Cell): string => idOf(row);

class MarkedLab {
  private copies: Copy[] = [];
  private sheetCount = 0;

  constructor(
    private readonly trial: TrialCourse, private readonly model: CopiesModel,
    private readonly events: Set<string>,
  ) {}

  async handOutSheet(): Promise<void> {
    const copy = await this.writeSheet();
    this.copies = [copy, copy, copy];
  }

  async mark(step: Drawn<typeof marking>): Promise<void> {
    const {assistant, afterwards} = step;
    const copy = await this.edit(step);
    const path = this.trial.write(
      `course/marking/${step.path === 'own' ? assistant : 'lab-1'}.csv`, copy.csv.text());
    const file = {...copy, path};
    const restore = this.model.save();
    const before = this.model.values();
    const isAsked = !await this.give(file);
    if (isAsked) await this.give({...file, option: step.answer});
    const after = this.model.values();
    if (afterwards === 'remove missing') await this.give({...file, option: 'removeMissing'});
    if (afterwards === 'correct') {
      const emptying = {fills: [], empties: [assistant]};
      await this.mark({...step, ...emptying, startsFrom: 'own file', afterwards: 'nothing'});
    }
    if (afterwards === 'repeat') {
      await this.give(file);
      expect(this.model.values(), 'a repeated sheet').to.deep.equal(after);
    }
    if (afterwards === 'undo' && CELLS.some(cell => before.get(cell) !== after.get(cell))) {
      restore();
      await printedBy(() => undoInCourse(this.trial.open(), undefined));
      this.checkPoints();
      expect((await this.writeSheet()).values, 'an undone sheet').to.deep.equal(before);
    }
  }

  private async edit(step: Drawn<typeof marking>): Promise<Copy> {
    const {assistant, startsFrom, fills, empties} = step;
    const start = startsFrom === 'new sheet' ? await this.writeSheet()
      : this.copies.at(startsFrom === 'own file' ? assistant : assistant - 1)!;
    const values = new Map(start.values);
    const filled = CELLS.filter(cell => values.get(cell) !== '');
    for (const n of filled.length > 0 ? empties : []) values.set(filled[n % filled.length]!, '');
    for (const [cell, value] of fills) values.set(cell, value);
    for (const [cell, value] of values) {
      start.csv.set(rowName(cell), {[TITLES[cell.column]]: value});
      if (cell.column === 'adjustment') start.csv.set(rowName(cell), {[REASON]: value && 'oral'});
    }
    this.copies[assistant] = {...start, values};
    return this.copies[assistant];
  }

  /** Returns false if the command has asked whose file this is. */
  private async give(file: GivenFile): Promise<boolean> {
    const {trial, model} = this;
    const {option} = file;
    const journal = trial.read('results/journal.jsonl');
    const options = option === undefined ? {} : {[option]: true};
    let printed: string;
    try {
      printed = await printedBy(() => markFromSheet(trial.open(), file.path, options));
    } catch (error) {
      if (!(error instanceof WrongUse) || option !== undefined || !model.mayAsk(file)) throw error;
      expect(error.message).to.include('--correction').and.include('--copy');
      expect(trial.read('results/journal.jsonl'), 'a question records nothing').to.equal(journal);
      this.events.add('question');
      return false;
    }
    const {values} = await this.writeSheet();
    if (option === undefined) this.checkNothingGuessed(file, values);
    if (option === 'correction') this.events.add('correction');
    for (const [cell, value] of values) {
      expect(value, JSON.stringify(cell)).to.be.oneOf(model.allowedValues(file, cell));
    }
    model.record(file, values);
    this.checkPoints();
    this.checkKeptMarksListed(file, printed);
    return true;
  }

  private checkNothingGuessed(file: GivenFile, outcome: Values): void {
    const before = this.model.values();
    const changed = CELLS.filter(cell => before.get(cell) !== outcome.get(cell));
    const erased = changed.filter(cell => !isEdited(file, cell));
    expect(erased, 'cells that were erased without a question').to.deep.equal([]);
    expect(this.model.mustAsk(file), 'the command had to ask').to.equal(false);
  }

  private checkKeptMarksListed(file: GivenFile, printed: string): void {
    const kept = CELLS.filter(cell => this.model.lacksMark(file, cell));
    for (const {row} of kept) {
      expect(printed, 'marks that stay').to.include('--remove-missing');
      expect(printed, 'marks that stay').to.include(NAMES[row]);
      this.events.add('kept mark');
    }
  }

  private checkPoints(): void {
    const gradebook = this.trial.gradebook();
    const reviews = readReviews(this.trial);
    for (const [{row, column}, value] of this.model.values()) {
      if (column === 'review') expect(String(reviews[idOf(row)] ?? '')).to.equal(value);
    }
    for (const student of STUDENTS) {
      const cells = gradebook[idOf(student)]!.split(',').map(parseFloat);
      const labPoints = TEST_POINTS[student]! + this.model.points(student, 'adjustment');
      const review = this.model.points(student, 'review');
      expect(cells[0], 'the lab\'s points').to.equal(labPoints);
      expect(cells.at(-1), 'the total').to.equal(labPoints + review);
      if (review > 0) this.events.add('review');
    }
  }

  private async writeSheet(): Promise<Copy> {
    const out = this.trial.at(`sheet-${++this.sheetCount}.csv`);
    const csv = await TrialSheet.write(this.trial, {out});
    const values = new Map(CELLS.map(cell => [cell, csv.row(rowName(cell))[TITLES[cell.column]]!]));
    return {sheet: this.model.writeSheet(), csv, values};
  }
}

const anyTerm = fc.tuple(steps, fc.boolean());

async function markTerm(
  [markings, isOfLab]: Drawn<typeof anyTerm>, events = new Set<string>(),
): Promise<void> {
  const review = {points: 5, title: 'Code review', ...isOfLab ? {lab: 1} : {}};
  const trial = await makeGradedTrial({columns: {review}});
  try {
    trial.handIn('pair/s102+s103', 10, {version: 'together'});
    await trial.grade(1, 'pair');
    const lab = new MarkedLab(trial, new CopiesModel(), events);
    await lab.handOutSheet();
    for (const step of markings) await lab.mark(step);
  } finally {
    trial.remove();
  }
}

describe('any copies of a sheet', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('lose no mark to a guess', async () => {
    const events = new Set<string>();
    await fc.assert(fc.property(anyTerm, term => markTerm(term, events)),
      {...randomRuns({usual: 3, full: 300}), seed: SEED});
    expect([...events]).to.have.members(['review', 'question', 'correction', 'kept mark']);
  });

  for (const number of [24, 77]) {
    it(`keep a refused value out in term ${number}`, async () =>
      markTerm(await redrawTerm(anyTerm, number)));
  }

  for (const number of [51, 74, 186]) {
    it(`ask nothing about a refilled cell in term ${number}`, async () =>
      markTerm(await redrawTerm(anyTerm, number)));
  }
});
