/**
 * "This message reaches S2, and S2 has answered it when it crashes. What does it know when it
 * starts again?"
 *
 * Wrong choices are what it would know after another message, with a line less while it answers, or
 * if a crash took nothing.
 * Read next: start-again.ts; balanced-answers.ts.
 */
import {askLine} from './ask-line';
import {deliver} from './ask-reaction';
import {balancedAnswers} from './balanced-answers';
import type {Balancing} from './balanced-answers';
import {questionWith} from './choices';
import {deedsOf} from './deeds';
import type {UnderWay} from './draw-moment';
import {withLinesOfLab} from './lines-of-lab';
import type {Reaction} from './lone-server';
import type {Asking, MadeQuestion} from './question';
import {knownThen, startAgain} from './start-again';

/** Messages that are tried, one after the other. */
const MESSAGES_TRIED = 3;
/** Other messages that could reach the server, until one makes good wrong answers. */
const OTHERS_TRIED = 3;

export async function askCrash(asking: Asking): Promise<MadeQuestion | undefined> {
  const {chance, underWay} = asking;
  for (const message of chance.shuffle(underWay).slice(0, MESSAGES_TRIED)) {
    const made = await askAbout(message, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function askAbout(message: UnderWay, asking: Asking): Promise<MadeQuestion | undefined> {
  const {servers, underWay, chance, code: {host}, story, moment} = asking;
  const {from, to, text} = message;
  const server = servers.get(to);
  if (server === undefined) return undefined;
  const others = underWay.filter(other => other.to === to && other !== message);
  const balanced = await balancedAnswers({
    event: {server, arrival: message},
    near: chance.shuffle(others).slice(0, OTHERS_TRIED).map(arrival => ({
      server, arrival, because: `Your choice fits another message: ${arrival.text}.`,
    })),
    told: knowledgeAfterCrash(asking),
    mistaken: {
      answerTo: ({evidence}) => knownThen(evidence),
      because: `Your choice is what ${to} knew before the crash. Not all of it is on its disk.`,
    },
  }, asking);
  if (balanced === undefined) return undefined;
  const {right, wrong, deciding, reasons, reaction: {evidence}} = balanced;
  const [again] = await startAgain([evidence], host);
  return questionWith({
    asks: `${to} handles this message of ${from}: ${text}. Then it crashes, loses what it has ` +
      'not synced, and starts again. What does it know now?',
    right, wrong, deciding, reasons,
    happens: [
      `${to} begins again with nothing but its disk.`,
      ...deedsOf({id: to, effects: again!.effects}, 0),
    ],
    evidence: [evidence, again!],
    shown: {story, moment, then: [deliver(message), {kind: 'restart', server: to}]},
  }, asking);
}

/** "From now on your code lacks this line. After which of these messages does a crash …?" */
export function askCrashWithoutLine(asking: Asking): Promise<MadeQuestion | undefined> {
  return askLine(withLinesOfLab(asking), {
    asks: 'A server handles one of these messages. Then it crashes, loses what it has not ' +
      'synced, and starts again. For which message does the change alter what it knows now?',
    told: knowledgeAfterCrash(asking),
  });
}

/** Tells what servers know when they have started again. Each reaction takes one start. */
function knowledgeAfterCrash({code: {host}}: Asking): Balancing['told'] {
  const knowledge = new Map<Reaction | undefined, string | undefined>();
  return async reactions => {
    const untried = [...new Set(reactions)].filter(one => !knowledge.has(one));
    const lives = untried.length === 0 ? []
      : await startAgain(untried.map(one => one?.evidence), host);
    for (const [n, life] of lives.entries()) knowledge.set(untried[n], life && knownThen(life));
    return reactions.map(one => knowledge.get(one));
  };
}
