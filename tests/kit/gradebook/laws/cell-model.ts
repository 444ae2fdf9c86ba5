/**
 * Works out each student's cells, total and maximum by the rules in docs/policy.md.
 *
 * It imports nothing of the kit, so it cannot repeat one of its mistakes. Students are numbers, and
 * times are days. Work arrives at eleven, labs are due at noon, and staff work in the afternoon.
 * Read next: any-cells.long.spec.ts.
 */
export const WORTH_BY_CELL = {
  1: 10, 2: 20, review1: 5, review2: 4, midterm: 15, quiz: 6, hunt: 3,
} as const;
export const CELL_LABS = [1, 2] as const;
export const COLUMNS = ['review1', 'review2', 'midterm'] as const;
export const LISTS = ['quiz', 'hunt'] as const;
export const CELLS = [...CELL_LABS, ...COLUMNS, ...LISTS] as const;
export const DUE_DAY_BY_LAB = {1: 0, 2: 4} as const;
export const LAB_BY_COLUMN: Readonly<Partial<Record<CellName, Lab>>> = {review1: 1, review2: 2};
export const STUDENTS = [0, 1, 2, 3, 4] as const;
export const QUESTION_COUNT = 4;
export const PENALTY_PER_DAY = 0.1;
const TEST_COUNT = 10;

export type Lab = typeof CELL_LABS[number];
export type Column = typeof COLUMNS[number];
export type List = typeof LISTS[number];
export type CellName = typeof CELLS[number];

export interface Work {
  readonly type: 'work';
  readonly who: number;
  readonly cell: Lab;
  readonly day: number;
  readonly passedTests: number;
}

export type CellFact =
  | Work
  /** Staff have confirmed on this day that the student handed in nothing. */
  | {readonly type: 'zero'; readonly who: number; readonly cell: Lab; readonly day: number}
  | {readonly type: 'extension'; readonly who: number; readonly cell: Lab; readonly day: number}
  | {readonly type: 'adjustment'; readonly who: number; readonly cell: Lab; readonly points: number}
  | {readonly type: 'mark'; readonly who: number; readonly cell: Column; readonly points: number}
  | {readonly type: 'line'; readonly who: number; readonly cell: List; readonly right: number}
  | {readonly type: 'excuse'; readonly who: number; readonly cell: CellName};

export interface ModelCell {
  readonly name: CellName;
  readonly state: 'excused' | 'graded' | 'missed' | 'due' | 'open';
  /** Only a graded or a missed cell has points, and only if the student has a total. */
  readonly points?: number;
}

export interface ModelGrade {
  readonly cells: readonly ModelCell[];
  /** The 0 for a missing line in a list makes no total by itself. */
  readonly total: number | undefined;
  readonly maximum: number;
  readonly excusedWorth: number;
  /** A platform gets this in its column for the total. */
  readonly uploaded: number | 'excused' | undefined;
  readonly freeDaysLeft: number;
}

const round = (points: number): number => Math.round(points * 100 + 1e-7) / 100;
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
const isLab = (name: CellName): name is Lab => typeof name === 'number';
const isInMaximum = ({state}: ModelCell): boolean => state !== 'excused' && state !== 'open';
const sumWorth = (cells: readonly ModelCell[]): number =>
  sum(cells.map(({name}) => WORTH_BY_CELL[name]));

export class CellModel {
  facts: readonly CellFact[] = [];
  day = -1;

  constructor(
    private readonly freeDays: number, private readonly undatedLabs: readonly Lab[] = [],
  ) {}

  grade(who: number): ModelGrade {
    const begun = CELLS.filter(name => this.hasBegun(name));
    const decided = begun.map((name): ModelCell =>
      (this.isExcused(who, name) ? {name, state: 'excused'} : this.withoutExcuse(who, name)));
    const hasTotal = decided.some(({name, state}) =>
      state === 'graded' || state === 'missed' && isLab(name));
    const cells = hasTotal ? decided : decided.map(({name, state}) => ({name, state}));
    const total = hasTotal ? round(sum(decided.map(({points = 0}) => points))) : undefined;
    const maximum = sumWorth(cells.filter(isInMaximum));
    const excusedWorth = sumWorth(
      cells.filter(({name, state}) => state === 'excused' && this.wouldCount(who, name)));
    const scaled =
      total === undefined ? undefined : round(total * (maximum + excusedWorth) / maximum);
    return {
      cells, total, maximum, excusedWorth,
      uploaded: maximum === 0 && excusedWorth > 0 ? 'excused' : scaled,
      freeDaysLeft: Math.max(0, this.freeDays - this.countLateDays(who, CELL_LABS)),
    };
  }

