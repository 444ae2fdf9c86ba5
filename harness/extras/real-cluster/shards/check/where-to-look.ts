/**
 * Which function of shards/ to look at, when answers of clients contradict each other.
 *
 * The history of clients says that something is wrong. What the groups were asked, and answered,
 * often says who did it: a group that served a frozen shard, a client with two numbers for one
 * command.
 * Promises: nothing here accuses by itself. It is asked only after a contradiction was found.
 * Read next: exchanges.ts; skeleton/shards/shard-server.ts, whose comments are the rules.
 */
import {isDeepStrictEqual} from 'node:util';
import {kvModel} from '../../../../linearizability/kv-model';
import {whereToLookInRaft} from '../../check/contradiction';
import type {Signs} from '../../check/contradiction';
import type {Question} from '../../../../guests/shards/messages';
import {shardOfKey} from '../slots';
import type {Exchange} from './exchanges';

const RAFT = 'Your Raft may have lost it: npm run cluster -- --check tries the Raft of one ' +
  'group alone.';
const PAST = 'Nothing was lost: later reads show it. So a group answered a read for a shard that ' +
  'it had handed on: freeze() and handleCommand() in shards/shard-server.ts.';
const AGAIN = 'A write that took effect twice can look the same: handleCommand() in ' +
  'shards/shard-server.ts must know a repeated command of every kind.';

export interface Known {
  /** All shards, in the order of the questions. */
  readonly exchanges: readonly Exchange[];
  /** When leaders were killed. */
  readonly killsMs: readonly number[];
}

export function whereToLook(signs: Signs, {exchanges, killsMs}: Known): string {
  const {told, repeated, areOnlyReadsWrong} = signs;
  const {key} = told.at(-1)!.input;
  const shard = shardOfKey(key);
  const ofShard = exchanges.filter(({question}) => 'shard' in question && question.shard === shard);
  const fromMs = Math.min(...told.map(({invokedAtMs}) => invokedAtMs));
  const untilMs = told.at(-1)!.returnedAtMs ?? Infinity;
  const moving = ofShard.filter(({question, askedAtMs, answeredAtMs}) =>
    question.type !== 'Do' && answeredAtMs >= fromMs && askedAtMs <= untilMs);
  const ofKey = ofType(ofShard, 'Do').filter(({question}) => question.operation.key === key);
  // A delete has no value that shows its second serial, so another write may have to show it.
  const known = anotherSerial(ofKey) ?? anotherSerial(exchanges) ?? frozenLate(ofShard) ??
    servedFrozen(ofShard, untilMs) ?? droppedTooEarly(moving);
  if (known !== undefined) return known;
  const dropped = isFirst(told.at(-1)!) ? droppedLate(moving, ofShard) : undefined;
  const past = ofShard.filter(({askedAtMs}) => askedAtMs <= untilMs);
  const again = dropped === undefined ? doneAgain(past, repeated) : undefined;
  const twice = again ?? askedTwice(ofShard, {told, fromMs, untilMs});
  // Correct groups get repeated and late requests, too, so none of them rules out the others.
  const late = [dropped, installedAgain(ofShard, moving)].filter(cause => cause !== undefined);
  if (late.length > 0 || again !== undefined) {
    const causes = [...twice === undefined ? [] : [twice], ...late];
    return `${causes.length > 1 ? 'There are several possible causes. ' : ''}${
      causes.join(' Or: ')}`;
  }
  const hadKill = killsMs.some(atMs => atMs >= fromMs && atMs <= untilMs);
  const other = moving.length === 0 ? whereToLookInRaft(signs, RAFT)
    : areOnlyReadsWrong ? PAST : `${leftBehind(shard)}${hadKill ? ` ${RAFT}` : ''}`;
  return twice === undefined ? `${other} ${AGAIN}` : `${twice} If that is not it: ${other}`;
}

interface Span extends Pick<Signs, 'told'> {
  readonly fromMs: number;
  readonly untilMs: number;
}

/**
 * Finds a write that groups have answered twice. Done twice, a set or a delete looks like a read
 * from the past, or like a lost write.
 */
