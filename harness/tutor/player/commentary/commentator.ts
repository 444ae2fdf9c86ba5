/**
 * Follows a run of Raft for a newcomer: a sentence for each event that matters, and the client.
 *
 * Promises: each event is read once, however long the run grows.
 * Read next: sentences.ts; extras/site/engine/watched-run.ts.
 */
import {stateAt} from '../../../feedback/picture/frame';
import type {Errand} from '../../../feedback/picture/ring-client';
import {ARRIVED, lastReached} from '../../../feedback/picture/timeline';
import type {DrawnEntry, DrawnFlight, Timeline} from '../../../feedback/picture/timeline';
import {MODEL_RULES} from '../../play/model/rules';
import {describeLinks} from './link-sentence';
import {describeChange, listNames, writtenEntry} from './sentences';
import type {Deed} from './sentences';
import {isNoOp, newlyCommitted} from './server-change';
import type {ServerChange} from './server-change';
import {WriteTimer} from './write-timer';
import type {WriteWait} from './write-timer';

const SENTENCES_SHOWN = 4;
const CONFIRMED_SHOWN = 30;
/** A leader's heartbeats are told once, after this much time without news. */
const QUIET_MS = 40;

export interface Sentence {
  readonly atMs: number;
  readonly text: string;
}

/** A server has gone against a rule of the model. */
export interface Breach extends Sentence {
  readonly rule: string;
}

interface DatedErrand extends Errand {
  readonly atMs: number;
  readonly event: number;
  readonly term: number;
}

/** Each list holds the latest items up to one time, oldest first. */
export interface Commentary {
  readonly sentences: readonly Sentence[];
  /** A leader has told the client that these entries are safe. */
  readonly confirmed: readonly DrawnEntry[];
  readonly errand?: DatedErrand;
  /** Only a run with the student's own timers has this. */
  readonly wait?: WriteWait;
  /** This has the first breach of each rule. */
  readonly breaches: readonly Breach[];
}

interface Told {
  atMs: number;
  text: string;
  readonly deed?: Deed;
  readonly servers?: string[];
  readonly isAboutLinks?: true;
}

export class Commentator {
  private readonly told: Told[] = [];
  private readonly confirmed: {readonly atMs: number; readonly entry: DrawnEntry}[] = [];
  private readonly confirmedEntries = new Set<DrawnEntry>();
  private readonly errands: DatedErrand[] = [];
  private readonly breaches: Breach[] = [];
  private readonly taken = {events: 0, flights: 0, cuts: 0};
  private underWay: readonly DrawnFlight[] = [];
  private lastWrite: DrawnEntry | undefined;
  private heartbeatTerm: number | undefined;
  private readonly waits: WriteWait[] = [];
  private readonly writeTimer: WriteTimer | undefined;

  /** @param timesWrites also tells how long a leader keeps a write before it sends it. */
  constructor({timesWrites = false} = {}) {
    this.writeTimer = timesWrites ? new WriteTimer() : undefined;
  }

  /** @param timeline the whole run, with all events that earlier calls have seen. */
  update(timeline: Timeline): this {
    for (; this.taken.events < timeline.events.length; this.taken.events++) {
      this.takeEvent(timeline, this.taken.events);
    }
    return this;
  }

  at(atMs: number): Commentary {
    const latest = <Item extends {readonly atMs: number}>(items: Item[], count: number): Item[] => {
      const end = lastReached(items, item => item.atMs <= atMs) + 1;
      return items.slice(Math.max(0, end - count), end);
    };
    const [errand] = latest(this.errands, 1);
    const [wait] = latest(this.waits, 1);
    return {
      sentences: latest(this.told, SENTENCES_SHOWN).map(({atMs, text}) => ({atMs, text})),
      confirmed: latest(this.confirmed, CONFIRMED_SHOWN).map(({entry}) => entry),
      breaches: latest(this.breaches, Infinity),
      ...errand === undefined ? {} : {errand},
      ...wait === undefined ? {} : {wait},
    };
  }

