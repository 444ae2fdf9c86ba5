/**
 * Draws terms with every kind of cell and excuse. Each report must show the model's numbers.
 *
 * The gradebooks and the printed table are compared after each command, and the pages after the
 * last few. random-runs.ts says how to draw more.
 * Read next: cell-model.ts; cell-laws.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {drawCellTerms} from '../trials/drawn-cells';
import type {CellEvent, CellTerm} from '../trials/drawn-cells';
import {KitProcess} from '../trials/kit-process';
import {randomRuns, SEED} from '../trials/random-runs';
import {withCellStaff} from '../trials/trial-cells';
import type {CellStaff} from '../trials/trial-cells';
import {
  expectAnonymousView, expectGradebooks, expectPages, expectTable, expectWorksheet,
} from './cell-laws';
import {CELLS} from './cell-model';

const ALL_REPORTS = ['csv', 'json', 'html'];
/** The later ones of these events meet stored pages, which the kit must find outdated. */
const EVENTS_WITH_PAGES = 3;
const ANONYMOUS_WORTH = 8;
const ANONYMOUS_SENDERS = ['anon_x9Yab', 'anon_k2Pqr'];

/** This term has each rule once, so that the usual size does not depend on its few draws. */
const EVERY_RULE: readonly CellEvent[] = [
  {type: 'wait', days: 3},
  {type: 'excuse', who: 1, cell: 2},
  {type: 'excuse', who: 0, cell: 'midterm'},
  {type: 'download', lab: 1, senders: [0, 1, 3]},
  {type: 'zeros'},
  {type: 'download', lab: 2, senders: [0]},
  {type: 'mark', who: 3, column: 'review1', points: 4},
  {type: 'excuse', who: 3, cell: 1},
  {type: 'mark', who: 4, column: 'review1', points: 2},
  {type: 'extension', who: 2, lab: 1, days: 4},
  {type: 'undo', of: 'extension'},
  {type: 'list', list: 'quiz', present: [0, 3]},
  {type: 'wait', days: 2},
  {type: 'excuse', who: 1, cell: 'quiz'},
  {type: 'mark', who: 1, column: 'midterm', points: 3},
];

async function enterEvents(staff: CellStaff, events: readonly CellEvent[]): Promise<void> {
  for (const [position, event] of events.entries()) {
    const hasPages = position >= events.length - EVENTS_WITH_PAGES;
    if (hasPages) staff.reports = ALL_REPORTS;
    const printed = await staff.take(event);
    if (printed === undefined) continue;
    expectGradebooks(staff, {isWhole: event.type === 'list'});
    const rowCount = expectTable(staff, printed);
    if (event.type === 'download') expect(rowCount, printed).to.be.at.least(event.senders.length);
    if (hasPages) expectPages(staff);
  }
}

async function endTerm(staff: CellStaff): Promise<void> {
  const {files, setting: {platform}} = staff;
  // A worksheet gets the total only in a report of several graded labs.
  if (platform === 'Moodle' && !staff.model.hasBegun(2)) {
    await staff.take({type: 'download', lab: 2, senders: [4]});
  }
  const worksheet = platform === 'Moodle' ? ['1-2', '--moodle', files.writeWorksheet()] : [];
  const printed = await staff.run('report', ...worksheet, '--anyway');
  expectGradebooks(staff, {isWhole: true});
  expectTable(staff, printed);
  expectPages(staff);
  if (platform === 'Moodle') expectWorksheet(staff);
  if (platform !== 'Canvas') return;
  const download = files.writeAnonymousLab(ANONYMOUS_WORTH, ANONYMOUS_SENDERS);
  await staff.run('grade', '3', download, '--at', '2020-10-30 12:00', '--anyway');
  expectAnonymousView(staff, ANONYMOUS_WORTH, ANONYMOUS_SENDERS);
}

describe('the cells of any term', () => {
  let kit: KitProcess;
  before(() => void (kit = new KitProcess()));
  after(() => kit.close());

  const runTerm = ({setting, events}: CellTerm) => withCellStaff(kit, setting, async staff => {
    await enterEvents(staff, events);
    await endTerm(staff);
  });

  for (const [platform, undatedLabs] of [['Canvas', []], ['Moodle', [2]]] as const) {
    it(`are the model's in a term with every rule, on ${platform}`, () =>
      runTerm({setting: {platform, freeDays: 1, undatedLabs}, events: EVERY_RULE}));
  }

  it('are the model\'s in every report', () => fc.assert(fc.property(drawCellTerms(CELLS), runTerm),
    {...randomRuns({usual: 2, full: 100}), seed: SEED}));
});
