/**
 * The marked code of all submissions of a class, some of them at a time.
 *
 * Promises: some are marked while others are asked about, and one that cannot be marked harms no
 * other.
 * Read next: marked-code.ts; marking-thread.ts.
 */
import {isAsked, objectsAskedIn} from '../../tutor/quiz/question-sources';
import {allLabs} from '../../scenario/labs';
import {withSuppliedFiles} from '../../grade/engine/supplied-files';
import {Refused, take} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import type {MarkedCode} from './marked-code';
import {MarkingThread} from './marking-thread';
import type {MarkingOrder} from './marking-thread';

/** Labs that have questions, the last one first. */
export const ASKED_LABS: readonly number[] =
  allLabs().filter(isAsked).map(({number}) => number).toReversed();
const OBJECTS: readonly string[] = ASKED_LABS.flatMap(objectsAskedIn);

const TOGETHER = 10;

type Marked = MarkedCode | Refused;

export class MarkedClass {
  private readonly thread = new MarkingThread();
  private readonly groups = new Map<number, Promise<readonly Marked[]>>();

  constructor(private readonly submissions: readonly Submission[]) {}

  /** @throws Refused */
  async codeOf(place: number): Promise<MarkedCode> {
    const group = Math.floor(place / TOGETHER);
    const marked = (await this.marked(group))[place % TOGETHER]!;
    if ((group + 1) * TOGETHER < this.submissions.length) void this.marked(group + 1);
    this.groups.delete(group - 1);
    if (marked instanceof Refused) throw marked;
    return marked;
  }

  close(): Promise<void> {
    return this.thread.close();
  }

  private marked(group: number): Promise<readonly Marked[]> {
    let marked = this.groups.get(group);
    if (marked === undefined) this.groups.set(group, marked = this.mark(group));
    return marked;
  }

  private async mark(group: number): Promise<readonly Marked[]> {
    const some = this.submissions.slice(group * TOGETHER, (group + 1) * TOGETHER);
    const orders = await Promise.all(some.map(orderFor));
    const left = [...await this.thread.mark(orders.flatMap(order =>
      order instanceof Refused ? [] : [order]))];
    return orders.map(order => order instanceof Refused ? order
      : left.shift() ?? new Refused('the compiler gives up on its code'));
  }
}

async function orderFor(submission: Submission): Promise<MarkingOrder | Refused> {
  try {
    const texts = withSuppliedFiles((await take(submission)).texts);
    return {
      lab: ASKED_LABS[0]!, objects: OBJECTS,
      texts: new Map([...texts].map(([file, text]) => [file, text.toString('utf8')])),
    };
  } catch (error) {
    if (error instanceof Refused) return error;
    throw error;
  }
}
