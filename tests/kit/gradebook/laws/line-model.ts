/**
 * The points of a term whose cells are filled by lists, rosters and appeals.
 *
 * It imports nothing of the kit. It holds only new decisions, because an old line decides nothing.
 * Read next: any-old-file.long.spec.ts.
 */

export const LAB_WORTH = 100;
export const PENALTY_PER_DAY = 0.02;
/** Each of these students has a submission of her own. */
export const SENDERS = [0, 1, 2, 3, 4, 5, 6, 7] as const;
/** One submission has no student's name. Rosters give it to one of these. */
export const CLAIMANTS = [8, 9] as const;

/** A time is in days late. The owner's cell is filed under the first claimant. */
export type LineCell = 'time' | 'midterm' | 'adjustment' | 'owner';

export interface Line {
  readonly cell: LineCell;
  readonly who: number;
  readonly value: number;
  readonly reason: string;
  /** A line that replaces takes the place of the one with the same reason. */
  readonly effect: 'sets' | 'adds' | 'replaces';
}

export interface LinePoints {
  readonly lab: number | undefined;
  readonly midterm: number | undefined;
}

export class LineModel {
  /** @param lines are the decisions that were not undone, oldest first. */
  constructor(readonly lines: readonly Line[] = []) {}

  with(...lines: readonly Line[]): LineModel {
    return new LineModel([...new Set([...this.lines, ...lines])]);
  }

  without(undone: Line): LineModel {
    return new LineModel(this.lines.filter(line => line !== undone));
  }

  listHistory(cell: LineCell, who: number): readonly Line[] {
    return this.lines.filter(line => line.cell === cell && line.who === who);
  }

  listStanding(cell: LineCell, who: number): readonly Line[] {
    return this.listHistory(cell, who).reduce<readonly Line[]>((standing, line) => {
      if (line.effect === 'sets') return [line];
      if (line.effect === 'adds') return [...standing, line];
      return [...standing.filter(old => old.reason !== line.reason), line];
    }, []);
  }

  /** Tells whether a newer decision contradicts this line. */
  isChanged(line: Line): boolean {
    if (!this.lines.includes(line)) return false;
    const standing = this.listStanding(line.cell, line.who);
    if (line.cell === 'adjustment') return !standing.includes(line);
    return standing[0]!.value !== line.value;
  }

  computePoints(who: number): LinePoints {
    const midterm = this.listStanding('midterm', who)[0]?.value;
    const [owner] = this.listStanding('owner', CLAIMANTS[0]);
    if (owner?.value === who) return {lab: LAB_WORTH, midterm};
    const [time] = this.listStanding('time', who);
    if (time === undefined) return {lab: undefined, midterm};
    const earned = Math.round(LAB_WORTH * (1 - PENALTY_PER_DAY * time.value));
    const lab = this.listStanding('adjustment', who).reduce((sum, {value}) => sum + value, earned);
    return {lab: Math.round(100 * lab) / 100, midterm};
  }
}
