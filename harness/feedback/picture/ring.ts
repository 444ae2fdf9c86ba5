/**
 * The ring: servers with their roles, terms and timers, the links, and the messages under way.
 *
 * Promises: shapes and words carry the meaning, and colours only repeat it. Clients stand in a
 * column beside the ring.
 * Read next: frame.ts; panels.ts.
 */
import type {Content, Markup} from '../report/markup';
import {cutLinksAt, messagesAt, stateAt, timerAt} from './frame';
import type {MessageInFlight} from './frame';
import {drawClient} from './ring-client';
import type {Errand} from './ring-client';
import {
  clamp, classNames, element, tenths, termColour, textLine, textWidth, tooltip, viewSvg,
} from './shapes';
import type {Point, Size} from './shapes';
import type {BoxState, BoxTrack, Cursor, Timeline} from './timeline';

/** A link has room for this many dots. It shows its latest messages. */
const DOTS_PER_LINK = 3;
const CLIENTS_WIDTH = 46;
const LABEL_HEIGHT = 29;
/** A ring of smaller servers has no room to call its followers so. */
const SMALL_RADIUS = 27;
/** A click this far beside a link still hits it. */
const LINK_REACH = 15;
const AS_BUTTON = {role: 'button', tabindex: 0, 'aria-haspopup': 'dialog'};
const POWER_SIGN = 'm0 -5v4.5m-3 -2.5a4.3 4.3 0 1 0 6 0';

export interface RingOptions {
  /** Servers that get a button that crashes or starts them. */
  readonly switchable?: readonly string[];
  /** The server whose buttons are shown beside the ring. */
  readonly chosen?: string;
  /** Makes each server, link and message a button, for a page that offers acts on them. */
  readonly isTouchable?: boolean;
  /** Adds a client to a run whose writes go straight to a leader. */
  readonly client?: {readonly errand: Errand | undefined} | undefined;
  /** These servers are marked, as those that a failure names are. */
  readonly marked?: readonly string[];
}

interface Seat extends Point {
  readonly box: BoxTrack;
  readonly radius: number;
  readonly isBeside: boolean;
  /** Whether its role is written above it. */
  readonly isUpper: boolean;
}

export function drawRing(
  timeline: Timeline, cursor: Cursor, size: Size & RingOptions,
): Markup {
  const seats = seatsFor(timeline.boxes, size);
  const messages = messagesAt(timeline, cursor);
  const said = seats.map(({box}) => `${box.name} ${stateText(stateAt(box, cursor.event))}`);
  const cuts = cutLinksAt(timeline, cursor);
  const {client, marked = []} = size;
  const blamed = cursor.event === timeline.failedEvent ? timeline.blamedBoxes : marked;
  return viewSvg(size, `${said.join('; ')}. Messages in flight: ${messages.length}.`,
    element('g', {}, drawLinks(seats, cuts)),
    client === undefined ? ''
      : drawClient(client.errand, seats.find(seat => seat.box.name === client.errand?.server)),
    element('g', {}, seats.map(seat =>
      drawSeat(seat, cursor, {...size, isBlamed: blamed.includes(seat.box.name)}))),
    size.isTouchable ? element('g', {}, drawLinkButtons(seats, cuts)) : '',
    element('g', {}, drawMessages(latestOfLinks(messages), seats, size)));
}

/** These follow the servers in the document, so that the Tab key reaches the servers first. */
function drawLinkButtons(
  seats: readonly Seat[], cuts: readonly (readonly [string, string])[],
): Content {
  return seats.map((from, n) => seats.slice(n + 1).map(to => {
    const names = [from.box.name, to.box.name];
    const isCut = cuts.some(link => link.every(name => names.includes(name)));
    const corners = [
      pointOnWay(from, to, 0, -LINK_REACH), pointOnWay(from, to, 1, -LINK_REACH),
      pointOnWay(from, to, 1, LINK_REACH), pointOnWay(from, to, 0, LINK_REACH),
    ];
    return element('polygon', {
      ...AS_BUTTON,
      id: `link-${names.join('-')}`,
      class: 'link-button',
      'data-link': names.join(' '),
      points: corners.map(({x, y}) => `${tenths(x)},${tenths(y)}`).join(' '),
    }, tooltip(`${isCut ? 'Cut link' : 'Link'} between ${names.join(' and ')}`));
  }));
}

