/**
 * Courses with a lab's column, excuses and an exam open whole, and `rules` names each move.
 *
 * Read next: ../make/cells.ts, which says who did what.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {KitProcess} from '../../gradebook/trials/kit-process';
import {readCanvas, readGrades} from '../../gradebook/trials/shown-cells';
import {listCodes, listKinds} from '../../gradebook/trials/status-codes';
import {readListedMoves} from '../listed-moves';
import {StoredCourse} from '../stored-course';

const IDS = ['s100', 's101', 's102', 's103', 's104'];
const MOVES = {
  s101: {total: '28 -> 24', maximum: '31 -> 26', uploaded: '28 -> 37.85'},
  s102: {maximum: '36 -> 41'},
  s104: {uploaded: '15 -> 29.29'},
};

/** A row has Canvas's cells in the order of the columns, and then the kit's total and maximum. */
function readRows({folder}: StoredCourse): readonly string[] {
  return IDS.map(id => {
    const {total, maximum} = readGrades(folder, id);
    return `${Object.values(readCanvas(folder, id)).join()}; ${total} of ${maximum}`;
  });
}

describe('a stored course with every kind of cell', () => {
  let kit: KitProcess;
  before(() => void (kit = new KitProcess()));
  after(() => kit.close());

  const readMoves = async (course: StoredCourse) =>
    readListedMoves(await course.run(kit, 'status', 'rules'));

  it('of 0.13.0 opens whole, and moves only by the rules for cells', async () => {
    using course = await StoredCourse.unpack('0cb1d983', 'cells');
    expect(readRows(course)).to.deep.equal([
      '6,14,4,4.5,28.5; 28.5 of 41', 'EX,18,4,6,28; 28 of 31', '0,10,,0,10; 10 of 36',
      '6,14,4,0,24; 24 of 41', '8,EX,4,3,15; 15 of 21',
    ]);
    const journal = course.readJournal();
    expect(await readMoves(course)).to.deep.equal(MOVES);
    expect(course.readJournal()).to.equal(journal);
    expect(await course.run(kit, 'report')).not.to.include('Nobody\'s points moved');
    expect(readRows(course)).to.deep.equal([
      '6,14,4,4.5,28.5; 28.5 of 41', 'EX,18,EX,6,37.85; 24 of 26', '0,10,0,0,10; 10 of 41',
      '6,14,4,0,24; 24 of 41', '8,EX,4,3,29.29; 15 of 21',
    ]);
    expect(await readMoves(course)).to.deep.equal(MOVES);
  });

  it('of 0.13.0 names the same moves without its reports, until they are confirmed', async () => {
    using course = await StoredCourse.unpack('0cb1d983', 'cells');
    const results = path.dirname(course.journalFile);
    for (const name of fs.readdirSync(results).filter(own => own !== 'journal.jsonl')) {
      removeFolder(path.join(results, name));
    }
    await course.run(kit, 'compact');
    expect(await readMoves(course)).to.deep.equal(MOVES);
    await course.run(kit, 'confirm', ...listCodes(await course.run(kit, 'status', 'rules')));
    expect(listKinds(await course.run(kit, 'status'))).not.to.include('rules');
  });

  it('of 0.13.0 asks about the missing line, and has kept the excused mark', async () => {
    using course = await StoredCourse.unpack('0cb1d983', 'cells');
    const item = await course.run(kit, 'status', 'exam-list');
    expect(IDS.filter(id => item.includes(`(${id})`))).to.deep.equal(['s103']);
    const [, number = ''] = /^ *(\d+) .*xcused Ben/m.exec(await course.run(kit, 'history')) ?? [];
    await course.run(kit, 'undo', number);
    expect(readRows(course)[1]).to.equal('8,18,4,6,36; 36 of 41');
  });

  it('of schema 14 has its excuses from columns, the exam and the hunt', async () => {
    using course = await StoredCourse.unpack('schema-14', 'cells');
    expect(listKinds(await course.run(kit, 'status'))).not.to.include('rules');
    for (const command of ['report', 'compact', 'report']) {
      await course.run(kit, command);
      expect(readRows(course), `after ${command}`).to.deep.equal([
        '6,14,EX,12,4.5,2.25,42.34; 38.75 of 54', 'EX,18,EX,12,6,3,52.3; 39 of 44',
        '0,10,0,EX,0,0,13.41; 10 of 44', '6,14,4,12,EX,0.75,40.91; 36.75 of 53',
        '8,EX,4,12,3,EX,44.25; 27 of 36',
      ]);
    }
  });
});
