/**
 * Draws some gradings, and gives them to two courses: once each to the first, and in another order
 * to the second, with repetitions, undos and a corrected test. The gradebooks must be equal.
 *
 * Few students, days and versions are drawn, so that ties and equal files are common.
 * A second law grades each student's uploads alone, in any order, on every platform.
 * FULL_SIZE=1 draws more. Add TERM_SEED=2 for others.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import sinon from 'sinon';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import {bySize} from '../../full-size';
import {
  expectEqualOutcomes, follow, inOneDownload, oneAtATime, semesters,
} from '../trials/drawn-arrivals';
import type {Route} from '../trials/drawn-arrivals';
import {CLASS, NAMED_MOODLE, PLATFORMS, platformsToTest} from '../trials/platform-downloads';
import {randomRuns} from '../trials/random-runs';
import {
  emailOf, handedInOn, idOf, NAMES, printedBy, tickOnEachLook, TrialCourse,
} from '../trials/trial-course';
import {keepCommandsInProcess} from '../trials/trial-routes';

const TRIALS = bySize({usual: 6, full: 200});
const SEED = Number(process.env['TERM_SEED'] ?? 60);

const gradingDrawn = fc.record({
  lab: fc.constantFrom(1, 1, 1, 2), who: fc.constantFrom(0, 0, 0, 1),
  points: fc.constantFrom(4, 7, 9), day: fc.constantFrom(0, 1, 1, 1, 3),
  way: fc.constantFrom('file times', '--at', 'pair with a roster', 'pair', 'canvas'),
});

type Drawn = typeof gradingDrawn extends fc.Arbitrary<infer Value> ? Value : never;

/** Two times that --at gives to the same files under one name are a correction: the last counts. */
function hasNoCorrection(gradings: readonly Drawn[]): boolean {
  const dated = gradings.filter(({way}) => way === '--at')
    .map(({lab, who, points}) => [lab, who, points].join());
  return new Set(dated).size === dated.length;
}

function give(trial: TrialCourse, {lab, who, points, day, way}: Drawn, n: number): Promise<string> {
  const download = `download-${n}`;
  const alone = (name: string, more = {}): Promise<string> => {
    trial.handIn(`${download}/${name}`, points, {day});
    return trial.grade(lab, `${download}/${name}`, more);
  };
  if (way === 'file times') return alone(idOf(who));
  if (way === '--at') return alone(emailOf(who), {at: handedInOn(day)});
  if (way === 'pair') return alone(`${idOf(who)}+${idOf(2)}`);
  if (way === 'canvas') {
    const student = NAMES[who]!.split(' ').reverse().join('').toLowerCase();
    const name = `${student}_${day > 1 ? 'LATE_' : ''}${4100 + who}_${9000 + n}_log.ts`;
    const written = new Date(handedInOn(day));
    fs.utimesSync(trial.write(`${download}/${name}`, `// ${points} \n`), written, written);
    return trial.grade(lab, download);
  }
  const rows = [who, 3].map(member => `team${n},${idOf(member)},${handedInOn(day)}`);
  return alone(`team${n}`,
    {roster: trial.write('roster.csv', ['file,id,submitted_at', ...rows].join('\n'))});
}

function outcome(trial: TrialCourse): unknown {
  const grades = currentGrades(trial.open()).grades.flatMap(grade =>
    (grade.students ?? [grade.student]).map(student => [student?.id, {
      most: grade.pointsMost, late: grade.late, daysLeft: grade.daysLeft,
      counted: grade.labs.map(({checksum}) => checksum),
    }]));
  return [trial.gradebook(), Object.fromEntries(grades)];
}

const orders = fc.shuffledSubarray([...CLASS.keys()], {minLength: CLASS.length});

function inOrder(order: readonly number[]): Route {
  return (round, earlier) =>
    oneAtATime(order.flatMap(student => round.filter(({who}) => who === student)), earlier);
}

describe('any order of the same gradings', () => {
  afterEach(() => sinon.restore());

  it('gives the same gradebook, however often each is repeated', async () => {
    tickOnEachLook();
    const drawn = fc.array(gradingDrawn, {minLength: 4, maxLength: 6}).filter(hasNoCorrection)
      .chain(gradings => {
        const all = gradings.map((_, n) => n);
        return fc.record({
          gradings: fc.constant(gradings), order: fc.shuffledSubarray(all, {minLength: all.length}),
          repeated: fc.shuffledSubarray(all, {maxLength: 3}), undone: fc.constantFrom(...all),
          correctedBefore: fc.constantFrom(...all), dueDay: fc.constantFrom(0, 1, 2, 2),
        });
      });
    await fc.assert(fc.property(drawn, async plan => {
      const due = `2020-11-${10 + plan.dueDay} 12:00`;
      const settings = {
        late: {penaltyPerDay: 0.1, daysFree: 1}, labs: {1: {points: 10, due}, 2: {points: 10, due}},
      };
      const [first, second] = [new TrialCourse(settings), new TrialCourse(settings)];
      const actCount = () => historyIn(journalFile(second.open().resultsFolder)).length;
      try {
        first.corrections[1] = 1;
        for (const [n, grading] of plan.gradings.entries()) await give(first, grading, n);
        for (const n of [...plan.order, ...plan.repeated]) {
          if (n === plan.correctedBefore) second.corrections[1] = 1;
          const before = actCount();
          await give(second, plan.gradings[n]!, n);
          if (n !== plan.undone || actCount() === before) continue;
          await printedBy(() => undoInCourse(second.open()));
          await give(second, plan.gradings[n]!, n);
        }
        await second.regrade();
        expect(outcome(second)).to.deep.equal(outcome(first));
      } finally {
        first.remove();
        second.remove();
      }
    }), {
      seed: SEED, numRuns: TRIALS, endOnFailure: true,
      plugins: [fc.unbiased(), fc.defaultReporter({includeErrorInReport: true})],
    });
  });

  for (const platform of platformsToTest('Blackboard', 'clones')) {
    it(`gives the people, totals and items of one download on ${platform.title}`, async () => {
      tickOnEachLook();
      keepCommandsInProcess();
      await fc.assert(fc.property(semesters, orders, async (semester, order) => {
        const expected = await follow(platform, semester, inOneDownload);
        const actual = await follow(platform, semester, inOrder(order));
        expectEqualOutcomes(actual, expected, order.join());
      }), {...randomRuns({usual: 1, full: 4}), seed: SEED + PLATFORMS.indexOf(platform)});
    });
  }

  it('lists both latecomers on Moodle, although the last worksheet has only one', async () => {
    tickOnEachLook();
    keepCommandsInProcess();
    const [semester, order] =
      (await fc.sample(fc.noBias(fc.tuple(semesters, orders)), {seed: 62, numRuns: 3}))[2]!;
    const {items} = await follow(NAMED_MOODLE, semester, inOrder(order));
    expect(items.join()).to.include('on time in Moodle: ada_l,ben_l');
  });
});