  private takeEvent(timeline: Timeline, event: number): void {
    const {atMs, box: server, cause} = timeline.events[event]!;
    const sent = this.takeFlights(timeline, event);
    const ended = this.underWay.filter(flight => flight.end?.event === event);
    this.underWay = this.underWay.filter(flight => (flight.end?.event ?? Infinity) > event);
    this.tellLinks(timeline, event);
    this.tellAct(cause, ended, atMs);
    const box = timeline.boxes.find(({name}) => name === server);
    if (box === undefined) return;
    const received = ended.find(({to, end}) => to === server && end!.fate === ARRIVED);
    const answer = sent.find(({to, look}) => to === received?.from && look === 'answer');
    const before = stateAt(box, event - 1);
    const change = {timeline, event, server, before, after: stateAt(box, event), received, answer};
    for (const deed of describeChange(change)) this.tellDeed(server, deed, atMs);
    this.followClient(change, atMs);
    this.tellWait(server, this.writeTimer?.follow(change, sent));
    if (sent[0]?.look === 'heartbeat') this.tellHeartbeats(change, atMs);
  }

  private takeFlights({flights}: Timeline, event: number): readonly DrawnFlight[] {
    const sent: DrawnFlight[] = [];
    while ((flights[this.taken.flights]?.sentEvent ?? Infinity) <= event) {
      sent.push(flights[this.taken.flights++]!);
    }
    this.underWay = this.underWay.concat(sent);
    return sent;
  }

  /** One move may cut several links, a millisecond apart. */
  private tellLinks({cuts, boxes, events}: Timeline, event: number): void {
    for (; (cuts[this.taken.cuts]?.event ?? Infinity) <= event; this.taken.cuts++) {
      const {atMs} = events[event]!;
      const last = this.told.at(-1);
      if (last?.isAboutLinks === true && last.atMs >= atMs - 1) this.told.pop();
      const text = describeLinks(boxes.map(box => box.name), cuts[this.taken.cuts]!);
      this.told.push({atMs, text, isAboutLinks: true});
    }
  }

  private tellAct(cause: string, ended: readonly DrawnFlight[], atMs: number): void {
    const [, position, name] = /^switch (on|off) (.+)/.exec(cause) ?? [];
    const rule = MODEL_RULES.find(found => found.name === name);
    if (rule !== undefined) {
      this.told.push({atMs, text: `From now on, the rule “${rule.label}” is ${position}.`});
    }
    const [lost] = ended;
    if (lost === undefined || !/^lose S/.test(cause)) return;
    this.told.push({atMs, text: `The message from ${lost.from} to ${lost.to} is lost.`});
  }

  private tellDeed(server: string, deed: Deed, atMs: number): void {
    const text = `${server} ${deed.singular}.`;
    const {breaks: rule} = deed;
    if (rule !== undefined && this.breaches.every(breach => breach.rule !== rule)) {
      this.breaches.push({atMs, text, rule});
    }
    const twin = this.told.slice(-SENTENCES_SHOWN)
      .find(other => other.atMs === atMs && other.deed?.singular === deed.singular);
    if (twin?.servers?.includes(server) === true) return;
    if (twin === undefined || deed.plural === undefined) {
      this.told.push({atMs, text, deed, servers: [server]});
      return;
    }
    twin.servers!.push(server);
    twin.text = `${listNames(twin.servers!.toSorted())} ${deed.plural}.`;
  }

  private tellWait(server: string, wait: WriteWait | undefined): void {
    if (wait === undefined) return;
    this.waits.push(wait);
    const {atMs, write, waitedMs, isForTimer} = wait;
    if (!isForTimer) return;
    const text = `${server} sends ${write} only now, when its timer fires. ` +
      `The write has waited ${waitedMs} ms.`;
    this.told.push({atMs, text});
  }

  private tellHeartbeats({server, after}: ServerChange, atMs: number): void {
    const isQuiet = atMs - (this.told.at(-1)?.atMs ?? 0) >= QUIET_MS;
    if (!isQuiet || this.heartbeatTerm === after.term) return;
    this.heartbeatTerm = after.term;
    const text = `${server} keeps sending heartbeats. ` +
      'A follower in its term that gets them does not time out.';
    this.told.push({atMs, text});
  }

  private followClient(change: ServerChange, atMs: number): void {
    const {server, event, after} = change;
    const dated = {atMs, event, server, term: after.term ?? 0};
    const written = writtenEntry(change);
    if (written !== undefined) {
      this.lastWrite = written;
      this.errands.push({...dated, text: written.text, isConfirmed: false});
    }
    if (after.look !== 'leading') return;
    for (const entry of newlyCommitted(change)) {
      if (isNoOp(entry) || this.confirmedEntries.has(entry)) continue;
      this.confirmedEntries.add(entry);
      this.confirmed.push({atMs, entry});
      if (entry !== this.lastWrite) continue;
      this.errands.push({...dated, text: entry.text, isConfirmed: true});
    }
  }
}
