/** A student's copy made by a policy: its points add up, and its secrets stay behind. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import path from 'node:path';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {withCoursePoints, withCourseTable} from '../../../../harness/handout/pages/course-pages';
import {root} from '../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {courseLines, pointsInCourse} from '../../../../harness/scenario/course/course';
import {allLabs, folderOf} from '../../../../harness/scenario/labs';
import type {Lab, LabPart} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';

const LABS = allLabs();
const DUE = '2026-11-10T23:59:00+01:00';

/** The part of a policy that every student may know. */
const open: fc.Arbitrary<Partial<Policy>> = fc.record({
  labs: fc.dictionary(fc.constantFrom(...LABS.map(({number}) => String(number))),
    fc.record({points: fc.integer({min: 20, max: 200}), due: fc.constant(DUE)})),
  scenarioPoints: fc.constantFrom({}, {'5-random-five': 4}, {'5-random-five': 4, '5-winner': 1}),
});

const closed: fc.Arbitrary<Partial<Policy>> = fc.record({
  hiddenShare: fc.double({min: 0, max: 1, noNaN: true}),
  hiddenSeeds: fc.record({count: fc.nat(5), secret: fc.string({minLength: 8})}),
  students: fc.dictionary(fc.string(), fc.record({held: fc.string(), excusedDays: fc.nat(5)})),
});

function pageOf(lab: Lab, part?: LabPart): string {
  const file = `labs/${folderOf(lab)}/${part?.handout ?? 'README.md'}`;
  return fs.readFileSync(path.join(root, file), 'utf8');
}

describe('the course in a student\'s copy', () => {
  it('is the same whatever a policy says of secrets, students and hidden tests', async () => {
    await fc.assert(fc.property(open, closed, closed, (known, one, other) => {
      expect(courseFrom({...DEFAULT_POLICY, ...known, ...one}, LABS))
        .to.deep.equal(courseFrom({...DEFAULT_POLICY, ...known, ...other}, LABS));
    }), {seed: 1, numRuns: 50});
  });

  it('gives the tests of each lab the points of the lab', async () => {
    await fc.assert(fc.property(open, known => {
      const course = courseFrom({...DEFAULT_POLICY, ...known}, LABS);
      for (const lab of LABS.filter(({number}) => course[number]!.points > 0)) {
        const sum = registry.scenariosOf(lab)
          .reduce((all, one) => all + pointsInCourse(one, course), 0);
        expect(sum, lab.name).to.be.closeTo(known.labs?.[lab.number]?.points ?? lab.points, 1e-6);
      }
    }), {seed: 1, numRuns: 50});
  });

  it('is in every lab\'s page, with points that add up', () => {
    const labs = Object.fromEntries(LABS.map(lab => [lab.number, {points: 3 * lab.points}]));
    const course = courseFrom({...DEFAULT_POLICY, labs}, LABS);
    for (const lab of LABS) {
      const sharesOnePage = lab.parts?.every(({handout}) => handout === 'README.md');
      for (const part of sharesOnePage === false ? lab.parts! : [undefined]) {
        const page = withCoursePoints(
          pageOf(lab, part), course, {lab, ...part === undefined ? {} : {part}});
        const most = 3 * (part ?? lab).points;
        const [, tested = ''] = /^## What is tested$([^]*?)^## /m.exec(page) ?? [];
        const rows = [...tested.matchAll(/\| ([\d.]+) \|$/gm)].map(([, cell]) => Number(cell));
        expect(page, lab.name).to.match(new RegExp(`\\b${most} points`));
        expect(rows.reduce((sum, one) => sum + one, 0), lab.name).to.be.closeTo(most, 0.1);
      }
    }
  });

  it('names due dates, those of tutor groups too, and labs that are not graded', () => {
    const [log, network] = LABS.filter(({number}) => number === 1 || number === 2) as [Lab, Lab];
    const course = courseFrom({
      ...DEFAULT_POLICY, labs: {1: {due: DUE}, 2: {points: 0}},
      sections: {Monday: {labs: {1: {due: '2026-11-09T12:00:00+01:00'}}}},
    }, [log, network]);
    const due = '10 November 2026, 23:59 UTC+01:00; tutor group Monday: 9 November 2026, 12:00 ' +
      'UTC+01:00';
    expect(courseLines([1, 2, 3], course))
      .to.deep.equal([`Lab 1 is due ${due}`, 'Lab 2 is not graded in your course']);
    expect(withCoursePoints(pageOf(log), course, {lab: log})).to.include(`\n\n**Due ${due}.**\n\n`);
    expect(withCoursePoints(pageOf(network), course, {lab: network}))
      .to.include('**In your course this lab is not graded.**');
    const table = withCourseTable(
      fs.readFileSync(path.join(root, 'HANDOUT.md'), 'utf8'), course, [log, network]);
    expect(table).to.match(/^\| \[1 · the log\].* \| 8 \| 10 November 2026, .* \|$/m);
    expect(table).to.match(/^\| \[2 · the network\].* \| 0 \| {2}\|$/m);
  });
});
