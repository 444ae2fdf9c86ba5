/**
 * Three laws over random terms in which two colleagues work in two git clones.
 *
 * 1. Clones agree. After a merge in either order, with or without the files that git ignores, the
 *    same export and command give the same gradebooks, advice and items.
 * 2. The first advised upload after a merge leaves none of the kit's outdated marks unnamed, and
 *    clears no mark of a tutor that the export showed.
 * 3. Colleagues who pull before each step upload the same files as one person in one folder.
 *
 * TERM_CHECKOUT=../old tries them on another installed checkout. random-runs.ts says how to draw
 * more.
 * Read next: trials/trial-clones.ts; any-uploads.long.spec.ts, the laws for one folder.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import path from 'node:path';
import {KitProcess} from '../trials/kit-process';
import {findTitle, readLines} from '../trials/platform-models';
import type {Column} from '../trials/platform-models';
import {randomRuns, SEED} from '../trials/random-runs';
import {findAdvice, GRADEBOOK_BY_ROUTE, withCloneStaff} from '../trials/trial-clones';
import type {Clone, CloneRoute, CloneStaff, CloneStep} from '../trials/trial-clones';
import {emailOf, NAMES} from '../trials/trial-course';

interface CloneTerm {
  /** These steps come before the second clone is made. */
  readonly shared: readonly CloneStep[];
  readonly apart: readonly CloneStep[];
  /** This step comes after the merge. */
  readonly last: CloneStep;
}

const COLUMNS: readonly Column[] = ['lab 1', 'lab 2', 'midterm', 'total'];

const anyStudent = fc.constantFrom(0, 0, 0, 1, 2);

function drawStep(types: readonly CloneStep['type'][]): fc.Arbitrary<CloneStep> {
  return fc.record({
    type: fc.constantFrom(...types),
    by: fc.constantFrom(0, 1),
    who: anyStudent,
    lab: fc.constantFrom(1, 1, 2),
    amount: fc.constantFrom(3, 4, 5),
    mark: fc.record({
      who: anyStudent,
      column: fc.constantFrom<Column>('lab 1', 'lab 1', ...COLUMNS),
      text: fc.constantFrom('6.5', '6.5', '0', 'EX'),
    }),
    isExported: fc.boolean(),
    confirms: fc.constantFrom(true, true, true, false),
  }).chain(({mark, ...step}) => fc.constantFrom<CloneStep>(step, step, {...step, mark}));
}

const anyStep = drawStep([
  'grade', 'grade', 'grade one', 'adjust', 'adjust', 'midterm', 'excuse', 'extend', 'extend',
  'undo', 'undo', 'report', 'report', 'report all', 'compact', 'confirm',
]);

const anyTerm: fc.Arbitrary<CloneTerm> = fc.record({
  shared: fc.tuple(drawStep(['grade']), fc.array(anyStep, {maxLength: 1}))
    .map(([first, others]) => [{...first, lab: 1}, ...others]),
  apart: fc.array(anyStep, {minLength: 3, maxLength: 6}),
  last: drawStep(['grade', 'adjust', 'extend', 'undo', 'report', 'report all', 'confirm']),
});

const GRADING: CloneStep =
  {type: 'grade', by: 0, who: 0, lab: 1, amount: 3, isExported: false, confirms: true};
/** Few drawn terms are like these. */
const CANVAS_TERM_BY_TITLE: Readonly<Record<string, CloneTerm>> = {
  'sends a correction again that a colleague has overwritten before she pulled': {
    shared: [GRADING],
    apart: [
      {...GRADING, type: 'adjust'}, {...GRADING, type: 'report'},
      {...GRADING, type: 'report', by: 1},
    ],
    last: {...GRADING, lab: 2},
  },
};

/** Leaves out the line about old reports, because a new clone has none. */
async function readItems(staff: CloneStaff, clone: Clone): Promise<readonly string[]> {
  const lines = (await staff.readStatus(clone)).trimEnd().split('\n');
  const aboutReports = /reports may be older|^(Nothing needs|The whole course|Lab \d+: .*ready)/;
  return lines.filter(line => !aboutReports.test(line));
}

/** Runs the step, and then confirms what withholds the upload. Returns all that must agree. */
async function observe(
  staff: CloneStaff, clone: Clone, step: CloneStep,
): Promise<Readonly<Record<string, string>>> {
  const readGradebooks = (): string =>
    Object.values(GRADEBOOK_BY_ROUTE).map(name => staff.readResult(clone, name)).join('');
  staff.rewindClock();
  const printed = await staff.runStep(clone, step);
  // A refused command leaves the files as they were.
  if (printed === '') return {};
  const first = {
    'gradebooks': readGradebooks(), 'advice': findAdvice(printed),
    'items': (await readItems(staff, clone)).join('\n'),
  };
  const advice = findAdvice(await staff.confirmUntilAdvised(clone, printed));
  return {...first, 'final gradebooks': readGradebooks(), 'final advice': advice};
}

/** Returns the texts that are right for a cell. */
async function listRightTexts(
  staff: CloneStaff, clone: Clone, {who, column}: {who: number; column: Column},
): Promise<readonly string[]> {
  const lines = readLines(staff.readResult(clone, 'totals.csv'));
  const line = lines.find(one => one['student email'] === emailOf(who)) ?? {};
  const title = findTitle(line, column);
  if (title === undefined) return ['', 'EX'];
  if (column === 'total') return [await staff.findPlatformTotal(clone, line)];
  const isExcused = staff.route === 'Canvas' && line['note']!.includes(`Excused: ${column}.`);
  return [line[title] || (isExcused ? 'EX' : '')];
}

