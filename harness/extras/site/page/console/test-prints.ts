/**
 * Shows the lines that a student's code printed in a run of tests, grouped by test.
 *
 * Read next: ../../engine/console/printing-host.ts; console-panel.ts.
 */
import {makeTag} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {counted} from '../../../../world/text-layout';
import type {PrintedLine, TestPrints} from '../../engine/console/console-messages';

/** Later tests start folded, because many lines would slow down typing. */
const OPEN_LINES_MAX = 200;

export class PrintsView {
  readonly element = makeTag('div', {className: 'prints'});
  lineCount = 0;
  private hasFailure = false;

  constructor(private readonly renderText: (text: string) => readonly Child[]) {}

  /** The first test that fails goes to the top. */
  add(prints: TestPrints): void {
    const {title, hasFailed, first, omittedCount, last} = prints;
    const count = first.length + omittedCount + last.length;
    const isFirstFailure = hasFailed && !this.hasFailure;
    const mark = hasFailed ? makeTag('b', {className: 'wrong'}, 'failed ') : '';
    const summary = makeTag('summary', {}, mark, `${title} (${counted(count, 'line')})`);
    const open = isFirstFailure || this.lineCount < OPEN_LINES_MAX;
    const group = makeTag('details', {open}, summary);
    const fill = (): void => group.append(this.renderLines(prints));
    if (open) fill();
    else group.addEventListener('toggle', fill, {once: true});
    if (isFirstFailure) this.element.prepend(group);
    else this.element.append(group);
    this.hasFailure ||= hasFailed;
    this.lineCount += count;
  }

  clear(): void {
    this.element.replaceChildren();
    this.lineCount = 0;
    this.hasFailure = false;
  }

  private renderLines({first, omittedCount, last, isAlone}: TestPrints): HTMLElement {
    const timeOf = (atMs: number | null): string =>
      (atMs === null ? 'search' : `${Math.round(atMs)} ms`);
    const render = ({server, atMs, text}: PrintedLine): readonly Child[] => [
      makeTag('span', {className: 'origin'}, `${server} · ${timeOf(atMs)}  `),
      ...this.renderText(`${text}\n`),
    ];
    const advice = isAlone ? 'print less' : 'run this test alone';
    const gap = omittedCount === 0 ? ''
      : `… ${counted(omittedCount, 'more line')} (to see them, ${advice}) …\n`;
    const lines = [...first.flatMap(render), gap, ...last.flatMap(render)];
    return makeTag('pre', {}, ...lines);
  }
}
