/**
 * Shows one card in the result's first tab.
 *
 * Promises: a long card gets smaller type, so that its hint and buttons need no scrolling. Its
 * quoted line is in sight too, if smaller type is enough for that. No card gives a terminal's
 * command, although its sentences are those of the terminal's report.
 * Read next: card.ts; problems.css.
 */
import {byId, makeTag} from '../../../../tutor/player/page/elements';
import type {Actions} from '../linked-text';
import {labelResultTab} from '../result-tabs';
import type {Card} from './card';
import {replaceCommands} from './prose';

const MARKS_BY_TONE = {failed: '✕ ', passed: '✓ ', open: ''};
/** problems.css has a rule for each. The last one moves the reason below the buttons. */
const FITS = ['roomy', 'snug', 'tight', 'reordered'];

export class CardPane {
  private readonly element = byId('card');
  private readonly buttons = makeTag('div', {className: 'row'});

  constructor(private readonly actions: Actions) {
    new ResizeObserver(() => this.fit()).observe(byId('problem'));
  }

  show({label, tone, heading, body, buttons, details = [], evidence = []}: Card): void {
    const {element} = this;
    const hadFocus = element.contains(document.activeElement);
    const mark = makeTag('span', {className: tone, ariaHidden: 'true'}, MARKS_BY_TONE[tone]);
    const beside = byId('evidence');
    beside.replaceChildren(...evidence);
    const below = makeTag('div', {className: 'evidence'}, ...beside.cloneNode(true).childNodes);
    this.buttons.replaceChildren(...buttons);
    element.replaceChildren(makeTag('h2', {}, mark, ...heading), ...body, this.buttons,
      makeTag('div', {className: 'details'}, ...details, below));
    replaceCommands(element, this.actions);
    replaceCommands(beside, this.actions);
    element.classList.remove('outdated');
    element.scrollTop = 0;
    if (hadFocus) element.focus({preventScroll: true});
    labelResultTab('problem', label);
    this.fit();
  }

  /** The card stays readable until the next result, because the student works from it. */
  outdate(): void {
    this.element.classList.add('outdated');
  }

  fit(): void {
    const {element, buttons} = this;
    const showsWith = (fit: string, part: HTMLElement): boolean => {
      element.dataset['fit'] = fit;
      return part.offsetTop + part.offsetHeight <= element.clientHeight;
    };
    const markedLine = element.querySelector<HTMLElement>('.details .quote mark');
    if (markedLine !== null && FITS.slice(0, -1).some(fit => showsWith(fit, markedLine))) return;
    FITS.some(fit => showsWith(fit, buttons));
  }
}
