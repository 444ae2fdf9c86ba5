/**
 * The three panes: text, code and result. Their borders can be dragged, and a phone shows one.
 * A screen may give the whole width to its text.
 *
 * Read next: style.css.
 */
import {clamp} from '../../../feedback/picture/shapes';
import {byId} from '../../../tutor/player/page/elements';
import type {SiteStorage} from './site-storage';

const PANES = ['text', 'code', 'result'] as const;
const PERCENT = {min: 15, max: 80};
const PERCENT_BY_KEY: Readonly<Record<string, number>> =
  {ArrowLeft: -2, ArrowUp: -2, ArrowRight: 2, ArrowDown: 2};

export type Pane = typeof PANES[number];

export interface PaneLayout {
  /** The text has the whole width, until something shows the code or the result. */
  readonly isTextAlone: boolean;
  /** The text grows to hold a diagram of this many characters, until its border is moved. */
  readonly diagramColumns: number;
}

interface Splitter {
  /** The splitter sets the size of this pane. */
  readonly pane: Pane;
  readonly usualPercent: number;
  shareAt(pointer: PointerEvent, whole: DOMRect): number;
}

const SPLITTERS: readonly Splitter[] = [
  {pane: 'text', usualPercent: 32, shareAt: ({clientX}, {x, width}) => (clientX - x) / width},
  {pane: 'code', usualPercent: 54, shareAt: ({clientY}, {y, height}) => (clientY - y) / height},
];

export function startPanes(storage: SiteStorage): void {
  for (const pane of PANES) byId(`${pane}-switch`).onclick = () => showPane(pane);
  for (const splitter of SPLITTERS) startSplitter(splitter, storage);
}

export function layOutPanes({isTextAlone, diagramColumns}: PaneLayout): void {
  byId('panes').classList.toggle('text-alone', isTextAlone);
  makeRoomForDiagram(diagramColumns);
}

function makeRoomForDiagram(columns: number): void {
  byId('panes').style.setProperty('--diagram-columns', String(columns));
}

export function shownPane(): Pane {
  return byId('panes').dataset['pane'] as Pane;
}

export function showPane(chosen: Pane): void {
  if (!PANES.includes(chosen)) return;
  byId('panes').dataset['pane'] = chosen;
  for (const pane of PANES) byId(`${pane}-switch`).ariaPressed = String(pane === chosen);
}

function startSplitter({pane, usualPercent, shareAt}: Splitter, storage: SiteStorage): void {
  const handle = byId(`${pane}-splitter`);
  const key = `size/${pane}`;
  let percent = usualPercent;
  const resize = (wanted: number): void => {
    percent = clamp(wanted, PERCENT.min, PERCENT.max);
    handle.ariaValueNow = String(Math.round(percent));
    byId('panes').style.setProperty(`--${pane}-share`, `${percent}%`);
  };
  const move = (wanted: number): void => {
    if (pane === 'text') makeRoomForDiagram(0);
    resize(wanted);
  };
  const keep = (wanted: number): void => {
    move(wanted);
    storage.write(key, percent);
  };
  handle.onpointerdown = event => {
    event.preventDefault();
    handle.setPointerCapture(event.pointerId);
  };
  handle.onpointermove = event => {
    if (!handle.hasPointerCapture(event.pointerId)) return;
    move(100 * shareAt(event, byId('panes').getBoundingClientRect()));
  };
  handle.onpointerup = () => storage.write(key, percent);
  handle.ondblclick = () => keep(usualPercent);
  handle.onkeydown = event => {
    const change = PERCENT_BY_KEY[event.key];
    if (change !== undefined) keep(percent + change);
  };
  resize(Number(storage.read(key)) || usualPercent);
}
