/**
 * The list of tests under a step's text. Each gets its mark as soon as it has run.
 *
 * Promises: rows keep their places from run to run. A mark from before the last edit is pale.
 * Read next: ../tests-panel.ts, which runs them.
 */
import {byId, makeTag} from '../../../../tutor/player/page/elements';
import type {PlannedTest, TestVerdict} from '../../engine/messages';
import {drawMark} from './marks';
import type {MarkName} from './marks';

/** A longer list shows one row for each group, which unfolds. */
const ROWS_MAX = 8;

interface Row {
  readonly element: HTMLButtonElement;
  readonly group: string;
  mark: MarkName;
}

export class StepTests {
  private readonly list = byId('test-list');
  private readonly rowsByName = new Map<string, Row>();
  private readonly summariesByGroup = new Map<string, HTMLElement>();

  /** @param watch shows the run of a token. */
  constructor(private readonly watch: (token: string) => void) {}

  clear(): void {
    this.rowsByName.clear();
    this.summariesByGroup.clear();
    this.list.replaceChildren();
  }

  plan(tests: readonly PlannedTest[]): void {
    const isKnown = tests.every(test => this.rowsByName.has(test.name));
    if (isKnown) return;
    this.clear();
    for (const {name, group, title, points} of tests) {
      const element = makeTag('button', {type: 'button', className: 'test', disabled: true},
        drawMark('waiting'), makeTag('span', {}, title));
      element.title = `Watch this test (points: ${Number(points.toFixed(2))})`;
      this.rowsByName.set(name, {element, group, mark: 'waiting'});
    }
    for (const group of new Set(tests.map(test => test.group))) {
      const elements = this.rowsIn(group).map(row => row.element);
      if (tests.length <= ROWS_MAX || elements.length === 1) this.list.append(...elements);
      else this.addFold(group, elements);
    }
  }

  outdate(): void {
    for (const row of this.list.querySelectorAll('.test')) row.classList.add('outdated');
  }

  tick(test: TestVerdict): void {
    const row = this.rowsByName.get(test.name);
    if (row === undefined) return;
    const {element} = row;
    row.mark = markVerdict(test);
    element.firstElementChild!.replaceWith(drawMark(row.mark));
    element.querySelector('small')?.remove();
    if (test.isPostponed) element.append(makeTag('small', {}, 'postponed'));
    element.classList.remove('outdated');
    element.disabled = test.token === undefined || test.verdict === 'not written';
    element.onclick = () => this.watch(test.token!);
    this.sumUp(row.group);
  }

  private rowsIn(group: string): readonly Row[] {
    return [...this.rowsByName.values()].filter(row => row.group === group);
  }

  private addFold(group: string, elements: readonly HTMLElement[]): void {
    const summary = makeTag('summary', {className: 'test'});
    this.summariesByGroup.set(group, summary);
    this.list.append(makeTag('details', {}, summary, ...elements));
    this.sumUp(group);
  }

  private sumUp(group: string): void {
    const summary = this.summariesByGroup.get(group);
    if (summary === undefined) return;
    const marks = this.rowsIn(group).map(row => row.mark);
    const worst = (['failed', 'waiting', 'done', 'postponed'] as const)
      .find(mark => marks.includes(mark));
    const passed = marks.filter(mark => mark === 'done').length;
    const postponed = marks.filter(mark => mark === 'postponed').length;
    const counts: string[] = [];
    if (postponed < marks.length) counts.push(`${passed} of ${marks.length - postponed}`);
    if (postponed > 0) counts.push(`${postponed} postponed`);
    summary.replaceChildren(drawMark(worst ?? 'untested'), makeTag('span', {}, group),
      makeTag('small', {}, counts.join(', ')));
    summary.classList.toggle('outdated', summary.matches(':has(~ .outdated)'));
  }
}

function markVerdict({verdict, needsNode, isPostponed}: TestVerdict): MarkName {
  if (isPostponed) return 'postponed';
  if (needsNode) return 'untested';
  if (verdict === 'passed') return 'done';
  return verdict === 'failed' ? 'failed' : 'waiting';
}
