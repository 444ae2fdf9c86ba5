/**
 * Finds out which transport has lost a message, from the bytes on the connections.
 *
 * Promises: decides no verdict. It names an end only if the trace is complete.
 * Read next: d-transport.ts.
 */
import {isDeepStrictEqual} from 'node:util';
import {traceCutAtMs} from '../../harness/protocols/raft/origins/exchanges';
import type {Json} from '../../harness/raft';
import type {Origin} from '../../harness/world/lab-failure';
import {fieldsOf} from '../../harness/world/notation';
import type {Step} from '../../harness/world/trace';
import {HALF, messagesIn, NO_JSON} from './d-frames';
import {UNDELIVERED, WRONG_INTRODUCTION} from './d-transport-rules';
import {written as quote} from './d-words';

interface Link {
  readonly from: string;
  readonly to: string;
  /** The messages that the test gave to the sender's transport. Empty if it plays the sender. */
  readonly sent: readonly Json[];
}

interface LostMessage extends Link {
  readonly message: Json;
  /** The messages from that sender that were delivered. */
  readonly delivered: readonly Json[];
}

/** The sender's bytes on one connection, and what the receiver did with them. */
interface Stream {
  bytes: string;
  /** The total of bytes read after each read. One read may consist of several pieces. */
  readonly readEnds: number[];
  closed?: Pick<Step, 'atMs' | 'sequence'>;
}

/** Takes a message that was never delivered, in a run without broken connections or bad frames. */
export function findLoser(steps: readonly Step[], lost: LostMessage): Origin | undefined {
  if (traceCutAtMs(steps) !== undefined) return undefined;
  const {from, to, message, sent} = lost;
  const streams = readStreams(steps, lost).filter(({bytes}) => bytes !== '');
  const isIntroduced = ({bytes}: Stream): boolean =>
    isDeepStrictEqual(messagesIn(bytes)[0], {from});
  if (!streams.every(isIntroduced)) return findWrongIntroduction(steps, lost);
  // A receiver may close an old connection once its sender has opened a new one.
  const {closed} = streams.find(({bytes}) => includes(afterIntroduction(bytes), message)) ??
    streams.find(stream => stream.closed !== undefined) ?? {};
  const isFirstOpen = streams[0]?.closed === undefined;
  if (closed !== undefined) return closedByReceiver(closed, lost, {isFirstOpen});

  const carrier = streams.find(stream => includes(messagesRead(stream), message));
  if (carrier !== undefined) return lostByReceiver(carrier, lost);
  const written = streams.flatMap(({bytes}) => afterIntroduction(bytes));
  const isLeftOut = includes(sent, message) && !includes(written, message) &&
    written.every(one => includes(sent, one));
  return !isLeftOut ? undefined : {
    ...UNDELIVERED.bySender, text: `${from} never wrote that message on a connection to ${to}.`,
  };
}

/** Finds a first frame that is neither the sender's introduction nor one of its messages. */
export function findWrongIntroduction(steps: readonly Step[], link: Link): Origin | undefined {
  const {from, to, sent} = link;
  if (traceCutAtMs(steps) !== undefined || sent.length === 0) return undefined;
  const wrong = readStreams(steps, link).flatMap(({bytes}) => messagesIn(bytes).slice(0, 1))
    .find(first => !includes([{from}, HALF, NO_JSON, ...sent], first));
  return wrong === undefined ? undefined : {
    ...WRONG_INTRODUCTION,
    text: `${from} began its connection to ${to} with ${quote(wrong)}. ` +
      `The introduction of ${from} is ${quote({from})}.`,
  };
}

function lostByReceiver(stream: Stream, {from, to, message, delivered}: LostMessage): Origin {
  const because = (way: keyof typeof UNDELIVERED, more = ''): Origin => ({
    ...UNDELIVERED[way],
    text: `${from} wrote that message after a correct introduction, and ${to} read all of its ` +
      `bytes. So ${to} has lost it.${more}`,
  });
  const read = messagesRead(stream);
  const missing = read.filter(one => !includes(delivered, one));
  if (!missing.some(Boolean)) return because('falsy', ' It lost only falsy messages.');
  const position = read.findIndex(one => isDeepStrictEqual(one, message));
  if (position + missing.length === read.length) return because('byReceiver');
  const firstRead = stream.readEnds.map(end => messagesIn(stream.bytes.slice(0, end)))
    .find(([first]) => first !== HALF) ?? [];
  return position === 0 && missing.every(one => includes(firstRead, one))
    ? because('withIntroduction', ' It lost only messages that it read together with the ' +
      'introduction, and delivered all later ones.')
    : because('skipped', ' It delivered later messages of that connection.');
}

function messagesRead({bytes, readEnds}: Stream): readonly Json[] {
  return afterIntroduction(bytes.slice(0, readEnds.at(-1) ?? 0));
}

function closedByReceiver(
  {atMs, sequence}: NonNullable<Stream['closed']>, {from, to, delivered}: LostMessage,
  {isFirstOpen}: {readonly isFirstOpen: boolean},
): Origin {
  const text = `${to} closed the connection from ${from} at t=${atMs}ms, although it began with ` +
    'a correct introduction.';
  if (isFirstOpen) {
    return {
      ...UNDELIVERED.refusedAgain, steps: [sequence],
      text: `${text} ${to} had accepted an earlier connection from ${from}.`,
    };
  }
  return delivered.length === 0 ? {...UNDELIVERED.refused, text, steps: [sequence]} : {
    ...UNDELIVERED.closedLater, steps: [sequence],
    text: `${text} ${to} had already delivered messages from ${from}.`,
  };
}

function readStreams(steps: readonly Step[], {from, to}: Link): readonly Stream[] {
  const streamsByConnection = new Map<unknown, Stream>();
  for (const step of steps) {
    if (step.kind !== 'effect' || step.effect.kind !== 'send') continue;
    const {connection, does, bytes, count} = fieldsOf(step.effect.message) ?? {};
    if (step.box === from && step.effect.to === to && does === 'opens') {
      streamsByConnection.set(connection, {bytes: '', readEnds: []});
    }
    const stream = streamsByConnection.get(connection);
    if (stream === undefined) continue;
    if (step.box === from && typeof bytes === 'string') stream.bytes += bytes;
    if (step.box === to && typeof count === 'number') {
      stream.readEnds.push((stream.readEnds.at(-1) ?? 0) + count);
    }
    if (step.box === to && does === 'closes') stream.closed ??= step;
  }
  return [...streamsByConnection.values()];
}

function afterIntroduction(bytes: string): readonly Json[] {
  return messagesIn(bytes).slice(1);
}

function includes(messages: readonly Json[], message: Json): boolean {
  return messages.some(one => isDeepStrictEqual(one, message));
}
