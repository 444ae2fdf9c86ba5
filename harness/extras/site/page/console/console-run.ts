/**
 * Shows one run of the Console: its text, its errors, and a line for each of a student's tests.
 *
 * Read next: console-panel.ts; ../../engine/console/run-file.ts.
 */
import {button, makeTag} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import type {OwnTestResult} from '../../engine/console/console-messages';
import type {Answer, Picture} from '../../engine/messages';
import {openLargePicture} from '../problems/large-picture';
import {PrintsView} from './test-prints';

/** The worker limits printed text. This limit is for thousands of tests, and huge errors. */
const CHARACTERS_MAX = 200_000;
const ERROR_CHARACTERS_MAX = 4000;
const CLASSES_BY_STATE = {passed: 'right', failed: 'wrong', skipped: 'origin'} as const;

export class ConsoleRun {
  readonly element: HTMLElement;
  private readonly text = makeTag('pre', {});
  private readonly prints: PrintsView;
  private readonly countsByState = {passed: 0, failed: 0, skipped: 0};
  private picture: Picture | undefined;
  private charactersLeft = CHARACTERS_MAX;

  constructor(private readonly renderText: (text: string) => readonly Child[]) {
    this.prints = new PrintsView(renderText);
    this.element = makeTag('div', {}, this.text, this.prints.element);
  }

  add(answer: Answer): void {
    if (answer.kind === 'output') this.write(answer.text);
    if (answer.kind === 'thrown') this.write(`${shorten(answer.text)}\n`, 'thrown');
    if (answer.kind === 'refused') this.write(`${answer.reason}\n`, 'thrown');
    if (answer.kind === 'prints') this.prints.add(answer.prints);
    if (answer.kind === 'own test') this.addTest(answer.test);
    if (answer.kind === 'picture') {
      this.picture = answer.picture;
      this.text.before(button('Watch the run', () => this.watch()));
    }
  }

  watch(): void {
    if (this.picture === undefined) return;
    const {title, runs, claim} = this.picture;
    openLargePicture(`Test: ${title}`, {runs, caption: claim});
  }

  sumUp(hasPassed: boolean): string {
    const counts = Object.entries(this.countsByState).filter(([, count]) => count > 0);
    const sums = counts.map(([state, count]) => `${count} ${state}`);
    if (!hasPassed && this.countsByState.failed === 0) return 'Failed';
    if (sums.length > 0) return sums.join(', ');
    return this.text.hasChildNodes() ? 'Finished' : 'Finished, and printed nothing';
  }

  private addTest({title, state}: OwnTestResult): void {
    this.countsByState[state]++;
    this.write(state, CLASSES_BY_STATE[state]);
    this.write(` ${title}\n`);
  }

  private write(text: string, className = ''): void {
    if (this.charactersLeft <= 0) return;
    const shown = text.slice(0, this.charactersLeft);
    this.charactersLeft -= shown.length;
    this.text.append(makeTag('span', {className}, ...this.renderText(shown)));
    if (this.charactersLeft <= 0) this.text.append('\n… The rest is too long to show.');
  }
}

/** An error ends with its stack, so the middle goes. */
function shorten(text: string): string {
  if (text.length <= ERROR_CHARACTERS_MAX) return text;
  const half = ERROR_CHARACTERS_MAX / 2;
  return `${text.slice(0, half)} … ${text.slice(-half)}`;
}
