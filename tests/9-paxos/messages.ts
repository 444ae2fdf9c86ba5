/**
 * What the tests say to a server in the place of others, and what they expect it to answer.
 *
 * Read next: 01-acceptor.spec.ts.
 */
import type {PaxosMessage} from '../../harness/guests/paxos/contract';
import {notation} from '../../harness/protocols/paxos/notation';
import type {PaxosCluster} from '../../harness/protocols/paxos/paxos-cluster';
import {LabFailure} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';

export const prepare = (ballot: number): PaxosMessage => ({type: 'Prepare', ballot});
export const accept = (ballot: number, value: string): PaxosMessage =>
  ({type: 'Accept', ballot, value});
export const accepted = (ballot: number): PaxosMessage => ({type: 'Accepted', ballot});
export const refused = (ballot: number, by: number): PaxosMessage =>
  ({type: 'Refused', ballot, promised: by});

/** @param before '2:milk', or nothing. */
export function promised(ballot: number, before?: string): PaxosMessage {
  if (before === undefined) return {type: 'Promised', ballot, accepted: null};
  const [number = '', value = ''] = before.split(':');
  return {type: 'Promised', ballot, accepted: {ballot: Number(number), value}};
}

export interface Conversation {
  readonly heard: readonly PaxosMessage[];
  readonly asked: PaxosMessage;
  /** The right answer, in each of its forms. */
  readonly answers: readonly PaxosMessage[];
  readonly because: string;
}

/** S1 hears all this from S2, and answers the last. */
export async function expectAnswer(
  paxos: PaxosCluster, {heard, asked, answers}: Conversation,
): Promise<void> {
  for (const message of heard) await paxos.say('S2', 'S1', message);
  const [answer] = await paxos.say('S2', 'S1', asked);
  const sortedFields = (message?: PaxosMessage): string =>
    told(message).split(/ (?=\w+=)/).sort().join();
  if (answers.some(right => sortedFields(right) === sortedFields(answer))) return;
  throw new LabFailure({
    kind: 'contract', isOfLastInput: true, isOfRow: true,
    rule: 'acceptor-answers', form: patternOf(`${told(asked)} ${told(answer)}`),
    compared: {actual: told(answer), expected: answers.map(told).join(', or ')},
    claim: `S1 answers ${told(asked)} with ${told(answer)} — it must answer ` +
      `${answers.map(told).join(', or ')}.`,
    facts: heard.map(message => ({who: 'S1', what: `had heard ${told(message)}`})),
    functions: [`paxos/paxos.${asked.type === 'Prepare' ? 'handlePrepare' : 'handleAccept'}`],
  });
}

/** As traces write it. */
export function told(message: PaxosMessage | undefined): string {
  return message === undefined ? 'nothing' : notation.message({...message}, '') ?? '';
}