function seatsFor(boxes: readonly BoxTrack[], {width, height}: Size): readonly Seat[] {
  const servers = boxes.filter(({isClient}) => !isClient);
  const beside = servers.length < 2 ? [] : boxes.filter(({isClient}) => isClient);
  const around = beside.length === 0 ? boxes : servers;
  const left = beside.length === 0 ? 0 : CLIENTS_WIDTH;
  const room = Math.min((width - left) * 0.9, height);
  const radius = clamp(room / (5.4 + 0.72 * Math.max(3, around.length)), 12, 44);
  const angles = around.map((_, n) =>
    2 * Math.PI * n / around.length - (around.length === 2 ? Math.PI : Math.PI / 2));
  const lowest = Math.max(0.01, ...angles.map(Math.sin));
  const tall = around.length < 3 ? 0 : (height - 2 * (radius + LABEL_HEIGHT)) / (1 + lowest);
  const wide =
    Math.min((width - left) / 2 - radius - 18, around.length < 3 ? width / 4 : 2.4 * tall);
  const high = Math.min(tall, 1.15 * wide);
  const middle = height / 2 + high * (1 - lowest) / 2;
  const gap = Math.min(44, (height - 16) / beside.length);
  return [
    ...around.map((box, n) => ({
      box, radius, isBeside: false, isUpper: Math.sin(angles[n]!) < -0.01,
      x: (width + left) / 2 + wide * Math.cos(angles[n]!), y: middle + high * Math.sin(angles[n]!),
    })),
    ...beside.map((box, n) => ({
      box, radius: Math.min(15, gap / 2 - 1), isBeside: true, isUpper: false,
      x: 20, y: height / 2 + gap * (n - (beside.length - 1) / 2),
    })),
  ];
}

function drawLinks(
  seats: readonly Seat[], cuts: readonly (readonly [string, string])[],
): Content {
  const isCut = (from: Seat, to: Seat): boolean =>
    cuts.some(link => link[0] === from.box.name && link[1] === to.box.name);
  return seats.map((one, n) => seats.slice(n + 1).map(other => {
    const ends = {x1: one.x, y1: one.y, x2: other.x, y2: other.y};
    const [isForth, isBack] = [isCut(one, other), isCut(other, one)];
    if (!isForth && !isBack) {
      return one.isBeside || other.isBeside ? '' : element('line', {...ends, class: 'link'});
    }
    const [from, to] = isForth ? [one, other] : [other, one];
    const {x, y} = pointOnWay(from, to, isForth && isBack ? 0.5 : 0.85, 0);
    const way = isForth && isBack ? 'in both directions' : 'in this direction only';
    return element('g', {class: 'cut-link'},
      tooltip(`${from.box.name} → ${to.box.name} is cut, ${way}`), element('line', ends),
      element('path', {d: `M${tenths(x - 4)} ${tenths(y - 4)}l8 8m0 -8l-8 8`}));
  }));
}

