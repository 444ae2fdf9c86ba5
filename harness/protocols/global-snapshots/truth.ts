/**
 * What really happened: which tokens each server has, and what each snapshot must hold.
 *
 * It follows messages and calls alone, and believes no word of a server. A snapshot reaches a
 * server where it begins, and else with the first marker; that moment is the server's cut.
 * Promises: links keep their order, so the oldest message that was sent is the next to arrive.
 * Read next: rules.ts, which holds servers against it.
 */
import type {Part} from '#solution/global-snapshots/snapshots';
import {LinkCounts} from '../../guests/global-snapshots/links';
import type {BoxId} from '../../host/box';
import {placeOf, serversOf} from './topology';
import type {Topology} from './topology';

export interface TokensSent {
  readonly count: number;
  readonly sentAtMs: number;
  arrivedAtMs?: number;
}

/** What a snapshot is to one server, from its cut on. */
export interface Cut {
  readonly atMs: number;
  /** Whose marker was the first; null where the snapshot began. */
  readonly by: BoxId | null;
  readonly tokens: number;
  /** What came on each link after the cut, and before the link's marker. */
  readonly underWay: ReadonlyMap<BoxId, TokensSent[]>;
  readonly markersFrom: Set<BoxId>;
  readonly markersTo: Set<BoxId>;
  /** What the server handed over. */
  part?: Part;
}

export class Truth {
  /** By name, in the order in which they began; and by server. */
  readonly snapshots = new Map<string, Map<BoxId, Cut>>();
  readonly servers: readonly BoxId[];
  /** Of messages, by 'S1 S2': their link. */
  readonly counts = new LinkCounts();
  /** Whether a snapshot ever began while another one was being taken. */
  hadMany = false;
  /** The snapshot that a failure is about. */
  blamed: string | undefined;
  private readonly tokens: Map<BoxId, number>;
  private readonly links = new Map<string, TokensSent[]>();

  constructor(readonly topology: Topology) {
    this.servers = serversOf(topology);
    this.tokens = new Map(Object.entries(topology.tokens));
  }

  tokensOf(server: BoxId): number {
    return this.tokens.get(server) ?? 0;
  }

  cutOf(snapshot: string, server: BoxId): Cut | undefined {
    return this.snapshots.get(snapshot)?.get(server);
  }

  /** All tokens that were ever sent over a link, the oldest first. */
  sentOver(from: BoxId, to: BoxId): readonly TokensSent[] {
    return this.links.get(`${from} ${to}`) ?? [];
  }

  sendTokens(from: BoxId, to: BoxId, sent: TokensSent): void {
    this.tokens.set(from, this.tokensOf(from) - sent.count);
    this.links.set(`${from} ${to}`, [...this.sentOver(from, to), sent]);
  }

  receiveTokens(from: BoxId, to: BoxId, atMs: number): void {
    const sent = this.sentOver(from, to).find(({arrivedAtMs}) => arrivedAtMs === undefined);
    if (sent === undefined) throw new Error(`${to} got tokens that ${from} did not send`);
    sent.arrivedAtMs = atMs;
    this.tokens.set(to, this.tokensOf(to) + sent.count);
    for (const cuts of this.snapshots.values()) {
      const cut = cuts.get(to);
      if (cut?.markersFrom.has(from) === false) cut.underWay.get(from)?.push(sent);
    }
  }

  /** Where it has been already, nothing happens. */
  startSnapshot(snapshot: string, server: BoxId, atMs: number): void {
    this.hadMany ||= this.unfinished.length > 0;
    if (!this.snapshots.has(snapshot)) this.snapshots.set(snapshot, new Map());
    if (this.cutOf(snapshot, server) === undefined) {
      this.reach(snapshot, server, {by: null, atMs});
    }
  }

  receiveMarker(snapshot: string, link: {from: BoxId; to: BoxId}, atMs: number): void {
    const {from, to} = link;
    const cut = this.cutOf(snapshot, to) ?? this.reach(snapshot, to, {by: from, atMs});
    cut.markersFrom.add(from);
  }

  private reach(
    snapshot: string, server: BoxId, {by, atMs}: Pick<Cut, 'by' | 'atMs'>,
  ): Cut {
    const {linksFrom} = placeOf(this.topology, server);
    const cut: Cut = {
      by, atMs, tokens: this.tokensOf(server), markersFrom: new Set(), markersTo: new Set(),
      underWay: new Map(linksFrom.map(from => [from, []])),
    };
    this.snapshots.get(snapshot)?.set(server, cut);
    return cut;
  }

  /** What a server added to the last snapshot before this one, if it was the only one then. */
  partBefore(snapshot: string, server: BoxId): Part | undefined {
    const names = [...this.snapshots.keys()];
    const before = names[names.indexOf(snapshot) - 1];
    return this.hadMany || before === undefined ? undefined : this.cutOf(before, server)?.part;
  }

  /** Snapshots to which a server has not added its part. */
  get unfinished(): readonly string[] {
    return [...this.snapshots].filter(([, cuts]) =>
      this.servers.some(server => cuts.get(server)?.part === undefined)).map(([name]) => name);
  }

  /** What a server still has to do for a snapshot. */
  stateOf(snapshot: string, server: BoxId): string {
    const cut = this.cutOf(snapshot, server);
    if (cut === undefined) return '-';
    if (cut.part !== undefined) return 'complete';
    const missing = [...cut.underWay.keys()].filter(from => !cut.markersFrom.has(from));
    return missing.length === 0 ? 'has all markers' : `waits for ${missing.join(', ')}`;
  }

  /** The same as a sentence, with the reason. */
  whatDid(snapshot: string, server: BoxId): string {
    const cut = this.cutOf(snapshot, server);
    if (cut === undefined) return 'never got a marker';
    if (cut.part !== undefined) return 'finished its part';
    const missing = [...cut.underWay.keys()].filter(from => !cut.markersFrom.has(from));
    if (cut.underWay.size === 0) return 'has no marker to wait for, but did not finish its part';
    if (missing.length === 0) return 'got a marker on each link, but did not finish its part';
    return `waits for a marker from ${missing.join(' and ')}, which sent none`;
  }
}
