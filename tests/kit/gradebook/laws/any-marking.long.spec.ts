/**
 * Draws the marking of a lab. After each step, the grades and the lists must follow the three rules
 * of marking-laws.ts. random-runs.ts says how to draw more.
 *
 * Read next: any-sheets.long.spec.ts, which draws copies of one sheet.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import {DrawnMarking, findNotes, STUDENTS} from '../trials/drawn-marking';
import type {Wish} from '../trials/drawn-marking';
import type {Thing} from './marking-laws';
import {randomRuns, SEED} from '../trials/random-runs';
import {fullStatus} from '../trials/status-text';
import {dueOn, tickOnEachLook} from '../trials/trial-course';
import type {PageView} from '../trials/trial-page';
import {findGradeOf, makeGradedTrial} from '../trials/trial-sheet';

const STEPS_MAX = 60;
const TEST_POINTS: Readonly<Record<string, number>> = {s100: 8, s101: 6};
const ROWS = [...STUDENTS, 'mistake', 'rubric'];
const WEIGHTS = {
  save: 10, saveInOldTab: 2, adjust: 4, writeSheet: 3, giveSheet: 8, giveUntouched: 3,
  keepInSheet: 2, settle: 4, tick: 3, editItem: 2, undo: 3, merge: 5, resubmit: 2,
};

interface Step extends Wish {
  readonly action: keyof typeof WEIGHTS;
  readonly clone: number;
}
type Way = Parameters<DrawnMarking['merge']>[0];

const anyTarget = fc.record({
  row: fc.constantFrom('s100', 's100', 's100', 's101', 'mistake'),
  kind: fc.constantFrom('adjustment', 'adjustment', 'review', 'new comment', 'old comment'),
});
const anyStep = fc.record({
  action: fc.oneof(...Object.entries(WEIGHTS)
    .map(([action, weight]) => ({weight, arbitrary: fc.constant(action as Step['action'])}))),
  clone: fc.nat(1),
  target: fc.oneof(anyTarget, {weight: 2, arbitrary: fc.constant(undefined)}),
  choice: fc.nat(11),
  removes: fc.constantFrom(false, false, false, true),
});
/** Two halves make very short markings rare, and still shrink to nothing. */
const half = fc.array(anyStep, {maxLength: STEPS_MAX / 2, size: 'max'});
/** Most steps of a marking have the same target, so that markers often get in each other's way. */
const anySteps = fc.tuple(anyTarget, half, half).map(([usual, ...halves]) =>
  halves.flat().map(({target = usual, ...step}): Step => ({...step, ...target})));

function checkGrade({known}: DrawnMarking, {source}: PageView, row: string): void {
  const {total, adjustments = [], comments = [], columns = []} = findGradeOf(source.grades, row);
  const items = new Set(known.listShown(row, 'use').map(({item}) => item!));
  const adjusting = [...known.listShown(row, 'adjustment'), ...items];
  const written = [...known.listShown(row, 'comment'), ...known.listShown('mistake', 'comment')];
  const notes = [...adjusting, ...written].flatMap(thing => findNotes(known.value(thing).text));
  const shown = new Set(findNotes(JSON.stringify([adjustments, comments])));
  expect([...shown].sort(), `the texts of ${row}`).to.deep.equal(notes.sort());

  const readPoints = (thing: Thing): number => Number(known.value(thing).points);
  const reviews = known.listShown(row, 'review').map(readPoints);
  const labPoints = adjusting.reduce((sum, thing) => sum + readPoints(thing), TEST_POINTS[row]!);
  expect(columns.map(({points}) => points), `the review of ${row}`).to.deep.equal(reviews);
  expect(total, `the total of ${row}`).to.equal(Math.max(0, labPoints) + (reviews[0] ?? 0));
}

function checkPage({known}: DrawnMarking, page: PageView, row: string): void {
  const [thing] = known.listShown(row, 'adjustment');
  const {value} = page.open(row).entries.find(({address}) => address.kind === 'adjustment')!;
  expect(value, `the adjustment of ${row}`).to.equal(thing ? known.value(thing).points : '');
}

