/**
 * Holds the keys that a marker types after `n`, and presses them when the next page is ready.
 *
 * A browser loses the keys that are typed between two pages, and 'm4' without its 'm' would give
 * item 4 of the rubric. So a page is left only in a pause, and typing that the next page finds
 * under way is ignored.
 * Promises: a held key never acts on the student whom the marker is leaving. If the page stays, the
 * keys are dropped.
 * Read next: main.ts; keys.ts.
 */
import {withStorage} from './browser-store';
import {isRendered} from './elements';

const STORED = 'flotilla held keys';
/** Keys that are closer together than this count as one run of typing. */
const PAUSE_MS = 300;
const PLAIN_KEY = /^(.|Enter|Escape|Tab|Backspace|ArrowDown|ArrowUp)$/u;

type Key = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'shiftKey'>;

export class HeldKeys {
  /** It is undefined while keys act at once. */
  private keys = takeKeys();
  private destination: string | undefined;
  private isTyping = false;
  private hasJustLoaded = true;
  private mayLackKeys = false;

  constructor() {
    requestAnimationFrame(() => setTimeout(() => {
      this.hasJustLoaded = false;
    }, PAUSE_MS));
    addEventListener('keydown', event => this.hold(event), {capture: true});
    // The marker may stop the loading, or come back with the browser's button.
    for (const type of ['pointerdown', 'pagehide']) addEventListener(type, () => this.release());
  }

  /** @param leaving gives the next page's address, or undefined if this page stays. */
  async holdDuring(leaving: Promise<string | undefined>): Promise<void> {
    this.keys = [];
    this.destination = await leaving;
    if (this.destination === undefined) this.release();
    else this.handOn();
  }

  async waitForPause(): Promise<void> {
    while (this.isTyping) {
      this.isTyping = false;
      await new Promise(resolve => {
        setTimeout(resolve, PAUSE_MS);
      });
    }
  }

  /** Returns false if the keys were ignored. */
  async replay(): Promise<boolean> {
    const {keys = [], mayLackKeys} = this;
    if (mayLackKeys) await this.waitForPause();
    this.release();
    if (mayLackKeys) return false;
    for (const key of keys) press(key);
    return true;
  }

  release(): void {
    this.keys = undefined;
    this.destination = undefined;
  }

  private hold(event: KeyboardEvent): void {
    const {key, ctrlKey, metaKey, shiftKey, repeat} = event;
    const isForPage = ctrlKey || metaKey ? key === 'Enter' : PLAIN_KEY.test(key);
    if (this.keys === undefined || !isForPage) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    this.isTyping = true;
    this.mayLackKeys ||= this.hasJustLoaded;
    if (!repeat) this.keys.push({key, ctrlKey, metaKey, shiftKey});
    this.handOn();
  }

  private handOn(): void {
    const {destination, keys = []} = this;
    if (destination === undefined) return;
    const href = new URL(destination, location.href).href;
    withStorage(() => sessionStorage.setItem(STORED, JSON.stringify({[href]: keys})));
  }
}

function takeKeys(): Key[] | undefined {
  return withStorage(() => {
    const keysByPage = JSON.parse(sessionStorage.getItem(STORED) ?? '{}') as Record<string, Key[]>;
    sessionStorage.removeItem(STORED);
    return keysByPage[location.href];
  });
}

/** A browser types nothing for a key that a script presses, so this does that too. */
function press(pressed: Key): void {
  const {key, shiftKey} = pressed;
  const target = document.activeElement as HTMLElement;
  const event = new KeyboardEvent('keydown', {...pressed, bubbles: true, cancelable: true});
  if (!target.dispatchEvent(event)) return;
  if (key === 'Tab') {
    const stops = [...document.querySelectorAll<HTMLElement>('input, textarea, button')]
      .filter(isRendered);
    stops[stops.indexOf(target) + (shiftKey ? -1 : 1)]?.focus();
  } else if (key === 'Enter' && target.matches('button, summary')) target.click();
  else if (key === 'Enter') document.execCommand('insertLineBreak');
  else if (key === 'Backspace') document.execCommand('delete');
  else if (key.length === 1) document.execCommand('insertText', false, key);
}
