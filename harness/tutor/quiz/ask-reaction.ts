/**
 * "This message reaches S2 now. What does S2 do?"
 *
 * Wrong choices are what the same code would do with a line less, so each wrong choice leads to the
 * line that a person has overlooked.
 * Read next: lone-server.ts; own-lines.ts.
 */
import type {SeenMessage} from '../play/moment';
import type {AnyAct} from '../../scenario/stories/story';
import {questionWith} from './choices';
import type {UnderWay} from './draw-moment';
import {drawLinesThatRan} from './lines-of-lab';
import type {Reaction, WholeReaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {Asking, MadeQuestion} from './question';
import {messagesAboutIdea} from './watched-reaction';

/** Messages that are tried, one after the other. */
const MESSAGES_TRIED = 3;
/** Lines that are left out, to see whether that gives another answer. */
const LINES_TRIED = 24;
/** Lines that are tried at once. Mostly the first of them are enough. */
const LINES_TOGETHER = 6;
const WRONG_MOST = 3;
/** Lines of a choice that can be compared at a glance. */
const LINES_MOST = 4;
const NOTHING = 'Nothing: it sends no message and changes nothing.';

export async function askReaction(asking: Asking): Promise<MadeQuestion | undefined> {
  const telling = messagesAboutIdea(asking).filter(({isRoutine}) => !isRoutine);
  for (const message of telling.slice(0, MESSAGES_TRIED)) {
    const made = await askAbout(message, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function askAbout(message: UnderWay, asking: Asking): Promise<MadeQuestion | undefined> {
  const {code, servers, story, moment} = asking;
  const {from, to, text} = message;
  const reaction = await servers.get(to)?.reactTo(message, code);
  if (reaction === undefined) return undefined;
  const right = choiceFor(reaction);
  if (right === undefined) return undefined;
  const wrong = await wrongAnswers(message, reaction, asking);
  return questionWith({
    asks: `This message from ${from} reaches ${to} now: ${text}. What does ${to} do?`,
    right, wrong,
    happens: reaction.deeds, evidence: [reaction.evidence],
    shown: {story, moment, then: [deliver(message)]},
  }, asking);
}

async function wrongAnswers(
  message: UnderWay, reaction: WholeReaction, asking: Asking,
): Promise<ReadonlyMap<string, OwnLine>> {
  const {servers, code} = asking;
  const server = servers.get(message.to)!;
  const right = choiceFor(reaction);
  const lines = drawLinesThatRan(reaction.ran, asking).slice(0, LINES_TRIED);
  const wrong = new Map<string, OwnLine>();
  for (let first = 0; first < lines.length && wrong.size < WRONG_MOST; first += LINES_TOGETHER) {
    const together = lines.slice(first, first + LINES_TOGETHER);
    for (const [n, other] of (await server.reactWithout(together, message, code)).entries()) {
      const answer = choiceFor(other ?? reaction);
      const isOther = answer !== undefined && answer !== right && !wrong.has(answer);
      if (isOther && wrong.size < WRONG_MOST) wrong.set(answer, together[n]!);
    }
  }
  return wrong;
}

/** Undefined if it is too long for a choice. */
export function choiceFor({deeds}: Reaction): string | undefined {
  const text = deeds.length === 0 ? NOTHING : deeds.join('\n');
  return text.split('\n').length <= LINES_MOST ? text : undefined;
}

/** The act by which it arrives. */
export function deliver({from, to, name}: SeenMessage): AnyAct {
  return {kind: 'deliver', from, server: to, message: name};
}
