/**
 * What a person wants to know of a running server, gathered from what its box reports.
 *
 * Promises: costs a report next to nothing, since the log's text is read only when somebody asks.
 * Read next: status-lines.ts, which shows it.
 */
import type {WireText} from '../../host/box';
import type {Configuration, Members} from '../../raft/members';
import type {ServerId} from '../../raft/messages';

export interface StatusNow {
  readonly role: string;
  readonly currentTerm: number;
  readonly leaderId: string | null;
  readonly commitIndex: number;
  /** The first and the last index of the log; the last is before the first if it is empty. */
  readonly logFrom: number;
  readonly logTo: number;
  /** If it leads: how much of its log each follower is known to have. */
  readonly matchIndex: Readonly<Record<ServerId, number>>;
  /** Only a server of lab 13 has this. */
  readonly members?: Configuration;
}

interface Fields extends Partial<Omit<StatusNow, 'logFrom' | 'logTo'>> {
  readonly lastIncludedIndex?: number;
}

/** Outside lab 13 there is no list of members, and every server votes. */
export function membershipOf(id: ServerId, members?: Members): 'voter' | 'learner' | 'spare' {
  if (members === undefined || members.voters.includes(id)) return 'voter';
  return members.learners.includes(id) ? 'learner' : 'spare';
}

export class ServerStatus {
  role = 'follower';
  leaderId: string | null = null;
  currentTerm = 0;
  members?: Configuration | undefined;
  private commitIndex = 0;
  private lastIncludedIndex = 0;
  private matchIndex: Readonly<Record<ServerId, number>> = {};
  private logTo = 0;
  private logText: WireText | null = null;

  /** Fields that changed and the log's changed suffix, as the box reports them. */
  changed(fields: WireText, log: WireText | null): void {
    if (log !== null) this.logText = log;
    if (fields === '{}') return;
    const {role, currentTerm, leaderId, commitIndex, lastIncludedIndex, matchIndex, members} =
      JSON.parse(fields) as Fields;
    this.role = role ?? this.role;
    this.members = members ?? this.members;
    this.currentTerm = currentTerm ?? this.currentTerm;
    if (leaderId !== undefined) this.leaderId = leaderId;
    this.commitIndex = commitIndex ?? this.commitIndex;
    this.matchIndex = matchIndex ?? this.matchIndex;
    this.lastIncludedIndex = lastIncludedIndex ?? this.lastIncludedIndex;
  }

  now(): StatusNow {
    if (this.logText !== null) {
      const {from, entries} =
        JSON.parse(this.logText) as {readonly from: number; readonly entries: readonly unknown[]};
      this.logTo = from + entries.length - 1;
      this.logText = null;
    }
    const {role, currentTerm, leaderId, commitIndex, matchIndex} = this;
    return {
      role, currentTerm, leaderId, commitIndex, matchIndex: role === 'leader' ? matchIndex : {},
      logFrom: this.lastIncludedIndex + 1, logTo: Math.max(this.logTo, this.lastIncludedIndex),
      ...this.members && {members: this.members},
    };
  }
}
