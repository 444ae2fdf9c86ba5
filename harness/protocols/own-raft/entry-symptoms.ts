/**
 * Finds out from a run why an entry was applied too early, or was lost afterwards.
 *
 * Paper: §5.3, §5.4.
 * Read next: seen-hints.ts.
 */
import type {BoxId} from '../../host/box';
import {findStartCall, followEntry} from './entry-history';
import type {ApplyEffect} from './entry-history';
import {
  answersEarlierTerm, isElectionWin, lastArrival, searchBack, shownTerm,
} from './handled-inputs';
import type {HandledInput, Symptom} from './handled-inputs';

export function appliesDuring(handled: HandledInput | undefined): ApplyEffect[] {
  return handled?.effects.filter(effect => effect.kind === 'apply') ?? [];
}

export class EntrySymptoms {
  private readonly holdsByInput: ReadonlyMap<HandledInput | undefined, boolean>;
  /** The last message that the leader got before it committed the entry. */
  private readonly answer: HandledInput | undefined;
  private readonly commit: HandledInput;
  private readonly name: string;

  /** @param applying the input in which the entry was first applied. */
  constructor(
    private readonly inputs: readonly HandledInput[],
    private readonly servers: readonly BoxId[],
    private readonly applied: ApplyEffect,
    applying: HandledInput,
  ) {
    this.holdsByInput = followEntry(inputs, applied);
    this.name = `entry ${applied.index}`;
    // A server may apply later than it commits, so look for the input that raised commitIndex.
    this.commit = searchBack(applying, ({previous}) => {
      const before = previous?.state['commitIndex'];
      return typeof before !== 'number' || before < applied.index;
    }) ?? applying;
    if (this.commit.state['isLeader'] === true) this.answer = lastArrival(this.commit);
  }

  /** @param unsynced servers that have synced nothing since the command was given. */
  missingSync(unsynced: readonly BoxId[]): Symptom | undefined {
    const start = findStartCall(this.inputs, this.applied);
    if (start === undefined) return undefined;
    const storing = this.inputs.slice(this.inputs.indexOf(start)).find(handled => {
      if (!unsynced.includes(handled.server) || handled.endsInCrash) return false;
      if (handled === start || handled.effects.some(({kind}) => kind === 'append')) return true;
      return handled.input.kind === 'receive' && this.holdsByInput.get(handled) === true &&
        handled.state !== handled.previous?.state;
    });
    return storing && {
      hint: `${storing.server} took ${this.name}, and did not sync it. Does each server sync an ` +
        'entry before it acknowledges it, or counts its own copy?',
      inputs: [storing],
    };
  }

  /** @param knownToLack servers of which the check knows that they did not store the entry. */
  earlyCommit(knownToLack: readonly BoxId[] = []): Symptom | undefined {
    const {answer, commit, servers, name} = this;
    if (answer === undefined || !findStartCall(this.inputs, this.applied)) return undefined;
    const past = this.inputs.filter(({sequence}) => sequence <= commit.sequence);
    const holders = servers.filter(server => !knownToLack.includes(server) &&
      past.some(handled => handled.server === server && this.holdsByInput.get(handled) !== false));
    const majority = Math.floor(servers.length / 2) + 1;
    if (holders.length >= majority) return undefined;
    const win = searchBack(commit, isElectionWin);
    const answersWithoutEntry = past.filter(({server, sequence, sender}) =>
      server === commit.server && sequence > (win?.sequence ?? 0) &&
      sender !== undefined && !holders.includes(sender.server));
    const seen = `${commit.server} committed ${name} when at most ${holders.length} of ` +
      `${servers.length} servers had it, and a majority is ${majority}.`;
    const {hint, inputs} = this.wrongAnswer(answersWithoutEntry) ?? {
      hint: 'How many copies does it wait for, and whose does it count?',
      inputs: [commit.input.kind === 'call' ? commit : answer],
    };
    return {hint: `${seen} ${hint}`, inputs};
  }