function drawSeat(
  seat: Seat, cursor: Cursor, options: RingOptions & Size & {readonly isBlamed: boolean},
): Markup {
  const {switchable = [], chosen, isBlamed, isTouchable, width} = options;
  const {box, x, y, radius, isBeside} = seat;
  const state = stateAt(box, cursor.event);
  const {look, term} = state;
  const inside = isBeside || radius < 17 ? '' : look === 'down' ? 'down'
    : term === undefined ? '' : `term ${term}`;
  const nameSize = isBeside ? 11 : clamp(radius * 0.56, 11, 22);
  // A leader's thick rim would cover the term in a small circle, so it grows outwards.
  const outset = look === 'leading' && inside !== '' && radius < 22 ? 2.5 : 0;
  const shape = isBeside
    ? element('rect', {
      x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius, rx: 6, class: 'body',
    })
    : element('circle', {cx: x, cy: y, r: radius + outset, class: 'body'});
  return element('g', {
    id: `ring-${box.name}`, 'data-server': box.name, ...isTouchable && AS_BUTTON,
    class: classNames('seat', look, seatColour(state),
      isBlamed && 'blamed', chosen === box.name && 'chosen'),
  }, tooltip(`${box.name} ${stateText(state)}`),
  element('circle', {cx: x, cy: y, r: radius + (isBeside ? 7 : 9), class: 'halo'}), shape,
  drawTimer(seat, state, cursor),
  textLine(box.name, {
    x, y: inside === '' ? y : y - radius * 0.2, size: nameSize, width: 2.4 * radius,
    look: 'name middle',
  }),
  textLine(inside, {x, y: y + radius * 0.38, size: clamp(radius * 0.36, 9, 14), look: 'middle'}),
  isBeside ? '' : drawRole(seat, state, width),
  switchable.includes(box.name) ? drawSwitch(seat, state) : '');
}

/** A leader stands out even in a protocol without terms. */
function seatColour({look, term}: BoxState): string {
  if (look === 'down') return termColour(undefined);
  return termColour(look === 'leading' ? term ?? 2 : term);
}

/** The label moves inward if it would leave the view. */
function drawRole({x, y, radius, isUpper}: Seat, state: BoxState, viewWidth: number): Content {
  const label = roleLabel(state, radius);
  const size = clamp(radius * 0.4, 10.5, 14);
  const width = Math.max(textWidth(label, 9.2), Math.min(viewWidth / 2 - 14, 4.2 * radius));
  const margin = 0.54 * Math.min(width, textWidth(label, size));
  return textLine(label, {
    x: clamp(x, margin, viewWidth - margin), y: y + (isUpper ? -1 : 1) * (radius + 17),
    size, width: Math.min(width, 0.9 * viewWidth), look: 'role middle',
  });
}

function roleLabel({look, term, role, remark}: BoxState, radius: number): string {
  if (look === 'played') return 'the test';
  if (term === undefined && role !== 'leader' && remark !== '') return remark;
  if (look === 'leading') return `♛ ${role}`;
  if (look === 'rising' && radius < SMALL_RADIUS) return role;
  if (look === 'rising') return [role, remark].filter(Boolean).join(' · ');
  return role === 'up' || (role === 'follower' && radius < SMALL_RADIUS) ? '' : role;
}

export function stateText({role, term, remark}: BoxState): string {
  return [role, term === undefined ? '' : `term ${term}`, remark].filter(Boolean).join(', ');
}

/** A leader's timer only sends heartbeats, so it has no arc. */
function drawTimer({box, x, y, radius, isBeside}: Seat, state: BoxState, cursor: Cursor): Content {
  const timer = timerAt(box, cursor);
  const isLeader = state.look === 'leading' && state.term !== undefined;
  if (timer === undefined || isBeside || isLeader) return '';
  if (state.look === 'down' || state.look === 'played') return '';
  const share = clamp(timer.leftMs / Math.max(1, timer.fullMs), 0, 1);
  return element('circle', {
    cx: x, cy: y, r: radius + 5, class: 'timer', pathLength: 100,
    'stroke-dasharray': `${tenths(100 * share)} 100`,
    transform: `rotate(-90 ${tenths(x)} ${tenths(y)})`,
  }, tooltip(`${box.name}'s timer fires in ${Math.ceil(timer.leftMs)} ms`));
}