  /** A lab begins with anybody's work, a list with a line, and a column with a mark that counts. */
  hasBegun(name: CellName): boolean {
    return this.facts.some(({type, who, cell}) => cell === name &&
      (type === 'work' || type === 'line' || type === 'mark' && !this.isExcused(who, name)));
  }

  isExcused(who: number, name: CellName): boolean {
    return [name, LAB_BY_COLUMN[name] ?? name].some(cell => this.find('excuse', who, cell));
  }

  isUndated(lab: Lab): boolean {
    return this.undatedLabs.includes(lab);
  }

  /** Returns the newest such fact. */
  find<Type extends CellFact['type']>(
    type: Type, who: number, cell: CellName,
  ): Extract<CellFact, {type: Type}> | undefined {
    return this.list(type, who, cell).at(-1);
  }

  private list<Type extends CellFact['type']>(
    type: Type, who: number, cell: CellName,
  ): readonly Extract<CellFact, {type: Type}>[] {
    return this.facts.filter((fact): fact is Extract<CellFact, {type: Type}> =>
      fact.type === type && fact.who === who && fact.cell === cell);
  }

  /** An excused column also counts if staff would owe her a mark, because they will give none. */
  private wouldCount(who: number, name: CellName): boolean {
    if (isLab(name)) return this.isOwed(who, name);
    const lab = LAB_BY_COLUMN[name];
    return lab === undefined || this.isOwed(who, lab) || isInMaximum(this.withoutExcuse(who, name));
  }

  /** An excused lab without a due date counts with her own work, or with half of the class's. */
  private isOwed(who: number, lab: Lab): boolean {
    if (!this.isUndated(lab) || !this.isExcused(who, lab)) {
      return isInMaximum(this.labCell(who, lab));
    }
    const hasWork = (student: number, cell: Lab = lab) => !!this.find('work', student, cell);
    const expected = STUDENTS
      .filter(student => CELL_LABS.some(cell => hasWork(student, cell)))
      .filter(student => hasWork(student) || !this.isExcused(student, lab));
    const doneCount = expected.filter(student => hasWork(student)).length;
    return hasWork(who) || doneCount > 0 && doneCount >= expected.length / 2;
  }

  private withoutExcuse(who: number, name: CellName): ModelCell {
    if (isLab(name)) return this.labCell(who, name);
    if (name === 'quiz' || name === 'hunt') {
      const line = this.find('line', who, name);
      const points = round(WORTH_BY_CELL[name] * (line?.right ?? 0) / QUESTION_COUNT);
      return {name, state: line ? 'graded' : 'missed', points};
    }
    const mark = this.find('mark', who, name);
    if (mark) return {name, state: 'graded', points: mark.points};
    const lab = LAB_BY_COLUMN[name];
    const isMissed = lab !== undefined && this.labCell(who, lab).state === 'missed';
    return isMissed ? {name, state: 'missed', points: 0} : {name, state: 'open'};
  }

  private labCell(who: number, name: Lab): ModelCell {
    const work = this.find('work', who, name);
    if (work) return {name, state: 'graded', points: this.scoreWork(work)};
    if (this.isUndated(name) && this.hasBegun(name)) {
      const hasLab =
        CELL_LABS.some(lab => this.find('work', who, lab) && !this.isExcused(who, lab));
      return {name, state: hasLab ? 'open' : 'due'};
    }
    const dueDay = this.dueDay(who, name);
    if (!this.hasBegun(name) || this.day < dueDay) return {name, state: 'open'};
    const hasZero = this.list('zero', who, name).some(({day}) => day >= dueDay);
    return hasZero ? {name, state: 'missed', points: 0} : {name, state: 'due'};
  }

  /** Free days are used in the order of the labs. */
  private scoreWork({who, cell, passedTests}: Work): number {
    const earlierDays = this.countLateDays(who, CELL_LABS.filter(lab => lab < cell));
    const freeDays = Math.max(0, this.freeDays - earlierDays);
    const chargedDays = Math.max(0, this.countLateDays(who, [cell]) - freeDays);
    const share = passedTests / TEST_COUNT - chargedDays * PENALTY_PER_DAY;
    const adjustments = this.list('adjustment', who, cell).map(({points}) => points);
    return round(sum([WORTH_BY_CELL[cell] * share, ...adjustments]));
  }

  private countLateDays(who: number, labs: readonly Lab[]): number {
    return sum(labs.filter(lab => !this.isExcused(who, lab)).map(lab =>
      Math.max(0, (this.find('work', who, lab)?.day ?? -Infinity) - this.dueDay(who, lab))));
  }

  private dueDay(who: number, lab: Lab): number {
    if (this.isUndated(lab)) return Infinity;
    return this.find('extension', who, lab)?.day ?? DUE_DAY_BY_LAB[lab];
  }
}
