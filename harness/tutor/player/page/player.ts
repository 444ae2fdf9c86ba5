/**
 * The player of lectures, demonstrations, failed runs and the live cluster.
 *
 * It holds a stack of shows, and plays the top one. "Take over" puts a live cluster on top of a
 * recording, and going back removes it again.
 * Promises: a player touches nothing outside its root, so a page can have several.
 * Read next: transport.ts; board.ts; small-player.ts and extras/site/page/player/large-player.ts.
 */
import {Playback} from '../../../feedback/picture/playback';
import type {Screen} from '../../../feedback/picture/playback';
import type {ClusterLink, LiveCommand, LiveFrame} from '../live-commands';
import {Board} from './board';
import {FilmShow} from './film-show';
import {LiveShow} from './live-show';
import type {CommandMaker} from './live-show';
import {MOVES} from './moves';
import type {Move} from './moves';
import {Popup} from './popup';
import {RingMenu} from './ring-menu';
import type {TouchedCluster} from './ring-menu';
import type {Scene, Show} from './scene';
import {Transport} from './transport';

/** The ring is drawn at each frame, and the rest of the player at every so many. */
const FRAMES_PER_DRAWING = 6;
const REMARK_MS = 6000;
const TAKEN_OVER = 'The cluster is yours. Choose a server, or let time pass and see what happens.';
const NO_MODEL = 'This run cannot be taken over. The live cluster has only the core of Raft.';

/** Starts a live cluster of the model. Only the site has one. */
export type ModelConnector = () => Promise<ClusterLink>;

export interface PlayerListeners {
  onDraw?(scene: Scene): void;
  onFrame?(frame: LiveFrame, command: LiveCommand): void;
  /** The player shows a trouble as a passing remark, unless the page takes it here. */
  onTrouble?(message: string): void;
}

export class Player implements Screen, TouchedCluster {
  readonly shows: Show[] = [];
  readonly playback: Playback = new Playback(this);
  readonly board = new Board(id => this.part(id));
  readonly popup: Popup;
  readonly ringMenu: RingMenu;
  readonly transport: Transport;
  private readonly ending = new AbortController();
  private readonly resizes = new ResizeObserver(() => this.draw());
  private spareModel: Promise<ClusterLink> | undefined;
  private undrawnFrames = 0;
  private hasUsedSpare = false;
  private remarkTimer = 0;

  constructor(
    private readonly root: Document | ShadowRoot, private readonly listeners: PlayerListeners,
    private readonly connectToModel: ModelConnector = () => Promise.reject(new Error(NO_MODEL)),
  ) {
    this.popup = new Popup(this.part('menu'), command => this.act(command));
    this.ringMenu = new RingMenu(this, this.ending.signal);
    this.transport = new Transport(this);
    for (const name of ['write', 'split', 'repair'] as const) {
      this.part(name).onclick = () => this.attempt(this.move(MOVES[name]));
    }
    for (const id of ['ring', 'grid']) this.resizes.observe(this.part(id));
  }

  get reel(): Show | undefined {
    return this.shows.at(-1);
  }

  get live(): LiveShow | undefined {
    return this.reel instanceof LiveShow ? this.reel : undefined;
  }

  get film(): FilmShow | undefined {
    return this.reel instanceof FilmShow ? this.reel : undefined;
  }

  get speed(): number {
    return this.ringMenu.holdsTime ? 0 : this.transport.speed;
  }

  part(id: string): HTMLElement {
    return this.root.getElementById(id)!;
  }

  draw({isMotion = false} = {}): void {
    // The recording stays in sight until the cluster that takes it over has started.
    const scene = this.reel?.scene ?? this.shows.at(-2)?.scene;
    if (scene === undefined) return;
    if (isMotion && ++this.undrawnFrames < FRAMES_PER_DRAWING) return this.board.drawMotion(scene);
    this.undrawnFrames = 0;
    this.listeners.onDraw?.(scene);
    this.transport.show(scene);
    this.board.draw(scene);
  }

  /** Shows something on top, paused. */
  push(show: Show): void {
    this.playback.pause();
    this.popup.close();
    this.shows.push(show);
    this.draw();
  }

  /** Ends the shows above the lowest so many. */
  keepShows(count: number): void {
    this.popup.close();
    for (const show of this.shows.splice(count)) show.end();
    this.part('cluster').classList.remove('busy');
    this.playback.pause();
  }

