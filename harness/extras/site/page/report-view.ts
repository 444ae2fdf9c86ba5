/**
 * Shows one run of the tests: the terminal's report, and the sum.
 *
 * Promises: the last report stays until the next one begins, so the panel does not flicker.
 * Read next: tests-panel.ts.
 */
import {byId} from '../../../tutor/player/page/elements';
import {legibleText} from '../../../feedback/report/markup';
import type {TestVerdict} from '../engine/messages';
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

  draw(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    this.block.className = '';
    this.block.replaceChildren(...linkText(legibleText(this.text.trim()), this.actions));
  }
}

/** Counts as the report's last lines do: beside a failure, a test that waits has failed too. */
export function sumUpVerdicts(tests: readonly TestVerdict[]): string {
  const count = (verdict: TestVerdict['verdict']): number =>
    tests.filter(test => test.verdict === verdict && !test.isPostponed).length;
  const postponed = tests.filter(test => test.isPostponed).length;
  const failed = count('failed');
  const waiting = count('not written');
  let sum = `${count('passed')} passed`;
  if (failed > 0) sum += `, ${failed + waiting} failed`;
  if (waiting > 0) sum += failed > 0 ? ` (${waiting} not written)` : `, ${waiting} to go`;
  if (postponed > 0) sum += `, ${postponed} postponed`;
  if (count('not run') > 0) sum += `, ${count('not run')} skipped`;
  return sum;
}

export function showVerdict(text: string, state: 'running' | 'passed' | 'failed' | 'open'): void {
  Object.assign(byId('verdict'), {textContent: text, className: state});
  byId('run').textContent = state === 'running' ? 'Stop' : 'Run';
  byId('activity').textContent = '';
}
