/**
 * An object of a student's at a moment, and what could be asked of it next: labs without servers.
 *
 * Read next: own-questions.ts; harness/tutor/quiz/ask-call.ts.
 */
import type {Answer, Operation} from '../guests/scripted/script';

/** Something that could happen to the object now. */
export interface AskedCall {
  /** As one of several choices: 'prev=1/1 entries=[2/2]'. */
  readonly text: string;
  /** 'The log is sent prev=1/1 entries=[2/2]. What does it hold then?' */
  readonly asks: string;
  readonly operations: readonly Operation[];
  /** Whether it is about the idea that is asked about. Other calls only serve as wrong choices. */
  readonly isAboutIdea: boolean;
  /** Answers that a person could believe, as `told` words them. */
  readonly guesses: readonly string[];
  /** The answers in words; undefined if nobody could know them. */
  told(answers: readonly Answer[]): string | undefined;
  /** Other things that could happen: a person could take their answers for the right one. */
  readonly near: readonly NearCall[];
}

export interface NearCall {
  readonly operations: readonly Operation[];
  /** A sentence for a person who takes its answer for the right one. */
  readonly because: string;
}

export interface AskedObject {
  /** The student's module that it comes from: 'log'. */
  readonly module: string;
  /** Has led to the moment. */
  readonly before: readonly Operation[];
  /** Whether the answers to `before` show the object as the picture does. Default: yes. */
  fitsPicture?(answers: readonly Answer[]): boolean;
  /** All that a person needs to answer. */
  readonly picture: readonly string[];
  /** 'Which of these requests has another result then?' */
  readonly asksWhich: string;
  /** 'Which of these requests has this result: …?' */
  asksWhichGives(answer: string): string;
  readonly calls: readonly AskedCall[];
}
