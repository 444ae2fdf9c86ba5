/**
 * A small picture that plays by itself inside another page. A shadow root keeps the styles apart.
 *
 * Read next: embed.d.ts; film.ts.
 */
'use strict';
const {html} = require('../report/markup');
const {frameAt, shotsOfRuns} = require('./film');
const {VIEWS, logLegend, messageLegend, protectNames} = require('./panels');
const {prefersStills} = require('./reduced-motion');
const {NO_FILTER} = require('./step-rows');
const {DAY_COLOURS, LEGEND_STYLE, NIGHT_COLOURS, VIEW_STYLE} = require('./view-style');

/** @import {Embedded} from './embed.js' */

const LOOP_PAUSE_MS = 3_000;
/** A hidden tab draws no frames, and the picture waits for it. */
const FRAME_MS_MAX = 200;
/** A small picture with a longer log has no room for the ring. */
const ENTRIES_BESIDE_RING = 2;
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
.bar { align-items: center; justify-content: center; }
button { flex: none; width: 42px; height: 30px; font: inherit; }
#run { width: 56px; }
#count { min-width: 7.5em; text-align: center; white-space: nowrap; }
.legend { justify-content: center; }
.legend i { display: inline-block; box-sizing: border-box; width: 11px; height: 11px;
  margin-right: 4px; border-radius: 2px; vertical-align: -1px; }
.solid { border: 2px solid var(--soft); }
.dashed { border: 1px dashed var(--soft); }
.small { padding: 2px 0 0; font-size: 13px; }
.small #caption { order: 1; min-height: 1.3em; overflow: hidden; font-weight: 400;
  text-align: center; text-overflow: ellipsis; white-space: nowrap; }
.small .bar { order: 2; }
.small .legend { gap: 0 8px; font-size: 11px; }
.small .messages, .small input, .small span:has(.dashed) { display: none; }
.small #grid { flex: 1; }
@container (max-width: 520px) { .small.crowded #ring { display: none; } }
@container (max-width: 440px) {
  :not(.small) > .views { flex-direction: column; }
  #grid { flex: .7; }
}
</style><div class="picture" id="frame"><p id="caption"></p>
<div class="views" translate="no"><div id="ring"></div><div id="grid"></div></div>
<div id="legend"></div>
<div class="bar"><button id="back" aria-label="Back">◀&#xfe0e;</button><span id="count"></span>
<button id="on" aria-label="Step">▶&#xfe0e;</button><button id="run"></button>
<input id="time" type="range" step="any" aria-label="Time"></div></div>`;

/** @type {WeakMap<Element, Picture>} */
const picturesByElement = new WeakMap();

class Picture {
  step = 0;
  resizes = new ResizeObserver(() => this.draw());
  /** @type {Map<string, string>} */
  drawnKeysByView = new Map();

  /**
   * @param {Element} element
   * @param {Embedded} embedded
   */
  constructor(element, {runs, caption, isLooping, isSmall = false, step, onStep}) {
    const root = element.shadowRoot ?? element.attachShadow({mode: 'open'});
    const [{timeline, stops}] = runs;
    this.root = root;
    this.caption = caption;
    this.isLooping = isLooping;
    this.shots = shotsOfRuns(runs);
    this.stills = this.shots.map(shot => shot.startMs + shot.moveMs);
    root.innerHTML = CONTENT;
    this.part('frame').classList.toggle('small', isSmall);
    const isCrowded = timeline.entries.some(entry => entry.index > ENTRIES_BESIDE_RING);
    this.part('frame').classList.toggle('crowded', isCrowded);
    this.endMs = this.shots.at(-1)?.endMs ?? 0;
    this.realMs = prefersStills() && stops === undefined ? this.endMs : 0;
    const hasCells = timeline.boxes.some(box => box.states.some(state => state.cells));
    const hasGrid = timeline.entries.length > 0 || hasCells && !isSmall;
    this.part('grid').hidden = !hasGrid;
    this.part('legend').innerHTML =
      String(html`${messageLegend(timeline)}${hasGrid ? logLegend(timeline) : ''}`);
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
    if (step === undefined) this.setRunning(!prefersStills());
    else this.goToStep(step);
    this.onStep = onStep;
  }

  /** @param {number} step */
  goToStep(step) {
    this.step = step;
    this.realMs = this.stills[step] ?? 0;
    this.setRunning(false);
  }

  /** @param {string} id */
  part(id) {
    return this.root.getElementById(id);
  }

  /** @param {1 | -1} direction */
  stepBy(direction) {
    const step = Math.max(0, Math.min(this.stills.length - 1, this.step + direction));
    this.goToStep(step);
    this.onStep?.(step);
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
    this.showCaption(closing ?? frame.caption);
    this.countStep();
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

  /** @param {string} text */
  showCaption(text) {
    const caption = this.part('caption');
    if (caption.title === text) return;
    caption.title = text;
    caption.innerHTML = String(html`${protectNames(text)}`);
  }

  countStep() {
    const step = Math.max(0, this.stills.findLastIndex(ms => ms <= this.realMs));
    this.part('count').textContent = `step ${step + 1} of ${this.stills.length}`;
    if (step === this.step) return;
    this.step = step;
    this.onStep?.(step);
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
