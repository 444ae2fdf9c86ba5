/**
 * The ways that a person has tried, as a tree: every state can be gone back to, and another way
 * taken from there.
 *
 * Promises: a state is reached by its acts from the beginning, in a new world, so it is always what
 * it was; with other code it may be another one, and says so.
 * Read next: live-run.ts; play-server.ts.
 */
import {readActs} from '../../protocols';
import {serversIn, writeAct} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {LiveRun} from './live-run';
import type {LiveOptions, Played} from './live-run';
import type {Instant, RunBefore} from './run-before';

export interface Place {
  readonly id: number;
  parent: Place | undefined;
  /** What led here from the parent; absent at the beginning, and where a run went by itself. */
  act?: AnyAct;
  /** Of a run that is gone through: what happened last. */
  readonly instant?: Instant;
  readonly next: Place[];
  /** Its virtual time, once a run has been here. */
  atMs?: number;
  /** Whether it belongs to the story or the run that the game began with. */
  isGiven?: boolean;
  /** The place in a second ending at which a lecture goes on after this one. */
  continuesAt?: Place;
  /** What a story says of it. */
  remark?: string;
  /** What was to be seen when somebody was here last, as text. */
  seen?: string;
  /** Whether a rule broke here. */
  isBroken?: boolean;
  /** Whether other code came to another state here than the code before. */
  isOther?: boolean;
}

/** A run by itself is one line of the story up to this length, and then it pauses. */
export const RUN_MS_MAX = 60_000;
/** Two states are compared by their servers and their latest messages. */
const MESSAGES_COMPARED = 200;

export class Game {
  readonly beginning: Place = {id: 0, parent: undefined, next: []};
  here: Place = this.beginning;
  /** The last places of a lecture's two endings. Empty if it has one. */
  endings: readonly Place[] = [];
  /** Where the person wants to be: code that stops earlier may be mended. */
  private wanted: Place = this.beginning;
  private readonly places: Place[] = [this.beginning];
  private run: LiveRun | undefined;
  /** The end of a way, as it was when a run last got there. */
  private wayEnd: {readonly place: Place; readonly played: Played} | undefined;

  private constructor(
    private readonly story: Story<AnyAct>, private options: LiveOptions,
    readonly before: RunBefore | undefined,
  ) {}

  /** Stands at the beginning of a story, whose acts are the way ahead. */
  static async open(
    story: Story<AnyAct>, options: LiveOptions, before?: RunBefore,
  ): Promise<Game> {
    const game = new Game(story, options, before);
    let place = game.beginning;
    for (const instant of before?.instants ?? []) {
      place = game.add(place, {instant});
      place.atMs = Math.min(instant.atMs, before!.run.outcome.virtualMs);
    }
    game.addActs(place, story);
    for (const given of game.places) given.isGiven = true;
    const first = story.remarks?.[-1];
    if (first !== undefined) game.beginning.remark = first;
    await game.goTo(0);
    return game;
  }

  /** Adds a second ending to a lecture that is still at its beginning; see lectures.ts. */
  addEnding(ending: Story<AnyAct>): void {
    const way = this.ahead;
    const fork = way.find(({remark}) => remark?.startsWith(ending.remarks?.[-1] ?? '') === true);
    if (fork === undefined) throw new Error('this ending branches off at no remark of its story');
    const places = this.addActs(fork, ending);
    for (const place of places) place.isGiven = true;
    // The first ending stays the way ahead.
    for (const {next} of [fork, ...places]) {
      const at = next.findIndex(one => way.includes(one));
      if (at !== -1) next.push(...next.splice(at, 1));
    }
    this.endings = [way.at(-1)!, places.at(-1)!];
    way.at(-1)!.continuesAt = places.find(({remark}) => remark !== undefined) ?? places.at(-1)!;
  }

  /** A story with an opening remark is a lecture: it steps from one remark to the next. */
  get isLecture(): boolean {
    return this.beginning.remark !== undefined;
  }

