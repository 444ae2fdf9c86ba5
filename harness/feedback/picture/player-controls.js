/**
 * The keys and the slider of every player. A page says what its player can do, and this calls it.
 *
 * Promises: keys work wherever the focus is, except in a dialog or a text. They act in the order in
 * which they were pressed, even while a menu is still opening.
 * Read next: player-keys.ts, the table of keys; viewer.js and tutor/player/page/actions.ts, which
 * describe the two kinds of page.
 */
'use strict';
const {isForInputMethod} = require('./input-method');
const {openKeyHelp} = require('./key-help');
const {availableKeys} = require('./player-keys');

/** @import {PlayerActions} from './player-keys' */

/**
 * @typedef {object} ControlledPlayer
 * @property {() => Partial<PlayerActions>} listActions gives the actions that it has just now.
 * @property {() => void} pause
 * @property {(value: number) => void} seek pauses, and shows that value of the slider.
 * @property {() => unknown} [endSeek] is called when a person lets go of the slider.
 * @property {PlayerMenu} menu
 * @property {(work: Promise<unknown>) => void} [attempt] reports a key's action if that fails.
 */

/**
 * @typedef {object} PlayerMenu
 * @property {() => boolean} isOpen
 * @property {(key: string) => boolean | Promise<boolean>} takeKey closes the open menu, and says
 *   whether that has used the key up.
 * @property {readonly string[]} [ownKeys] are keys that only its items have.
 */

/**
 * @typedef {object} SliderPosition
 * @property {number} min
 * @property {number} max
 * @property {number} value
 * @property {string} text
 * @property {boolean} [countsSteps] The value counts steps, with fractions, instead of whole ms.
 */

/** An open menu needs these keys for itself. */
const MENU_KEYS = /^( |Arrow.*|Page.*|Home|End)$/;
const SCROLLING_KEYS = /^(Page.*|Home|End)$/;
const SLIDER_KEYS = /^(Arrow.*|Home|End)$/;
const TEXT_INPUTS = 'input:not([type=range], [type=checkbox], [type=radio])';
/** @type {Readonly<Record<string, string>>} */
const SLIDER_ALIASES = {ArrowUp: 'ArrowRight', ArrowDown: 'ArrowLeft'};
/** A drag that ends this close to a step goes to that step. */
const SNAP = 0.25;
/** The middle of a slider's thumb stays this far from either end. */
const THUMB_RADIUS_PX = 8;
/** A finger that has moved this far sideways is dragging the slider. */
const DRAG_START_PX = 10;

/** Speech input types letters by accident, so a person can switch them off for all players. */
const settings = {hasLetters: true};

class PlayerControls {
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  #isSpaceDown = false;
  #player;
  #area;