  /** @param answers the messages that the leader got from servers without the entry. */
  private wrongAnswer(answers: readonly HandledInput[]): Symptom | undefined {
    const start = findStartCall(this.inputs, this.applied);
    const last = answers.at(-1);
    const didCommit = last === this.answer;
    const outdated = (didCommit ? answers.slice(-1) : answers).filter(answersEarlierTerm);
    if (outdated.length > 0) {
      const hint = 'It got an answer to a request of an earlier term. Did that count?';
      return {hint, inputs: outdated.toReversed()};
    }
    const request = lastArrival(last?.sender);
    if (last === undefined || request?.sender === undefined || !start) return undefined;
    if (request.sender.sequence >= start.sequence) {
      if (last.sender?.endsInCrash === true) {
        const hint = `${request.server} answered and then crashed. Does it save before it answers?`;
        return {hint, inputs: [request]};
      }
      const hint = `${request.server} answered without storing it. Did it say yes to entries ` +
        'that it did not store, or did the leader count too much?';
      return {hint, inputs: [request]};
    }
    if (!didCommit || last.sequence < start.sequence) return undefined;
    const hint = 'The last answer was to a request that is older than the entry. Does an answer ' +
      'count only for the entries of its own request?';
    return {hint, inputs: [last]};
  }

  commitOfEarlierTerm(): Symptom | undefined {
    const {commit, inputs} = this;
    const index = commit.state['commitIndex'] ?? appliesDuring(commit).at(-1)?.index;
    const ownApplies = inputs.filter(({server}) => server === commit.server).flatMap(appliesDuring);
    const newest = ownApplies.find(applied => applied.index === index);
    if (this.answer === undefined || newest === undefined) return undefined;
    const term = shownTerm(findStartCall(inputs, newest));
    const isOfEarlierTerm = term < shownTerm(commit);
    if (!isOfEarlierTerm) return undefined;
    return {
      hint: `${commit.server} led term ${shownTerm(commit)}, and committed up to an entry of ` +
        `term ${term}. Does a leader count copies only for entries of its own term (Figure 8)?`,
      inputs: [this.answer],
    };
  }

  /** Once a leader lacks the entry, its followers are right to drop it. */
  droppedEntry(): Symptom | undefined {
    const {holdsByInput, name} = this;
    const until = this.winWithoutEntry()?.sequence ?? Infinity;
    const drops = this.inputs.filter(handled => {
      if (handled.sequence > until || holdsByInput.get(handled) !== false) return false;
      const before = searchBack(handled.previous, earlier => holdsByInput.has(earlier));
      return holdsByInput.get(before) === true;
    });
    const cuts = drops.filter(({input}) => input.kind !== 'boot');
    if (cuts.length > 0) {
      const hint = `A server had ${name}, and removed it from its log. Does a server remove ` +
        'entries only where they conflict with those of the current leader?';
      return {hint, inputs: cuts.toReversed()};
    }
    if (drops.length === 0) return undefined;
    const hint = `A server had ${name}, and restarted without it. Is each change of the log ` +
      'saved, and read back after a crash?';
    return {hint, inputs: drops.toReversed()};
  }

  voteForLeaderWithoutEntry(): Symptom | undefined {
    const win = this.winWithoutEntry();
    const vote = lastArrival(lastArrival(win)?.sender);
    if (win === undefined || vote === undefined || !this.holdsByInput.get(vote)) return undefined;
    return {
      hint: `${win.server} lacked ${this.name}, and won with an answer from ${vote.server}, ` +
        'which had it. How does a voter compare the two logs (§5.4.1)?',
      inputs: [vote],
    };
  }

  /** Either of the two commands at the index may be the one that no leader has committed. */
  leftoverApplied(): Symptom | undefined {
    const last = this.inputs.at(-1)!;
    const other = appliesDuring(last).find(({index}) => index === this.applied.index);
    if (other === undefined) return undefined;
    if (this.answer === undefined && shownTerm(last) === shownTerm(this.commit)) {
      const ofFirst = this.leftover(this.commit, this.applied);
      if (ofFirst !== undefined) return ofFirst;
    }
    return this.winWithoutEntry() === undefined ? this.leftover(last, other) : undefined;
  }

  private leftover(applying: HandledInput, applied: ApplyEffect): Symptom | undefined {
    const term = shownTerm(findStartCall(this.inputs, applied));
    const isOld = term < shownTerm(this.commit);
    if (!isOld) return undefined;
    // The last input was interrupted, so a leader that it deposed has not shown that yet.
    const isDeposed = shownTerm(applying.sender) > shownTerm(applying);
    if (applying.state['isLeader'] === true && !isDeposed) return undefined;
    return {
      hint: `${applying.server} applied an entry that was left over from term ${term}. Does a ` +
        'follower replace every conflicting entry, and commit only entries that it has checked?',
      inputs: [lastArrival(applying) ?? applying],
    };
  }

  private winWithoutEntry(): HandledInput | undefined {
    return this.inputs.find(handled => isElectionWin(handled) &&
      shownTerm(handled) > shownTerm(this.commit) &&
      this.holdsByInput.get(handled.previous) === false);
  }
}
