/**
 * The operations of clients as bars, a row each, from the question to the answer.
 *
 * Paper: §8. Bars are placed by the order of their ends and not to scale, because the order alone
 * decides whether a history is linearizable.
 * Promises: operations that contradict each other are always shown, with their log entries.
 * Read next: operation-recorder.ts; failed-timeline.ts, which marks them.
 */
import type {Content, Markup} from '../report/markup';
import {
  clamp, classNames, element, groupedNumber, tenths, textLine, textWidth, timeText, tooltip,
  viewSvg,
} from './shapes';
import type {Size} from './shapes';
import type {Cursor, DrawnOperation, Timeline} from './timeline';

const LABEL_WIDTH = 58;
const NONE_YET = 'No requests yet.';
const ROW_HEIGHT = {min: 36, max: 52};
const NOTES_SIZE = {detailed: 10, plain: 11.5};

interface OperationOptions extends Size {
  /** A chapter's bars have only the request and its answer. A report's have times and indexes. */
  readonly isPlain?: boolean;
}

interface BarPlace extends Omit<OperationOptions, 'height'> {
  readonly from: number;
  readonly to: number;
}

export function drawOperations(timeline: Timeline, cursor: Cursor, size: OperationOptions): Markup {
  const shown = chooseOperations(timeline, cursor, Math.floor(size.height / ROW_HEIGHT.min));
  if (shown.length === 0) {
    return viewSvg(size, NONE_YET, textLine(NONE_YET, {x: 2, y: 16, look: 'soft'}));
  }
  const ends = [...new Set(shown.flatMap(one => [one.startEvent, endOrder(one)]))]
    .sort((a, b) => a - b);
  const step = (size.width - LABEL_WIDTH - 10) / Math.max(1, ends.length - 0.5);
  const xOf = (event: number): number => LABEL_WIDTH + step * ends.indexOf(event);
  const rowHeight = Math.min(ROW_HEIGHT.max, size.height / Math.max(1, shown.length));
  const passed = ends.filter(event => event < cursor.event + 1).length;
  const nowX = LABEL_WIDTH + step * (passed - (ends.includes(cursor.event + 0.5) ? 1 : 0.5));
  return viewSvg(size, shown.map(one => `${one.box} ${operationText(one)}`).join('; '),
    size.isPlain === true ? '' : element('path', {
      class: 'now faint',
      d: `M${tenths(Math.max(LABEL_WIDTH - 4, nowX))} 0v${tenths(shown.length * rowHeight)}`,
    }),
    shown.map((operation, n) => element('g', {
      class: classNames('operation', operation.isBlamed && 'blamed', !operation.end && 'open',
        size.isPlain === true && 'plain'),
      transform: `translate(0 ${tenths(n * rowHeight + (rowHeight - ROW_HEIGHT.min) / 2)})`,
      'data-event': operation.end?.event ?? operation.startEvent,
    }, drawBar(operation, indexesOf(timeline, operation), {
      ...size, from: xOf(operation.startEvent), to: xOf(endOrder(operation)),
    }))));
}

/** An operation may end in the event in which it began. */
function endOrder({end}: DrawnOperation): number {
  return end === undefined ? Infinity : end.event + 0.5;
}

/** The blamed operations come first, and then those on the same topic that are nearest in time. */
function chooseOperations(
  {operations}: Timeline, {event}: Cursor, room: number,
): readonly DrawnOperation[] {
  const blamed = operations.filter(({isBlamed}) => isBlamed);
  const others = operations.filter(({isBlamed, topic, startEvent}) =>
    isBlamed === undefined && startEvent <= event && topic === (blamed[0]?.topic ?? topic));
  const distance = ({end}: DrawnOperation): number => Math.max(0, event - (end?.event ?? event));
  const nearest = others.slice(-200).reverse().sort((a, b) => distance(a) - distance(b));
  return [...blamed, ...nearest].slice(0, Math.max(room, blamed.length))
    .map(operation => withoutLaterAnswer(operation, event))
    .sort((a, b) => a.startEvent - b.startEvent);
}

