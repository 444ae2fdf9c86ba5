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

const ONE_MARKER = 'At its cut, a server sends this snapshot\'s marker once to each server in ' +
  'linksTo. Later markers of the same snapshot make it send no more.';
const TOO_EARLY = 'A link in linksFrom has not brought this snapshot\'s marker yet, so tokens ' +
  'may still be under way on it.';
const IS_COMPLETE = 'Every link in linksFrom has brought this snapshot\'s marker, so the part is ' +
  'complete. Call finish once for it.';
const NO_LINKS = 'No marker can arrive, so the part is complete at once. Call finish once for it.';
const AT_THE_CUT = 'A part holds the tokens that the server had at this snapshot\'s cut. Tokens ' +
  'that leave or arrive later do not change that number.';
const UNDER_WAY = 'A link\'s list holds the messages that came over it after this snapshot\'s ' +
  'cut and before its marker, the oldest first.';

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
      sendMarker: (to, snapshot) => {
        run.count('calls of server.sendMarker');
        this.markers.push({to, snapshot});
      },
      finish: (snapshot, part) => {
        run.count('calls of server.finish');
        this.parts.push({snapshot, part: structuredClone(part)});
      },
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
    this.run.note(`S1 sends ${count} tokens`);
    this.server.tokens -= count;
  }

  /** @param receivers are sorted. */
  expectMarkers(snapshot: string, receivers: readonly string[]): void {
    const sentTo = this.markers.filter(marker => marker.snapshot === snapshot).map(({to}) => to);
    const name = `the list of receivers of marker ${snapshot}`;
    this.run.expect(name, sentTo.sort(), receivers, ONE_MARKER);
  }

  expectUnfinished(snapshot: string): void {
    this.expectFinishCalls(snapshot, 0, TOO_EARLY);
  }

  /** Checks that `finish` was called once, and returns its part. */
  async expectFinished(snapshot: string): Promise<Snapshots.Part> {
    if (this.partsOf(snapshot).length === 0) {
      this.run.hasWaited = true;
      await new Promise(resolve => setTimeout(resolve, FINISH_MS_MAX));
    }
    const why = this.server.linksFrom.length === 0 ? NO_LINKS : IS_COMPLETE;
    this.expectFinishCalls(snapshot, 1, why);
    return this.partsOf(snapshot)[0]!;
  }

  /** A link that `underWay` leaves out must have carried nothing. */
  async expectPart(snapshot: string, {tokens, underWay}: Partial<Snapshots.Part>): Promise<void> {
    const part = await this.expectFinished(snapshot);
    if (tokens !== undefined) {
      this.run.expect(`tokens in part ${snapshot}`, part?.tokens, tokens, AT_THE_CUT);
    }
    for (const link of underWay === undefined ? [] : this.server.linksFrom) {
      const expected = underWay![link] ?? oneOf([], undefined);
      const name = `underWay.${link} in part ${snapshot}`;
      this.run.expect(name, part?.underWay?.[link], expected, UNDER_WAY);
    }
  }

  private partsOf(snapshot: string): readonly Snapshots.Part[] {
    return this.parts.filter(one => one.snapshot === snapshot).map(({part}) => part);
  }

  private expectFinishCalls(snapshot: string, count: number, why: string): void {
    const name = `the number of calls of finish for ${snapshot}`;
    this.run.expect(name, this.partsOf(snapshot).length, count, why);
  }
}
