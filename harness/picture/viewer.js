/**
 * Draws the views of a page in the browser, at the size that each has, and moves them through time.
 *
 * It handles what all pages share: the strip, the filter, the arrow keys, menus and presenting.
 * Read next: panels.ts, which has the views; file-script.js and play/script.js, which use it.
 */
'use strict';
const {SPEEDS, VIEWS, clockText, speedText} = require('./panels');
const {timeText} = require('./shapes');
const {NO_FILTER, nextListed, readStepFilter} = require('./step-rows');
const {timeAtShare} = require('./strip');
const {cursorAtEvent, cursorAtTime} = require('./timeline');

/** Presenting draws each view this much smaller, and lets the browser enlarge it. */
const PRESENTING_ZOOM = 1.4;
const CALM_ZOOM = 1.25;
/** With reduced motion a run is shown in stills, this far apart. */
const STILL_MS = 600;
const BUTTONS_BY_KEY = {
  ArrowRight: 'on', PageDown: 'on', ArrowLeft: 'back', PageUp: 'back', Home: 'start', End: 'end',
};
const PRESENTING_COOKIE = 'flotilla-type=large';

const byId = id => document.getElementById(id);

class Viewer {
  /** The runs of the page, the position of the one that is shown, and the moment in it. */
  runs = [];
  shown = 0;
  cursor = {event: 0, atMs: 0};
  /** The page's own data, and options of the ring. */
  state = {};
  ringOptions = {};
  #packed = '';
  #glides = 0;
  #drawnKeys = new WeakMap();
  #resizes = new ResizeObserver(() => this.draw());

  /**
   * @param hooks `put(element, html)` replaces the ring. `onGrab()` is called when a person starts
   * to move through time, and `onMoved()` when they let go. `onDraw()` follows every drawing.
   */
  constructor(hooks) {
    this.hooks = hooks;
    document.documentElement.classList.add('live');
    this.#listenToPointer();
    this.showDetails(byId('details') === null);
    this.#listenToControls();
    this.#present(document.cookie.split('; ').includes(PRESENTING_COOKIE));
  }

  get timeline() {
    return this.runs[this.shown]?.timeline;
  }

  get filter() {
    return byId('filter') === null ? NO_FILTER : readStepFilter(new FormData(byId('filter')));
  }

  /** In virtual ms per second. */
  get speed() {
    return SPEEDS[byId('speed').value];
  }

  /** Reads the runs from the page. It draws nothing, and ends a glide. */
  async load() {
    const {runs = '', state = '{}'} = byId('packed')?.dataset ?? {};
    const unpacked = runs === this.#packed ? this.runs : runs === '' ? [] : await unpack(runs);
    this.halt();
    [this.runs, this.#packed, this.state] = [unpacked, runs, JSON.parse(state)];
    this.#drawnKeys = new WeakMap();
    for (const view of document.querySelectorAll('[data-view]')) this.#resizes.observe(view);
  }

  show(cursor) {
    this.halt();
    this.cursor = cursor;
    this.draw();
  }

  /** Goes to the next step of the list, or with -1 to the one before. */
  stepBy(by) {
    const event = nextListed(this.timeline, this.filter, {from: this.cursor.event, by});
    if (event !== undefined) this.show(cursorAtEvent(this.timeline, event));
  }

  /** A page opens calm: without its lists and controls. */
  showDetails(isWanted = document.body.classList.contains('calm')) {
    document.body.classList.toggle('calm', !isWanted);
    byId('details')?.setAttribute('aria-pressed', isWanted);
    this.draw();
  }

  halt() {
    this.#glides++;
    document.body.classList.remove('moving');
  }

  /** Glides through a step of a story. Until it arrives, its words are marked as the next ones. */
  glideToStop(target) {
    const durationMs = stepDurationMs(target.atMs - this.cursor.atMs);
    document.body.classList.toggle('moving', durationMs > 0);
    return this.glide(target, durationMs);
  }

  /**
   * Moves to a later moment within a real time, and resolves to whether it got there.
   * @param sinceOf gives the event after which changes are marked, for a time on the way.
   */
  async glide(target, durationMs, sinceOf = () => target.sinceEvent) {
    const glide = ++this.#glides;
    const fromMs = this.cursor.atMs;
    const isStill = prefersStills();
    const beganAt = await nextFrame();
    for (let now = beganAt, drawnAt = now; now - beganAt < durationMs; now = await nextFrame()) {
      if (glide !== this.#glides) return false;
      if (isStill && now - drawnAt < STILL_MS) continue;
      const atMs = fromMs + (target.atMs - fromMs) * (now - beganAt) / durationMs;
      drawnAt = now;
      this.cursor = {...cursorAtTime(this.timeline, atMs), sinceEvent: sinceOf(atMs)};
      this.draw();
    }
    if (glide !== this.#glides) return false;
    this.show(target);
    return true;
  }

  /** Resolves to whether nothing has interrupted the wait. */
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
      const name = view.dataset.view;
      const moves = name === 'ring' || name === 'strip' ? [cursor.atMs, this.ringOptions] : [];
      const key =
        JSON.stringify([this.shown, cursor.event, cursor.sinceEvent, filter, size, moves]);
      if (this.#drawnKeys.get(view) !== key) this.#put(view, String(VIEWS[name](showing, size)));
      this.#drawnKeys.set(view, key);
    }
    byId('clock')?.replaceChildren(clockText(cursor));
    byId('slider')?.setAttribute('aria-valuenow', Math.floor(cursor.atMs));
    byId('slider')?.setAttribute('aria-valuetext', timeText(cursor.atMs));
    this.hooks.onDraw?.();
  }

  #put(view, html) {
    if (view.dataset.view === 'ring' && this.hooks.put) return this.hooks.put(view, html);
    const hadFocus = view.contains(document.activeElement);
    view.innerHTML = html;
    if (view.dataset.view !== 'steps') return;
    const current = view.querySelector('[aria-current]') ??
      [...view.querySelectorAll('.step:not(.later)')].at(-1);
    if (hadFocus) current?.focus({preventScroll: true});
    const bottom = (current?.offsetTop ?? 0) + (current?.offsetHeight ?? 0);
    const isLast = view.querySelector('.later') === null || this.cursor.event ===
      this.timeline.failedEvent;
    view.scrollTop = bottom - view.clientHeight * (isLast ? 1 : 0.75);
  }

  #listenToPointer() {
    const scrub = ({clientX}) => {
      const svg = byId('slider').querySelector('svg');
      const {left, width} = svg.getBoundingClientRect();
      const atMs = timeAtShare(this.timeline, (clientX - left) / width, svg.viewBox.baseVal.width);
      this.show(cursorAtTime(this.timeline, atMs));
    };
    addEventListener('pointerdown', event => {
      if (event.target.closest('#slider') === null || this.timeline === undefined) return;
      const dragging = new AbortController();
      const {signal} = dragging;
      byId('slider').setPointerCapture(event.pointerId);
      addEventListener('pointermove', scrub, {signal});
      for (const end of ['pointerup', 'pointercancel']) {
        addEventListener(end, () => { dragging.abort(); this.hooks.onMoved?.(); }, {signal});
      }
      this.hooks.onGrab?.();
      scrub(event);
    });
    addEventListener('click', ({target}) => {
      for (const menu of document.querySelectorAll('.menu[open]')) {
        if (!menu.contains(target)) menu.open = false;
      }
      if (target.closest('#details') !== null) this.showDetails();
      if (target.closest('#present') !== null) this.#present();
      const event = target.closest('[data-event]')?.dataset.event;
      if (event === undefined || this.timeline === undefined) return;
      this.hooks.onGrab?.();
      this.show(cursorAtEvent(this.timeline, Number(event)));
      this.hooks.onMoved?.();
    });
  }

