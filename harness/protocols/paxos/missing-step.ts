/**
 * The step that never came when nobody learns anything, and the functions that should have made it.
 *
 * Promises: names only steps that were due: what they need has arrived.
 * Does not: judge what was done; see paxos-rules.ts.
 * Read next: paxos-cluster.ts, whose failures tell it.
 */
import type {PaxosMessage} from '../../guests/paxos/contract';
import type {BoxId, Effect, Input} from '../../host/box';
import type {Observer} from '../../world/observer';

export interface MissingStep {
  readonly who: BoxId;
  readonly what: string;
  readonly functions: readonly string[];
}

/** The latest ballot of a server, as far as the server knows. */
interface Attempt {
  readonly ballot: number;
  readonly promises: Set<BoxId>;
  readonly accepts: Set<BoxId>;
  /** The later ballots because of which it was refused. */
  readonly refusedFor: Set<number>;
  /** Whether the server had started no other since it was booted. */
  readonly isFirst: boolean;
  hasAsked: boolean;
  hasTold: boolean;
}

export class Steps implements Observer {
  private readonly attempts = new Map<BoxId, Attempt>();
  /** What servers were told to learn since they started. */
  private readonly told = new Map<BoxId, string>();
  /** Proposers that have heard a refusal since they started. */
  private readonly refused = new Set<BoxId>();

  /** @param retries whether servers start further ballots by themselves. */
  constructor(private readonly servers: readonly BoxId[], private readonly retries: boolean) {}

  input(box: BoxId, input: Input): void {
    if (input.kind !== 'receive') return;
    const message = JSON.parse(input.message) as PaxosMessage;
    if (message.type === 'Learn') this.told.set(box, message.value);
    else this.hear(box, input.from, message);
  }

  /** What a server answers itself comes with its changes, before it sends anything. */
  effect(box: BoxId, effect: Effect): void {
    if (effect.kind === 'send') this.send(box, JSON.parse(effect.message) as PaxosMessage);
    if (effect.kind !== 'changed') return;
    const {toItself = ''} = JSON.parse(effect.fields) as {readonly toItself?: string};
    for (const [, type, number] of toItself.matchAll(/(Promised|Accepted) (\d+)/g)) {
      const ballot = Number(number);
      if (this.attempts.get(box)?.ballot !== ballot && type === 'Promised') this.start(box, ballot);
      this.hear(box, box, type === 'Promised' ? {type, ballot, accepted: null}
        : {type: 'Accepted', ballot});
    }
  }

  crashed(box: BoxId): void {
    this.attempts.delete(box);
    this.told.delete(box);
    this.refused.delete(box);
  }

  /** The functions that make a proposer ask for its value: a refusal may have kept it from that. */
  functionsBeforeAccept(proposer: BoxId): readonly string[] {
    return [
      'receivePromised', 'startBallot', ...this.refused.has(proposer) ? ['receiveRefused'] : [],
    ];
  }

  /** @param waiting servers that have learned nothing. */
  missing(waiting: readonly BoxId[]): MissingStep | undefined {
    for (const who of waiting) {
      const value = this.told.get(who);
      if (value !== undefined) {
        return {who, what: `was told to learn "${value}", and did not`, functions: ['handleLearn']};
      }
    }
    return waiting.map(who => this.missingOf(who)).find(step => step !== undefined);
  }

  private missingOf(who: BoxId): MissingStep | undefined {
    const attempt = this.attempts.get(who);
    if (attempt === undefined) return undefined;
    const {ballot, promises, accepts, refusedFor, isFirst, hasAsked, hasTold} = attempt;
    if (this.isMajority(accepts) && !hasTold) {
      return {
        who, functions: ['receiveAccepted'],
        what: `sent no Learn, though a majority has accepted the value of its ballot ${ballot}`,
      };
    }
    if (this.isMajority(promises) && !hasAsked) {
      return {
        who, what: `sent no Accept, though a majority takes part in its ballot ${ballot}`,
        functions: this.functionsBeforeAccept(who),
      };
    }
    if (this.retries) {
      const what = isFirst ? `started no ballot after ballot ${ballot}, which failed`
        : `gave none of its ballots enough time, up to ballot ${ballot}`;
      return {who, what, functions: ['retryAfterMs']};
    }
    if (refusedFor.size === 0 || hasAsked) return undefined;
    return {
      who, what: `was refused in ballot ${ballot}, because of ballot ${Math.max(...refusedFor)}`,
      functions: ['receiveRefused', 'startBallot'],
    };
  }

  private start(box: BoxId, ballot: number): void {
    this.attempts.set(box, {
      ballot, promises: new Set(), accepts: new Set(), refusedFor: new Set(),
      isFirst: !this.attempts.has(box), hasAsked: false, hasTold: false,
    });
  }

  private hear(box: BoxId, from: BoxId, message: PaxosMessage): void {
    const attempt = this.attempts.get(box);
    if (!('ballot' in message) || message.ballot !== attempt?.ballot) return;
    if (message.type === 'Promised') attempt.promises.add(from);
    if (message.type === 'Accepted') attempt.accepts.add(from);
    if (message.type !== 'Refused') return;
    attempt.refusedFor.add(message.promised);
    this.refused.add(box);
  }

  private send(box: BoxId, message: PaxosMessage): void {
    if (message.type === 'Prepare' && this.attempts.get(box)?.ballot !== message.ballot) {
      this.start(box, message.ballot);
    }
    const attempt = this.attempts.get(box);
    if (message.type === 'Learn') this.told.set(box, message.value);
    if (attempt === undefined) return;
    if (message.type === 'Accept') attempt.hasAsked = true;
    if (message.type === 'Learn') attempt.hasTold = true;
  }

  private isMajority({size}: ReadonlySet<BoxId>): boolean {
    return size > this.servers.length / 2;
  }
}
