/**
 * Draws the views of a page in the browser, at the size that each has, and moves them through time.
 *
 * It has the filter, menus and presenting, and connects the page to player-controls.js.
 * Read next: panels.ts, which has the views; file-player.js and tutor/play/script.js, which use it.
 */
'use strict';
const film = require('./film');
const {everyFrame} = require('./page-clock');
const {SPEEDS, VIEWS, clockText, speedText} = require('./panels');
const {PlayerControls, THUMB_RADIUS_PX, placeSlider} = require('./player-controls');
const {STILL_MS, prefersStills} = require('./reduced-motion');
const {timeText} = require('./shapes');
const {NO_FILTER, nextListed, readStepFilter} = require('./step-rows');
const {STRIP_MARGINS} = require('./strip');
const {cursorAtEvent, cursorAtTime} = require('./timeline');
const {unpackRuns} = require('./unpacked-runs');

/** @import {ShownRun} from './packed-run' */
/** @import {ViewName} from './panels' */
/** @import {PlayerActions} from './player-keys' */
/** @import {RingOptions} from './ring' */
/** @import {Cursor} from './timeline' */

/**
 * @typedef {object} Hooks
 * @property {(view: Element, html: string) => void} [put] replaces the ring.
 * @property {() => void} [onGrab] is called when a person starts to move through time.
 * @property {() => unknown} [onMoved] is called when they let go.
 * @property {() => void} [onDraw] follows every drawing.
 * @property {() => Partial<PlayerActions>} listActions gives the page's ways to move through time.
 */

/**
 * @typedef {object} PageState The kit writes this into the page with `packedElement`.
 * @property {Cursor} [cursor]
 * @property {readonly string[]} [switchable]
 * @property {string} [remark]
 * @property {boolean} [startsRunning]
 * @property {boolean} [stopsRun]
 * @property {boolean} [isGivenAhead]
 */

/** Presenting draws each view this much smaller, and lets the browser enlarge it. */
const PRESENTING_ZOOM = 1.4;
const CALM_ZOOM = 1.25;
const PRESENTING_COOKIE = 'flotilla-type=large';

/** @param {string} id */
const byId = id => document.getElementById(id);
/** @param {Event} event */
const targetElement = event => /** @type {HTMLElement} */ (event.target);

