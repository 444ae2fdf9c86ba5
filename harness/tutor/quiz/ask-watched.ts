/**
 * Questions about one part of a server's reaction, such as its commitIndex. They need no line of
 * the code to be left out, so they work for the shortest solution.
 *
 * Read next: watched-reaction.ts; protocols/raft/questions/watched.ts.
 */
import type {Watched} from '../../scenario/quiz-idea';
import {fieldsOf} from '../../world/notation';
import {deliver} from './ask-reaction';
import {questionWith} from './choices';
import {linesThatDecide} from './deciding-lines';
import {deedsOf} from './deeds';
import type {UnderWay} from './draw-moment';
import {LoneServer} from './lone-server';
import type {Reaction} from './lone-server';
import type {Asking, MadeQuestion} from './question';
import {isAboutIdea, messagesAboutIdea, questionAbout, seenReaction} from './watched-reaction';
import {areEnough, drawMessages, whichOf} from './which-message';
import type {MessageEffect} from './which-message';

const WRONG_MOST = 3;
/** The share of pairs in which one message arrives twice. */
const TWICE = 0.2;

/** "This message reaches S1. What is its commitIndex then?" */
export async function askResult(asking: Asking): Promise<MadeQuestion | undefined> {
  const {idea: {watched}, servers, code, story, moment} = asking;
  const [message] = messagesAboutIdea(asking);
  const server = message && servers.get(message.to);
  const reaction = message && await server?.reactTo(message, code);
  if (!watched || !message || !server || !reaction) return undefined;
  const answerTo = (one: Reaction): string => watched.answer(seenReaction(one));
  const right = answerTo(reaction);
  const guesses = watched.guesses(seenReaction(reaction), fieldsOf(message.message) ?? {});
  const deciding =
    await linesThatDecide({server, arrival: message}, one => answerTo(one) === right, asking);
  const asks = questionAbout(message, asking);
  return questionWith({
    asks, topic: asks, right, wrong: wrongAmong(guesses, right), deciding,
    happens: reaction.deeds, evidence: [reaction.evidence],
    shown: {story, moment, then: [deliver(message)]},
  }, asking);
}

/** "Which of these messages makes its receiver raise its commitIndex?" */
export async function askWhichMessage(asking: Asking): Promise<MadeQuestion | undefined> {
  const {idea: {watched}, servers, code} = asking;
  if (watched === undefined) return undefined;
  const hasDone = (reaction: Reaction): boolean => watched.hasDone(seenReaction(reaction));
  const effects = new Map<UnderWay, MessageEffect>();
  for (const message of drawMessages(asking)) {
    const server = servers.get(message.to);
    const reaction = isAboutIdea(message, asking) && await server?.reactTo(message, code);
    if (!server || !reaction) continue;
    const isDifferent = hasDone(reaction);
    effects.set(message, {
      isDifferent, then: [deliver(message)], evidence: [reaction.evidence],
      deciding: isDifferent
        ? await linesThatDecide({server, arrival: message}, hasDone, asking) : [],
      happens: [...reaction.deeds, `So it makes ${message.to} ${watched.deed}.`],
      because: `Your choice has this effect: ${reaction.deeds.join('; ') || 'none'}.`,
    });
    if (areEnough(effects)) break;
  }
  return whichOf(effects, {
    asks: `Which of these messages makes its receiver ${watched.deed}, if it is the next to ` +
      'arrive?',
  }, asking);
}

/** "Two messages reach S1, in this order. What is its commitIndex then?" */
export async function askInOrder(asking: Asking): Promise<MadeQuestion | undefined> {
  const {idea: {watched}, chance, story, moment} = asking;
  const pair = watched && drawPair(asking, watched);
  const both = pair && await reactToAll(pair, asking);
  if (!watched || !pair || !both) return undefined;
  const [first, second] = pair;
  const right = both.answer;
  const reasons = new Map<string, string>();
  for (const [messages, because] of [
    [[second, first], 'the messages arrived in the other order'],
    [[first], 'only the first message arrived'], [[second], 'only the second message arrived'],
  ] as const) {
    const other = await reactToAll(messages, asking);
    if (other === undefined || other.answer === right) continue;
    reasons.set(other.answer, `Your choice would be right if ${because}.`);
  }
  // Unless the order or one of the two matters, one message would be the better question.
  if (reasons.size === 0 && first !== second) return undefined;
  const line = ({from, text}: UnderWay): string => `from ${from}, ${text}`;
  const asks = first === second
    ? `This message from ${first.from} reaches ${first.to} twice: ${first.text}. `
    : `Two messages reach ${first.to}. First, ${line(first)}. Second, ${line(second)}. `;
  return questionWith({
    asks: asks + watched.asks(second.from), topic: asks, right, reasons,
    wrong: wrongAmong([...reasons.keys(), ...chance.shuffle(both.guesses)], right),
    happens: both.deeds, evidence: [both.reaction.evidence],
    shown: {story, moment, then: pair.map(deliver)},
  }, asking);
}

function drawPair(asking: Asking, watched: Watched): readonly [UnderWay, UnderWay] | undefined {
  const [first, ...others] = messagesAboutIdea(asking);
  if (first === undefined) return undefined;
  if (asking.chance.happens(TWICE)) return [first, first];
  const second = others.find(({to, from, message}) => to === first.to &&
    watched.asks(from) === watched.asks(first.from) &&
    (from !== first.from || message !== first.message));
  return second && [first, second];
}

interface AfterAll {
  readonly reaction: Reaction;
  readonly answer: string;
  readonly guesses: readonly string[];
  readonly deeds: readonly string[];
}

/** One server gets the messages one after the other. Undefined if its code stops. */
async function reactToAll(
  messages: readonly UnderWay[], {servers, code, idea: {watched}}: Asking,
): Promise<AfterAll | undefined> {
  const {to: id, message: last} = messages.at(-1)!;
  let server = servers.get(id);
  let reaction: Reaction | undefined;
  let since: number | undefined;
  for (const message of messages) {
    reaction = await server?.reactTo(message, code);
    if (reaction === undefined) return undefined;
    const {spec, inputs, effects} = reaction.evidence;
    since ??= reaction.evidence.since;
    server = new LoneServer({spec, inputs: [...inputs], effects: [...effects]});
  }
  if (reaction === undefined || since === undefined || watched === undefined) return undefined;
  const seen = seenReaction(reaction, since);
  return {
    reaction: {...reaction, evidence: {...reaction.evidence, since}},
    answer: watched.answer(seen), guesses: watched.guesses(seen, fieldsOf(last) ?? {}),
    deeds: deedsOf({id, effects: reaction.evidence.effects}, since),
  };
}

function wrongAmong(answers: readonly string[], right: string): ReadonlyMap<string, undefined> {
  const wrong = [...new Set(answers)].filter(answer => answer !== right).slice(0, WRONG_MOST);
  return new Map(wrong.map(answer => [answer, undefined]));
}
