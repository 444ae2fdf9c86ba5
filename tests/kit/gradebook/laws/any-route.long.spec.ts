/**
 * Draws the facts of a semester, and enters them twice: directly, and by a route with edits of the
 * policy, wrong rosters, shards and merges. The grades must be the same, and both routes must warn
 * of unreadable pushes.
 *
 * A grade may differ only while the kit lists its student and names a command that corrects it.
 * A second law cuts the same uploads into different downloads, on every platform.
 * random-runs.ts says how to draw more.
 * Read next: route-model.ts; trials/drawn-routes.ts; trials/drawn-arrivals.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import {
  expectEqualOutcomes, expectModelCells, follow, inGrowingDownloads, inOneDownload, oneAtATime,
  semesters, withFileTimesLater, withKill,
} from '../trials/drawn-arrivals';
import {describeFacts, directSteps, routes} from '../trials/drawn-routes';
import type {Route} from '../trials/drawn-routes';
import {dateAt} from '../trials/drawn-semester';
import {NAMED_MOODLE, PLATFORMS, platformsToTest} from '../trials/platform-downloads';
import {randomRuns, SEED} from '../trials/random-runs';
import {listMissedPushes, modelTotal, STUDENTS} from './route-model';
import type {Facts} from './route-model';
import {tickOnEachLook} from '../trials/trial-course';
import {CourseStaff, keepCommandsInProcess, PlainStaff} from '../trials/trial-routes';
import type {Staff} from '../trials/trial-routes';

const ROUNDING = 0.011;
/** A lab that is due and has no download yet asks for one, which no route can give. */
const COMMAND = /\bcourse grade\b(?! LAB DOWNLOAD)|\bgrade \S+ --lab\b/;

type Check = (route: Route, direct: Staff, roundabout: Staff) => Promise<void>;

const routesWithoutCourse: fc.Arbitrary<Route> = routes.map(({facts, steps}) =>
  ({facts: {...facts, talks: [], extension: undefined}, steps}));

const WORKPLACES = [
  {title: 'in a course', drawn: routes, Kind: CourseStaff},
  {title: 'without a course', drawn: routesWithoutCourse, Kind: PlainStaff},
];

function splitsGroup({facts}: Route): boolean {
  const entries = facts.downloads.flatMap(download => download.entries);
  const partners = entries.filter(({members}) => members.length > 1).flatMap(one => one.members);
  return entries.some(({name}) => partners.includes(name));
}

function checkRoutes(
  {drawn, Kind}: (typeof WORKPLACES)[number], usual: number, check: Check,
): Promise<void> {
  const shown = drawn.map(route =>
    ({...route, [fc.toStringMethod]: () => describeFacts(route.facts)}));
  return fc.assert(fc.property(shown, async route => {
    const [direct, roundabout] = [new Kind(route.facts), new Kind(route.facts)];
    try {
      await check(route, direct, roundabout);
    } catch (cause) {
      throw new Error([String(cause), ...roundabout.diary].join('\n'), {cause});
    } finally {
      direct.remove();
      roundabout.remove();
    }
  }), {...randomRuns({usual, full: 60}), seed: SEED});
}

function describeGrades(staff: Staff): ReadonlyMap<string, string> {
  return new Map(staff.points().map(({who, label, cells, total}) => {
    const parts = [...cells, ['total', total]].map(cell => cell.join(': '));
    return [who.student?.id ?? label, parts.join(', ')];
  }));
}

/** Lists the items that ask for a grading. */
function findRequests(items: readonly string[]): readonly string[] {
  return items.filter(item => COMMAND.test(item));
}

function isListed(student: string, items: readonly string[], {downloads}: Facts): boolean {
  const names = downloads.flatMap(({entries}) => entries)
    .filter(({members}) => members.includes(student))
    .map(({name}) => name);
  return [student, ...names].some(name => items.some(item => item.includes(name)));
}

/** Runs the commands that the items name, and no others. Returns the items that are left. */
async function obey(
  staff: Staff, items: readonly string[], facts: Facts,
): Promise<readonly string[]> {
  const requests = findRequests(items).join('\n');
  if (requests === '') return items;
  staff.diary.push(requests);
  const named = directSteps(facts).filter(({download}) => requests.includes(download.name));
  expect(named, 'a request outlasts its command, or names no download').to.not.deep.equal([]);
  const left = await staff.follow(named);
  // The kit names a student's downloads one by one, because the first may make the next needless.
  const downloads = facts.downloads.filter(({name}) => !requests.includes(name));
  return obey(staff, left, {...facts, downloads});
}

