/**
 * The list in the tab "Steps". The current step also shows its effects.
 *
 * It links to the first function that ran in that step, and to those that changed something.
 * Read next: run-view.ts.
 */
import {timeText} from '../../../../feedback/picture/shapes';
import {stepWords} from '../../../../feedback/picture/steps';
import type {RunEvent} from '../../../../feedback/picture/timeline';
import {button, byId, makeTag, paragraph} from '../../../../tutor/player/page/elements';
import type {RanLine} from '../../engine/step-lines';
import {placeLinks} from './card';
import type {CardActions} from './card';
import {mainLine} from './line-marks';
import {prose, untranslated} from './prose';

const MOVES_BY_KEY: Readonly<Record<string, number>> = {ArrowUp: -1, ArrowDown: 1};

/** A test of one object sends its calls as a script in JSON, which is not for reading. */
function withoutScript(event: RunEvent): RunEvent {
  if (!event.cause.startsWith('call run [')) return event;
  return {...event, box: '', cause: 'the test makes its calls to your code'};
}

function listLinkedPlaces(lines: readonly RanLine[]): readonly RanLine[] {
  const linesByFunction = Map.groupBy(lines, ({file, name}) => `${file} ${name}`);
  const mainLines = [...linesByFunction.values()].map(group => mainLine(group)!);
  return mainLines
    .filter((line, position) => position === 0 || line.changes.length > 0)
    .filter(line => line.name !== '');
}

export class StepList {
  private readonly list = byId('step-rows');
  private readonly effects = makeTag('div', {className: 'effects'});
  private events: readonly RunEvent[] = [];
  private rows: readonly HTMLElement[] = [];

  constructor(
    private readonly actions: Pick<CardActions, 'goTo'>,
    private readonly onChoose: (step: number) => void,
  ) {}

  show(events: readonly RunEvent[]): void {
    this.events = events.map(withoutScript);
    this.rows = this.events.map((event, step) => this.createRow(event, step));
    this.list.replaceChildren(...this.rows.map(row => makeTag('li', {}, row)));
  }

  select(step: number, lines: readonly RanLine[]): void {
    const current = this.rows[step];
    if (current === undefined) return;
    for (const row of this.rows) {
      row.ariaCurrent = row === current ? 'step' : null;
      row.tabIndex = row === current ? 0 : -1;
    }
    this.effects.replaceChildren(...this.events[step]!.details.map(text => untranslated(text)));
    const places = listLinkedPlaces(lines);
    if (places.length > 0) {
      this.effects.append(paragraph('Your code: ', ...placeLinks(places, this.actions)));
    }
    current.after(this.effects);
    this.scrollTo(current.parentElement!);
  }

  /** `scrollIntoView` would scroll the panes around the list too. */
  private scrollTo({offsetTop, offsetHeight}: HTMLElement): void {
    const {list} = this;
    const showingBottom = offsetTop + offsetHeight - list.clientHeight;
    list.scrollTop = Math.min(offsetTop, Math.max(list.scrollTop, showingBottom));
  }

  private createRow(event: RunEvent, step: number): HTMLElement {
    const [main, aside] = stepWords(event);
    const hasTimes = this.events.at(-1)!.atMs > 0;
    const row = button('', () => this.onChoose(step), event.isBlamed ? 'blamed' : '');
    const cause = makeTag('span', {className: 'quiet'}, ...prose(aside && `· ${aside}`));
    row.append(
      makeTag('span', {className: 'quiet'}, String(step + 1)),
      makeTag('b', {translate: false}, event.box),
      makeTag('span', {}, ...prose(main), ' ', cause),
      makeTag('span', {className: 'quiet'}, hasTimes ? timeText(event.atMs) : ''));
    row.onkeydown = press => {
      const move = MOVES_BY_KEY[press.key];
      if (move === undefined) return;
      press.preventDefault();
      this.rows[step + move]?.click();
      this.rows[step + move]?.focus();
    };
    return row;
  }
}
