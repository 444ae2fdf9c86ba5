/**
 * The bar below a player: its buttons, its speed, and the position and marks of its slider.
 *
 * Read next: feedback/picture/playback.ts; actions.ts.
 */
import {placeSlider} from '../../../feedback/picture/player-controls.js';
import {clamp} from '../../../feedback/picture/shapes';
import {cursorAtEvent} from '../../../feedback/picture/timeline';
import {makeTag} from './elements';
import type {FilmShow} from './film-show';
import type {Player} from './player';
import type {Scene} from './scene';

export class Transport {
  private readonly speeds: HTMLSelectElement;
  private markedFilm: FilmShow | undefined;

  constructor(private readonly player: Player) {
    const {playback} = player;
    const part = (id: string): HTMLElement => player.part(id);
    this.speeds = part('speed') as HTMLSelectElement;
    part('run').onclick = () => playback.toggle();
    part('back').onclick = () => playback.step(-1);
    part('on').onclick = () => playback.step(1);
    part('take-over').onclick = () => player.attempt(player.takeOver());
    part('go-back').onclick = () => player.goBack();
    part('go-there').onclick = () => this.seek(player.reel!.scene!.safety!.foundAtMs!);
    part('step-mode').onchange = () => player.draw();
    part('event-list').onclick = event => this.goToListedEvent(event);
  }

  get speed(): number {
    return Number(this.speeds.value);
  }

  set speed(speed: number) {
    this.speeds.value = String(speed);
    if (this.speeds.value === '') this.speeds.value = '1';
  }

  changeSpeed(by: 1 | -1): void {
    const {speeds} = this;
    speeds.selectedIndex = clamp(speeds.selectedIndex + by, 0, speeds.length - 1);
    this.player.say(`Speed ${speeds.selectedOptions[0]!.text}`);
  }

  seek(value: number): void {
    const {player} = this;
    player.playback.pause();
    player.reel?.seek(value);
    if (player.film !== undefined) player.draw();
  }

  show({slider, isLive}: Scene): void {
    const {player} = this;
    const {playback, film, shows} = player;
    const part = (id: string): HTMLElement => player.part(id);
    const isAtFigure = film?.options.figure !== undefined && film.hasEnded;
    const playing = isAtFigure ? 'How it got here' : 'Play';
    setText(part('run'), playback.isRunning ? 'Pause' : playing);
    part('run').classList.toggle('primary', isLive);
    part('on').classList.toggle('primary', !isLive && film?.hasEnded === false);
    placeSlider(part('time') as HTMLInputElement, {...slider, countsSteps: !isLive});
    const focused = [part('take-over'), part('go-back')].find(button => button.matches(':focus'));
    part('take-over').hidden = film?.moment === undefined;
    part('go-back').hidden = shows.length < 2;
    const below = this.player.live?.code === 'own' ? 'the model' : shows.at(-2)?.title;
    part('go-back').ariaLabel = `Back to ${below}`;
    part('go-back').dataset['to'] = below;
    if (focused?.hidden === true) part('run').focus({preventScroll: true});
    if (film !== this.markedFilm) this.markSlider(film);
  }

  /** A caption that begins with a label such as "(a)" marks the slider. */
  private markSlider(film: FilmShow | undefined): void {
    const shots = film?.shots ?? [];
    const marks = shots.flatMap(({caption}, step) => {
      const [label] = /^\(\w\)/.exec(caption) ?? [];
      if (label === undefined) return [];
      const mark = makeTag('span', {}, label);
      mark.style.left = `${100 * step / (shots.length - 1)}%`;
      return [mark];
    });
    this.player.part('marks').replaceChildren(...marks);
    this.markedFilm = film;
  }

  private goToListedEvent({target}: Event): void {
    const {film, playback} = this.player;
    const row = (target as Element).closest<HTMLElement>('[data-event]');
    if (film === undefined || row === null) return;
    const {run, timeline} = film.frame.shot;
    film.goToTime(run, cursorAtEvent(timeline, Number(row.dataset['event'])).atMs);
    playback.pause();
  }
}

function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