class Viewer {
  /** @type {readonly ShownRun[]} */
  runs = [];
  /** The position of the run that is shown. */
  shown = 0;
  /** @type {Cursor} */
  cursor = {event: 0, atMs: 0};
  /** @type {PageState} */
  state = {};
  /** @type {RingOptions} */
  ringOptions = {};
  #packed = '';
  #glides = 0;
  #drawnKeys = new WeakMap();
  #resizes = new ResizeObserver(() => this.draw());
  #controls = new PlayerControls({
    listActions: () => this.#listActions(),
    pause: () => this.#pause(),
    seek: atMs => this.#seek(atMs),
    endSeek: () => this.hooks.onMoved?.(),
    menu: {isOpen: () => findOpenMenu() !== null, takeKey: closeMenuByKey},
  }, document.documentElement);

  /** @param {Hooks} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    document.documentElement.classList.add('live');
    this.#listenToClicks();
    this.showDetails(byId('details') === null);
    this.#listenToControls();
    // A sandboxed frame may not read cookies.
    if (byId('present') === null) return;
    this.#present(document.cookie.split('; ').includes(PRESENTING_COOKIE));
  }

  get timeline() {
    return this.runs[this.shown]?.timeline;
  }

  get filter() {
    const form = /** @type {HTMLFormElement} */ (byId('filter'));
    return form === null ? NO_FILTER : readStepFilter(new FormData(form));
  }

  /** In virtual ms per second. */
  get speed() {
    const slider = /** @type {HTMLInputElement} */ (byId('speed'));
    return SPEEDS[Number(slider.value)];
  }

  /** Reads the runs from the page. It draws nothing, and ends a glide. */
  async load() {
    const {runs = '', state = '{}'} = byId('packed')?.dataset ?? {};
    const isKnown = runs === this.#packed;
    const unpacked = isKnown ? this.runs : runs === '' ? [] : await unpackRuns(runs);
    this.halt();
    [this.runs, this.#packed, this.state] = [unpacked, runs, JSON.parse(state)];
    this.#drawnKeys = new WeakMap();
    for (const view of document.querySelectorAll('[data-view]')) this.#resizes.observe(view);
  }

  /** @param {Cursor} cursor */
  show(cursor) {
    this.halt();
    this.cursor = cursor;
    this.draw();
  }

  /**
   * Goes to the next step of the list, or with -1 to the one before, and last to the beginning.
   * @param {1 | -1} by
   */
  stepBy(by) {
    const listed = nextListed(this.timeline, this.filter, {from: this.cursor.event, by});
    const event = by < 0 ? listed ?? this.timeline.firstEvent : listed;
    if (event !== undefined) this.show(cursorAtEvent(this.timeline, event));
  }

  /** A page opens calm: without its lists and controls. */
  showDetails(isWanted = document.body.classList.contains('calm')) {
    document.body.classList.toggle('calm', !isWanted);
    byId('details')?.setAttribute('aria-pressed', String(isWanted));
    this.draw();
  }

  halt() {
    this.#glides++;
    document.body.classList.remove('moving');
  }

  /**
   * Glides through a step of a story. Until it arrives, its words are marked as the next ones.
   * @param {Cursor} target
   */
  glideToStop(target) {
    const durationMs = stepDurationMs(target.atMs - this.cursor.atMs);
    document.body.classList.toggle('moving', durationMs > 0);
    return this.glide(target, durationMs);
  }

  /**
   * Moves to a later moment within a real time, and resolves to whether it got there.
   * @param {Cursor} target
   * @param {number} durationMs
   * @param {(atMs: number) => number} sinceOf
   *   gives the event after which changes are marked, for a time on the way.
   */
  glide(target, durationMs, sinceOf = () => target.sinceEvent) {
    const glide = ++this.#glides;
    const fromMs = this.cursor.atMs;
    const drawingMs = prefersStills() ? STILL_MS : 0;
    let passedMs = 0;
    let drawnAtMs = 0;
    return new Promise(resolve => {
      const stopClock = everyFrame(realMs => {
        passedMs += realMs;
        const isCurrent = glide === this.#glides;
        if (!isCurrent || passedMs >= durationMs) {
          stopClock();
          if (isCurrent) this.show(target);
          return resolve(isCurrent);
        }
        if (passedMs - drawnAtMs < drawingMs) return;
        const atMs = fromMs + (target.atMs - fromMs) * passedMs / durationMs;
        drawnAtMs = passedMs;
        this.cursor = {...cursorAtTime(this.timeline, atMs), sinceEvent: sinceOf(atMs)};
        this.draw();
      });
    });
  }

  /**
   * Resolves to whether nothing has interrupted the wait.
   * @param {number} durationMs
   */
  wait(durationMs) {
    return this.glide(this.cursor, durationMs);
  }

  draw() {
    const {timeline, cursor, filter} = this;
    if (timeline === undefined) return;
    const showing = {...this.runs[this.shown], ...this.ringOptions, cursor, filter};
    const zoom = currentZoom();
    const views = [...document.querySelectorAll('[data-view]')].map(view =>
      ({view, size: {width: view.clientWidth / zoom, height: view.clientHeight / zoom}}));
    for (const {view, size} of views.filter(one => one.size.width > 0)) {
      const name = /** @type {ViewName} */ (view.getAttribute('data-view'));
      const moves = name === 'ring' || name === 'strip' ? [cursor.atMs, this.ringOptions] : [];
      const key =
        JSON.stringify([this.shown, cursor.event, cursor.sinceEvent, filter, size, moves]);
      if (this.#drawnKeys.get(view) !== key) this.#put(view, String(VIEWS[name](showing, size)));
      this.#drawnKeys.set(view, key);
    }
    byId('clock')?.replaceChildren(clockText(cursor));
    this.#placeSlider(zoom);
    this.hooks.onDraw?.();
  }

  /**
   * @param {Element} view
   * @param {string} html
   */
  #put(view, html) {
    const name = view.getAttribute('data-view');
    if (name === 'ring' && this.hooks.put) return this.hooks.put(view, html);
    const hadFocus = view.contains(document.activeElement);
    view.innerHTML = html;
    if (name !== 'steps') return;
    const current = /** @type {HTMLElement} */ (view.querySelector('[aria-current]') ??
      [...view.querySelectorAll('.step:not(.later)')].at(-1));
    if (hadFocus) current?.focus({preventScroll: true});
    const bottom = (current?.offsetTop ?? 0) + (current?.offsetHeight ?? 0);
    const isLast = view.querySelector('.later') === null || this.cursor.event ===
      this.timeline.failedEvent;
    view.scrollTop = bottom - view.clientHeight * (isLast ? 1 : 0.75);
  }

  /**
   * The slider lies unseen on the strip, with its ends at the first and the last moment.
   * @param {number} zoom
   */
  #placeSlider(zoom) {
    const slider = /** @type {HTMLInputElement} */ (byId('time'));
    if (slider === null) return;
    const {timeline: {startMs, endMs}, cursor: {atMs}} = this;
    placeSlider(slider, {min: startMs, max: endMs, value: Math.floor(atMs), text: timeText(atMs)});
    const left = zoom * STRIP_MARGINS.left - THUMB_RADIUS_PX;
    const right = zoom * STRIP_MARGINS.right - THUMB_RADIUS_PX;
    slider.style.left = `${left}px`;
    slider.style.width = `calc(100% - ${left + right}px)`;
  }

  #pause() {
    if (!document.body.classList.contains('running')) return;
    this.hooks.onGrab?.();
    this.hooks.onMoved?.();
  }

  /** @param {number} atMs */
  #seek(atMs) {
    if (this.timeline === undefined) return;
    this.hooks.onGrab?.();
    this.show(cursorAtTime(this.timeline, atMs));
  }

  #listActions() {
    const actions = this.hooks.listActions();
    if (byId('speed') !== null) actions.changeSpeed = changeSpeed;
    if (byId('details')?.offsetParent) actions.toggleDetails = () => this.showDetails();
    if (byId('present') !== null) actions.present = isWanted => this.#present(isWanted);
    return actions;
  }

  #listenToClicks() {
    addEventListener('click', click => {
      const target = targetElement(click);
      for (const menu of document.querySelectorAll('.menu[open]')) {
        if (!menu.contains(target)) menu.removeAttribute('open');
      }
      if (target.closest('#details') !== null) this.showDetails();
      if (target.closest('#present') !== null) this.#present();
      if (target.closest('#keys') !== null) this.#controls.showKeys();
      const event = target.closest('[data-event]')?.getAttribute('data-event');
      if (event === undefined || this.timeline === undefined) return;
      this.hooks.onGrab?.();
      this.show(cursorAtEvent(this.timeline, Number(event)));
      this.hooks.onMoved?.();
    });
  }

  #listenToControls() {
    addEventListener('input', event => {
      const target = /** @type {HTMLInputElement} */ (event.target);
      if (target.id === 'speed') showSpeed();
      if (target.form?.id === 'filter') this.draw();
    });
    addEventListener('submit', event => {
      if (targetElement(event).id === 'filter') event.preventDefault();
    });
  }

  /** A cookie is kept by host alone, so it outlives the port, which changes at each start. */
  #present(isWanted = !document.body.classList.contains('presenting')) {
    if (byId('present') === null) return;
    document.body.classList.toggle('presenting', isWanted);
    if (isWanted) this.showDetails(false);
    byId('present').setAttribute('aria-pressed', String(isWanted));
    const seconds = isWanted ? 400 * 24 * 60 * 60 : 0;
    document.cookie = `${PRESENTING_COOKIE}; path=/; samesite=strict; max-age=${seconds}`;
    this.draw();
  }
}