function askedTwice(
  ofShard: readonly Exchange[], {told, fromMs, untilMs}: Span,
): string | undefined {
  const {input: {key}, output} = told.at(-1)!;
  const writes = ofType(ofShard, 'Do').filter(({isDone, question: {operation}}) =>
    isDone && operation.key === key && operation.op !== 'get');
  const wasRead = writes.filter(({question: {operation}}) =>
    'value' in operation && operation.value === output);
  // The write whose value was read comes first, and then the latest.
  for (const again of [...writes, ...wasRead].toReversed()) {
    if (again.answeredAtMs < fromMs || again.askedAtMs > untilMs) continue;
    const first = writes.find(one => isSameWrite(one, again));
    if (first === undefined || first === again) continue;
    const {session, operation} = again.question;
    const asked = `${again.who} asked for ${kvModel.describeInput(operation)} at ` +
      `t=${first.askedAtMs}ms, and again at t=${again.askedAtMs}ms. It may have taken effect twice`;
    return session === null
      ? `${asked}, because it has no session: perform() in shards/shard-client.ts.`
      : `${asked}. Every write needs its session, set and delete too: handleCommand() in ` +
        'shards/shard-server.ts.';
  }
  return undefined;
}

/** Two deletes without a session cannot be told apart. Other writes have values of their own. */
function isSameWrite(one: Of<'Do'>, other: Of<'Do'>): boolean {
  const {session, operation} = one.question;
  return one.who === other.who && (session !== null || 'value' in operation) &&
    isDeepStrictEqual([session, operation], [other.question.session, other.question.operation]);
}

export type Of<Type extends Question['type']> = Exchange & {
  readonly question: Extract<Question, {readonly type: Type}>;
};

export function ofType<Type extends Question['type']>(
  exchanges: readonly Exchange[], type: Type,
): readonly Of<Type>[] {
  return exchanges.filter((one): one is Of<Type> => one.question.type === type);
}

/** A client has asked for one command under two numbers, though the first may have been done. */
function anotherSerial(exchanges: readonly Exchange[]): string | undefined {
  const first = new Map<string, Of<'Do'>>();
  for (const asked of ofType(exchanges, 'Do')) {
    const {session, operation} = asked.question;
    const isRefused = !asked.isDone && asked.answeredAtMs < Infinity;
    if (session === null || !('value' in operation) || isRefused) continue;
    const before = first.get(operation.value);
    if (before === undefined) {
      first.set(operation.value, asked);
    } else if (before.question.session!.serial !== session.serial) {
      return `${asked.who} asked for ${operation.op} "${operation.value}" as its command ` +
        `${before.question.session!.serial} (t=${before.askedAtMs}ms), and then as its command ` +
        `${session.serial} (t=${asked.askedAtMs}ms). A group takes that for another command, and ` +
        'does it again. A client that asks again must keep the serial: perform() in ' +
        'shards/shard-client.ts.';
    }
  }
  return undefined;
}

/** A group has done a new command after it had handed the shard on. */
function servedFrozen(ofShard: readonly Exchange[], untilMs: number): string | undefined {
  for (const frozen of ofType(ofShard, 'Freeze').filter(({isDone}) => isDone)) {
    const {to, question: {shard, number}, answeredAtMs} = frozen;
    const isBackAtMs = Math.min(...ofType(ofShard, 'Install')
      .filter(({to: group, question}) => group === to && question.number > number)
      .map(({askedAtMs}) => askedAtMs));
    // A group may repeat an answer, so commands with a session prove nothing.
    const served = ofType(ofShard, 'Do').find(one => one.to === to && one.isDone &&
      one.question.session === null && one.askedAtMs > answeredAtMs &&
      one.answeredAtMs < Math.min(isBackAtMs, untilMs));
    if (served === undefined) continue;
    return `${to} had frozen shard ${shard} for configuration ${number} at t=${answeredAtMs}ms, ` +
      `and still did a command of ${served.who} at t=${served.answeredAtMs}ms. What it does then ` +
      'is lost, since the other group has the shard. A frozen shard is not served: freeze() and ' +
      'handleCommand() in shards/shard-server.ts.';
  }
  return undefined;
}

/** A request for an earlier configuration has stopped a group. */
export function frozenLate(ofShard: readonly Exchange[]): string | undefined {
  const late = ofType(ofShard, 'Freeze').find(one => one.isDone && isLate(one, ofShard));
  return late === undefined ? undefined : toldLate(late, 'freeze',
    'The group handed on what it serves. It must return null, and go on serving: freeze()');
}

/** A request for an earlier configuration has made a group forget. */
export function droppedLate(
  moving: readonly Exchange[], ofShard: readonly Exchange[],
): string | undefined {
  const late = ofType(moving, 'Drop').find(one => isLate(one, ofShard));
  return late === undefined ? undefined : toldLate(late, 'forget',
    'After that nothing was there any more. Such a request must change nothing: drop()');
}

