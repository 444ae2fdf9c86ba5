/**
 * Draws a figure as one SVG file, which follows the reader's choice of light or dark.
 *
 * Read next: record-figure.ts; harness/feedback/picture/panels.ts, which has the views.
 */
import {messagesAt} from '../../feedback/picture/frame';
import type {MessageInFlight} from '../../feedback/picture/frame';
import {Film} from '../../feedback/picture/film';
import {VIEWS} from '../../feedback/picture/panels';
import type {ViewName} from '../../feedback/picture/panels';
import {WALL_HEIGHT, findPartitionWall} from '../../feedback/picture/partition-wall';
import {element, textLine} from '../../feedback/picture/shapes';
import type {Size} from '../../feedback/picture/shapes';
import {NO_FILTER} from '../../feedback/picture/step-rows';
import {diagramHeights, diagramUpTo, drawTimeDiagram} from '../../feedback/picture/time-diagram';
import {
  DAY_COLOURS, FIGURE_STYLE, NIGHT_COLOURS, VIEW_STYLE,
} from '../../feedback/picture/view-style';
import {Commentator} from '../../tutor/player/commentary/commentator';
import {constant, html} from '../../feedback/report/markup';
import type {Content} from '../../feedback/report/markup';
import type {FigureData} from '../../tutor/player/figure-data';
import type {Drawing} from './figure';
import {SKETCH_STYLE} from './sketch';

const WIDTH = 680;
const MARGIN = 14;
const INNER = WIDTH - 2 * MARGIN;
const ROW_PX = 44;
const LINE_PX = 20;
/** A file needs no tooltips, ids or frames of single views. */
const UNUSED_MARKUP = /<title>.*?<\/title>|<\/?svg[^>]*>| (id|data-\w+)="[^"]*"/g;
const RULE = /([^{}]+)\{([^{}]*)\}/g;

interface Band {
  readonly height: number;
  readonly content: Content;
}

export function drawSketch({width, height, shapes}: Drawing): string {
  return wrapFile({width, height}, String(html`${shapes}`));
}

export function drawStill(data: FigureData, step: number): string {
  let y = MARGIN;
  const heading = data.warning === undefined ? [] : [textBand(data.warning, 'was')];
  const groups = [...heading, ...listBands(data, step)].map(({height, content}) => {
    const group = element('g', {transform: `translate(${MARGIN} ${y})`}, content);
    y += height;
    return group;
  });
  // The badges of recent changes would need an explanation, and a still has no "recently".
  const hidden = `.badge${data.hasProgress ? '' : ', .progress'} { display: none; }`;
  return wrapFile({width: WIDTH, height: y + MARGIN - 4}, String(html`${groups}`), hidden);
}