function withoutLaterAnswer(operation: DrawnOperation, event: number): DrawnOperation {
  const {end, ...waiting} = operation;
  if (operation.isBlamed || end === undefined || end.event <= event) return operation;
  return {...waiting, sends: 1};
}

function operationText({text, end}: DrawnOperation): string {
  return end === undefined ? `${text}, no answer` : `${text} → ${end.outcome}`;
}

function indexesOf({entries}: Timeline, operation: DrawnOperation): readonly number[] {
  const {command, index, term} = operation;
  if (command === undefined) return index === undefined || term === undefined ? [] : [index];
  const own = entries.filter(entry => entry.command?.id === command.id);
  return [...new Set(own.map(({index}) => index))].sort((a, b) => a - b);
}

function describeRequest({text, sends}: DrawnOperation): string {
  if (sends < 2) return text;
  return `${text}, sent ${sends === 2 ? 'twice' : `${sends} times`}`;
}

function describeAnswer({text, end}: DrawnOperation): string {
  if (end === undefined) return 'no answer yet';
  if (end.outcome !== 'null') return `answer: ${end.outcome}`;
  return text.startsWith('get ') ? 'answer: no value' : 'answer: done';
}

function listDetails(
  {startMs, end, sends}: DrawnOperation, indexes: readonly number[],
): readonly string[] {
  const tie = indexes.length === 0 ? ''
    : `${indexes.length === 1 ? 'entry' : 'entries'} ${indexes.slice(0, 4).join(', ')}`;
  const times = end === undefined ? `from ${timeText(startMs)}`
    : `${end.atMs === startMs ? '' : `${groupedNumber(startMs)}–`}${timeText(end.atMs)}`;
  return [tie, sends > 1 ? `sent ${sends}×` : '', times].filter(Boolean);
}

function drawBar(
  operation: DrawnOperation, indexes: readonly number[],
  {from, to, width, isPlain = false}: BarPlace,
): Content {
  const {box, command, isBlamed} = operation;
  const sign = isBlamed === true ? '✕ ' : '';
  const notesSize = isPlain ? NOTES_SIZE.plain : NOTES_SIZE.detailed;
  const barWidth = Math.max(8, to - from);
  const answer = describeAnswer(operation);
  // An answer at the left of its bar would seem to come before the request.
  const isAnswerApart = isPlain &&
    textWidth(answer, notesSize) + 8 <= Math.max(barWidth, width - from - barWidth);
  const words = sign + (isAnswerApart ? describeRequest(operation) : operationText(operation));
  const plainNotes = isAnswerApart ? [answer] : [];
  const all = isPlain ? plainNotes : listDetails(operation, indexes);
  const barHeight = isPlain ? 17 : 14;
  const space = Math.max(barWidth, width - from - barWidth, from - LABEL_WIDTH) - 8;
  const notes = [3, 2, 1].map(count => all.slice(0, count).join(' · '))
    .find(text => textWidth(text, notesSize) <= space) ?? '';
  const notesWidth = textWidth(notes, notesSize);
  const notesX = notesWidth + 8 <= barWidth ? from + 5
    : from + barWidth + notesWidth + 5 <= width ? from + barWidth + 5
      : Math.max(LABEL_WIDTH, from - notesWidth - 4);
  const room = width - LABEL_WIDTH;
  const size = clamp(room / textWidth(words, 1.02), 10, isPlain ? 13.5 : 12.5);
  return [
    tooltip(`${box} ${operationText(operation)}; ${all.join(', ')}`),
    textLine(command?.label ?? box, {x: 2, y: 25, look: 'name'}),
    element('rect', {x: from, y: 25 - barHeight / 2, width: barWidth, height: barHeight, rx: 4}),
    textLine(words, {
      x: clamp(from, LABEL_WIDTH, width - textWidth(words, size)), y: 9, size, width: room,
      look: 'words',
    }),
    textLine(notes, {x: notesX, y: 25, size: notesSize, look: 'notes'}),
  ];
}
