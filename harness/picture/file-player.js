/**
 * Steps through the runs that a page holds: a failure, a saved game or a lecture.
 *
 * Read next: viewer.js; file-script.js, which starts it.
 */
'use strict';
const {captionLines, protectNames} = require('./panels');
const {eventCaption} = require('./steps');
const {cursorAtEvent, cursorAtTime, lastReached} = require('./timeline');
const {Viewer, byId, prefersStills, readingMs, showRunning, targetElement} = require('./viewer');

/** @import {DrawnFlight} from './timeline' */

/** Run looks at the speed again after this much real time. */
const PIECE_MS = 600;
/** While it runs, changes stay marked for this much virtual time. */
const MARKED_MS = 30;
/** A page that starts by itself leaves this long to read its first caption. */
const OPENING_MS = 3_000;

class FilePlayer {
  isRunning = false;
  /** The position of the story's current stop, and the remark that is shown. */
  stop = 0;
  /** @type {string | undefined} */
  caption = undefined;
  /** @type {InstanceType<typeof Viewer>} */
  viewer = new Viewer({
    onGrab: () => this.setRunning(false), onMoved: () => this.findStop(),
    onDraw: () => this.showWords(), onKey: id => this.press(id),
  });

  /** Undefined on the page of a failure. */
  get stops() {
    return this.viewer.runs[this.viewer.shown].stops;
  }

  async start() {
    const {viewer} = this;
    addEventListener('click', event => {
      const button = targetElement(event).closest('button');
      if (['run', 'on', 'back', 'end'].includes(button?.id)) this.press(button.id);
      if (button?.dataset.copy !== undefined) void copy(button);
    });
    addEventListener('pointerdown', event => {
      const position = targetElement(event).closest('[data-flight]')?.getAttribute('data-flight');
      const flight = viewer.timeline?.flights[Number(position)];
      if (flight !== undefined) this.goToSending(flight);
    });
    await viewer.load();
    this.showOpening();
    document.body.classList.add('ready');
  }

  showOpening() {
    const {viewer} = this;
    viewer.show(viewer.state.cursor);
    this.findStop();
    if (viewer.state.startsRunning && !prefersStills()) this.setRunning(true, OPENING_MS);
  }

  /** @param {string} id */
  press(id) {
    if (this.viewer.timeline === undefined || byId('run') === null) return false;
    this.setRunning(id === 'run' && !this.isRunning);
    if (id === 'start' || id === 'end') this.jumpTo(id === 'end');
    if (id !== 'on' && id !== 'back') return;
    const by = id === 'on' ? 1 : -1;
    if (this.stops === undefined) this.viewer.stepBy(by);
    else void this.goToStop(by);
  }

  /** @param {boolean} isRunning */
  setRunning(isRunning, delayMs = 0) {
    this.isRunning = isRunning;
    showRunning(isRunning);
    this.viewer.halt();
    if (isRunning) void (this.stops === undefined ? this.runTime() : this.runStory(delayMs));
  }

  findStop() {
    const {cursor} = this.viewer;
    this.stop = Math.max(0, lastReached(this.stops ?? [], ({atMs}) => atMs <= cursor.atMs));
    this.showWords();
  }

  showWords() {
    const remark = this.stops?.[this.stop]?.remark;
    if (remark !== undefined && remark !== this.caption) {
      this.caption = remark;
      byId('caption').innerHTML = String(captionLines(remark, protectNames));
    }
    const {timeline, cursor} = this.viewer;
    byId('step-words')?.replaceChildren(eventCaption(timeline, cursor.event));
    byId('play-at')?.replaceChildren(String(Math.floor(cursor.atMs)));
  }

  /**
   * Goes to a neighbouring stop of a story. After its last stop comes the next ending.
   * @param {1 | -1} by
   */
  goToStop(by) {
    const {viewer} = this;
    const isAtEdge = this.stops[this.stop + by] === undefined;
    if (isAtEdge && viewer.runs[viewer.shown + by] === undefined) {
      viewer.show(this.cursorsOfStop().target);
      return Promise.resolve(false);
    }
    if (isAtEdge) {
      viewer.shown += by;
      this.stop = by > 0 ? 0 : this.stops.length - 1;
    } else {
      this.stop += by;
    }
    const {previous, target} = this.cursorsOfStop();
    viewer.show(by < 0 || isAtEdge ? target : previous);
    return viewer.glideToStop(target);
  }

  /** Returns the moments at which the current step of a story begins and ends. */
  cursorsOfStop() {
    const {stops, viewer: {timeline}} = this;
    const {atMs} = stops[this.stop];
    const previous = cursorAtTime(timeline, stops[this.stop - 1]?.atMs ?? atMs - 1);
    const target = {...cursorAtTime(timeline, atMs), sinceEvent: previous.event};
    return {previous, target};
  }

  /** @param {DrawnFlight} flight */
  goToSending({sentEvent}) {
    const {timeline} = this.viewer;
    this.setRunning(false);
    this.viewer.show(cursorAtEvent(timeline, Math.max(sentEvent, timeline.firstEvent)));
    this.findStop();
  }

  /** @param {boolean} isEnd */
  jumpTo(isEnd) {
    const {timeline, state: {cursor}} = this.viewer;
    const atMs = this.stops?.at(isEnd ? -1 : 0).atMs;
    if (atMs !== undefined) this.viewer.show(cursorAtTime(timeline, atMs));
    else if (isEnd) this.viewer.show(cursor);
    else this.viewer.show(cursorAtEvent(timeline, timeline.firstEvent));
    this.findStop();
  }

  /**
   * A story that has ended starts again.
   * @param {number} delayMs
   */
  async runStory(delayMs) {
    const {viewer} = this;
    const lastStop = viewer.runs.at(-1).stops.at(-1);
    if (this.stops[this.stop] === lastStop) {
      viewer.shown = 0;
      this.jumpTo(false);
    }
    if (!await viewer.wait(delayMs)) return;
    while (this.isRunning && this.stops[this.stop] !== lastStop) {
      if (!await this.goToStop(1)) return;
      if (!await viewer.wait(readingMs(this.caption, viewer.speed))) return;
    }
    this.setRunning(false);
  }

  /** Runs up to the failure. If it is there already, it starts again at the beginning. */
  async runTime() {
    const {viewer, viewer: {timeline, state: {cursor: last}}} = this;
    /** @param {number} atMs */
    const sinceOf = atMs => cursorAtTime(timeline, atMs - MARKED_MS).event;
    if (viewer.cursor.atMs >= last.atMs) viewer.show(cursorAtEvent(timeline, timeline.firstEvent));
    while (viewer.cursor.atMs < last.atMs) {
      const atMs = viewer.cursor.atMs + viewer.speed * PIECE_MS / 1000;
      const target = atMs < last.atMs
        ? {...cursorAtTime(timeline, atMs), sinceEvent: sinceOf(atMs)} : last;
      const durationMs = 1000 * (target.atMs - viewer.cursor.atMs) / viewer.speed;
      if (!await viewer.glide(target, durationMs, sinceOf)) return;
    }
    viewer.show(last);
    this.setRunning(false);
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
