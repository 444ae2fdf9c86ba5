/**
 * A player inside another page. A shadow root keeps its ids and styles apart, and its keys work
 * while it has the focus.
 *
 * Read next: player.ts; extras/site/page/lazy-player.ts, which loads this when a page first needs
 * it.
 */
import {prefersStills} from '../../../feedback/picture/reduced-motion';
import {
  FIGURE_STYLE, LEGEND_STYLE, STEPS_STYLE, TERM_STYLE, VIEW_STYLE,
} from '../../../feedback/picture/view-style';
import {html} from '../../../feedback/report/markup';
import CONTROLS_STYLE from './frame.css';
import {controlPlayer, listClusterActions} from './actions';
import {FilmShow} from './film-show';
import type {FigureOptions, FilmRun} from './film-show';
import {stageMarkup} from './markup';
import {Player} from './player';
import type {ModelConnector} from './player';
import PLAYER_STYLE from './style.css';

const STYLE = CONTROLS_STYLE + TERM_STYLE + VIEW_STYLE + FIGURE_STYLE + LEGEND_STYLE +
  STEPS_STYLE + PLAYER_STYLE;

export interface SmallPlayerOptions {
  readonly runs: readonly FilmRun[];
  /** This replaces the last caption. */
  readonly caption?: string | undefined;
  /** A small player has no slider and no legend of messages. */
  readonly isSmall?: boolean;
  /** A chapter's figure has only the views that it needs, and finds its own height. */
  readonly figure?: FigureOptions;
  /** The player takes the focus, so that its keys work at once. */
  readonly takesFocus?: boolean;
  /** The player opens at this step, counted from 0, and does not play by itself. */
  readonly step?: number | undefined;
  /** Reports each step that the player moves to, except by `goToStep`. */
  readonly onStep?: (step: number) => void;
  /** Without this, a run cannot be taken over. */
  readonly connectToModel?: ModelConnector;
}

export interface MountedPlayer {
  goToStep(step: number): void;
  /** Plays to the end. With reduced motion, it goes there at once. */
  playOn(): void;
  destroy(): void;
}

const mountedByElement = new WeakMap<Element, MountedPlayer>();

/** Fills an element that has a height, and replaces any player that is in it. */
export function mountPlayer(element: HTMLElement, options: SmallPlayerOptions): MountedPlayer {
  const {runs, caption: closing, isSmall = false, figure, onStep, connectToModel} = options;
  mountedByElement.get(element)?.destroy();
  const root = element.shadowRoot ?? element.attachShadow({mode: 'open'});
  const top = figure?.warning === undefined ? '' : html`<p id="warning">${figure.warning}</p>`;
  const stage = stageMarkup({size: figure ? 'figure' : isSmall ? 'small' : 'medium', top});
  root.innerHTML = `<style>${STYLE}</style><div id="player" tabindex="-1">${String(stage)}</div>`;
  const title = figure ? 'the figure' : 'the recording';
  const film = new FilmShow({title, runs, closing, figure});
  let shownStep = options.step ?? 0;
  const onDraw = (): void => {
    if (film.frame.step === shownStep) return;
    shownStep = film.frame.step;
    onStep?.(shownStep);
  };
  const player = new Player(root, {onDraw}, connectToModel);
  player.part('stage').dataset['view'] = figure?.view ?? '';
  player.part('stage').classList.toggle('no-progress', figure?.hasProgress === false);
  const canTakeOver = connectToModel !== undefined && runs.some(run => run.story !== undefined);
  controlPlayer(player, player.part('player'), canTakeOver ? listClusterActions(player) : {});
  const mounted: MountedPlayer = {
    goToStep(step) {
      film.goToStep(step);
      shownStep = film.frame.step;
      player.keepShows(1);
    },
    playOn() {
      if (prefersStills()) film.goToStep(Infinity);
      else film.skipReading();
      player.playback.start();
    },
    destroy() {
      if (mountedByElement.get(element) !== mounted) return;
      mountedByElement.delete(element);
      player.destroy();
      root.replaceChildren();
    },
  };
  mountedByElement.set(element, mounted);
  film.goToStep(shownStep);
  shownStep = film.frame.step;
  player.push(film);
  if (options.takesFocus === true) player.part('player').focus();
  if (options.step === undefined) player.playback.start();
  return mounted;
}
