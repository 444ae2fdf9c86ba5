/**
 * Chooses the rows of the list of steps: the events around a moment that pass the filter.
 *
 * Promises: events that are left out are counted in folds. The event at the moment is always there.
 * Read next: steps.ts, which draws the rows.
 */
import {groupedNumber} from './shapes';
import {WEIGHT} from './timeline';
import type {RunEvent, Timeline} from './timeline';

export const STEP_MODES = {matters: 'Key steps', all: 'All', lanes: 'Arrows'} as const;
export const STEP_KINDS = {
  change: 'changes', message: 'messages', crash: 'crashes', act: 'actions',
  heartbeat: 'heartbeats too',
} as const;

export interface StepFilter {
  /** A key of STEP_MODES. */
  readonly mode: string;
  /** Empty strings let everything pass. */
  readonly server: string;
  /** A key of STEP_KINDS. */
  readonly kind: string;
  readonly text: string;
}

export const NO_FILTER: StepFilter = {mode: 'matters', server: '', kind: '', text: ''};

export type StepRow =
  | {readonly number: number; readonly event: RunEvent}
  /** `number` is the event that a click on the fold goes to. */
  | {readonly number: number; readonly fold: string};

/** Lists all steps of a run without a cluster, but none of servers that are not drawn. */
export function filterForOneBox({boxes, events}: Timeline): StepFilter {
  const name = boxes[0]?.name ?? '';
  const hasOthers = events.some(({box}) => box !== '' && box !== name);
  return {...NO_FILTER, mode: 'all', server: hasOthers ? name : ''};
}

/** Reads the form above the list. */
export function readStepFilter(form: {get(name: string): unknown}): StepFilter {
  const field = (name: keyof StepFilter): string => String(form.get(name) ?? NO_FILTER[name]);
  return {mode: field('mode'), server: field('server'), kind: field('kind'), text: field('text')};
}

/** The next event in a direction that passes the filter. Undefined if there is none. */
export function nextListed(
  timeline: Timeline, filter: StepFilter, {from, by}: {readonly from: number; readonly by: 1 | -1},
): number | undefined {
  const {events, firstEvent} = timeline;
  const isListed = listedBy(timeline, filter);
  for (let n = from - firstEvent + by; n >= 0 && n < events.length; n += by) {
    if (isListed(events[n]!)) return firstEvent + n;
  }
  return undefined;
}

/** @param around the most events to list before and after the current one. */
export function stepRows(
  timeline: Timeline, filter: StepFilter,
  {current, around}: {readonly current: number; readonly around: readonly [number, number]},
): readonly StepRow[] {
  const {events, firstEvent} = timeline;
  const isCurrentShown = (events[current - firstEvent]?.weight ?? WEIGHT.idle) > WEIGHT.idle;
  const numbers = isCurrentShown ? [current] : [];
  for (const [count, by] of [[around[0], -1], [around[1], 1]] as const) {
    let from: number | undefined = current;
    for (let n = 0; n < count; n++) {
      from = nextListed(timeline, filter, {from, by});
      if (from === undefined) break;
      numbers.push(from);
    }
  }
  let next = firstEvent;
  const rows = numbers.sort((a, b) => a - b).flatMap(number => {
    const folded = foldBetween(timeline, next, number);
    next = number + 1;
    return [...folded, {number, event: events[number - firstEvent]!}];
  });
  return around[1] === 0 ? rows
    : [...rows, ...foldBetween(timeline, next, firstEvent + events.length)];
}

function listedBy(
  {failedEvent}: Timeline, {mode, server, kind, text}: StepFilter,
): (event: RunEvent) => boolean {
  const sought = text.trim().toLowerCase();
  const matters = failedEvent === undefined ? WEIGHT.news : WEIGHT.key;
  const lightest = kind === 'heartbeat' || sought !== '' ? WEIGHT.heartbeat
    : mode === 'matters' && kind === '' ? matters : WEIGHT.plain;
  return event => event.weight >= lightest && isOfKind(event, kind) &&
    (server === '' || event.box === server || event.cause.split(/\W+/).includes(server)) &&
    (sought === '' || [event.cause, event.result, ...event.details]
      .some(line => line.toLowerCase().includes(sought)));
}

function isOfKind(event: RunEvent, kind: string): boolean {
  switch (kind) {
    case 'change': return event.result !== '';
    case 'message': return event.kind === 'message' || event.details.some(isSend);
    case 'crash': return event.kind === 'crash';
    case 'act': return event.isAct === true;
    default: return true;
  }
}

function isSend(detail: string): boolean {
  return detail.startsWith('to ');
}

function foldBetween({events, firstEvent}: Timeline, from: number, to: number): readonly StepRow[] {
  let [heartbeats, others, last] = [0, 0, from];
  for (let number = from; number < to; number++) {
    const {weight} = events[number - firstEvent]!;
    if (weight === WEIGHT.idle) continue;
    last = number;
    if (weight === WEIGHT.heartbeat) heartbeats++;
    else others++;
  }
  const counted = (count: number, noun: string): readonly string[] =>
    count === 0 ? [] : [`${groupedNumber(count)} ${noun}${count === 1 ? '' : 's'}`];
  const fold = [
    ...counted(heartbeats, 'heartbeat'), ...counted(others, heartbeats > 0 ? 'other step' : 'step'),
  ].join(' and ');
  return fold === '' ? [] : [{number: last, fold}];
}
