/**
 * The check of lab 13: before each of its first three faults, a spare replaces a first voter.
 *
 * Promises: at most one voter is down or paused at a time.
 */
import {setTimeout as wait} from 'node:timers/promises';
import type {Members} from '../../../raft/members';
import type {FaultName} from '../check/advice';
import {awakeMs} from '../check/check-clock';
import {ClusterCheck} from '../check/cluster-check';
import type {CheckOptions} from '../check/cluster-check';
import {requestPatiently} from '../typed-orders';
import {describeMembership} from './raft-command';

export const VOTERS = ['S1', 'S2', 'S3'];
export const SPARES = ['S4', 'S5', 'S6'];
const FAULTS: readonly FaultName[] = ['behind', 'deposed', 'leader'];
/** The leader is killed during this order of the first, second and third replacement. */
const HARMED_WORDS = ['add', 'promote', 'remove'];
const KILL_WITHIN_MS = 30;
const PAUSE_MS = 50;

export class MembersCheck extends ClusterCheck {
  private replaced = 0;

  /** @param orderWithinMs an order that takes longer fails the check. */
  constructor(options: CheckOptions, private readonly orderWithinMs = 60_000) {
    super({...options, firstFaults: FAULTS, laterFaults: FAULTS});
    this.beginSmallSnapshots();
    this.firstAdvice = 'If lab 7 passes its own check, look at members/ first (lab 13). ';
  }

  protected override async suffer(name: FaultName): Promise<void> {
    const [old, ...others] = VOTERS.slice(this.replaced);
    if (old === undefined) return super.suffer(name);
    const spare = SPARES[this.replaced]!;
    const staying = [...others, ...SPARES.slice(0, this.replaced)];
    await this.insist(`add ${spare}`, {voters: [old, ...staying], learners: [spare]});
    await this.insist(`promote ${spare}`, {voters: [old, ...staying, spare], learners: []});
    // The leader that removes itself is the hardest case.
    await this.insist(`transfer ${old}`);
    await this.insist(`remove ${old}`, {voters: [...staying, spare], learners: []});
    this.replaced++;
    return super.suffer(name);
  }

  /** Repeats an order until the members are these. Without members, it is a transfer. */
  private async insist(order: string, members?: Members): Promise<void> {
    const {cluster, faults} = this;
    const ask = async (line: string) => (await requestPatiently(line, cluster)).text;
    const wanted = members && describeMembership(Object.keys(cluster.addresses), members);
    const isDone = async (): Promise<boolean> => (wanted === undefined
      ? order === `transfer ${cluster.leader()}` : await ask('members') === wanted);
    if (this.result !== undefined) return;
    if (order.startsWith(HARMED_WORDS[this.replaced]!) && await faults.recovered()) {
      const leader = await faults.leader();
      void ask(order);
      await wait(Math.random() * KILL_WITHIN_MS);
      faults.kill([leader]);
    }
    const untilMs = awakeMs() + this.orderWithinMs;
    for (let answer = 'none'; !await isDone(); answer = await ask(order)) {
      if (awakeMs() > untilMs) {
        this.result ??= {kind: 'ended', line: `The voters were not replaced: "${order}" did not ` +
          `work within ${this.orderWithinMs / 1_000} s.\n${order}: ${answer}\n` +
          `members: ${await ask('members')}\nexpected: ${wanted ?? 'a new leader'}`};
      }
      if (this.result !== undefined) return;
      await wait(PAUSE_MS);
    }
    this.happened(`${order} was done`);
    await faults.recovered();
  }
}
