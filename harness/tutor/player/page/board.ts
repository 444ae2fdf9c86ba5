/**
 * Draws a scene with the kit's views, and writes its words.
 *
 * Promises: an element that has the focus keeps it. A text that a screen reader announces is only
 * replaced when it changes.
 * Read next: markup.ts, which has the elements; feedback/picture/panels.ts.
 */
import {Idiomorph} from 'idiomorph';
import {messagesAt} from '../../../feedback/picture/frame';
import {VIEWS, logLegend, messageLegend, protectNames} from '../../../feedback/picture/panels';
import type {ViewName} from '../../../feedback/picture/panels';
import {findPartitionWall} from '../../../feedback/picture/partition-wall';
import type {Size} from '../../../feedback/picture/shapes';
import {NO_FILTER} from '../../../feedback/picture/step-rows';
import {diagramHeights, drawTimeDiagram} from '../../../feedback/picture/time-diagram';
import type {DrawnFlight, Span, Timeline} from '../../../feedback/picture/timeline';
import {html} from '../../../feedback/report/markup';
import type {Content} from '../../../feedback/report/markup';
import {MODEL_RULES} from '../../play/model/rules';
import type {Scene} from './scene';

/** The views are drawn for this font size, and grow with a larger one. */
const FONT_PX = 16;
const LANE = 'leaders';
/** A cell of this width has room for "x=12". */
const COMMAND_WIDTH = 46;
/** A figure's text may speak of any index, so a phone shows narrow cells rather than fewer. */
const FIGURE_COMMAND_WIDTH = 36;
const FIGURE_COLUMNS = 4;
/** Narrower logs have their notes below them. */
const WIDTH_WITH_NOTES = 600;
/** A small picture with a longer log has no room for the ring. */
const ENTRIES_BESIDE_RING = 2;

export class Board {
  private readonly textsById = new Map<string, string>();
  /** The legend of a live run keeps each kind of message that it has shown. */
  private readonly flightsByMeaning = new Map<string, DrawnFlight>();
  private ringSize: Size = {width: 0, height: 0};
  /** The messages in the ring are numbered by their positions in this timeline. */
  drawnTimeline: Timeline | undefined;

  constructor(private readonly part: (id: string) => HTMLElement) {}

  draw(scene: Scene): void {
    this.arrange(scene);
    this.writeCaption(scene);
    this.writeSafety(scene);
    this.writeLegends(scene);
    const sizes = {
      grid: this.measure('grid'),
      operations: this.measure('operations'),
      strip: this.measure('strip'),
      lanes: this.measure('lanes'),
      steps: this.measure('event-list'),
    };
    this.ringSize = this.measure('ring');
    this.drawMotion(scene);
    const extras = {
      confirmed: scene.confirmed,
      commandWidth: scene.notes === undefined ? COMMAND_WIDTH : FIGURE_COMMAND_WIDTH,
      columnsMin: scene.notes && FIGURE_COLUMNS,
      notes: this.placeNotes(scene, sizes.grid),
      rowsAboveWall: scene.notes && findPartitionWall(scene.timeline, scene.cursor),
    };
    const {diagram, cursor} = scene;
    if (diagram === undefined) this.drawView('grid', 'grid', scene, {...sizes.grid, ...extras});
    else if (sizes.grid.width > 0) this.put('grid', drawTimeDiagram(diagram, cursor, sizes.grid));
    const bars = {...sizes.operations, isPlain: scene.notes !== undefined};
    this.drawView('operations', 'operations', scene, bars);
    this.drawView('lanes', 'strip', scene, sizes.lanes);
    if (scene.isLive) {
      this.drawView('strip', 'strip', {...scene, timeline: leadersLane(scene)}, sizes.strip);
    }
    if (!scene.isLive) this.drawSteps(scene, sizes.steps);
  }

  /** Draws only the ring, where messages and timers move. */
  drawMotion(scene: Scene): void {
    const {timeline, isLive: isTouchable, client, safety} = scene;
    this.drawnTimeline = timeline;
    const options = {...this.ringSize, isTouchable, client, marked: safety?.servers ?? []};
    this.drawView('ring', 'ring', scene, options);
  }

  /** The style sheet reads these marks. */
  private arrange({timeline, isLive, spotlight, confirmed, diagram}: Scene): void {
    const {boxes, entries} = timeline;
    const stage = this.part('stage');
    const withCells = boxes.filter(box => box.states.some(state => state.cells));
    const hasAnswers = timeline.operations.some(operation => operation.isSubmitted !== true);
    const marks = {
      live: isLive,
      'has-entries': entries.length > 0,
      'has-cuts': timeline.cuts.some(cut => cut.links.length > 0),
      'has-cells': withCells.length > 0,
      'has-operations': !isLive && hasAnswers,
      crowded: entries.some(entry => entry.index > ENTRIES_BESIDE_RING),
      spotlit: spotlight !== undefined,
      'no-terms': spotlight?.isTermKnown === false,
      'no-commits': spotlight?.isCommitKnown === false,
    };
    for (const [mark, isSet] of Object.entries(marks)) stage.classList.toggle(mark, isSet);
    const aside = boxes.filter(box => spotlight?.servers?.includes(box.name) === false);
    stage.dataset['aside'] = aside.map(box => box.name).join(' ');
    stage.dataset['logs'] = spotlight?.logs ?? 'lit';
    const isTable = timeline.tableTitle !== undefined && withCells.length > 0;
    const listed = isTable ? withCells : boxes.filter(box => !box.isClient);
    const rows = listed.length + (confirmed === undefined ? 0 : 1);
    stage.style.setProperty('--rows', String(rows));
    stage.style.setProperty('--operations', String(Math.min(4, timeline.operations.length)));
    if (diagram === undefined) return;
    const {min, max} = diagramHeights(diagram);
    stage.style.setProperty('--diagram-min', `${min}px`);
    stage.style.setProperty('--diagram-max', `${max}px`);
  }