  /**
   * @param {ControlledPlayer} player
   * @param {HTMLElement} area Keys work while the focus is in this element. Its slider is the range
   *   input `#time` inside `#slider`, which the page may replace at any time.
   */
  constructor(player, area) {
    this.#player = player;
    this.#area = area;
    area.addEventListener('keydown', event => this.#onKeyDown(event));
    // Firefox presses a button when Space is released.
    area.addEventListener('keyup', event => {
      if (event.key === ' ' && this.#isSpaceDown) event.preventDefault();
      this.#isSpaceDown = false;
    });
    area.addEventListener('pointerdown', event => this.#drag(event));
    // The browser would take the focus from the slider again.
    area.addEventListener('mousedown', event => {
      if (isWithin(event, '#slider')) event.preventDefault();
    });
    // A screen reader moves the slider without a key or a pointer.
    area.addEventListener('input', event => {
      if (!isWithin(event, '#time')) return;
      const slider = /** @type {HTMLInputElement} */ (event.target);
      player.seek(snapValue(slider, slider.valueAsNumber));
      player.endSeek?.();
    });
  }

  /**
   * Keys act only after this work is done.
   * @param {Promise<unknown>} work
   */
  holdUntil(work) {
    this.#queue = work.catch(() => {});
  }

  showKeys() {
    this.#player.pause();
    const parent = this.#area.querySelector('body') ?? this.#area;
    openKeyHelp(parent, availableKeys(this.#listActions()), settings);
  }

  /** @returns {Partial<PlayerActions>} */
  #listActions() {
    return {showKeys: () => this.showKeys(), ...this.#player.listActions()};
  }

  /** @param {string} key */
  #findRow(key) {
    return availableKeys(this.#listActions()).find(row => row.keys.includes(key));
  }

  /** @param {KeyboardEvent} event */
  #onKeyDown(event) {
    const {menu} = this.#player;
    const key = readKey(event);
    if (event.ctrlKey || event.metaKey || event.altKey || isForFocusedElement(event, key)) return;
    // A small player has no Keys button, so only `?` can bring the letters back.
    if (/^[^\s?]$/.test(key) && !settings.hasLetters) return;
    if (menu.isOpen() && MENU_KEYS.test(key)) return;
    const isForMenu = key === 'Escape' ? menu.isOpen() : menu.ownKeys?.includes(key);
    if (!isForMenu && this.#findRow(key) === undefined) return;
    event.preventDefault();
    this.#isSpaceDown = key === ' ';
    if (event.repeat && key.length === 1) return;
    const pressed = this.#queue.then(() => this.#press(key));
    this.holdUntil(pressed);
    if (this.#player.attempt === undefined) pressed.catch(reportError);
    else this.#player.attempt(pressed);
  }

  /** @param {string} key */
  async #press(key) {
    const {menu} = this.#player;
    if (menu.isOpen() && await menu.takeKey(key)) return;
    // A row is found only if the player has the action that it needs.
    await this.#findRow(key)?.act(/** @type {PlayerActions} */ (this.#listActions()), key);
  }

  /**
   * The input itself takes no pointer, because a phone would let only its thumb be dragged.
   * @param {PointerEvent} event
   */
  #drag(event) {
    if (event.button !== 0 || !isWithin(event, '#slider')) return;
    const track = /** @type {HTMLElement} */ (this.#area.querySelector('#slider'));
    const slider = /** @type {HTMLInputElement} */ (track.querySelector('#time'));
    let isSeeking = false;
    /** @param {PointerEvent} pointer */
    const seek = pointer => {
      isSeeking = true;
      slider.focus({preventScroll: true});
      this.#player.seek(valueAtPointer(slider, pointer));
    };
    /** @param {PointerEvent} moved */
    const follow = moved => {
      const isSideways = Math.abs(moved.clientX - event.clientX) >= DRAG_START_PX;
      if (isSeeking || isSideways) seek(moved);
    };
    const dragging = new AbortController();
    const {signal} = dragging;
    /** @param {PointerEvent} last */
    const letGo = last => {
      dragging.abort();
      if (!isSeeking && last.type === 'pointerup') seek(last);
      if (isSeeking) this.#player.endSeek?.();
    };
    track.setPointerCapture(event.pointerId);
    addEventListener('pointerup', letGo, {signal});
    addEventListener('pointercancel', letGo, {signal});
    addEventListener('pointermove', follow, {signal});
    // A finger may be about to scroll the page. The browser then cancels its pointer.
    if (event.pointerType !== 'touch') seek(event);
  }
}

/**
 * @param {HTMLInputElement} slider
 * @param {SliderPosition} position
 */
function placeSlider(slider, {min, max, value, text, countsSteps}) {
  slider.min = String(min);
  slider.max = String(max);
  slider.step = countsSteps ? 'any' : '1';
  slider.value = String(value);
  slider.setAttribute('aria-valuetext', text);
}

/**
 * @param {HTMLInputElement} slider
 * @param {PointerEvent} pointer
 */
function valueAtPointer(slider, {clientX}) {
  const {left, width} = slider.getBoundingClientRect();
  const share = (clientX - left - THUMB_RADIUS_PX) / (width - 2 * THUMB_RADIUS_PX);
  const min = Number(slider.min);
  const max = Number(slider.max);
  const value = snapValue(slider, min + share * (max - min));
  return Math.max(min, Math.min(max, value));
}

/**
 * @param {HTMLInputElement} slider
 * @param {number} value
 */
function snapValue(slider, value) {
  const whole = Math.round(value);
  const isBetweenSteps = slider.step === 'any' && Math.abs(value - whole) >= SNAP;
  return isBetweenSteps ? value : whole;
}

/** @param {KeyboardEvent} event */
function readKey(event) {
  const {key} = event;
  if (key.length === 1) return key.toLowerCase();
  return isWithin(event, '#time') ? SLIDER_ALIASES[key] ?? key : key;
}

/**
 * A dialog keeps its keys, unless the player is inside it.
 * @param {KeyboardEvent} event
 * @param {string} key
 */
function isForFocusedElement(event, key) {
  if (isWithin(event, TEXT_INPUTS) && isForInputMethod(event)) return true;
  if (isWithin(event, 'dialog, textarea, [contenteditable]')) return true;
  if (isWithin(event, `${TEXT_INPUTS}, .sheet select`)) return key !== 'Escape';
  if (isWithin(event, '[type=radio]') && key.startsWith('Arrow')) return true;
  if (isWithin(event, 'input#speed')) return SLIDER_KEYS.test(key);
  return isWithin(event, '.scroll') && SCROLLING_KEYS.test(key);
}

/**
 * @param {Event} event
 * @param {string} selector
 */
function isWithin({target}, selector) {
  return /** @type {Element} */ (target).closest(selector) !== null;
}

module.exports = {PlayerControls, THUMB_RADIUS_PX, placeSlider};
