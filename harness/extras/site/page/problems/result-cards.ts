/**
 * Pairs each card with its run, and turns the pages between the problems of a result.
 *
 * Read next: card-pane.ts; run-view.ts.
 */
import {button, byId, makeTag} from '../../../../tutor/player/page/elements';
import {isSamePlace} from '../../../../feedback/failure/code-quote';
import type {TypeErrorLine} from '../../../../feedback/report/report-ending';
import type {Picture} from '../../engine/messages';
import type {ProblemCard} from '../../engine/problem-cards';
import {labelledText} from './card';
import type {Card, CardActions} from './card';
import {CardPane} from './card-pane';
import {failureCard} from './failure-card';
import {prose} from './prose';
import type {RunView} from './run-view';
import {syntaxCard, typeErrorNote} from './status-cards';

export interface FoundProblems {
  readonly problems: readonly ProblemCard[];
  readonly typeErrors: readonly TypeErrorLine[];
  /** This is the run of the first problem that has one. Stopped tests send no picture. */
  readonly picture?: Picture;
  /** True while the suspects and the other problems are still to come. */
  readonly isSearching?: boolean;
}

const PAGE_TURNS = [
  {id: 'previous-problem', ariaLabel: 'Previous problem', sign: '‹', move: -1},
  {id: 'next-problem', ariaLabel: 'Next problem', sign: '›', move: 1},
];

export class ResultCards {
  private readonly pane: CardPane;
  private isOutdated = false;
  private earlyPicture: Picture | undefined;
  private lastProblem: ProblemCard | undefined;

  constructor(private readonly actions: CardActions, private readonly runView: RunView) {
    this.pane = new CardPane(actions);
  }

  show(card: Card, picture?: Picture): void {
    this.lastProblem = undefined;
    this.runView.show(picture);
    if (picture === undefined) return this.pane.show(card);
    const text = prose(`The picture shows your code in the test “${picture.title}”.`);
    const caption = makeTag('p', {className: 'needs-picture'}, ...text);
    const buttons = [...card.buttons, this.largeButton()];
    this.pane.show({...card, buttons, body: [...card.body, caption]});
  }

  showProblems(found: FoundProblems): void {
    const drawn = this.isOutdated ? undefined : this.earlyPicture;
    this.isOutdated = false;
    this.earlyPicture = found.isSearching ? found.picture : undefined;
    // The student may be stepping through the picture when the suspects come.
    const isDrawn = drawn !== undefined && JSON.stringify(drawn) === JSON.stringify(found.picture);
    if (!isDrawn) this.showRun(found, 0);
    this.showCard(found, 0);
  }

  /** A pause in the middle of a line must not take away the hint that the student works from. */
  showSyntaxError(error: TypeErrorLine): void {
    const {claim, hint} = this.lastProblem ?? {};
    const evidence = [...labelledText('Before', claim), ...labelledText('Hint', hint)];
    this.runView.show(undefined);
    this.pane.show({...syntaxCard(error, this.actions), evidence});
  }

  outdate(): void {
    this.isOutdated = true;
    this.pane.outdate();
    this.runView.outdate();
  }

  private showRun({problems, picture}: FoundProblems, position: number): void {
    const {runView, pane} = this;
    const problem = problems[position]!;
    const hasRun = problem.brokenFile === undefined;
    const isFirstRun = problem === problems.find(({brokenFile}) => !brokenFile);
    // After an edit, the token would bring back another run than the one that the card tells.
    if (this.isOutdated || !hasRun) runView.show(undefined);
    else if (isFirstRun && picture !== undefined) runView.show(picture);
    else runView.load(problem.token, () => pane.fit());
  }

  private showCard(found: FoundProblems, position: number): void {
    const {actions, runView, pane} = this;
    const {problems, typeErrors} = found;
    const problem = problems[position]!;
    const hasRun = problem.brokenFile === undefined;
    this.lastProblem = hasRun ? problem : undefined;
    // A type error is often the cause, so one comes before the hint. The failing code's is best.
    const inFailingCode = typeErrors.filter(error => isSamePlace(error, problem.typeError));
    const ordered = hasRun ? [...new Set([...inFailingCode, ...typeErrors])] : [];
    const notes = ordered.map(error => typeErrorNote(error, actions));
    const card = failureCard(problem, actions, notes[0]);
    const buttons = [...card.buttons, this.largeButton()];
    const [suspect] = problem.places;
    if (suspect !== undefined) buttons[0]!.addEventListener('click', () => runView.seek(suspect));
    if (problems.length > 1) buttons.push(this.createPager(found, position));
    pane.show({
      ...card, buttons,
      label: found.isSearching ? 'Problem 1' : `Problem ${position + 1} of ${problems.length}`,
      details: [...notes.slice(1), ...card.details ?? []],
    });
    if (this.isOutdated) pane.outdate();
  }

  private largeButton(): HTMLElement {
    return button('Watch it large', () => this.runView.enlarge(), 'needs-picture');
  }

  private createPager(found: FoundProblems, position: number): HTMLElement {
    const count = found.problems.length;
    const [back, on] = PAGE_TURNS.map(({id, ariaLabel, sign, move}) => {
      const turn = button(sign, () => {
        const next = (position + move + count) % count;
        this.showRun(found, next);
        this.showCard(found, next);
        byId(id).focus();
      });
      return Object.assign(turn, {id, ariaLabel, title: ariaLabel});
    });
    const place = `${position + 1} of ${count}`;
    return makeTag('span', {className: 'pager'}, back!, place, ...markLoss(found, position), on!);
  }
}

/** The page shows one card at a time, so the pager points to a later one that can lose data. */
function markLoss({problems}: FoundProblems, position: number): readonly HTMLElement[] {
  const lossAt = problems.findIndex(({losesData}) => losesData);
  if (lossAt <= position) return [];
  const title = `Problem ${lossAt + 1} can lose data or give wrong answers`;
  return [makeTag('strong', {title, ariaLabel: title, role: 'img'}, ' !')];
}
