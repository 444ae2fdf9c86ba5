/**
 * Picks the few calls of a failed run whose values most likely show the mistake.
 *
 * Each suspect gets one call. The statements that last changed the fields which these calls use are
 * added, because the function that stumbles over a value is often not the one that wrote it.
 * Read next: recorded-run.ts; value-lines.ts, which prints them.
 */
import type {TracedStatement} from './traced-code';
import type {Step, Trace} from '../../../world/trace';
import type {FailureReport} from '../../../scenario/outcome';
import type {RecordedCall} from './recorded-run';

export interface Lead {
  readonly suspects: readonly RecordedCall['inside'][];
  readonly failure: Pick<FailureReport, 'parts' | 'atMs'> & {readonly trace: Pick<Trace, 'steps'>};
  /** The calls of the same run with a trial edit of the first suspect. */
  readonly repairedCalls?: readonly RecordedCall[] | undefined;
  /** A line of the first suspect that should be among the statements. */
  readonly line?: number | undefined;
}

const WRITERS_MAX = 3;
const NEIGHBOURS_STATEMENTS_MAX = 16;

/** The calls keep their order. A writer's call has only its writes and their conditions. */
export function decidingCalls(all: readonly RecordedCall[], lead: Lead): readonly RecordedCall[] {
  const {failure, repairedCalls = []} = lead;
  const endMs = failure.parts.brokeAtMs ?? failure.atMs;
  const chosen = lead.suspects.flatMap(({name, line}) => {
    const isOwn = ({inside, atMs}: RecordedCall): boolean =>
      inside.name === name && inside.line === line && atMs <= endMs;
    const own = all.filter(isOwn);
    return firstAffected(own, repairedCalls.filter(isOwn)) ??
      mostTelling(onBlamedBox(own, failure), lead) ?? [];
  });
  const [first, ...others] = chosen;
  if (first === undefined) return [];
  const shown = [...withNeighbours(first, all), ...others.filter(({box}) => box === first.box)];
  const seen = new Set(shown.flatMap(({statements}) => statements.map(ran => ran.statement)));
  const writes = new Set(shown.flatMap(call => lastWrites(call, all))
    .filter(({statement}) => !seen.has(statement) && !keepsParameter(statement)));
  const kept = new Set([...writes].slice(0, WRITERS_MAX));
  return all.flatMap(call => {
    const statements = call.statements.filter((ran, n, {[n + 1]: next}) =>
      shown.includes(call) || kept.has(ran) ||
      ran.statement.role === 'condition' && next !== undefined && kept.has(next));
    return statements.length === 0 ? [] : [{...call, statements}];
  });
}

/** Prefers the box of the cause, or else that of the first fact which ran the function. */
function onBlamedBox(
  calls: readonly RecordedCall[], failure: Lead['failure'],
): readonly RecordedCall[] {
  const ofCause = inputsOfCause(failure).map(({box}) => box);
  const ofFacts = (failure.parts.facts ?? []).map(({who}) => who);
  const blamed = [...ofCause, ...ofFacts].find(name => calls.some(({box}) => box === name));
  return preferring(calls, ({box}) => box === blamed);
}

/** Finds the first call that would have gone differently with the trial edit. */
function firstAffected(
  calls: readonly RecordedCall[], repaired: readonly RecordedCall[],
): RecordedCall | undefined {
  const course = ({statements}: RecordedCall): string =>
    JSON.stringify(statements.map(({result, changed}) => [result, changed]));
  const position = repaired.findIndex((one, n) => !calls[n] || course(calls[n]) !== course(one));
  const [call, other] = [calls[position], repaired[position]];
  return call?.box === other?.box && call?.atMs === other?.atMs ? call : undefined;
}

/**
 * Takes the longest call at a moment that the failure names, or else since its cause. Otherwise it
 * takes the path that was new last, because a run that waits for its deadline ends with routine.
 */
function mostTelling(
  calls: readonly RecordedCall[], {line, failure}: Lead,
): RecordedCall | undefined {
  const onLine = preferring(calls, ({statements}) => line !== undefined &&
    statements.some(({statement}) => statement.line <= line && line <= statement.lastLine));
  const inputs = inputsOfCause(failure);
  const times = inputs.map(({atMs}) => atMs);
  const timely = [
    ...failure.parts.kind === 'progress' ? [] : [
      ...inputs.map(({sequence}) => onLine.filter(({step}) => step === sequence)),
      ...[times, [failure.atMs]].map(some => onLine.filter(({atMs}) => some.includes(atMs))),
    ],
    onLine.filter(({atMs}) => atMs >= Math.min(...times)).toReversed(),
  ].find(some => some.length > 0);
  return timely?.toSorted((a, b) => a.statements.length - b.statements.length).at(-1) ??
    [...new Map(onLine.map(call => [pathOf(call), call])).values()].at(-1);
}

/** Lists the inputs that hold the steps which the cause speaks of, the latest first. */
function inputsOfCause(
  {parts: {origin}, trace}: Lead['failure'],
): readonly Extract<Step, {kind: 'input'}>[] {
  const inputs = trace.steps.filter(step => step.kind === 'input');
  return (origin?.steps ?? []).toSorted((a, b) => b - a)
    .flatMap(named => inputs.findLast(({sequence}) => sequence <= named) ?? []);
}

export function preferring<Item>(
  items: readonly Item[], isBetter: (item: Item) => boolean,
): readonly Item[] {
  return items.some(isBetter) ? items.filter(isBetter) : items;
}

function pathOf({statements}: RecordedCall): string {
  return statements.map(({statement}) => statement.line).join();
}

/** The fields that the call read last come first, because they decided how it ended. */
function lastWrites(call: RecordedCall, all: readonly RecordedCall[]): RecordedCall['statements'] {
  const writes = all.filter(({life}) => life === call.life).flatMap(({statements}) => statements)
    .filter(({statement}) => statement.changedFields.length > 0).sort((a, b) => a.order - b.order);
  const reads = new Map(call.statements.flatMap(({statement, order}) =>
    statement.readFields.map(field => [field, order] as const)));
  return [...reads].sort(([, a], [, b]) => b - a).flatMap(([field, readAt]) => writes.findLast(
    ({statement, order}) => order < readAt && statement.changedFields.includes(field)) ?? []);
}

/** Adds the parts of the same call just before and after, if they are short. */
function withNeighbours(call: RecordedCall, all: readonly RecordedCall[]): readonly RecordedCall[] {
  const parts = all.filter(({statements}) => statements[0]!.call === call.statements[0]!.call);
  const position = parts.indexOf(call);
  const shown = [call];
  for (const part of [parts[position - 1], parts[position + 1]].flatMap(one => one ?? [])) {
    const {length} = [...shown, part].flatMap(({statements}) => statements);
    if (length <= NEIGHBOURS_STATEMENTS_MAX) shown.push(part);
  }
  return shown;
}

/** The kit hands a constructor its server or its parts, so these are never wrong. */
function keepsParameter({inside, changedFields, readFields}: TracedStatement): boolean {
  return inside.name === 'constructor' && changedFields.length === 1 && readFields.length === 0;
}
