/**
 * Picks the few calls of a failed run whose values most likely show the mistake.
 *
 * Each suspect gets one call. The statements that last changed the fields which these calls use are
 * added, because the function that stumbles over a value is often not the one that wrote it.
 * Read next: recorded-run.ts; report/value-lines.ts, which prints them.
 */
import type {TracedStatement} from '../../host/edits/traced-code';
import type {FailureParts} from '../../world/lab-failure';
import type {FailureReport} from '../outcome';
import type {RecordedCall} from './recorded-run';

export interface Lead {
  readonly suspects: readonly RecordedCall['inside'][];
  readonly failure: Pick<FailureReport, 'parts' | 'atMs' | 'trace'>;
  /** The calls of the same run with a trial edit of the first suspect. */
  readonly repairedCalls?: readonly RecordedCall[] | undefined;
  /** A line of the first suspect that should be among the statements. */
  readonly line?: number | undefined;
}

const WRITERS_MAX = 3;

/** The calls keep their order. A writer's call has only the statements that wrote. */
export function decidingCalls(all: readonly RecordedCall[], lead: Lead): readonly RecordedCall[] {
  const {failure, repairedCalls = []} = lead;
  const endMs = failure.parts.brokeAtMs ?? failure.atMs;
  const chosen = lead.suspects.flatMap(({name, line}) => {
    const isOwn = ({inside, atMs}: RecordedCall): boolean =>
      inside.name === name && inside.line === line && atMs <= endMs;
    const own = all.filter(isOwn);
    return firstAffected(own, repairedCalls.filter(isOwn)) ??
      mostTelling(onBlamedBox(own, failure.parts), lead) ?? [];
  });
  const [first] = chosen;
  const shown = chosen.filter(({box}) => box === first?.box);
  const seen = new Set(shown.flatMap(({statements}) => statements.map(ran => ran.statement)));
  const writes = new Set(shown.flatMap(call => lastWrites(call, all))
    .filter(({statement}) => !seen.has(statement) && !keepsParameter(statement)));
  const kept = new Set([...writes].slice(0, WRITERS_MAX));
  return all.flatMap(call => {
    const statements = call.statements.filter(ran => shown.includes(call) || kept.has(ran));
    return statements.length === 0 ? [] : [{...call, statements}];
  });
}

/** The failure's texts name the box that did wrong before any other that ran the function. */
function onBlamedBox(
  calls: readonly RecordedCall[], {origin, claim, facts = []}: FailureParts,
): readonly RecordedCall[] {
  const boxes = new Set(calls.map(({box}) => box));
  const words = [origin?.text, claim, ...facts.map(({who}) => who)].join(' ').split(/\W+/);
  const blamed = words.find(word => boxes.has(word));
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
  const times = timesOfCause(failure);
  const moments = failure.parts.kind === 'progress' ? [] : [times, [failure.atMs]];
  const timely = [
    ...moments.map(some => onLine.filter(({atMs}) => some.includes(atMs))),
    onLine.filter(({atMs}) => atMs >= Math.min(...times)).toReversed(),
  ].find(some => some.length > 0);
  return timely?.toSorted((a, b) => a.statements.length - b.statements.length).at(-1) ??
    [...new Map(onLine.map(call => [pathOf(call), call])).values()].at(-1);
}

function timesOfCause({parts: {origin, hintSteps}, trace}: Lead['failure']): readonly number[] {
  const steps = origin?.steps ?? hintSteps ?? [];
  return [
    ...[...origin?.text.matchAll(/t=(\d+)ms/g) ?? []].map(([, ms]) => Number(ms)),
    ...trace.steps.filter(({sequence}) => steps.includes(sequence)).map(({atMs}) => atMs),
  ];
}

function preferring(
  calls: readonly RecordedCall[], isBetter: (call: RecordedCall) => boolean,
): readonly RecordedCall[] {
  return calls.some(isBetter) ? calls.filter(isBetter) : calls;
}

function pathOf({statements}: RecordedCall): string {
  return statements.map(({statement}) => statement.line).join();
}

/** The fields that the call read last come first, because they decided how it ended. */
function lastWrites(call: RecordedCall, all: readonly RecordedCall[]): RecordedCall['statements'] {
  const before = all.slice(0, all.indexOf(call)).filter(({life}) => life === call.life)
    .flatMap(({statements}) => statements).toSorted((a, b) => a.order - b.order)
    .filter(({order}) => order < call.statements[0]!.order);
  const fields = new Set(call.statements.toReversed().flatMap(ran => ran.statement.readFields));
  return [...fields].flatMap(field =>
    before.findLast(({statement}) => statement.changedFields.includes(field)) ?? []);
}

/** The kit hands a constructor its server or its parts, so these are never wrong. */
function keepsParameter({inside, changedFields, readFields}: TracedStatement): boolean {
  return inside.name === 'constructor' && changedFields.length === 1 && readFields.length === 0;
}
