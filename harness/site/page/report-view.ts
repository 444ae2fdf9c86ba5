/**
 * Shows one run of the tests: the terminal's report, and the sum.
 *
 * Promises: the last report stays until the next one begins, so the panel does not flicker.
 * Read next: tests-panel.ts.
 */
import {legibleText} from '../../report/markup';
import type {TestVerdict} from '../engine/messages';
import {byId} from './elements';
import type {Child} from './elements';
import {linkText} from './linked-text';
import type {Actions} from './linked-text';

/** A longer text would slow down the page. Its end is kept, because that has the result. */
const CHARACTERS_MAX = 100_000;

export class TerminalView {
  private text = '';
  private frame = 0;

  constructor(readonly block: HTMLElement, private readonly actions: Actions) {}

  print(text: string): void {
    this.text += text;
    if (this.text.length > CHARACTERS_MAX) this.text = `…${this.text.slice(-CHARACTERS_MAX)}`;
    this.frame ||= requestAnimationFrame(() => this.draw());
  }

  /** A report ends with the place to work on, which is often scrolled out of sight. */
  linkLastPlace(): readonly Child[] {
    return linkText(this.text.match(/skeleton\/[\w./-]+:\d+/g)?.at(-1) ?? '', this.actions);
  }

  draw(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    this.block.className = '';
    this.block.replaceChildren(...linkText(legibleText(this.text.trim()), this.actions));
  }
}

export function sumUpVerdicts(tests: readonly TestVerdict[]): string {
  const countsByWord = new Map([['passed', 0]]);
  for (const word of tests.map(verdictWord).sort()) {
    countsByWord.set(word, (countsByWord.get(word) ?? 0) + 1);
  }
  return [...countsByWord].map(([word, count]) => `${count} ${word}`).join(', ');
}

export function showVerdict(text: string, state: 'running' | 'passed' | 'failed' | 'open'): void {
  Object.assign(byId('verdict'), {textContent: text, className: state});
  byId('run').textContent = state === 'running' ? 'Stop' : 'Run';
  byId('activity').textContent = '';
}

function verdictWord({verdict, needsNode}: TestVerdict): string {
  if (needsNode) return 'not run in a browser';
  return verdict === 'not written' ? 'to go' : verdict;
}