async function checkUpload(staff: CloneStaff, clone: Clone, lab: number): Promise<void> {
  const {platform, route} = staff;
  const columns = route === 'worksheet' ? [`lab ${lab}` as Column] : COLUMNS;
  const cells = [...NAMES.keys()]
    .flatMap(who => columns.map(column => ({who, column, before: platform.read(who, column)})));
  const skippedRows = staff.upload(clone, lab);
  const named = staff.readOutput(clone).split('\n').filter(line => line.includes('leaves marks'));
  for (const {who, column, before} of cells) {
    const place = `${column} of ${NAMES[who]}`;
    const {text, isByPerson} = platform.read(who, column);
    // The kit takes a 0 or an excuse for its own, if it has ever given the same.
    const isSeen = before.isByPerson === true && before.at <= staff.exportedAt;
    if (isSeen && before.text === '6.5') expect(text, `law 2, ${place}`).to.not.equal('');
    if (isByPerson === true || skippedRows.includes(who)) continue;
    if (named.some(line => line.includes(place))) continue;
    expect(text, `law 2, ${place}`).to.be.oneOf(await listRightTexts(staff, clone, {who, column}));
  }
}

/** Returns true if an upload was advised after the merge. */
async function followMerge(staff: CloneStaff, {shared, apart, last}: CloneTerm): Promise<boolean> {
  const ann = await staff.begin('Ann');
  for (const step of shared) await staff.take(ann, step);
  const pair = [ann, staff.clone(ann, 'Bob')] as const;
  for (const step of apart) await staff.take(pair[step.by]!, step);
  staff.prepare(last);
  staff.mergeBothWays(...pair);
  const fresh = pair.map(clone => staff.clone(clone, `${clone.name}-2`));
  const [uploader, ...others] = last.by === 0 ? [...fresh, ...pair] : [...pair, ...fresh];
  const expected = await observe(staff, uploader!, last);
  for (const other of others) {
    const seen = await observe(staff, other, last);
    for (const key of new Set([...Object.keys(expected), ...Object.keys(seen)])) {
      const both = `${uploader!.name} has\n${expected[key]}\n${other.name} has\n${seen[key]}\n`;
      expect(seen[key], `law 1, the ${key}: ${both}`).to.equal(expected[key]);
    }
  }
  if (!expected['final advice']) return false;
  await checkUpload(staff, uploader!, last.lab);
  return true;
}

/** Returns the upload of each step, or ''. */
async function takeTurns(
  staff: CloneStaff, steps: readonly CloneStep[], expected?: readonly string[],
): Promise<readonly string[]> {
  const ann = await staff.begin('Ann');
  const pair = [ann, expected === undefined ? ann : staff.clone(ann, 'Bob')];
  const uploads: string[] = [];
  let latest = ann;
  for (const [index, step] of steps.entries()) {
    const clone = pair[step.by]!;
    if (clone !== latest) staff.pull(clone, latest);
    latest = clone;
    uploads.push(await staff.take(clone, step));
    if (expected === undefined) continue;
    const message = `law 3: one person uploads\n${expected[index] || 'nothing'}\n`;
    expect(uploads[index], message).to.equal(expected[index]);
  }
  return uploads;
}

describe('any term in two clones', () => {
  let kit: KitProcess;
  before(() => {
    const checkout = process.env['TERM_CHECKOUT'];
    kit = new KitProcess(checkout === undefined ? undefined : path.resolve(checkout));
  });
  after(() => kit.close());

  for (const [title, term] of Object.entries(CANVAS_TERM_BY_TITLE)) {
    it(title, async () => {
      expect(await withCloneStaff(kit, 'Canvas', staff => followMerge(staff, term))).to.equal(true);
    });
  }

  it('knows its own grade in a worksheet that a colleague has uploaded', async () => {
    const term: CloneTerm = {
      shared: [GRADING], apart: [], last: {...GRADING, type: 'adjust', who: 1, isExported: true},
    };
    expect(await withCloneStaff(kit, 'worksheet', staff => followMerge(staff, term)))
      .to.equal(true);
  });

  for (const route of Object.keys(GRADEBOOK_BY_ROUTE) as CloneRoute[]) {
    it(`has clones that agree after a merge, by the route "${route}"`, async () => {
      let uploadCount = 0;
      await fc.assert(fc.property(anyTerm, async term => {
        if (await withCloneStaff(kit, route, staff => followMerge(staff, term))) uploadCount++;
      }), {...randomRuns({usual: 2, full: 30}), seed: SEED});
      expect(uploadCount, 'advised uploads after a merge').to.be.above(0);
    });

    it(`has the uploads of one folder if they take turns, by the route "${route}"`, async () => {
      let uploadCount = 0;
      await fc.assert(fc.property(anyTerm, async ({shared, apart, last}) => {
        const steps = [...shared, ...apart, last];
        const expected = await withCloneStaff(kit, route, staff => takeTurns(staff, steps));
        await withCloneStaff(kit, route, staff => takeTurns(staff, steps, expected));
        uploadCount += expected.filter(upload => upload !== '').length;
      }), {...randomRuns({usual: 1, full: 15}), seed: SEED});
      expect(uploadCount, 'advised uploads').to.be.above(0);
    });
  }
});
