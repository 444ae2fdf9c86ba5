/**
 * "This message reaches S2, and S2 has answered it when it crashes. What does it know when it
 * starts again?"
 *
 * Wrong choices are what it would know after another message, with a line less while it answers, or
 * if a crash took nothing.
 * Read next: start-again.ts; balanced-answers.ts.
 */
import {deliver} from './ask-reaction';
import {balancedAnswers} from './balanced-answers';
import {questionWith} from './choices';
import {deedsOf} from './deeds';
import type {UnderWay} from './draw-moment';
import type {Asking, MadeQuestion} from './question';
import {knownThen, startAgain} from './start-again';
import {answersInWords, messagesAboutIdea, questionAbout} from './watched-reaction';

/** Messages that are tried, one after the other. */
const MESSAGES_TRIED = 3;
/** Other messages that could reach the server, until one makes good wrong answers. */
const OTHERS_TRIED = 3;

export async function askCrash(asking: Asking): Promise<MadeQuestion | undefined> {
  for (const message of messagesAboutIdea(asking).slice(0, MESSAGES_TRIED)) {
    const made = await askAbout(message, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function askAbout(message: UnderWay, asking: Asking): Promise<MadeQuestion | undefined> {
  const {servers, underWay, chance, code: {host}, story, moment} = asking;
  const {to} = message;
  const server = servers.get(to);
  if (server === undefined) return undefined;
  const others = underWay.filter(other => other.to === to && other !== message);
  const balanced = await balancedAnswers({
    event: {server, arrival: message},
    near: chance.shuffle(others).slice(0, OTHERS_TRIED).map(arrival => ({
      server, arrival, because: `Your choice fits another message: ${arrival.text}.`,
    })),
    told: answersInWords(asking),
    mistaken: {
      answerTo: ({evidence}) => knownThen(evidence),
      because: `Your choice is what ${to} knew before the crash. Not all of it is on its disk.`,
    },
  }, asking);
  if (balanced === undefined) return undefined;
  const {right, wrong, deciding, reasons, reaction: {evidence}} = balanced;
  const [again] = await startAgain([evidence], host);
  return questionWith({
    asks: questionAbout(message, asking),
    right, wrong, deciding, reasons,
    happens: [
      `${to} restarts with only what is on its disk.`,
      ...deedsOf({id: to, effects: again!.effects}, 0),
    ],
    evidence: [evidence, again!],
    shown: {story, moment, then: [deliver(message), {kind: 'restart', server: to}]},
  }, asking);
}
