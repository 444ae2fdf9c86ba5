/**
 * The verbs that lab 13 adds to those of labs 3 to 7: changes of members, and transfers.
 *
 * Read next: change-rules.ts, which checks them.
 */
import type {Explanation} from '../../cluster/boxes';
import type {ChangeRefusal, Configuration, MemberChange} from '../../raft/members';
import type {ServerId} from '../../raft/messages';
import type {ClusterParts} from '../raft/cluster/cluster-parts';
import {expectHeld} from '../raft/cluster/expectations';
import {callServer} from '../raft/cluster/server-calls';
import {TimedCluster} from '../raft/cluster/timed-cluster';
import {findConfiguration} from './configurations';
import {StepDowns} from './step-downs';

export type Refusal = ChangeRefusal | 'not leader';

/** ../raft/cluster/call-answers.ts has checked this shape. */
type Answer = {readonly index?: number; readonly refusal?: Refusal} | null;

export class MemberCluster extends TimedCluster {
  private readonly stepDowns = new StepDowns(this.settings.electionTimeoutMs);

  constructor(parts: ClusterParts, private readonly firstVoters: readonly ServerId[]) {
    super(parts);
    parts.watch.add(this.stepDowns);
  }

  /** Returns the latest configuration in a server's log. The student's code is not asked. */
  configurationOf(server: ServerId): Configuration {
    return findConfiguration(this.view(server).log, this.firstVoters);
  }

  /** Asks once, and returns the entry's index or the refusal. A crash or a pause gives null. */
  async askToChange(
    server: ServerId, kind: MemberChange['kind'], id: ServerId,
  ): Promise<number | Refusal | null> {
    this.world.act(`ask ${server} to ${kind} ${id}`, {kind: 'change', boxes: [server, id]});
    const answer = await callServer(this.world, server, 'change', {kind, id}) as Answer;
    return answer?.index ?? answer?.refusal ?? null;
  }

  /** Asks once, and does not wait for the new leader. A crash or a pause gives null. */
  async askToTransfer(leader: ServerId, target: ServerId): Promise<'begun' | Refusal | null> {
    this.world.act(`ask ${leader} to hand over to ${target}`, {
      kind: 'transfer', boxes: [leader, target],
    });
    const answer = await callServer(this.world, leader, 'transfer', {target}) as Answer;
    return answer === null ? null : answer.refusal ?? 'begun';
  }

  /**
   * A server that has led must still lead. The failure shows the step in which it stopped.
   *
   * @param refused is the request that it has just answered with 'not leader': 'remove S3'.
   */
  expectStillLeading(server: ServerId, refused?: string): void {
    const stepDown = this.stepDowns.findLatest(server);
    if (stepDown === undefined) return this.expectRole(server, 'leader');
    const {circumstance, fact, because} = stepDown;
    const outcome = refused === undefined ? '' : `, and later refused "${refused}"`;
    const claim = `${server} stepped down ${circumstance}${outcome} — it must still lead.`;
    expectHeld({
      server, what: 'role', found: this.view(server).state.role, wanted: 'leader',
      story: {claim, facts: [fact]},
    }, this.nowMs, because);
  }

  /** Lab 6's advice is about timers. A trial may fail although they work: see advice.ts. */
  protected override explainNoLeader(): Explanation {
    return {};
  }
}
