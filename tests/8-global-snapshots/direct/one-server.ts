/**
 * One server for a direct test. It is S1, has 10 tokens, and the test plays its links.
 *
 * Read next: markers.ts.
 */
import type * as Snapshots from '#solution/global-snapshots/snapshots';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {oneOf} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';

export const FILE = 'global-snapshots/snapshots';

/** A design may call `finish` from a timer. */
const FINISH_MS_MAX = 1_000;

export interface Links {
  readonly linksFrom: readonly string[];
  readonly linksTo: readonly string[];
}

export class OneServer {
  readonly server: Snapshots.TokenServer;
  private readonly rules: typeof Snapshots;
  private readonly markers: {readonly to: string; readonly snapshot: string}[] = [];
  private readonly parts: {readonly snapshot: string; readonly part: Snapshots.Part}[] = [];

  constructor(
    private readonly run: CaseRun,
    {linksFrom, linksTo}: Links = {linksFrom: ['S2', 'S3'], linksTo: ['S2', 'S4']},
  ) {
    this.rules = run.load(FILE);
    run.given(`S1 has ${asCode({tokens: 10, linksFrom, linksTo})}`);
    this.server = run.named('server', {
      id: 'S1', tokens: 10, memory: this.rules.memoryAtFirst(),
      linksFrom: [...linksFrom], linksTo: [...linksTo],
      sendMarker: (to, snapshot) => void this.markers.push({to, snapshot}),
      finish: (snapshot, part) => void this.parts.push({snapshot, part: structuredClone(part)}),
    });
  }

  start(snapshot: string): void {
    this.run.act(`startSnapshot(${snapshot})`, () =>
      this.rules.startSnapshot(this.server, snapshot));
  }

  marker(from: string, snapshot: string): void {
    this.run.act(`receiveMarker(${from}, ${snapshot})`, () =>
      this.rules.receiveMarker(this.server, from, snapshot));
  }

  token(from: string, count: number): void {
    this.run.act(`receiveToken(${from}, ${count})`, () =>
      this.rules.receiveToken(this.server, from, count));
  }

  send(count: number): void {
    this.run.act(`S1 sends ${count} tokens`, () => {
      this.server.tokens -= count;
    });
  }

  /** @param receivers are sorted. */
  expectMarkers(snapshot: string, receivers: readonly string[]): void {
    const sentTo = this.markers.filter(marker => marker.snapshot === snapshot).map(({to}) => to);
    this.run.expect(`the list of receivers of marker ${snapshot}`, sentTo.sort(), receivers);
  }

  expectUnfinished(snapshot: string): void {
    this.expectFinishCalls(snapshot, 0);
  }

  /** Checks that `finish` was called once, and returns its part. */
  async expectFinished(snapshot: string): Promise<Snapshots.Part> {
    if (this.partsOf(snapshot).length === 0) {
      this.run.hasWaited = true;
      await new Promise(resolve => setTimeout(resolve, FINISH_MS_MAX));
    }
    this.expectFinishCalls(snapshot, 1);
    return this.partsOf(snapshot)[0]!;
  }

  /** A link that `underWay` leaves out must have carried nothing. */
  async expectPart(snapshot: string, {tokens, underWay}: Partial<Snapshots.Part>): Promise<void> {
    const part = await this.expectFinished(snapshot);
    if (tokens !== undefined) this.run.expect(`tokens in part ${snapshot}`, part?.tokens, tokens);
    for (const link of underWay === undefined ? [] : this.server.linksFrom) {
      const expected = underWay![link] ?? oneOf([], undefined);
      this.run.expect(`underWay.${link} in part ${snapshot}`, part?.underWay?.[link], expected);
    }
  }

  private partsOf(snapshot: string): readonly Snapshots.Part[] {
    return this.parts.filter(one => one.snapshot === snapshot).map(({part}) => part);
  }

  private expectFinishCalls(snapshot: string, count: number): void {
    const name = `the number of calls of finish for ${snapshot}`;
    this.run.expect(name, this.partsOf(snapshot).length, count);
  }
}
