/**
 * Explains a connection too many, or one without its message, by what both of its ends have seen.
 *
 * Promises: decides no verdict. S1 is the student's transport, and the test plays the other end.
 * Read next: d-transport-rules.ts, for the hints.
 */
import type {PlayedConnection, TransportEvent} from '../../harness/guests/runtime/transport-guest';
import type {Json} from '../../harness/raft';
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import {CLOSED, LEFT_OPEN, NOT_WRITTEN, OPENED_AGAIN} from './d-transport-rules';

/** An end of a connection learns this much later what the other end has done. */
const TRAVEL_MS = 1;

interface OpenConnection {
  readonly played: string;
  readonly connection: PlayedConnection;
  /** The time at which the test called send() after close(). */
  readonly sentAtMs: number;
}

export function whyLeftOpen(
  events: readonly TransportEvent[], {played, connection, sentAtMs}: OpenConnection,
): Origin | undefined {
  const closed = events.find(({kind}) => kind === 'closed');
  if (closed === undefined) return undefined;
  const because = (way: keyof typeof LEFT_OPEN, text: string): Origin =>
    ({...LEFT_OPEN[way], text: `close() was called at t=${closed.atMs}ms. ${text}`});
  if (connection.openedBy === 'test') {
    const atMs = connection.atMs - TRAVEL_MS;
    return atMs <= closed.atMs
      ? because('accepted', `S1 had accepted this connection before, at t=${atMs}ms.`)
      : because('acceptedLater', `S1 accepted this connection afterwards, at t=${atMs}ms.`);
  }
  const attempt = attemptsTo(played, events).findLast(({atMs}) => atMs < connection.atMs);
  if (attempt === undefined) return undefined;
  if (events.indexOf(attempt) > events.indexOf(closed)) {
    const text = `S1 opened this connection afterwards, at t=${attempt.atMs}ms`;
    return attempt.atMs === sentAtMs ? because('openedBySend', `${text}, when send() was called.`)
      : because('reopened', `${text}, without a call of send().`);
  }
  const readyAtMs = connection.atMs + TRAVEL_MS;
  return readyAtMs <= closed.atMs
    ? because('opened', `S1 had opened this connection before, at t=${attempt.atMs}ms.`)
    : because('opening', 'This connection was still being opened then: sockets.connect was ' +
      `called at t=${attempt.atMs}ms, and resolved at t=${readyAtMs}ms.`);
}

/** Undefined unless this message was delivered after close(). */
export function whyDeliveredLate(
  events: readonly TransportEvent[], delivery: TransportEvent,
): Origin | undefined {
  const closed = events.slice(0, events.indexOf(delivery)).find(({kind}) => kind === 'closed');
  return closed && {
    text: `close() was called at t=${closed.atMs}ms, before this delivery.`,
    hint: `Does close() record that the transport has ended? ${CLOSED.hint}`,
    functions: [userOf('transport', 'deliver'), 'transport.close'],
  };
}

export function whyOpenedAgain(
  events: readonly TransportEvent[], played: string, first: PlayedConnection,
): Origin | undefined {
  const [one, two] = attemptsTo(played, events);
  if (one === undefined || two === undefined) return undefined;
  const because = (way: keyof typeof OPENED_AGAIN, text: string): Origin => ({
    ...OPENED_AGAIN[way],
    text: `S1 called sockets.connect at t=${one.atMs}ms, and again at t=${two.atMs}ms. ${text}`,
  });
  const readyAtMs = first.atMs + TRAVEL_MS;
  if (two.atMs < readyAtMs) return because('opening', 'The first call had not resolved yet.');
  return first.endedAtMs !== null && first.endedAtMs - TRAVEL_MS <= two.atMs
    ? because('closed', 'It had closed the first connection itself.')
    : because('open', `The first connection had been open since t=${readyAtMs}ms.`);
}

/** @param frames all that the connection has carried, which the last attempt opened. */
export function whyNotWritten(
  events: readonly TransportEvent[], played: string, frames: readonly Json[],
): Origin {
  const failures = attemptsTo(played, events).length - 1;
  const because = (way: keyof typeof NOT_WRITTEN, written: string): Origin => ({
    ...NOT_WRITTEN[way],
    text: `${played} accepted the connection, after ${failures} earlier attempts. S1 wrote ` +
      `${written} on it.`,
  });
  if (frames.length === 0) return because('nothing', 'nothing');
  return frames.length === 1 ? because('introduction', 'only its first frame')
    : because('oldMessages', `${frames.length - 1} older messages`);
}

function attemptsTo(played: string, events: readonly TransportEvent[]): readonly TransportEvent[] {
  return events.filter(event => event.kind === 'attempt' && event.to === played);
}
