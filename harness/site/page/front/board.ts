/**
 * Draws a scene with the kit's views: the ring, the logs and the strip of time.
 *
 * Promises: an element that has the focus keeps it. A text that a screen reader announces is only
 * replaced when it changes.
 * Read next: ../../../picture/ring.ts; safety-line.ts.
 */
import {Idiomorph} from 'idiomorph';
import {drawGrid} from '../../../picture/grid';
import {messageLegend, protectNames} from '../../../picture/panels';
import {drawRing} from '../../../picture/ring';
import type {Size} from '../../../picture/shapes';
import {drawStrip} from '../../../picture/strip';
import type {DrawnFlight, Span, Timeline} from '../../../picture/timeline';
import {html} from '../../../report/markup';
import type {Markup} from '../../../report/markup';
import {byId} from '../elements';
import {describeSafety} from './safety-line';
import type {Scene} from './scene';

/** The views are drawn for this font size, and grow with a larger one. */
const FONT_PX = 16;
const LANE = 'leaders';

export class Board {
  private readonly textsById = new Map<string, string>();
  /** The legend keeps each kind of message that it has shown, so it does not flicker. */
  private readonly flightsByMeaning = new Map<string, DrawnFlight>();
  private ringSize: Size = {width: 0, height: 0};
  /** The messages in the ring are numbered by their positions in this timeline. */
  drawnTimeline: Timeline | undefined;

  draw(scene: Scene): void {
    const {timeline, cursor, caption} = scene;
    this.drawWords(scene);
    const gridSize = measure('grid');
    const stripSize = measure('strip');
    this.ringSize = measure('ring');
    this.drawMotion(scene);
    this.put('grid', drawGrid(timeline, cursor, gridSize));
    if (caption === undefined) this.put('strip', drawStrip(leadersLane(scene), cursor, stripSize));
  }

  /** Draws only the ring, where messages and timers move. */
  drawMotion({timeline, cursor, caption}: Scene): void {
    const isTouchable = caption === undefined;
    this.drawnTimeline = timeline;
    this.put('ring', drawRing(timeline, cursor, {...this.ringSize, isTouchable}));
  }

  private drawWords(scene: Scene): void {
    const {caption, rulesOff, timeline} = scene;
    const isLive = caption === undefined;
    byId('welcome').hidden = !isLive;
    byId('strip').hidden = !isLive;
    byId('demonstration').hidden = isLive;
    for (const control of document.querySelectorAll<HTMLButtonElement>('[data-live]')) {
      control.disabled = !isLive;
    }
    this.put('chapter', html`${caption?.chapter ?? ''}`);
    this.put('caption', html`${protectNames(caption?.text ?? '')}`);
    byId('chapter').classList.toggle('rule-off', rulesOff.length > 0);
    byId('caption').classList.toggle('moving', caption?.isMoving === true);

    const {look, verdict, reason} = describeSafety(scene);
    this.put('safety', html`${verdict} <small>${protectNames(reason)}</small>`);
    byId('safety').className = look;

    for (const flight of timeline.flights) this.flightsByMeaning.set(flight.meaning, flight);
    const messages = messageLegend({...timeline, flights: [...this.flightsByMeaning.values()]});
    const arcs = isLive ? 'When a server’s arc runs out, it starts an election.' : '';
    this.put('legend', html`${messages}<p>${arcs}</p>`);
  }

  private put(id: string, markup: Markup): void {
    const text = String(markup);
    if (this.textsById.get(id) === text) return;
    this.textsById.set(id, text);
    if (id === 'ring') void Idiomorph.morph(byId(id), text, {morphStyle: 'innerHTML'});
    else byId(id).innerHTML = text;
  }
}

function measure(id: string): Size {
  const view = byId(id);
  const zoom = parseFloat(getComputedStyle(view).fontSize) / FONT_PX;
  return {width: view.clientWidth / zoom, height: view.clientHeight / zoom};
}

/** Puts all leaders into one lane. A leader's span ends there when the next one's begins. */
function leadersLane({timeline, slider}: Scene): Timeline {
  const leaders = timeline.spans.filter(span => span.look === 'leading');
  const spans = leaders.map((span, n): Span => ({
    ...span,
    box: LANE,
    text: `${span.box} ${span.text}`,
    toMs: Math.min(span.toMs ?? timeline.endMs, leaders[n + 1]?.fromMs ?? Infinity),
  }));
  const boxes = [{name: LANE, isClient: false, states: [], timers: []}];
  return {...timeline, boxes, spans, operations: [], startMs: 0, endMs: slider.max};
}
