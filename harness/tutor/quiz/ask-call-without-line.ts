/**
 * "Suppose that you remove this line. Which of these requests has a different result then?"
 *
 * Read next: which-one.ts; ask-line.ts, the same for servers.
 */
import {answerTo} from './ask-call';
import {leftOut} from './ask-line';
import type {DrawnObject, ReadyCall} from './draw-object';
import type {WholeReaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {AskingCode, MadeQuestion} from './question';
import {whichOne} from './which-one';
import type {ChoiceEffect} from './which-one';

/** Lines that are left out, to see whether that makes a difference. */
const LINES_TRIED = 6;
/** Calls whose results are looked at. */
const CALLS_MOST = 6;

type Asking = AskingCode & DrawnObject;

export async function askCallWithoutLine(asking: Asking): Promise<MadeQuestion | undefined> {
  const {box, code, own, chance, calls, picture, asksWhich} = asking;
  const reactions = new Map<ReadyCall, WholeReaction>();
  for (const call of chance.shuffle(calls).slice(0, CALLS_MOST)) {
    const reaction = await box.reactTo(call.arrival, code);
    if (reaction !== undefined) reactions.set(call, reaction);
  }
  const lines = own.lines.filter(({number, place}) => !asking.topics.has(place) &&
    [...reactions.values()].some(({ran}) => ran.has(number)));
  for (const line of chance.shuffle(lines).slice(0, LINES_TRIED)) {
    const made = whichOne(await effectsWithout(line, reactions, asking), {
      asks: `${leftOut(line)} ${asksWhich}`, about: line, textOf: ({text}) => text,
      isRival: () => true, shown: () => ({picture}),
    }, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function effectsWithout(
  line: OwnLine, reactions: ReadonlyMap<ReadyCall, WholeReaction>, {box, code}: Asking,
): Promise<ReadonlyMap<ReadyCall, ChoiceEffect>> {
  const effects = new Map<ReadyCall, ChoiceEffect>();
  for (const [call, reaction] of reactions) {
    const [without] = reaction.ran.has(line.number)
      ? await box.reactWithout([line], call.arrival, code) : [reaction];
    const now = answerTo(call, reaction);
    const then = without && answerTo(call, without);
    if (without === undefined || now === undefined || then === undefined) continue;
    if (now !== then && !call.isAboutIdea) continue;
    effects.set(call, {
      isDifferent: now !== then, happens: [`As written: ${now}`, `With the change: ${then}`],
      because: `Your choice has the same result with and without the change: ${now}.`,
      evidence: [reaction.evidence, without.evidence],
    });
  }
  return effects;
}
