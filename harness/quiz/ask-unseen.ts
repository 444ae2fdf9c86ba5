/**
 * "Which of these messages makes its receiver restart its election timer?" No picture shows it, and
 * a server reports it.
 *
 * Read next: which-message.ts; scenario/own-questions.ts.
 */
import {raftQuestions} from '../protocols/raft/questions';
import {fieldsOf} from '../world/notation';
import {deliver} from './ask-reaction';
import {linesThatDecide} from './deciding-lines';
import type {UnderWay} from './draw-moment';
import type {Reaction} from './lone-server';
import type {Asking, MadeQuestion} from './question';
import {areEnough, drawMessages, whichOf} from './which-message';
import type {MessageEffect} from './which-message';

export async function askUnseen(asking: Asking): Promise<MadeQuestion | undefined> {
  const {moment, servers, code} = asking;
  const {asks, field, does, canDo} = raftQuestions.unseen;
  const effects = new Map<UnderWay, MessageEffect>();
  for (const message of drawMessages(asking)) {
    const {to} = message;
    const receiver = moment.servers.find(({row}) => row.id === to);
    if (receiver === undefined || !canDo(receiver.row)) continue;
    const reaction = await servers.get(to)?.reactTo(message, code);
    if (reaction === undefined) continue;
    const isDifferent = hasChanged(field, reaction);
    const deciding = !isDifferent ? [] : await linesThatDecide(
      {server: servers.get(to)!, arrival: message}, one => hasChanged(field, one), asking);
    effects.set(message, {
      isDifferent, deciding, then: [deliver(message)], evidence: [reaction.evidence],
      happens: [...reaction.deeds, ...isDifferent ? [`${to}  ${does}`] : []],
      because: `Your choice does not: ${reaction.deeds.join('; ') || 'nothing comes of it'}.`,
    });
    if (areEnough(effects)) break;
  }
  return whichOf(effects, {asks}, asking);
}

function hasChanged(field: string, {evidence: {effects}}: Reaction): boolean {
  return effects.at(-1)!.some(effect =>
    effect.kind === 'changed' && field in (fieldsOf(effect.fields) ?? {}));
}
