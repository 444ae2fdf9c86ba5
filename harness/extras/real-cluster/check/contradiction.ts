/**
 * Answers that no order explains, told with what happened to the servers between them.
 *
 * Read next: ../../../linearizability/README.md, how the few operations are found.
 */
import {examine, explain} from '../../../linearizability/explain';
import {checkHistory} from '../../../linearizability/check-history';
import type {KvVerdict} from '../../../linearizability/check-history';
import type {Operation} from '../../../linearizability/history';
import {kvModel} from '../../../linearizability/kv-model';
import type {KvInput, KvOutput} from '../../../linearizability/kv-model';
import {Words} from '../../../linearizability/words';
import {alignColumns} from '../../../world/text-layout';
import {KV_ADVICE} from './advice';
import type {Advice} from './advice';
import type {Answers} from './answers';
import type {Happening} from './faults';

/** Few operations, mostly; where there are more, the last ones say enough. */
const OPERATIONS_MOST = 6;
const HAPPENINGS_MOST = 10;

type Violation = Extract<KvVerdict, {readonly verdict: 'violation'}>;

export interface Contradiction {
  /** One sentence. */
  readonly claim: string;
  /** Answers and faults, in the order of time. */
  readonly lines: readonly string[];
  /** The rules and files that a student might look at first. */
  readonly lookAt: string;
}

/** Signs of a mistake in the operations that contradict each other. */
export interface Signs {
  /** The few that show it, the latest one last. */
  readonly told: readonly Operation<KvInput, KvOutput>[];
  /** All writes fit together: a read has shown the past. */
  readonly areOnlyReadsWrong: boolean;
  /** A write that seems to have been carried out twice. */
  readonly repeated: Operation<KvInput, KvOutput> | undefined;
}

/** For servers of one cluster. @param lastFault where to look if nothing tells more. */
export function whereToLookInRaft(
  {areOnlyReadsWrong, repeated}: Signs, lastFault: string, advice: Advice = KV_ADVICE,
): string {
  if (areOnlyReadsWrong) return advice.staleRead;
  return repeated === undefined ? lastFault : advice.repeatedWrite;
}

interface Line {
  readonly atMs: number;
  readonly when: string;
  readonly who: string;
  readonly what: string;
}

export function contradictionIn(verdict: Violation, {answers, happenings, lookAt}: {
  readonly answers: Answers; readonly happenings: readonly Happening[];
  /** Which rules and files a student might look at first. */
  lookAt(signs: Signs): string;
}): Contradiction {
  const {violation} = verdict;
  const {evidence: {facts, last}, diagnosis} = examine(kvModel, violation);
  const {claim = ''} = explain(kvModel, verdict) ?? {};
  const told = [...facts.filter(({id}) => id !== last.id).slice(1 - OPERATIONS_MOST), last];
  // A client may read an answer after the server that sent it was killed.
  const from = Math.min(...told.map(({invokedAtMs}) => invokedAtMs));
  const between = happenings
    .filter(({atMs}) => atMs >= from && atMs <= (last.returnedAtMs ?? Infinity))
    .slice(-HAPPENINGS_MOST);
  const lines = [
    ...told.map(operation => lineOf(operation, answers)),
    ...between.map(lineOfHappening),
  ].sort((a, b) => a.atMs - b.atMs);
  return {
    claim: claim.replace(/^Linearizability is broken: /, ''), lines: aligned(lines),
    lookAt: lookAt({
      told, repeated: diagnosis.kind === 'twice' ? diagnosis.write : undefined,
      areOnlyReadsWrong: areOnlyReadsWrong(violation.operations, last),
    }),
  };
}

/**
 * Explains a violation in one cluster, and prefers a lost write to the key of the verdict.
 *
 * A loss breaks many keys, and timing decides which one the verdict names. On a key that is written
 * again, the loss can look like a stale read, or like a write that was done twice.
 */
export function contradictionInRaft(verdict: Violation, {answers, happenings, lastFault, advice}: {
  readonly answers: Answers; readonly happenings: readonly Happening[];
  /** The advice that belongs to the latest fault. */
  readonly lastFault: string;
  readonly advice?: Advice;
}): Contradiction {
  return contradictionIn(findLostWrite(answers.operations()) ?? verdict, {
    answers, happenings, lookAt: signs => whereToLookInRaft(signs, lastFault, advice),
  });
}

/** Finds a key that was set and never deleted, and whose latest read found nothing. */
function findLostWrite(operations: readonly Operation<KvInput, KvOutput>[]): Violation | undefined {
  const deleted = new Set(operations.flatMap(({input}) => input.op === 'delete' ? input.key : []));
  const answered = operations.filter(({returnedAt}) => returnedAt !== null);
  const latestReadByKey = new Map(
    answered.filter(({input}) => input.op === 'get').map(read => [read.input.key, read]));
  // The latest loss is closest to the fault that caused it.
  for (const write of answered.toReversed()) {
    const {op, key} = write.input;
    const read = latestReadByKey.get(key);
    if (op !== 'set' || deleted.has(key) || read?.output !== null) continue;
    if (read.invokedAt < write.returnedAt!) continue;
    const verdict = checkHistory([write, read]);
    if (verdict.verdict === 'violation') return verdict;
  }
  return undefined;
}

/** Whether all fits but for reads, and the latest of these fits, too. */
function areOnlyReadsWrong(
  operations: readonly Operation<KvInput, KvOutput>[], last: Operation<KvInput, KvOutput>,
): boolean {
  const latest = operations.findLast(({input}) => input.op === 'get');
  if (latest === undefined || latest.invokedAtMs <= (last.returnedAtMs ?? Infinity)) return false;
  const {verdict} = checkHistory(
    operations.filter(each => each === latest || each.input.op !== 'get'));
  return verdict === 'ok';
}

/** Everything, a line each, for those who want to search it. */
export function historyText(answers: Answers, happenings: readonly Happening[]): string {
  const lines = [
    ...answers.operations().map(operation => lineOf(operation, answers)),
    ...happenings.map(lineOfHappening),
  ].sort((a, b) => a.atMs - b.atMs);
  return `${aligned(lines).join('\n')}\n`;
}

function lineOfHappening({atMs, who = 'servers', what}: Happening): Line {
  return {atMs, when: `t=${atMs}ms`, who, what};
}

function lineOf(operation: Operation<KvInput, KvOutput>, answers: Answers): Line {
  const [when, what] = new Words(kvModel).line(operation);
  const server = answers.serverOf(operation.id);
  return {
    atMs: operation.returnedAtMs ?? operation.invokedAtMs, when, who: operation.client,
    what: server === undefined ? what : `${what}, by ${server}`,
  };
}

function aligned(lines: readonly Line[]): readonly string[] {
  return alignColumns(lines.map(({when, who, what}) => [when, who, what]));
}
