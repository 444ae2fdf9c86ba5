/** `testServer` has the state that its options ask for, and refuses wrong options by name. */
import {expect} from 'chai';
import sinon from 'sinon';
import {logEntries, logTerms, testServer} from '#testing';
import type {TestServerOptions} from '#testing';
import {YOUR_FILES} from '../../../../harness/guests/testing/your-files';
import {entriesOf} from '../../../../harness/protocols/raft/cluster/cluster-parts';
import {SETTINGS} from '../../../../harness/protocols/raft/options';
import {RaftLog} from '../../../../reference/log';
import {Reads} from '../../../../reference/reads';
import {Timing} from '../../../../reference/timing';

const SNAPSHOT = {lastIncludedIndex: 4, lastIncludedTerm: 2, data: 'x'};
const HEARTBEAT =
  {term: 1, leaderId: 'S1', prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0};

const REFUSALS: readonly (readonly [options: unknown, reason: string])[] = [
  ['leader', 'it takes an object'],
  [{term: 2}, 'there is no option "term". Use currentTerm.'],
  [{size: 5}, 'there is no option "size". The options are self, servers, role,'],
  [{role: 'Leader'}, '\'candidate\' or \'leader\', but it is "Leader"'],
  [{currentTerm: '2'}, 'currentTerm must be a whole number, 0 or more, but it is "2"'],
  [{servers: ['S1']}, 'servers must be the number of servers'],
  [{servers: 0}, 'servers must be the number of servers'],
  [{votedFor: 2}, 'votedFor must be a name such as \'S2\', or null, but it is 2'],
  [{log: [1, 1]}, 'log must be terms such as \'1 1 2\', or an array of {term, command}'],
  [{log: '1,1'}, '"1,1" is not a log'],
  [{log: '0 1'}, '"0 1" is not a log'],
  [{log: '2 1'}, 'terms never decrease in a log, but log is \'2 1\'.'],
  [{log: '1', snapshot: SNAPSHOT}, 'after a snapshot of term 2'],
  [{snapshot: {lastIncludedIndex: 4}}, 'snapshot must be {lastIncludedIndex, lastIncludedTerm,'],
  [{settings: {timeout: 5}}, 'settings must be positive numbers for any of heartbeatIntervalMs'],
  [{log: '1 3', currentTerm: 2}, 'currentTerm is 2, but the log already has term 3'],
  [{log: '1', commitIndex: 2}, 'commitIndex is 2, but it must be from 0 to 1'],
  [{log: '1', lastApplied: 1}, 'lastApplied is 1, but it must be from 0 to 0'],
  [{snapshot: SNAPSHOT, lastApplied: 3}, 'lastApplied is 3, but it must be from 4 to 4'],
  [{self: 'S4'}, 'self names S4, but the servers are S1, S2, S3'],
  [{votedFor: 's2'}, 'votedFor names s2'],
  [{votesGranted: ['S1']}, 'only a candidate has votesGranted'],
  [{matchIndex: {S2: 0}}, 'only a leader has matchIndex'],
  [{role: 'leader', matchIndex: [0, 0]}, 'matchIndex must be an index for each server'],
  [{role: 'leader', nextIndex: new Map([['S2', 1]])}, 'nextIndex must be an index for each'],
  [{role: 'leader', nextIndex: {S1: 1}}, 'nextIndex has no entry for S1, the leader'],
  [{role: 'leader', matchIndex: {S2: 1}}, 'matchIndex.S2 is 1, but it must be from 0 to 0'],
  [
    {role: 'leader', log: '1', matchIndex: {S2: 1}, nextIndex: {S2: 1}},
    'nextIndex.S2 is 1, but it must be from 2 to 2',
  ],
];

describe('testServer', () => {
  beforeEach(() => {
    const files = {
      RaftLog, Reads, Timing,
      replication: {appendEntriesFor: () => HEARTBEAT},
      commit: {advanceCommitIndex: () => undefined},
    };
    for (const [name, value] of Object.entries(files)) {
      sinon.stub(YOUR_FILES, name as keyof typeof files).get(() => value);
    }
  });
  afterEach(() => sinon.restore());

  describe('has a state', testStates);
  describe('has parts for the classes', testParts);

  for (const [options, reason] of REFUSALS) {
    it(`refuses ${JSON.stringify(options)}`, () => {
      expect(() => testServer(options as TestServerOptions)).to.throw(TypeError, reason);
    });
  }
});

