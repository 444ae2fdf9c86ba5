/**
 * The best total that docs/policy.md allows for a student's submissions, by trying every choice.
 *
 * It imports nothing of the kit, so it cannot repeat one of its mistakes. Times are minutes.
 * Read next: repository-model.ts.
 */
export const HOUR = 60;
export const DAY = 24 * HOUR;

/** Amounts of time are in days, or in hours if `unit` is HOUR. */
export interface LateRules {
  readonly unit: number;
  readonly penalty: number | readonly {readonly upTo?: number; readonly share: number}[];
  readonly of: 'worth' | 'earned';
  readonly graceMinutes: number;
  readonly limit: number | undefined;
  readonly free: number;
  readonly spend: 'in order' | 'best';
  readonly excusedDays: number;
}

export interface Result {
  readonly at: number;
  readonly points: number;
  /** It applies if this is the newest submission that counts. */
  readonly typePenalty: number;
}

export interface LabResults {
  readonly worth: number;
  /** The student's own deadline. */
  readonly due: number;
  readonly results: readonly Result[];
}

interface Allowance {
  readonly excused: number;
  readonly free: number;
}

interface Choice {
  readonly result: Result | undefined;
  readonly points: number;
  readonly left: Allowance;
}

export class LateModel {
  private readonly allowance: Allowance;

  constructor(private readonly rules: LateRules) {
    this.allowance = {excused: rules.excusedDays * DAY / rules.unit, free: rules.free};
  }

  isLate(at: number, due: number): boolean {
    return at > due + this.rules.graceMinutes;
  }

  total(
    labs: readonly LabResults[], allowance = this.allowance, chosen: readonly Choice[] = [],
  ): number {
    const [lab, ...laterLabs] = labs;
    if (lab === undefined) return addUp(chosen);
    const choices: Choice[] =
      [{result: this.lastPunctual(lab), points: this.punctualPoints(lab), left: allowance}];
    for (const result of lab.results) {
      if (!this.isLate(result.at, lab.due) || this.latePoints(result, lab) === 0) continue;
      choices.push(...this.waysToPay(result, lab, allowance));
    }
    const totals = choices.map(choice => this.total(laterLabs, choice.left, [...chosen, choice]));
    return Math.max(...totals);
  }

  punctualPoints(lab: LabResults): number {
    return this.lastPunctual(lab)?.points ?? 0;
  }

  /** The points of a late result, if it has all free and excused days to itself. */
  latePoints(result: Result, lab: LabResults): number {
    return Math.max(0, ...this.waysToPay(result, lab, this.allowance).map(({points}) => points));
  }

  private lastPunctual({due, results}: LabResults): Result | undefined {
    return findNewest(results.filter(({at}) => !this.isLate(at, due)));
  }

  private waysToPay(result: Result, lab: LabResults, allowance: Allowance): Choice[] {
    const {at, points} = result;
    const {unit, limit = Infinity, spend, of} = this.rules;
    const delay = Math.ceil((at - lab.due) / unit);
    const excused = Math.min(delay, allowance.excused);
    const owed = delay - excused;
    if (owed > limit) return [];
    const usable = Math.min(owed, allowance.free);
    const ways: Choice[] = [];
    for (let free = spend === 'best' ? 0 : usable; free <= usable; free++) {
      const penalty = this.share(owed - free) * (of === 'worth' ? lab.worth : points);
      const left = {excused: allowance.excused - excused, free: allowance.free - free};
      ways.push({result, points: Math.max(0, points - penalty), left});
    }
    return ways;
  }

  private share(delay: number): number {
    const {penalty} = this.rules;
    if (delay === 0) return 0;
    if (typeof penalty === 'number') return penalty * delay;
    return penalty.find(({upTo = Infinity}) => delay <= upTo)?.share ?? 1;
  }
}

function findNewest(results: readonly Result[]): Result | undefined {
  return results.toSorted((a, b) => a.at - b.at).at(-1);
}

function addUp(chosen: readonly Choice[]): number {
  const earned = chosen.reduce((sum, {points}) => sum + points, 0);
  const newest = findNewest(chosen.flatMap(({result}) => result ?? []));
  return Math.max(0, earned - (newest?.typePenalty ?? 0));
}
