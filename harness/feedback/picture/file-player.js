/**
 * Steps through the runs that a file holds: a failure, a saved game or a lecture.
 *
 * Read next: playback.ts; viewer.js; file-script.js, which starts it.
 */
'use strict';
const {Film} = require('./film');
const {captionLines, protectNames} = require('./panels');
const {Playback} = require('./playback');
const {eventCaption} = require('./steps');
const {cursorAtEvent, cursorAtTime} = require('./timeline');
const {Viewer, byId, readingSpeed, showRunning, targetElement} = require('./viewer');

/** @import {Reel} from './playback' */
/** @import {PlayerActions} from './player-keys' */
/** @import {DrawnFlight} from './timeline' */

/** While it runs, changes stay marked for this much virtual time. */
const MARKED_MS = 30;

/**
 * Moves the viewer of a run without stops, up to its failure.
 * @implements {Reel}
 */
class FailureReel {
  isStepping = false;

  /** @param {InstanceType<typeof Viewer>} viewer */
  constructor(viewer) {
    this.viewer = viewer;
  }

  get hasEnded() {
    return this.viewer.cursor.atMs >= this.viewer.state.cursor.atMs;
  }

  /** @param {number} realMs */
  advance(realMs) {
    const {viewer, viewer: {timeline, state: {cursor: last}}} = this;
    const atMs = viewer.cursor.atMs + viewer.speed * realMs / 1000;
    const sinceEvent = cursorAtTime(timeline, atMs - MARKED_MS).event;
    viewer.cursor = atMs < last.atMs ? {...cursorAtTime(timeline, atMs), sinceEvent} : last;
  }

  /** @param {1 | -1} direction */
  step(direction) {
    this.viewer.stepBy(direction);
  }

  halt() {
    this.viewer.halt();
  }

  rewind() {
    const {viewer, viewer: {timeline}} = this;
    viewer.cursor = cursorAtEvent(timeline, timeline.firstEvent);
  }
}

class FilePlayer {
  /** @type {InstanceType<typeof Film> | undefined} */
  film = undefined;
  /** @type {Reel | undefined} */
  reel = undefined;
  /** The viewer follows the film when that has moved on from this time. */
  shownFilmMs = 0;
  caption = '';
  playback = new Playback(this);
  /** @type {InstanceType<typeof Viewer>} */
  viewer = new Viewer({
    onGrab: () => this.playback.pause(), onMoved: () => this.followViewer(),
    onDraw: () => this.showWords(), listActions: () => this.listActions(),
  });

  get speed() {
    return this.film === undefined ? 1 : readingSpeed(this.viewer.speed);
  }

  async start() {
    const {viewer} = this;
    addEventListener('click', event => {
      const button = targetElement(event).closest('button');
      const actions = this.listActions();
      if (button?.id === 'run') actions.playOrPause?.();
      if (button?.id === 'on') actions.step?.(1);
      if (button?.id === 'back') actions.step?.(-1);
      if (button?.id === 'end') actions.jump?.('end');
      if (button?.dataset.copy !== undefined) void copy(button);
    });
    addEventListener('pointerdown', event => {
      const position = targetElement(event).closest('[data-flight]')?.getAttribute('data-flight');
      const flight = viewer.timeline?.flights[Number(position)];
      if (flight !== undefined) this.goToSending(flight);
    });
    await viewer.load();
    if (viewer.runs[0]?.stops?.length > 0) this.film = new Film(viewer.runs);
    this.reel = this.film ?? new FailureReel(viewer);
    viewer.cursor = viewer.state.cursor;
    this.followViewer();
    if (viewer.state.startsRunning) this.playback.start();
    document.body.classList.add('ready');
  }

  /** @returns {Partial<PlayerActions>} */
  listActions() {
    const {playback} = this;
    if (this.viewer.timeline === undefined || byId('run') === null) return {};
    return {
      playOrPause: () => playback.toggle(),
      step: direction => playback.step(direction),
      jump: place => this.jump(place),
    };
  }

  /** @param {'start' | 'end'} place */
  jump(place) {
    const {viewer, playback, film} = this;
    if (film !== undefined) film.goToStep(place === 'end' ? Infinity : 0);
    else if (place === 'end') viewer.cursor = viewer.state.cursor;
    else this.reel.rewind();
    playback.pause();
  }

  draw() {
    const {viewer, film} = this;
    showRunning(this.playback.isRunning);
    if (film !== undefined && film.filmMs !== this.shownFilmMs) {
      const {shot, cursor} = film.frame;
      viewer.shown = shot.run;
      viewer.cursor = cursor;
      this.shownFilmMs = film.filmMs;
    }
    viewer.draw();
  }

  /** A person may choose one of several events with the same time, so the viewer stays there. */
  followViewer() {
    const {viewer, film} = this;
    film?.goToTime(viewer.shown, viewer.cursor.atMs);
    this.shownFilmMs = film?.filmMs;
    this.draw();
  }

  showWords() {
    const {film, viewer: {timeline, cursor}} = this;
    byId('step-words')?.replaceChildren(eventCaption(timeline, cursor.event));
    byId('play-at')?.replaceChildren(String(Math.floor(cursor.atMs)));
    if (film === undefined) return;
    const isMoving = film.frame.isMoving && (film.isStepping || this.playback.isRunning);
    const {caption} = isMoving ? film.frame.shot : film.shots[Math.floor(film.position)];
    document.body.classList.toggle('moving', isMoving);
    if (caption === this.caption) return;
    this.caption = caption;
    byId('caption').innerHTML = String(captionLines(caption, protectNames));
  }

  /** @param {DrawnFlight} flight */
  goToSending({sentEvent}) {
    const {timeline} = this.viewer;
    this.playback.pause();
    this.viewer.cursor = cursorAtEvent(timeline, Math.max(sentEvent, timeline.firstEvent));
    this.followViewer();
  }
}

/**
 * The text is selected too, because a browser may deny a file the clipboard.
 * @param {HTMLButtonElement} button
 */
async function copy(button) {
  const code = byId(button.dataset.copy);
  getSelection().selectAllChildren(code);
  const isCopied = await navigator.clipboard?.writeText(code.textContent)
    .then(() => true, () => false);
  button.dataset.label ??= button.textContent;
  const {label} = button.dataset;
  button.textContent = isCopied ? 'Copied' : 'Press Ctrl-C';
  button.onblur = () => button.replaceChildren(label);
}

module.exports = {FilePlayer};
