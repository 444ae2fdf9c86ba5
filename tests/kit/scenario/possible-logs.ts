/**
 * Whether logs can stand beside each other: some run of Raft must have led to all of them.
 *
 * Paper: §5.3, Figure 3. One leader made all entries of a term and only appended them, so in every
 * log they begin at the same index, behind an entry of the same term.
 * Read next: team-tests.ts, which looks at each test of labs 3 to 7.
 */
import type {ReportedState} from '../../../harness/protocols/raft/cluster/server-view';
import type {Effect} from '../../../harness/host/box';
import type {LogEntry, RaftMessage} from '../../../harness/raft/messages';
import type {Step} from '../../../harness/world/trace';

/** Entries that stand one behind the other in some log. */
export interface Part {
  /** The server or message that shows it: 'S3', or 'a message to S3'. */
  readonly who: string;
  /** The index of the first. */
  readonly from: number;
  /** The term of the entry before it; 0 if there is none, and undefined if nobody says. */
  readonly previousTerm: number | undefined;
  readonly entries: readonly LogEntry[];
}

interface Seen {
  readonly who: string;
  readonly index: number;
  readonly previousTerm: number;
}

export class PossibleLogs {
  /** The index at which the entries of each term begin. */
  private readonly begins = new Map<number, Seen>();
  /** The entry of each term with the lowest index. */
  private readonly lowest = new Map<number, Pick<Seen, 'who' | 'index'>>();
  private readonly commands = new Map<string, {readonly who: string; readonly text: string}>();

  /** Takes a part of a log, and returns why it cannot be beside those before, if that is so. */
  add({who, from, previousTerm, entries}: Part): string | undefined {
    let before = previousTerm;
    for (const [n, {term, command}] of entries.entries()) {
      const index = from + n;
      const wrong = this.stands(who, index, {term, before}) ??
        this.holds(who, `${index}/${term}`, JSON.stringify(command));
      if (wrong !== undefined) return wrong;
      before = term;
    }
    return undefined;
  }

  /** Takes an entry of which only index and term are known. */
  addPlace(who: string, index: number, term: number): string | undefined {
    return index === 0 ? undefined : this.stands(who, index, {term, before: undefined});
  }

  private stands(
    who: string, index: number, {term, before}: {
      readonly term: number; readonly before: number | undefined;
    },
  ): string | undefined {
    if (before !== undefined && term < before) {
      return `${who}: the term falls from ${before} to ${term} at index ${index}`;
    }
    if (before !== undefined && term > before) {
      const known = this.begins.get(term);
      if (known === undefined) this.begins.set(term, {who, index, previousTerm: before});
      else if (known.index !== index || known.previousTerm !== before) {
        return `the entries of term ${term} begin with ${index}/${term} behind term ${before} ` +
          `(${who}), and with ${known.index}/${term} behind term ${known.previousTerm} ` +
          `(${known.who}): one leader made all of them`;
      }
    }
    const lowest = this.lowest.get(term);
    if (lowest === undefined || index < lowest.index) this.lowest.set(term, {who, index});
    const [first, begin] = [this.lowest.get(term)!, this.begins.get(term)];
    if (begin === undefined || first.index >= begin.index) return undefined;
    return `${first.who} has entry ${first.index}/${term}, but the entries of term ${term} begin ` +
      `at index ${begin.index} (${begin.who})`;
  }

  private holds(who: string, place: string, text: string): string | undefined {
    const known = this.commands.get(place);
    if (known === undefined) this.commands.set(place, {who, text});
    if (known === undefined || known.text === text) return undefined;
    return `entry ${place} holds ${known.text} (${known.who}) and ${text} (${who})`;
  }
}

/** Knowledge of the servers of a run. */
class Servers {
  /** The terms of each server's log, from index 1 on. */
  private readonly logs = new Map<string, number[]>();
  private readonly currentTerms = new Map<string, number>();
  private readonly possible = new PossibleLogs();

  /** @param canLeadAnyway whether tests appoint leaders that nobody would vote for. */
  constructor(private readonly canLeadAnyway: boolean) {}

  /** Why what this step shows can be in no run of Raft; undefined if it can. */
  take(step: Step): string | undefined {
    if (step.kind === 'effect' && step.effect.kind === 'changed') {
      return this.changed(step.box, step.effect);
    }
    if (step.kind !== 'input') return undefined;
    const {box, input} = step;
    if (input.kind === 'receive') return this.received(box, input.message);
    if (input.kind !== 'call' || input.method !== 'appoint' || this.canLeadAnyway) return undefined;
    return this.appointed(box, (JSON.parse(input.arguments) as {readonly term: number}).term);
  }

  private received(to: string, text: string): string | undefined {
    const message = JSON.parse(text) as RaftMessage;
    const who = `a message to ${to}`;
    if (message.type === 'RequestVote') {
      return this.possible.addPlace(who, message.lastLogIndex, message.lastLogTerm);
    }
    if (message.type !== 'AppendEntries') return undefined;
    const {prevLogIndex, prevLogTerm, entries} = message;
    return this.possible.addPlace(who, prevLogIndex, prevLogTerm) ??
      this.possible.add({who, from: prevLogIndex + 1, previousTerm: prevLogTerm, entries});
  }

  private changed(id: string, {fields, log}: Extract<Effect, {kind: 'changed'}>) {
    const before = this.logs.get(id) ?? [];
    const {lastIncludedIndex = 0, lastIncludedTerm = 0, currentTerm} =
      JSON.parse(fields) as Partial<ReportedState>;
    if (currentTerm !== undefined) this.currentTerms.set(id, currentTerm);
    // A snapshot may have replaced entries that nobody reports any more (§7).
    if (lastIncludedIndex > 0) {
      before.fill(NaN, 0, lastIncludedIndex);
      before[lastIncludedIndex - 1] = lastIncludedTerm;
    }
    if (log === null) return undefined;
    const {from, entries} = JSON.parse(log) as Pick<Part, 'from' | 'entries'>;
    const previousTerm = from === 1 ? 0 : before[from - 2];
    const after = before.slice(0, from - 1);
    entries.forEach(({term}, n) => { after[from - 1 + n] = term; });
    this.logs.set(id, after);
    return this.possible.add({who: id, from, previousTerm, entries});
  }

  /** Where nobody stands for election tests appoint leaders, and a majority could vote (§5.4.1). */
  private appointed(id: string, term: number): string | undefined {
    const own = this.logs.get(id) ?? [];
    const against = [...this.currentTerms].filter(([voter, currentTerm]) => {
      const log = this.logs.get(voter) ?? [];
      const [last, ownLast] = [log.at(-1) ?? 0, own.at(-1) ?? 0];
      return last > ownLast || last === ownLast && log.length > own.length || currentTerm > term;
    }).map(([voter]) => voter);
    if (2 * against.length < this.currentTerms.size) return undefined;
    return `${id} is appointed leader of term ${term}, and ${against.join(' ')} cannot vote for it`;
  }
}

/** Why what a run shows of logs can be in no run of Raft; undefined if it can. */
export function impossibleIn(
  steps: readonly Step[], {canLeadAnyway}: {readonly canLeadAnyway: boolean},
): string | undefined {
  const servers = new Servers(canLeadAnyway);
  for (const step of steps) {
    const wrong = servers.take(step);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}
