/**
 * The last release writes random terms with every kind of cell, and today's kit opens them.
 *
 * Only the moves that the changelog announces may happen, and the item `rules` must name exactly
 * those. The release must refuse what today's kit then writes.
 * Read next: ../../gradebook/laws/cell-model.ts; stored-terms.long.spec.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import {expectGradebooks} from '../../gradebook/laws/cell-laws';
import {CELL_LABS, LAB_BY_COLUMN, STUDENTS, WORTH_BY_CELL} from '../../gradebook/laws/cell-model';
import type {CellModel} from '../../gradebook/laws/cell-model';
import {drawCellTerms} from '../../gradebook/trials/drawn-cells';
import type {CellTerm} from '../../gradebook/trials/drawn-cells';
import {idOf} from '../../gradebook/trials/event-files';
import {randomRuns, SEED} from '../../gradebook/trials/random-runs';
import {readGrades, readTotals} from '../../gradebook/trials/shown-cells';
import {withCellStaff} from '../../gradebook/trials/trial-cells';
import type {CellStaff} from '../../gradebook/trials/trial-cells';
import {LAST_RELEASE} from '../fixtures';
import {readListedMoves} from '../listed-moves';
import type {Moves} from '../listed-moves';
import {StoredCourse} from '../stored-course';
import {useBothKits} from './released-kit';

type Numbers = Readonly<Record<'total' | 'maximum', string>>;

/** Ben is excused despite a mark, and the last three students have missed the lab. */
const WITH_EVERY_MOVE: CellTerm = {setting: {platform: 'Moodle', freeDays: 0}, events: [
  {type: 'wait', days: 1},
  {type: 'download', lab: 1, senders: [0, 1]},
  {type: 'zeros'},
  {type: 'mark', who: 0, column: 'review1', points: 3},
  {type: 'mark', who: 1, column: 'review1', points: 4},
  {type: 'excuse', who: 1, cell: 1},
  {type: 'list', list: 'hunt', present: [1]},
]};

function readStoredNumbers(course: string, id: string): Numbers {
  return {total: readTotals(course, id).total || 'none', maximum: readGrades(course, id).maximum!};
}

/**
 * Takes the announced moves back from the model's grade. The release counted a mark in the column
 * of an excused lab, and left out the column of a missed lab.
 */
function undoAnnouncedMoves(model: CellModel, who: number): Numbers {
  const grade = model.grade(who);
  let {total, maximum} = grade;
  for (const column of ['review1', 'review2'] as const) {
    const mark = model.find('mark', who, column);
    if (mark !== undefined && model.isExcused(who, LAB_BY_COLUMN[column]!)) {
      total = (total ?? 0) + mark.points;
      maximum += WORTH_BY_CELL[column];
    }
    if (grade.cells.some(({name, state}) => name === column && state === 'missed')) {
      maximum -= WORTH_BY_CELL[column];
    }
  }
  return {total: String(total ?? 'none'), maximum: String(maximum)};
}

function findAnnouncedMoves({model, files}: CellStaff): Readonly<Record<string, Moves>> {
  return Object.fromEntries(STUDENTS.flatMap(who => {
    const stored = readStoredNumbers(files.course, idOf(who));
    expect(stored, `the release's ${idOf(who)}`).to.include(undoAnnouncedMoves(model, who));
    const {total = 'none', maximum, uploaded = 'none'} = model.grade(who);
    const moves = {
      ...stored.total !== String(total) && {total: `${stored.total} -> ${total}`},
      ...stored.maximum !== String(maximum) && {maximum: `${stored.maximum} -> ${maximum}`},
      // The release uploaded the plain total.
      ...uploaded !== total && {uploaded: `${stored.total} -> ${uploaded}`},
    };
    return Object.keys(moves).length === 0 ? [] : [[idOf(who), moves]];
  }));
}

describe(`the cells of a term that ${LAST_RELEASE} has stored`, () => {
  const kits = useBothKits();

  it('move only as announced, and the item `rules` names each move', async () => {
    const movedFields = new Set<string>();
    await fc.assert(fc.property(drawCellTerms(CELL_LABS), ({setting, events}) =>
      withCellStaff(kits().released, setting, async staff => {
        for (const event of events) await staff.take(event);
        await staff.run('report');
        const moves = findAnnouncedMoves(staff);
        for (const field of Object.values(moves).flatMap(Object.keys)) movedFields.add(field);
        staff.kit = kits().today;
        await staff.run('report');
        expectGradebooks(staff, {isWhole: true});
        const item = await staff.read('status', 'rules');
        expect(readListedMoves(item), `${item}${JSON.stringify(moves)}`).to.deep.equal(moves);
      })), {...randomRuns({usual: 3, full: 25}), seed: SEED, examples: [[WITH_EVERY_MOVE]]});
    expect([...movedFields]).to.have.members(['total', 'maximum', 'uploaded']);
  });

  async function expectRefusal(course: StoredCourse): Promise<void> {
    const journal = course.readJournal();
    for (const command of ['status', 'report', 'compact']) {
      const {code, err} = await course.attempt(kits().released, command);
      expect({command, code}).to.deep.equal({command, code: 2});
      expect(err).to.include('newer');
    }
    expect(course.readJournal()).to.equal(journal);
  }

  it('are refused by the release once today\'s kit has written, also after compact', async () => {
    using course = await StoredCourse.unpack(LAST_RELEASE, 'cells');
    await course.run(kits().released, 'report');
    for (const command of ['report', 'compact']) {
      await course.run(kits().today, command);
      await expectRefusal(course);
    }
  });

  it('are refused by the release with only the line of an excuse from the exam', async () => {
    using course = await StoredCourse.unpack(LAST_RELEASE, 'cells');
    const stored = course.readJournal();
    await course.run(kits().today, 'excuse', 's103', 'quiz');
    const excuse = course.readJournal().split('\n').findLast(line => line.includes('"excuse"'));
    expect(excuse).to.include('"quiz"');
    fs.writeFileSync(course.journalFile, `${stored}${excuse}\n`);
    await expectRefusal(course);
  });
});