function checkLists({trial, known, events, printed}: DrawnMarking, page: PageView): void {
  const things = ROWS.flatMap(row => known.listThings(row));
  const disputed = things.filter(thing => known.isDisputed(thing));
  const outdated = things.filter(thing => known.isOutdated(thing));
  const boxes = page.describe().doubts.filter(({kind}) => kind === 'dispute');
  expect(boxes, `the disputes ${JSON.stringify(disputed)}`).to.have.length(disputed.length);
  const status = fullStatus(trial.open());
  expect(status.includes('Two people'), `disputes in: ${status}`).to.equal(disputed.length > 0);
  expect(status.includes('another submission'), `${JSON.stringify(outdated)} in: ${status}`)
    .to.equal(outdated.length > 0);
  for (const {kind} of disputed) events.add(`disputed ${kind}`);

  // The other students get no marks, so a review or a rubric that has begun is never complete.
  const hasBegun =
    things.some(thing => ['review', 'use'].includes(thing.kind) && known.isShown(thing));
  const isOpen = hasBegun || disputed.length + outdated.length > 0;
  const advice = isOpen ? 'Check course status' : 'Upload';
  if (printed === '') return;
  expect(printed.match(/Upload|Check course status/g), printed)
    .to.deep.equal([advice]);
  events.add(advice);
}

function takeStep(marking: DrawnMarking, step: Step, way: Way): Promise<void> {
  marking.goTo(step.clone);
  if (step.action === 'merge') return marking.merge(way);
  if (step.action === 'giveUntouched') return marking.giveSheet(step, {isTouched: false});
  return marking[step.action](step);
}

function makeStep(action: Step['action'], more: Partial<Step> = {}): Step {
  return {action, clone: 0, row: 's100', kind: 'adjustment', choice: 0, removes: false, ...more};
}

/** In the end, each clone takes in the other's work. */
async function mark(steps: readonly Step[], way: Way, events = new Set<string>()): Promise<void> {
  const trial = await makeGradedTrial({
    labs: {1: {points: 10, due: dueOn(15)}},
    students: {s103: {excused: [1]}, s104: {excused: [1]}},
    columns: {review: {points: 5, title: 'Code review', lab: 1}},
  });
  try {
    const marking = new DrawnMarking(trial, events);
    for (const step of [...steps, makeStep('merge'), makeStep('merge', {clone: 1})]) {
      await takeStep(marking, step, way);
      const page = marking.page.load();
      for (const row of STUDENTS) {
        checkGrade(marking, page, row);
        checkPage(marking, page, row);
      }
      checkLists(marking, page);
    }
  } finally {
    trial.remove();
  }
}

describe('any marking of a lab', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('changes only what a marker changed, loses nothing, and lists each dispute', async () => {
    const events = new Set<string>();
    const anyWay = fc.constantFrom<Way>('git', 'course merge');
    await fc.assert(fc.property(anySteps, anyWay, (steps, way) => mark(steps, way, events)),
      {...randomRuns({usual: 12, full: 300}), seed: SEED});
    expect([...events]).to.include.members([
      'conflict', 'keep', 'decision', 'settled resubmission', 'edited item', 'undo', 'Upload',
      'disputed adjustment', 'disputed review', 'disputed comment',
    ]);
  });

  it('keeps a newer adjustment when a sheet with a 0 comes back untouched', () => mark([
    makeStep('save'),
    makeStep('writeSheet'),
    makeStep('save', {choice: 2}),
    makeStep('giveUntouched'),
  ], 'git'));

  it('rewords a comment from a sheet whose version of it was undone', () => mark([
    makeStep('save', {kind: 'new comment'}),
    makeStep('save', {kind: 'old comment'}),
    makeStep('writeSheet'),
    makeStep('undo'),
    makeStep('giveSheet', {kind: 'old comment'}),
  ], 'git'));

  it('lists an item that one clone removes while the other gives it out', () => mark([
    makeStep('tick'),
    makeStep('merge', {clone: 1}),
    makeStep('editItem', {removes: true}),
    makeStep('tick', {clone: 1, row: 's101'}),
    makeStep('merge'),
    makeStep('settle', {row: 'rubric', choice: 1}),
  ], 'git'));

  it('keeps a comment on a line when an older sheet brings a general one', () => mark([
    makeStep('writeSheet'),
    makeStep('save', {kind: 'new comment', choice: 1}),
    makeStep('giveSheet', {kind: 'new comment'}),
  ], 'git'));
});
