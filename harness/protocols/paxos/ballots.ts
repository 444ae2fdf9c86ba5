/**
 * What has become of each ballot, as the messages tell it, and which value is chosen.
 *
 * Promises: says what happened, and never whether it may.
 * Read next: paxos-rules.ts, which judges it.
 */
import type {BoxId} from '../../host/box';

export interface Done {
  readonly ballot: number;
  readonly atMs: number;
  /** How often its server had crashed before. */
  readonly crashes: number;
}

export interface Ballot {
  readonly number: number;
  /** What its proposer asks for, once it does. */
  value?: string;
  /** When it began to ask. */
  asked?: Done;
  /** Whose promises its proposer has, each with what it had accepted before. */
  readonly promises: Map<BoxId, number | null>;
  /** Who has accepted its value, and when. */
  readonly accepts: Map<BoxId, number>;
}

/** What an acceptor has told others, in all its lives. */
export interface Acceptor {
  /** The latest ballot that it has promised itself to; to accept its value is a promise, too. */
  promised: Done & {readonly byAccepting?: boolean};
  /** The latest in which it has accepted a value. */
  accepted: Done;
  /** The ballot of the proposal that it had accepted, or 0, by the ballot that it promised. */
  readonly told: Map<number, number>;
  crashes: number;
  crashedAtMs: number;
}

/** A server said that it knows which value is chosen. */
export interface Learned {
  readonly by: BoxId;
  readonly value: string;
  readonly atMs: number;
}

const NEVER: Done = {ballot: 0, atMs: 0, crashes: 0};

export class Ballots {
  private readonly ballots = new Map<number, Ballot>();
  private readonly acceptors = new Map<BoxId, Acceptor>();
  /** Proposers that have heard a refusal since they started. */
  readonly refused = new Set<BoxId>();

  constructor(readonly servers: readonly BoxId[]) {}

  get(number: number): Ballot {
    let ballot = this.ballots.get(number);
    if (ballot === undefined) {
      ballot = {number, promises: new Map(), accepts: new Map()};
      this.ballots.set(number, ballot);
    }
    return ballot;
  }

  acceptor(id: BoxId): Acceptor {
    let acceptor = this.acceptors.get(id);
    if (acceptor === undefined) {
      acceptor = {
        promised: NEVER, accepted: NEVER, told: new Map(), crashes: 0, crashedAtMs: 0,
      };
      this.acceptors.set(id, acceptor);
    }
    return acceptor;
  }

  get all(): readonly Ballot[] {
    return [...this.ballots.values()].sort((a, b) => a.number - b.number);
  }

  isMajority(count: number): boolean {
    return count > this.servers.length / 2;
  }

  /** The first ballot whose value a majority has accepted. */
  get chosen(): Ballot | undefined {
    return this.all.find(({value, accepts}) =>
      value !== undefined && this.isMajority(accepts.size));
  }

  /**
   * True if some majority of a ballot's promises allows this value. A proposer need not use all
   * that reached it, because the network could have lost the others.
   */
  isJustified({promises}: Ballot, value: string): boolean {
    const reported = [...promises.values()].map(accepted => accepted ?? 0);
    return reported.some(latest => {
      if (latest > 0 && this.get(latest).value !== value) return false;
      return this.isMajority(reported.filter(other => other <= latest).length);
    });
  }

  /** Of the proposals that the promises for a ballot tell of, the latest. */
  latestReported(ballot: Ballot): {readonly by: BoxId; readonly ballot: Ballot} | undefined {
    const reported = [...ballot.promises].flatMap(([by, accepted]) =>
      accepted === null ? [] : [{by, ballot: this.get(accepted)}]);
    return reported.sort((a, b) => b.ballot.number - a.ballot.number)[0];
  }
}
