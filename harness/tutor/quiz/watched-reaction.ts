/**
 * The messages of a moment that are about an idea, and their receivers' reactions in its words.
 *
 * Read next: scenario/quiz-idea.ts; ask-watched.ts.
 */
import type {SeenReaction} from '../../scenario/quiz-idea';
import {fieldsOf} from '../../world/notation';
import type {Balancing} from './balanced-answers';
import {lifeSince} from './deeds';
import type {UnderWay} from './draw-moment';
import type {Reaction} from './lone-server';
import type {Asking} from './question';
import {knowledgeAfterCrash} from './start-again';

export function isAboutIdea(message: UnderWay, {idea, moment}: Asking): boolean {
  const receiver = moment.servers.find(({row, isUp}) => isUp && row.id === message.to);
  return receiver !== undefined && idea.isAbout(fieldsOf(message.message) ?? {}, receiver.row);
}

/** The messages under way that are about the idea, in a drawn order. */
export function messagesAboutIdea(asking: Asking): readonly UnderWay[] {
  return asking.chance.shuffle(asking.underWay.filter(message => isAboutIdea(message, asking)));
}

/** @param since the number of inputs before the first message; by default, all but the last. */
export function seenReaction({evidence}: Reaction, since = evidence.since): SeenReaction {
  const {spec: {id}, inputs, effects} = evidence;
  const last = inputs.at(-1);
  return {from: last?.kind === 'receive' ? last.from : '', ...lifeSince({id, effects}, since)};
}

/** Turns reactions into answers to the idea's question. */
export function answersInWords(asking: Asking): Balancing['told'] {
  const {watched} = asking.idea;
  if (watched === undefined) return knowledgeAfterCrash(asking.code.host);
  return reactions =>
    Promise.resolve(reactions.map(one => one && watched.answer(seenReaction(one))));
}

/** The idea's question about one message. */
export function questionAbout({from, to, text}: UnderWay, {idea: {watched}}: Asking): string {
  return watched === undefined
    ? `${to} handles this message from ${from}: ${text}. Then it crashes, loses what it has not ` +
      'synced, and restarts. What does it know now?'
    : `This message from ${from} reaches ${to}: ${text}. ${watched.asks(from)}`;
}
