/**
 * The warm-up's verbs and its two rules: there are never two leaders, and in the end there is one.
 *
 * Promises: only roles decide a verdict, so any way to keep these rules passes.
 * Read next: cluster/boxes.ts, which has the other verbs.
 */
import {Boxes} from '../../cluster/boxes';
import type {Typed} from '../../cluster/message-pattern';
import type {BoxId, Effect, Input} from '../../host/box';
import type {ServerRow} from '../../scenario/outcome';
import {LabFailure} from '../../world/lab-failure';
import type {Fact} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';

const ELECTION_LIMIT_MS = 2_000;
/** A losing candidate gets this long to try again. */
const AFTERMATH_MS = 250;

interface VoterState {
  readonly role: string;
  readonly votedFor: string | null;
}

export const FIRST_STATE: VoterState = {role: 'follower', votedFor: null};

export class Election extends Boxes<Typed> implements Observer {
  private readonly states = new Map<BoxId, VoterState>();
  private readonly votes = new Map(this.servers.map(server => [server, new Set<string>()]));
  private readonly deliveredTypes = new Set<string>();

  async campaign(server: BoxId): Promise<void> {
    this.world.call(server, 'campaign', {});
    await this.now();
  }

  async expectOneLeader(): Promise<void> {
    await this.world.run(this.nowMs + ELECTION_LIMIT_MS, () => this.leaders.length > 0);
    if (this.leaders.length > 0) await this.runFor(AFTERMATH_MS);
    if (this.leaders.length > 0) return;
    const [form, reason] = this.missingStep();
    const claim = `There is no leader: ${reason}.`;
    throw new LabFailure({kind: 'progress', rule: 'warm-up-has-a-leader', form, claim});
  }

  input(_server: BoxId, input: Input): void {
    if (input.kind !== 'receive') return;
    this.deliveredTypes.add((JSON.parse(input.message) as Typed).type);
  }

  effect(server: BoxId, effect: Effect): void {
    if (effect.kind === 'send' && (JSON.parse(effect.message) as Typed).type === 'Yes') {
      this.votes.get(server)?.add(effect.to);
    }
    if (effect.kind !== 'changed') return;
    const changes = JSON.parse(effect.fields) as Partial<VoterState>;
    this.states.set(server, {...this.stateOf(server), ...changes});
    if (changes.role === 'candidate') this.votes.get(server)?.add(server);
  }

  inputDone(): void {
    if (this.leaders.length < 2) return;
    const hasVotedTwice = [...this.votes.values()].some(candidates => candidates.size > 1);
    throw new LabFailure({
      kind: 'safety',
      rule: 'warm-up-one-leader',
      form: hasVotedTwice ? 'voted twice' : 'no majority',
      claim: `${this.leaders.join(' and ')} are both leaders.`,
      facts: this.whatAllDid(),
    });
  }

  rows(): readonly ServerRow[] {
    return this.servers.map(id => ({id, ...this.stateOf(id)}));
  }

  whatAllDid(): readonly Fact[] {
    return [...this.votes].map(([who, candidates]) => {
      if (candidates.size === 0) return {who, what: 'did not vote'};
      return {who, what: `voted for ${[...candidates].join(' and ')}`};
    });
  }

  private missingStep(): readonly [form: string, reason: string] {
    if (this.deliveredTypes.has('Yes')) return ['vote ignored', 'a Yes arrived, but nobody leads'];
    if (!this.deliveredTypes.has('VoteForMe')) return ['no request', 'no VoteForMe arrived'];
    for (const [voter, candidates] of this.votes) {
      const hasSentYes = [...candidates].some(candidate => candidate !== voter);
      if (hasSentYes) return ['vote lost', 'every Yes was lost'];
    }
    return ['no vote', 'nobody answered Yes'];
  }

  private get leaders(): readonly BoxId[] {
    return this.servers.filter(server => this.stateOf(server).role === 'leader');
  }

  private stateOf(server: BoxId): VoterState {
    return this.states.get(server) ?? FIRST_STATE;
  }
}