function listBands(data: FigureData, step: number): readonly Band[] {
  const {view, timeline, notesByStep} = data;
  const film = new Film([data]);
  film.goToStep(step);
  const {cursor} = film.frame;
  const draw = (name: ViewName, height: number, extras: object = {}): Band => {
    const size = {width: INNER, height: height - 6, ...extras};
    return {height, content: VIEWS[name]({timeline, cursor, filter: NO_FILTER}, size)};
  };
  const notes = notesByStep[step] ?? {};
  const servers = timeline.boxes.filter(box => !box.isClient).map(box => box.name);
  const hasLogs = view !== 'ring' && timeline.tableTitle === undefined;
  const listed = Object.entries(notes).filter(([name]) => !hasLogs || !servers.includes(name));
  const noteBands = listed.map(([name, note]) => textBand(`${name}: ${note}`, 'note'));
  if (data.diagram !== undefined) {
    const diagram = diagramUpTo(data.diagram, cursor);
    const size = {width: INNER, height: diagramHeights(diagram).max};
    const content = drawTimeDiagram(diagram, cursor, size);
    return [{height: size.height + 8, content}, ...noteBands];
  }
  const confirmed = data.hasConfirmed
    ? new Commentator().update(timeline).at(cursor.atMs).confirmed : undefined;
  const withCells = timeline.boxes.filter(box => box.states.some(state => state.cells));
  const tableRows = timeline.tableTitle === undefined ? servers.length : withCells.length;
  const rows = tableRows + (confirmed === undefined ? 0 : 1);
  const bands: Band[] = [];
  if (view === 'ring' || view === 'both') {
    bands.push(draw('ring', servers.length > 3 ? 290 : 240));
    const signs = new Set(messagesAt(timeline, cursor).map(describeDot));
    if (signs.size > 0) bands.push(textBand(`messages:    ${[...signs].join('    ')}`, 'soft'));
  }
  const rowsAboveWall = findPartitionWall(timeline, cursor);
  const gridHeight = 26 + ROW_PX * rows + (rowsAboveWall === undefined ? 0 : WALL_HEIGHT);
  const grid = draw('grid', gridHeight, {notes, confirmed, rowsAboveWall, columnsMin: 4});
  if (view !== 'ring') bands.push(grid);
  if (hasLogs) bands.push(textBand(describeMarks(data, grid), 'soft'));
  if (view === 'clients') {
    bands.push(draw('operations', 6 + 42 * countOperations(data), {isPlain: true}));
  }
  return [...bands, ...noteBands];
}

function describeDot({flight: {sign, meaning}, isLost}: MessageInFlight): string {
  if (isLost) return '✕ lost';
  return meaning.startsWith('entries') ? 'a number: so many entries' : `${sign || '●'} ${meaning}`;
}

function describeMarks({hasProgress}: FigureData, grid: Band): string {
  const drawn = String(html`${grid.content}`);
  const marks = ['small number: term'];
  if (/class="entry[^"]* committed/.test(drawn)) {
    marks.push('solid frame: known to be committed');
  }
  if (hasProgress) marks.push('● matchIndex', '▲ nextIndex');
  else if (drawn.includes(' blamed"')) marks.push('red: conflicting or replaced');
  return marks.join('    ');
}

function countOperations({timeline}: FigureData): number {
  return Math.min(4, timeline.operations.length);
}

function textBand(text: string, look: 'soft' | 'note' | 'was'): Band {
  const size = look === 'soft' ? 12 : 14;
  return {height: LINE_PX + 2, content: textLine(text, {x: 2, y: 9, size, width: INNER, look})};
}

function wrapFile({width, height}: Size, markup: string, ownStyle = ''): string {
  const body = markup.replace(UNUSED_MARKUP, '');
  const rules = DAY_COLOURS + VIEW_STYLE + FIGURE_STYLE + SKETCH_STYLE + ownStyle;
  const style = keepUsedRules(rules, body);
  const night = keepUsedRules(NIGHT_COLOURS.slice(NIGHT_COLOURS.indexOf('{') + 1), body);
  const ground = element('rect', {
    x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: 12,
    style: 'fill: var(--ground); stroke: var(--line)',
  });
  return `${String(html`<svg xmlns="http://www.w3.org/2000/svg"
width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<style>${constant(style)}
@media screen and (prefers-color-scheme: dark) {${constant(night)}}</style>
${ground}
${constant(body)}
</svg>`)}\n`;
}

function keepUsedRules(style: string, body: string): string {
  const attributes = [...body.matchAll(/class="([^"]*)"/g)];
  const classes = new Set(attributes.flatMap(([, names]) => names!.split(' ')));
  const isUsed = (selector: string): boolean => [...selector.replace(/:not\(.*?\)/g, '')
    .matchAll(/\.([\w-]+)/g)].every(([, name]) => classes.has(name!));
  return [...style.matchAll(RULE)]
    .filter(([, selectors]) => selectors!.split(',').some(isUsed))
    .map(([rule]) => rule.trim().replace(/\s+/g, ' '))
    .join(' ');
}
