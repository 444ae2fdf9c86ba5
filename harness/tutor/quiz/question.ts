/**
 * A question about a student's own servers: a moment of a story, and what comes next.
 *
 * Promises: the answer is what the code did when it ran. Exactly one choice is right.
 * Read next: question-sources.ts, which lists the templates; draw-moment.ts.
 */
import type {Moment, SeenServer} from '../play/moment';
import type {IdeaText, Template} from '../../scenario/quiz-idea';
import type {AnyAct, Story} from '../../scenario/stories/story';
import type {Chance} from '../../world/chance';
import type {DrawnMoment} from './draw-moment';
import type {OwnCode} from './own-code';
import type {Evidence} from './second-run';
import type {PlayedCode, WatchedCode} from './what-happens';

export interface Choice {
  /** One line or several. */
  readonly text: string;
  /** A sentence for a person who has chosen it; empty for the right one. */
  readonly because: string;
}

/** Code that a question is about. */
export interface AskedCode {
  /** 'skeleton/election.ts:31'. */
  readonly place: string;
  /** A statement; or a condition in two lines, as it is and as it becomes. */
  readonly code: string;
}

/** Servers at a moment of a story. */
export interface ShownServers {
  /** Everything that has happened so far. */
  readonly story: Story<AnyAct>;
  readonly moment: Moment;
  /** Acts that show the answer. */
  readonly then: readonly AnyAct[];
  /** Whether the answer depends on messages under way that the question does not name. */
  readonly needsMail?: boolean;
}

/** Where there are no servers: lines that say all that is needed. */
export interface ShownObject {
  readonly picture: readonly string[];
  /** On a sheet: the servers that the lines begin with, for the grid, and the lines after them. */
  readonly grid?: {readonly servers: readonly SeenServer[]; readonly notes: readonly string[]};
}

/** The picture that a question is about. */
export type Shown = ShownServers | ShownObject;

interface QuestionText {
  readonly lab: number;
  /** The idea that it is about. Exams of earlier releases name none. */
  readonly idea?: IdeaText;
  readonly template?: Template;
  readonly asks: string;
  readonly about?: AskedCode;
  readonly choices: readonly Choice[];
  /** The place of the right choice. */
  readonly right: number;
  /** Lines that tell what came of it. */
  readonly happens: readonly string[];
  /** Where the code stands that decided: 'handleRequestVote (skeleton/election.ts:74)'. */
  readonly decidedIn: readonly string[];
}

export type Question = QuestionText & Shown;

/** A question that counts if its evidence holds in a second run. */
export interface MadeQuestion {
  /** Two questions of one sheet are about different things. */
  readonly topic: string;
  /** Beside that of the moment, which all questions about it share. */
  readonly evidence: readonly Evidence[];
  /** @param ran numbers of the student's lines and calls that ran since the moment. */
  tell(ran: ReadonlySet<number>): Question;
}

/** All that a question can be made with, whatever it is about. */
export interface AskingCode {
  readonly lab: number;
  readonly chance: Chance;
  /** Runs single servers. */
  readonly code: WatchedCode;
  /** Runs whole stories. */
  readonly worlds: PlayedCode;
  /** Its lines are only those of the idea's files. */
  readonly own: OwnCode;
  /** The topics of the sheet's other questions. A line is its place. */
  readonly topics: ReadonlySet<string>;
  /** Whether to save the runs that only find the line behind an answer. */
  readonly isBrief: boolean;
}

/** A moment of a story that is asked about. */
export interface Asking extends AskingCode, DrawnMoment {}
