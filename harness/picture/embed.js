/**
 * A small picture that plays by itself inside another page. A shadow root keeps the styles apart.
 *
 * Read next: embed.d.ts; film.ts.
 */
'use strict';
const {frameAt, shotsOfRuns} = require('./film');
const {VIEWS, messageLegend} = require('./panels');
const {prefersStills} = require('./reduced-motion');
const {NO_FILTER} = require('./step-rows');
const {DAY_COLOURS, LEGEND_STYLE, NIGHT_COLOURS, VIEW_STYLE} = require('./view-style');

/** @import {Embedded} from './embed.js' */

const LOOP_PAUSE_MS = 3_000;
/** A hidden tab draws no frames, and the picture waits for it. */
const FRAME_MS_MAX = 200;
const COLOURS = `${DAY_COLOURS}${NIGHT_COLOURS}`.replaceAll(':root', '.picture');
const CONTENT = `<style>${COLOURS}${VIEW_STYLE}${LEGEND_STYLE}
.picture { display: flex; flex-direction: column; gap: 4px; box-sizing: border-box; height: 100%;
  padding: 8px; background: var(--ground); color: var(--ink); font: 14px/1.3 system-ui, sans-serif;
  container-type: inline-size; }
p { margin: 0; }
.bar button { padding: 3px 0; border: 1px solid var(--line); border-radius: 8px; background: none;
  color: inherit; font-size: 13px; cursor: pointer; }
input { accent-color: var(--accent); }
#caption { min-height: 2.6em; font-weight: 600; overflow-wrap: anywhere; }
.views, .bar { display: flex; gap: 8px; }
.views, #ring, #grid, input { flex: 1; position: relative; min-width: 0; }
.views svg { position: absolute; overflow: visible; }
#grid { flex: 1.2; }
button { width: 4.5em; font: inherit; }
@container (max-width: 440px) { .views { flex-direction: column; } #grid { flex: .7; } }
</style><div class="picture"><p id="caption"></p>
<div class="views"><div id="ring"></div><div id="grid"></div></div><div id="legend"></div>
<div class="bar"><button id="back">Back</button><button id="run"></button>
<button id="on">Step</button>
<input id="time" type="range" step="any" aria-label="Time"></div></div>`;

/** @type {WeakMap<Element, Picture>} */
const picturesByElement = new WeakMap();

class Picture {
  resizes = new ResizeObserver(() => this.draw());
  /** @type {Map<string, string>} */
  drawnKeysByView = new Map();

  /**
   * @param {Element} element
   * @param {Embedded} embedded
   */
  constructor(element, {runs, caption, isLooping}) {
    const root = element.shadowRoot ?? element.attachShadow({mode: 'open'});
    const [{timeline, stops}] = runs;
    this.root = root;
    this.caption = caption;
    this.isLooping = isLooping;
    this.shots = shotsOfRuns(runs);
    root.innerHTML = CONTENT;
    this.endMs = this.shots.at(-1)?.endMs ?? 0;
    this.realMs = prefersStills() && stops === undefined ? this.endMs : 0;
    const hasCells = timeline.boxes.some(box => box.states.some(state => state.cells));
    this.part('grid').hidden = timeline.entries.length === 0 && !hasCells;
    this.part('legend').innerHTML = String(messageLegend(timeline));
    this.slider = root.querySelector('input');
    this.slider.max = String(this.endMs);
    this.slider.oninput = () => {
      this.realMs = Number(this.slider.value);
      this.setRunning(false);
    };
    this.part('run').onclick = () => {
      if (!this.isRunning && this.realMs >= this.endMs) this.realMs = 0;
      this.setRunning(!this.isRunning);
    };
    this.part('back').onclick = () => this.stepBy(-1);
    this.part('on').onclick = () => this.stepBy(1);
    this.resizes.observe(element);
    this.setRunning(!prefersStills());
  }

  /** @param {string} id */
  part(id) {
    return this.root.getElementById(id);
  }

  /** @param {1 | -1} direction */
  stepBy(direction) {
    const stills = this.shots.map(shot => shot.startMs + shot.moveMs);
    if (direction > 0) this.realMs = stills.find(ms => ms > this.realMs) ?? this.endMs;
    else this.realMs = stills.findLast(ms => ms < this.realMs) ?? 0;
    this.setRunning(false);
  }

  /** @param {boolean} isRunning */
  setRunning(isRunning) {
    cancelAnimationFrame(this.request);
    this.isRunning = isRunning;
    this.part('run').textContent = isRunning ? 'Pause' : 'Play';
    this.draw();
    if (isRunning) this.request = requestAnimationFrame(now => this.advance(now, now));
  }

  /**
   * @param {number} before
   * @param {number} now
   */
  advance(before, now) {
    this.realMs += Math.min(FRAME_MS_MAX, now - before);
    if (this.realMs >= this.endMs && !this.isLooping) return this.setRunning(false);
    if (this.realMs >= this.endMs + LOOP_PAUSE_MS) this.realMs = 0;
    this.draw();
    this.request = requestAnimationFrame(next => this.advance(now, next));
  }

  draw() {
    if (this.shots.length === 0) return;
    const frame = frameAt(this.shots, this.realMs);
    const closing = this.realMs >= this.endMs ? this.caption : undefined;
    this.part('caption').textContent = closing ?? frame.caption;
    this.slider.value = String(this.realMs);
    for (const name of /** @type {const} */ (['ring', 'grid'])) {
      const view = this.part(name);
      const size = {width: view.clientWidth, height: view.clientHeight};
      const key = JSON.stringify([frame.cursor, size]);
      if (size.width > 0 && key !== this.drawnKeysByView.get(name)) {
        view.innerHTML = String(VIEWS[name]({...frame, filter: NO_FILTER}, size));
      }
      this.drawnKeysByView.set(name, key);
    }
  }

  destroy() {
    cancelAnimationFrame(this.request);
    this.resizes.disconnect();
    if (picturesByElement.get(this.root.host) === this) this.root.replaceChildren();
  }
}

/**
 * @param {Element} element
 * @param {Embedded} embedded
 */
function mountPicture(element, embedded) {
  picturesByElement.get(element)?.destroy();
  picturesByElement.set(element, new Picture(element, embedded));
  return picturesByElement.get(element);
}

module.exports = {mountPicture};
