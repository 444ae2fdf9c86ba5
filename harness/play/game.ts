/**
 * The ways that a person has tried, as a tree: every state can be gone back to, and another way
 * taken from there.
 *
 * Promises: a state is reached by its acts from the beginning, in a new world, so it is always what
 * it was; with other code it may be another one, and says so.
 * Read next: live-run.ts; play-server.ts.
 */
import {readActs} from '../protocols';
import {serversIn, writeAct} from '../stories/story';
import type {AnyAct, Story} from '../stories/story';
import {LiveRun} from './live-run';
import type {LiveOptions, Played} from './live-run';
import type {Instant, RunBefore} from './run-before';

export interface Place {
  readonly id: number;
  readonly parent: Place | undefined;
  /** What led here from the parent; absent at the beginning, and where a run went by itself. */
  readonly act?: AnyAct;
  /** Of a run that is gone through: what happened last. */
  readonly instant?: Instant;
  readonly next: Place[];
  /** What a story says of it. */
  remark?: string;
  /** What was to be seen when somebody was here last, as text. */
  seen?: string;
  /** Whether a rule broke here. */
  isBroken?: boolean;
  /** Whether other code came to another state here than the code before. */
  isOther?: boolean;
}

export class Game {
  readonly beginning: Place = {id: 0, parent: undefined, next: []};
  here: Place = this.beginning;
  /** Where the person wants to be: code that stops earlier may be mended. */
  private wanted: Place = this.beginning;
  private readonly places: Place[] = [this.beginning];
  private run: LiveRun | undefined;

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
    for (const instant of before?.instants ?? []) place = game.add(place, {instant});
    for (const [n, act] of story.acts.entries()) {
      place = game.placeBehind(place, act);
      const remark = story.remarks?.[n];
      if (remark !== undefined) place.remark = remark;
    }
    const first = story.remarks?.[-1];
    if (first !== undefined) game.beginning.remark = first;
    await game.goTo(0);
    return game;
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

  /** Says why an act would be passed over here: 'as S1 is down'. Asking changes nothing. */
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

  /** Shows the last states of the way, one after the other, and comes back. */
  async walk(most: number, show: (game: Game) => void): Promise<void> {
    const {here} = this;
    const way = [this.beginning, ...this.wayTo(), ...this.ahead].slice(-most);
    await this.goTo(way[0]!.id);
    show(this);
    for (const place of way.slice(1)) {
      if (this.now.ended !== undefined) break;
      if (place.act === undefined) await this.goTo(place.id);
      else {
        await this.run!.play(place.act);
        this.arrive(place);
      }
      show(this);
    }
    await this.goTo(here.id);
  }

  /** The same way with other code, as far as it goes. */
  async playAgain(options: LiveOptions): Promise<void> {
    this.options = options;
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
    const seen = JSON.stringify([moment.servers, moment.mail]);
    place.isOther = place.seen !== undefined && place.seen !== seen;
    place.isBroken = ended !== undefined || broken?.isNew === true;
    place.seen = seen;
    this.here = place;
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