function drawSwitch({box: {name}, x, y, radius}: Seat, {look}: BoxState): Markup {
  const line = `${look === 'down' ? 'start' : 'crash'} ${name}`;
  const [cx, cy] = [x + (radius + 5) * 0.85, y - (radius + 5) * 0.53];
  const sign = look === 'down' ? 'm-2 -3.5l6 3.5l-6 3.5z' : POWER_SIGN;
  return element('g', {class: 'switch', 'data-line': line}, tooltip(line),
    element('circle', {cx, cy, r: clamp(radius * 0.32, 7.5, 11)}),
    element('path', {d: `M${tenths(cx)} ${tenths(cy)}${sign}`}));
}

function latestOfLinks(messages: readonly MessageInFlight[]): readonly MessageInFlight[] {
  const countsByLink = new Map<string, number>();
  return messages.toReversed().filter(({flight: {from, to}}) => {
    const count = (countsByLink.get(`${from} ${to}`) ?? 0) + 1;
    countsByLink.set(`${from} ${to}`, count);
    return count <= DOTS_PER_LINK;
  });
}

/** Messages on one link keep their distance, so that each can be clicked. */
function drawMessages(
  messages: readonly MessageInFlight[], seats: readonly Seat[], options: RingOptions,
): Content {
  const seatsByName = new Map(seats.map(seat => [seat.box.name, seat]));
  const sharesByLink = new Map<string, number>();
  return messages.toSorted((a, b) => a.progress - b.progress || b.position - a.position)
    .flatMap(message => {
      const [from, to] = [seatsByName.get(message.flight.from), seatsByName.get(message.flight.to)];
      if (from === undefined || to === undefined || from === to) return [];
      const link = `${from.box.name} ${to.box.name}`;
      const step = 2.1 * dotRadius(to, from) / Math.max(20, freeLength(from, to));
      const share = Math.min(1, Math.max(message.progress, sharesByLink.get(link) ?? 0));
      sharesByLink.set(link, share + step);
      return [{position: message.position, dot: drawDot(message, {from, to, share}, options)}];
    }).sort((a, b) => a.position - b.position).map(({dot}) => dot);
}

function dotRadius(one: Seat, other: Seat): number {
  return clamp(Math.max(one.radius, other.radius) * 0.34, 7, 13);
}

function freeLength(from: Seat, to: Seat): number {
  return Math.hypot(to.x - from.x, to.y - from.y) - from.radius - to.radius - 20;
}

/** @param aside the distance to the right of the link, so that its two directions do not meet. */
function pointOnWay(from: Seat, to: Seat, share: number, aside: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const along = from.radius + 10 + share * freeLength(from, to);
  return {x: from.x + dx * along - dy * aside, y: from.y + dy * along + dx * aside};
}

function drawDot(
  {flight, position, isLost}: MessageInFlight,
  {from, to, share}: {readonly from: Seat; readonly to: Seat; readonly share: number},
  {isTouchable}: RingOptions,
): Markup {
  const full = dotRadius(from, to);
  const radius = flight.look === 'heartbeat' ? 0.6 * full : full;
  const {x, y} = pointOnWay(from, to, share, 0.75 * full);
  const degrees = Math.atan2(to.y - from.y, to.x - from.x) * 180 / Math.PI;
  const fate = isLost ? ` (${flight.end?.fate})` : '';
  const [tip, base] = [tenths(radius + 6), tenths(radius - 1)];
  return element('g', {
    id: `dot-${position}`, 'data-flight': position, ...isTouchable && !isLost && AS_BUTTON,
    transform: `translate(${tenths(x)} ${tenths(y)})`,
    class: classNames('dot', flight.look, termColour(flight.term), isLost && 'lost'),
  }, tooltip(`${flight.from} → ${flight.to}  ${flight.text}${fate}`),
  element('circle', {r: full + 3, class: 'reach'}),
  element('path', {d: `M${tip} 0L${base} -4.5V4.5z`, transform: `rotate(${tenths(degrees)})`}),
  element('circle', {r: radius}),
  textLine(isLost ? '✕' : flight.sign, {
    x: 0, y: 0, size: full * (flight.sign.length > 1 ? 0.95 : 1.15), look: 'middle',
  }));
}
