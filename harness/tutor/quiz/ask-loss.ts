/**
 * "One message is lost. Which one has to be lost to change who leads in the end?"
 *
 * Read next: which-message.ts; protocols/raft/questions/index.ts.
 */
import {raftQuestions} from '../../protocols/raft/questions';
import type {AnyAct} from '../../scenario/stories/story';
import type {UnderWay} from './draw-moment';
import type {Asking, MadeQuestion} from './question';
import {whatHappens} from './what-happens';
import type {Happened} from './what-happens';
import {areEnough, drawMessages, whichOf} from './which-message';
import type {MessageEffect} from './which-message';

/** Long enough for all messages to arrive, and all that they lead to. */
const ALL_ARRIVE: AnyAct = {kind: 'pass', ms: 50};

export async function askLoss(asking: Asking): Promise<MadeQuestion | undefined> {
  const {story, lab, worlds, moment} = asking;
  const difference = raftQuestions.difference(moment.servers.map(({row}) => row), lab);
  if (difference === undefined) return undefined;
  const whole = await whatHappens({story, then: [ALL_ARRIVE]}, worlds);
  if (whole === undefined) return undefined;
  const {asks, outcomeOf, isClose} = difference;
  if (!isClose(whole.after.servers.map(({row}) => row))) return undefined;
  const factsOf = ({after}: Happened): readonly string[] =>
    outcomeOf(after.servers.map(({row}) => row));
  const factsOfAll = factsOf(whole);
  const effects = new Map<UnderWay, MessageEffect>();
  for (const message of drawMessages(asking)) {
    const {from, to, name} = message;
    const then: readonly AnyAct[] = [{kind: 'lose', from, server: to, message: name}, ALL_ARRIVE];
    const happened = await whatHappens({story, then}, worlds);
    if (happened === undefined) continue;
    effects.set(message, {
      then, evidence: [...whole.evidence, ...happened.evidence],
      happens: [`If it is lost: ${factsOf(happened).join(', ')}`,
        `If all arrive: ${factsOfAll.join(', ')}`, ...happened.deeds],
      isDifferent: factsOf(happened).some(fact => !factsOfAll.includes(fact)),
      because: `If your choice is lost, the outcome is the same: ${factsOfAll.join(', ')}.`,
    });
    if (areEnough(effects)) break;
  }
  return whichOf(effects, {asks, needsMail: true}, asking);
}
