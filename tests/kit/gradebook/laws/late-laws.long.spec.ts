/** The two laws of lateness, on random submissions and policies. No code of a lab is run. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {pushedHandIn, pushesToGrade} from '../../../../harness/gradebook/grading/push-history';
import type {FoundLine} from '../../../../harness/gradebook/journal/journal';
import {HandIns} from '../../../../harness/gradebook/journal/hand-ins';
import {versionsOf} from '../../../../harness/gradebook/journal/versions';
import {labFilesOf} from '../../../../harness/grade/model/lab-files';
import {daysInWords} from '../../../../harness/gradebook/model/lateness';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {LatePolicy, Policy} from '../../../../harness/grade/model/policy';
import {settle} from '../../../../harness/gradebook/points/settle';
import type {Settled, Unsettled} from '../../../../harness/gradebook/points/settle';
import {bySize} from '../../full-size';
import {foundLab, foundLine, writtenJournal} from '../grading/made-grades';

interface Work {
  /** Every lab is due on day 0. */
  readonly day: number;
  readonly labs: readonly number[];
  /** The version of each of FILES. */
  readonly versions: readonly number[];
}

interface Rules {
  readonly late: Partial<LatePolicy>;
  readonly errorCost?: number;
  readonly excusedDays?: number;
  readonly extraDays?: number;
  readonly adjustment?: number;
}

const LABS = [1, 4, 7];
const FILES = ['log.ts', 'commit.ts', 'compaction.ts', 'unused.ts'];
const RUNS = {seed: 1, numRuns: bySize({usual: 150, full: 3_000})};

const noonOf = (day: number): string => new Date(Date.UTC(2026, 10, 10 + day, 12)).toISOString();

/** A lab's points depend on its own file and on those of the earlier labs. */
function pointsOf({versions}: Work, lab: number): number {
  const used = versions.slice(0, LABS.indexOf(lab) + 1);
  return used.reduce((mixed, version) => mixed * 3 + version * 5, 1) % 11;
}

function lineFor(work: Work): FoundLine {
  const {day, labs, versions} = work;
  const texts = new Map(FILES.map((file, n) => [file, Buffer.from(`// ${versions[n]}`)]));
  const line = foundLine('kim', labs.map(lab => foundLab(lab, pointsOf(work, lab))), {
    stated: {submittedAt: noonOf(day), attemptAt: noonOf(day)},
    found: {
      digest: versions.join(),
      labFiles: labFilesOf({texts, writtenAt: new Map()}),
      typeErrors: Array.from({length: versions.at(-1)!}, () => 'an error'),
    },
  });
  return {...line, schema: 8, labs};
}

function policyWith({late, errorCost = 0}: Rules): Policy {
  return {
    ...DEFAULT_POLICY,
    labs: Object.fromEntries(LABS.map(lab => [lab, {due: noonOf(0)}])),
    late: {...DEFAULT_POLICY.late, ...late},
    typeErrors: {each: errorCost, most: 5},
  };
}

function settleLabs(
  labs: Unsettled['labs'], rules: Rules, typeErrors: readonly string[] = [],
): Settled {
  const {excusedDays = 0, extraDays = 0, adjustment = 0} = rules;
  return settle({
    labs,
    entries: [{excusedDays, labs: Object.fromEntries(LABS.map(lab => [lab, {extraDays}]))}],
    adjustments: [{lab: 1, points: adjustment, reason: 'by hand'}],
    sectionsFor: () => [],
    typeErrors,
  }, policyWith(rules));
}

function gradeInOrder(works: readonly Work[], rules: Rules, schema: 5 | 8 = 8): Settled {
  const handIns = new HandIns();
  handIns.read(writtenJournal(
    works.map((work, n) => ({...lineFor(work), schema, at: noonOf(30 + n)}))));
  return settleLabs(versionsOf(handIns.all), rules);
}

const anyWorks = fc.uniqueArray(fc.record({
  day: fc.integer({min: -2, max: 7}),
  labs: fc.subarray(LABS, {minLength: 1}),
  versions: fc.tuple(fc.nat(2), fc.nat(1), fc.nat(1), fc.nat(2)),
}), {selector: work => work.day, minLength: 2, maxLength: 5});

const anyRules = fc.record({
  late: fc.tuple(
    fc.constantFrom<Partial<LatePolicy>[]>({penaltyPerDay: 0.1}, {penaltyPerDay: 0.4},
      {penaltyPerHour: 0.01}, {steps: [{days: 1, penalty: 0.2}, {days: 4, penalty: 0.5}]}),
    fc.record({
      daysFree: fc.nat(3),
      daysMost: fc.constantFrom(0, 3, 100),
      of: fc.constantFrom('worth', 'earned'),
      spend: fc.constantFrom('in order', 'best'),
    }),
  ).map(([rate, others]) => ({...rate, ...others})),
  errorCost: fc.constantFrom(0, 2),
  excusedDays: fc.nat(2),
  extraDays: fc.nat(2),
  adjustment: fc.constantFrom(0, -10, 2),
});

