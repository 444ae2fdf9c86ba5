/**
 * Notices the harm that a mistake does when no rule stops the run: two leaders of one term, and
 * servers that apply different commands at one index, or leave one out.
 *
 * Paper: Figure 3, Election Safety and State Machine Safety.
 * Promises: correct servers do no harm, whatever happens to them.
 * Read next: adversary.ts, which leads there.
 */
import type {ServerId} from '../../../raft/messages';
import type {RaftCheck} from '../cluster/raft-watch';
import type {Applied, ServerView} from '../cluster/server-view';

export const LOST_WRITE = 'A client has lost its write';

interface AppliedFirst {
  readonly id: ServerId;
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

export class HarmWatch implements RaftCheck {
  /** A sentence for each kind of harm, without its full stop. */
  readonly done: string[] = [];
  /** Whether state machines differ. Nothing worse can come. */
  isWorst = false;
  private readonly leaders = new Map<number, ServerId>();
  private readonly first = new Map<number, AppliedFirst>();
  /** Servers that left out an index, which nobody else had applied yet. */
  private readonly skipped = new Map<number, ServerId>();

  stateChanged({id, state: {role, currentTerm}}: ServerView): void {
    if (role !== 'leader') return;
    const other = this.leaders.get(currentTerm);
    if (other === undefined) this.leaders.set(currentTerm, id);
    else if (other !== id && this.done.length === 0) {
      this.done.push(`${other} and ${id} both lead term ${currentTerm}`);
    }
  }

  applied({id, state, applied}: ServerView, {index, term, command}: Applied): void {
    const known = this.first.get(index);
    if (known === undefined) this.first.set(index, {id, index, term, command});
    else if (known.command !== command) {
      this.worst(`${id} applies ${plainCommand(command)} at index ${index}, where ` +
        `${known.id} has applied ${plainCommand(known.command)}`);
      const isLost = known.term < state.currentTerm;
      if (isLost && !this.done.includes(LOST_WRITE)) this.done.push(LOST_WRITE);
    }
    // A snapshot stands in for the entries that it covers.
    const left = Math.max(applied.at(-2)?.index ?? 0, state.lastIncludedIndex) + 1;
    const whole = this.first.get(left);
    if (index > left && whole !== undefined) this.leftOut(id, whole);
    else if (index > left) this.skipped.set(left, id);
    const without = this.skipped.get(index);
    if (without !== undefined && without !== id) this.leftOut(without, {id, index, term, command});
  }

  /** The first that was applied at each index. */
  get appliedFirst(): readonly AppliedFirst[] {
    return [...this.first.values()];
  }

  private leftOut(without: ServerId, {id, index, command}: AppliedFirst): void {
    this.worst(`${without} never applies ${plainCommand(command)}, which ${id} has applied at ` +
      `index ${index}`);
  }

  private worst(what: string): void {
    if (!this.isWorst) this.done.push(what);
    this.isWorst = true;
  }
}

/** A command as a story writes it: c1, not "c1". */
export function plainCommand(command: string): string {
  const read = JSON.parse(command) as unknown;
  return typeof read === 'string' ? read : command;
}
