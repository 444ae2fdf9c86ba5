/**
 * A proposer whose acceptors the test plays: what it asks for, and when.
 *
 * Read next: 02-proposer.spec.ts.
 */
import type {PaxosMessage} from '../../harness/guests/paxos/contract';
import type {PaxosCluster} from '../../harness/protocols/paxos/paxos-cluster';
import {LabFailure} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';
import {prepare, told} from './messages';

/** All rivals of its tables have earlier ballots than this one. */
const EARLIER = 30;

/** S1 proposes tea, in a ballot later than 30. Returns its number. */
export async function startLateBallot(paxos: PaxosCluster): Promise<number> {
  await paxos.say('S2', 'S1', prepare(EARLIER));
  await paxos.propose('S1', 'tea');
  // It may have forgotten what its own acceptor has promised, and be refused by it.
  if (latestBallot(paxos) <= EARLIER) await paxos.propose('S1', 'tea');
  return expectLaterThan(paxos, EARLIER, 'which its own acceptor has promised');
}

/** The latest ballot of S1 comes after this one, of which it knows. Returns its number. */
export function expectLaterThan(paxos: PaxosCluster, known: number, source: string): number {
  const ballot = latestBallot(paxos);
  if (ballot > known) return ballot;
  throw new LabFailure({
    kind: 'contract', rule: 'starts-later-ballots', isOfLastInput: true,
    claim: `S1 starts ballot ${ballot} — it needs a later one than ballot ${known}, ${source}.`,
    why: {
      source: 'the proposer',
      text: 'Acceptors keep refusing this proposer until its ballot number passes the one that ' +
        'they promised.',
    },
    functions: ['paxos/paxos.receiveRefused', 'paxos/paxos.startBallot'],
  });
}

/** The one that S1 has started last; 0: none. */
export function latestBallot(paxos: PaxosCluster): number {
  return sentTo(paxos, 'S2').reduce((latest, message) =>
    message.type === 'Prepare' ? message.ballot : latest, 0);
}

/** Waits until S1 starts another ballot by itself. Returns its number. */
export async function nextBallot(paxos: PaxosCluster): Promise<number> {
  const former = latestBallot(paxos);
  await paxos.runUntil(() => latestBallot(paxos) > former,
    {withinMs: 60_000, what: `ballot started by S1 after ballot ${former}`});
  return latestBallot(paxos);
}

/** What S1 sends all, as S2 gets it. */
function sentTo(paxos: PaxosCluster, server: string): readonly PaxosMessage[] {
  return paxos.sent.filter(({from, to}) => from === 'S1' && to === server)
    .map(({message}) => message);
}

/** Whether S1 asks for a value in its latest ballot. */
export function hasAsked(paxos: PaxosCluster): boolean {
  return latestOf(paxos)?.type === 'Accept';
}

function latestOf(paxos: PaxosCluster): PaxosMessage | undefined {
  return sentTo(paxos, 'S2').findLast(({type}) => type === 'Accept' || type === 'Prepare');
}

/** S1 asks all others for this value, or for none yet. */
export function expectAsked(
  paxos: PaxosCluster, value: string | null, because: string,
): void {
  const asked = latestOf(paxos);
  const found = asked?.type === 'Accept' ? asked.value : null;
  if (found === value) return;
  const does = asked?.type === 'Accept' ? `sends ${told(asked)}` : 'sends no Accept';
  throw new LabFailure({
    kind: 'contract', rule: 'asks-for-the-right-value', form: patternOf(does), isOfRow: true,
    isOfLastInput: true,
    compared: {actual: found, expected: value},
    claim: `S1 ${does} — ${value === null ? 'it has to wait' : `it has to ask for "${value}"`}: ` +
      `${because}.`,
    functions: paxos.functionsBeforeAccept('S1'),
  });
}

/** S1 says that its value is chosen, or does not yet. */
export function expectChosen(paxos: PaxosCluster, isChosen: boolean, because: string): void {
  const isTold = sentTo(paxos, 'S2').some(({type}) => type === 'Learn');
  if (isTold === isChosen) return;
  throw new LabFailure({
    kind: 'contract', isOfLastInput: true, isOfRow: true,
    rule: 'learns-by-majority', form: isTold ? 'too early' : 'never',
    claim: `S1 ${isTold ? 'sends Learn' : 'sends no Learn'} — ${because}.`,
    // Its own acceptor is one of those who have to accept.
    functions: ['paxos/paxos.receiveAccepted', ...isChosen ? ['paxos/paxos.handleAccept'] : []],
  });
}