const expectModelTotals: Check = async ({facts}, direct) => {
  await obey(direct, await direct.follow(directSteps(facts)), facts);
  compareWithModel(direct, facts);
};

function compareWithModel(staff: Staff, facts: Facts): void {
  const points = staff.points();
  for (const student of STUDENTS) {
    const {total = 0} = points.find(({who}) => who.student?.id === student) ?? {};
    expect(total, `the total of ${student}`).to.be.closeTo(modelTotal(facts, student), ROUNDING);
  }
}

const expectSameOutcome: Check = async ({facts, steps}, direct, roundabout) => {
  const directItems = await obey(direct, await direct.follow(directSteps(facts)), facts);
  // Two routes would also agree if neither had graded anything.
  compareWithModel(direct, facts);
  const expected = describeGrades(direct);
  const items = await roundabout.follow(steps);
  const before = describeGrades(roundabout);
  for (const student of STUDENTS.filter(one => !isListed(one, findRequests(items), facts))) {
    expect(before.get(student), `${student} is not listed`).to.equal(expected.get(student));
  }
  const left = await obey(roundabout, items, facts);
  const after = describeGrades(roundabout);
  for (const student of new Set([...expected.keys(), ...after.keys()])) {
    expect(after.get(student), `${student} in the end`).to.equal(expected.get(student));
  }
  expectWarnings(directItems, facts);
  expectWarnings(left, facts);
};

function expectWarnings(items: readonly string[], facts: Facts): void {
  for (const student of STUDENTS) {
    for (const {at} of listMissedPushes(facts, student)) {
      const words = `the push of ${dateAt(at).toISOString().slice(0, 19)}Z cannot be read`;
      const warnings = items.filter(item => item.includes(words));
      expect(isListed(student, warnings, facts), `${student}: ${words}`).to.equal(true);
    }
  }
}

for (const workplace of WORKPLACES) {
  describe(`any route to the same facts ${workplace.title}`, () => {
    beforeEach(() => {
      tickOnEachLook();
      keepCommandsInProcess();
    });
    afterEach(() => sinon.restore());

    it('gives the model\'s totals, even if a group splits', () => {
      const drawn = workplace.drawn.filter(splitsGroup);
      return checkRoutes({...workplace, drawn}, 8, expectModelTotals);
    });

    it('gives the same grades and warnings, or lists the student and names a command', () =>
      checkRoutes(workplace, 12, expectSameOutcome));
  });
}

describe('any way to cut the same uploads into downloads', () => {
  beforeEach(() => {
    tickOnEachLook();
    keepCommandsInProcess();
  });
  afterEach(() => sinon.restore());

  for (const platform of platformsToTest('Moodle with hidden names', 'Brightspace')) {
    it(`gives the same people, totals and items on ${platform.title}`, () =>
      fc.assert(fc.property(semesters, async semester => {
        const expected = await follow(platform, semester, inOneDownload);
        for (const route of [inGrowingDownloads, oneAtATime, withKill]) {
          expectEqualOutcomes(await follow(platform, semester, route), expected, route.name);
        }
        expectModelCells(expected, platform, semester);
      }), {...randomRuns({usual: 1, full: 6}), seed: SEED + PLATFORMS.indexOf(platform)}));
  }

  it('gives the same if the dates of files are accepted after each grading', () =>
    fc.assert(fc.property(semesters, async semester => {
      const folders = PLATFORMS.find(({title}) => title === 'folders')!;
      const outcome = await follow(folders, semester, withFileTimesLater);
      expectEqualOutcomes(outcome, await follow(folders, semester, inOneDownload), 'that route');
      expectModelCells(outcome, folders, semester);
    }), {...randomRuns({usual: 1, full: 12}), seed: SEED}));

  it('keeps an item about a student whom a later worksheet has without a submission', async () => {
    const semester = (await fc.sample(fc.noBias(semesters), {seed: 38, numRuns: 2}))[1]!;
    const expected = await follow(NAMED_MOODLE, semester, inOneDownload);
    expect(expected.items.join()).to.include('on time in Moodle: cleo,kim_2');
    expectEqualOutcomes(await follow(NAMED_MOODLE, semester, oneAtATime), expected, 'oneAtATime');
  });
});
