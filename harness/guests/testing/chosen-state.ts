/**
 * Turns the options of `testServer` into a state, and refuses one that no server can be in.
 *
 * Paper: Figure 2, "State".
 * Promises: the defaults and the limits are those that ../../raft/state.ts states.
 * Given. You need not change this file.
 * Read next: test-server.ts.
 */
import type {LogEntry, ServerId} from '../../raft/messages';
import type {RaftState} from '../../raft/state';
import {logEntries, logTerms} from './drawn-log';
import {refuseOptions} from './server-options';
import type {TestServerOptions} from './server-options';

type Fields = Omit<RaftState, 'log'>;

export class ChosenState {
  readonly self: ServerId;
  readonly servers: readonly ServerId[];
  readonly entries: readonly LogEntry[];
  readonly fields: Fields;
  private readonly snapshotIndex: number;
  private readonly lastIndex: number;
  /** The snapshot's term, or 0, and then the term of each entry. */
  private readonly terms: readonly number[];

  /** @throws TypeError */
  constructor(private readonly options: TestServerOptions) {
    const {self = 'S1', servers = 3, log = '', snapshot} = options;
    this.self = self;
    this.servers = Array.from({length: servers}, (_, position) => `S${position + 1}`);
    this.snapshotIndex = snapshot?.lastIncludedIndex ?? 0;
    this.entries = typeof log === 'string' ? logEntries(log, {from: this.snapshotIndex + 1}) : log;
    this.lastIndex = this.snapshotIndex + this.entries.length;
    this.terms = [snapshot?.lastIncludedTerm ?? 0, ...this.entries.map(entry => entry.term)];
    this.fields = this.chooseFields();
    this.checkNames();
    this.checkRole();
    this.checkTerms();
    this.checkIndexes();
  }

  private chooseFields(): Fields {
    const {options, self, snapshotIndex} = this;
    const {role = 'follower'} = options;
    const hasStood = role !== 'follower';
    const {
      currentTerm = Math.max(this.terms.at(-1)!, hasStood ? 1 : 0),
      votedFor = hasStood ? self : null,
      leaderId = role === 'leader' ? self : null,
      votesGranted = role === 'candidate' ? [self] : [],
      commitIndex = snapshotIndex,
      lastApplied = snapshotIndex,
      snapshot = null,
    } = options;
    return {
      role, currentTerm, votedFor, leaderId, commitIndex, lastApplied, snapshot,
      votesGranted: new Set(votesGranted),
      nextIndex: {...this.forFollowers(this.lastIndex + 1), ...options.nextIndex},
      matchIndex: {...this.forFollowers(0), ...options.matchIndex},
    };
  }

  private forFollowers(index: number): Record<ServerId, number> {
    if (this.options.role !== 'leader') return {};
    const followers = this.servers.filter(name => name !== this.self);
    return Object.fromEntries(followers.map(name => [name, index]));
  }

  private checkNames(): void {
    const {self, servers, fields} = this;
    const namesByOption = {
      self: [self],
      votedFor: [fields.votedFor],
      leaderId: [fields.leaderId],
      votesGranted: [...fields.votesGranted],
      nextIndex: Object.keys(fields.nextIndex),
      matchIndex: Object.keys(fields.matchIndex),
    };
    for (const [option, names] of Object.entries(namesByOption)) {
      const stranger = names.find(name => name !== null && !servers.includes(name));
      if (stranger === undefined) continue;
      refuseOptions(`${option} names ${stranger}, but the servers are ${servers.join(', ')}`);
    }
  }

  private checkRole(): void {
    const {self, fields} = this;
    if (fields.role !== 'candidate' && fields.votesGranted.size > 0) {
      refuseOptions('only a candidate has votesGranted. Add role: \'candidate\'');
    }
    for (const option of ['nextIndex', 'matchIndex'] as const) {
      const names = Object.keys(fields[option]);
      if (fields.role !== 'leader' && names.length > 0) {
        refuseOptions(`only a leader has ${option}. Add role: 'leader'`);
      }
      if (names.includes(self)) refuseOptions(`${option} has no entry for ${self}, the leader`);
    }
  }

  private checkTerms(): void {
    const {terms, fields: {currentTerm}} = this;
    if (terms.some((term, position) => term < (terms[position - 1] ?? 0))) {
      const after = this.snapshotIndex > 0 ? ` after a snapshot of term ${terms[0]}` : '';
      const log = logTerms(this.entries);
      refuseOptions(`terms never decrease in a log, but log is '${log}'${after}`);
    }
    const lastTerm = terms.at(-1)!;
    if (currentTerm < lastTerm) {
      refuseOptions(`currentTerm is ${currentTerm}, but the log already has term ${lastTerm}`);
    }
  }

  private checkIndexes(): void {
    const {snapshotIndex, lastIndex} = this;
    const {commitIndex, lastApplied, nextIndex, matchIndex} = this.fields;
    const logEnd = `the log ends at index ${lastIndex}`;
    checkRange('commitIndex', commitIndex, {min: snapshotIndex, max: lastIndex, because: logEnd});
    checkRange('lastApplied', lastApplied,
      {min: snapshotIndex, max: commitIndex, because: `commitIndex is ${commitIndex}`});
    for (const [name, match] of Object.entries(matchIndex)) {
      checkRange(`matchIndex.${name}`, match, {min: 0, max: lastIndex, because: logEnd});
      checkRange(`nextIndex.${name}`, nextIndex[name]!,
        {min: match + 1, max: lastIndex + 1, because: `its matchIndex is ${match} and ${logEnd}`});
    }
  }
}

interface Range {
  readonly min: number;
  readonly max: number;
  readonly because: string;
}

function checkRange(option: string, index: number, {min, max, because}: Range): void {
  if (index >= min && index <= max) return;
  refuseOptions(`${option} is ${index}, but it must be from ${min} to ${max}, because ${because}`);
}
