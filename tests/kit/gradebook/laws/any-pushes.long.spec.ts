/**
 * Draws policies and pushes. The grades must obey the two laws of lateness, equal the model's, and
 * be the same from every command. random-runs.ts says how to draw more.
 *
 * Read next: late-model.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import type {Grade} from '../../../../harness/grade/model/grade';
import {semesters} from '../trials/drawn-semester';
import type {Semester} from '../trials/drawn-semester';
import {randomRuns, SEED} from '../trials/random-runs';
import {labWrittenAt} from './repository-model';
import type {Push} from './repository-model';
import {tickOnEachLook} from '../trials/trial-course';
import {TrialPushes} from '../trials/trial-pushes';

const ROUNDING = 0.001;

/** `choose` makes further random choices, which shrink with the semester. */
type Check = (semester: Semester, trial: TrialPushes, choose: fc.GeneratorValue) => Promise<void>;

function checkSemesters(usual: number, check: Check, drawn = semesters): Promise<void> {
  return fc.assert(fc.property(drawn, fc.gen(), async (semester, choose) => {
    const trial = new TrialPushes(semester);
    try {
      await check(semester, trial, choose);
    } finally {
      trial.remove();
    }
  }), {...randomRuns({usual, full: 500}), seed: SEED});
}

function expectModelTotal(
  {total}: Grade, semester: Semester, pushesFor: (lab: number) => readonly Push[],
  correctedTests = 0,
): void {
  const results = semester.labs.map(lab => semester.results(lab, pushesFor(lab), correctedTests));
  expect(total, 'the model\'s total').to.be.closeTo(semester.model.total(results), ROUNDING);
}

/** The most that a late push can add, if each lab had all free and excused days to itself. */
function greatestGain(semester: Semester, push: Push): number {
  const {model, labs, pushes} = semester;
  const worstTypePenalty = Math.max(...pushes.map(other => semester.typePenalty(other)));
  const savedTypePenalty = worstTypePenalty - semester.typePenalty(push);
  let gain = 0;
  for (const lab of labs) {
    const alone = semester.results(lab, [push]);
    const afterPenalty = model.latePoints(alone.results[0]!, alone);
    const punctual = model.punctualPoints(semester.results(lab, pushes));
    if (afterPenalty > 0) gain += Math.max(0, afterPenalty + savedTypePenalty - punctual);
  }
  return gain;
}

function summarize({total, labs, late}: Grade): string {
  const cells = labs.map(({lab, points}) => {
    const penalty = late.find(one => one.lab === lab)?.points ?? 0;
    return `lab ${lab}: ${(points - penalty).toFixed(2)}`;
  });
  return [...cells, `total: ${total}`].join(', ');
}

const withLatePush = semesters
  .filter(semester => semester.pushes.length > 1 && semester.isLate(semester.pushes.at(-1)!));

const withChangingTypeErrors = semesters
  .filter(semester => new Set(semester.pushes.map(push => semester.typePenalty(push))).size > 1);

describe('any list of pushes', () => {
  beforeEach(() => {
    tickOnEachLook();
  });
  afterEach(() => sinon.restore());

  it('loses nothing by a late push, and pays for all that it gains', async () => {
    let paidGainCount = 0;
    await checkSemesters(12, async (semester, trial, choose) => {
      const {pushes} = semester;
      const late = pushes.filter(push => semester.isLate(push));
      const added = late.at(-1 - choose(fc.nat, 5) % late.length)!;
      const others = pushes.filter(push => push !== added);
      const command = choose(fc.nat, 3) === 3 ? 'grade' : 'gradeOne';
      const before = await trial[command](await trial.download(others));
      const after = await trial[command](await trial.download(pushes));
      const gain = after.total - before.total;
      expect(gain, 'a late push lowered the total').to.be.at.least(0);
      expect(gain, 'late work was free').to.be.at.most(greatestGain(semester, added) + ROUNDING);
      expectModelTotal(before, semester, () => others);
      expectModelTotal(after, semester, () => pushes);
      if (gain > 0 && after.late.some(({points}) => points > 0)) paidGainCount++;
    }, withLatePush);
    expect(paidGainCount, 'late pushes that gained despite a penalty').to.be.above(0);
  });

  it('pays for the type errors of the newest push that counts', () =>
    checkSemesters(6, async (semester, trial) => {
      const grade = await trial.gradeOne(await trial.download(semester.pushes));
      expectModelTotal(grade, semester, () => semester.pushes);
    }, withChangingTypeErrors));

  it('gets the model\'s total from grade, course grade and grade-one', () =>
    checkSemesters(3, async (semester, trial) => {
      const download = await trial.download(semester.pushes);
      const grade = await trial.grade(download);
      expectModelTotal(grade, semester, () => semester.pushes);
      const expected = summarize(grade);
      expect(summarize(await trial.gradeOne(download)), 'grade-one').to.equal(expected);
      expect(summarize(await trial.gradeInCourse(download)), 'course').to.equal(expected);
    }));

  it('gets the same grade lab by lab, after an older download, and from a regrade', () =>
    checkSemesters(2, async (semester, trial, choose) => {
      const {pushes, labs} = semester;
      const whole = await trial.download(pushes);
      const older = await trial.download(pushes, pushes[choose(fc.nat, 5) % pushes.length]!.at);
      const runs = labs.map(lab => () => trial.gradeInCourse(whole, [lab]));
      runs.splice(choose(fc.nat, 3), 0, () => trial.gradeInCourse(older));
      const grades: Grade[] = [];
      for (const run of runs) grades.push(await run());
      expectModelTotal(grades.at(-1)!, semester, () => pushes);
      const expected = summarize(await trial.gradeOne(whole));
      expect(summarize(grades.at(-1)!), 'lab by lab').to.equal(expected);
      expectModelTotal(await trial.regrade(1), semester, () => pushes, 1);
      expect(summarize(await trial.regrade(0)), 'regrade').to.equal(expected);
    }));

  it('obeys the laws as uploads for single labs, graded in any order', () =>
    checkSemesters(2, async (semester, trial, choose) => {
      const waiting = [...semester.pushes];
      const uploads: (Push & {lab: number})[] = [];
      let total = 0;
      while (waiting.length > 0) {
        const {at, sources} = waiting.splice(choose(fc.nat, 5) % waiting.length, 1)[0]!;
        const lab = semester.labs[choose(fc.nat, 5) % semester.labs.length]!;
        // Uploads must differ, or a second --at would correct the first.
        const notes = {bugs: 0, firstLabHit: 1, code: `// ${at}`};
        const upload = {at, lab, sources: new Map(sources).set('notes.ts', notes)};
        uploads.push(upload);
        const grade = await trial.gradeInCourse(trial.copyNewestFiles([upload]), [lab], at);
        if (semester.isLate(upload, [lab])) {
          expect(grade.total, 'a late upload lowered the total').to.be.at.least(total);
        }
        expectModelTotal(grade, semester, number => uploads.filter(one => one.lab === number));
        total = grade.total;
      }
    }));

  it('dates each lab by its own files and their helpers, if only the newest files are given', () =>
    checkSemesters(30, async (semester, trial) => {
      const {pushes} = semester;
      const {sources} = pushes.at(-1)!;
      const grade = await trial.grade(trial.copyNewestFiles(pushes));
      expectModelTotal(grade, semester, lab => [{at: labWrittenAt(pushes, lab), sources}]);
    }));
});
