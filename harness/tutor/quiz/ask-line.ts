/**
 * "Suppose that you remove this line. For which of these messages does that matter?"
 *
 * Neither the paper nor somebody else's solution has the answer.
 * Read next: which-message.ts; lone-server.ts.
 */
import {deliver} from './ask-reaction';
import type {Balancing} from './balanced-answers';
import type {UnderWay} from './draw-moment';
import type {WholeReaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {Asking, MadeQuestion} from './question';
import {answersInWords, isAboutIdea} from './watched-reaction';
import {drawMessages, whichOf} from './which-message';
import type {MessageEffect} from './which-message';

/** Lines that are left out, to see whether that makes a difference. */
const LINES_TRIED = 6;

const AFTER_CRASH = 'A server handles one of these messages. Then it crashes, loses what it has ' +
  'not synced, and restarts. For which message does the change affect what it knows afterwards?';

type Reactions = ReadonlyMap<UnderWay, WholeReaction>;

export async function askLine(asking: Asking): Promise<MadeQuestion | undefined> {
  const {own, chance, code, servers, idea: {watched}} = asking;
  const told = answersInWords(asking);
  const reactions = new Map<UnderWay, WholeReaction>();
  for (const message of drawMessages(asking)) {
    const reaction = await servers.get(message.to)?.reactTo(message, code);
    if (reaction !== undefined) reactions.set(message, reaction);
  }
  const isRunBy = ({inside}: OwnLine, message: UnderWay): boolean =>
    [...reactions.get(message)!.ran].some(number => own.functions.get(number)?.name === inside);
  const lines = own.lines.filter(line => !asking.topics.has(line.place) &&
    [...reactions.values()].some(({ran}) => ran.has(line.number)) &&
    [...reactions.keys()].filter(message => isRunBy(line, message)).length > 1);
  for (const line of chance.shuffle(lines).slice(0, LINES_TRIED)) {
    const made = whichOf(await effectsWithout(line, reactions, {...asking, told}), {
      about: line, isLikely: message => isRunBy(line, message),
      asks: `${leftOut(line)} ${watched === undefined ? AFTER_CRASH
        : `One of these messages arrives next. For which does the change affect ${watched.what}?`}`,
    }, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

/** 'Suppose that you remove this line (skeleton/log.ts:31).' */
export function leftOut({within, place}: OwnLine): string {
  return within === undefined ? `Suppose that you remove this line (${place}).`
    : `Suppose that you shorten this condition (${place}).`;
}

/** Effects of messages. Those at whose arrival the code stops have none. */
async function effectsWithout(
  line: OwnLine, reactions: Reactions,
  asking: Asking & Pick<Balancing, 'told'>,
): Promise<ReadonlyMap<UnderWay, MessageEffect>> {
  const {servers, code, told} = asking;
  // Told together, they take one call of the host.
  await told([...reactions.values()]);
  const effects = await Promise.all([...reactions].map(async ([message, reaction]) => {
    const server = servers.get(message.to)!;
    // A line that is not reached makes no difference.
    const [without] = reaction.ran.has(line.number)
      ? await server.reactWithout([line], message, code) : [reaction];
    const both = without === undefined ? [] : [reaction, without];
    const [now, then] = await told(both);
    if (now !== then && !isAboutIdea(message, asking)) return [];
    return now === undefined || then === undefined ? [] : [[message, {
      isDifferent: now !== then, then: [deliver(message)],
      happens: [`As written: ${now}`, `With the change: ${then}`],
      because: `Your choice has the same result with and without the change: ${
        now.replace(/\.$/, '')}.`,
      evidence: both.map(({evidence}) => evidence),
    }] as const];
  }));
  return new Map(effects.flat());
}