  #listenToControls() {
    addEventListener('input', ({target}) => {
      if (target.id === 'speed') byId('speed-text').textContent = speedText(target.value);
      if (target.form?.id === 'filter') this.draw();
    });
    addEventListener('submit', event => {
      if (event.target.id === 'filter') event.preventDefault();
    });
    addEventListener('keydown', event => {
      const {key, target} = event;
      if (key === 'Escape') return this.#escape();
      if (target.matches('input, select') || event.ctrlKey || event.metaKey || event.altKey) return;
      if (key === 'd' && byId('details')?.offsetParent) return this.showDetails();
      if (key === 'p' && byId('present') !== null) return this.#present();
      const isPressable = target.closest('button, summary, a') !== null;
      const id = key === ' ' && !isPressable ? 'run' : BUTTONS_BY_KEY[key];
      const isScrolling = target.closest(key.startsWith('Arrow') ? '.sheet' : '.sheet, .scroll');
      if (id === undefined || isScrolling) return;
      if (this.hooks.onKey(id) !== false) event.preventDefault();
    });
  }

  #escape() {
    const menu = document.querySelector('.menu[open]');
    if (menu === null) return this.#present(false);
    menu.open = false;
    menu.querySelector('summary').focus();
  }

  /** A cookie is kept by host alone, so it outlives the port, which changes at each start. */
  #present(isWanted = !document.body.classList.contains('presenting')) {
    if (byId('present') === null) return;
    document.body.classList.toggle('presenting', isWanted);
    if (isWanted) this.showDetails(false);
    byId('present').setAttribute('aria-pressed', isWanted);
    const seconds = isWanted ? 400 * 24 * 60 * 60 : 0;
    document.cookie = `${PRESENTING_COOKIE}; path=/; samesite=strict; max-age=${seconds}`;
    this.draw();
  }
}

function currentZoom() {
  const {classList} = document.body;
  if (innerWidth <= 900 || !classList.contains('calm') || byId('present') === null) return 1;
  const zoom = classList.contains('presenting') ? PRESENTING_ZOOM : CALM_ZOOM;
  return zoom * Math.max(1, Math.min(innerHeight / 768, innerWidth / 1366));
}

function prefersStills() {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

function nextFrame() {
  return new Promise(resolve => { requestAnimationFrame(resolve); });
}

function unpack(base64) {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let n = 0; n < text.length; n++) bytes[n] = text.charCodeAt(n);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')))
    .json();
}

/** The real time for a step of a story that takes so many virtual ms. */
function stepDurationMs(virtualMs) {
  return prefersStills() ? 0 : Math.min(2_200, 320 * virtualMs);
}

/** The time to read a remark when a story runs by itself. */
function readingMs(remark, speed) {
  return (600 + 45 * remark.length) * Math.sqrt(100 / speed);
}

function showRunning(isRunning) {
  document.body.classList.toggle('running', isRunning);
  byId('run')?.replaceChildren(isRunning ? '❚❚ Pause' : '▶ Run');
}

module.exports = {Viewer, byId, prefersStills, readingMs, showRunning};
