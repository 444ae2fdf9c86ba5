/**
 * An idea of a lab that a quiz asks about: its rule, where it shows, and the templates that fit it.
 *
 * Read next: protocols/raft/questions/ideas.ts; harness/tutor/quiz/make-questions.ts.
 */
import type {SentMessage} from '../cluster/message-pattern';
import type {Effect} from '../host/box';
import type {AnyAct, Story} from './stories/story';
import type {Chance} from '../world/chance';
import type {Fields} from '../world/notation';
import type {AskedObject} from './asked-object';
import type {ServerRow} from './outcome';

/** The forms of a question. A quiz uses each of them once before it repeats one. */
export type ObjectTemplate =
  /** "This happens. What is the result?" */
  | 'result'
  /** "Which of these has this result?" */
  | 'which'
  /** "Your code lacks this line. For which of these does that matter?" */
  | 'line matters'
  /** "Your code lacks this line, and this happens. What is the result now?" */
  | 'without line'
  /** "Without one line the result is this. Which line is it?" */
  | 'missing line';
export type Template =
  ObjectTemplate | 'in order' | 'reaction' | 'votes' | 'loss' | 'timer' | 'crash';

export interface IdeaText {
  /** 'which entries a leader commits'. */
  readonly name: string;
  /** Shown after a wrong answer, with its place in the paper. */
  readonly rule: string;
}

interface AnyIdea<T> extends IdeaText {
  /** Only lines of these files are left out. */
  readonly files: readonly string[];
  /** The first one is the most typical of the idea, and is preferred. */
  readonly templates: readonly T[];
}

export interface ObjectIdea extends AnyIdea<ObjectTemplate> {
  drawObject(chance: Chance): AskedObject;
}

export interface ServerIdea extends AnyIdea<Template> {
  /** Draws the servers of a story, and its first acts. */
  begin(chance: Chance): Story<AnyAct>;
  /**
   * Leads the story to a moment at which the idea matters.
   *
   * @returns sentences with the facts that no picture shows, or ''. Undefined if it got elsewhere.
   */
  direct(director: Director): Promise<string | undefined>;
  /** Whether the arrival of this message is about the idea. */
  isAbout(message: Fields, receiver: ServerRow): boolean;
  /** Absent: questions ask what the receiver knows after a crash. */
  readonly watched?: Watched;
  /** The role whose next timer the template 'timer' asks about. */
  readonly timerRole?: string;
}

export type Idea = ObjectIdea | ServerIdea;

/** Plays a story, act by act. */
export interface Director {
  readonly chance: Chance;
  readonly lab: number;
  /** All messages so far, oldest first. */
  readonly sent: readonly SentMessage[];
  rows(): readonly ServerRow[];
  play(act: AnyAct): Promise<void>;
  /** Plays so many random acts. */
  wander(acts: number): Promise<void>;
  /** Delivers those of the messages under way that `isChosen` accepts. */
  deliver(isChosen: (message: SentMessage) => boolean): Promise<void>;
  /** The number of calls that servers have answered so far. */
  answeredCalls(): number;
}

/** A server's reaction to one message, or to several in a row. */
export interface SeenReaction {
  /** The sender of the last message. */
  readonly from: string;
  readonly before: Fields;
  readonly after: Fields;
  /** As pictures draw them: '1 1 2'. */
  readonly logBefore: string;
  readonly logAfter: string;
  readonly effects: readonly Effect[];
}

/** The part of a server's reaction that the questions of an idea are about. */
export interface Watched {
  /** 'the receiver's commitIndex'. */
  readonly what: string;
  /** 'What is its commitIndex then?' */
  asks(from: string): string;
  answer(reaction: SeenReaction): string;
  /** Answers that a person could believe. They may include the right one. */
  guesses(reaction: SeenReaction, message: Fields): readonly string[];
  /** Completes "Which of these messages makes its receiver …": 'raise its commitIndex'. */
  readonly deed: string;
  hasDone(reaction: SeenReaction): boolean;
}
