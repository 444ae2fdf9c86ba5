/**
 * "From now on your code lacks this line. Which of these messages has a different effect then?"
 *
 * Neither the paper nor somebody else's solution has the answer.
 * Read next: which-message.ts; lone-server.ts.
 */
import {deliver} from './ask-reaction';
import type {UnderWay} from './draw-moment';
import type {Reaction, WholeReaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {Asking, MadeQuestion} from './question';
import {drawMessages, whichOf} from './which-message';
import type {MessageEffect} from './which-message';

/** Lines that are left out, to see whether that makes a difference. */
const LINES_TRIED = 6;

type Reactions = ReadonlyMap<UnderWay, WholeReaction>;

/** A comparison of messages with the line and without it. */
export interface Compared {
  /** 'Which of these messages has a different effect then, …?' */
  readonly asks: string;
  told(reactions: readonly Reaction[]): Promise<readonly (string | undefined)[]>;
  /** Whether servers look at clocks, which no picture shows. */
  readonly isTimed?: boolean;
}

/** Longer than servers of a quiz wait for anything. */
const LATER_MS = 10_000;

export const DEEDS: Compared = {
  asks: 'Which of these messages has a different effect then, if it is the next to arrive?',
  told: reactions => Promise.resolve(reactions.map(({deeds}) => deeds.join('; ') || 'nothing')),
};

export async function askLine(
  asking: Asking, compared: Compared = DEEDS,
): Promise<MadeQuestion | undefined> {
  const {own, chance, code, servers} = asking;
  const reactions = new Map<UnderWay, WholeReaction>();
  for (const message of drawMessages(asking)) {
    const reaction = await servers.get(message.to)?.reactTo(message, code);
    if (reaction !== undefined) reactions.set(message, reaction);
  }
  const isRunBy = ({inside}: OwnLine, message: UnderWay): boolean =>
    [...reactions.get(message)!.ran].some(number => own.functions.get(number)?.name === inside);
  const lines = own.lines.filter(line =>
    [...reactions.values()].some(({ran}) => ran.has(line.number)) &&
    [...reactions.keys()].filter(message => isRunBy(line, message)).length > 1);
  for (const line of chance.shuffle(lines).slice(0, LINES_TRIED)) {
    const effects = await effectsWithout(line, reactions, {...asking, compared});
    const made = whichOf(effects, {
      about: line, isLikely: message => isRunBy(line, message),
      asks: `${leftOut(line)} ${compared.asks}`,
    }, asking);
    const isLost = made === undefined ||
      compared.isTimed === true && await hangsOnTime(line, effects, {...asking, compared});
    if (!isLost) return made;
  }
  return undefined;
}

/** 'From now on your code lacks this line (skeleton/log.ts:31).' */
export function leftOut({within, place}: OwnLine): string {
  return within === undefined ? `From now on your code lacks this line (${place}).`
    : `From now on this condition of your code is shorter (${place}).`;
}

/** Whether the line would make another difference if the messages came later. */
async function hangsOnTime(
  line: OwnLine, effects: ReadonlyMap<UnderWay, MessageEffect>,
  asking: Asking & {readonly compared: Compared},
): Promise<boolean> {
  const {servers, code} = asking;
  const later = new Map<UnderWay, WholeReaction>();
  for (const message of effects.keys()) {
    const server = servers.get(message.to)!;
    const reaction = await server.reactTo(server.later(message, LATER_MS), code);
    if (reaction !== undefined) later.set(message, reaction);
  }
  const then = await effectsWithout(line, later, {...asking, laterMs: LATER_MS});
  return [...effects].some(([message, {isDifferent}]) =>
    then.get(message)?.isDifferent !== isDifferent);
}

/** Effects of messages. Those at whose arrival the code stops have none. */
async function effectsWithout(
  line: OwnLine, reactions: Reactions,
  {servers, code, compared, laterMs = 0}: Asking & {
    readonly compared: Compared; readonly laterMs?: number;
  },
): Promise<ReadonlyMap<UnderWay, MessageEffect>> {
  // Told together, they take one call of the host.
  await compared.told([...reactions.values()]);
  const effects = await Promise.all([...reactions].map(async ([message, reaction]) => {
    const server = servers.get(message.to)!;
    const arrival = laterMs === 0 ? message : server.later(message, laterMs);
    // A line that is not reached makes no difference.
    const [without] = reaction.ran.has(line.number)
      ? await server.reactWithout([line], arrival, code) : [reaction];
    const both = without === undefined ? [] : [reaction, without];
    const [now, then] = await compared.told(both);
    return now === undefined || then === undefined ? [] : [[message, {
      isDifferent: now !== then, then: [deliver(message)],
      happens: [`So far: ${now}`, `With the change: ${then}`],
      because: `Your choice has the same effect with and without the change: ${now}.`,
      evidence: both.map(({evidence}) => evidence),
    }] as const];
  }));
  return new Map(effects.flat());
}
