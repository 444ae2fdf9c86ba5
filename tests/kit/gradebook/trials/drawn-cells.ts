/**
 * Draws a term with labs, their columns, a midterm, an exam and a hunt, and excuses from each.
 *
 * Students are numbers, and times are days. The first value of each list is the plainest, because
 * shrinking moves towards it.
 * Read next: trial-cells.ts, which enters such a term.
 */
import * as fc from 'fast-check';
import {CELL_LABS, COLUMNS, LISTS, STUDENTS} from '../laws/cell-model';
import type {CellName, Column, Lab, List} from '../laws/cell-model';

export interface CellSetting {
  readonly platform: 'Canvas' | 'Moodle' | 'none' | 'Canvas without a total';
  readonly freeDays: number;
  /** These labs have no due date. */
  readonly undatedLabs?: readonly Lab[];
}

export type CellEvent =
  | {readonly type: 'download'; readonly lab: Lab; readonly senders: readonly number[]}
  /** Staff confirm all missing work. */
  | {readonly type: 'zeros'}
  | {readonly type: 'wait'; readonly days: number}
  | {readonly type: 'extension'; readonly who: number; readonly lab: Lab; readonly days: number}
  | {readonly type: 'adjustment'; readonly who: number; readonly lab: Lab}
  | {readonly type: 'mark'; readonly who: number; readonly column: Column; readonly points: number}
  | {readonly type: 'list'; readonly list: List; readonly present: readonly number[]}
  | {readonly type: 'excuse'; readonly who: number; readonly cell: CellName}
  /** Staff undo the newest change of this type that still counts. */
  | {readonly type: 'undo'; readonly of: 'excuse' | 'mark' | 'extension'};

export interface CellTerm {
  readonly setting: CellSetting;
  readonly events: readonly CellEvent[];
}

/** Most events are about a few students, so that they meet in one grade. */
const who = fc.constantFrom(0, 0, 1, 1, 2, 3);
const lab = fc.constantFrom(...CELL_LABS);
const someStudents = fc.subarray([...STUDENTS], {minLength: 1, maxLength: 4});

function drawDownload(labs: fc.Arbitrary<Lab>): fc.Arbitrary<CellEvent> {
  return fc.record({type: fc.constant('download'), lab: labs, senders: someStudents});
}

function drawEvent(excusable: readonly CellName[]): fc.Arbitrary<CellEvent> {
  const weigh = (weight: number, arbitrary: fc.Arbitrary<CellEvent>):
    fc.WeightedArbitrary<CellEvent> => ({weight, arbitrary});
  const days = fc.constantFrom(1, 2, 4);
  const column = fc.constantFrom('review1', ...COLUMNS);
  const cell = fc.constantFrom(1, ...CELL_LABS, ...excusable);
  const undone = fc.constantFrom('excuse', 'excuse', 'mark', 'extension');
  return fc.oneof(
    weigh(3, fc.record({type: fc.constant('wait'), days})),
    weigh(2, drawDownload(lab)),
    weigh(3, fc.constant({type: 'zeros'})),
    weigh(6, fc.record({type: fc.constant('mark'), who, column, points: fc.nat(4)})),
    weigh(7, fc.record({type: fc.constant('excuse'), who, cell})),
    weigh(3, fc.record(
      {type: fc.constant('list'), list: fc.constantFrom(...LISTS), present: someStudents})),
    weigh(2, fc.record({type: fc.constant('extension'), who, lab, days})),
    weigh(1, fc.record({type: fc.constant('adjustment'), who, lab})),
    weigh(2, fc.record({type: fc.constant('undo'), of: undone})));
}

/** @param excusable has the cells from which staff may excuse a student. */
export function drawCellTerms(excusable: readonly CellName[]): fc.Arbitrary<CellTerm> {
  const setting: fc.Arbitrary<CellSetting> = fc.record({
    platform:
      fc.constantFrom('Canvas', 'Moodle', 'Canvas', 'Moodle', 'none', 'Canvas without a total'),
    freeDays: fc.constantFrom(0, 0, 1, 3),
    undatedLabs: fc.constantFrom<readonly Lab[]>([], [], [], [1], [2], [1, 2]),
  });
  const later = fc.array(drawEvent(excusable), {minLength: 10, maxLength: 20, size: 'max'});
  return fc.tuple(setting, fc.nat(3), drawDownload(fc.constant(1)), later).map(
    ([drawn, days, first, events]) =>
      ({setting: drawn, events: [{type: 'wait', days}, first, ...events]}));
}
