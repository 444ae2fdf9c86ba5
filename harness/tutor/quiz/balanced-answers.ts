/**
 * Wrong answers of which none stands out: the right one has no more in common with them than they
 * have with each other.
 *
 * Two changes make a square: the right answer, what comes of something else that could happen, and
 * both once more with the same line less. Otherwise each wrong answer would lack one part of the
 * right one, and whoever compares the choices would need no picture.
 * Read next: ask-call.ts, ask-timer.ts, ask-crash.ts; lone-server.ts.
 */
import {drawLinesThatRan} from './lines-of-lab';
import type {Arrival, LoneServer, Reaction, WholeReaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {AskingCode} from './question';

const LINES_TRIED = 8;
const WRONG_MOST = 3;
const SECOND_MISTAKE = 'It has a second mistake, too.';

/** Something that could happen to a server, or to an object. */
export interface Occurrence {
  readonly server: LoneServer;
  readonly arrival: Arrival;
}

export interface NearOccurrence extends Occurrence {
  /** A sentence for a person who takes its answer for the right one. */
  readonly because: string;
}

export interface Balancing {
  /** The event that is asked about. */
  readonly event: Occurrence;
  /** Other events, whose answers a person could take for the right one. */
  readonly near: readonly NearOccurrence[];
  /** Reactions as choices; undefined where one cannot be a choice. */
  told(reactions: readonly (Reaction | undefined)[]): Promise<readonly (string | undefined)[]>;
  /** Another mistake that a person could make, beside a line that is overlooked. */
  readonly mistaken?: {answerTo(reaction: Reaction): string | undefined; readonly because: string};
}

export interface Balanced {
  readonly right: string;
  readonly reaction: WholeReaction;
  /** Each with its line, if it is what the right answer would be without that. */
  readonly wrong: ReadonlyMap<string, OwnLine | undefined>;
  /** Lines without which the right answer would be another one. */
  readonly deciding: readonly OwnLine[];
  /** Sentences for wrong answers that no missing line leads to. */
  readonly reasons: ReadonlyMap<string, string>;
}

/** An answer as it is, and once more for each change. */
interface Answers {
  readonly whole: string | undefined;
  readonly changed: readonly (string | undefined)[];
}

export async function balancedAnswers(
  balancing: Balancing, asking: AskingCode,
): Promise<Balanced | undefined> {
  const {event: {server, arrival}, mistaken} = balancing;
  const {code} = asking;
  const reaction = await server.reactTo(arrival, code);
  const near = reaction === undefined ? [] : await eventsThatDiffer(reaction, balancing, asking);
  // An answer that no other event changes can be given without the picture.
  if (reaction === undefined || near.length === 0) return undefined;
  const lines = drawLinesThatRan(reaction.ran, asking).slice(0, LINES_TRIED);
  const right = await answersTo(balancing.event, lines, {...balancing, asking});
  if (right.whole === undefined) return undefined;
  // A mistake of its own comes first, so that it is not lost among the lines.
  const changes = mistaken === undefined ? lines : [undefined, ...lines];
  const deciding = changes.filter((line, n) => line !== undefined &&
    right.changed[n] !== undefined && right.changed[n] !== right.whole) as readonly OwnLine[];
  const others: Answers[] = [];
  const reasons = new Map<string, string>();
  const explain = (answer: string | undefined, because: string | undefined): void => {
    if (answer && because && !reasons.has(answer)) reasons.set(answer, because);
  };
  explain(right.changed[0], mistaken?.because);
  const found = {right: right.whole, reaction, deciding, reasons};
  // Only a line that changes the right answer can make a square.
  const changing = lines.map(line => deciding.includes(line) ? line : undefined);
  for (const event of near) {
    const other = await answersTo(event, changing, {...balancing, asking});
    explain(other.whole, event.because);
    for (const answer of other.changed) explain(answer, `${event.because} ${SECOND_MISTAKE}`);
    const square = squareOf(right, other);
    if (square !== undefined) {
      const [change, ...wrong] = square;
      return {...found, wrong: new Map(wrong.map((answer, n) =>
        [answer, n === 0 ? changes[change] : undefined]))};
    }
    others.push(other);
  }
  const wrong = new Map<string, OwnLine | undefined>();
  const add = (answer: string | undefined, line?: OwnLine): void => {
    const isOther = answer !== undefined && answer !== right.whole && !wrong.has(answer);
    if (isOther && wrong.size < WRONG_MOST) wrong.set(answer, line);
  };
  for (const {whole} of others.slice(0, WRONG_MOST - 1)) add(whole);
  for (const [n, answer] of right.changed.entries()) add(answer, changes[n]);
  return {...found, wrong};
}

/** Keeps the other events whose answer differs from the right one. */
async function eventsThatDiffer(
  reaction: Reaction, {near, told}: Balancing, {code}: AskingCode,
): Promise<readonly NearOccurrence[]> {
  const reactions: (Reaction | undefined)[] = [];
  for (const {server, arrival} of near) reactions.push(await server.reactTo(arrival, code));
  const [right, ...others] = await told([reaction, ...reactions]);
  return right === undefined ? []
    : near.filter((_, n) => others[n] !== undefined && others[n] !== right);
}

async function answersTo(
  {server, arrival}: Occurrence, lines: readonly (OwnLine | undefined)[],
  {told, mistaken, asking: {code}}: Balancing & {readonly asking: AskingCode},
): Promise<Answers> {
  const reaction = await server.reactTo(arrival, code);
  if (reaction === undefined) return {whole: undefined, changed: []};
  const tried = lines.filter(line => line !== undefined);
  const [whole, ...answers] = await told(
    [reaction, ...tried.length === 0 ? [] : await server.reactWithout(tried, arrival, code)]);
  const changed = lines.map(line => line && answers[tried.indexOf(line)]);
  return {
    whole, changed: mistaken === undefined ? changed : [mistaken.answerTo(reaction), ...changed],
  };
}

/** The number of a change, the right answer with it, the other one, and that with it. */
function squareOf(
  right: Answers, other: Answers,
): readonly [number, string, string, string] | undefined {
  for (const [n, without] of right.changed.entries()) {
    const otherWithout = other.changed[n];
    if (without === undefined || other.whole === undefined || otherWithout === undefined) continue;
    const square = new Set([right.whole, without, other.whole, otherWithout]);
    if (square.size === WRONG_MOST + 1) return [n, without, other.whole, otherWithout];
  }
  return undefined;
}
