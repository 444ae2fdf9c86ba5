/**
 * Courses in which staff gave a roster and lists again keep every time, owner and point.
 *
 * Read next: ../make/lists.ts, which says who did what.
 */
import {expect} from 'chai';
import {KitProcess, readReport} from '../../gradebook/trials/kit-process';
import {LineDesk, Office, readLinePoints} from '../../gradebook/trials/line-desk';
import {expectListSkips, expectRosterSkips} from '../../gradebook/trials/named-skips';
import {listKinds} from '../../gradebook/trials/status-codes';
import {StoredCourse} from '../stored-course';
import {CORRECTED_DEMO, DEMO, makeLine, MIDTERM, ROSTER} from '../stored-lists';

const LATER = Date.UTC(2021, 1, 1);
const POINTS_BY_FIXTURE = {
  '0cb1d983': ['90,55', '90,50', '87,50', '90,60', '98,', '80,', ',', ',', '100,', ','],
  'schema-14': ['100,55', '90,70', '88,50', '90,60', '98,', '80,', ',', ',', '100,', ','],
};

/** A row has a student's points in the lab and in the midterm. */
function readRows({course}: LineDesk): readonly string[] {
  return readLinePoints(course).map(({lab, midterm}) => [lab, midterm].join());
}

describe('a stored course whose lists were given again', () => {
  let kit: KitProcess;
  before(() => void (kit = new KitProcess()));
  after(() => kit.close());

  async function withDesk(name: string, work: (desk: LineDesk) => Promise<void>): Promise<void> {
    using course = await StoredCourse.unpack(name, 'lists');
    using office = new Office(kit, LATER);
    await work(new LineDesk(office, course.folder));
  }

  for (const [name, points] of Object.entries(POINTS_BY_FIXTURE)) {
    const isOld = name === '0cb1d983';

    it(`opens unchanged from ${name}`, () => withDesk(name, async desk => {
      expect(readRows(desk), 'as stored').to.deep.equal(points);
      for (const command of ['report', 'compact']) {
        await desk.run(command);
        expect(readRows(desk), `after ${command}`).to.deep.equal(points);
        const excused = readReport(desk.course, 'totals.csv')
          .filter(({note}) => note!.includes('Excused: lab 1')).map(row => row['student id']);
        expect(excused).to.deep.equal(isOld ? [] : ['s106']);
        const kinds = listKinds(await desk.run('status'));
        expect(kinds).to.deep.equal(['no-zero', 'unmarked', ...isOld ? [] : ['old-time']]);
      }
    }));

    it(`of ${name} keeps its points when they come once more`, () => withDesk(name, async desk => {
      await desk.run(...desk.writeFile('roster', ROSTER));
      await expectRosterSkips(desk, [ROSTER[4]!]);
      expectListSkips(await desk.run(...desk.writeFile('midterm', MIDTERM)),
        MIDTERM.slice(0, isOld ? 1 : 2));
      expectListSkips(await desk.run(...desk.writeFile('demo', DEMO)), DEMO.slice(isOld ? 1 : 0));
      expectListSkips(await desk.run(...desk.writeFile('demo', CORRECTED_DEMO)), [DEMO[1]!]);
      expect(readRows(desk)).to.deep.equal(points);
    }));

    it(`of ${name} knows which points came from a list`, () => withDesk(name, async desk => {
      const words = desk.writeFile('talk', [{...makeLine('adjustment', 2, -4), reason: 'talk'}]);
      const {code, err} = await desk.attempt(...words);
      expect([code, err.includes('--add')], err).to.deep.equal([2, true]);
      await desk.run(...words, '--add');
      expect(readRows(desk)).to.deep.equal(points.with(2, isOld ? '83,50' : '84,50'));
    }));
  }

  it('of 0.13.0 takes the lost appeals again, and then keeps them', () =>
    withDesk('0cb1d983', async desk => {
      await desk.type(makeLine('time', 0, 0));
      await desk.type(makeLine('midterm', 1, 70));
      await desk.run(...desk.writeFile('roster', ROSTER));
      await desk.run(...desk.writeFile('midterm', MIDTERM));
      expect(readRows(desk).slice(0, 2)).to.deep.equal(['100,55', '90,70']);
    }));
});
