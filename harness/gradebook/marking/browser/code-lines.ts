/**
 * Lets a marker choose a line of the student's code, with the mouse or with the keyboard.
 *
 * Promises: the lines are one stop for the Tab key. A click that ends a selection chooses nothing,
 * so code can still be copied.
 * Read next: student-marks.ts; ../../reports/html/code/code-file.ts, which writes the lines.
 */
import {isRendered, reveal} from './elements';

const STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: 10, PageUp: -10, End: Infinity, Home: -Infinity,
};

export interface LinePlace {
  readonly file: string;
  readonly line: number;
}

export class CodeLines {
  private readonly placesByLine = new Map<HTMLElement, LinePlace>();
  private current: HTMLElement | undefined;

  constructor(private readonly pane: HTMLElement, choose: (place: LinePlace) => void) {
    for (const list of pane.querySelectorAll<HTMLOListElement>('ol.lines')) this.addLines(list);
    const first = pane.querySelector<HTMLElement>('.suspect') ??
      pane.querySelector<HTMLElement>('.file[open] > .lines > li') ?? pane.querySelector('li');
    if (first !== null) this.makeCurrent(first);
    pane.addEventListener('focusin', ({target}) => this.makeCurrent(target as HTMLElement));
    pane.addEventListener('click', event => {
      const target = event.target as HTMLElement;
      const place = this.placesByLine.get(target.closest('li')!);
      if (place === undefined || target.closest('.entry') !== null) return;
      if (getSelection()?.isCollapsed !== false) choose(place);
    });
    pane.addEventListener('keydown', event => {
      const target = event.target as HTMLElement;
      if (event.ctrlKey || event.metaKey || event.altKey || !target.matches('li, summary')) return;
      const place = this.placesByLine.get(target);
      const step = STEPS[event.key];
      if (step !== undefined) this.move(target, step);
      else if (event.key === 'Enter' && place !== undefined) choose(place);
      else return;
      event.preventDefault();
    });
  }

  find({file, line}: LinePlace): HTMLElement | undefined {
    return [...this.placesByLine].find(([, at]) => at.file === file && at.line === line)?.[0];
  }

  focus(): void {
    if (this.current === undefined) return;
    reveal(this.current);
    this.current.focus();
  }

  private addLines(list: HTMLOListElement): void {
    const file = list.closest('.file')!.querySelector('summary > b')!.textContent;
    for (const [index, item] of list.querySelectorAll('li').entries()) {
      item.tabIndex = -1;
      this.placesByLine.set(item, {file, line: list.start + index});
    }
  }

  private makeCurrent(line: HTMLElement): void {
    if (!this.placesByLine.has(line)) return;
    if (this.current !== undefined) this.current.tabIndex = -1;
    line.tabIndex = 0;
    this.current = line;
  }

  /** A fold is a stop too, so Enter can open it on the way. */
  private move(from: HTMLElement, step: number): void {
    const stops = [...this.pane.querySelectorAll<HTMLElement>('summary, .lines > li')]
      .filter(isRendered);
    const position = Math.max(0, Math.min(stops.length - 1, stops.indexOf(from) + step));
    stops[position]!.focus({preventScroll: true});
    stops[position]!.scrollIntoView({block: 'nearest'});
  }
}
