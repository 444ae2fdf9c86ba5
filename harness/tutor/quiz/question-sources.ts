/**
 * The sources of each lab's questions, one for each idea, and the code behind each template.
 *
 * Read next: make-questions.ts; protocols/raft/questions/ideas.ts, which lists the ideas.
 */
import {raftQuestions} from '../../protocols/raft/questions';
import type {Lab} from '../../scenario/labs';
import {Chance} from '../../world/chance';
import {fieldsOf} from '../../world/notation';
import {answerTo, askCall, askWhichCall} from './ask-call';
import {askCallWithoutLine} from './ask-call-without-line';
import {askMissingLine, askWithoutLine} from './ask-changed-code';
import type {AskedEvent} from './ask-changed-code';
import {askCrash} from './ask-crash';
import {askLine} from './ask-line';
import {askLoss} from './ask-loss';
import {askOutcome} from './ask-outcome';
import {askReaction, deliver} from './ask-reaction';
import {askTimer} from './ask-timer';
import {askInOrder, askResult, askWhichMessage} from './ask-watched';
import {drawRun} from './draw-moment';
import type {DrawnMoment} from './draw-moment';
import {drawObject} from './draw-object';
import type {DrawnObject} from './draw-object';
import type {Asking, AskingCode} from './question';
import {sourceWith} from './question-source';
import type {QuestionSource, Templates} from './question-source';
import {answersInWords, messagesAboutIdea, questionAbout, seenReaction} from './watched-reaction';

/** Whether there are questions about a lab. */
export function isAsked({number}: Lab): boolean {
  return raftQuestions.ideas(number).length > 0;
}

/** Modules whose objects a lab's questions are about: 'network'. */
export function objectsAskedIn(lab: number): readonly string[] {
  return [...new Set(raftQuestions.ideas(lab).flatMap(idea =>
    'drawObject' in idea ? [idea.drawObject(new Chance(1, 'module')).module] : []))];
}

export function sourcesOf(lab: number): readonly QuestionSource[] {
  return raftQuestions.ideas(lab).map(idea => 'drawObject' in idea
    ? sourceWith(idea, (chance, code) => drawObject({lab, idea}, chance, code), FOR_OBJECTS)
    : sourceWith(idea, (chance, code) => drawRun(idea, chance, code), FOR_SERVERS));
}

const FOR_OBJECTS: Templates<DrawnObject> = {
  'result': askCall,
  'which': askWhichCall,
  'line matters': askCallWithoutLine,
  'without line': asking => askWithoutLine(callEvents(asking), asking),
  'missing line': asking => askMissingLine(callEvents(asking), asking),
};

const FOR_SERVERS: Required<Templates<DrawnMoment>> = {
  'result': askResult,
  'which': askWhichMessage,
  'in order': askInOrder,
  'line matters': askLine,
  'without line': asking => askWithoutLine(messageEvents(asking), asking),
  'missing line': asking => askMissingLine(messageEvents(asking), asking),
  'reaction': askReaction,
  'votes': askOutcome,
  'loss': askLoss,
  'timer': askTimer,
  'crash': askCrash,
};

function callEvents(asking: AskingCode & DrawnObject): readonly AskedEvent[] {
  const {box: server, calls, picture, chance} = asking;
  return chance.shuffle(calls.filter(({isAboutIdea}) => isAboutIdea)).map(call => ({
    server, arrival: call.arrival, asks: call.asks, shown: {picture}, guesses: () => call.guesses,
    told: reactions => Promise.resolve(reactions.map(one => one && answerTo(call, one))),
  }));
}

function messageEvents(asking: Asking): readonly AskedEvent[] {
  const {servers, story, moment, idea: {watched}} = asking;
  const told = answersInWords(asking);
  return messagesAboutIdea(asking).map(message => ({
    server: servers.get(message.to)!, arrival: message, asks: questionAbout(message, asking), told,
    shown: {story, moment, then: [deliver(message)]},
    guesses: reaction =>
      watched?.guesses(seenReaction(reaction), fieldsOf(message.message) ?? {}) ?? [],
  }));
}