function testStates(): void {
  it('of a new follower by default, with the settings of the labs', () => {
    const server = testServer();
    expect(server).to.deep.include({self: 'S1', servers: ['S1', 'S2', 'S3'], settings: SETTINGS});
    expect(server.state).to.deep.equal({
      currentTerm: 0, votedFor: null, log: new RaftLog(), snapshot: null,
      commitIndex: 0, lastApplied: 0, nextIndex: {}, matchIndex: {},
      role: 'follower', leaderId: null, votesGranted: new Set(),
    });
  });

  it('with the chosen fields, and the entries that the labs\' tests use', () => {
    const fields = {currentTerm: 4, votedFor: 'S5', leaderId: 'S4', commitIndex: 2, lastApplied: 1};
    const {state} = testServer({...fields, servers: 5, log: '1 1 2'});
    expect(state).to.include(fields);
    expect(state.log.entriesFrom(1)).to.deep.equal(entriesOf('1 1 2'));
  });

  it('of a candidate that has its own vote', () => {
    expect(testServer({self: 'S2', role: 'candidate'}).state).to.deep.include(
      {currentTerm: 1, votedFor: 'S2', leaderId: null, votesGranted: new Set(['S2'])});
  });

  it('of a leader, with starting values for the followers that are left out', () => {
    const {state} =
      testServer({role: 'leader', log: '1 3', matchIndex: {S2: 1}, nextIndex: {S3: 1}});
    expect(state).to.deep.include({
      currentTerm: 3, leaderId: 'S1', matchIndex: {S2: 1, S3: 0}, nextIndex: {S2: 3, S3: 1},
    });
  });

  it('whose log begins after the snapshot', () => {
    const {state} = testServer({snapshot: SNAPSHOT, log: '2 3'});
    expect(state).to.deep.include({snapshot: SNAPSHOT, commitIndex: 4, lastApplied: 4});
    expect(state.log.entriesFrom(5)).to.deep.equal(logEntries('2 3', {from: 5}));
    expect(state.log.entryAt(5)).to.deep.equal({term: 2, command: '5/2'});
    expect(logTerms(state.log)).to.equal('2 3');
  });
}

function testParts(): void {
  it('that tell Timing of a reset, and only with fake timers', () => {
    const server = testServer();
    expect(() => server.createTiming()).to.throw('Call sinon.useFakeTimers()');
    sinon.useFakeTimers();
    const reset = sinon.spy(server.createTiming(), 'electionTimerReset');
    server.createReads();
    server.resetElectionTimer();
    expect([reset.callCount, server.electionTimerResets]).to.deep.equal([1, 1]);
  });

  it('that list the sent messages, with the round of Reads', () => {
    const server = testServer({role: 'leader'});
    sinon.stub(server.createReads(), 'currentRound').returns(7);
    server.sendHeartbeat('S3');
    expect(server.sent)
      .to.deep.equal([{to: 'S3', message: {type: 'AppendEntries', ...HEARTBEAT, round: 7}}]);
  });

  it('that keep copies of records, apart from those that a crash may lose', () => {
    const {disk} = testServer({records: [1]});
    const record = [2];
    disk.append(record);
    record.push(9);
    disk.sync();
    disk.append(3);
    expect(disk).to.deep.include({records: [1], synced: [1, [2]], unsynced: [3]});
    disk.rewrite([4]);
    expect(disk).to.deep.include({records: [1], synced: [4], unsynced: []});
    expect(() => disk.append(NaN)).to.throw('not plain JSON');
  });

  it('that serve a service while the server leads', async () => {
    const {raftService, state} = testServer({role: 'leader', records: ['é'], snapshotBytes: 9});
    expect(raftService).to.include({leaderId: 'S1', storedBytes: 4, snapshotBytes: 9});
    expect([raftService.submit('x'), await raftService.read()])
      .to.deep.equal([{index: 1, term: 1}, true]);
    state.role = 'follower';
    expect([raftService.submit('y'), await raftService.read()]).to.deep.equal([null, false]);
  });
}
