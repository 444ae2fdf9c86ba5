/**
 * Finds out which transport has lost a message, from the bytes on the connections.
 *
 * Promises: decides no verdict. It names an end only if the trace is complete.
 * Read next: d-transport.ts.
 */
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import {traceCutAtMs} from '../../harness/world/trace';
import type {Json} from '../../harness/raft';
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import {fieldsOf} from '../../harness/world/notation';
import type {Step} from '../../harness/world/trace';
import {HALF, messagesIn, NO_JSON} from './d-frames';
import {MISDELIVERED, NO_INTRODUCTION, UNDELIVERED, WRONG_INTRODUCTION} from './d-transport-rules';
import {written as quote} from './d-words';

interface Link {
  readonly from: string;
  readonly to: string;
  /** The messages that the test gave to the sender's transport. Empty if it plays the sender. */
  readonly sent: readonly Json[];
}

export interface SentMessage extends Link {
  readonly message: Json;
  /** Undefined if the test plays the sender. */
  readonly sentAtMs: number | undefined;
}

interface LostMessage extends SentMessage {
  /** The messages from that sender that were delivered. */
  readonly delivered: readonly Json[];
}

interface Unwritten {
  readonly way: keyof typeof UNDELIVERED;
  readonly origin: Origin;
}

/** The sender's bytes on one connection, and what the receiver did with them. */
interface Stream {
  readonly openedAtMs: number;
  isRefused?: boolean;
  firstWriteAtMs?: number;
  bytes: string;
  /** The total of bytes read after each read. One read may consist of several pieces. */
  readonly readEnds: number[];
  closed?: Pick<Step, 'atMs' | 'sequence'>;
}

/** Takes a message that was never delivered, in a run without broken connections or bad frames. */
export function findLoser(steps: readonly Step[], lost: LostMessage): Origin | undefined {
  if (traceCutAtMs(steps) !== undefined) return undefined;
  const {from, message} = lost;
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
  return findUnwritten(steps, lost)?.origin;
}

/** Finds the state that the sender's connection was in, if it never wrote the message. */
export function findUnwritten(steps: readonly Step[], lost: SentMessage): Unwritten | undefined {
  const {from, to, message, sent, sentAtMs} = lost;
  if (traceCutAtMs(steps) !== undefined) return undefined;
  const streams = readStreams(steps, lost);
  if (streams.length > 0 && streams.every(({isRefused}) => isRefused)) {
    const text = `${to} accepted no connection from ${from}.`;
    return {way: 'notListening', origin: {...UNDELIVERED.notListening, text}};
  }
  const written = streams.flatMap(({bytes}) => messagesIn(bytes));
  if (sentAtMs === undefined || includes(written, message) ||
    !written.every(one => includes([{from}, ...sent], one))) return undefined;
  const because = (way: keyof typeof UNDELIVERED, state: string): Unwritten => {
    const text = `${from} never wrote ${quote(message)} on a connection to ${to}. send() got it ` +
      `at t=${sentAtMs}ms, ${state}.`;
    return {way, origin: {...UNDELIVERED[way], text}};
  };
  const stream = streams.findLast(({openedAtMs}) => openedAtMs <= sentAtMs);
  if (stream === undefined) {
    return because('notOpened', streams[0] === undefined
      ? `but sockets.connect was never called for ${to}`
      : `but sockets.connect was not called for ${to} until t=${streams[0].openedAtMs}ms`);
  }
  return (stream.firstWriteAtMs ?? Infinity) <= sentAtMs
    ? because('whileOpen', 'after the introduction was written')
    : because('whileOpening', `and sockets.connect was called at t=${stream.openedAtMs}ms`);
}

/** Finds a whole first frame that is not the sender's introduction. */
export function findWrongIntroduction(steps: readonly Step[], link: Link): Origin | undefined {
  const {from, to, sent} = link;
  if (traceCutAtMs(steps) !== undefined || sent.length === 0) return undefined;
  const wrong = readStreams(steps, link).flatMap(({bytes}) => messagesIn(bytes).slice(0, 1))
    .find(first => !includes([{from}, HALF, NO_JSON], first));
  return wrong === undefined ? undefined : {
    ...includes(sent, wrong) ? NO_INTRODUCTION : WRONG_INTRODUCTION,
    text: `${from} began its connection to ${to} with ${quote(wrong)}. ` +
      `The introduction of ${from} is ${quote({from})}.`,
  };
}

/** Explains a message that came out of turn, if its sender has used several connections. */
export function findSplitStream(steps: readonly Step[], link: Link): Origin | undefined {
  const {length} = readStreams(steps, link).filter(({bytes}) => bytes !== '');
  return length < 2 || link.sent.length === 0 ? undefined : {
    text: `${link.from} wrote to ${link.to} on ${length} connections, so their order is not ` +
      'guaranteed.',
    hint: 'Do you remember for each server that a connection is open or being opened, and does ' +
      'the next send() check that?',
    functions: ['transport.send', userOf('transport', 'connect')],
  };
}

/** Explains a message that came out of turn, if its sender wrote it after a later one. */
export function findReordering(steps: readonly Step[], due: SentMessage): Origin | undefined {
  const {from, to, message, sent} = due;
  const written = readStreams(steps, due).flatMap(({bytes}) => afterIntroduction(bytes));
  const position = (all: readonly Json[], wanted: Json): number =>
    all.findIndex(one => isDeepStrictEqual(one, wanted));
  const later = written.slice(0, Math.max(0, position(written, message)))
    .find(one => position(sent, one) > position(sent, message));
  return later === undefined ? undefined : {
    text: `${from} wrote ${quote(later)} before ${quote(message)}, so the order was wrong before ` +
      `${to} read them.`,
    hint: 'Do you write the messages that waited for the connection oldest first, and before any ' +
      'new one?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  };
}

/** Finds a sender that repeats its introduction, which the receiver must then deliver. */
export function findSecondIntroduction(steps: readonly Step[], link: Link): Origin | undefined {
  const {from} = link;
  const frames = readStreams(steps, link).flatMap(({bytes}) => afterIntroduction(bytes));
  return !includes(frames, {from}) ? undefined : {
    text: `${from} wrote its introduction after the first frame of a connection.`,
    hint: 'Do you write the introduction only once for each connection, before any message?',
    functions: ['transport.send', userOf('transport', 'connect')],
  };
}

/** Finds a call of deliver that has the wrong sender, or something else for the message. */
export function findMisdelivery(
  due: Pick<SentMessage, 'from' | 'message'>, got: {readonly from: unknown; readonly message: Json},
): Origin | undefined {
  const because = (way: keyof typeof MISDELIVERED, text: string): Origin =>
    ({text, hint: MISDELIVERED[way], functions: [userOf('transport', 'deliver')]});
  if (isDeepStrictEqual(got.message, due.message)) {
    return because('sender', `The message is right, but its sender was ${due.from}.`);
  }
  if (isDeepStrictEqual(got.message, {from: due.from})) {
    return because('introduction', `That is the introduction of ${due.from}, not a message.`);
  }
  return !isDeepStrictEqual(got.message, {message: due.message}) ? undefined
    : because('frame', 'That is the right message, wrapped in an object.');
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
      streamsByConnection.set(connection, {openedAtMs: step.atMs, bytes: '', readEnds: []});
    }
    const stream = streamsByConnection.get(connection);
    if (stream === undefined) continue;
    if (step.box === from && typeof bytes === 'string') {
      stream.bytes += bytes;
      stream.firstWriteAtMs ??= step.atMs;
    }
    if (step.box === to && does === 'refuses') stream.isRefused = true;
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
