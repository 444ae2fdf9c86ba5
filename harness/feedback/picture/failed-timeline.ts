/**
 * The timeline of a failing run, with marks on all that the failure speaks of.
 *
 * The steps that matter are those that the terminal shows, the operations that contradict each
 * other with their entries, and the crashes, cuts and new leaders on the way.
 * Read next: timeline-recorder.ts; failure/causal-steps.ts.
 */
import {withClientNames} from '../failure/client-names';
import {stepsThatMatter} from '../failure/causal-steps';
import {withDelaySteps} from '../failure/deciding-delay';
import type {FailureReport, ScenarioResult} from '../../scenario/outcome';
import type {Trace} from '../../world/trace';
import {WEIGHT, cursorAtTime} from './timeline';
import type {DrawnOperation, RunEvent, Timeline} from './timeline';
import {TimelineRecorder} from './timeline-recorder';
import type {Application} from './timeline-recorder';

const TERMINAL_STEPS = 8;
const LANDMARKS_MAX = 8;
/** In a run with no more news than this, all of it matters. */
const SHORT_RUN_NEWS = 12;
const OPERATIONS_MAX = 5;

export function timelineOfResult({shown: {failure}}: ScenarioResult, trace: Trace): Timeline {
  if (failure !== undefined) return failedTimeline(failure, trace);
  return new TimelineRecorder(withClientNames(trace)).record();
}

/** @param trace the same run as the failure's. It may have kept more steps. */
export function failedTimeline(failure: FailureReport, trace: Trace): Timeline {
  const {parts: {facts = [], brokeAtMs}, servers, atMs} = failure;
  const recorder = new TimelineRecorder(withClientNames(withDelaySteps(trace, failure)), servers);
  const timeline = recorder.record(atMs);
  const {events, boxes} = timeline;
  const operations = blamedOperations(timeline, failure);
  const failedEvent = (brokeAtMs === undefined ? undefined : operations[0]?.end?.event) ??
    cursorAtTime(timeline, brokeAtMs ?? Infinity).event;
  const past = events.slice(0, failedEvent + 1);
  const told = stepsThatMatter(failure, TERMINAL_STEPS)
    .map(({step}) => events[recorder.eventOfStep(step.sequence)]);
  const news = past.filter(({weight}) => weight >= WEIGHT.news);
  const landmarks = past.filter(({weight}) => weight === WEIGHT.landmark).slice(-LANDMARKS_MAX);
  const blamed = [
    past.findLast(({weight}) => weight > WEIGHT.idle && failure.parts.kind !== 'progress'),
    ...facts.map(fact => factEvent(past, fact)),
    ...operations.map(({end}) => events[end?.event ?? -1]),
  ];
  const ofOperations = operationEvents(timeline, operations, recorder.applications);
  for (const event of [
    ...told, ...landmarks, ...blamed, ...ofOperations, ...news.length > SHORT_RUN_NEWS ? [] : news,
  ]) if (event !== undefined && event.weight > WEIGHT.idle) event.weight = WEIGHT.key;
  for (const one of [...blamed, ...operations]) if (one !== undefined) one.isBlamed = true;
  for (const event of new Set(blamed)) if (event !== undefined) addAnswer(event);
  const named = [...facts.map(({who}) => who), ...[...blamed, ...operations].map(of => of?.box)];
  return {
    ...timeline, failedEvent,
    blamedBoxes: boxes.map(({name}) => name).filter(name => named.includes(name)),
  };
}

/** A step may be blamed for its answer, while its changes are correct. */
function addAnswer(event: RunEvent): void {
  const sends = event.details.filter(detail => detail.startsWith('to '));
  if (event.kind !== 'message' || sends.length !== 1) return;
  event.result = [`sends ${sends[0]}`, event.result].filter(Boolean).join('; ');
}

/** A fact means the last event of its box and time that changed something. */
function factEvent(
  events: readonly RunEvent[], {who, atMs}: {readonly who: string; readonly atMs?: number},
): RunEvent | undefined {
  const candidates = events.filter(event => event.box === who && event.atMs === atMs);
  return candidates.findLast(({weight}) => weight >= WEIGHT.news) ??
    candidates.findLast(({weight}) => weight > WEIGHT.idle);
}

/** The operation that broke the rule comes first. */
function blamedOperations(
  {operations, events}: Timeline, {parts, atMs}: FailureReport,
): readonly DrawnOperation[] {
  if (parts.operations !== undefined) {
    return parts.operations.flatMap(({client, invokedAtMs}) =>
      operations.findLast(({box, startMs}) => box === client && startMs === invokedAtMs) ?? [])
      .slice(0, OPERATIONS_MAX);
  }
  const witnesses = [events.at(-1)?.box, ...(parts.facts ?? []).map(({who}) => who)];
  const isInvolved = (box: string): boolean => parts.kind === 'progress' || witnesses.includes(box);
  const latestByBox =
    new Map(operations.filter(one => one.isSubmitted !== true).map(one => [one.box, one]));
  const latest = [...latestByBox.values()]
    .filter(({box, end}) => isInvolved(box) && (end === undefined || end.atMs === atMs));
  // A read contradicts the last write that was done before it, and that it did not see.
  const missed = latest.flatMap(({index = Infinity, startEvent}) => operations.findLast(write =>
    write.term !== undefined && write.index! > index &&
    (write.end?.event ?? Infinity) < startEvent) ?? []);
  return [...latest, ...missed].slice(0, OPERATIONS_MAX);
}

/**
 * Finds where operations begin, and where their entries are applied: for the first time, and by the
 * server that gave the wrong answer. That server's restarts and snapshots matter, too.
 */
function operationEvents(
  {events, flights}: Timeline, operations: readonly DrawnOperation[],
  applications: readonly Application[],
): readonly (RunEvent | undefined)[] {
  const [last] = operations;
  if (last === undefined) return [];
  const until = last.end?.event ?? Infinity;
  const server = flights.findLast(({to, end}) => to === last.box && end?.event === until)?.from;
  const commands = new Set(operations.map(({command}) => command?.id));
  const indexes = new Set<number>();
  const applied = applications.filter(({box, index, event, command}) => {
    if (command === undefined || !commands.has(command) || event > until) return false;
    const isFirst = !indexes.has(index);
    indexes.add(index);
    return isFirst || box === server;
  });
  for (const event of new Set(applied.map(one => one.event))) {
    events[event]!.result = `applies ${operations.flatMap(({command, text}) => {
      const own = applied.filter(one => one.event === event && one.command === command?.id);
      return own.length === 0 ? []
        : [`${command?.label} (${text}) at index ${own.map(({index}) => index).join(' and ')}`];
    }).join(', ')}`;
  }
  const from = Math.min(...operations.map(({startEvent}) => startEvent));
  const ofServer = events.slice(from, until)
    .filter(({box, weight}) => box === server && weight === WEIGHT.landmark).slice(-LANDMARKS_MAX);
  return [
    ...operations.map(({startEvent}) => events[startEvent]),
    ...applied.map(({event}) => events[event]), ...ofServer,
  ];
}
