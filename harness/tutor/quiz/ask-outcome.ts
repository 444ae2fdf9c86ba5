/**
 * Questions that only the protocol knows: "S1 stands for election now. Who votes for it?"
 *
 * Read next: scenario/own-questions.ts; protocols/raft/questions/index.ts.
 */
import type {SeenMessage} from '../play/moment';
import {raftQuestions} from '../../protocols/raft/questions';
import type {AskedOutcome} from '../../scenario/own-questions';
import {deliver} from './ask-reaction';
import {questionWith} from './choices';
import {dependsOn, linesThatDecide, mostTelling} from './deciding-lines';
import {stateAfter} from './deeds';
import {LoneServer} from './lone-server';
import type {OwnLine} from './own-lines';
import type {Asking, MadeQuestion} from './question';
import {whatHappens} from './what-happens';
import type {Happened} from './what-happens';

const WRONG_MOST = 3;

export async function askOutcome(asking: Asking): Promise<MadeQuestion | undefined> {
  const {moment, chance, story, worlds, lab} = asking;
  const asked = raftQuestions.outcomes(moment.servers.map(({row}) => row), lab);
  if (asked.length === 0) return undefined;
  const outcome = chance.pick(asked);
  const {asks, act, arrive, answerFrom, others} = outcome;
  const begun = await whatHappens({story, then: [act]}, worlds);
  if (begun === undefined) return undefined;
  const then = [act, ...newMessages(begun, arrive).map(deliver)];
  const happened = await whatHappens({story, then}, worlds);
  if (happened === undefined) return undefined;
  const {deeds: happens, evidence} = happened;
  const right = answerFrom(happened.after.servers.map(({row}) => row));
  const wrong = chance.shuffle([...new Set(others)].filter(text => text !== right))
    .slice(0, WRONG_MOST);
  const linesByServer = await linesOfReceivers(happened, outcome, asking);
  const reasons = new Map(wrong.flatMap(text => {
    const line = mostTelling([...linesByServer]
      .flatMap(([id, lines]) => text.includes(id) === right.includes(id) ? [] : lines));
    return line === undefined ? [] : [[text, dependsOn(line)]];
  }));
  return questionWith({
    asks, right, happens, evidence, shown: {story, moment, then},
    wrong: new Map(wrong.map(text => [text, undefined])),
    reasons, deciding: [...linesByServer.values()].flat(),
  }, asking);
}

/** For each server that gets a message, the lines that decide whether the answer names it. */
async function linesOfReceivers(
  {evidence}: Happened, {isNamed}: AskedOutcome, asking: Asking,
): Promise<ReadonlyMap<string, readonly OwnLine[]>> {
  const linesByServer = new Map<string, readonly OwnLine[]>();
  for (const {spec, inputs, effects, since} of evidence) {
    const input = inputs[since];
    if (input?.kind !== 'receive') continue;
    const server =
      new LoneServer({spec, inputs: inputs.slice(0, since), effects: effects.slice(0, since)});
    linesByServer.set(spec.id, await linesThatDecide({server, arrival: {input}},
      ({evidence: life}) => isNamed(stateAfter({id: spec.id, effects: life.effects})), asking));
  }
  return linesByServer;
}

function newMessages(
  {before, after}: Happened, {from, type}: AskedOutcome['arrive'],
): readonly SeenMessage[] {
  return after.mail.slice(before.mail.length)
    .filter(message => message.from === from && message.name.split(' ')[0] === type);
}