  /** The place that one step forward leads to. */
  get nextStop(): Place | undefined {
    const {ahead, here} = this;
    return ahead.find(place => this.isStop(place)) ?? here.continuesAt;
  }

  get previousStop(): Place | undefined {
    if (this.here === this.beginning) return undefined;
    return this.wayTo().slice(0, -1).findLast(place => this.isStop(place)) ?? this.beginning;
  }

  /** Whether a step of the page ends at a place. */
  isStop({isGiven, remark, next}: Place): boolean {
    return !this.isLecture || isGiven !== true || remark !== undefined || next.length === 0;
  }

  get now(): Played {
    if (this.run === undefined) throw new Error('this game has not begun');
    return this.run.now;
  }

  /** The acts from the beginning to a place. */
  wayTo(place: Place = this.here): readonly Place[] {
    const way: Place[] = [];
    for (let one = place; one.parent !== undefined; one = one.parent) way.push(one);
    return way.reverse();
  }

  /** The next place of the way ahead at which a server does something. */
  nextOf(server: string): Place | undefined {
    return this.ahead.find(({act, instant}) => instant?.servers.includes(server) ??
      (act !== undefined && serversIn(act).includes(server)));
  }

  /** The way behind this place: where somebody went last. */
  get ahead(): readonly Place[] {
    const ahead: Place[] = [];
    for (let place = this.here.next.at(-1); place !== undefined; place = place.next.at(-1)) {
      ahead.push(place);
    }
    return ahead;
  }

  /** What has happened up to here, as a story. */
  get told(): Story<AnyAct> {
    const way = this.wayTo();
    const remarks = Object.fromEntries([this.beginning, ...way].flatMap(({remark}, n) =>
      remark === undefined ? [] : [[n - 1, remark]]));
    return {...this.story, acts: way.flatMap(({act}) => act ?? []), remarks};
  }

  /** An act as a line of a story says it. @throws UnreadableStory */
  async playLine(line: string): Promise<void> {
    const [act] = readActs(line, this.story.servers);
    if (act !== undefined) await this.play(act);
  }

  /** Says why an act would be passed over here: 'because S1 is down'. Asking changes nothing. */
  whyImpossible(act: AnyAct): string | undefined {
    return this.run?.whyImpossible(act);
  }

  async play(act: AnyAct): Promise<void> {
    if (this.now.ended !== undefined) return;
    const place = this.placeBehind(this.here, act);
    // The way that was taken last is the way ahead.
    const {next} = this.here;
    next.push(...next.splice(next.indexOf(place), 1));
    await this.run!.play(act);
    this.arrive(place);
    this.wanted = place;
  }

  /** Lets the cluster run on. Pieces that follow each other become one act. */
  async runFor(ms: number): Promise<void> {
    const {here, here: {act}} = this;
    const isLonger = act?.kind === 'run' && act.ms < RUN_MS_MAX && here.next.length === 0 &&
      here.isGiven !== true && here.isBroken !== true;
    if (!isLonger) return this.play({kind: 'run', ms});
    await this.run!.play({kind: 'run', ms});
    here.act = {kind: 'run', ms: act.ms + ms};
    delete here.seen;
    this.arrive(here);
  }

  /** Goes to the next stop. The acts on the way are played in the world as it is. */
  async stepOn(): Promise<void> {
    const {nextStop: stop, ahead} = this;
    if (stop === undefined) return;
    const way = ahead.slice(0, ahead.indexOf(stop) + 1);
    if (way.length === 0 || way.some(({act}) => act === undefined)) return this.goTo(stop.id);
    for (const {act} of way) await this.play(act!);
  }