/** The group has taken the shard over for a later configuration. */
function isLate({to, question: {number}, askedAtMs}: Of<'Freeze' | 'Drop'>,
  ofShard: readonly Exchange[]): boolean {
  return ofType(ofShard, 'Install').some(one => one.to === to && one.isDone &&
    one.question.number > number && one.answeredAtMs <= askedAtMs);
}

function toldLate(
  {to, question: {shard, number}, askedAtMs}: Of<'Freeze' | 'Drop'>, what: string, rule: string,
): string {
  return `At t=${askedAtMs}ms an old request came to ${to}: to ${what} shard ${shard} for ` +
    `configuration ${number}. By then ${to} had the shard for a later one. ${rule} in ` +
    'shards/shard-server.ts.';
}

/** It was answered as if its key had never been written. */
function isFirst({input, output}: Signs['told'][number]): boolean {
  return output === null || input.op === 'append' && output === input.value.length;
}

/** The only copy was forgotten. */
export function droppedTooEarly(moving: readonly Exchange[]): string | undefined {
  const dropped = ofType(moving, 'Drop').find(({question: {number}, askedAtMs}) =>
    ofType(moving, 'Freeze').some(({question}) => question.number === number) &&
    !ofType(moving, 'Install').some(({question, isDone, answeredAtMs}) =>
      question.number === number && isDone && answeredAtMs <= askedAtMs));
  if (dropped === undefined) return undefined;
  const {who, to, question: {shard}, askedAtMs} = dropped;
  return `${who} told ${to} to forget shard ${shard} at t=${askedAtMs}ms, before the other group ` +
    'had answered that it has it. If the mover crashes there, nobody has it: moveShard() in ' +
    'shards/mover.ts.';
}

/** A client asked again with the same serial, and a group did it again. */
function doneAgain(ofShard: readonly Exchange[], repeated: Signs['repeated']): string | undefined {
  if (repeated === undefined || !('value' in repeated.input)) return undefined;
  const {client, input: {op, key, value}} = repeated;
  const asked = ofType(ofShard, 'Do').filter(({who, question: {session, operation}}) =>
    session !== null && who === client && operation.key === key && 'value' in operation &&
    operation.value === value);
  const done = asked.filter(({isDone}) => isDone);
  const [first, last] = [done[0], done.at(-1)];
  if (first === undefined || last === undefined || first === last) return undefined;
  // An old value may also come back because the shard was taken over twice.
  if (secondInstalls(ofShard).some(({askedAtMs}) => askedAtMs > last.askedAtMs)) return undefined;
  const serial = first.question.session!.serial;
  const told = `${client} asked for ${op} "${value}" as its command ${serial}. ${first.to} did ` +
    `it at t=${first.answeredAtMs}ms, but the answer was lost. So ${client} asked again with the ` +
    `same serial, and ${last.to} did it again at t=${last.answeredAtMs}ms.`;
  return first.to === last.to
    ? `${told} handleCommand() in shards/shard-server.ts must know a serial that it has had.`
    : `${told} ${last.to} must know what ${first.to} had answered: the sessions go with the ` +
      'shard (what freeze() returns, and what install() keeps), and handleCommand() looks at ' +
      'them first (shards/shard-server.ts).';
}

/** A group took a shard over twice, and lost what was written in between. */
function installedAgain(
  ofShard: readonly Exchange[], moving: readonly Exchange[],
): string | undefined {
  const again = secondInstalls(ofShard).find(one => moving.includes(one));
  if (again === undefined) return undefined;
  const {who, to, question: {shard, number}, askedAtMs} = again;
  const first = ofType(ofShard, 'Install').find(({question}) => question.number === number)!;
  return `${first.who} asked ${to} to take over shard ${shard} for configuration ${number} at ` +
    `t=${first.askedAtMs}ms. The same request came again at t=${askedAtMs}ms, from ${who}. What ` +
    'clients had written in between is gone. The second request must change nothing: install() ' +
    'in shards/shard-server.ts.';
}

/** Requests to take over what the group has already. */
function secondInstalls(ofShard: readonly Exchange[]): readonly Of<'Install'>[] {
  const installs = ofType(ofShard, 'Install').filter(({isDone}) => isDone);
  return installs.filter(({question: {number}}, place) =>
    installs.slice(0, place).some(({question}) => question.number === number));
}

function leftBehind(shard: number): string {
  return `Shard ${shard} moved between these answers. All that was acknowledged has to go with ` +
    'it: what freeze() returns, and what install() makes of it (shards/shard-server.ts). If ' +
    'both are right, look at the order of the steps in moveShard() and changeTo() ' +
    '(shards/mover.ts).';
}
