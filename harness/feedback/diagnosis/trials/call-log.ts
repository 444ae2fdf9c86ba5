/**
 * Notes which statements and branches run in each call of a function.
 *
 * Read next: avoidance.ts, which compares the calls with and without an edit; host/reach.ts.
 */
import {Reach} from '../../../host/reach';
import type {SourceFunction} from '../ranking/functions';

/** The number of different statements and branches that one call ran, in each line. */
export type CallWork = ReadonlyMap<number | undefined, number>;

/** A loop may set marks without end, and the first calls are enough for a comparison. */
const MARKS_MAX = 200_000;

export class CallLog extends Reach {
  private marksInOrder: number[] = [];

  /** The student's code assigns to a mark whenever its statement runs. */
  override readonly marks: Reach['marks'] = new Proxy(new Reach().marks, {
    get: (marks, key) => (key === 'fill' ? marks.fill.bind(marks) : Reflect.get(marks, key)),
    set: (marks, key, input: number) => {
      if (this.marksInOrder.length < MARKS_MAX) this.marksInOrder.push(Number(key));
      return Reflect.set(marks, key, input);
    },
  });

  clear(): void {
    this.marksInOrder = [];
  }

  /** An edit gives its file's marks new numbers, but keeps their lines. */
  listCalls({file, name}: SourceFunction): readonly CallWork[] {
    const marksByCall: Set<number>[] = [];
    for (const mark of this.marksInOrder) {
      const statement = this.statements[mark];
      if (statement?.file !== file || statement.inside !== name) continue;
      const isFirstOfFunction = statement.calls !== undefined;
      if (isFirstOfFunction || marksByCall.length === 0) marksByCall.push(new Set());
      marksByCall.at(-1)!.add(mark);
    }
    // The last call of a full log may be incomplete.
    if (this.marksInOrder.length === MARKS_MAX) marksByCall.pop();
    return marksByCall.map(marks => this.countByLine(marks));
  }

  private countByLine(marks: ReadonlySet<number>): CallWork {
    const counts = new Map<number | undefined, number>();
    for (const mark of marks) {
      const {ownLine} = this.statements[mark]!;
      counts.set(ownLine, (counts.get(ownLine) ?? 0) + 1);
    }
    return counts;
  }
}
