/**
 * Draws a policy and one student's pushes, and presents them to the model and to the kit.
 *
 * The first value of each list is the plainest, because shrinking moves towards it.
 * Read next: trial-pushes.ts.
 */
import * as fc from 'fast-check';
import {DAY, HOUR, LateModel} from '../laws/late-model';
import type {LabResults, LateRules} from '../laws/late-model';
import {
  CORE_LABS, countPassedTests, FALSE_IMPORTS, FILES, HELPER_IMPORTS, startingSources,
  TESTS_PER_LAB, TYPE_ERROR,
} from '../laws/repository-model';
import type {Push, Source} from '../laws/repository-model';

interface DrawnLab {
  readonly lab: number;
  readonly worth: number;
  readonly dueDay: number;
  readonly extraDays: number;
}

interface DrawnPush {
  readonly day: number;
  /** Labs are due at minute 0 of a day. */
  readonly minute: number;
  /** A revert brings back the files of the push before the last. */
  readonly change: readonly (Source & {readonly file: string})[] | 'revert' | 'unreadable';
}

interface Drawn {
  readonly labs: readonly DrawnLab[];
  readonly rules: LateRules;
  readonly typePenalty: number;
  readonly pushes: readonly DrawnPush[];
}

const START_MS = Date.parse('2020-11-10T11:00:00Z');

export function dateAt(minutes: number): Date {
  return new Date(START_MS + minutes * 60_000);
}

export class Semester {
  readonly model: LateModel;
  readonly labs: readonly number[];
  /** The readable pushes, oldest first. */
  readonly pushes: Push[] = [];
  readonly unreadableTimes: number[] = [];

  constructor(readonly drawn: Drawn) {
    this.model = new LateModel(drawn.rules);
    this.labs = drawn.labs.map(({lab}) => lab).sort();
    const timed = drawn.pushes.map(({day, minute, change}) => ({at: day * DAY + minute, change}));
    for (const {at, change} of timed.sort((a, b) => a.at - b.at)) {
      if (change === 'unreadable') {
        this.unreadableTimes.push(at);
        continue;
      }
      const base = this.pushes.at(change === 'revert' ? -2 : -1);
      const sources = new Map(base?.sources ?? startingSources());
      for (const {file, ...source} of change === 'revert' ? [] : change) sources.set(file, source);
      this.pushes.push({at, sources});
    }
  }

  /** @param correctedTests is the number of further tests that every push fails. */
  results(lab: number, pushes: readonly Push[], correctedTests = 0): LabResults {
    const {worth, dueDay, extraDays} = this.drawn.labs.find(one => one.lab === lab)!;
    const results = pushes.map(one => {
      const passed = Math.max(0, countPassedTests(one.sources, lab) - correctedTests);
      const points = worth * passed / TESTS_PER_LAB;
      return {at: one.at, points, typePenalty: this.typePenalty(one)};
    });
    return {worth, due: (dueDay + extraDays) * DAY, results};
  }

  typePenalty({sources}: Push): number {
    return [...sources.values()].some(({code}) => code === TYPE_ERROR) ? this.drawn.typePenalty : 0;
  }

  isLate({at}: Push, labs = this.labs): boolean {
    return labs.every(lab => this.model.isLate(at, this.results(lab, []).due));
  }

  /** The settings as an instructor writes them. */
  policy(student: string): object {
    const {labs, rules, typePenalty} = this.drawn;
    const dates = labs.map(({lab, worth, dueDay}) =>
      [lab, {points: worth, due: dateAt(dueDay * DAY).toISOString()}] as const);
    const extensions = labs.filter(({extraDays}) => extraDays > 0)
      .map(({lab, extraDays}) => [lab, {extraDays}] as const);
    return {
      timeZone: 'UTC',
      labs: Object.fromEntries(dates),
      late: lateSettings(rules),
      typeErrors: {each: typePenalty, most: typePenalty},
      students: {[student]: {excusedDays: rules.excusedDays, labs: Object.fromEntries(extensions)}},
    };
  }

  toString(): string {
    return JSON.stringify(this.drawn);
  }
}

export function lateSettings(rules: LateRules): object {
  const {unit, penalty, of, graceMinutes, limit, free, spend} = rules;
  const [units, rate] = unit === DAY ? ['days', 'penaltyPerDay'] : ['hours', 'penaltyPerHour'];
  const settings = {of, graceMinutes, spend, [`${units}Free`]: free, [`${units}Most`]: limit};
  if (typeof penalty === 'number') return {...settings, [rate]: penalty};
  return {...settings, steps: penalty.map(({upTo, share}) => ({[units]: upTo, penalty: share}))};
}

export const lateRules: fc.Arbitrary<LateRules> = fc.record({
  unit: fc.constantFrom(DAY, DAY, DAY, HOUR),
  penalty: fc.constantFrom<LateRules['penalty']>(0.1, 0.3, 0.01, 0,
    [{upTo: 1, share: 0.1}, {upTo: 3, share: 0.2}, {share: 0.5}],
    [{upTo: 2, share: 0.05}, {upTo: 4, share: 0.25}]),
  of: fc.constantFrom('worth', 'earned'),
  graceMinutes: fc.constantFrom(0, 15),
  limit: fc.constantFrom(undefined, undefined, 2, 5),
  free: fc.constantFrom(0, 0, 1, 2, 4),
  spend: fc.constantFrom('in order', 'best'),
  excusedDays: fc.constantFrom(0, 0, 0, 1, 2),
});

const lab: fc.Arbitrary<DrawnLab> = fc.record({
  lab: fc.constantFrom(...CORE_LABS, 1, 7, 7),
  worth: fc.constantFrom(10, 30, 100),
  dueDay: fc.nat(2),
  extraDays: fc.constantFrom(0, 0, 0, 2),
});

const edit = fc.record({
  // These files serve several labs, so they are edited most.
  file: fc.oneof(
    fc.constantFrom('log.ts', 'log.ts', 'replication.ts', 'timing.ts', 'helpers.ts'),
    fc.constantFrom('log.ts', 'helpers.ts'),
    fc.constantFrom(...FILES)),
  bugs: fc.constantFrom(0, 0, 1, 3, 5, 9),
  firstLabHit: fc.constantFrom(1, 1, 4, 7),
  code: fc.constantFrom('', '', TYPE_ERROR, TYPE_ERROR, ...HELPER_IMPORTS, ...FALSE_IMPORTS),
});

const push: fc.Arbitrary<DrawnPush> = fc.record({
  day: fc.constantFrom(0, -1, 1, 2, 3, 4, 5, 20),
  minute: fc.constantFrom(0, -HOUR, 10, 20, 3 * HOUR),
  change: fc.oneof(
    {weight: 5, arbitrary: fc.array(edit, {minLength: 1, maxLength: 3})},
    {weight: 1, arbitrary: fc.constantFrom<DrawnPush['change']>([], 'revert', 'unreadable')}),
});

export const semesters: fc.Arbitrary<Semester> = fc.record({
  labs: fc.uniqueArray(lab, {minLength: 1, maxLength: 3, selector: one => one.lab}),
  rules: lateRules,
  typePenalty: fc.constantFrom(0, 0, 0, 2),
  pushes: fc.uniqueArray(push,
    {minLength: 2, maxLength: 6, selector: ({day, minute}) => day * DAY + minute}),
}).map(drawn => new Semester(drawn)).filter(({pushes}) => pushes.length > 0);
