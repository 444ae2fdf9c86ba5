/**
 * Two laws over random terms: each 0 has a witness, and nobody else moves.
 *
 * The laws read only totals.csv, moodle.csv and what commands print. So TERM_CHECKOUT=../old can
 * try them on another installed checkout. random-runs.ts says how to draw more.
 * Read next: witness-model.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import path from 'node:path';
import {
  anyTimedSetting, drawEvent, drawEventTerms, EVENT_LABS, MODELLED_TYPES, PLAIN_EVENT, teamOf,
} from '../trials/drawn-events';
import type {EventTerm, TermEvent} from '../trials/drawn-events';
import {emailOf, idOf} from '../trials/event-files';
import {KitProcess, readReport} from '../trials/kit-process';
import type {Row} from '../trials/kit-process';
import {randomRuns, SEED} from '../trials/random-runs';
import {withEventStaff} from '../trials/trial-events';
import type {EventStaff} from '../trials/trial-events';
import {modelZeros} from './witness-model';
import type {Fact, Verdict} from './witness-model';

type Part = number | 'total';

const FILES = ['totals.csv', 'moodle.csv'];
const PARTS: readonly Part[] = [...EVENT_LABS, 'total'];
/** A confirmation may bring up another item, as when an owner is settled and others are missing. */
const CONFIRMATIONS_MAX = 3;

/** Returns a reader of the file's cells. It gives '' for a cell that is empty or cleared. */
function readCells({files}: EventStaff, file: string): (who: number, part: Part) => string {
  const rows = readReport(files.course, file);
  const isOf = (row: Row, who: number): boolean => Object.values(row).includes(emailOf(who));
  return (who, part) => {
    const title = new RegExp(part === 'total' ? '^total' : `^lab ${part}\\b`, 'i');
    const cells = Object.entries(rows.find(row => isOf(row, who)) ?? {});
    const [, cell = ''] = cells.find(([own]) => title.test(own)) ?? [];
    return cell === '-' ? '' : cell;
  };
}

function checkZeros(staff: EventStaff, facts: readonly Fact[], seen: Set<Verdict>): void {
  const judge = modelZeros(staff.setting, facts, staff.day);
  for (const file of FILES) {
    const cellOf = readCells(staff, file);
    for (const who of Array(staff.size).keys()) {
      for (const lab of EVENT_LABS) {
        const verdict = judge(who, lab);
        const place = `lab ${lab} of ${idOf(who)} in ${file}, where the model has "${verdict}"`;
        seen.add(verdict);
        if (verdict === 'no witness') expect(cellOf(who, lab), place).to.equal('');
        else if (verdict === 'not missing') expect(cellOf(who, lab), place).to.not.equal('0');
        else if (verdict !== 'either') expect(cellOf(who, lab), place).to.equal('0');
      }
    }
  }
}

async function followZeros(
  staff: EventStaff, {events}: EventTerm, seen: Set<Verdict>,
): Promise<void> {
  const facts: Fact[] = [];
  for (const event of [...events, {...PLAIN_EVENT, type: 'confirm'} as const]) {
    const changeCount = event.isUndone ? await staff.countChanges() : undefined;
    const commandCount = staff.diary.length;
    const fact = await staff.take(event);
    facts.push(...fact === undefined ? [] : [fact]);
    // The reports know of a day that has passed only once a command has run.
    if (staff.diary.length === commandCount) await staff.run('report');
    checkZeros(staff, facts, seen);
    if (changeCount === undefined || !await staff.undoSince(changeCount)) continue;
    if (fact !== undefined) facts.pop();
    checkZeros(staff, facts, seen);
  }
}

/** Lists the points in both files, by a text such as 's100, 1, totals.csv'. */
function readPoints(staff: EventStaff): ReadonlyMap<string, string> {
  return new Map(FILES.flatMap(file => {
    const cellOf = readCells(staff, file);
    return [...Array(staff.size).keys()].flatMap(who =>
      PARTS.map(part => [`${idOf(who)}, ${part}, ${file}`, cellOf(who, part)] as const));
  }).filter(([, cell]) => cell !== ''));
}

/** Returns the number of advised cells that it has watched. */
async function followArrivals(
  staff: EventStaff, {events}: EventTerm, arrivals: readonly TermEvent[],
): Promise<number> {
  for (const event of events) await staff.take(event);
  await staff.run('report');
  for (let count = 0; count < CONFIRMATIONS_MAX && !staff.isUploadAdvised; count++) {
    await staff.confirmAll();
  }
  if (!staff.isUploadAdvised) return 0;
  let advised = [...readPoints(staff)];
  staff.diary.push('the kit advises to upload');
  for (const arrival of arrivals) {
    const fact = await staff.take({...arrival, wait: 0});
    const senders = fact?.type === 'download' ? fact.senders : [];
    const ownIds = senders.flatMap(who => teamOf(who, staff.setting)).map(idOf);
    advised = advised.filter(([place]) => !ownIds.some(id => place.startsWith(id)));
    const points = readPoints(staff);
    const moves = advised.filter(([place, cell]) => points.get(place) !== cell)
      .map(([place, cell]) => `${place}: ${cell} -> ${points.get(place) ?? 'none'}`);
    expect(moves, `others have moved: ${moves.join('; ')}`).to.deep.equal([]);
  }
  return advised.length;
}

describe('any term in which time passes', () => {
  let kit: KitProcess;
  before(() => {
    const checkout = process.env['TERM_CHECKOUT'];
    kit = new KitProcess(checkout === undefined ? undefined : path.resolve(checkout));
  });
  after(() => kit.close());

  it('has the word of staff as the witness of each 0, and a 0 for each witness', async () => {
    const seen = new Set<Verdict>();
    await fc.assert(fc.property(drawEventTerms(anyTimedSetting, MODELLED_TYPES), term =>
      withEventStaff(kit, term.setting, staff => followZeros(staff, term, seen))),
    {...randomRuns({usual: 9, full: 100}), seed: SEED});
    expect([...seen]).to.include.members(['answer', 'confirmation', 'no witness']);
  });

  it('keeps the advised points when a student enrols, or another team uploads', async () => {
    // The kit cannot tell whose points an anonymous upload has.
    const named = anyTimedSetting.filter(({platform}) => platform !== 'anonymous Moodle');
    const arrivals = fc.array(drawEvent(['enrolment', 'namesake', 'mailed file', 'lone download']),
      {minLength: 2, maxLength: 4});
    let watchedCount = 0;
    await fc.assert(fc.property(drawEventTerms(named, MODELLED_TYPES), arrivals,
      async (term, drawn) => {
        watchedCount +=
          await withEventStaff(kit, term.setting, staff => followArrivals(staff, term, drawn));
      }), {...randomRuns({usual: 5, full: 80}), seed: SEED});
    expect(watchedCount).to.be.above(0);
  });
});
