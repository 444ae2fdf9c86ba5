/**
 * Mistakes that give docs/rules.md a sample of the rules that no mutant breaks.
 *
 * Each is one edit of the reference. It runs on one scenario and one seed, so it costs little.
 * Read next: stories.ts; ../../mutants/mutants.long.spec.ts, which runs them.
 */
import type {KitRuleId} from '../../../../harness/scenario/rules/table';
import {warmUp} from '../../../../harness/scenario/labs';
import type {Edit} from '../../mutants/mutant';

export interface SampleEdit extends Edit {
  readonly lab: number;
  readonly scenario: string;
  readonly file: string;
}

export const SAMPLE_EDITS: Readonly<Partial<Record<KitRuleId, SampleEdit>>> = {
  'acceptor-answers': {
    lab: 9, scenario: 'two-crashes', file: 'paxos/paxos.ts',
    find: 'if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
      'state.promised};\n  promise(',
    replace: 'if (state.promised > 0) return {type: \'Refused\', ballot, promised: ' +
      'state.promised};\n  promise(',
  },
  'followers-stay-followers': {
    lab: 6, scenario: 'read-follower', file: 'timing.ts',
    find: '() => this.onHeartbeat(), this', replace: '() => undefined, this',
  },
  'accepts-from-the-beginning': {
    lab: 3, scenario: 'receiver-1', file: 'replication.ts',
    find: 'if (state.log.appendEntries(prevLogIndex,',
    replace: 'if (prevLogIndex === 0) return {term, success: false, prevLogIndex};\n  if ' +
      '(state.log.appendEntries(prevLogIndex,',
  },
  'all-reachable-states': {
    lab: 0, scenario: 'every-state-2', file: 'states/explore.ts',
    find: 'return visit(model).map(({state}) => state);',
    replace: 'return visit(model).map(({state}) => state).slice(0, 2);',
  },
  'answers-a-snapshot-in-its-term': {
    lab: 7, scenario: 'install-1', file: 'compaction.ts',
    find: 'return {term, lastIncludedIndex};',
    replace: 'return {term: term - 1, lastIncludedIndex};',
  },
  'crossing-begins-with-green': {
    lab: 0, scenario: 'first-road', file: 'states/traffic-light.ts',
    find: '= {ew: \'green\', ns: \'red\',',
    replace: '= {ew: \'red\', ns: \'green\',',
  },
  'crossing-has-few-states': {
    lab: 0, scenario: 'every-crossing', file: 'states/traffic-light.ts',
    find: 'isPressed: true}',
    replace: 'isPressed: Number(memory.isPressed) + 1}',
  },
  'enters-the-term-of-a-snapshot': {
    lab: 7, scenario: 'sender-1', file: 'compaction.ts',
    find: '  observeTerm(server, term);',
    replace: '  observeTerm(server, term + 1);',
  },
  'explores-any-model': {
    lab: 0, scenario: 'any-deadlocks', file: 'states/explore.ts',
    find: 'one.leadsTo.every(',
    replace: 'one.leadsTo.some(',
  },
  'files-can-be-read': {
    lab: 1, scenario: 'empty', file: 'log.ts',
    find: 'get lastIndex(): number {',
    replace: 'get lastIndex(): number',
  },
  'follows-no-replaced-leader': {
    lab: 7, scenario: 'sender-7', file: 'compaction.ts',
    find: '  observeTerm(server, term);',
    replace: '  observeTerm(server, term);\n  state.leaderId = leaderId;',
  },
  'has-the-last-included-entry': {
    lab: 7, scenario: 'install-6', file: 'compaction.ts',
    find: 'if (lastIncludedIndex > state.commitIndex) {',
    replace: 'if (lastIncludedIndex > state.log.lastIndex) {',
  },
  'hints-only-with-a-refusal': {
    lab: 3, scenario: 'hint-given-4', file: 'replication.ts',
    find: 'appendEntries(prevLogIndex, prevLogTerm, entries)',
    replace: 'appendEntries(prevLogIndex, state.log.termAt(prevLogIndex) ?? 0, entries)',
  },
  'known-shapes': {
    lab: 5, scenario: 'count-1', file: 'election.ts',
    find: 'state.role = \'leader\';',
    replace: 'state.role = \'lead\';',
  },
  'late-answers-count': {
    lab: 7, scenario: 'late-answer', file: 'kv-client.ts',
    find: 'if (results.ok) {',
    replace: 'if (results.ok && from === this.asked) {',
  },
  'late-refusals-change-nothing': {
    lab: 3, scenario: 'orders-of-results', file: 'replication.ts',
    find: 'state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
    replace: 'state.nextIndex[from] = results.matchIndex + 2;',
  },
  'leader-takes-commands': {
    lab: 4, scenario: 'much-to-apply', file: 'replication.ts',
    find: 'if (results.success) {',
    replace: 'if (results.success) {\n    becomeFollower(server, results.term);',
  },
  'learns-by-majority': {
    lab: 9, scenario: 'majority-of-accepts', file: 'paxos/paxos.ts',
    find: 'return {type: \'Learn\', value: state.value};',
    replace: 'return undefined;',
  },
  'learns-no-value-too-early': {
    lab: 9, scenario: 'duel', file: 'paxos/paxos.ts',
    find: 'if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
      'state.promised};\n  promise(',
    replace: 'if (state.promised > 0) return {type: \'Refused\', ballot, promised: ' +
      'state.promised};\n  promise(',
  },
  'log-names-bad-arguments': {
    lab: 1, scenario: 'bad-index-1', file: 'log.ts',
    find: 'throw new RangeError(`${argument} must be whole',
    replace: 'throw (`${argument} must be whole',
  },
  'marker-of-a-known-snapshot': {
    lab: 8, scenario: 'place-1', file: 'global-snapshots/snapshots.ts',
    find: 'server.sendMarker(link, snapshot)',
    replace: 'server.sendMarker(link, `${snapshot}\'`)',
  },
  'needs-only-messages-disk-and-clock': {
    lab: 3, scenario: 'receiver-1', file: 'replication.ts',
    find: 'state.leaderId = request.leaderId;',
    replace: 'state.leaderId = request.leaderId;\n  fetch(\'\');',
  },
  'network-hands-out-json': {
    lab: 2, scenario: 'asynchronous', file: 'network.ts',
    find: 'message: JSON.parse(packet.text) as Json}',
    replace: 'message: new Map()}',
  },
  'no-storm-of-messages': {
    lab: 6, scenario: 'burst', file: 'timing.ts',
    find: '  entriesAppended(): void {',
    replace: '  entriesAppended(): void {\n    for (let n = 0; n < 20; n++) this.onHeartbeat();',
  },
  'no-write-is-lost': {
    lab: 7, scenario: 'whole-servers', file: 'kv-server.ts',
    find: 'const place = this.raft.submit(request);',
    replace: 'if (this.raft.leaderId === this.raft.self) return respond({ok: true, outcome: ' +
      'null});\n    const place = this.raft.submit(request);',
  },
  'no-write-is-lost-at-all': {
    lab: 7, scenario: 'all-crash', file: 'kv-server.ts',
    find: 'const place = this.raft.submit(request);',
    replace: 'if (this.raft.leaderId === this.raft.self) return respond({ok: true, outcome: ' +
      'null});\n    const place = this.raft.submit(request);',
  },
  'one-part-of-a-server': {
    lab: 8, scenario: 'place-1', file: 'global-snapshots/snapshots.ts',
    find: 'server.finish(snapshot, {tokens, underWay});',
    replace: 'server.finish(snapshot, {tokens, underWay});\n  server.finish(snapshot, ' +
      '{tokens, underWay});',
  },
  'one-value-is-learned': {
    lab: 9, scenario: 'late-ballot', file: 'paxos/paxos.ts',
    find: 'server.state.learned = value;',
    replace: 'server.state.learned = server.state.wanted ?? value;',
  },
  'part-of-a-known-snapshot': {
    lab: 8, scenario: 'place-1', file: 'global-snapshots/snapshots.ts',
    find: 'server.finish(snapshot, {',
    replace: 'server.finish(server.id, {',
  },
  'replaced-leader-resets-no-timer': {
    lab: 7, scenario: 'sender-7', file: 'compaction.ts',
    find: '  observeTerm(server, term);',
    replace: '  observeTerm(server, term);\n  server.resetElectionTimer();',
  },
  'restarts-as-a-follower': {
    lab: 7, scenario: 'restored-1', file: 'persistence.ts',
    find: 'for (const entry of entries) state.log.append(entry);',
    replace: 'for (const entry of entries) state.log.append(entry);\n    state.role = ' +
      '\'candidate\';',
  },
  'returned-arrays-are-the-callers': {
    lab: 1, scenario: 'array-out', file: 'log.ts',
    find: 'return this.entries.slice(this.positionOf(index));',
    replace: 'return index === 1 ? this.entries : this.entries.slice(this.positionOf(index));',
  },
  'sends-all-entries': {
    lab: 3, scenario: 'sender-5', file: 'replication.ts',
    find: 'entries: log.entriesFrom(firstIndex),',
    replace: 'entries: log.entriesFrom(firstIndex).slice(0, 1),',
  },
  'some-leader-stays': {
    lab: 5, scenario: 'random-three', file: 'election.ts',
    find: 'if (!results.voteGranted) return;',
    replace: 'return;',
  },
  'states-are-a-list': {
    lab: 0, scenario: 'every-state-1', file: 'states/explore.ts',
    find: 'return visit(model).map(({state}) => state);',
    replace: 'return visit(model).length;',
  },
  'states-are-json': {
    lab: 0, scenario: 'press-1', file: 'states/traffic-light.ts',
    find: 'isPressed: true}',
    replace: 'isPressed: new Set()}',
  },
  'states-begin-with-the-first': {
    lab: 0, scenario: 'every-state-2', file: 'states/explore.ts',
    find: 'return visit(model).map(({state}) => state);',
    replace: 'return visit(model).map(({state}) => state).reverse();',
  },
  'states-have-two-colours': {
    lab: 0, scenario: 'first-road', file: 'states/traffic-light.ts',
    find: '= {ew: \'green\', ns: \'red\',',
    replace: '= {ew: \'Green\', ns: \'red\',',
  },
  'success-means-equal-logs': {
    lab: 3, scenario: 'figure7-6', file: 'replication.ts',
    find: 'appendEntries(prevLogIndex, prevLogTerm, entries)',
    replace: 'appendEntries(prevLogIndex, state.log.termAt(prevLogIndex) ?? 0, entries)',
  },
  'tests-find-broken-logs': {
    lab: 1, scenario: 'broken-1', file: 'tests/log.test.ts',
    find: 'function expectTerms(log: RaftLog, ...terms: readonly number[]): void {',
    replace: 'function expectTerms(log: RaftLog, ...terms: readonly number[]): void {\n  return;',
  },
  'timers-take-time': {
    lab: 6, scenario: 'timer-3', file: 'timing.ts',
    find: '  start(): void {',
    replace: '  start(): void {\n    const poll = (): unknown => setTimeout(poll, 0);\n    poll();',
  },
  'value-was-proposed': {
    lab: 9, scenario: 'value-1', file: 'paxos/paxos.ts',
    find: 'latest?.value ?? state.wanted;',
    replace: 'latest?.value ?? server.id;',
  },
  'warm-up-has-a-leader': {
    lab: warmUp.number, scenario: 'two-leaders', file: 'warm-up/vote.ts',
    find: 'server.send(candidate, \'Yes\');',
    replace: '',
  },
  'warm-up-one-leader': {
    lab: warmUp.number, scenario: 'two-leaders', file: 'warm-up/vote.ts',
    find: 'if (server.votedFor !== null && server.votedFor !== candidate) return;',
    replace: '',
  },
  'way-is-a-list-of-events': {
    lab: 0, scenario: 'way-2', file: 'states/explore.ts',
    find: 'path.push(last.event)',
    replace: 'path.push(last.former.state)',
  },
  'worlds-reach-their-goals': {
    lab: 7, scenario: 'replaces-everything-3', file: 'kv-server.ts',
    find: 'const place = this.raft.submit(request);',
    replace: 'if (this.raft.leaderId === this.raft.self) return respond({ok: true, outcome: ' +
      'null});\n    const place = this.raft.submit(request);',
  },
};
