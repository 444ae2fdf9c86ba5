/**
 * Questions that only one protocol can ask: about its elections, its leaders, its logs.
 *
 * Read next: harness/tutor/quiz/question.ts; protocols/raft/questions/index.ts.
 */
import type {AnyAct} from './stories/story';
import type {BoxView, Fields} from '../world/notation';
import type {ServerRow} from './outcome';
import type {Idea} from './quiz-idea';

/** A question about what comes of an act that is done now. */
export interface AskedOutcome {
  /** 'S1 stands for election, and its requests reach all others. Who votes for it?' */
  readonly asks: string;
  readonly act: AnyAct;
  /** Messages that arrive then, by their sender and the first word of their name. */
  readonly arrive: {readonly from: string; readonly type: string};
  /** The answer, from the servers as they stand then: 'S2 and S4'. */
  answerFrom(rows: readonly ServerRow[]): string;
  /** Whether the answer names a server that has this state when its message has arrived. */
  isNamed(state: Fields): boolean;
  /** Further answers that a person could believe. */
  readonly others: readonly string[];
}

/** A question about which lost message makes a difference when all others arrive. */
export interface AskedDifference {
  /** '… Which of them has to be lost to change who leads?' */
  readonly asks: string;
  /** Facts that can be different, from the servers as they stand in the end: 'S1 leads term 2'. */
  outcomeOf(rows: readonly ServerRow[]): readonly string[];
  /** Whether one message less could give another outcome, from the same servers. */
  isClose(rows: readonly ServerRow[]): boolean;
}

export interface OwnQuestions {
  /** Fields of a server's state that a person sees in every picture of it. */
  readonly seen: readonly string[];
  /** Fields that are worth a look after a crash. */
  readonly lasting: readonly string[];
  /** A log as pictures draw it: '1 1 2'. */
  drawLog(view: BoxView): string;
  /** The answer to a call, as a deed: 'allows the read'. Undefined if questions leave it out. */
  describeResult(result: Fields): string | undefined;
  /** The ideas that a lab's questions are about; none if it has no quiz. */
  ideas(lab: number): readonly Idea[];
  outcomes(rows: readonly ServerRow[], lab: number): readonly AskedOutcome[];
  /** Undefined if no loss changes anything that a person could foresee. */
  difference(rows: readonly ServerRow[], lab: number): AskedDifference | undefined;
}