  goBack(): void {
    if (this.shows.length < 2) return;
    this.keepShows(this.shows.length - 1);
    if (this.hasUsedSpare) this.keepModelReady();
    this.hasUsedSpare = false;
  }

  /** Starts a worker ahead of time, so that a lecturer need not wait for it. */
  keepModelReady(): void {
    const spare = this.connectToModel();
    this.spareModel = spare;
    spare.catch(() => { this.spareModel = undefined; });
  }

  makeLive(link: Promise<ClusterLink> = this.takeModel(), code?: LiveShow['code']): LiveShow {
    let alarmCount = 0;
    const show: LiveShow = new LiveShow(link, {
      onFrame: (frame, command) => {
        // The logs soon agree again, and the damage could no longer be seen.
        const isAlarm = frame.alarmsMs.length > alarmCount;
        alarmCount = frame.alarmsMs.length;
        if (show !== this.reel) return;
        if (isAlarm && this.playback.isRunning && !frame.hasEnded) this.pauseAtAlarm(frame);
        this.showFrame(frame, command);
      },
      onSlow: () => this.part('cluster').classList.toggle('busy', show === this.reel),
      onError: error => {
        if (this.shows.includes(show)) this.fail(error);
      },
    }, code);
    return show;
  }

  /** Starts a cluster on top. If it cannot start, the player stays where it was. */
  async pushLive(show: LiveShow, command: LiveCommand): Promise<void> {
    this.push(show);
    try {
      await show.send(command);
    } catch (error) {
      // The visitor may have gone back already.
      if (!this.shows.includes(show)) return;
      this.keepShows(this.shows.indexOf(show));
      throw error;
    }
  }

  async takeOver(): Promise<void> {
    const {film} = this;
    if (film === undefined) return;
    const {moment} = film;
    if (moment === undefined) return this.say(NO_MODEL);
    const show = this.makeLive();
    const step = Math.floor(film.position) + 1;
    const place = film.frame.isMoving ? `between steps ${step} and ${step + 1}` : `at step ${step}`;
    show.words = {chapter: `What if? You have taken over ${place}`, opening: TAKEN_OVER};
    await this.pushLive(show, {kind: 'take over', ...moment});
  }

  async latestFrame(): Promise<LiveFrame | undefined> {
    if (this.film?.moment !== undefined) await this.takeOver();
    await this.live?.settle();
    return this.live?.frame;
  }

  act(command: LiveCommand | CommandMaker): void {
    this.attempt(this.live?.send(command));
  }

  async move({findLines, otherwise}: Move): Promise<void> {
    await this.takeOver();
    await this.live?.send(frame => {
      const lines = findLines(frame);
      if (lines.length === 0) this.say(otherwise);
      return {kind: 'act', lines};
    });
  }

  attempt(work: unknown): void {
    Promise.resolve(work).catch((error: Error) => this.fail(error));
  }

  say(remark: string): void {
    const line = this.part('remark');
    line.textContent = remark;
    clearTimeout(this.remarkTimer);
    this.remarkTimer = window.setTimeout(() => line.replaceChildren(), REMARK_MS);
  }

  destroy(): void {
    this.keepShows(0);
    this.ending.abort();
    this.resizes.disconnect();
  }

  private takeModel(): Promise<ClusterLink> {
    const {spareModel} = this;
    if (spareModel === undefined) return this.connectToModel();
    this.spareModel = undefined;
    this.hasUsedSpare = true;
    return spareModel;
  }

  private pauseAtAlarm({safety}: LiveFrame): void {
    this.playback.pause();
    if (safety.harm.length > 0) this.say('Paused at the damage.');
    else this.say('Paused at the danger. Play on to see what comes of it.');
  }

  private showFrame(frame: LiveFrame, command: LiveCommand): void {
    const {remark, hasEnded} = frame;
    this.part('cluster').classList.remove('busy');
    // A running player is drawn at the next frame anyway.
    if (!this.playback.isRunning || command.kind !== 'play') this.draw();
    this.listeners.onFrame?.(frame, command);
    if (remark === undefined) return;
    if (hasEnded) this.fail(new Error(remark));
    else this.say(remark);
  }

  private fail({message}: Error): void {
    this.playback.pause();
    if (this.listeners.onTrouble === undefined) this.say(message);
    else this.listeners.onTrouble(message);
  }
}