  /** Goes to a time on the way. A run by itself is split there, and any other act is finished. */
  async goToTime(atMs: number): Promise<void> {
    await this.endOfWay();
    const way = [this.beginning, ...this.wayTo(), ...this.ahead];
    const place = way.find(one => (one.atMs ?? Infinity) >= atMs) ?? way.at(-1)!;
    const {act, instant, parent} = place;
    const earlyMs = (place.atMs ?? atMs) - atMs;
    if (parent === undefined || earlyMs <= 0) return this.goTo(place.id);
    if (act?.kind !== 'run') return this.goTo(instant === undefined ? place.id : parent.id);
    const middle = this.add(parent, {act: {kind: 'run', ms: act.ms - earlyMs}});
    parent.next.splice(parent.next.indexOf(place), 1);
    middle.next.push(Object.assign(place, {parent: middle, act: {kind: 'run', ms: earlyMs}}));
    return this.goTo(middle.id);
  }

  /** Plays the way ahead in a world of its own, so that a page can show the whole run. */
  async endOfWay(): Promise<Played> {
    const last = this.ahead.at(-1);
    if (last === undefined) return this.now;
    if (this.wayEnd?.place !== last) this.wayEnd = {place: last, played: await this.preview(last)};
    return this.wayEnd.played;
  }

  /** The state at a place. The game stays where it is. */
  async preview(place: Place): Promise<Played> {
    const way = this.wayTo(place);
    const from = way.findLast(({instant}) => instant !== undefined) ?? this.beginning;
    const run = await this.begin(from);
    for (const one of way.slice(way.indexOf(from) + 1)) {
      if (run.now.ended === undefined) one.atMs = (await run.play(one.act!)).moment.atMs;
    }
    run.end();
    return run.now;
  }

  /** Unknown places are passed over. */
  async goTo(id: number): Promise<void> {
    const place = this.places[id];
    if (place === undefined) return;
    this.wanted = place;
    this.run?.end();
    const way = this.wayTo(place);
    const from = way.findLast(({instant}) => instant !== undefined) ?? this.beginning;
    this.run = await this.begin(from);
    this.arrive(from);
    for (const one of way.slice(way.indexOf(from) + 1)) {
      if (this.now.ended !== undefined) return;
      await this.run.play(one.act!);
      this.arrive(one);
    }
  }

  /** The same way with other code, as far as it goes. */
  async playAgain(options: LiveOptions): Promise<void> {
    this.options = options;
    this.wayEnd = undefined;
    await this.goTo(this.wanted.id);
  }

  private begin({instant}: Place): Promise<LiveRun> {
    const {story, options, before} = this;
    if (before === undefined) return LiveRun.begin(story, options);
    const {definition, told} = before;
    return LiveRun.begin(story, options, {definition, told, atMs: instant?.atMs ?? 0});
  }

  private arrive(place: Place): void {
    const {moment, ended, broken} = this.now;
    const seen = JSON.stringify([moment.servers, moment.mail.slice(-MESSAGES_COMPARED)]);
    place.isOther = place.seen !== undefined && place.seen !== seen;
    place.isBroken = ended !== undefined || broken?.isNew === true;
    place.seen = seen;
    place.atMs = moment.atMs;
    if (place.next.length === 0) this.wayEnd = {place, played: this.now};
    this.here = place;
  }

  private addActs(from: Place, {acts, remarks}: Story<AnyAct>): readonly Place[] {
    let place = from;
    return acts.map((act, n) => {
      place = this.placeBehind(place, act);
      if (remarks?.[n] !== undefined) place.remark = remarks[n];
      return place;
    });
  }

  private placeBehind(place: Place, act: AnyAct): Place {
    const text = writeAct(act);
    const known = place.next.find(one => one.act !== undefined && writeAct(one.act) === text);
    return known ?? this.add(place, {act});
  }

  private add(place: Place, how: Pick<Place, 'act' | 'instant'>): Place {
    const next: Place = {id: this.places.length, parent: place, next: [], ...how};
    this.places.push(next);
    place.next.push(next);
    return next;
  }
}