  private writeCaption({caption, rulesOff, slider, isLive}: Scene): void {
    const {chapter, headline, rest, isMoving} = caption;
    this.put('chapter', chapter);
    this.part('chapter').classList.toggle('rule-off', !isLive && rulesOff.length > 0);
    this.put('caption', html`<b>${protectNames(headline)}</b> <span>${protectNames(rest)}</span>`);
    this.part('caption').classList.toggle('moving', isMoving);
    this.part('caption').title = this.part('stage').matches('.small') ? headline : '';
    this.put('count', isLive ? '' : slider.text);
    const labels = rulesOff.map(name => MODEL_RULES.find(rule => rule.name === name)!.label);
    this.put('rules-off', isLive && labels.length > 0 ? `Off: ${labels.join(' · ')}` : '');
  }

  private writeSafety({safety}: Scene): void {
    this.part('finding').hidden = safety === undefined;
    if (safety === undefined) return;
    const {look, verdict, reason, foundAtMs} = safety;
    this.put('safety', html`${verdict} <small>${protectNames(reason)}</small>`);
    this.part('safety').className = look;
    this.part('go-there').hidden = foundAtMs === undefined;
  }

  private writeLegends({timeline, cursor, isLive, spotlight}: Scene): void {
    const shown = spotlight === undefined ? timeline.flights
      : messagesAt(timeline, cursor).map(({flight}) => flight);
    if (!isLive) this.flightsByMeaning.clear();
    for (const flight of shown) this.flightsByMeaning.set(flight.meaning, flight);
    this.put('legend', messageLegend({...timeline, flights: [...this.flightsByMeaning.values()]}));
    this.put('logs-title', timeline.tableTitle ?? 'Logs');
    this.put('log-legend', logLegend(timeline));
  }

  /** Returns the notes that stand beside the logs, and lists the others. */
  private placeNotes({notes, timeline}: Scene, {width}: Size): Scene['notes'] {
    const hasRoom = width >= WIDTH_WITH_NOTES && timeline.tableTitle === undefined;
    const hasRow = (name: string): boolean =>
      hasRoom && timeline.boxes.some(box => box.name === name && !box.isClient);
    const listed = Object.entries(notes ?? {}).filter(([name]) => !hasRow(name));
    const items = listed.map(([name, note]) => html`<li><b>${name}:</b> ${note}</li>`);
    // The list keeps its room at a step without notes, so that the buttons stay in place.
    const isIdle = notes === undefined || Object.keys(notes).length === 0;
    this.part('notes').style.visibility = isIdle ? 'hidden' : '';
    if (!isIdle) this.put('notes', items);
    return hasRoom ? notes : undefined;
  }

  private drawSteps(scene: Scene, size: Size): void {
    const list = this.part('event-list');
    const hadFocus = list.matches(':focus-within');
    if (!this.drawView('event-list', 'steps', scene, size)) return;
    const current = list.querySelector<HTMLElement>('[aria-current]') ??
      [...list.querySelectorAll<HTMLElement>('.step:not(.later)')].at(-1);
    if (hadFocus) current?.focus({preventScroll: true});
    list.scrollTop = (current?.offsetTop ?? 0) - list.clientHeight / 2;
  }

  /** Returns true if the view has changed. A hidden one is not drawn. */
  private drawView(id: string, view: ViewName, {timeline, cursor}: Scene, size: Size): boolean {
    if (size.width === 0) return false;
    const mode = (this.part('step-mode') as HTMLSelectElement).value;
    return this.put(id, VIEWS[view]({timeline, cursor, filter: {...NO_FILTER, mode}}, size));
  }

  private put(id: string, content: Content): boolean {
    const text = String(html`${content}`);
    if (this.textsById.get(id) === text) return false;
    this.textsById.set(id, text);
    if (id === 'ring') void Idiomorph.morph(this.part(id), text, {morphStyle: 'innerHTML'});
    else this.part(id).innerHTML = text;
    return true;
  }

  private measure(id: string): Size {
    const view = this.part(id);
    const zoom = parseFloat(getComputedStyle(view).fontSize) / FONT_PX;
    return {width: view.clientWidth / zoom, height: view.clientHeight / zoom};
  }
}

/** Puts all leaders into one lane. A leader's span ends there when the next one's begins. */
function leadersLane({timeline, slider}: Scene): Timeline {
  const leaders = timeline.spans.filter(span => span.look === 'leading');
  const spans = leaders.map((span, n): Span => ({
    ...span,
    box: LANE,
    text: `${span.box} ${span.text}`,
    fromMs: Math.max(slider.min, span.fromMs),
    toMs: Math.min(span.toMs ?? timeline.endMs, leaders[n + 1]?.fromMs ?? Infinity),
  })).filter(span => span.toMs! >= slider.min);
  const boxes = [{name: LANE, isClient: false, states: [], timers: []}];
  const startMs = slider.min === 1 ? 0 : slider.min;
  return {...timeline, boxes, spans, operations: [], startMs, endMs: slider.max};
}