describe('the laws of lateness', () => {
  it('never let a late submission lower the total', async () => {
    await fc.assert(fc.property(anyWorks, anyRules, (works, rules) => {
      const {total} = gradeInOrder(works, rules);
      for (const late of works.filter(({day}) => day > rules.extraDays)) {
        const without = gradeInOrder(works.filter(work => work !== late), rules);
        expect(total).to.be.at.least(without.total);
      }
    }), RUNS);
  });

  it('hold after an older punctual grading with type errors', async () => {
    await fc.assert(fc.property(anyWorks, anyRules, (works, drawn) => {
      const rules = {...drawn, errorCost: 2};
      const old = {...lineFor({...works[0]!, day: 0}), schema: 5, at: noonOf(30)} as const;
      const late = {...lineFor({...works[1]!, day: 3}), at: noonOf(31)};
      const grade = (...lines: FoundLine[]): Settled => {
        const handIns = new HandIns();
        handIns.read(writtenJournal(lines));
        return settleLabs(versionsOf(handIns.all), rules, lines.at(-1)!.found.typeErrors);
      };
      const before = grade(old);
      const after = grade(old, late);
      expect(after.total).to.be.at.least(before.total);
      if (after.late.length === 0) expect(after.total).to.equal(before.total);
    }), RUNS);
  });

  it('charge each gain by the time of the submission that brought it', async () => {
    await fc.assert(fc.property(anyWorks, anyRules, (works, rules) => {
      const punctual = gradeInOrder(works.filter(({day}) => day <= rules.extraDays), rules);
      const {labs, late, total} = gradeInOrder(works, rules);
      if (late.length === 0) expect(total).to.equal(punctual.total);
      for (const {lab, points} of labs) {
        const charge = late.find(entry => entry.lab === lab);
        if (charge === undefined) {
          expect(points).to.equal(punctual.labs.find(graded => graded.lab === lab)?.points);
          continue;
        }
        const work = works.find(({day}) => day === rules.extraDays + charge.daysLate)!;
        expect(points).to.equal(pointsOf(work, lab));
        if (points > 0) expect(charge.points + charge.daysFree).to.be.above(0);
      }
    }), RUNS);
  });

  it('give the same total for the chosen pushes as for all, graded in any order', async () => {
    await fc.assert(fc.property(anyWorks, anyRules, (some, rules) => {
      const works = some.map(work => ({...work, labs: LABS}));
      const findings = new Map(works.map(work => [noonOf(work.day), lineFor(work).found]));
      const pushes = [...findings].map(([pushedAt, {digest, labFiles}]) =>
        ({submission: {name: 'kim', path: pushedAt}, pushedAt, digest, labFiles}));
      const chosen = LABS.map(lab => pushesToGrade(pushes, lab, policyWith(rules))
        .map(push => pushedHandIn(push, findings.get(push.pushedAt)!, lab)!));
      expect(settleLabs(chosen, rules).total).to.equal(gradeInOrder(works, rules).total);
    }), RUNS);
  });

  it('forfeit a lab whose free day is worth more elsewhere, also in older gradings', () => {
    const works = [{day: 1, labs: [1, 4], versions: [0, 0, 0, 0]}];
    const rules = {late: {daysFree: 1, penaltyPerDay: 0.4}};
    // Lab 1 earns 3 points and lab 4 earns 9. A day costs 4.
    const {total, late} = gradeInOrder(works, rules);
    expect(total).to.equal(9);
    expect(daysInWords(late[0]!)).to.include('would not raise the total');
    expect(gradeInOrder(works, rules, 5).total).to.equal(9);
  });

  it('let a lab pay its penalty instead, if free days are spent best', () => {
    const works = [{day: 1, labs: [1, 4], versions: [0, 0, 0, 0]}];
    const late = {daysFree: 1, penaltyPerDay: 0.5, of: 'earned', spend: 'best'} as const;
    expect(gradeInOrder(works, {late}).total).to.equal(1.5 + 9);
  });

  it('charge type errors up to the gain of late work, and charge their late removal', () => {
    const rules = {late: {penaltyPerDay: 0.1}, errorCost: 2};
    const work = (day: number, lab: number, errors: number): Work =>
      ({day, labs: [lab], versions: [0, 0, 0, errors]});
    const total = (...works: Work[]): number => gradeInOrder(works, rules).total;
    expect(total(work(0, 4, 2))).to.equal(9 - 4);
    expect(total(work(0, 4, 2), work(1, 4, 0))).to.equal(9 - 1);
    expect(total(work(0, 4, 2), work(20, 1, 0))).to.equal(9 - 4);
    expect(total(work(0, 4, 0), work(1, 1, 2))).to.equal(9);
    expect(total(work(0, 1, 0), work(1, 4, 2))).to.equal(3 + 9 - 1 - 4);
  });

  it('remove no type errors by work that finds the free days spent', () => {
    const rules = {late: {daysFree: 2, penaltyPerDay: 1}, errorCost: 1};
    const faulty = {day: 2, labs: [4], versions: [0, 0, 0, 3]};
    const clean = {day: 2, labs: [7], versions: [0, 0, 0, 0]};
    expect(pointsOf(clean, 7)).to.be.below(9 - 3);
    expect(gradeInOrder([faulty], rules).total).to.equal(9 - 3);
    expect(gradeInOrder([faulty, clean], rules).total).to.equal(9 - 3);
  });

  it('use a partner\'s days for joint work that repeats an earlier submission', () => {
    const handIns = new HandIns();
    const works = [1, 2, 3].map(day => ({day, labs: [4], versions: [0, 0, 0, day]}));
    handIns.read(writtenJournal(works.map(lineFor)));
    const versions = versionsOf(handIns.all).flat().map(version =>
      ({...version, partnerDays: version.submittedAt === noonOf(2) ? 2 : 0}));
    expect(settleLabs([versions], {late: {penaltyPerDay: 0.1}}).total).to.equal(9);
  });

  it('give no free day to a lab that a deduction has emptied', () => {
    const works = [{day: 1, labs: [1, 4], versions: [1, 1, 0, 0]}];
    const rules = {late: {daysFree: 1, penaltyPerDay: 0.4}, adjustment: -10};
    expect(gradeInOrder(works, rules).total).to.equal(pointsOf(works[0]!, 4));
  });
});
