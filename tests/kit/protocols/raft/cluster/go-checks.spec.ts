/**
 * The checks of the Go labs, on servers whose reports are made up: what each accepts and refuses.
 *
 * Read next: docs/test-cluster.md, which states the rules.
 */
import {expect} from 'chai';
import {Cluster} from '../../../../../harness/protocols/raft/cluster/cluster';
import {expectElected} from '../../../../../harness/protocols/raft/cluster/expectations';
import {RaftWatch} from '../../../../../harness/protocols/raft/cluster/raft-watch';
import type {ReportedState} from '../../../../../harness/protocols/raft/cluster/server-view';
import type {Host} from '../../../../../harness/host/box';
import {SETTINGS} from '../../../../../harness/protocols/raft/options';
import {protectedBy} from '../../../../../harness/scenario/protection';
import {LabFailure} from '../../../../../harness/world/lab-failure';
import {CALM} from '../../../../../harness/world/network';
import {World} from '../../../../../harness/world/world';

const IDS = ['S1', 'S2', 'S3'];
const silent: Host = {
  name: 'in-process', newBox: () => 1, drop: () => undefined,
  step: inputs => inputs.map(() => []), close: () => Promise.resolve(),
};

/** Three servers that are up and have reported what is given. */
class Stage {
  readonly world = new World({host: silent, seed: 1, settings: {}, conditions: CALM});
  readonly watch = new RaftWatch(IDS, () => this.world.nowMs);
  readonly cluster = new Cluster({
    world: this.world, watch: this.watch, servers: IDS, settings: SETTINGS, initial: {},
    specOf: id => ({id, program: 'none', modules: {}}),
  });

  constructor(...states: readonly Partial<ReportedState>[]) {
    IDS.forEach((id, n) => {
      this.watch.input(id, {
        kind: 'boot', nowMs: 0, servers: IDS, settings: '{}', seed: 1, incarnation: 0, disk: [],
      });
      this.reports(id, states[n] ?? {});
    });
  }

  reports(id: string, state: Partial<ReportedState>): this {
    this.watch.effect(id, {kind: 'changed', fields: JSON.stringify(state), log: null});
    return this;
  }

  applies(id: string, command: string): this {
    this.watch.effect(id, {kind: 'apply', index: 1, term: 1, command: JSON.stringify(command)});
    return this;
  }
}

const leader = (currentTerm: number): Partial<ReportedState> => ({role: 'leader', currentTerm});
const follower = (currentTerm: number): Partial<ReportedState> => ({role: 'follower', currentTerm});

async function claimOf(act: () => unknown): Promise<string> {
  try {
    await act();
  } catch (error) {
    if (error instanceof LabFailure) return error.parts.claim;
    throw error;
  }
  return 'nothing failed';
}

function harmOf(act: () => void): string {
  try {
    act();
  } catch (error) {
    if (error instanceof LabFailure) return protectedBy(error.parts);
    throw error;
  }
  return 'nothing failed';
}

