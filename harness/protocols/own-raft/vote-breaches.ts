/**
 * Finds the inputs in which a server's shown vote went against a rule of the paper.
 *
 * Paper: §5.2, §5.4.1.
 * Promises: it only explains a failure, and fails no test.
 * Read next: seen-hints.ts, which chooses among these; log-breaches.ts.
 */
import {shownTerm} from './handled-inputs';
import type {Breach, HandledInput} from './handled-inputs';
import {LogView} from './log-view';

interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/** Finds votes for a candidate whose log is less up to date than the voter's. */
export function findUnsafeVotes(inputs: readonly HandledInput[]): Breach[] {
  const ends = new LogEnds(inputs);
  return inputs.flatMap(handled => {
    const candidate = findCandidacy(handled);
    if (candidate === undefined || !isNewVote(handled, candidate)) return [];
    const [own, theirs] = [ends.find(handled.log), ends.find(candidate.log)];
    if (own === undefined || theirs === undefined || compareEnds(theirs, own) >= 0) return [];
    const lacked = handled.log!.listIndexes(candidate.log!.snapshotIndex + 1)
      .filter(index => !handled.log!.agreesAt(index, candidate.log!));
    return {
      kind: 'unsafe vote', input: handled, indexes: [...lacked, handled.log!.snapshotIndex],
      hint: `${handled.server} voted for ${candidate.server}, whose log ends ` +
        `${describeEnd(theirs)}. Its own ends ${describeEnd(own)}. Does a voter compare last ` +
        'terms first, and then lengths (§5.4.1)? Does the request have the right ones?',
    };
  });
}

/** Finds the reasons why a candidate did not get a vote that it should have got. */
export function findWithheldVotes(inputs: readonly HandledInput[]): Breach[] {
  const ends = new LogEnds(inputs);
  // A server of part a may have no log yet. All logs are then empty.
  const hasCommands = inputs.some(({input}) => input.kind === 'call');
  const logOf = ({log}: HandledInput): LogView | undefined =>
    log ?? (hasCommands ? undefined : new LogView());
  return inputs.flatMap(handled => {
    if (keepsOldVote(handled)) return describeKeptVote(handled);
    const candidate = findCandidacy(handled);
    if (candidate === undefined || handled.state['votedFor'] !== null) return [];
    if (handled.endsInCrash || handled === inputs.at(-1)) return [];
    const [own, theirs] = [ends.find(logOf(handled)), ends.find(logOf(candidate))];
    if (own === undefined || theirs === undefined || compareEnds(theirs, own) < 0) return [];
    return {
      kind: 'refused vote', input: handled, indexes: [],
      hint: `${handled.server} had not voted in term ${shownTerm(handled)}, and the log of ` +
        `${candidate.server} was at least as up to date as its own. Why did it give no vote?`,
    };
  });
}

function keepsOldVote(handled: HandledInput): boolean {
  const {server, input, state, previous, effects} = handled;
  const vote = state['votedFor'];
  const entersTerm = shownTerm(previous) < shownTerm(handled);
  if (input.kind !== 'receive' || !entersTerm || typeof vote !== 'string') return false;
  if (vote !== previous?.state['votedFor'] || vote === input.from) return false;
  // With PreVote, an answer makes a server stand, and vote for itself again.
  const asksOthers = effects.some(effect => effect.kind === 'send' && effect.to !== input.from);
  return vote !== server || !asksOthers && state['role'] !== 'candidate';
}

function describeKeptVote(handled: HandledInput): Breach {
  const {server, state, previous} = handled;
  return {
    kind: 'kept vote', input: handled, indexes: [],
    hint: `${server} went from term ${shownTerm(previous)} to term ${shownTerm(handled)}, and ` +
      `kept its vote for ${String(state['votedFor'])}. Does each new term begin without a vote?`,
  };
}

/** Returns the input in which the sender stood for the receiver's term, and sent this message. */
function findCandidacy(handled: HandledInput): HandledInput | undefined {
  const {sender} = handled;
  if (sender === undefined || shownTerm(sender) !== shownTerm(handled)) return undefined;
  if (sender.state['isLeader'] === true || sender.state['votedFor'] !== sender.server) {
    return undefined;
  }
  // A candidate that handles a message only answers it.
  return sender.input.kind === 'timer' ? sender : undefined;
}

function isNewVote(handled: HandledInput, candidate: HandledInput): boolean {
  const {state, previous} = handled;
  if (state['votedFor'] !== candidate.server) return false;
  return previous?.state['votedFor'] !== candidate.server ||
    shownTerm(previous) !== shownTerm(handled);
}

/** Finds where a log ends, even if a snapshot has replaced all of it. */
class LogEnds {
  private readonly appliedTermsByIndex = new Map([[0, 0]]);

  constructor(inputs: readonly HandledInput[]) {
    for (const {effects, log} of inputs) {
      for (const {index} of effects.filter(effect => effect.kind === 'apply')) {
        const term = log?.termAt(index);
        if (term !== undefined) this.appliedTermsByIndex.set(index, term);
      }
    }
  }

  find(log: LogView | undefined): LogEnd | undefined {
    if (log === undefined) return undefined;
    const index = log.lastIndex;
    const term = log.termAt(index) ?? this.appliedTermsByIndex.get(index);
    return term === undefined ? undefined : {index, term};
  }
}

function compareEnds(first: LogEnd, second: LogEnd): number {
  return first.term === second.term ? first.index - second.index : first.term - second.term;
}

function describeEnd({index, term}: LogEnd): string {
  return index === 0 ? 'before index 1' : `at index ${index} with term ${term}`;
}
