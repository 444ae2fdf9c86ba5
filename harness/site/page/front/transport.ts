/**
 * Moves a player through time: by itself, and by the buttons, the slider and the keys.
 *
 * Promises: a paused or hidden page does no work. With reduced motion, nothing runs until the
 * visitor asks, and a run is then shown in stills.
 * Read next: scene.ts.
 */
import {STILL_MS, prefersStills} from '../../../picture/reduced-motion';
import {byId} from '../elements';
import type {Board} from './board';
import type {Player, Scene} from './scene';

/** A hidden tab draws no frames, and the cluster waits for it. */
const FRAME_MS_MAX = 100;
/** The ring is drawn at each frame, and the rest of the page this often. */
const REDRAW_MS = 120;
const DIRECTIONS_BY_KEY: Readonly<Record<string, 1 | -1>> =
  {ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1};

export interface Stage {
  readonly player: Player;
  readonly board: Board;
  readonly holdsTime: boolean;
  draw(scene: Scene): void;
}

export class Transport {
  private readonly slider = byId<HTMLInputElement>('time');
  private isRunning = false;
  private request = 0;
  private drawnAtMs = -Infinity;

  constructor(private readonly stage: Stage) {
    byId('run').onclick = () => this.toggle();
    byId('back').onclick = () => this.step(-1);
    byId('on').onclick = () => this.step(1);
    this.slider.oninput = () => {
      const value = this.slider.valueAsNumber;
      this.pause();
      stage.player.seek(value);
    };
    addEventListener('keydown', event => this.onKey(event));
    new ResizeObserver(() => this.redraw()).observe(byId('ring'));
  }

  /** Runs unless the visitor prefers reduced motion. */
  start(): void {
    this.setRunning(!prefersStills());
  }

  pause(): void {
    this.setRunning(false);
  }

  /** A running player is drawn at the next frame anyway. */
  redraw(): void {
    if (!this.isRunning) this.draw();
  }

  private toggle(): void {
    if (this.stage.player.hasEnded) this.stage.player.seek(0);
    this.setRunning(!this.isRunning);
  }

  private step(direction: 1 | -1): void {
    this.pause();
    this.stage.player.step(direction);
  }

  private setRunning(isRunning: boolean): void {
    cancelAnimationFrame(this.request);
    this.isRunning = isRunning;
    byId('run').textContent = isRunning ? 'Pause' : 'Play';
    this.draw();
    if (isRunning) this.request = requestAnimationFrame(nowMs => this.tick(nowMs, nowMs));
  }

  private tick(beforeMs: number, nowMs: number): void {
    const {player, holdsTime} = this.stage;
    if (player.hasEnded) return this.pause();
    const speed = Number(byId<HTMLSelectElement>('speed').value);
    if (!holdsTime) player.advance(speed * Math.min(FRAME_MS_MAX, nowMs - beforeMs));
    const isStill = prefersStills();
    const {scene} = player;
    if (nowMs - this.drawnAtMs >= (isStill ? STILL_MS : REDRAW_MS)) {
      this.drawnAtMs = nowMs;
      this.draw();
    } else if (!isStill && scene !== undefined) {
      this.stage.board.drawMotion(scene);
    }
    this.request = requestAnimationFrame(nextMs => this.tick(nowMs, nextMs));
  }

  private draw(): void {
    const {scene} = this.stage.player;
    if (scene === undefined) return;
    this.stage.draw(scene);
    this.slider.max = String(scene.slider.max);
    this.slider.value = String(scene.slider.value);
    this.slider.ariaValueText = scene.slider.text;
  }

  private onKey(event: KeyboardEvent): void {
    const target = event.target as Element;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.closest('select, dialog') !== null) return;
    const direction = DIRECTIONS_BY_KEY[event.key];
    const isOnControl = target.closest('button, [role=button], [role=switch]') !== null;
    if (direction !== undefined) this.step(direction);
    else if (event.key === ' ' && !isOnControl) this.toggle();
    else return;
    event.preventDefault();
  }
}