describe('the checks of the Go labs', () => {
  it('checkOneLeader returns the leader of the latest term', async () => {
    const {cluster} = new Stage(leader(1), leader(2), follower(2));
    expect(await cluster.checkOneLeader()).to.equal('S2');
    expect(await cluster.checkOneLeader({among: ['S1']})).to.equal('S1');
  });

  it('checkOneLeader is not misled by an old leader that comes later in the list', async () => {
    const {cluster} = new Stage(leader(2), leader(1), follower(2));
    expect(await cluster.checkOneLeader()).to.equal('S1');
  });

  it('checkOneLeader returns the first of two leaders of a term', async () => {
    for (const term of [0, 1]) {
      const {cluster} = new Stage(leader(term), leader(term), follower(term));
      expect(await cluster.checkOneLeader()).to.equal('S1');
    }
  });

  it('checkOneLeader waits five seconds, and does not take a leader left behind', async () => {
    const {cluster} = new Stage(leader(1), follower(2), follower(2));
    expect(await claimOf(() => cluster.checkOneLeader()))
      .to.equal('No leader among S1 S2 S3 within 5000ms of virtual time.');
    expect(cluster.nowMs).to.equal(5_000);
  });

  it('checkOneLeader ignores a leader that was cut off, until it is healed', async () => {
    const {cluster} = new Stage(leader(1), follower(1), follower(1));
    cluster.isolate('S1');
    expect(await claimOf(() => cluster.checkOneLeader())).to.match(/^No leader among S2 S3/);
    cluster.heal('S1');
    expect(await cluster.checkOneLeader()).to.equal('S1');
  });

  it('a partition leaves alone whom it names in no group', () => {
    const {cluster} = new Stage();
    cluster.partition(['S1', 'S2']);
    expect(cluster.connected).to.deep.equal(['S1', 'S2']);
    cluster.heal();
    expect(cluster.connected).to.deep.equal(IDS);
  });

  it('checkTerm returns the term of all, and names two servers that differ', async () => {
    expect(new Stage(leader(3), follower(3), follower(3)).cluster.checkTerm()).to.equal(3);
    const {cluster} = new Stage(leader(3), follower(3), follower(2));
    expect(await claimOf(() => cluster.checkTerm())).to.match(/^S3 is in term 2, S1 in term 3 — /);
    cluster.isolate('S3');
    expect(cluster.checkTerm()).to.equal(3);
  });

  it('checkTerm says so if no server is left to ask', () => {
    expect(() => new Stage().cluster.checkTerm({among: []})).to.throw('no server is connected');
  });

  it('checkNoLeader refuses a leader that is connected, and no other', async () => {
    const {cluster} = new Stage(follower(1), leader(4), follower(4));
    expect(await claimOf(() => cluster.checkNoLeader())).to.match(/^S2 is leader of term 4 — /);
    cluster.isolate('S2');
    expect(await claimOf(() => cluster.checkNoLeader())).to.equal('nothing failed');
  });

  it('expectElected does not say that a server stood, if its term is unchanged', async () => {
    const view = new Stage(follower(2)).cluster.view('S1');
    const claimAfter = (termBefore: number) =>
      claimOf(() => expectElected(view, {termBefore, facts: []}));
    expect(await claimAfter(2)).to.match(/^S1 was told to stand for election, but is still in/);
    expect(await claimAfter(1)).to.match(/^S1 stood for election and did not become leader/);
  });

  it('only a leader that has not won its term, or a forgotten vote, harms data', () => {
    const stage = new Stage(leader(4), {role: 'candidate', currentTerm: 3, votedFor: 'S2'});
    const {cluster} = stage.reports('S2', leader(3));
    expect(harmOf(() => cluster.checkNoLeader())).to.equal('data');
    expect(harmOf(() => cluster.expectRole('S1', 'follower'))).to.equal('data');
    expect(harmOf(() => cluster.checkNoLeader({among: ['S2']}))).to.equal('progress');
    expect(harmOf(() => cluster.expectRole('S2', 'follower'))).to.equal('progress');

    stage.reports('S2', {votedFor: null});
    expect(harmOf(() => cluster.expectVotedFor('S2', 'S2'))).to.equal('data');
    expect(harmOf(() => cluster.expectVotedFor('S3', 'S2'))).to.equal('progress');
  });

  it('nCommitted counts who applied an index, and refuses two commands there', async () => {
    const stage = new Stage();
    expect(stage.cluster.nCommitted(1)).to.deep.equal({count: 0});
    stage.applies('S1', 'x').applies('S3', 'x');
    expect(stage.cluster.nCommitted(1)).to.deep.equal({count: 2, command: 'x'});
    stage.applies('S2', 'y');
    expect(await claimOf(() => stage.cluster.nCommitted(1)))
      .to.equal('State Machine Safety is broken: S1 and S2 applied different commands at log ' +
        'index 1.');
  });

  it('nCommitted counts a server whose snapshot covers the index', () => {
    const {cluster, watch} = new Stage();
    watch.effect('S2', {kind: 'restore', index: 5, snapshot: '{}'});
    expect([4, 5, 6].map(index => cluster.nCommitted(index).count)).to.deep.equal([1, 1, 0]);
  });
});