function findOpenMenu() {
  return document.querySelector('.menu[open]');
}

/**
 * Any key closes the menu, and only Escape does nothing else.
 * @param {string} key
 */
function closeMenuByKey(key) {
  const menu = findOpenMenu();
  menu.removeAttribute('open');
  menu.querySelector('summary').focus();
  return key === 'Escape';
}

/** @param {1 | -1} by */
function changeSpeed(by) {
  const slider = /** @type {HTMLInputElement} */ (byId('speed'));
  slider.stepUp(by);
  showSpeed();
}

/** A speed that a person has changed stays in sight on a calm page. */
function showSpeed() {
  const {valueAsNumber} = /** @type {HTMLInputElement} */ (byId('speed'));
  byId('speed-text').textContent = speedText(valueAsNumber);
  byId('speed-label').classList.add('changed');
}

function currentZoom() {
  const {classList} = document.body;
  if (innerWidth <= 900 || !classList.contains('calm') || byId('present') === null) return 1;
  const zoom = classList.contains('presenting') ? PRESENTING_ZOOM : CALM_ZOOM;
  return zoom * Math.max(1, Math.min(innerHeight / 768, innerWidth / 1366));
}

/**
 * Gives the factor by which captions are read faster at a speed of Run.
 * @param {number} speed
 */
function readingSpeed(speed) {
  return Math.sqrt(speed / 100);
}

/**
 * Gives the time to read a remark when a story runs by itself.
 * @param {string} remark
 * @param {number} speed
 */
function readingMs(remark, speed) {
  return film.readingMs(remark) / readingSpeed(speed);
}

/**
 * Gives the real time for a step of a story that takes so many virtual ms.
 * @param {number} virtualMs
 */
function stepDurationMs(virtualMs) {
  return prefersStills() ? 0 : film.movingMs(virtualMs);
}

/** @param {boolean} isRunning */
function showRunning(isRunning) {
  document.body.classList.toggle('running', isRunning);
  byId('run')?.replaceChildren(isRunning ? '❚❚ Pause' : '▶ Run');
}

module.exports = {
  Viewer, byId, prefersStills, readingMs, readingSpeed, showRunning, stepDurationMs, targetElement,
};
