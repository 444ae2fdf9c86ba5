/**
 * Servers for lab 12 as a student has them after each step: the reference without later features.
 *
 * Read next: own-raft-steps.long.spec.ts.
 */
import {DESIGNS, edited} from '../../protocols/own-raft/designs';
import type {Edit} from '../../protocols/own-raft/designs';

export interface Feature {
  /** The part and the step that ask for it, such as '12b' and 3. */
  readonly part: string;
  readonly step: number;
  /** Describes the server before that step. */
  readonly without: string;
  /** These take the feature out of a server that lacks all later ones. */
  readonly edits: readonly Edit[];
}

const RECEIVE = '  receive(from: ServerId, message: Message): void {';
const SEND_TO_ALL =
  'for (const [follower, progress] of this.followers) this.sendNews(follower, progress);';
const OLD_REQUEST = 'else if (message.type === \'RequestVote\')';
const SEND_ENTRIES = 'this.sendEntries(follower, nextIndex - 1,';
const FOLLOW_SNAPSHOT = '    this.followLeader();\n    if (lastIncludedIndex > this.commitIndex) {';

/** The list is in the page's order. A step that only searches or measures has no row. */
export const FEATURES: readonly Feature[] = [
  {
    part: '12a', step: 1, without: 'never starts an election',
    edits: [['else this.becomeCandidate();', '']],
  },
  {
    part: '12a', step: 2, without: 'asks nobody for a vote',
    edits: [['this.send(voter, \'RequestVote\', lastEntry);', 'continue;']],
  },
  {
    part: '12a', step: 3, without: 'sends no heartbeats',
    edits: [
      ['if (this.role.name === \'leader\') this.sendHeartbeats();',
        'if (this.role.name === \'leader\') return;'],
      ['Ms);\n    this.sendHeartbeats();', 'Ms);'],
    ],
  },
  {
    part: '12a', step: 4, without: 'never steps down',
    edits: [[RECEIVE, `${RECEIVE}\nif (this.role.name === 'leader') return;`]],
  },
  {
    part: '12a', step: 5, without: 'leaves its timer alone when it votes or steps down',
    edits: [
      ['candidate);\n      this.resetElectionTimer();', 'candidate);'],
      ['if (this.role.name === \'leader\') this.resetElectionTimer();', ''],
    ],
  },
  {
    part: '12a', step: 6, without: 'counts every vote that arrives',
    edits: [
      ['votes.add(voter)', 'votes.add(`${voter} ${this.role.votes.size}`)'],
      ['if (message.term === this.durable.currentTerm)',
        'if (message.term === this.durable.currentTerm || message.type === \'Vote\')'],
    ],
  },
  {
    part: '12b', step: 1, without: 'takes no commands',
    edits: [['if (this.role.name !== \'leader\') return null;', 'return null;']],
  },
  {
    part: '12b', step: 2, without: 'sends no entries',
    edits: [['entries, leaderCommit: this.commitIndex}', 'entries: [], leaderCommit: 0}']],
  },
  {
    part: '12b', step: 3, without: 'ignores a refusal',
    edits: [['return this.onRefused(from, message);', 'return;']],
  },
  {
    part: '12b', step: 4, without: 'votes for any log',
    edits: [['const voteGranted = isUpToDate && ', 'const voteGranted = ']],
  },
  {
    part: '12b', step: 5, without: 'commits entries of earlier terms by counting',
    edits: [
      [' && durable.termAt(index) === durable.currentTerm', ''],
      ['this.appendAndReplicate(null);', 'this.sendHeartbeats();'],
    ],
  },
  {
    part: '12b', step: 6, without: 'believes answers from earlier terms',
    edits: [[OLD_REQUEST, `else if (message.type === 'Stored') this.onStored(from, message);
      ${OLD_REQUEST}`]],
  },
  {
    part: '12b', step: 8, without: 'sends each entry twice',
    edits: [[SEND_ENTRIES, `for (let copy = 0; copy < 2; copy++) ${SEND_ENTRIES}`]],
  },
  {
    part: '12c', step: 1, without: 'writes nothing to its disk',
    edits: [['    durable.save();\n', '']],
  },
  {
    part: '12c', step: 2, without: 'forgets its vote in a crash',
    edits: [['this.setVote(currentTerm, votedFor);', 'this.setVote(currentTerm, null);']],
  },
  {
    part: '12c', step: 3, without: 'finds removed entries again after a crash',
    edits: [[
      'this.replaceFrom(from, entries);',
      'this.entries.splice(from - 1, entries.length, ...entries);',
    ]],
  },
  {
    part: '12c', step: 4, without: 'saves a vote and its term in two records',
    edits: [
      ['      disk.append(this.recordFrom(this.unsavedFrom));', `
        disk.append({...this.recordFrom(this.unsavedFrom), currentTerm: this.savedTerm});
        disk.append(this.recordFrom(this.lastIndex + 1));
        this.savedTerm = this.currentTerm;`],
      ['    }\n    this.unsavedFrom = undefined;\n  }', `    }
        this.unsavedFrom = undefined;
        this.savedTerm = this.currentTerm;
      }
      private savedTerm = 0;`],
    ],
  },
  {
    part: '12d', step: 1, without: 'ignores the service\'s snapshots',
    edits: [['if (index <= durable.snapshot.lastIncludedIndex) return;', 'return;']],
  },
  {
    part: '12d', step: 2, without: 'does not read its snapshot at boot',
    edits: [['this.snapshot = snapshot ?? this.snapshot;', '']],
  },
  {
    part: '12d', step: 3, without: 'sends no snapshot',
    edits: [['this.send(follower, \'InstallSnapshot\', durable.snapshot);', 'return false;']],
  },
  {
    part: '12d', step: 4, without: 'does not follow the sender of a snapshot',
    edits: [['    this.followLeader();\n    {', '    {']],
  },
  {
    part: '12d', step: 5, without: 'replaces its whole log with any snapshot that arrives',
    edits: [[FOLLOW_SNAPSHOT, `    this.followLeader();\n    {
      this.durable.replaceFrom(this.durable.snapshot.lastIncludedIndex + 1, []);`]],
  },
  {
    part: '12d', step: 6, without: 'empties its disk before it writes a snapshot',
    edits: [['disk.rewrite([{', 'disk.rewrite([]);\ndisk.rewrite([{']],
  },
  {
    part: '12e', step: 2, without: 'sends at most 16 entries at a time',
    edits: [['durable.entriesFrom(nextIndex)', 'durable.entriesFrom(nextIndex).slice(0, 16)']],
  },
  {
    part: '12e', step: 3, without: 'sends commands only with its heartbeats',
    edits: [[SEND_TO_ALL, `if (command === null) ${SEND_TO_ALL}`]],
  },
  {
    part: '12e', step: 4, without: 'sends entries again that are on their way',
    edits: [
      ['progress.unanswered = {lastIndex, heartbeats: 0};', ''],
      ['advanceCommitIndex();\n    this.sendNews(follower, progress);', 'advanceCommitIndex();'],
    ],
  },
];

/** Parts a to d leave the pace to the student. Only 12e asks for the reference's. */
export type Pace = 'at once' | 'with heartbeats';

/** Returns the text of a server that has the features up to this step, and no later one. */
export function serverAfter(part: string, step: number, pace: Pace): string {
  const later = FEATURES.filter(feature => {
    if (feature.part === part) return feature.step > step;
    if (feature.part === '12e') return pace === 'with heartbeats';
    return feature.part > part;
  });
  return edited(DESIGNS['empty-entry'], ...later.reverse().flatMap(({edits}) => edits));
}
